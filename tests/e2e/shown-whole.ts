/** Checks that a pane's content can be read on a small laptop without scrolling. */
import { expect, type Locator } from '@playwright/test';

export const laptop = { viewport: { width: 1366, height: 650 } };

/** Expects that an element is in view, nothing overflows it, and all its text has 11 px or more. */
export async function expectShownWhole(content: Locator): Promise<void> {
  await expect(content).toBeVisible();
  await expect.poll(() => content.evaluate(findProblems)).toEqual([]);
}

function findProblems(element: Element): string[] {
  // The browser's frame runs no scripts, so its page is measured from outside.
  const root = (element as HTMLIFrameElement).contentDocument?.documentElement ?? element;
  const problems = [...root.querySelectorAll('*')]
    .filter((each) => each.textContent.trim() && parseFloat(getComputedStyle(each).fontSize) < 11)
    .map((each) => `too small: ${each.textContent}`);
  if (root.scrollWidth > root.clientWidth + 1) problems.push('too wide');
  if (root.scrollHeight > root.clientHeight + 1) problems.push('too high');
  const { right, bottom } = element.getBoundingClientRect();
  if (right > innerWidth + 1 || bottom > innerHeight + 1) problems.push('outside the window');
  return problems;
}
