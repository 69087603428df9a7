/** Browser storage, progress files and shared links from earlier releases still open. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { toFragment } from '../../src/app/session/share.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import type { BrowserStore } from '../../tools/sessions/browser-store.ts';
import {
  advanceToCount,
  collectErrors,
  consoleField,
  consoleText,
  holdClock,
  inClusterView,
  readyPods,
  run,
  showNodes,
} from './page.ts';
import { restoreStorage } from './restore-storage.ts';

const all = 'tests/sessions';
const releasesWith = (file: string): string[] =>
  readdirSync(all).filter((name) => existsSync(join(all, name, file)));
const read = (...path: string[]): string => readFileSync(join(all, ...path), 'utf8');

const catalogueEntry = (page: Page, status: string, id: string): Locator =>
  page.locator(`li.entry.${status}:has(a.title[href$="=${id}"])`).first();

/** Expects the Deployments and Pod counts that were recorded for a session. */
async function expectRecordedState(page: Page, recording: string): Promise<void> {
  const pods = new Map<string, number>();
  for (const line of readFileSync(`${recording}.state.txt`, 'utf8').split('\n')) {
    const [kind, namespace, object = ''] = line.split(' ');
    // The cluster view counts the provisioner among the system's Pods, and folds it away.
    if (namespace === 'local-path-storage') continue;
    if (kind === 'Deployment')
      await expect(inClusterView(page, `Deployment ${object}`)).toBeAttached();
    if (kind !== 'Pod') continue;
    const stem = object.replace(/-\w{5}$/, '-');
    pods.set(stem, (pods.get(stem) ?? 0) + 1);
  }
  for (const [stem, count] of pods) await advanceToCount(page, readyPods(page, stem), count);
}

for (const release of releasesWith('links.txt')) {
  test.describe(`a link from release ${release} opens with its recorded objects`, () => {
    for (const line of read(release, 'links.txt').trim().split('\n')) {
      const [name = '', hash = ''] = line.split(' ');
      test(name, async ({ page }) => {
        await page.goto(`./?lang=en${hash}`);
        await expectRecordedState(page, join(all, release, name));
      });
    }
  });
}

for (const release of releasesWith('browser-store.json')) {
  test(`browser storage from release ${release} restores the session, command history and settings`, async ({
    page,
  }) => {
    const store = JSON.parse(read(release, 'browser-store.json')) as BrowserStore;
    await restoreStorage(page, { databases: { kubarium: store }, local: store.local });
    await page.goto('./');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'chart');
    await expect(inClusterView(page, 'Deployment two')).toBeAttached();
    const { pace } = JSON.parse(store.local['kubarium.moment'] ?? '') as { pace: number | string };
    await expect(page.getByLabel('Speed')).toHaveValue(String(pace));
    await advanceToCount(page, readyPods(page, 'two-'), 3);
    await expect.poll(() => consoleText(page)).toContain('deployment.apps/two scaled');
    await consoleField(page).press('ArrowUp');
    const typed = JSON.parse(store.local['kubarium.history'] ?? '') as readonly string[];
    await expect.poll(() => consoleText(page)).toMatch(new RegExp(`\\$ ${typed.at(-1)}\\s*$`));
  });
}

test('lessons of cd656bc stay finished, and one left midway opens at its step', async ({
  page,
}) => {
  const local = JSON.parse(read('cd656bc/local-storage.json')) as BrowserStore['local'];
  const midway = { savedAt: 1, session: JSON.parse(read('cd656bc/your-first-pod.midway.json')) };
  const stores = {
    drafts: { keys: [], values: [] },
    sessions: { keys: ['lesson/your-first-pod'], values: [midway] },
  };
  await restoreStorage(page, { databases: { kubarium: { version: 1, stores } }, local });
  await page.goto('./#lesson=your-first-pod');
  await holdClock(page);
  await expect(page.locator('.reader .head li').nth(1)).toHaveAttribute('aria-current', 'step');
  await showNodes(page);
  await expect(readyPods(page, 'web')).toHaveCount(1);

  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  for (const id of ['your-first-pod', 'a-pod-drifts-away', 'pull-the-plug']) {
    await expect(catalogueEntry(page, 'finished', id)).toBeVisible();
  }
  await expect(catalogueEntry(page, 'started', 'not-ready')).toContainText(/1 of \d/);
});

