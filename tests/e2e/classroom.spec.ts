/** A live class, on an address that is no secure context, as on a local network. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { expect, type Page, test } from '@playwright/test';
import { packText, toFragment } from '../../src/app/session/share.ts';
import { button, collect, expectAllSent, joinAs, openAs, start, stop } from './classroom.ts';
import { atStep, guess, inPanel } from './lesson-panel.ts';
import { advanceUntil, consoleText, holdClock, inClusterView, run, storeText } from './page.ts';
import { restoreStorage } from './restore-storage.ts';

const formats = 'tests/sessions/63f09cf5/formats';
const firstLesson = '#lesson=what-is-kubernetes';

test.afterEach(stop);

/** Collects uncaught errors. The console also has the requests that these tests make fail. */
function collectExceptions(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  return errors;
}

async function solveFirstStep(page: Page): Promise<void> {
  await atStep(page, 0);
  await run(page, 'kubectl get nodes');
  await advanceUntil(page, inPanel(page, '.outcome'));
}

/** Returns the number of solved steps that each lesson's file in the zip claims. */
const marksOn = async (board: Page): Promise<string[]> =>
  (await collect(board)).flatMap(({ lesson, result }) =>
    result ? `${result.name} ${lesson.id} ${result.reached.length}` : [],
  );

test('a learner works through a restart, and the board shows a read-only copy', async ({
  page,
  browser,
}) => {
  const packs = ['tests/fixtures/pack-version-1.json'];
  const address = await start('0', packs);
  const errors = collectExceptions(page);
  await page.goto(address.origin);
  await holdClock(page);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await expect(page.getByRole('dialog')).toContainText('a read-only copy of your cluster');
  await joinAs(page, '<b>Anna</b>');
  await page.getByRole('button', { name: 'In class' }).click();
  await expect(page.getByRole('dialog')).toContainText('All lessons are downloaded');
  await page.keyboard.press('Escape');

  // The lesson and kubectl are first used while the server is down.
  await stop();
  await page.evaluate(() => (location.hash = '#lesson=your-first-pod'));
  await atStep(page, 0);
  await guess(page);
  await run(page, 'kubectl run web --image=no-such-image');
  await expect(page.getByRole('button', { name: 'Class offline' })).toBeVisible();
  expect((await start(address.port, packs)).href).toBe(address.href);

  const teacher = await (await browser.newContext()).newPage();
  teacher.on('pageerror', ({ message }) => errors.push(message));
  await teacher.goto(`${address.origin}/?board`);
  await expect(teacher.getByRole('alert')).toContainText('It contains the secret');
  await teacher.goto(address.href);
  const row = teacher.getByRole('link', { name: '<b>Anna</b>' });
  await expect(row).toContainText(
    /Step 1 of \d+ ·\s+Pods.*Goal: Your Pod runs nginx and is ready/s,
  );
  await expect(teacher.locator('article')).toContainText('What exists at that moment?');
  await expect(teacher.locator('article b', { hasText: '1' })).toHaveCount(1);
  expect(teacher.url()).not.toContain('secret');

  await expectAllSent(page);
  await row.click();
  await expect(teacher.locator('pre')).toContainText('pod/web created');
  await expect(inClusterView(teacher, /^Pod web/)).toBeAttached();
  await teacher.getByRole('button', { name: /^Undo/ }).click();
  await expect(teacher.locator('.notice')).toContainText('This is a read-only copy');
  expect(await storeText(teacher)).toBe('');
  const keys = await teacher.evaluate(() => Object.keys(localStorage));
  expect(keys.join()).not.toMatch(/progress|finished|moment|board/);

  // Only open tabs know the secret.
  const second = await teacher.context().newPage();
  await second.goto(`${address.origin}/?board`);
  await expect(second.getByRole('link', { name: '<b>Anna</b>' })).toBeVisible();
  const later = await teacher.context().newPage();
  await Promise.all([teacher.close(), second.close()]);
  await later.goto(`${address.origin}/?board`);
  await expect(later.getByRole('alert')).toContainText('It contains the secret');
  await later.context().close();
  expect(errors).toEqual([]);
});

