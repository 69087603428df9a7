import { expect, test } from 'vitest';
import { helpLevelIn } from './help-level.ts';

const task = { goals: [{}] };

test.each([
  ['an ordinary step', 'lesson', [task, task], 'automatic'],
  ['the last step', 'lesson', [task], 'on-request'],
  ['the last task before questions', 'lesson', [task, { goals: [] }], 'on-request'],
  ['a step that asks for an answer', 'lesson', [{ goals: [{ answer: {} }] }, task], 'on-request'],
  ['a step that opts out', 'lesson', [{ ...task, diagnosis: 'on-request' }, task], 'on-request'],
  ['a last step that opts in', 'lesson', [{ ...task, diagnosis: 'automatic' }], 'automatic'],
  ['a challenge', 'challenge', [task], 'on-request'],
  ['a demo', 'demo', [task], 'automatic'],
  ['a sandbox', 'sandbox', [{ goals: [] }], 'automatic'],
])('the level of help in %s', (_, kind, given, expected) => {
  const steps = given.map((step, index) => ({ ...step, id: `${index}` }));
  expect(helpLevelIn({ kind, steps } as never, { step: '0' } as never)).toBe(expected);
});
