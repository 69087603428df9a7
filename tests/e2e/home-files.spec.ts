import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { courseZip } from '../fixtures/course-zip.ts';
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

test('an export names its files, and has an ignored or unused one only if it is ticked', async ({
  page,
}) => {
  await openHeld(page);
  const files = {
    'shop/.gitignore': strToU8('local.txt'),
    'shop/local.txt': strToU8('made-up-ignored'),
    'shop/notes.txt': strToU8('made-up-unused'),
    'shop/more.txt': strToU8('made-up-chosen'),
    'shop/read.txt': strToU8('made-up-read'),
  };
  await page.getByRole('button', { name: 'Session' }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Add files or a zip' }).click();
  const buffer = Buffer.from(zipSync(files));
  await (await chooser).setFiles({ name: 'shop.zip', mimeType: 'application/zip', buffer });
  await expect(page.getByText('Copied 5 files')).toBeVisible();
  await run(page, 'wc -c shop/read.txt');
  await expect.poll(() => consoleText(page)).toContain('12 shop/');

  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByRole('button', { name: 'Export to a file' }).click();
  const dialog = page.getByRole('dialog', { name: 'Files to include' });
  await dialog.getByRole('checkbox', { name: 'shop/more.txt' }).check();
  await expect(dialog.getByRole('checkbox', { name: 'shop/read.txt' })).toBeChecked();
  const downloaded = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Export to a file' }).click();
  const exported = readFileSync(await (await downloaded).path(), 'utf8');
  expect(new Set(exported.match(/made-up-\w+/g))).toEqual(
    new Set(['made-up-chosen', 'made-up-read']),
  );
});

test('a large zip asks for chapters, and a later chapter joins the first @release', async ({
  page,
}) => {
  await openHeld(page);
  await page.getByRole('button', { name: 'Session' }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Add files or a zip' }).click();
  await (await chooser).setFiles(courseZip());
  const dialog = page.getByRole('dialog', { name: 'Choose chapters' });
  const chapter = (name: string) => dialog.getByRole('checkbox', { name: new RegExp(`^${name} `) });
  const copy = dialog.getByRole('button', { name: 'Copy' });

  for (const name of ['ch1', 'ch29', 'ch30']) await chapter(name).check();
  await expect(dialog.getByRole('status')).toHaveText('Chosen: 3 files, 22.0 MB (over the limit)');
  await expect(copy).toBeDisabled();
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include('dialog[open]')
    .analyze();
  expect(violations).toEqual([]);
  for (const size of [
    { width: 390, height: 750 },
    { width: 1366, height: 650 },
  ]) {
    await page.setViewportSize(size);
    for (const part of [dialog, copy]) await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  for (const name of ['ch29', 'ch30']) await chapter(name).uncheck();
  await copy.click();
  await expect(page.locator('.notice')).toContainText(
    'Copied 1 file to ~/course-main. Left out: other chapters (29 files, 22.0 MB); pictures, videos and fonts (1 file, 5.0 MB).',
  );

  await page.getByRole('button', { name: 'Chapters…' }).click();
  await dialog.getByRole('searchbox').fill('CH12');
  await dialog.getByRole('checkbox').press('Space');
  await copy.press('Enter');
  await expect(page.locator('.notice')).toContainText('other chapters (30 files');
  await run(page, 'cat course-main/*/pod.yaml | sort');
  await expect.poll(() => consoleText(page)).toMatch(/# chapter 1\s*# chapter 12/);
});
