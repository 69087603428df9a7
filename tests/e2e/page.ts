/** Test helpers that use the page through what a learner sees. */
import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { advanceUntil, countPrompts, holdClock, releaseClock, waitForPrompts } from './clock.ts';

export { advance, advanceUntil, holdClock, releaseClock } from './clock.ts';

/** xterm.js logs this warning, at any log level, when the computer is busy. */
const busyComputerWarning = /^task queue exceeded allotted deadline by \d+ms$/;

/** Collects the page's errors and warnings, including Content Security Policy violations. */
export function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.text() === 'Service Worker registration blocked by Playwright') return;
    if (busyComputerWarning.test(message.text())) return;
    if (['error', 'warning'].includes(message.type())) errors.push(message.text());
  });
  page.on('pageerror', (error) => errors.push(error.message));
  return errors;
}

export async function openPage(page: Page, query = ''): Promise<void> {
  await page.goto(`./?lang=en&theme=abyss${query}`);
  await expect(page.locator('[data-tree="machine/worker-1"]')).toBeAttached();
  await expect(page.locator('div.screen')).toHaveAttribute('data-ready', 'true');
  await expect.poll(() => consoleText(page)).toContain('$');
  // On a busy computer the simulation starts long after the first render.
  await expect(page.locator('[data-open=true]')).toBeAttached();
}

/** Opens the page with simulated time stopped: only `run`, `advance` and `advanceUntil` move it. */
export async function openHeld(page: Page, query = ''): Promise<void> {
  await openPage(page, query);
  await holdClock(page);
}

/** Advances simulated time until a locator matches exactly `count` elements. */
export async function advanceToCount(page: Page, locator: Locator, count: number): Promise<void> {
  await advanceUntil(page, async () => (await locator.count()) === count);
}

/** Waits until all finite animations have finished and been drawn. */
export async function waitForAnimations(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const finite = document
      .getAnimations()
      .filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
    await Promise.allSettled(finite.map(({ finished }) => finished));
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  });
}

/** Returns the console's text from its accessibility tree. */
export async function consoleText(page: Page): Promise<string> {
  return page.evaluate(
    () => document.querySelector<HTMLElement>('.xterm-accessibility-tree')?.innerText ?? '',
  );
}

/** Waits until a stored session or draft contains this text. */
export async function waitUntilStored(page: Page, text: string): Promise<void> {
  await expect.poll(() => storeText(page)).toContain(text);
}

/** Returns the contents of the page's IndexedDB database as JSON. */
export const storeText = (page: Page): Promise<string> => page.evaluate(readStore);

async function readStore(): Promise<string> {
  const result = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  // Opening the database before the page does would create an empty one that the page cannot save
  // to.
  if (!(await indexedDB.databases()).some(({ name }) => name === 'kubarium')) return '';
  const db = await result(indexedDB.open('kubarium'));
  const stores = [...db.objectStoreNames].map((name) => db.transaction(name).objectStore(name));
  const all = await Promise.all(stores.map((store) => result(store.getAll())));
  db.close();
  return JSON.stringify(all);
}

/** Returns the console's input field. */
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

/** Returns the items of the cluster view's accessibility tree with this name. */
export const inClusterView = (page: Page, text: string | RegExp): Locator =>
  page.getByRole('treeitem', { name: text });

export const readyPods = (page: Page, name: string): Locator =>
  page.locator('[data-tree]', { hasText: new RegExp(`^\\s*Pod ${name}.*1/1 Running`) });

/** Returns the smallest font size, in pixels, in the cluster view, its caption and the console. */
export const smallestFontSize = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const sizes = [...document.querySelectorAll('.stage svg text, section.line, .xterm-rows')]
      .filter((each) => each.textContent?.trim() && each.getClientRects().length > 0)
      .map((each) => {
        const scale = each instanceof SVGGraphicsElement ? (each.getScreenCTM()?.a ?? 0) : 1;
        return parseFloat(getComputedStyle(each).fontSize) * scale;
      });
    return Math.round(Math.min(...sizes) * 10) / 10;
  });
