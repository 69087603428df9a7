/** Measures how long a learner waits for the next lesson, a restarted step, an exam's score, a plan and packs. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import type { Page } from 'playwright';
import { minute } from '../../kernel/index.ts';
import type { Director, Input, LessonView, Playback } from '../../worker/protocol.ts';
import { mainTerminal } from '../../world/inputs/input-handler.ts';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement, median, repeat, withBaselineRows } from './measure.ts';
import type { BenchOptions } from './options.ts';

/** The test hooks of src/app/main.ts. */
declare const kubarium: {
  readonly world: {
    readonly director: Director;
    readonly lesson?: LessonView;
    readonly playback: Playback;
    readonly now: number;
    act(input: Input): Promise<void>;
  };
};

/** A typical lesson and one with a large world, each with the lesson before it. */
const lessons = [
  { before: 'configmaps', id: 'secrets' },
  { before: 'ha-control-plane', id: 'multi-cluster' },
];
/** Real ms for a step's or a task's text: about 50 words. */
const readingMs = 15_000;
/** Simulated minutes of work on a step or a task. */
const workMinutes = 3;
const commands = [
  'kubectl create deployment bench --image=nginx --replicas=2',
  'kubectl expose deployment bench --port=80',
  'kubectl get pods -A',
];
const timeoutMs = 600_000;
const polling = { polling: 20 };

type Visit = <Result>(fragment: string, use: (page: Page) => Promise<Result>) => Promise<Result>;

export const measureLessonWaits = ({ baseline, runs }: BenchOptions) =>
  measureCheckouts(baseline, async (visit) => {
    const rows: Measurement[] = [];
    for (const { before, id } of lessons) {
      const samples = await repeat(runs, () =>
        visit(`#lesson=${before}`, async (page) => ({
          opening: await timeNextLesson(page, before, id),
          restart: await timeRestart(page),
        })),
      );
      rows.push(
        row(`open the next lesson, ${id}`, median(samples.map(({ opening }) => opening))),
        row(`restart a step, ${id}`, median(samples.map(({ restart }) => restart))),
      );
    }
    return rows;
  });

/** Sits one exam. An hour is enough for work in all its tasks. */
export const measureExamWaits = ({ baseline, minutes }: BenchOptions) =>
  measureCheckouts(baseline, (visit) =>
    visit('#exam=ckad-1&seed=7', async (page) => {
      const button = (name: string) => page.getByRole('button', { name, exact: true }).last();
      const openings: number[] = [];
      await button('Start the exam').click();
      await waitForTask(page);
      for (;;) {
        await page.waitForTimeout(readingMs);
        await work(page, ['ssh control-plane', ...commands]);
        const isTimeUp = openings.length * workMinutes >= minutes;
        if (isTimeUp || (await button('Next').isDisabled())) break;
        const left = await page.evaluate(() => kubarium.world.lesson?.id);
        const start = performance.now();
        await button('Next').dispatchEvent('click');
        await waitForTask(page, left);
        openings.push(performance.now() - start);
      }
      await button('Hand in').click();
      await page.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
      const start = performance.now();
      await waitForElement(page, '.exam-review .result');
      return [
        row('open the next exam task', median(openings)),
        row('hand in an exam', performance.now() - start),
      ];
    }),
  );

/** Opens a short and a long ready plan, adapts it, and follows its link as a learner. */
export const measurePlanWaits = ({ baseline }: BenchOptions) =>
  measureCheckouts(baseline, async (visit) => {
    const rows: Measurement[] = [];
    for (const id of ['workshop', 'term']) {
      const timeUntil = async (page: Page, selector: string, name: string, start: number) => {
        await waitForElement(page, selector);
        rows.push(row(`${name}, ${id}`, performance.now() - start));
      };
      const opened = performance.now();
      const link = await visit(`#plans=${id}`, async (page) => {
        const click = (name: string) => page.getByRole('button', { name }).last().click();
        await timeUntil(page, '.plan-page h1', 'open a ready plan', opened);
        const adapted = performance.now();
        await click('Adapt');
        await timeUntil(page, '#plan-state', 'open it in the editor', adapted);
        await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
        await click('Give to the class');
        await click('Copy the link');
        await page.getByText('The link is copied').waitFor();
        return page.evaluate<string>('navigator.clipboard.readText()');
      });
      const followed = performance.now();
      await visit(new URL(link).hash, (page) =>
        timeUntil(page, '.weeks li', "open the learners' link", followed),
      );
    }
    return rows;
  });

