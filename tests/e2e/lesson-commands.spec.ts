/** From a given command, to one with a gap, to the last task with the lesson's commands. */
import { expect, type Page, test } from '@playwright/test';
import { atStep, finishStep, guess, inPanel, press } from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  openLesson,
  reloadHeld,
  run,
  untilFinished,
} from './page.ts';

async function answer(page: Page, text: string): Promise<void> {
  const field = inPanel(page, '.goals input');
  await advanceUntil(page, field);
  await field.fill(text);
  await field.press('Enter');
}

test('a gap runs what the learner enters, and the last task offers the commands', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const commands = page.getByRole('button', { name: 'Commands', exact: true });
  const narration = page.getByRole('region', { name: 'Timeline' });
  await openLesson(page, 'service-dns');
  await atStep(page, 0);
  await expect(commands).toHaveCount(0);
  await untilFinished(page, () => press(page, '.task .command'));
  await answer(page, 'web.default.svc.cluster.local');
  await finishStep(page);

  await atStep(page, 1);
  const gap = page.getByRole('textbox', { name: /^Fill in the gap: .*login\.____$/ });
  await expect(gap).toBeDisabled();
  await guess(page);
  await press(page, '.with-gaps button');
  await expect(gap).toBeFocused();
  await gap.fill('shop');
  await reloadHeld(page);
  await expect(gap).toHaveValue('shop');
  await untilFinished(page, () => gap.press('Enter'));
  expect(await consoleText(page)).toContain('Could not resolve host: login.shop');
  await expect(gap).toHaveValue('shop');
  await gap.fill(' accounts ');
  await untilFinished(page, () => press(page, '.with-gaps button'));
  await finishStep(page);

  await atStep(page, 2);
  await run(page, 'kubectl expose deployment web --name=web-pods --port=80 --cluster-ip=None');
  await run(page, 'kubectl get pods -l app=web -o jsonpath="ip={.items[0].status.podIP};"');
  await answer(page, /ip=([\d.]+);/.exec(await consoleText(page))?.[1] ?? '');
  await expect(narration).toContainText('web-pods');
  await finishStep(page);

  // This step's setup has deleted `web-pods`.
  await advanceUntil(page, commands);
  await expect(narration).not.toContainText('web-pods');
  await commands.click();
  const list = page.getByRole('region', { name: 'Commands of this lesson' });
  await expect(list).toContainText('nslookup');
  await expect(list).toBeInViewport();
  expect(errors).toEqual([]);
});
