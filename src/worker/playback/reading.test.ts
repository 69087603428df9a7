import { expect, it } from 'vitest';
import type { LessonView, PredictionView } from '../../lesson/lesson.ts';
import { isReading } from './reading.ts';

const view = (step: object, prediction?: PredictionView): LessonView => ({
  ...{ id: 'lesson', step: 'one', goals: [], hints: [], advice: [], names: {} },
  steps: [{ id: 'one', ...step }, { id: 'two' }],
  ...(prediction === undefined ? {} : { prediction }),
});

it('counts an open question and a solved step as reading time', () => {
  const open: PredictionView = { id: 'what', options: ['this', 'that'], isOpen: true };
  const begun = { begunAt: 100_000 };
  expect(isReading(undefined, 110_000)).toBe(false);
  expect(isReading(view(begun), 110_000)).toBe(false);
  expect(isReading(view(begun, open), 110_000)).toBe(true);
  expect(isReading(view(begun, { ...open, answer: 'this' }), 110_000)).toBe(false);
  // The question was skipped, or the learner has left.
  expect(isReading(view(begun, open), 170_000)).toBe(false);
  expect(isReading(view({ ...begun, solvedAt: 120_000 }), 500_000)).toBe(true);
});