test.describe('stored by 63f09cf5', () => {
  const progressFile = '63f09cf5/formats/progress.json';

  /** Expects that the open catalogue has the progress of `progressFile`, and exports all of it. */
  async function expectProgress(page: Page): Promise<void> {
    await expect(catalogueEntry(page, 'finished', 'helm')).toBeVisible();
    await expect(catalogueEntry(page, 'finished', 'scale-web')).toBeVisible();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export progress' }).click();
    const exported = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    const { name, steps, finished, drills } = JSON.parse(read(progressFile));
    expect(exported).toMatchObject({ name, steps, finished, drills });

    // The skipped drill is due on the next day.
    await page.clock.setFixedTime('2026-12-28T12:00:00');
    await page.getByRole('link', { name: 'Daily review' }).first().click();
    await expect(page.locator('.daily .card li', { hasText: /Review/ })).toHaveText([
      /Roll back a Helm release/,
    ]);
  }

  test('a progress file restores the finished lessons and the scheduled drill', async ({
    page,
  }) => {
    await page.route('**/pack.json', (route) =>
      route.fulfill({ body: read('63f09cf5/formats/pack.json') }),
    );
    await page.goto('./?pack=pack.json');
    await expect(page).toHaveURL(/#lesson=scale-web$/);
    await holdClock(page);
    await page.getByRole('link', { name: 'Lessons', exact: true }).click();
    await page.getByLabel('Import progress').setInputFiles(join(all, progressFile));
    await expectProgress(page);
  });

  test('one file moves everything to another browser, where a restart keeps the result', async ({
    page,
    browser,
  }) => {
    const exportFrom = async (from: Page) => {
      const download = from.waitForEvent('download');
      await from.getByRole('button', { name: 'Export progress' }).click();
      return JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    };
    await restoreStorage(page, JSON.parse(read('63f09cf5/formats/browser-stores.json')));
    await page.goto('./#exam=kcna&seed=99');
    await page.getByRole('button', { name: 'Start the exam' }).click();
    await expect(page.getByRole('timer')).toBeVisible();
    await page.getByRole('radio').first().check();
    await page.goto('./#lessons');
    const file = await exportFrom(page);
    const { exams, packs, runningExams, history } = file;
    expect([exams.length, packs.length > 0, runningExams.length]).toEqual([2, true, 1]);
    await page.close();

    const other = await browser.newPage();
    const errors = collectErrors(other);
    await other.goto('./#lessons');
    await holdClock(other);
    const importFile = (json: object) =>
      other.getByLabel('Import progress').setInputFiles({
        name: 'a.json',
        mimeType: 'application/json',
        buffer: Buffer.from(JSON.stringify(json)),
      });
    await importFile(file);
    await expect(other.locator('.notice')).toContainText('was added to yours.');
    await importFile({ ...file, exams: [{ ...exams[0], scores: 1 }] });
    await expect(other.locator('.notice')).toContainText('except some of its exam results.');
    const again = await exportFrom(other);
    expect(again).toMatchObject({ exams, packs, runningExams, history });
    expect(Object.keys(again.sessions).toSorted()).toEqual(Object.keys(file.sessions).toSorted());

    await catalogueEntry(other, 'finished', 'helm')
      .getByRole('button', { name: 'Start again' })
      .click();
    await expect(other.locator('.session-banner')).toContainText('Your best result: 5 of 5');
    expect(errors).toEqual([]);
    await other.close();
  });

  test('browser storage restores settings, lessons, a pack, exams and progress', async ({
    page,
  }) => {
    const errors = collectErrors(page);
    await restoreStorage(page, JSON.parse(read('63f09cf5/formats/browser-stores.json')));
    await page.goto('./#lesson=helm');
    await holdClock(page);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'chart');
    await expect(page.locator('.reader li.solved')).toHaveCount(5);
    await expect.poll(() => consoleText(page)).toContain('release "demo" uninstalled');
    await consoleField(page).press('ArrowUp');
    await expect.poll(() => consoleText(page)).toMatch(/\$ helm uninstall demo -n playground\s*$/);

    await page.goto('./#lesson=scale-web');
    await expect.poll(() => consoleText(page)).toContain('deployment.apps/web scaled');
    await holdClock(page);
    await showNodes(page);
    await expect(readyPods(page, 'web-')).toHaveCount(3);

    for (const [exam, score] of Object.entries({
      kcna: /\b4 of 60\b/,
      'ckad-1': /\b18 of 100\b/,
    })) {
      await page.goto(`./#exam=${exam}`);
      await page.locator('[aria-labelledby=exam-results] a').click();
      await expect(page.locator('.exam-review .total')).toContainText(score);
    }

    await page.goto('./#lessons');
    await expectProgress(page);
    expect(errors).toEqual([]);
  });
});

