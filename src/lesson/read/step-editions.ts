/** Reads which steps each edition of a lesson has, from their `edition` and `lastEdition`. */
import type { Lesson, Step } from '../lesson.ts';
import { isInEdition, lessonInEdition } from '../results/editions.ts';

const maxEdition = 100;

const newestOf = (steps: readonly Step[]): number =>
  Math.max(1, ...steps.flatMap(({ edition = 1, lastEdition = 0 }) => [edition, lastEdition + 1]));

/** Whether every edition only added steps at the end. */
const onlyGrew = (steps: readonly Step[]): boolean =>
  steps.every(
    ({ edition = 1, lastEdition }, i) =>
      lastEdition === undefined && edition >= (steps[i - 1]?.edition ?? 1),
  );

const editionsOf = (steps: readonly Step[]): string[][] =>
  Array.from({ length: newestOf(steps) }, (_, i) =>
    steps.filter((step) => isInEdition(step, i + 1)).map(({ id }) => id),
  );

export function findEditionProblem(steps: readonly Step[]): string | undefined {
  if (onlyGrew(steps)) return undefined;
  const unused = steps.find((step) => !isInEdition(step, step.edition ?? 1));
  if (unused) return `the "lastEdition" of step "${unused.id}" is before its "edition"`;
  if (newestOf(steps) > maxEdition)
    return `a lesson with inserted or retired steps can have at most ${maxEdition} editions`;
  return steps.every(({ lastEdition }) => lastEdition !== undefined)
    ? 'a lesson needs at least one step without "lastEdition"'
    : undefined;
}

/** Returns the newest edition of a lesson that has all the steps of its file. */
export function newestEdition(lesson: Lesson): Lesson {
  if (onlyGrew(lesson.steps)) return lesson;
  const editions = editionsOf(lesson.steps);
  return lessonInEdition({ ...lesson, editions }, editions.length);
}
