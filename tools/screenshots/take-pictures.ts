/** Serves the build, and saves pictures of it in each language. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGUMENTS } from '../../build/chromium.ts';
import { languages, type LessonLanguage } from '../../src/lib/languages.ts';
import { showAllControls, waitForAnimations } from '../../tests/e2e/page.ts';
import serveBuild from '../../tests/e2e/serve-build.ts';
import { HeldPage } from './held-page.ts';
import type { Fixture, Picture } from './picture.ts';
import { within } from './time-limit.ts';

/** Real ms for one picture with its set-up, and for one action in the page. */
const pictureLimitMs = 300_000;
const actionLimitMs = 40_000;
const quality = 72;

interface OpenFixture extends Fixture {
  readonly errors: readonly string[];
  readonly close: () => Promise<void>;
}

/** Returns the names of the pictures that failed. Their files stay as they were. */
export async function takePictures(
  pictures: readonly Picture[],
  executablePath: string,
): Promise<string[]> {
  // The coloured edges of LCD text compress badly.
  const args = [...CHROMIUM_ARGUMENTS, '--disable-lcd-text'];
  const browser = await chromium.launch({ executablePath, args });
  const stopServer = await serveBuild();
  const url = new URL(`http://127.0.0.1:${process.env['E2E_PORT']}/?lang=en&theme=chart&empty`);
  const failed: string[] = [];
  let fixture: OpenFixture | undefined;
  try {
    for (const [index, picture] of pictures.entries()) {
      const { name, setUp } = picture;
      if (!browser.isConnected()) {
        failed.push(name);
        continue;
      }
      const isNew = fixture === undefined;
      fixture ??= await openFixture(browser, url, picture);
      try {
        await within(pictureLimitMs, takePicture(fixture, picture, isNew));
        if (pictures[index + 1]?.setUp === setUp) continue;
      } catch (error) {
        failed.push(name);
        console.log(`FAILED ${name}: ${String(error).split('\n', 3).join(' ')}`);
        const path = `test-results/screenshots/${name}.png`;
        await fixture.page.screenshot({ path }).catch(() => undefined);
      }
      await fixture.close();
      fixture = undefined;
    }
  } finally {
    await browser.close();
    stopServer();
  }
  return failed;
}

async function openFixture(
  browser: Browser,
  url: URL,
  { viewport }: Picture,
): Promise<OpenFixture> {
  const errors: string[] = [];
  const cleanUps: (() => Promise<void>)[] = [];
  const onClose: Fixture['onClose'] = (cleanUp) => void cleanUps.push(cleanUp);
  async function addPage(): Promise<HeldPage> {
    const added = await HeldPage.create(browser, viewport, (error) => errors.push(error));
    onClose(() => added.close());
    added.page.setDefaultTimeout(actionLimitMs);
    await showAllControls(added.page.context());
    return added;
  }
  async function close(): Promise<void> {
    for (const cleanUp of cleanUps.toReversed()) await cleanUp();
  }
  const held = await addPage();
  return { held, page: held.page, url, errors, addPage, onClose, close };
}

async function takePicture(fixture: OpenFixture, picture: Picture, isNew: boolean): Promise<void> {
  const { held, page, errors } = fixture;
  const startedAt = performance.now();
  await page.setViewportSize(picture.viewport);
  await (isNew ? picture.setUp?.(fixture) : switchLanguage(page, 'en'));
  const shown = (await picture.arrange(fixture)) ?? page;
  await shown.setViewportSize(picture.viewport);
  await page.mouse.move(0, 0);
  const images = new Map<string, Buffer>();
  for (const [language, file] of picture.files) {
    await switchLanguage(page, language);
    await shown.locator(`html:lang(${languages[language].tag})`).waitFor();
    await picture.beforeCapture?.(fixture, language);
    // A focus ring would draw the eye.
    await page.evaluate(() => document.querySelector<HTMLElement>(':focus')?.blur());
    await held.waitForDownloads();
    await waitForAnimations(shown);
    images.set(file, await capture(shown, picture, file.endsWith('.png') ? 'png' : 'webp'));
  }
  if (errors.length > 0) throw new Error(errors[0]);
  for (const [file, image] of images) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, image);
  }
  const sizes = [...images.values()].map(({ length }) => `${Math.round(length / 1_000)} kB`);
  const seconds = Math.round((performance.now() - startedAt) / 1_000);
  console.log(`${picture.name}: ${sizes.join(', ')}, ${seconds} s`);
}

async function switchLanguage(page: Page, language: LessonLanguage): Promise<void> {
  const { tag } = languages[language];
  const root = page.locator(`html:lang(${tag})`);
  if ((await root.count()) > 0) return;
  // A dialog may cover the button.
  await page.locator(`button[lang=${tag}]`).last().dispatchEvent('click');
  await root.waitFor();
}

async function capture(
  page: Page,
  { crop, width }: Picture,
  format: 'png' | 'webp',
): Promise<Buffer> {
  const box = await page.evaluate(visibleBoxOf, crop);
  const clip = { ...box, scale: (width ?? box.width) / box.width };
  const devTools = await page.context().newCDPSession(page);
  const { data } = await devTools.send('Page.captureScreenshot', { format, quality, clip });
  return Buffer.from(data, 'base64');
}

/** Returns the part of the window that a selector's matches cover. Runs in the page. */
function visibleBoxOf(
  selector: string | undefined,
): Record<'x' | 'y' | 'width' | 'height', number> {
  if (selector === undefined) return { x: 0, y: 0, width: innerWidth, height: innerHeight };
  const boxes = [...document.querySelectorAll(selector)]
    .map((element) => element.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  if (boxes.length === 0) throw new Error(`nothing visible matches ${selector}`);
  const x = Math.round(Math.max(0, Math.min(...boxes.map(({ left }) => left))));
  const y = Math.round(Math.max(0, Math.min(...boxes.map(({ top }) => top))));
  const width = Math.round(Math.min(innerWidth, Math.max(...boxes.map(({ right }) => right)))) - x;
  const height =
    Math.round(Math.min(innerHeight, Math.max(...boxes.map(({ bottom }) => bottom)))) - y;
  return { x, y, width, height };
}
