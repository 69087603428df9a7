/** The main job, as a newcomer does it: apply, watch, break, watch it heal, take it back, return. */
import { expect, test } from '@playwright/test';
import {
  advance,
  advanceToCount,
  advanceUntil,
  complaints,
  consoleText,
  holdClock,
  kept,
  onStage,
  openHeld,
  openPage,
  readyPods,
  run,
  untilFinished,
} from './page.ts';

test('apply, delete, kill, power off, rewind, reload', async ({ page }) => {
  const heard = complaints(page);
  await openPage(page);
  await page.getByRole('button', { name: 'Just look around' }).click();
  await expect(page.locator('.try')).toContainText('Your cluster runs nothing yet');
  await page.getByRole('button', { name: 'kubectl apply -f nginx-deployment.yaml' }).click();
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/nginx-deployment created');
  await expect(page.getByRole('list', { name: 'What is happening' })).toContainText(
    /You created the Deployment nginx-deployment.*deployment-controller created the ReplicaSet/s,
  );
  await holdClock(page);
  await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);

  // A Pod is deleted from the stage: the command is typed, and another Pod takes its place.
  const victim = page.locator('g.pod[data-look=ready]:not([data-size=quiet])').first();
  const key = (await victim.getAttribute('data-key')) as string;
  await victim.click({ button: 'right', position: { x: 20, y: 12 } });
  await untilFinished(page, () => page.getByRole('menuitem', { name: 'Delete Pod' }).click());
  await expect.poll(() => consoleText(page)).toMatch(/kubectl delete pod nginx-deployment-\S+/);
  await expect(page.locator(`[data-tree="${key}"]`)).toHaveCount(0);
  await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);

  // A container is killed: the same Pod, one restart more.
  const second = page.locator('g.pod[data-look=ready]:not([data-size=quiet])').first();
  await second.click({ position: { x: 20, y: 12 } });
  await page.getByRole('button', { name: 'Kill container nginx' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await advanceUntil(page, inspector.filter({ hasText: '↻ 1' }));
  await page.keyboard.press('Escape');

  // A machine loses its power.
  await onStage(page, /^worker-1,/).focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Power off' }).click();
  await advanceUntil(page, onStage(page, /^worker-1,.*powered off/));
  await advanceUntil(page, onStage(page, /^worker-1,.*NotReady/));

  // Back to a moment at which all was well.
  const line = page.getByRole('slider', { name: 'Position on the timeline' });
  await line.focus();
  await page.keyboard.press('Home');
  await expect(onStage(page, /^worker-1,(?!.*powered off)/)).toBeAttached();
  await expect(readyPods(page, 'nginx-deployment')).toHaveCount(0);
  await page.keyboard.press('End');
  await expect(onStage(page, /^worker-1,.*powered off/)).toBeAttached();

  // The page is where it was, after a reload.
  await kept(page, 'power-off');
  await page.reload();
  await expect(onStage(page, /^worker-1,.*powered off/)).toBeAttached();
  await expect.poll(() => consoleText(page)).toContain('kubectl delete pod');
  expect(heard).toEqual([]);
});

test('acting in the past forks, and the old branch stays reachable', async ({ page }) => {
  await openHeld(page);
  await run(page, 'kubectl create deployment one --image=nginx:1.27');
  await expect(onStage(page, /^Deployment one/)).toBeAttached();
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('Home');
  await expect(onStage(page, /^Deployment one/)).toHaveCount(0);
  await run(page, 'kubectl create deployment two --image=nginx:1.27');
  await expect(onStage(page, /^Deployment two/)).toBeAttached();
  // The branch that was left is drawn under the line, named by what was done there.
  const strands = page.getByRole('list', { name: 'Branches' }).getByRole('button');
  await expect(strands).toHaveText('kubectl create deployment one --image=nginx:1.27');
  // The line takes more room now: the picture still fills the stage, from edge to edge.
  const edges = async (): Promise<readonly number[]> => {
    const first = await page.locator('[data-key="machine/laptop"]').first().boundingBox();
    const last = await page.locator('[data-key="machine/worker-2"]').first().boundingBox();
    const stage = await page.locator('.stage').boundingBox();
    const left = (first?.x ?? NaN) - (stage?.x ?? NaN);
    return [left, 1440 - (last?.x ?? NaN) - (last?.width ?? NaN)].map(Math.round);
  };
  await expect.poll(async () => (await edges()).every((edge) => edge > 4 && edge < 30)).toBe(true);
  await strands.click();
  await expect(onStage(page, /^Deployment one/)).toBeAttached();
  await expect(onStage(page, /^Deployment two/)).toHaveCount(0);
  await expect(strands).toHaveText('kubectl create deployment two --image=nginx:1.27');
});

test('a moment can be looked at without going there', async ({ page }) => {
  await openHeld(page);
  // There is a moment before it to look at.
  await advance(page, 5_000);
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await advanceToCount(page, readyPods(page, 'web'), 1);
  await advance(page, 20_000);
  const line = page.getByRole('slider', { name: 'Position on the timeline' });
  const { width } = (await line.boundingBox()) as { width: number };
  // The line is longer than the history: advance until a moment with the ready Pod is under the pointer.
  await expect(async () => {
    await advance(page, 10_000);
    await line.hover({ position: { x: width - 41, y: 24 } });
    await line.hover({ position: { x: width - 40, y: 24 } });
    await expect(page.locator('.peek')).toContainText('web 1/1', { timeout: 3_000 });
  }).toPass();
  await line.hover({ position: { x: 12, y: 24 } });
  await expect(page.locator('.peek .tank')).toHaveCount(3);
  await expect(page.locator('.peek')).not.toContainText('web');
  await advanceToCount(page, readyPods(page, 'web'), 1);
});
