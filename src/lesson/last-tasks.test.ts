import { expect, it } from 'vitest';
import { isLastTask } from './last-tasks.ts';

const task = (id, edition) => ({ id, edition, goals: [{}] });

it.each([
  ['the last step with goals', [task('a'), task('b'), { id: 'quiz', goals: [] }], ['b']],
  [
    'also the one before added steps',
    [task('a'), task('b'), task('c', 2), task('d', 2)],
    ['b', 'd'],
  ],
  ['not an inserted step', [task('a'), task('b', 2), task('c')], ['c']],
])('a last task is %s', (_, steps, expected) =>
  expect(steps.map(({ id }) => id).filter((id) => isLastTask(steps, id))).toEqual(expected),
);