test('the board shows and marks an assignment that only the learners have', async ({
  page,
  browser,
}) => {
  const address = await start('0');
  await page.goto(address.origin);
  await joinAs(page, 'Anna');
  const pack = readFileSync('tests/sessions/681b9d90/formats/assignment.pack.json', 'utf8');
  await page.evaluate((link) => (location.hash = link), `#pack=${packText(pack)}`);
  await atStep(page, 0);
  await run(page, 'kubectl get namespaces');
  await expectAllSent(page);

  const teacher = await browser.newPage();
  await teacher.goto(address.href);
  const title = /^# (.*)/.exec(JSON.parse(pack).files['assignment-eaa907b1595b/en.md'])[1];
  await expect(teacher.getByRole('link', { name: 'Anna' })).toContainText(title);
  await expect(teacher.getByRole('link', { name: 'Anna' })).not.toContainText('shop-deployment');
  await button(teacher, 'Marks').click();
  await expect(teacher.getByRole('columnheader', { name: title })).toBeVisible();
  await teacher.close();
});

test('a class of 63f09cf5 keeps its learner, with their answer and sessions', async ({ page }) => {
  cpSync(`${formats}/classroom`, test.info().outputPath('class'), { recursive: true });
  await page.goto((await start('0', [`${formats}/pack.json`])).href);
  await expect(page.locator('.board li a strong')).toHaveText(['Learner 甲']);
  await expect(page.locator('article')).toContainText('What happens to the two existing Pods?');
  await expect(page.locator('article b', { hasText: '1' })).toHaveCount(1);

  // tests/sessions/lessons.test.ts replays these sessions to the end of their lessons.
  const sessions = await collect(page);
  for (const id of ['helm', 'scale-web']) {
    const stored = readFileSync(
      `${formats}/classroom/learners/4e68ac6fbbce/sessions/${id}.json`,
      'utf8',
    );
    expect(sessions.find(({ lesson }) => lesson?.id === id)).toMatchObject(JSON.parse(stored));
  }
});

test('a class of 1.0.0 keeps its learner, with their marks', async ({ page }) => {
  const stored = 'tests/sessions/b20d641b/formats';
  cpSync(`${stored}/classroom`, test.info().outputPath('class'), { recursive: true });
  await page.goto((await start('0', [`${stored}/pack.json`])).href);
  await expect(page.locator('.board li a strong')).toHaveCount(1);
  expect((await marksOn(page)).toSorted().join()).toMatch(
    /incident-1-1-42 1,.*incident-1-2-monday 0,.*no-outage 1,.*persistent-volumes 3/,
  );
});

test("a second tab, a restart and a classmate's link change no mark @release", async ({
  page,
  context,
}) => {
  const address = await start('0');
  const errors = collectExceptions(page);
  await page.goto(address.origin + firstLesson);
  await joinAs(page, 'Anna');
  const second = await openAs(context, address.origin + firstLesson, 'Anna');
  await solveFirstStep(second);
  const shared = await second.evaluate(() => kubarium.world.director.export());
  const link = address.origin + toFragment(shared);
  await second.evaluate(() => kubarium.world.openLesson('what-is-kubernetes', true));
  await expectAllSent(second);
  await second.close();
  await expectAllSent(page);

  // Bo opens the link in the same browser, while Anna's tab is open.
  const other = await context.newPage();
  await other.goto(link);
  await other.getByRole('heading', { name: 'Are you Anna?' }).waitFor();
  await other.keyboard.press('Escape');
  await button(other, 'Not Anna?').click();
  await joinAs(other, 'Bo');
  await expect.poll(() => consoleText(other)).toContain('kubectl get nodes');
  await expectAllSent(other);
  await page.reload();
  await expect(button(page, 'In class: Anna')).toBeVisible();

  await page.goto(address.href);
  await expect(page.getByRole('link', { name: 'Anna' })).toContainText('best result: 1 of');
  await expect(page.getByRole('link', { name: /^Bo/ })).toContainText('from a link or a file');
  expect(await marksOn(page)).toEqual(['Anna what-is-kubernetes 1']);
  await button(page, 'Marks').click();
  await expect(page.locator('.grades tbody tr')).toHaveText([/Anna\s+1\s+1\s+\d+%/]);
  await page.getByRole('tab', { name: 'Files' }).click();
  await expect(page.locator('.marks tbody tr')).toHaveText([/Anna.*1 of \d/s]);
  expect(errors).toEqual([]);
});

