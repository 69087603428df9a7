import { expect, it } from 'vitest';
import { readReport } from '../../../lib/classroom.ts';
import { noTracking, track } from './tracking.ts';

const viewOf = (met, more = {}) => ({
  id: 'pods',
  step: 'one',
  steps: [{ id: 'one' }, { id: 'two' }],
  goals: ['a', 'b'].map((id) => ({ id, isMet: met.includes(id) })),
  names: {},
  ...more,
});
const after = (...views) => views.reduce((before, view) => track(before, view, 1_000), noTracking);
const solved = { steps: [{ id: 'one', solvedAt: 1 }, { id: 'two' }] };

it.each([
  ['nothing happens', [viewOf('')], 'a', 2_000],
  ['a goal is reached', [viewOf('a')], 'b', 0],
  ['a goal comes and goes', [viewOf('a'), viewOf(''), viewOf('a')], 'b', 2_000],
  ['the step is solved', [viewOf('ab', solved), viewOf('ab', solved)], undefined, 0],
  ['"Show me" solves the step', [viewOf('ab', { ...solved, isShown: true })], 'a', 2_000],
  ['the next step has a question', [viewOf('ab', { step: 'two', quiz: { id: 'q' } })], 'q', 0],
])('reports the open goal and the time without progress when %s', (_, views, goal, waitedMs) => {
  expect(after(viewOf(''), viewOf(''), ...views)).toMatchObject({ position: { goal }, waitedMs });
});

it('keeps the answer that was given before the outcome, also outside the lesson', () => {
  const guess = (answer, outcome?) => viewOf('', { prediction: { id: 'p', answer, outcome } });
  const { answers } = after(guess('x'), guess('y'), guess('y', 'z'), guess('z'), undefined);
  expect(answers).toEqual([{ lesson: 'pods', prediction: 'p', option: 'y', outcome: 'z' }]);
});

it('reports that the learner gave up, and no goal to be stuck at, also after a restart', () => {
  const views = [viewOf('', { isGivenUp: true }), viewOf('')];
  expect(readReport(after(...views)).position).toMatchObject({ isGivenUp: true, goal: undefined });
  expect(after(...views, viewOf('', { id: 'other' })).position.isGivenUp).toBeUndefined();
});

it('reports the points of an assignment, and is not stuck at a question that was answered wrongly', () => {
  const questions = [{ id: 'q', tries: 1, isRight: false }];
  const view = viewOf('', { goals: [], questions, grade: { points: 3, maxPoints: 6 } });
  expect(readReport(after(view)).position).toMatchObject({ points: [3, 6], goal: undefined });
});
