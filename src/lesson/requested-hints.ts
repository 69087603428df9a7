/** Chooses the hints that a learner can ask for. */
import type { LessonView, Step } from './lesson.ts';
import type { Block, Span, StepWords } from './words.ts';

const goalPrefix = 'goal/';

/** Whether a `fail` text quotes what was found, which makes it a part of the goal's cause. */
export const quotesFinding = (text: readonly Span[] = []): boolean =>
  /\{(actual|want)\}/.test(JSON.stringify(text));

/** Returns the step's hints, except those for goals that are met, and then the next goal's `fail` text. */
export function openHints(
  { hints, goals }: Pick<LessonView, 'hints' | 'goals'>,
  step: Pick<Step, 'hints'> | undefined,
  { fails }: Pick<StepWords, 'fails'>,
): string[] {
  const isMet = (goal: string): boolean => goals.some(({ id, isMet }) => id === goal && isMet);
  const needed = hints.filter(
    (hint) => !step?.hints.find(({ id }) => id === hint)?.goals?.every(isMet),
  );
  // A trial's text stands below its goal, once that has been missed.
  const next = goals.find(({ why }) => why && why.is !== 'trial' && !('isTrial' in why))?.id ?? '';
  return fails[next]?.length && !quotesFinding(fails[next])
    ? [...needed, goalPrefix + next]
    : needed;
}

/** Returns the goal whose `fail` text a hint is. */
export const goalOfHint = (hint: string): string | undefined =>
  hint.startsWith(goalPrefix) ? hint.slice(goalPrefix.length) : undefined;

export function blocksOfHint(
  hint: string,
  { hints, fails }: Pick<StepWords, 'hints' | 'fails'>,
): readonly Block[] {
  const goal = goalOfHint(hint);
  return goal === undefined ? (hints[hint] ?? []) : [{ text: fails[goal] ?? [] }];
}
