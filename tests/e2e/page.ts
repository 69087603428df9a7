/** How a test uses the page: by what a learner sees and reads. */
import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { advanceUntil, countPrompts, holdClock, releaseClock, waitForPrompts } from './clock.ts';

export { advance, advanceUntil, holdClock, releaseClock } from './clock.ts';

/** xterm.js times its idle work and warns, at any log level, when the computer was busy meanwhile. */
const aboutTheComputer = /^task queue exceeded allotted deadline by \d+ms$/;

/** Errors and warnings of the page: there must be none, of the content policy least of all. */
export function complaints(page: Page): string[] {
  const heard: string[] = [];
  page.on('console', (message) => {
    if (message.text() === 'Service Worker registration blocked by Playwright') return;
    if (aboutTheComputer.test(message.text())) return;
    if (['error', 'warning'].includes(message.type())) heard.push(message.text());
  });
  page.on('pageerror', (error) => heard.push(error.message));
  return heard;
}

export async function openPage(page: Page, query = ''): Promise<void> {
  await page.goto(`./?lang=en&theme=abyss${query}`);
  await expect(page.locator('[data-tree="machine/worker-1"]')).toBeAttached();
  await expect(page.locator('div.screen')).toHaveAttribute('data-ready', 'true');
  await expect.poll(() => consoleText(page)).toContain('$');
  // On a busy computer the world comes long after its picture.
  await expect(page.locator('[data-open=true]')).toBeAttached();
}

/** Opens the page with simulated time stopped: only `run`, `advance` and `advanceUntil` move it. */
export async function openHeld(page: Page, query = ''): Promise<void> {
  await openPage(page, query);
  await holdClock(page);
}

/** Advances simulated time until a locator matches exactly so many elements. */
export async function advanceToCount(page: Page, locator: Locator, count: number): Promise<void> {
  await advanceUntil(page, async () => (await locator.count()) === count);
}

/** Waits until all that fades or glides has arrived, and is drawn. What pulses for ever goes on. */
export async function atRest(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const finite = document
      .getAnimations()
      .filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
    await Promise.allSettled(finite.map(({ finished }) => finished));
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  });
}

/** What the console shows, as a screen reader is told. */
export async function consoleText(page: Page): Promise<string> {
  return page.evaluate(
    () => document.querySelector<HTMLElement>('.xterm-accessibility-tree')?.innerText ?? '',
  );
}

/** Waits until a session or a draft in the browser's store has these words. */
export async function kept(page: Page, words: string): Promise<void> {
  await expect.poll(() => storeText(page)).toContain(words);
}

/** All that the browser's store holds, as JSON. */
export const storeText = (page: Page): Promise<string> => page.evaluate(readStore);

async function readStore(): Promise<string> {
  const result = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  // To open it before the page does would make an empty one, in which the page could never save.
  if (!(await indexedDB.databases()).some(({ name }) => name === 'kubarium')) return '';
  const db = await result(indexedDB.open('kubarium'));
  const stores = [...db.objectStoreNames].map((name) => db.transaction(name).objectStore(name));
  const all = await Promise.all(stores.map((store) => result(store.getAll())));
  db.close();
  return JSON.stringify(all);
}

/** Where one types. */
export const consoleField = (page: Page): Locator => page.locator('.xterm-helper-textarea');

/**
 * Types a command and presses Enter, without waiting for anything. For commands that keep running
 * (`kubectl edit`, `get -w`), that the lesson refuses, or that are typed ahead.
 */
export async function startCommand(page: Page, command: string): Promise<void> {
  await consoleField(page).focus();
  for (const line of command.split('\n')) {
    // One input event instead of three per letter; console.spec.ts tests single keys.
    await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
  }
}

/** Waits until the shell is at its prompt. Advances the clock if the test holds it. */
export async function waitForPrompt(page: Page): Promise<void> {
  await waitForPrompts(page, 0);
}

/** Waits for the prompt, does something that enters command lines, and waits until they finish. */
export async function untilFinished(
  page: Page,
  enter: () => Promise<void>,
  lines = 1,
): Promise<void> {
  await waitForPrompt(page);
  const before = await countPrompts(page);
  await enter();
  await waitForPrompts(page, before + lines);
}

/**
 * Runs a command and waits for the prompt after it. `consoleText` follows the screen by up to a
 * second, so poll it.
 */
export async function run(page: Page, command: string): Promise<void> {
  await untilFinished(page, () => startCommand(page, command), command.split('\n').length);
}

/** Chooses a speed on the timeline. Simulated time follows the wall clock from then on. */
export async function setSpeed(page: Page, speed: string): Promise<void> {
  await page.getByLabel('Speed').selectOption(speed);
  await releaseClock(page, speed === 'explain' ? speed : Number(speed));
}

/** Lines of the stage's tree that begin with these words. */
export const onStage = (page: Page, words: string | RegExp): Locator =>
  page.getByRole('treeitem', { name: words });

export const readyPods = (page: Page, name: string): Locator =>
  page.locator('[data-tree]', { hasText: new RegExp(`^\\s*Pod ${name}.*1/1 Running`) });

/** Pixels of the smallest letters on the stage, in the sentence under it, and in the console. */
export const smallestLetters = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const sizes = [...document.querySelectorAll('.stage svg text, section.line, .xterm-rows')]
      .filter((each) => each.textContent?.trim() && each.getClientRects().length > 0)
      .map((each) => {
        const scale = each instanceof SVGGraphicsElement ? (each.getScreenCTM()?.a ?? 0) : 1;
        return parseFloat(getComputedStyle(each).fontSize) * scale;
      });
    return Math.round(Math.min(...sizes) * 10) / 10;
  });
