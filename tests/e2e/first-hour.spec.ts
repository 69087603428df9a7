/** The help that the page gives a beginner when something is stuck. */
import { expect, test } from '@playwright/test';
import { atStep, chooseHelp, guess } from './lesson-panel.ts';
import {
  advance,
  advanceToCount,
  advanceUntil,
  collectErrors,
  openHeld,
  openLesson,
  openPage,
  readyPods,
  run,
} from './page.ts';

test('the panel explains a stuck object and suggests a command; a rollout marks new Pods', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  const reader = page.getByRole('region', { name: 'Lesson' });
  await run(page, 'kubectl create deployment web --image=nginx:1.27 --replicas=4');
  await advanceToCount(page, readyPods(page, 'web'), 4);
  await run(page, 'kubectl set image deployment/web nginx=nginx:1.277');
  await advance(page, 15_000);
  await advanceUntil(page, reader.locator('.diagnosis', { hasText: '1.277' }));
  await expect(reader.getByRole('button', { name: 'kubectl describe pod web-' })).toBeVisible();
  await expect(page.locator('g.version[data-new]')).toHaveText(['1.277', '1.277']);
  await expect(page.locator('g.version:not([data-new])')).toHaveText(['1.27', '1.27', '1.27']);

  // A long press on a Pod opens its menu.
  const touch = { pointerType: 'touch', isPrimary: true };
  await page.locator('g.pod', { hasText: 'Ready' }).first().dispatchEvent('pointerdown', touch);
  await expect(page.getByRole('menuitem', { name: 'Delete Pod' })).toBeVisible();
  await page.keyboard.press('Escape');

  // The advice also appears in a lesson that has no hint for the problem.
  await page.evaluate(() => (location.hash = 'lesson=your-first-pod'));
  await atStep(page, 0);
  await guess(page);
  await run(page, 'kubectl cordon worker-1 worker-2; kubectl run web --image=nginx; sleep 30');
  const diagnosis = page.locator('[data-message=diagnosis]');
  await expect(diagnosis).toContainText('cordon');
  await run(page, 'kubectl uncordon worker-1');
  await expect(diagnosis).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('a challenge names its cause only on request, and counts that as a hint @release', async ({
  page,
}) => {
  await openLesson(page, 'the-morning-after');
  await run(page, 'kubectl get pods; sleep 20');
  const reader = page.getByRole('region', { name: 'Lesson' });
  const diagnosis = page.locator('[data-message=diagnosis]');
  await expect(diagnosis).toHaveCount(0);
  await chooseHelp(page, 'Find the cause');
  await expect(diagnosis).toContainText('cordon');
  await run(page, 'kubectl uncordon worker-1');
  await expect(diagnosis).toHaveCount(0);
  await run(page, 'kubectl uncordon worker-2');
  await advanceUntil(page, reader.getByText('You used 1 hint.'));
});

test('an idle page pauses, and says so when the user returns @release', async ({ page }) => {
  await page.clock.install();
  await openPage(page);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await page.clock.fastForward('16:00');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.mouse.move(700, 300);
  await expect(page.locator('.notice')).toContainText('was paused while you were away');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});