test('two classes share a browser, and leaving deletes work only on request @release', async ({
  page,
  context,
}) => {
  const first = await start('0');
  const errors = collectExceptions(page);
  await page.goto(first.origin + firstLesson);
  await joinAs(page, 'Anna');
  await stop();
  const second = await start(first.port, [], 'other-class');
  await expect(page.getByRole('dialog')).toContainText('not the class that Anna joined');
  await joinAs(page, 'Bo');
  await solveFirstStep(page);
  await expectAllSent(page);

  await stop();
  await start(first.port);
  await button(page, 'Continue as Anna').click();
  await expect(button(page, 'In class: Anna')).toBeVisible();
  await atStep(page, 0);
  await expectAllSent(page);
  expect(await consoleText(page)).not.toContain('$ kubectl get nodes');
  const board = await context.newPage();
  await board.goto(first.href);
  await expect.poll(() => marksOn(board)).toEqual(['Anna what-is-kubernetes 0']);

  await stop();
  await start(first.port, [], 'other-class');
  await board.goto(second.href);
  await button(page, 'Continue as Bo').click();
  await expectAllSent(page);
  await button(page, 'In class: Bo').click();
  await button(page, 'Leave the class').click();
  await button(page, 'Leave').click();
  expect(await marksOn(board)).toEqual(['Bo what-is-kubernetes 1']);
  await button(page, 'Join the class').click();
  await button(page, 'Join again as Bo').click();
  await button(page, 'In class: Bo').click();
  await button(page, 'Leave the class').click();
  await page.getByLabel('Also delete my work').check();
  await button(page, 'Leave and delete my work').click();
  await expect(board.getByText('Nobody has joined yet')).toBeVisible();

  // Joining again also sends the lessons that are not open.
  await page.evaluate(() => kubarium.world.sessions.openSandbox());
  await button(page, 'Join the class').click();
  await page.getByLabel('Your name').fill('Bo');
  await button(page, 'Join').click();
  await button(page, 'Yes, continue with it').click();
  await expectAllSent(page);
  expect(await marksOn(board)).toEqual(['Bo what-is-kubernetes 1']);
  expect(errors).toEqual([]);
});

test('every attempt at an exam reaches the board, also one handed in offline', async ({
  page,
  context,
}) => {
  const address = await start('0');
  const errors = collectExceptions(page);
  await page.goto(address.origin);
  await joinAs(page, 'Anna');
  const board = await context.newPage();
  await board.goto(address.href);
  const row = board.getByRole('link', { name: 'Anna' });
  for (const isOffline of [false, true]) {
    await page.evaluate(() => (location.hash = '#exam=kcna&seed=42'));
    await button(page, 'Start the exam').click();
    await page.locator('[name=answer]').first().check();
    await expect(row).toContainText(/1 of 60 answered · \d+ min left/);
    if (isOffline) await stop();
    await button(page, 'Hand in').click();
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText(
      isOffline ? 'The class is offline' : 'to your teacher, as Anna',
    );
    await expect(dialog.getByRole('textbox')).toHaveValue('Anna');
    await dialog.getByRole('button', { name: 'Hand in' }).click();
    await expect(page.locator('.exam-review')).toContainText('Not passed');
  }
  await start(address.port);
  await expect(row).toContainText(/Handed in .*: \d%, \d%/);
  await button(board, 'Marks').click();
  await board.getByRole('tab', { name: 'Files' }).click();
  await expect(board.locator('.marks tbody tr')).toHaveText([/Anna.*of 60/s, /Anna.*of 60/s]);
  await page.evaluate((hash) => (location.hash = hash), firstLesson);
  await expectAllSent(page);
  expect(errors).toEqual([]);
});

