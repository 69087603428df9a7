/** Test helpers for the lesson panel. They work in any language and with any lesson text. */
import { readFileSync } from 'node:fs';
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { parse } from 'yaml';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import type { LessonView } from '../../src/worker/protocol.ts';
import { advance, advanceUntil, consoleText, untilFinished } from './page.ts';

/** The test hooks that src/app/main.ts exposes. */
declare const kubarium: { readonly world: { readonly lesson: LessonView } };

const viewOf = (page: Page): Promise<LessonView> => page.evaluate(() => kubarium.world.lesson);

export const inPanel = (page: Page, selector: string): Locator =>
  page.locator('.reader').locator(selector);

/** Waits until the step with this zero-based index has started. The first step's text appears earlier. */
export async function atStep(page: Page, index: number): Promise<void> {
  await expect(inPanel(page, '.head li').nth(index)).toHaveAttribute('aria-current', 'step');
  await expect(inPanel(page, '.scroller:has(.task)')).toBeVisible();
}

/** Scrolls the panel to an element, and returns the element. */
export async function turnTo(element: Locator): Promise<Locator> {
  await element.dispatchEvent('reveal');
  await expect(element).toBeVisible();
  return element;
}

/** Clicks the first match in the panel. */
export async function press(page: Page, selector: string): Promise<void> {
  await (await turnTo(inPanel(page, selector).first())).click();
}

/** Scrolls to the end of a solved step's text, so that the main button goes on. */
export async function readToEnd(page: Page | FrameLocator): Promise<void> {
  await expect(page.locator('.reader .foot .big')).toBeVisible();
  const isRead = (): Promise<boolean> =>
    page.locator('.reader .scroller').evaluate(async (text) => {
      text.scrollTop = text.scrollHeight;
      await new Promise(requestAnimationFrame);
      return document.querySelector('.reader .unread') === null;
    });
  await expect.poll(isRead).toBe(true);
}

/** Reads the text to its end, and presses the main button. */
export async function pressNext(page: Page | FrameLocator): Promise<void> {
  await readToEnd(page);
  await page.locator('.reader .foot .big').click();
}

/** Chooses an item of "I'm stuck"; by default, the first. */
export async function chooseHelp(page: Page, name = ''): Promise<void> {
  await inPanel(page, '.stuck').click();
  await page.locator('.floating').getByRole('button', { name }).first().click();
}

/** Chooses an item of the lesson's menu. */
export async function chooseInMenu(page: Page, name: string): Promise<void> {
  await inPanel(page, '.lesson-menu').click();
  await page.locator('.floating').getByRole('button', { name }).click();
}

/** Asks for all hints. */
export async function askForHints(page: Page): Promise<void> {
  await expect(inPanel(page, '.stuck')).toBeVisible();
  await expect(page.locator('[data-open=true]')).toBeAttached();
  const { hints } = await viewOf(page);
  for (let asked = 0; asked < hints.length; asked++) await chooseHelp(page);
}

/** Chooses the first option of the step's prediction. */
export async function guess(page: Page): Promise<void> {
  await press(page, '.prediction .option');
  await expect(inPanel(page, '.prediction .option')).toHaveCount(0);
}

/** Answers each question of a question-only step, first wrongly and then correctly. */
export async function answerQuestions(page: Page): Promise<void> {
  const { id, step, questions } = await viewOf(page);
  const { steps } = parse(
    readFileSync(new LessonFolder('lessons').locate(`${id}/lesson.yaml`), 'utf8'),
  );
  const options = inPanel(page, '.ask .option');
  const next = inPanel(page, '.foot .big');
  for (const question of steps.find((each: { id: string }) => each.id === step).questions) {
    const shown = questions?.find((each) => each.id === question.id)?.options ?? [];
    const right = shown.indexOf(question.answer);
    const wrong = options.nth(right === 0 ? 1 : 0);
    await expect(inPanel(page, '.ask')).toHaveCount(1);
    await (await turnTo(wrong)).click();
    await expect(wrong).toHaveAttribute('aria-pressed', 'true');
    await expect(next).toHaveCount(0);
    await options.nth(right).click();
    await pressNext(page);
    await expect(inPanel(page, '.option.right')).toHaveCount(0);
  }
}

/** Lets time pass until a step without a quiz is solved, then presses Next. */
export async function finishStep(page: Page): Promise<void> {
  await advanceUntil(page, inPanel(page, '.outcome'));
  const step = await inPanel(page, '.scroller').elementHandle();
  await pressNext(page);
  await step?.waitForElementState('hidden');
}

/** Solves the first lesson's steps 3 and 4: opens the page, crashes its server, and opens it again. */
export async function crashTheWebsite(page: Page): Promise<void> {
  await atStep(page, 2);
  await press(page, '.task .visit');
  await finishStep(page);
  await atStep(page, 3);
  await guess(page);
  await press(page, '.task .fault');
  await advance(page, 5_000);
  await press(page, '.task .visit');
  await advanceUntil(page, inPanel(page, '.outcome'));
}

export const editorLines = (page: Page): Locator =>
  page.locator('.monaco-editor .view-lines').first();

/** Waits until the editor shows a file. */
export async function editorShows(page: Page, path: string): Promise<void> {
  await expect(page.locator('.editor select').first()).toHaveValue(path);
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
}

/** Replaces the editor's text by typing it, and corrects the automatic indentation of each line. */
export async function typeManifest(page: Page, text: string): Promise<void> {
  await page.locator('.monaco-editor').first().click();
  await page.keyboard.press('ControlOrMeta+a');
  for (const line of text.trimEnd().split('\n')) {
    await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
    await page.keyboard.press('Shift+Home');
  }
}

/** Replaces the editor's text by pasting it. */
export async function pasteManifest(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.locator('.monaco-editor').first().click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
  await expect(page.locator('.editor select option:checked').first()).toContainText('•');
}

/** Presses Apply, and returns kubectl's answer as the console shows it. */
export async function apply(page: Page): Promise<string> {
  await untilFinished(page, () => page.locator('.editor .apply').click());
  // The console's rows follow its output by a frame.
  await page.evaluate(
    () =>
      new Promise((done) =>
        requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(done))),
      ),
  );
  const answer = async (): Promise<string> =>
    /.*\$ kubectl apply [^\n]*\n([^$]*)\n\S+\$\s*$/s.exec(await consoleText(page))?.[1] ?? '';
  await expect.poll(answer).not.toBe('');
  return (await answer()).replaceAll(/ +$/gm, '');
}
