import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { consoleText, openHeld, run } from './page.ts';

test('a dropped folder reaches the laptop, and comes back in the downloaded home folder', async ({
  page,
}, info) => {
  const folder = info.outputPath('shop');
  mkdirSync(`${folder}/.git`, { recursive: true });
  writeFileSync(`${folder}/.git/HEAD`, '');
  writeFileSync(`${folder}/首页.html`, 'first\r\n');
  await openHeld(page);
  const browser = await page.context().newCDPSession(page);
  const drop = async () => {
    const data = { items: [], files: [folder], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await browser.send('Input.dispatchDragEvent', { type, x: 600, y: 200, data });
  };
  await drop();
  await expect(page.getByText('Copied 1 file to ~/shop. Left out: .git.')).toBeVisible();
  await run(page, 'wc -c shop/*; echo mine | tee shop/*.html');
  await expect.poll(() => consoleText(page)).toContain('7 shop/');

  await drop();
  await expect(page.getByText('1 replaced; the old version is in ~/.replaced.')).toBeVisible();
  await run(page, 'true');
  await page.getByRole('button', { name: 'Session' }).click();
  const downloaded = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the home folder' }).click();
  const files = unzipSync(readFileSync(await (await downloaded).path()));
  expect(strFromU8(files['kubarium-home/shop/首页.html']!)).toBe('first\r\n');
  expect(strFromU8(files['kubarium-home/.replaced/shop/首页.html']!)).toBe('mine\n');
});
