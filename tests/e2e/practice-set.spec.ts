/** A practice set, from a teacher's link to the advice and the next draw. */
import { expect, test } from '@playwright/test';
import { collectErrors, consoleText, startCommand } from './page.ts';

const link =
  '#exam=cka-practice-15&seed=3&tasks=troubleshoot-a-service,prepare-runtime-and-packages';

test('a linked set is scored, and its missed task leads to a lesson, drills and the next set', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true }).last();
  const expectConsole = (text: string) => expect.poll(() => consoleText(page)).toContain(text);
  await page.goto(`./?lang=en${link.slice(0, -5)}`);
  await expect(page.getByText('The link may be cut off')).toBeVisible();
  await page.goto(`./?lang=en${link}`);
  await page.getByRole('link', { name: 'Copy its link' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(link);
  await button('Start the set').click();

  // This seed chooses a wrong selector as the cause.
  await expectConsole('$');
  await startCommand(page, 'ssh control-plane kubectl set selector service cart app=cart');
  await expectConsole('selector updated');
  await button('Next').click();
  // Nothing happens on these machines, and the task must still be scored.
  await expect(page.getByRole('button', { name: /^Task 2 .*opened/ })).toBeVisible();
  await button('Hand in').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();

  const advice = page.getByRole('region', { name: 'What to do next' });
  await expect(advice).toContainText('Prepare machines for a cluster');
  await expect(advice).toContainText('added for your weak topics');
  await expect(page.locator('.exam-review .result')).toContainText(/6\s*of 13 points/);
  const review = page.url();
  await advice.getByRole('link', { name: 'Practise a new set' }).click();
  await expect(page.getByText('Tasks: 1 new to you, 1 that you missed.')).toBeVisible();

  await page.goto('./?lang=en#lessons');
  await expect(page.locator('.catalogue .strong')).toHaveAttribute(
    'href',
    '#lesson=only-a-computer',
  );

  // A reset removes the drills, and the old review does not add them again.
  await button('Reset all progress').click();
  await expect(page.locator('.notice').getByRole('button', { name: 'Undo' })).toBeVisible();
  await page.goto(review);
  await expect(advice).toContainText('Prepare machines for a cluster');
  await expect(advice).not.toContainText('added for your weak topics');
  expect(errors).toEqual([]);
});
