/** Simulated learners for the tests of the help message. */
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { HelpedLearner } from '../../src/cli/lesson/messages/helped-learner.ts';
import { playUpTo } from '../../src/lesson/check/play-attempts.ts';
import { readLesson } from '../../src/lesson/read/index.ts';

export const read = readerOf('lessons');

/** Returns a learner at a step, counted from 1, of a lesson without its notes. */
export function learnerAt(id, number) {
  const { lesson, ...rest } = readLesson(read, id).value;
  const steps = lesson.steps.map((step) => ({ ...step, hints: [] }));
  const source = { ...rest, lesson: { ...lesson, steps } };
  const learner = new HelpedLearner(source);
  learner.setUp();
  playUpTo(source, steps[number - 1], learner);
  learner.begin(steps[number - 1].id);
  return learner;
}

export async function after(learner, ...actions) {
  for (const action of actions) {
    learner.wait(100);
    learner.do(typeof action === 'string' ? { command: action } : action);
    learner.wait(8_000);
  }
  return learner.format(await learner.read());
}