async function downloadJson(page: Page, button: Locator) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return JSON.parse(readFileSync(await download.path(), 'utf8'));
}

/** Expects that the open catalogue has a finished lesson, and exports everything that a progress file has. */
async function expectExport(page: Page, lesson: string, file) {
  await expect(catalogueEntry(page, 'finished', lesson)).toBeVisible();
  const exported = await downloadJson(page, page.getByRole('button', { name: 'Export progress' }));
  const { steps, finished, incidents, packs, exams, runningExams, sessions } = file;
  expect(exported).toMatchObject({ steps, finished, incidents, packs, exams });
  expect(exported.runningExams).toHaveLength(runningExams.length);
  for (const [key, { reached, session }] of Object.entries(sessions))
    expect(exported.sessions[key], key).toMatchObject({
      reached,
      session: { inputs: expect.arrayContaining(session.inputs) },
    });
  return exported;
}

test.describe('stored by 1.0.0', () => {
  const formats = 'b20d641b/formats';
  const readJson = (file: string) => JSON.parse(read(formats, file));

  const expectProgress = (page: Page, file: string) =>
    expectExport(page, 'no-outage', readJson(file));

  for (const file of ['progress.json', 'progress-in-exam.json']) {
    test(`${file} brings its lessons, incidents, pack and exam`, async ({ page }) => {
      await page.goto('./#lessons');
      await holdClock(page);
      await page.getByLabel('Import progress').setInputFiles(join(all, formats, file));
      await expect(page.locator('.notice')).toContainText('was added to yours.');
      await expectProgress(page, file);
    });
  }

  test('browser storage has the same work', async ({ page }) => {
    await restoreStorage(page, readJson('browser-stores.json'));
    await page.goto('./#lessons');
    await holdClock(page);
    await expectProgress(page, 'progress-in-exam.json');
  });

  test("a figure's button still scales its Deployment", async ({ page }) => {
    await page.goto(`./${read(formats, 'figure.txt').trim()}`);
    await expect(page.locator('.figure')).toHaveAttribute('data-state', 'playing');
    await page.getByRole('button', { name: 'Scale web up' }).click();
    await expect(page.locator('.application')).toContainText(/4(\/| of )4/);
  });

  /** Returns a history whose record has a ConfigMap that no command creates. */
  function withLostObject(history) {
    const lost = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'lost', namespace: 'default' },
    };
    const { mark, end } = history.record;
    const changed = {
      mark: { ...mark, hash: 'changed' },
      end: { ...end, objects: [...end.objects, lost] },
    };
    return { ...history, record: { ...history.record, ...changed } };
  }

  async function downloadOriginal(page: Page) {
    await expect(page.locator('.notice')).toContainText(
      /The original is kept.*ConfigMap default\/lost/s,
    );
    await page.evaluate(() => kubarium.world.sessions.saveNow());
    await page.getByRole('button', { name: 'Session', exact: true }).click();
    await page.getByRole('button', { name: 'Stored work…' }).click();
    const row = page.locator('dialog li', { hasText: 'Original, from before an update' });
    return downloadJson(page, row.getByRole('button', { name: 'Download' }));
  }

  test('a lesson that differs now says so, and its original stays stored', async ({ page }) => {
    const storage = readJson('browser-stores.json');
    const { keys, values } = storage.databases.kubarium.stores.sessions;
    const stored = values[keys.indexOf('lesson/persistent-volumes')];
    stored.session = withLostObject(stored.session);
    await restoreStorage(page, storage);
    await page.goto('./#lesson=persistent-volumes');
    await holdClock(page);
    expect(await downloadOriginal(page)).toEqual(stored.session);
  });

  test('another branch reports its differences when it is shown', async ({ page }) => {
    const session = JSON.parse(read('b20d641b/what-if.json'));
    const branch = withLostObject(session.branches[0]);
    await page.goto(`./${toFragment({ ...session, branches: [branch] })}`);
    await holdClock(page);
    await page.evaluate(async () => {
      await kubarium.world.sessions.saveNow();
      await kubarium.world.switchBranch('b2');
    });
    expect((await downloadOriginal(page)).branches).toMatchObject([
      { inputs: branch.inputs, record: branch.record },
    ]);
  });
});

