/** Plays a lesson as a learner who makes mistakes, and returns the file that they would hand in. */
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { unplaced } from '../../src/lesson/comparison/solved-step.ts';
import type { LearnerAction } from '../../src/lesson/course.ts';
import { moduleOf, solutionsOf } from '../../src/lesson/page-parts.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { type ResultFile, resultVersions, solvedStepsOf } from '../../src/lesson/results/result.ts';
import type { HelpUsed } from '../../src/lesson/results/help-used.ts';

/** A command, another action, the option of the step's prediction, or the step's solution. */
type Action = string | LearnerAction | { readonly guess: string } | typeof solve;

export const solve = Symbol('the solution');

export function lessonOf(id: string) {
  const source = readLesson(readerOf('lessons'), id).value!;
  return { source, module: moduleOf(source), solutions: solutionsOf(source) };
}

/** @param steps the actions in each step that the learner begins. */
export function handIn(
  id: string,
  name: string,
  steps: readonly (readonly Action[])[],
  help?: HelpUsed,
): ResultFile {
  const { lesson, proofs } = lessonOf(id).source;
  const [solution] = Object.values(proofs.solutions);
  const learner = new Learner(lesson);
  learner.setUp();
  for (const [i, actions] of steps.entries()) {
    const { id: step, predict } = lesson.steps[i]!;
    learner.begin(step);
    for (const action of actions) {
      if (action === solve) {
        learner.act(solution?.[step] ?? []);
        learner.until(() => learner.isSolved, 120_000);
        learner.until(() => learner.isAnswered, predict ? predict.afterMs + 5_000 : 0);
      } else if (typeof action === 'string') learner.act([unplaced({ command: action })]);
      else if ('guess' in action)
        learner['move']({ do: 'answer', prediction: predict!.id, option: action.guess });
      else learner.act([unplaced(action)]);
      learner.until(() => false, 3_000);
    }
  }
  const { session, view } = learner;
  const result = { name, at: '2027-01-04T09:00:00.000Z', reached: solvedStepsOf(view), help };
  return {
    ...session,
    result: { ...result, grade: view.grade, ...resultVersions(session, lesson) },
  };
}