test('the board and the marks tell practice sets apart @release', async ({ page, context }) => {
  const address = await start('0');
  await page.goto(address.origin);
  await joinAs(page, 'Anna');
  const board = await context.newPage();
  await board.goto(address.href);
  const row = board.getByRole('link', { name: 'Anna' });
  for (const seed of [42, 43]) {
    await page.evaluate((hash) => (location.hash = hash), `#exam=cka-practice-15&seed=${seed}`);
    const [code] = /\b[A-Z]{6}\b/.exec(
      await page.locator('.start', { hasText: /\b[A-Z]{6}\b/ }).innerText(),
    );
    await page
      .locator('.start')
      .getByRole('button', { name: /^Start/ })
      .click();
    await expect(row).toContainText(new RegExp(`set ${code}\\s+·\\s+\\d of 2 tasks opened`));
    await button(page, 'Hand in').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
    await expect(row).toContainText(`set ${code}: 0%`);
  }
  await button(board, 'Marks').click();
  await expect(board.locator('.marks .sets')).toContainText('different practice sets');
  await board.getByRole('tab', { name: 'Files' }).click();
  await expect(board.locator('.marks tbody')).not.toContainText(/passed/i);
});

test('a member of 63f09cf5 keeps their work, and sends what the class lacks', async ({
  browser,
}) => {
  const [name, token] = ['Learner 甲', 'a'.repeat(32)];
  const file = test.info().outputPath('class/learners/4e68ac6fbbce/learner.json');
  cpSync(`${formats}/classroom/learners/4e68ac6fbbce/learner.json`, file);
  const hash = createHash('sha256').update(token).digest('hex');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/0{64}/, hash));
  const address = await start('0', [`${formats}/pack.json`]);
  const context = await browser.newContext({ baseURL: address.origin });
  const board = await context.newPage();
  await restoreStorage(board, JSON.parse(readFileSync(`${formats}/browser-stores.json`, 'utf8')));
  const tracking = { ...JSON.parse(readFileSync(file, 'utf8')).report, best: 0 };
  const membership = JSON.stringify({ is: 'member', name, token, tracking, unsent: {} });
  await board.evaluate((text) => localStorage.setItem('kubarium.class', text), membership);

  const page = await openAs(context, '/#lesson=scale-web', name);
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/web scaled');
  await expectAllSent(page);
  await board.goto(address.href);
  await expect(board.getByRole('link', { name })).toContainText(/Handed in CKAD.*: 18%/);
  expect(await marksOn(board)).toEqual(
    expect.arrayContaining([`${name} helm 5`, `${name} scale-web 1`]),
  );
  await context.close();
});

test("importing a classmate's progress and removing a learner both ask first @release", async ({
  page,
}) => {
  const address = await start('0');
  const dialog = page.getByRole('dialog');
  const answer = (name) => dialog.getByRole('button', { name }).click();
  await page.goto(`${address.origin}#lessons`);
  await joinAs(page, 'Anna');
  for (const [id, choice] of [
    ['rbac', 'Cancel'],
    ['helm', 'Import as my work'],
  ]) {
    const file = { format: 'kubarium-progress', version: 1, name: 'Bo', steps: {}, finished: [id] };
    const buffer = Buffer.from(JSON.stringify(file));
    await page
      .getByLabel('Import progress')
      .setInputFiles({ name: 'bo.json', mimeType: 'application/json', buffer });
    await answer(choice);
    await expect(dialog).toHaveCount(0);
  }
  await expect(page.locator('.notice')).toContainText('was added to yours.');
  const stored = await page.evaluate(() => JSON.stringify(localStorage));
  expect(stored).toContain('"helm');
  expect(stored).not.toContain('"rbac');

  await page.goto(address.href);
  for (const choice of ['Cancel', 'Remove Anna']) {
    await button(page, 'Remove Anna').click();
    await answer(choice);
    await expect(dialog).toHaveCount(0);
  }
  await expect(page.getByRole('link', { name: 'Anna' })).toHaveCount(0);
});
