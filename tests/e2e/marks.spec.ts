/** Handing in, and marking a class's files on the built page. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { atStep, chooseInMenu, finishStep } from './lesson-panel.ts';
import { collectErrors, openLesson, run } from './page.ts';

const drop = (page: Page, files: Record<string, string>) =>
  page.evaluate((texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts))
      dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, files);

async function downloadBy(page: Page, button: string): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: button }).click();
  return readFileSync(await (await download).path(), 'utf8');
}

test('an unfinished lesson is handed in, marked by replay, and reviewed without a trace', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'what-is-kubernetes');
  await atStep(page, 0);
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await chooseInMenu(page, 'Hand in');
  await page.getByLabel('Your name').fill('=1+1 小明');
  const text = await downloadBy(page, 'Save as a file');
  const saved = JSON.parse(text);
  await page.keyboard.press('Escape');
  await page.evaluate(() => localStorage.removeItem('kubarium.progress'));

  const reached = [...saved.result.reached, 'no-such-step'];
  await drop(page, {
    'a.json': text,
    'b.json': JSON.stringify({ ...saved, inputs: [], result: { name: 'Bo', reached } }),
    'c.json': text.slice(0, 200),
    'd.json': JSON.stringify({ ...saved, lesson: { id: 'scale-web', moves: [] } }),
  });
  await page.getByRole('tab', { name: 'Files' }).click();
  const rows = page.locator('.marks tbody tr');
  await expect(rows).toHaveText([
    /小明.*1 of 6/s,
    // A result that names no edition is of the first.
    /0 of 4.*Stored mark: 2/s,
    /damaged/,
    /Add its pack/,
  ]);
  await drop(page, { 'pack.json': readFileSync('tests/fixtures/pack-version-1.json', 'utf8') });
  await expect(rows.last()).toContainText(/增加一个副本\s*0 of 1/);
  expect(await downloadBy(page, 'Download this table')).toContain(
    `\r\n"'=1+1 小明","what-is-kubernetes",1,6,17,"yes",`,
  );

  const stored = () =>
    page.evaluate(async () => {
      const db = await new Promise<IDBDatabase>((resolve) => {
        indexedDB.open('kubarium').onsuccess = ({ target }) => resolve(target.result);
      });
      const keys = db.transaction('sessions').objectStore('sessions').getAllKeys();
      await new Promise((resolve) => (keys.onsuccess = resolve));
      return [keys.result, localStorage['kubarium.progress'], sessionStorage['kubarium.tab']];
    });
  const before = await stored();
  await rows.first().click();
  await expect(page.frameLocator('.review iframe').locator('.notice')).toContainText('1 of 6');
  await page.getByRole('button', { name: 'Back to the table' }).click();
  await expect(rows).toHaveCount(4);
  expect(await stored()).toEqual(before);
  await drop(page, { 'e.json': text.replace('=1+1 小明', 'Cy') });
  await expect(rows.filter({ hasText: 'same history: a.json, e.json' })).toHaveCount(2);
  expect(errors).toEqual([]);
});
