/**
 * The learner's progress, stored in this browser without an account. Lessons and steps are stored
 * by id: those that a later release removes are kept, and those that it adds are simply unsolved.
 */
import type { AddedDrill } from '../daily/added-drills.ts';
import type { Card } from '../daily/cards.ts';
import { reviews } from '../daily/reviews.svelte.ts';
import type { Round } from '../daily/stored-reviews.ts';
import { usedHelp } from '../help/used-help.ts';
import { incidentHistory } from '../on-call/history.ts';
import { parseStrings } from '../../storage/stored-value.ts';
import { markFinished, finishedIds, forgetFinished } from './finished.svelte.ts';
import {
  followedPathId,
  followPathIfNone,
  parsePathId,
  resetFollowedPath,
} from './followed-path.ts';
import { firstAnswers } from './first-answers.ts';
import { solvedMovedSteps, withoutSteps } from './moved-steps.ts';
import {
  NAME_MAX,
  noProgress,
  parseProgress,
  type ReachedSteps,
  stepsIn,
  type StoredProgress,
  storedProgress as stored,
} from './stored-progress.ts';

/** The progress file's fields for lessons and the daily review. */
interface ExportedProgress extends StoredProgress {
  readonly finished: readonly string[];
  /** The schedule of the daily review, by drill. Files of earlier releases have none. */
  readonly drills: Readonly<Record<string, Card>>;
  readonly addedDrills: Readonly<Record<string, AddedDrill>>;
  readonly round: Round | undefined;
  readonly path: string | undefined;
}

function addSteps(added: ReachedSteps): void {
  stored.update(({ name, steps }) => {
    const merged = Object.entries(added).map(
      ([lesson, ids]) => [lesson, [...new Set([...stepsIn(steps, lesson), ...ids])]] as const,
    );
    return { name, steps: { ...steps, ...Object.fromEntries(merged) } };
  });
}

/** Clears some lessons. Returns a function that restores them, and keeps what was solved since. */
function clearLessons(isCleared: (lesson: string) => boolean): () => void {
  const select = (steps: ReachedSteps, wanted: boolean): ReachedSteps =>
    Object.fromEntries(Object.entries(steps).filter(([lesson]) => isCleared(lesson) === wanted));
  const { steps: before } = stored.read();
  const moved = solvedMovedSteps(before).filter(({ to }) => isCleared(to));
  const finished = finishedIds().filter(isCleared);
  stored.update(({ name, steps }) => ({ name, steps: withoutSteps(select(steps, false), moved) }));
  forgetFinished(finished);
  // A lesson stays finished when the one that its task came from is cleared.
  for (const { from, to } of solvedMovedSteps(before))
    if (isCleared(from) && !isCleared(to)) markFinished(to);
  return () => {
    addSteps(select(before, true));
    for (const { from, step } of moved) addSteps({ [from]: [step] });
    finished.forEach(markFinished);
  };
}

export const progress = {
  get name(): string {
    return stored.current.name;
  },
  set name(name: string) {
    stored.update(({ steps }) => ({ name: name.slice(0, NAME_MAX), steps }));
  },

  stepsOf: (lesson: string): readonly string[] => stepsIn(stored.current.steps, lesson),

  markSolved(lesson: string, step: string): void {
    if (!stepsIn(stored.read().steps, lesson).includes(step)) addSteps({ [lesson]: [step] });
  },

  export: (): ExportedProgress => ({
    ...stored.read(),
    finished: finishedIds(),
    drills: Object.fromEntries(reviews.cards),
    addedDrills: Object.fromEntries(reviews.added),
    round: reviews.round,
    path: followedPathId(),
  }),

  /** Merges the fields of a progress file; nothing is lost. */
  import(file: Record<string, unknown>): void {
    const { name, steps } = parseProgress(file) ?? noProgress;
    addSteps(steps);
    progress.name ||= name;
    parseStrings(file['finished'])?.forEach(markFinished);
    followPathIfNone(parsePathId(file['path']));
    reviews.import(file['drills'], file['addedDrills'], file['round']);
  },

  /** Clears all progress. Returns a function that restores it. */
  reset(): () => void {
    const restores = [
      clearLessons(() => true),
      reviews.reset(),
      incidentHistory.reset(),
      usedHelp.reset(),
      resetFollowedPath(),
      firstAnswers.reset(),
    ];
    return () => restores.forEach((restore) => restore());
  },

  /** Clears one lesson's progress. Returns a function that restores it. */
  resetLesson: (lesson: string): (() => void) => clearLessons((each) => each === lesson),
};
