/** Routes, and the fragments of the address that name them. */
import { fragmentOfLesson, lessonOfFragment, percentDecode } from './incident-address.ts';

const CATALOGUE_PAGES = [
  'lessons',
  'path',
  'plan',
  'challenges',
  'on-call',
  'demos',
  'cheat-sheet',
  'plans',
  'marks',
  'exams',
  'exam',
  'attempt',
  'review',
] as const;

/**
 * `challenges`, `on-call` and `demos` are the page `lessons`, scrolled to that section. `#exam=ID` is an exam's
 * start page, `#attempt=ID` the running exam, `#path=ID` a learning path,
 * `#plan=ID` a learner's course plan, and `#review` the daily review.
 */
export type CataloguePage = (typeof CATALOGUE_PAGES)[number];

export type Route =
  /** The learner's own cluster, and the first screen. Both have the empty fragment. */
  | { readonly is: 'sandbox' | 'welcome' }
  /** `#lesson=ID` or `#incident=CODE`. */
  | { readonly is: 'lesson'; readonly id: string }
  | { readonly is: 'start'; readonly name: string }
  /** Links that carry their data. The code that unpacks it loads on demand. */
  | { readonly is: 'session' | 'pack' | 'figure' | 'unknown'; readonly fragment: string }
  | { readonly is: 'board'; readonly secret: string }
  | CatalogueRoute;

export interface CatalogueRoute {
  readonly is: 'catalogue';
  readonly page: CataloguePage;
  readonly path: string | undefined;
  readonly plan: string | undefined;
  /** `#plans=ID` is the editor of a teacher's plan, or a ready plan. */
  readonly plans: string | undefined;
  /** The id of the week that the editor starts at. */
  readonly week: string | undefined;
  readonly exam: string | undefined;
  readonly seed: string | undefined;
  /** The ids of a practice set's tasks, separated by commas. */
  readonly tasks: string | undefined;
  readonly result: string | undefined;
}

export function parseRoute(fragment: string): Route {
  if (fragment === '') return { is: 'sandbox' };
  if (/^#incident/i.test(fragment)) return { is: 'lesson', id: lessonOfFragment(fragment) };
  const [, name, value] = /^#([^=]*)(?:=(.*))?/s.exec(fragment) ?? [];
  const page = CATALOGUE_PAGES.find((each) => each === name);
  if (page !== undefined) {
    const values = Object.fromEntries(new URLSearchParams(fragment.slice(1)));
    const { path, plan, plans, week, exam, attempt, seed, tasks, result } = values;
    return {
      is: 'catalogue',
      page,
      path,
      plan,
      plans,
      week,
      exam: exam ?? attempt,
      seed,
      tasks,
      result,
    };
  }
  if (value === undefined) return { is: 'unknown', fragment };
  if (name === 'lesson') return { is: 'lesson', id: percentDecode(value) };
  if (name === 'start') return { is: 'start', name: value };
  if (name === 's') return { is: 'session', fragment };
  if (name === 'pack' || name === 'figure') return { is: name, fragment };
  const secret = name === 'secret' && /^[\w-]+/.exec(value)?.[0];
  return secret ? { is: 'board', secret } : { is: 'unknown', fragment };
}

/** Returns the fragment of a lesson, or the empty one of the learner's own cluster. */
export const fragmentOf = (lesson: string | undefined): string =>
  lesson === undefined ? '' : (fragmentOfLesson(lesson) ?? `#lesson=${lesson}`);
