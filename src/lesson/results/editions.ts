/** Editions of a lesson: a later one adds steps at the end, and what was finished stays finished. */
import type { Lesson } from '../lesson.ts';

export const editionOf = ({ steps }: Lesson): number =>
  Math.max(1, ...steps.map(({ edition = 1 }) => edition));

/** Returns the ids of the steps that a lesson had in an edition. */
export const stepsOfEdition = ({ steps }: Lesson, edition: number): string[] =>
  steps.filter((step) => (step.edition ?? 1) <= edition).map(({ id }) => id);
