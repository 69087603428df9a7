/**
 * Every screen of every lesson fits the lesson panel without scrolling. The real page is rendered
 * once; instead of a simulation, it is handed made-up views of each step.
 */
import '../../src/app/ui/theme.css';
import '../../src/app/ui/fonts.css';
import { flushSync, mount, tick, unmount } from 'svelte';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { modules as loaders } from 'virtual:lessons';
import { page } from 'vitest/browser';
import App from '../../src/app/App.svelte';
import { lesson } from '../../src/app/learning/lesson/lesson.svelte.ts';
import { settings } from '../../src/app/state/settings.svelte.ts';
import { setLanguage } from '../../src/app/locales/i18n.svelte.ts';
import { world } from '../../src/app/state/world.svelte.ts';
import type { Block, LessonModule } from '../../src/worker/protocol.ts';
import { type Screen, screensOf } from './lesson-layout/views.ts';
import type { LessonLanguage } from '../../src/lib/languages.ts';

// The editor takes no room from the panel, and Monaco is slow to load.
vi.mock('../../src/app/workspace/editor/Editor.svelte', () => ({ default: () => undefined }));

const all = await Promise.all([...loaders.values()].map(async (load) => (await load()).default));
/** A demo has the presenter's panel instead. */
const modules = all.filter((each) => each.lesson.kind !== 'demo');

const prerequisitesOf = (module: LessonModule) =>
  all
    .filter((each) => module.lesson.requires?.includes(each.lesson.id))
    .map(({ lesson: { id, minutes }, words: { en, zh } }) => ({
      ...{ id, minutes },
      title: { en: en.title, zh: zh.title },
      about: { en: en.about, zh: zh.about },
    }));

/** The last one is the frame of `?embed`, where the panel is as tall as on a page of that size. */
const SIZES = [
  [1440, 900],
  [1366, 768],
  [1024, 768],
  [1000, 720],
] as const;

let app: ReturnType<typeof mount>;

const inPanel = (selector: string): HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>(`.reader ${selector}`),
];
const isShown = (element: Element): boolean => element.closest('[data-off]') === null;

beforeAll(async () => {
  vi.spyOn(world, 'start').mockResolvedValue();
  // The lessons are here already; waiting for each would only cost time.
  vi.spyOn(lesson, 'fetch').mockResolvedValue();
  settings.isMotionReduced = true;
  // The learner has acted, so that each goal also says why it is not met.
  world.model.ticks = [{ at: 0, kind: 'input', what: 'kubectl get pods' }];
  await page.viewport(...SIZES[0]);
  app = mount(App, { target: document.body });
  world.lessonId = modules[0]?.lesson.id;
  await vi.waitUntil(() => inPanel('h2').length > 0, { timeout: 120_000 });
  await Promise.all(
    ['Inter', 'JetBrains Mono'].map((font) => document.fonts.load(`1em "${font} Variable"`)),
  );
}, 180_000);

afterAll(() => unmount(app));

/** Lets the page and the observers of the Pager catch up. */
async function settle(): Promise<void> {
  flushSync();
  for (let turn = 0; turn < 3; turn += 1) await Promise.resolve();
  flushSync();
}

async function press(button: HTMLElement | undefined): Promise<void> {
  button?.click();
  await settle();
}

/** Returns the layout problems on all pages of a screen. */
async function faultsOf({ view, press: first, options, goals }: Screen): Promise<string[]> {
  world.lesson = view;
  await settle();
  if (first === 'next') await press(inPanel('.foot .big')[0]);
  while (first === 'hints' && lesson.hasMoreHints) await press(inPanel('.foot .help')[0]);

  const faults = new Set<string>();
  const unseen = new Set(
    inPanel('.flow :is(p, li, .listing, .lesson-button, .fault, .option, .pair)'),
  );
  if (unseen.size === 0) faults.add('there is no text');
  let mostOptions = 0;
  while (inPanel('.pages .back').length > 0) await press(inPanel('.pages .back')[0]);
  for (;;) {
    for (const box of inPanel(':is(.pager, .pinned)')) {
      const over = box.scrollHeight - box.clientHeight;
      const name = box.matches('.pager') ? 'the text' : 'the list of goals';
      if (over > 1) faults.add(`${name} is ${over} px too tall`);
      if (box.scrollWidth > box.clientWidth) faults.add(`${name} is too wide`);
    }
    const bottom = inPanel('.foot')[0]?.getBoundingClientRect().bottom ?? Infinity;
    if (bottom > innerHeight + 1) faults.add('the buttons are out of view');
    if (inPanel('.pinned .goals > li').length !== goals) faults.add('the goals are not pinned');
    mostOptions = Math.max(mostOptions, inPanel(':is(.option, .pair)').filter(isShown).length);
    for (const element of unseen) if (isShown(element)) unseen.delete(element);
    const [onward] = inPanel('.pages .on');
    if (onward === undefined) break;
    await press(onward);
  }
  if (mostOptions !== options) faults.add(`${mostOptions} of ${options} options are on one page`);
  if (unseen.size > 0) faults.add('some text is on no page');
  return [...faults];
}

