import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { applicationZip } from '../fixtures/application-zip.ts';
import {
  advanceUntil,
  consoleText,
  openHeld,
  openLesson,
  reloadHeld,
  run,
  storeText,
  waitUntilStored,
} from './page.ts';

async function addZip(page: Page, padding = 0): Promise<void> {
  await page.getByRole('button', { name: 'Session' }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Add files or a zip' }).click();
  await (await chooser).setFiles(applicationZip(padding));
}

const offerOn = (page: Page) => page.getByRole('dialog', { name: 'Deploy your files' });

test('a large zip is offered, runs in a world that fits, and survives a reload', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openHeld(page);
  await run(page, 'echo my-note > note.txt');
  await addZip(page, 11 * 2 ** 20);
  const offer = offerOn(page);
  await expect(offer).toContainText("Copied 3 files to ~/jane's shop.");
  await expect(offer).toContainText('This world lacks the StorageClass fast.');
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include('dialog[open]')
    .analyze();
  expect(violations).toEqual([]);

  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByRole('button', { name: 'Deploy your files' }).click();
  await offer.getByRole('button', { name: 'Deploy in the cloud' }).click();
  await advanceUntil(page, page.locator('.notice', { hasText: 'Deployed.' }));
  await run(page, 'kubectl -n shop rollout status deploy/web; cat note.txt');
  await expect.poll(() => consoleText(page)).toMatch(/successfully rolled out\s*my-note/);

  await waitUntilStored(page, 'rollout status');
  const stored = await storeText(page);
  expect(stored).toContain('echo my-note');
  expect(stored.length).toBeLessThan(2 ** 20);
  await reloadHeld(page);
  await run(page, 'wc -l jane*/k8s/compose.yaml');
  await expect.poll(() => consoleText(page)).toContain('1153434 jane');
});

test('a lesson copies the files, and makes no offer @release', async ({ page }) => {
  await openLesson(page, 'what-is-kubernetes');
  await addZip(page);
  await expect(page.locator('.notice')).toContainText('Copied 3 files');
  await run(page, 'true');
  await page.getByRole('button', { name: 'Session' }).click();
  await expect(page.getByRole('button', { name: 'Add a folder' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Deploy your files' })).toHaveCount(0);
  await expect(offerOn(page)).toHaveCount(0);
});
