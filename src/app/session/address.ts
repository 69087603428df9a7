/**
 * The fragment of the page's address: a shared session (`#s=…`), a lesson (`#lesson=ID`), an incident
 * (`#incident=CODE`), a starting point (`#start=NAME`), or a page of the catalogue (`#lessons`).
 * Without one, the page shows the learner's own cluster.
 */
import type * as IncidentAddress from '../learning/on-call/incident-address.ts';
import { isEmbedded } from '../state/page-mode.ts';

const LESSON_MARK = '#lesson=';
export const START_MARK = '#start=';
const CATALOGUE_PAGES = [
  'lessons',
  'challenges',
  'on-call',
  'demos',
  'cheat-sheet',
  'marks',
  'exams',
  'exam',
  'attempt',
  'review',
] as const;

/**
 * `challenges`, `on-call` and `demos` are the page `lessons`, scrolled to that section. `#exam=ID` is an exam's
 * start page, `#attempt=ID` the running exam, and `#review` the daily review.
 */
export type CataloguePage = (typeof CATALOGUE_PAGES)[number];

export const cataloguePageInAddress = (): CataloguePage | undefined =>
  CATALOGUE_PAGES.find((page) => location.hash.split('=')[0] === `#${page}`);

export const hasStartInAddress = (): boolean => location.hash.startsWith(START_MARK);

let incidents: typeof IncidentAddress | undefined;

export const hasIncidentInAddress = (): boolean => /^#incident/i.test(location.hash);

/** Lets this module read and write the addresses of incidents, which the first picture does not need. */
export async function loadIncidentAddresses(): Promise<void> {
  incidents ??= await import('../learning/on-call/incident-address.ts').catch(() => undefined);
}

export function lessonInAddress(): string | undefined {
  if (hasIncidentInAddress()) return incidents?.lessonOfFragment(location.hash);
  if (!location.hash.startsWith(LESSON_MARK)) return undefined;
  const id = location.hash.slice(LESSON_MARK.length);
  try {
    return decodeURIComponent(id);
  } catch {
    // A malformed escape: it is reported like any other unknown id.
    return id;
  }
}

export const worldInAddress = (): string | undefined =>
  new URLSearchParams(location.search).get('world') ?? undefined;

/** Returns the fragment of a lesson, or the empty one of the learner's own cluster. */
export const fragmentOf = (lesson: string | undefined): string =>
  lesson === undefined ? '' : (incidents?.fragmentOfLesson(lesson) ?? LESSON_MARK + lesson);

/** Changes the fragment without a `hashchange` event. An embedded page adds no history entries. */
export function setFragment(fragment: string, isNewEntry: boolean): void {
  if (location.hash === fragment) return;
  const address = location.pathname + location.search + fragment;
  history[isNewEntry && !isEmbedded() ? 'pushState' : 'replaceState'](null, '', address);
}

let holds = 0;

/** Stops `showInAddress` while `work` runs, so that a slow opening cannot overwrite a newer address. */
export async function holdAddress(work: Promise<void>): Promise<void> {
  holds += 1;
  await work.finally(() => (holds -= 1));
}

/** Puts the open lesson in the address bar, unless the catalogue is shown. */
export function showInAddress(lesson: string | undefined, isNewEntry = false): void {
  if (holds > 0 || cataloguePageInAddress() !== undefined) return;
  setFragment(fragmentOf(lesson), isNewEntry);
}

/**
 * Returns the address of a lesson. `kubarium serve` has the shared cluster at the folder's address and the
 * ordinary page at `index.html`: a lesson needs the ordinary one.
 */
export function addressOfLesson(lesson: string): string {
  const query = new URLSearchParams(location.search);
  if (!query.has('served')) return fragmentOf(lesson);
  query.delete('served');
  const page = location.pathname.replace(/[^/]*$/, 'index.html');
  const asked = query.toString();
  return page + (asked === '' ? '' : `?${asked}`) + fragmentOf(lesson);
}

/** Returns the address of a lesson's printable handout. */
export const addressOfHandout = (lesson: string, language: string): string =>
  `${location.pathname}?handout&lang=${language}${fragmentOf(lesson)}`;
