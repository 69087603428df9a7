/** The parts of a lesson that the page needs. Wrong attempts and source positions are left out. */
import type { LessonModule, Solutions } from './course.ts';
import type { LessonSource } from './read/index.ts';

export const moduleOf = ({ lesson, words, par, proofs }: LessonSource): LessonModule => ({
  lesson,
  words,
  par: lesson.kind === 'assignment' ? {} : par,
  waits: proofs.waits,
  outcomes: proofs.outcomes,
});

/** Returns none for an assignment. */
export const solutionsOf = ({ lesson, proofs }: LessonSource): Solutions =>
  Object.values(lesson.kind === 'assignment' ? {} : proofs.solutions).map((solution) =>
    Object.fromEntries(
      Object.entries(solution).map(([step, actions]) => [
        step,
        actions.map(({ place: _, ...action }) => action),
      ]),
    ),
  );
