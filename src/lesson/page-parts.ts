/** The parts of a lesson that the page needs. Wrong attempts and source positions are left out. */
import type { LessonModule, Solutions } from './course.ts';
import type { LessonSource } from './read/index.ts';

export const moduleOf = ({ lesson, words, par, proofs }: LessonSource): LessonModule => ({
  lesson,
  words,
  par,
  waits: proofs.waits,
  outcomes: proofs.outcomes,
});

export const solutionsOf = ({ proofs }: LessonSource): Solutions =>
  Object.values(proofs.solutions).map((solution) =>
    Object.fromEntries(
      Object.entries(solution).map(([step, actions]) => [
        step,
        actions.map(({ place: _, ...action }) => action),
      ]),
    ),
  );