test.describe('stored by 1.1.0', () => {
  const formats = '681b9d90/formats';
  const readJson = (file: string) => JSON.parse(read(formats, file));

  async function expectProgress(page: Page): Promise<void> {
    const file = readJson('progress.json');
    const { name, addedDrills, path, history } = file;
    expect(await expectExport(page, 'scale-web', file)).toMatchObject({
      name,
      addedDrills,
      path,
      history,
    });
  }

  test('a progress file brings its set, incident, pack, added drills and path', async ({
    page,
  }) => {
    await page.goto('./#lessons');
    await holdClock(page);
    await page.getByLabel('Import progress').setInputFiles(join(all, formats, 'progress.json'));
    await expect(page.locator('.notice')).toContainText('was added to yours.');
    await expectProgress(page);
  });

  test('browser storage has the same work, and opens its lesson and its set', async ({ page }) => {
    const errors = collectErrors(page);
    await restoreStorage(page, readJson('browser-stores.json'));
    await page.goto('./#lessons');
    await holdClock(page);
    await expectProgress(page);

    await page.goto('./#lesson=scale-web');
    await expect.poll(() => consoleText(page)).toContain('deployment.apps/web scaled');
    await showNodes(page);
    await expect(readyPods(page, 'web-')).toHaveCount(3);

    await page.goto('./#exam=cka-practice-15');
    await page.locator('[aria-labelledby=exam-results] a').first().click();
    await expect(page.locator('.exam-review .result')).toHaveText(/^\s*6\s*of 13 points\s*$/);
    expect(errors).toEqual([]);
  });

  /** Returns a value in which the learner's command fails, as it might after a correction. */
  const withFailingCommand = (value) =>
    JSON.parse(JSON.stringify(value).replaceAll('"text":"kubectl scale', '"text":"kubectl resize'));

  test("the learner's own mark stays if its replay fails, and is called not verified", async ({
    page,
  }) => {
    const storage = withFailingCommand(readJson('browser-stores.json'));
    // Nothing can be restored.
    for (const { session } of storage.databases.kubarium.stores.sessions.values)
      delete session.record?.end;
    await restoreStorage(page, storage);
    await page.goto('./#lesson=scale-web');
    await holdClock(page);
    await expect(page.locator('.session-banner')).toContainText(
      /1 of 1.*not verified.*release 1\.1\.0.*one-more/s,
    );
    await run(page, 'kubectl get pods');
    await page.goto('./#lessons');
    const { steps, sessions } = await downloadJson(
      page,
      page.getByRole('button', { name: 'Export progress' }),
    );
    expect(steps['scale-web']).toEqual(['one-more']);
    expect(sessions['lesson/scale-web/best']).toMatchObject({
      reached: ['one-more'],
      release: '1.1.0+681b9d9',
    });
  });

  test('a teacher sees such marks as not verified, also if the file has objects to restore', async ({
    page,
  }) => {
    const { session } = readJson('progress.json').sessions['lesson/scale-web'];
    const { result } = readJson('scale-web.result.json');
    const set = readJson('practice-set.exam.json');
    set.scores['prepare-runtime-and-packages'].points += 1;
    set.total.points += 1;
    const files = {
      'a.json': withFailingCommand({ ...session, until: session.until + 60_000, result }),
      'b.json': set,
      'pack.json': readJson('pack.json'),
    };
    await page.goto('./#marks');
    await holdClock(page);
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Choose files' }).click();
    await (
      await chooser
    ).setFiles(
      Object.entries(files).map(([name, json]) => ({
        name,
        mimeType: 'application/json',
        buffer: Buffer.from(JSON.stringify(json)),
      })),
    );
    await page.getByRole('tab', { name: 'Files' }).click();
    const rows = page.locator('.marks tbody tr');
    await expect(rows).toHaveText([
      /1 of 1\s*Not verified.*Replayed mark: 0.*one-more.*1\.1\.0.*kubectl resize.* fails now/s,
      /7 of 13.*Not verified.*Replayed mark: 6/s,
    ]);
    await expect(page.locator('.marks .status [role=status]')).toHaveText(
      '0 marked, 2 not verified',
    );

    const review = page.frameLocator('.review iframe');
    await rows.first().click();
    await expect(review.locator('.notice')).toContainText(
      /claims 1 of 1 steps.*Not verified.*Replayed mark: 0/s,
    );
    await page.getByRole('button', { name: 'Back to the table' }).click();
    await rows.last().click();
    await expect(review.locator('.exam-review .result')).toContainText(
      /7\s*of 13 points\s*Not verified/,
    );
  });
});

