import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  holdClock,
  inClusterView,
  openHeld,
  readyPods,
  run,
  setSpeed,
  smallestFontSize,
  waitForAnimations,
} from './page.ts';

test.use({ reducedMotion: 'no-preference' });

test('the cluster view zooms, shows and explains new objects, and hides Secret values', async ({
  page,
}) => {
  await openHeld(page);
  await expect(page.locator('.stage')).toContainText('A cluster with three nodes.');
  await page.locator('.picture').hover();
  const all = page.getByRole('button', { name: 'Show everything', exact: true });
  await expect(async () => {
    await page.mouse.wheel(0, -300);
    await expect(all).toBeVisible({ timeout: 500 });
  }).toPass();
  // Click right after the last wheel event, as happens on a busy computer.
  await all.evaluate((button: HTMLButtonElement) => {
    const wheel = new WheelEvent('wheel', { deltaY: -30, bubbles: true, cancelable: true });
    document.querySelector('.picture svg')?.dispatchEvent(wheel);
    button.click();
  });
  await expect(all).toHaveCount(0);
  await run(page, 'kubectl create secret generic login --from-literal=password=hunter2');
  await run(page, 'kubectl create deployment web --image=nginx --port=80');
  await run(page, 'kubectl set env deployment/web --from=secret/login');
  await run(page, 'kubectl expose deployment web');
  await run(page, 'kubectl create ingress way-in --rule=hello.local/=web:80');
  await advanceUntil(page, readyPods(page, 'web-'));

  const card = (name: string) => page.locator('g.card', { hasText: name });
  await expect(card('way-in')).toContainText('hello.local');
  await expect(page.locator('g.uses')).not.toHaveCount(0);
  await card('login').click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector).toContainText('Stores passwords, tokens or keys');
  await expect(inspector).toContainText('password');
  await expect(inspector).not.toContainText('hunter2');
  await inspector.getByRole('button', { name: 'Show the values' }).click();
  await expect(inspector).toContainText('hunter2');

  await inspector.getByRole('button', { name: /^web-/ }).first().click();
  await expect(inspector.getByRole('heading', { level: 2 })).toContainText('web-');
  // If the browser refuses to copy, the text is selected so that the user can copy it.
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('refused'));
    document.execCommand = () => false;
  });
  await inspector.getByRole('tab', { name: 'YAML' }).click();
  await inspector.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => page.evaluate(() => String(getSelection()))).toContain('kind: Pod');
  await expect(inClusterView(page, /^Ingress way-in, hello\.local/)).toBeAttached();

  // Presentation mode enlarges the text and shows the timeline only on hover.
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.locator('section.line')).toBeVisible();
  await expect.poll(() => smallestFontSize(page)).toBeGreaterThanOrEqual(24);
  const timeline = page.getByRole('region', { name: 'Timeline' });
  await expect(timeline.locator('.playback')).toHaveCSS('opacity', '0');
  const { x, y, width, height } = (await timeline.boundingBox()) as NonNullable<
    Awaited<ReturnType<typeof timeline.boundingBox>>
  >;
  await page.mouse.move(x + width / 2, y + height - 6);
  await expect(timeline.locator('.playback')).toHaveCSS('opacity', '1');
});

test('the node view catches up after it was hidden, and highlights the Pods of a label @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'kubectl run lonely --image=nginx');
  await advanceUntil(page, readyPods(page, 'lonely'));
  const pods = page.locator('.stage g.pod:not([data-size=quiet])');
  await expect(pods).toHaveCount(1);
  await page.getByRole('tab', { name: 'Events' }).click();
  await run(page, 'kubectl create deployment redis-leader --image=redis --replicas=2');
  await advanceUntil(
    page,
    page
      .getByRole('tabpanel')
      .getByText(/Pod redis-leader-.* Ready/)
      .nth(1),
  );
  await expect(pods).toHaveCount(1);
  await page.getByRole('tab', { name: 'Nodes' }).click();
  await expect(pods).toHaveCount(3);

  const highlighted = page.locator('.stage g.pod[data-highlight=on]');
  await page.locator('.stage [data-label="run=lonely"]').hover();
  await expect(highlighted).toHaveText([/lonely/]);
  await page.locator('.stage g.owner[data-kind=Deployment]').hover();
  await expect(highlighted).toHaveText([/redis-leader-/, /redis-leader-/]);
});

test('a resting page shows whole seconds, and a paused one still opens a group on zooming @release', async ({
  page,
}) => {
  await openHeld(page);
  await setSpeed(page, '1');
  const tenths = page.locator('.clock b span');
  await expect(tenths).toBeHidden();
  await holdClock(page);
  await expect(tenths).toBeVisible();
  await run(page, 'kubectl create deployment web --image=nginx --replicas=70');
  await advanceUntil(page, page.locator('g.owner', { hasText: '70/70' }));
  const named = page.locator('g.pod text.name');
  await expect(named).toHaveCount(0);
  await waitForAnimations(page);
  const group = await page.locator('g.group').first().boundingBox();
  // The pointer stays away, because hovering would also cause a new layout.
  const wheel = { deltaY: -2000, clientX: group!.x + 30, clientY: group!.y + group!.height / 2 };
  await page.locator('.picture > svg').dispatchEvent('wheel', wheel);
  await expect(named).not.toHaveCount(0);
});
