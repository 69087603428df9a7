/** The gradebook on the built page: a plan, a class list, and a learning platform's zips. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { encode } from 'iconv-lite';
import { readSheet } from 'read-excel-file/universal';
import writeXlsxFile from 'write-excel-file/universal';
import { collectErrors } from './page.ts';

const readJson = (name: string) =>
  JSON.parse(readFileSync(`tests/sessions/681b9d90/formats/${name}`, 'utf8'));
const solved = readJson('scale-web.result.json');
const heading = { id: 'autumn', revision: 1, title: 'Autumn' };
const tasks = [
  { id: 'a', kind: 'lesson', lesson: 'scale-web', points: 10 },
  { id: 'b', kind: 'lesson', lesson: 'your-first-pod', points: 30 },
];
const weeks = [{ id: 'w', title: 'Week 1', due: '2026-03-07', outcomes: [], tasks }];
const plan = { ...heading, language: 'en', about: '', weeks, retired: [] };
const pack = JSON.stringify({ ...readJson('pack.json'), version: 3, plan });
const list = 'Name;Student number\nAda Lovelace;0071\n王小明;0072\nGrace Hopper;0073\n';

function submission(name: string, session: object, day: string, of = heading): Uint8Array {
  const at = `2026-03-${day}T12:00:00.000Z`;
  const work = [{ ...session, result: { ...solved.result, name, at, release: '9.0.0' } }];
  const file = { format: 'kubarium-submission', version: 1, plan: of, name, learnerId: '', at };
  return strToU8(JSON.stringify({ ...file, work }));
}

/** Ada solved the task, late. 小明 only claims so. */
const classZip = (number: number): Uint8Array =>
  zipSync({
    [`Ada Lovelace_${number}_assignsubmission_file/work.zip`]: zipSync({
      'work.json': submission('Ada', solved, '09'),
    }),
    'extra/a.json': submission('小明', { ...solved, inputs: [], record: undefined }, '02'),
    'extra/cut.json': submission('Bo', solved, '02').slice(0, 300),
  });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const rows = (page: Page) => page.locator('.grades tbody tr');
const status = (page: Page) => page.locator('.marks .status [role=status]');

async function choose(page: Page, name: string, content: string | Uint8Array): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Choose files').click();
  await (await chooser).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
}

async function downloadBy(page: Page, name: string): Promise<string> {
  const download = page.waitForEvent('download');
  await button(page, name).first().click();
  return readFileSync(await (await download).path(), 'utf8');
}

