/** Draws pictures side by side into one PNG file, with the page's renderer but without building the page. */
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright';
import { build, type Rolldown } from 'vite';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from '../../build/chromium.ts';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import type { Picture } from '../../src/lib/picture/picture.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';

export interface SheetRow {
  readonly name: string;
  readonly picture: Picture;
}

/** A laptop's main pane, the same beside the editor or the browser, and a phone's. */
const columns = [
  { room: pictureRooms.full, dictionary: en, theme: 'chart' },
  { room: pictureRooms.shared, dictionary: zh, theme: 'abyss' },
  { room: pictureRooms.phone, dictionary: en, theme: 'chart' },
];

const rowsPerFile = 4;

function styleSheet(): string {
  const files = ['src/app/ui/fonts.css', 'src/app/ui/theme.css', 'src/scene/picture/picture.css'];
  return files
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n')
    .replaceAll(':root[data-theme', '[data-theme')
    .replaceAll(
      /url\('(@fontsource.*?)'\)/g,
      (_, path) => `url(data:font/woff2;base64,${readFileSync(`node_modules/${path}`, 'base64')})`,
    ).concat(`html, body { height: auto; overflow: visible } body { background: #888 }
      main { display: grid; grid-template-columns: repeat(3, max-content); gap: 4px }
      section { background: var(--paper); color: var(--quiet); overflow: hidden; white-space: nowrap }`);
}

async function bundleRenderer(): Promise<string> {
  const lib = { entry: 'src/scene/picture/draw.ts', formats: ['iife' as const], name: 'renderer' };
  const built = await build({ configFile: false, logLevel: 'warn', build: { write: false, lib } });
  return (built as [Rolldown.RolldownOutput])[0].output[0].code;
}

/** Runs in the browser. */
const drawCells = `(cells) => {
  document.body.innerHTML = '<main></main>';
  for (const { caption, layout, room, theme } of cells) {
    const section = document.querySelector('main').appendChild(document.createElement('section'));
    section.dataset.theme = theme;
    section.style = 'width:' + room.width + 'px;height:' + (room.height + 20) + 'px';
    section.innerHTML = '<svg></svg>';
    section.prepend(caption);
    renderer.drawPicture(section.lastChild, layout, room);
  }
}`;

/** Writes `PREFIX-1.png` and so on, and prints their names and the pictures' flaws. */
export async function writeSheets(rows: readonly SheetRow[], prefix: string): Promise<void> {
  const browser = await chromium.launch({
    executablePath: CHROMIUM_PATH,
    args: [...CHROMIUM_ARGUMENTS],
  });
  const page = await browser.newPage({ viewport: { width: 1900, height: 340 } });
  await page.addStyleTag({ content: styleSheet() });
  await page.addScriptTag({ content: await bundleRenderer() });
  for (let start = 0; start < rows.length; start += rowsPerFile) {
    const cells = rows.slice(start, start + rowsPerFile).flatMap(({ name, picture }) =>
      columns.map(({ room, dictionary, theme }) => {
        const layout = layOutPicture(picture, room, dictionary);
        for (const flaw of flawsOf(picture, layout))
          console.log(`${name}, ${room.width} px: ${flaw}`);
        return { caption: `${name} ×${layout.scale.toFixed(2)}`, layout, room, theme };
      }),
    );
    await page.evaluate(`(${drawCells})(${JSON.stringify(cells)})`);
    const path = `${prefix}-${start / rowsPerFile + 1}.png`;
    await page.screenshot({ path, fullPage: true, timeout: 120_000 });
    console.log(path);
  }
  await browser.close();
}
