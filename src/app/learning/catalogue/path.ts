/** The order of the catalogue, a learner's status in each lesson, and the lesson to do next. */
import type { Bilingual, CatalogueEntry, Course, Difficulty } from '../../../worker/protocol.ts';

export const DIFFICULTIES: readonly Difficulty[] = ['beginner', 'intermediate', 'advanced'];

export interface ListedCourse {
  readonly id: string;
  readonly title: Bilingual;
  readonly lessons: readonly CatalogueEntry[];
  readonly demos: readonly CatalogueEntry[];
}

export interface Contents {
  readonly courses: readonly ListedCourse[];
  /** The lessons of all courses, in the recommended order. */
  readonly path: readonly CatalogueEntry[];
  /** Easy ones first, and among those the short ones. */
  readonly challenges: readonly CatalogueEntry[];
  readonly demos: readonly CatalogueEntry[];
  readonly sandboxes: readonly CatalogueEntry[];
  readonly byId: ReadonlyMap<string, CatalogueEntry>;
}

export function arrangeCatalogue(
  courses: readonly Course[],
  entries: readonly CatalogueEntry[],
): Contents {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const find = (listed: Course['lessons']): CatalogueEntry[] =>
    listed.flatMap(({ id }) => byId.get(id) ?? []);
  const level = ({ difficulty = 'intermediate' }: CatalogueEntry): number =>
    DIFFICULTIES.indexOf(difficulty);
  return {
    courses: courses.map(({ id, title, lessons, demos }) => ({
      id,
      title,
      lessons: find(lessons),
      demos: find(demos),
    })),
    path: courses.flatMap(({ lessons }) => find(lessons)),
    challenges: entries
      .filter(({ kind }) => kind === 'challenge')
      .toSorted((a, b) => level(a) - level(b) || a.minutes - b.minutes || (a.id < b.id ? -1 : 1)),
    demos: courses.flatMap(({ demos }) => find(demos)),
    sandboxes: courses.flatMap(({ sandboxes }) => find(sandboxes)),
    byId,
  };
}

/** The learner's stored progress. */
export interface Learner {
  readonly isFinished: (id: string) => boolean;
  readonly stepsOf: (id: string) => readonly string[];
  /** The lesson of the running session. */
  readonly open: string | undefined;
}

export type Status =
  | { readonly is: 'new' }
  | { readonly is: 'started'; readonly stepsDone: number; readonly steps: number }
  | { readonly is: 'finished'; readonly newSteps: number };

/**
 * Returns the status of a lesson. A finished lesson stays finished while it is open, and when it gains steps.
 * Early releases stored no steps, so only those of later editions can count as new.
 */
export function statusOf(entry: CatalogueEntry, learner: Learner): Status {
  const done = learner.stepsOf(entry.id);
  if (learner.isFinished(entry.id)) {
    return { is: 'finished', newSteps: entry.addedSteps.filter((id) => !done.includes(id)).length };
  }
  const taken =
    entry.editions?.findLast((ids) => ids.slice(0, done.length).every((id) => done.includes(id))) ??
    entry.steps;
  const stepsDone = taken.filter((id) => done.includes(id)).length;
  return stepsDone > 0 || entry.id === learner.open
    ? { is: 'started', stepsDone, steps: taken.length }
    : { is: 'new' };
}

/**
 * Returns the lesson to continue with, or undefined when nothing is left. Lessons that the learner has
 * skipped (a finished lesson builds on them) come after those ahead; new steps of finished lessons come last.
 */
export function nextLesson(
  path: readonly CatalogueEntry[],
  learner: Learner,
): CatalogueEntry | undefined {
  const passed = new Set(path.map(({ id }) => id).filter(learner.isFinished));
  for (const { id, requires } of path.toReversed()) {
    if (passed.has(id)) for (const required of requires) passed.add(required);
  }
  const unfinished = path.filter(({ id }) => !learner.isFinished(id));
  const ahead = unfinished.filter(({ id }) => !passed.has(id));
  return (
    unfinished.find(({ id }) => id === learner.open) ??
    ahead.find((entry) => statusOf(entry, learner).is === 'started') ??
    ahead[0] ??
    unfinished[0] ??
    path.find((entry) => newStepsOf(statusOf(entry, learner)) > 0)
  );
}

export const newStepsOf = (status: Status): number =>
  status.is === 'finished' ? status.newSteps : 0;
