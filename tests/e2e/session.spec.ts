import { expect, test } from '@playwright/test';
import {
  consoleField,
  consoleText,
  inClusterView,
  openHeld,
  run,
  untilFinished,
  waitUntilStored,
} from './page.ts';

test('a shared link opens the same session in another browser', async ({ page, browser }) => {
  await openHeld(page);
  await run(page, 'kubectl create deployment shared --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment shared/)).toBeAttached();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.locator('.notice')).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('#s=1');
  const elsewhere = await browser.newContext();
  const other = await elsewhere.newPage();
  await other.goto(link);
  await expect(inClusterView(other, /^Deployment shared/)).toBeAttached();

  // A link that is shared after a rewind plays from that time.
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('Home');
  await expect(inClusterView(page, /^Deployment shared/)).toHaveCount(0);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.locator('.notice')).toContainText('from this moment');
  await other.goto('about:blank');
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(inClusterView(other, /^Deployment shared/)).toBeAttached();
  await elsewhere.close();

  // A notice warns about links that some chat apps truncate.
  const numbers = Array.from({ length: 900 }, (_, i) => ((i * 7919) % 65521).toString(36)).join('');
  await page.evaluate((text) => navigator.clipboard.writeText(text), `echo ${numbers}`);
  await consoleField(page).focus();
  await page.keyboard.press('ControlOrMeta+v');
  await untilFinished(page, () => page.keyboard.press('Enter'));
  await expect.poll(() => consoleText(page)).toContain(numbers.slice(-20));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.locator('.notice')).toContainText('cut off links this long');
});

test("an invalid link shows a notice and keeps the user's session", async ({ page }) => {
  await openHeld(page);
  await run(page, 'kubectl create deployment mine --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment mine/)).toBeAttached();
  await waitUntilStored(page, 'deployment mine');
  for (const [name, hash, notice] of [
    ['when the link is corrupt', '#s=1AAAA', 'damaged'],
    ['when the link is from another version', '#s=9AAAA', 'another version'],
  ] as const) {
    await test.step(name, async () => {
      await page.goto('about:blank');
      await page.goto(`./${hash}`);
      await expect(page.locator('.notice')).toContainText(notice);
      await expect(inClusterView(page, /^Deployment mine/)).toBeAttached();
    });
  }
});

test('a change of language translates the notes in the console, and keeps the typed line @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'touch a; ln a b');
  await expect.poll(() => consoleText(page)).toContain('makes a copy');
  await consoleField(page).focus();
  await page.keyboard.type('kubectl get no');
  await page.getByRole('button', { name: '切换到简体中文' }).click();
  await expect(page.getByRole('region', { name: '控制台' })).toBeVisible();
  await page.getByRole('button', { name: '浅色主题' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'chart');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect.poll(() => consoleText(page)).toContain('创建的是副本');
  await expect.poll(() => consoleText(page)).toContain('kubectl get no');
  // The URL asked for English, but the user's later choice is the one that is stored.
  await page.goto('./');
  await expect(page.getByRole('region', { name: '控制台' })).toBeVisible();
});
