/** The main use of the page: apply, watch, break something, watch it recover, rewind and reload. */
import { expect, test } from '@playwright/test';
import {
  advance,
  advanceToCount,
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  inClusterView,
  openHeld,
  openPage,
  readyPods,
  reloadHeld,
  run,
  untilFinished,
  waitUntilStored,
} from './page.ts';

test('a Deployment recovers from faults, and the session can be rewound and reloaded @main', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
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

  // Deleting a Pod in the cluster view types the command, and another Pod replaces it.
  const victim = page.locator('g.pod[data-look=ready]:not([data-size=quiet])').first();
  const key = (await victim.getAttribute('data-key')) as string;
  await victim.click({ button: 'right', position: { x: 20, y: 12 } });
  await untilFinished(page, () => page.getByRole('menuitem', { name: 'Delete Pod' }).click());
  await expect.poll(() => consoleText(page)).toMatch(/kubectl delete pod nginx-deployment-\S+/);
  await expect(page.locator(`[data-tree="${key}"]`)).toHaveCount(0);
  await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);

  // Killing a container restarts it in the same Pod.
  const second = page.locator('g.pod[data-look=ready]:not([data-size=quiet])').first();
  await second.click({ position: { x: 20, y: 12 } });
  await page.getByRole('button', { name: 'Kill container nginx' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await advanceUntil(page, inspector.filter({ hasText: '↻ 1' }));
  await page.keyboard.press('Escape');

  // Power off a machine.
  await inClusterView(page, /^worker-1,/).focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Power off' }).click();
  await advanceUntil(page, inClusterView(page, /^worker-1,.*powered off/));
  await advanceUntil(page, inClusterView(page, /^worker-1,.*NotReady/));

  // Rewind to before the faults.
  const line = page.getByRole('slider', { name: 'Position on the timeline' });
  await line.focus();
  await page.keyboard.press('Home');
  await expect(inClusterView(page, /^worker-1,(?!.*powered off)/)).toBeAttached();
  await expect(readyPods(page, 'nginx-deployment')).toHaveCount(0);
  await page.keyboard.press('End');
  await expect(inClusterView(page, /^worker-1,.*powered off/)).toBeAttached();

  // A reload restores the state.
  await waitUntilStored(page, 'power-off');
  await reloadHeld(page);
  await expect(inClusterView(page, /^worker-1,.*powered off/)).toBeAttached();
  await expect.poll(() => consoleText(page)).toContain('kubectl delete pod');
  expect(errors).toEqual([]);
});

test('a command after a rewind creates a branch, and the old branch stays reachable @main', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'kubectl create deployment one --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment one/)).toBeAttached();
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('Home');
  await expect(inClusterView(page, /^Deployment one/)).toHaveCount(0);
  await run(page, 'kubectl create deployment two --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment two/)).toBeAttached();
  // The old branch is drawn above the timeline and named after its command.
  const branches = page.getByRole('list', { name: 'Branches' }).getByRole('button');
  await expect(branches).toHaveText('kubectl create deployment one --image=nginx:1.27');
  // The machines still fill the width of the cluster view.
  const edges = async (): Promise<readonly number[]> => {
    const first = await page.locator('[data-key="machine/laptop"]').first().boundingBox();
    const last = await page.locator('[data-key="machine/worker-2"]').first().boundingBox();
    const stage = await page.locator('.stage').boundingBox();
    const left = (first?.x ?? NaN) - (stage?.x ?? NaN);
    return [left, 1440 - (last?.x ?? NaN) - (last?.width ?? NaN)].map(Math.round);
  };
  await expect.poll(async () => (await edges()).every((edge) => edge > 4 && edge < 30)).toBe(true);
  await page.getByRole('slider', { name: 'Position on the timeline' }).hover();
  await branches.click();
  await expect(inClusterView(page, /^Deployment one/)).toBeAttached();
  await expect(inClusterView(page, /^Deployment two/)).toHaveCount(0);
  await expect(branches).toHaveText('kubectl create deployment two --image=nginx:1.27');
});

test('hovering over the timeline previews a time without moving there @release', async ({
  page,
}) => {
  await openHeld(page);
  // Leave some history before the command to preview.
  await advance(page, 5_000);
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await advanceToCount(page, readyPods(page, 'web'), 1);
  await advance(page, 20_000);
  const line = page.getByRole('slider', { name: 'Position on the timeline' });
  const { width } = (await line.boundingBox()) as { width: number };
  // The timeline is longer than the history: advance until the Pod is ready at the pointer's
  // position.
  await expect(async () => {
    await advance(page, 10_000);
    await line.hover({ position: { x: width - 41, y: 8 } });
    await line.hover({ position: { x: width - 40, y: 8 } });
    await expect(page.locator('.peek')).toContainText('web 1/1', { timeout: 3_000 });
  }).toPass();
  await line.hover({ position: { x: 12, y: 8 } });
  await expect(page.locator('.peek .tank')).toHaveCount(3);
  await expect(page.locator('.peek')).not.toContainText('web');
  await advanceToCount(page, readyPods(page, 'web'), 1);
});