test('a class is marked from its zip, and the decisions last through a reload and an export', async ({
  page,
  context,
  browser,
}) => {
  const errors = collectErrors(page);
  await page.goto('./#marks');
  await choose(page, 'plan.json', pack);
  await choose(page, 'class.csv', list);
  await button(page, 'Use this list').click();
  await choose(page, 'week-1.zip', classZip(11));
  await expect(status(page)).toHaveText('2 marked, 1 not marked');
  await button(page, 'Check 1 unclear name').click();
  await button(page, '王小明 (0072)').click();
  await page.getByRole('tab', { name: 'Gradebook' }).click();
  await expect(rows(page)).toHaveText([/Ada.*10\s*late/s, /王小明/, /Grace.*no file/s]);

  const other = await context.newPage();
  await other.goto('./#marks');
  await button(other, /^王小明,.*missing/).click();
  await other.getByLabel('Your own mark').fill('12.5');
  await other.getByLabel('Note').fill('=shown in class');
  await button(other, 'Set the mark').click();
  await expect(rows(page).nth(1)).toContainText('12.5*');
  await other.close();

  await page.reload();
  await choose(page, 'week-2.zip', classZip(12));
  await expect(page.locator('.notice')).toContainText('already has these files');
  const csv = await downloadBy(page, 'Download CSV');
  expect(csv.split('\r\n').slice(1)).toEqual([
    expect.stringMatching(/^"Ada Lovelace","0071",,10,,10,25,"yes",".*late/),
    expect.stringMatching(/^"王小明","0072",,0,12.5,12.5,31.3,"yes",".*gives less.*shown in class/),
    '"Grace Hopper","0073",,,,0,0,,"no file handed in"',
    '',
  ]);
  await button(page, /^Ada Lovelace.*10 of 10/).click();
  await button(page, 'Watch the replay').click();
  await expect(page.frameLocator('.review iframe').locator('.notice')).toContainText('1 of 1');
  await button(page, 'Back to the table').click();
  await page.keyboard.press('Escape');

  const progress = await downloadBy(page, 'Export progress');
  const elsewhere = await (await browser.newContext()).newPage();
  await elsewhere.goto(page.url());
  await choose(elsewhere, 'progress.json', progress);
  await expect(status(elsewhere)).toHaveText('2 marked, 1 not marked');
  expect(await downloadBy(elsewhere, 'Download CSV')).toBe(csv);
  await elsewhere.context().close();

  await choose(
    page,
    'b.json',
    submission('Cy', solved, '02', { ...heading, id: 'b', title: 'Spring' }),
  );
  await expect(page.getByText('does not have the plan “Spring”')).toBeVisible();
  await expect(rows(page)).toHaveText([/Cy/]);
  await button(page, /rename or delete/).click();
  await button(page, 'Delete the gradebook').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await expect(rows(page)).toHaveCount(3);
  expect(errors).toEqual([]);
});

test('the teacher chooses the encoding of files from Windows, and Excel gets exact numbers', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const encoding = page.getByRole('combobox', { name: 'Encoding' });
  const dialog = page.getByRole('dialog');
  await page.goto('./#marks');
  await choose(page, 'plan.json', pack);
  await choose(page, 'class.csv', encode('学号,姓名\r\n007,张三\r\n', 'gbk'));
  await expect(encoding).toHaveValue('windows-1252');
  await encoding.selectOption('gb18030');
  await expect(dialog.getByRole('row').last()).toHaveText(/张三\s*007/);
  await button(page, 'Use this list').click();

  const zip = Buffer.from(zipSync({ 'xxxx/a.json': submission('张三', solved, '02') }));
  zip.set(encode('张三', 'gbk'), zip.lastIndexOf('xxxx'));
  await choose(page, 'class.zip', zip);
  await encoding.selectOption('gb18030');
  await expect(dialog.getByRole('listitem')).toHaveText('张三/a.json');
  await button(page, 'Use these names').click();
  await expect(rows(page)).toHaveText([/张三\s*(007)?\s*10/]);

  // The libraries would start a forbidden worker for sheets of this size.
  const others = Array.from({ length: 600 }, (_, i) => [
    `Learner ${i}`,
    `202710150${i}`,
    ...Array(30).fill(1),
  ]);
  const workbook = await writeXlsxFile([['Name', 'ID'], ['张三', '007'], ...others]).toBlob();
  await choose(page, 'class.xlsx', new Uint8Array(await workbook.arrayBuffer()));
  await button(page, 'Replace the list').click();
  await expect(rows(page).nth(1)).toContainText('Learner');
  const download = page.waitForEvent('download');
  await button(page, 'Download for Excel').click();
  const sheet = await readSheet(new Blob([readFileSync(await (await download).path())]));
  expect(sheet.map((row) => row.slice(0, 2))).toContainEqual(['张三', '007']);
  expect(errors).toEqual([]);
});

test('a paused verification shows claims as not verified, and continues after a reload', async ({
  page,
}) => {
  await page.goto('./#marks');
  await choose(page, 'plan.json', pack);
  const endless = { ...solved, inputs: [], record: undefined, until: 86_400_000 };
  await choose(page, 'a.json', submission('Al', endless, '02'));
  await page.locator('.status').getByRole('button', { name: 'Pause' }).click();
  await choose(page, 'b.json', submission('Bo', solved, '02'));
  await expect(rows(page)).toHaveText([/Al\s*10\?/, /Bo\s*10\?/]);
  await page.reload();
  await expect(status(page)).toHaveText('Verification is paused');
  expect(await downloadBy(page, 'Download CSV')).toMatch(/"Bo",,,10,,10,25,"no",".*not verified/);
  await button(page, /^Al,.*not verified/).click();
  await button(page, 'Remove the result').click();
  await button(page, 'Remove the result').last().click();
  await page.locator('.status').getByRole('button', { name: 'Continue' }).click();
  await expect(status(page)).toHaveText('1 marked');
});

test('without storage, files are marked and the page says that it keeps nothing', async ({
  page,
}) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await page.goto('./#marks');
  await choose(page, 'plan.json', pack);
  await choose(page, 'a.json', submission('Al', solved, '02'));
  await expect(status(page)).toHaveText('1 marked');
  await expect(page.locator('.marks [role=alert]')).toContainText('cannot store the gradebook');
});

test('the gradebook of 1.2.0 keeps its marks, and counts repeated work once', async ({ page }) => {
  const read = (name: string) => readFileSync(`tests/sessions/266323ca/formats/${name}`, 'utf8');
  await page.goto('./#marks');
  await choose(page, 'progress.json', read('teacher-exported-progress.json'));
  // The table appears before the import ends, whose notice would replace the next one.
  await expect(page.locator('.notice')).toContainText('was added to yours');
  await expect(rows(page).nth(3)).toContainText(/Learner Four.*1\*/s);
  const again = JSON.parse(read('learner-three-v1.json'));
  again.work[0].until += 5 * 86_400_000;
  await choose(
    page,
    'again.zip',
    zipSync({ 'a.JSON': strToU8(JSON.stringify(again)), 'b.rar': strToU8('Rar!') }),
  );
  await expect(page.locator('.notice')).toContainText(/already has these files.*1 file was not/s);
  await page.reload();
  await expect(status(page)).toHaveText('6 marked, 1 not marked', { timeout: 120_000 });
  expect((await downloadBy(page, 'Download CSV')).split('\r\n').slice(1, 5)).toEqual([
    expect.stringContaining(',14,7.3,"yes"'),
    expect.stringContaining(',7,3.75,2,"yes"'),
    expect.stringContaining(',8.75,4.6,"yes"'),
    expect.stringMatching(/,1,,0,0,,".*set by the teacher, Shown in class"/),
  ]);
});
