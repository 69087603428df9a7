/** Presents demos in a built page, saves the class's window, and reports what is hard to read. */
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Browser, chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGUMENTS } from '../../build/chromium.ts';
import { sendFile } from '../../src/cli/bridge/static-files.ts';
import type { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { createPack } from '../../src/lesson/pack.ts';
import { type ReadFile, readLesson } from '../../src/lesson/read/index.ts';
import type { LessonLanguage } from '../../src/lib/languages.ts';
import { HeldPage } from './held-page.ts';
import { beginStep } from './solve-step.ts';
import { within } from './time-limit.ts';

export interface DemoCaptureOptions {
  readonly read: ReadFile;
  readonly executablePath: string;
  /** The folder of the built page. */
  readonly build: string;
  readonly folder: string;
  readonly language: LessonLanguage;
  readonly theme: string;
  /** Whether to save the speaker's window too. */
  readonly hasSpeaker: boolean;
}

/** A built-in lesson would hide a pack's lesson with the same id. */
const packedId = 'draft-demo';
/** Real ms for opening a demo, and for each step. */
const stepLimitMs = 90_000;
/** The pixels of the smallest text that the last row can read at 1280x720. */
const legibleSize = 14;

export const demoIdsIn = (folder: LessonFolder): string[] =>
  folder
    .ids('lessons')
    .filter((id) =>
      /^kind: demo$/m.test(new TextDecoder().decode(folder.read(`${id}/lesson.yaml`))),
    );

/** Saves the screenshots, and prints each finding. Returns the number of findings. */
export async function captureDemos(
  ids: readonly string[],
  options: DemoCaptureOptions,
): Promise<number> {
  const { read, executablePath, build, folder, language, theme } = options;
  let pack = '';
  const server = createServer(({ url = '/' }, out) => {
    if (url === '/draft.json') out.end(pack);
    else void sendFile(build, url, out);
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const { port } = server.address() as AddressInfo;
  const url = new URL(`http://127.0.0.1:${port}/?pack=draft.json&lang=${language}&theme=${theme}`);
  const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_ARGUMENTS] });
  const findings = new Set<string>();
  try {
    for (const id of ids) {
      const report = (finding: unknown): void => {
        const line = `${id}: ${String(finding).split('\n')[0]}`;
        if (!findings.has(line)) console.log(line);
        findings.add(line);
      };
      pack = packOf(read, id);
      const pictures = await presentDemo(browser, url, id, options, report);
      const path = join(folder, `${id}.png`);
      await saveSheet(browser, pictures, path);
      console.log(path);
    }
  } finally {
    await browser.close();
    server.close();
  }
  return findings.size;
}

/** Returns the text of a pack that has the demo under `packedId`. */
function packOf(read: ReadFile, id: string): string {
  const files = Object.entries(createPack(read, [id]).files)
    .filter(([path]) => !path.startsWith('frozen/'))
    .map(([path, text]) => [
      path.replace(`${id}/`, `${packedId}/`),
      path === `${id}/lesson.yaml` ? text.replace(/^id: .*/m, `id: ${packedId}`) : text,
    ]);
  const lessons = [packedId];
  return JSON.stringify({
    format: 'kubarium-lessons',
    version: 1,
    lessons,
    files: Object.fromEntries(files),
  });
}

/** Returns the screenshots that it could take. */
async function presentDemo(
  browser: Browser,
  url: URL,
  id: string,
  { read, folder, hasSpeaker }: DemoCaptureOptions,
  report: (finding: unknown) => void,
): Promise<Buffer[]> {
  const { value: source, problems } = readLesson(read, id);
  for (const { file, line, cause } of problems) report(`${file}:${line}: ${cause}`);
  if (source === undefined) return [];
  const pictures: Buffer[] = [];
  const speaker = await HeldPage.create(browser, { width: 1366, height: 650 }, report);
  const { page } = speaker;
  try {
    await page.addInitScript(shortenPauses);
    await within(stepLimitMs, speaker.openLesson(url, packedId));
    const [projector] = await Promise.all([
      page.waitForEvent('popup', { timeout: stepLimitMs }),
      page.locator('.windows .button').first().click({ timeout: stepLimitMs }),
    ]);
    projector.on('pageerror', ({ message }) => report(`page error: ${message}`));
    await projector.setViewportSize({ width: 1280, height: 720 });
    await projector.locator('.caption').waitFor();
    const save = async (name: string): Promise<void> => {
      await speaker.waitUntilDrawn();
      await speaker.waitForDownloads();
      const path = join(folder, `${id}-${name}`);
      const picture = await projector.screenshot();
      pictures.push(picture);
      writeFileSync(`${path}.png`, picture);
      if (hasSpeaker) writeFileSync(`${path}-speaker.png`, await speaker.capture());
      const size = await projector.evaluate(smallestTextInPicture);
      if (size < legibleSize) report(`${name}: the picture has text of ${size.toFixed(1)} px`);
      const hidden = await page.evaluate(hiddenPixelsOfNotes);
      if (hidden > 1) report(`${name}: the notes need ${hidden} px of scrolling`);
    };
    for (const [index, step] of source.lesson.steps.entries()) {
      await within(stepLimitMs, beginStep(speaker, step));
      await speaker.advance(3_000);
      await save(`${index + 1}-before`);
      await within(stepLimitMs, playStep(speaker)).finally(() => save(`${index + 1}`));
    }
    await page.keyboard.press('PageDown');
    await save('end');
  } catch (error) {
    report(error);
  }
  await page.context().close();
  return pictures;
}

/** Presses Page Down, and lets time pass until the next press would leave the step. */
async function playStep(speaker: HeldPage): Promise<void> {
  const { page } = speaker;
  await page.keyboard.press('PageDown');
  const next = page.locator('.foot .big', { hasText: /Next|下一/ });
  // Time passes in growing intervals while the console is busy or silent.
  let waited = 0;
  while ((await next.count()) === 0) {
    const { prompts } = speaker.status;
    const ms = Math.min(10_000, 300 + Math.round(waited / 6));
    await Promise.all([speaker.advance(ms), sleep(80)]);
    waited = speaker.status.prompts === prompts ? waited + ms : 0;
  }
  await speaker.advance(2_000);
}

/** Runs in the page, and shortens the pauses in which the class reads a result or a file. */
function shortenPauses(): void {
  const original = setTimeout;
  Object.assign(globalThis, {
    setTimeout: (run: () => void, ms = 0, ...rest: []) =>
      original(run, ms === 1_800 || ms === 2_500 ? 200 : ms, ...rest),
  });
}

function smallestTextInPicture(): number {
  const texts = [...document.querySelectorAll<SVGTextElement>('.picture-room svg text')];
  return Math.min(
    ...texts.map(
      (text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 1),
    ),
  );
}

function hiddenPixelsOfNotes(): number {
  let box = document.querySelector('.reader .notes');
  while (box && getComputedStyle(box).overflowY === 'visible') box = box.parentElement;
  return box ? box.scrollHeight - box.clientHeight : 0;
}

/** Saves the screenshots in two columns: before and after each step. */
async function saveSheet(
  browser: Browser,
  pictures: readonly Buffer[],
  path: string,
): Promise<void> {
  const page: Page = await browser.newPage({ viewport: { width: 1600, height: 450 } });
  const images = pictures.map(
    (picture) => `<img width="796" src="data:image/png;base64,${picture.toString('base64')}">`,
  );
  await page.setContent(
    `<body style="display:flex;flex-wrap:wrap;gap:8px;margin:0;background:#888">${images.join('')}`,
  );
  await page.screenshot({ path, fullPage: true });
  await page.close();
}