test.describe('stored by 1.2.0', () => {
  const formats = '1792bfcb/formats';

  async function importProgress(page: Page, file: string): Promise<void> {
    await page.goto('./#lessons');
    await holdClock(page);
    await page.getByLabel('Import progress').setInputFiles(join(all, formats, file));
    await expect(page.locator('.notice')).toContainText('was added to yours.');
  }

  const sources = {
    'progress file': (page: Page, who: string) => importProgress(page, `${who}-progress.json`),
    'browser storage': (page: Page, who: string) =>
      restoreStorage(page, JSON.parse(read(formats, `${who}-stores.json`))),
  };

  for (const [source, restore] of Object.entries(sources)) {
    test(`a learner's ${source} has the plan, its points and the hand-in`, async ({ page }) => {
      await restore(page, 'learner');
      await page.goto('./#plan=azgjtj3c95wy');
      await expect(page.locator('.hero')).toContainText('1 of 67 tasks done · 4.17 of 206 points');
      await expect(page.locator('#hand-in-note')).toContainText('has all your work');
    });

    test(`a teacher's ${source} has the gradebook, the plan and its assignment`, async ({
      page,
    }) => {
      await restore(page, 'teacher');
      await page.goto('./#marks');
      await expect(page.locator('.marks .status [role=status]')).toHaveText('2 marked');
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: 'Download CSV' }).first().click();
      const learnerIn = (csv: string): string | undefined => csv.split('\r\n')[1];
      expect(learnerIn(readFileSync(await (await download).path(), 'utf8'))).toBe(
        // 1.2.0 wrote a tab before some student numbers.
        learnerIn(read(formats, 'gradebook.csv').replaceAll('"\t', '"')),
      );

      await page.goto('./#plans=azgjtj3c95wy');
      await page.getByRole('button', { name: 'Edit the assignment' }).click();
      await expect(page.locator('dialog.assignment').getByLabel('Title')).toHaveValue('Colours');
    });
  }
});

test('a session that now replays differently shows a notice and can be downloaded unchanged', async ({
  page,
}) => {
  const input = { type: 'line', terminal: 'console', text: 'kubectl get bananas' } as const;
  const session: SessionFile = {
    format: 'kubarium-session',
    version: 1,
    world: 'three-nodes',
    seed: 1,
    epoch: 1_767_599_880_000,
    inputs: [{ at: 121_000, input }],
    until: 130_000,
    // In the version that saved the session, no command failed.
    record: { mark: { at: 130_000, hash: 'another' }, book: {}, failed: [] },
  };
  await page.goto(`./?lang=en${toFragment(session)}`);
  await expect(page.locator('.notice')).toContainText(
    'What is different now: • “kubectl get bananas” worked then and fails now.',
  );
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  const file = await (await download).path();
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(session);
});
