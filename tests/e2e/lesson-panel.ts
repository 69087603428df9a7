/** How a test uses the lesson panel, in any language and whatever the lesson says. */
import { expect, type Locator, type Page } from '@playwright/test';
import { advanceUntil } from './page.ts';

export const inPanel = (page: Page, selector: string): Locator =>
  page.locator('.reader').locator(selector);

/** Waits until the step with this index, from 0, has begun. */
export async function atStep(page: Page, index: number): Promise<void> {
  await expect(inPanel(page, '.head li').nth(index)).toHaveAttribute('aria-current', 'step');
  await expect(inPanel(page, '.pager')).toBeVisible();
}

/** Turns the panel's pages until an element is in view, and returns it. */
export async function turnTo(page: Page, element: Locator): Promise<Locator> {
  await expect(element).toBeAttached();
  for (const button of [inPanel(page, '.pages .on'), inPanel(page, '.pages .back')]) {
    while (!(await element.isVisible()) && (await button.isVisible())) await button.click();
  }
  return element;
}

/** Clicks the first match in the panel, on whichever page it is. */
export async function press(page: Page, selector: string): Promise<void> {
  await (await turnTo(page, inPanel(page, selector).first())).click();
}

/** Asks for all hints. */
export async function askForHints(page: Page): Promise<void> {
  const hint = inPanel(page, '.foot').getByRole('button', { name: /hint/i });
  while (await hint.isVisible()) await hint.click();
}

/** Chooses the first option of the step's prediction, if it has one. */
export async function guess(page: Page): Promise<void> {
  const option = inPanel(page, '.prediction .option').first();
  if ((await option.count()) === 0) return;
  await (await turnTo(page, option)).click();
  await expect(option).toHaveCount(0);
}

/** Tries the options of the single-choice question on screen until one is right. */
export async function answerQuestion(page: Page): Promise<void> {
  const options = inPanel(page, '.ask .option');
  await turnTo(page, options.first());
  for (const option of await options.all()) {
    await option.click();
    await expect(option).toHaveAttribute('aria-pressed', 'true');
    if ((await inPanel(page, '.option.right').count()) > 0) return;
    // A wrong answer offers no Next.
    await expect(inPanel(page, '.foot .big')).toHaveCount(0);
  }
  throw new Error('no option was right');
}

/** Answers all questions of a question-only step, which shows one at a time. */
export async function answerQuestions(page: Page): Promise<void> {
  const question = inPanel(page, '.ask');
  while ((await question.count()) > 0) {
    await expect(question).toHaveCount(1);
    await answerQuestion(page);
    await inPanel(page, '.foot .big').click();
    await expect(inPanel(page, '.option.right')).toHaveCount(0);
  }
}

/** Lets time pass until the step is solved, then presses Next, and answers a quiz on the way. */
export async function finishStep(page: Page): Promise<void> {
  await advanceUntil(page, inPanel(page, '.outcome'));
  const step = await inPanel(page, '.pager').elementHandle();
  await inPanel(page, '.foot .big').click();
  await step?.waitForElementState('hidden');
  const isQuiz = (await inPanel(page, '.flow:not(:has(.task)) .ask').count()) > 0;
  if (!isQuiz) return;
  await answerQuestion(page);
  await inPanel(page, '.foot .big').click();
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
  await page.keyboard.press('Control+a');
  for (const line of text.trimEnd().split('\n')) {
    await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
    await page.keyboard.press('Shift+Home');
  }
}

/** Presses Apply, and returns kubectl's answer as the editor shows it. */
export async function apply(page: Page): Promise<string> {
  await page.locator('.editor .apply').click();
  const answer = page.locator('.editor .answer');
  await advanceUntil(page, answer);
  return (await answer.textContent()) ?? '';
}