async function faultsIn(module: LessonModule, language: LessonLanguage): Promise<string[]> {
  const { id, steps } = module.lesson;
  world.lesson = undefined;
  await settle();
  lesson.reset();
  lesson.module = module;
  lesson.prerequisites = prerequisitesOf(module);
  world.lessonId = id;
  const faults: string[] = [];
  for (const step of steps) {
    for (const screen of screensOf(module.lesson, module.words[language], step)) {
      const where = `${id}, step ${step.id}, ${screen.name}`;
      for (const fault of await faultsOf(screen)) faults.push(`${where}: ${fault}`);
    }
  }
  return faults;
}

async function use(language: LessonLanguage, width: number, height: number): Promise<void> {
  await page.viewport(width, height);
  await setLanguage(language);
  settings.language = language;
  await tick();
  await new Promise(requestAnimationFrame);
}

const LANGUAGES = ['en', 'zh'] as const;

describe.each(LANGUAGES)('the lesson panel (%s)', (language) => {
  it.each(SIZES)(
    'shows every screen of every lesson at %ix%i without scrolling',
    { timeout: 240_000 },
    async (width, height) => {
      await use(language, width, height);
      const faults: string[] = [];
      for (const module of modules) faults.push(...(await faultsIn(module, language)));
      expect(modules.length).toBeGreaterThan(30);
      expect(faults).toEqual([]);
    },
  );
});

describe('a made-up step at 1000x720', () => {
  const paragraph: Block = { text: ['A Pod runs containers on a node. '.repeat(8)] };
  const yaml = (lines: number): Block => ({
    listing: 'key: value\n'.repeat(lines),
    language: 'yaml',
  });

  function stepWith(task: readonly Block[], count = 4, option = 'An option'): LessonModule {
    const ids = Array.from({ length: count }, (_, index) => `id-${index}`);
    const each = <T>(value: T) => Object.fromEntries(ids.map((id) => [id, value]));
    const step = {
      id: 'only',
      goals: ids.map((id) => ({ id })),
      hints: [],
      predict: { id: 'guess', done: '', afterMs: 0, options: each('') },
    };
    const text = {
      ...{
        task,
        done: [paragraph],
        goals: each(['A goal']),
        fails: {},
        hints: {},
        cues: {},
        notes: {},
      },
      predict: { question: ['What happens?'], options: each([option]) },
    };
    const words = { title: 'A title', about: '', end: [], steps: { only: text } };
    const base = { id: 'made-up', minutes: 1, names: {}, setup: { apply: [] } };
    const made = { ...base, world: { name: 'three-nodes', seed: 1 }, steps: [step] };
    return { lesson: made, words: { en: words, zh: words }, par: {} };
  }

  const faultsOfStep = async (module: LessonModule): Promise<string> => {
    await use('en', 1000, 720);
    return (await faultsIn(module, 'en')).join('\n');
  };

  it('fits with 170 words, 30 lines of YAML and 4 goals, on several pages', async () => {
    expect(await faultsOfStep(stepWith([paragraph, paragraph, yaml(30), paragraph]))).toBe('');
    expect(inPanel('.pages')).toHaveLength(1);
  });

  it('is reported if a paragraph, a question or the goals are taller than the panel', async () => {
    expect(await faultsOfStep(stepWith([{ text: ['A long paragraph. '.repeat(80)] }]))).toMatch(
      /task: the text is \d+ px too tall/,
    );
    expect(await faultsOfStep(stepWith([paragraph], 4, 'A long option. '.repeat(30)))).toMatch(
      /prediction: the text is \d+ px too tall/,
    );
    expect(await faultsOfStep(stepWith([paragraph], 12))).toMatch(
      /the list of goals is \d+ px too tall/,
    );
  });
});
