/** Takes a lesson from its beginning to its end, as one of its solutions does. */
import type { Step } from '../lesson.ts';
import type { LessonSource, SourceLocation } from '../read/index.ts';
import { clicksIn, clickOn } from './click.ts';
import type { Learner } from './learner.ts';
import { lateMs, readingMs } from './play-ways.ts';
import type { Seen } from './tape.ts';

/** The moments of a step at which one looks, in their order. */
export const moments = ['begun', 'read', 'acted', 'guessed', 'foreseen'] as const;
export type Moment = (typeof moments)[number];

export const lookAt = (step: string, moment: Moment): string => `${step} ${moment}`;
/** What is there when the lesson cannot begin. */
export const lookAtSetup = 'set up';
/** What the words offer to click when a step is solved. */
export const lookAfter = (step: string, click: number): string => `${step} after ${click}`;

/** Whether each step was solved in its time: a changed goal is then judged without playing again. */
export function isWhole({ lesson }: LessonSource, sights: ReadonlyMap<string, Seen>): boolean {
  return lesson.steps.every(({ id, predict }) => {
    const [read, acted, foreseen] = (['read', 'acted', 'foreseen'] as const).map((moment) =>
      sights.get(lookAt(id, moment)),
    );
    if (read?.isSolved !== false || !read.isOpen || acted?.isSolved !== true) return false;
    return predict === undefined || (foreseen?.outcomes ?? []).length > 0;
  });
}

export interface Pace {
  /** What chance decides is different for each; people read longer. */
  readonly number: number;
  /** Clicks all that is offered when a step is solved. */
  readonly isCurious: boolean;
}

/** Plays until a step is not solved as it should be. */
export function playSolution(
  source: LessonSource,
  name: string,
  learner: Learner,
  pace: Pace,
): void {
  for (const step of source.lesson.steps) {
    if (!solve(source, name, learner, step, readingMs * (pace.number + 1))) return;
    if (!foresee(source, learner, step)) return;
    if (pace.isCurious) lookAround(source, learner, step.id);
  }
}

function solve(
  { proofs }: LessonSource,
  name: string,
  learner: Learner,
  { id }: Step,
  readsMs: number,
): boolean {
  const isSolved = (): boolean => learner.isSolved;
  learner.begin(id);
  if (learner.look(lookAt(id, 'begun')).isSolved) return false;
  learner.until(isSolved, readsMs);
  const read = learner.look(lookAt(id, 'read'));
  if (read.isSolved || !read.isOpen) return false;
  const isDone = learner.act(proofs.solutions[name]?.[id] ?? []);
  if (isDone) learner.until(isSolved, proofs.waits[id] ?? 0);
  return learner.look(lookAt(id, 'acted')).isSolved && isDone;
}

/** Waits for what a prediction comes to. */
function foresee({ proofs }: LessonSource, learner: Learner, { id, predict }: Step): boolean {
  if (predict === undefined) return true;
  learner.until(() => !learner.isOpen, proofs.waits[id] ?? 0);
  if (learner.look(lookAt(id, 'guessed')).isOpen) return false;
  learner.until(() => learner.isAnswered, predict.afterMs + lateMs);
  const { outcomes }: Seen = learner.look(lookAt(id, 'foreseen'));
  return outcomes.length > 0;
}

function lookAround(source: LessonSource, learner: Learner, step: string): void {
  for (const [number, click] of clicksAfter(source, step).entries()) {
    learner.look(lookAfter(step, number), clickOn(learner, click));
  }
}

/** What is offered when a step is solved; behind the last one the lesson's end is read, too. */
export function clicksAfter({ lesson, words, files }: LessonSource, step: string) {
  const { places } = files.en;
  const done = clicksIn(
    words.en.steps[step]?.done ?? [],
    places.get(`${step}/done`) as SourceLocation,
  );
  if (step !== lesson.steps.at(-1)?.id) return done;
  const recap = clicksIn(words.en.recap?.blocks ?? [], places.get('recap') as SourceLocation);
  return [...done, ...clicksIn(words.en.end, places.get('end') as SourceLocation), ...recap];
}