/** Reloads the catalogue of a browser that has stored one pack, or ten. */
export const measurePackWaits = ({ baseline }: BenchOptions) =>
  measureCheckouts(baseline, (visit) =>
    visit('#lessons', async (page) => {
      const pack = readFileSync('tests/fixtures/pack-version-1.json', 'utf8');
      const rows: Measurement[] = [];
      await page.route('**/pack-*.json', (route) => {
        const id = path.basename(route.request().url(), '.json');
        return route.fulfill({ body: pack.replaceAll('scale-web', id) });
      });
      for (let count = 1; count <= 10; count += 1) {
        await page.goto(new URL(`?lang=en&pack=pack-${count}.json`, page.url()).href);
        await waitForStep(page, `pack-${count}`);
        if (count !== 1 && count !== 10) continue;
        const start = performance.now();
        await page.goto(new URL('?lang=en#lessons', page.url()).href);
        await waitForElement(page, `#catalogue-added [href="#lesson=pack-${count}"]`);
        rows.push(row(`list the stored packs: ${count}`, performance.now() - start));
      }
      return rows;
    }),
  );

const row = (name: string, ms: number): Measurement => measurement(name, ms / 1_000, 's');

/** Measures this checkout and then the baseline. Returns nothing without a built page or Chromium. */
async function measureCheckouts(
  baseline: string | undefined,
  measure: (visit: Visit) => Promise<readonly Measurement[]>,
): Promise<readonly Measurement[]> {
  const measureIn = (root: string) =>
    measureBuiltPage(`${root}/dist`, (browser, url) =>
      measure(async (fragment, use) => {
        const page = await browser.newPage({ serviceWorkers: 'block' });
        page.setDefaultTimeout(timeoutMs);
        await page.goto(`${url}?lang=en${fragment}`);
        return use(page).finally(() => page.close());
      }),
    );
  const ours = await measureIn('.');
  return withBaselineRows(ours, baseline === undefined ? [] : await measureIn(baseline));
}

/** Reads the last step of a lesson, and returns the real ms until the next lesson's first step. */
async function timeNextLesson(page: Page, before: string, id: string): Promise<number> {
  await waitForStep(page, before);
  await beginStep(page, -1);
  await page.waitForTimeout(readingMs);
  const start = performance.now();
  await page.evaluate(`location.hash = 'lesson=${id}'`);
  await waitForStep(page, id);
  return performance.now() - start;
}

/** Works on two steps, and returns the real ms until the second runs from its start again. */
async function timeRestart(page: Page): Promise<number> {
  await work(page, commands);
  await beginStep(page, 1);
  await work(page, commands);
  await page.waitForTimeout(readingMs);
  return page.evaluate(async () => {
    const { world } = kubarium;
    const { branch } = world.playback;
    const start = Date.now();
    await world.director.restartStep();
    while (world.playback.branch === branch || world.playback.isSeeking)
      await new Promise((resolve) => setTimeout(resolve, 5));
    return Date.now() - start;
  });
}

/** Starts a step without solving those before it. */
const beginStep = (page: Page, index: number): Promise<void> =>
  page.evaluate((at) => {
    const { director, lesson } = kubarium.world;
    return director.move({ do: 'begin', step: lesson?.steps.at(at)?.id ?? '' });
  }, index);

/** Types lines during `workMinutes` of simulated time, at full speed. Nothing is prepared meanwhile. */
const work = (page: Page, lines: readonly string[]): Promise<void> =>
  page.evaluate(
    async ({ texts, terminal, pauseMs }) => {
      const { world } = kubarium;
      const { pace } = world.playback;
      for (const text of texts) {
        await world.act({ type: 'line', terminal, text });
        const end = world.now + pauseMs - 1;
        await world.director.setPace(1_000, pauseMs);
        while (world.now < end) await new Promise((resolve) => setTimeout(resolve, 20));
      }
      await world.director.setPace(pace, Infinity);
    },
    { texts: lines, terminal: mainTerminal, pauseMs: (workMinutes * minute) / lines.length },
  );

const waitForStep = (page: Page, id: string): Promise<unknown> =>
  page.waitForFunction(
    (wanted) => {
      const lesson = typeof kubarium === 'object' ? kubarium.world.lesson : undefined;
      return lesson?.id === wanted && lesson.step !== undefined;
    },
    id,
    polling,
  );

/** Waits for the console of another task than `left`. */
async function waitForTask(page: Page, left?: string): Promise<void> {
  await page.waitForFunction(
    (id) => kubarium.world.lesson?.step !== undefined && kubarium.world.lesson.id !== id,
    left,
    polling,
  );
  await waitForElement(page, '.exam-room .xterm-rows');
}

/** The one function of the DOM that this file needs. */
declare const document: { querySelector(selector: string): unknown };

/** A locator would look only twice a second. */
const waitForElement = (page: Page, selector: string): Promise<unknown> =>
  page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, polling);
