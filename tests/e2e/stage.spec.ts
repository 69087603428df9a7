import { expect, test } from '@playwright/test';
import { onStage, openPage, run, setSpeed, smallestLetters } from './page.ts';

test('can be looked at closely; what one creates is seen, says what it is for, keeps a secret', async ({
  page,
}) => {
  await openPage(page);
  await expect(page.locator('.stage')).toContainText('A cluster with three nodes.');
  await page.locator('.picture').hover();
  const all = page.getByRole('button', { name: 'Show everything' });
  await expect(async () => {
    await page.mouse.wheel(0, -300);
    await expect(all).toBeVisible({ timeout: 500 });
  }).toPass();
  // Right after the last turn of the wheel, as it happens on a busy computer.
  await all.evaluate((button: HTMLButtonElement) => {
    const wheel = new WheelEvent('wheel', { deltaY: -30, bubbles: true, cancelable: true });
    document.querySelector('.picture svg')?.dispatchEvent(wheel);
    button.click();
  });
  await expect(all).toHaveCount(0);
  await setSpeed(page, '10');
  await run(page, 'kubectl create secret generic login --from-literal=password=hunter2');
  await run(page, 'kubectl create deployment web --image=nginx --port=80');
  await run(page, 'kubectl set env deployment/web --from=secret/login');
  await run(page, 'kubectl expose deployment web');
  await run(page, 'kubectl create ingress way-in --rule=hello.local/=web:80');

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
  // Where the browser refuses to copy, nothing is said to be copied: it is marked, to do it by hand.
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('refused'));
  });
  await inspector.getByRole('tab', { name: 'YAML' }).click();
  await inspector.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => page.evaluate(() => String(getSelection()))).toContain('kind: Pod');
  await expect(onStage(page, /^Ingress way-in, hello\.local/)).toBeAttached();

  // Before a class: for the last row, and the timeline only when it is touched.
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.locator('section.line')).toBeVisible();
  await expect.poll(() => smallestLetters(page)).toBeGreaterThanOrEqual(24);
  const timeline = page.getByRole('region', { name: 'Timeline' });
  await expect(timeline).toHaveCSS('opacity', '0');
  const { x, y, width, height } = (await timeline.boundingBox()) as NonNullable<
    Awaited<ReturnType<typeof timeline.boundingBox>>
  >;
  await page.mouse.move(x + width / 2, y + height - 6);
  await expect(timeline).toHaveCSS('opacity', '1');
});
