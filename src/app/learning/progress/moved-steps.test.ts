import { expect, test, vi } from 'vitest';
import { isFinished } from './finished.svelte.ts';
import { progress } from './progress.svelte.ts';

vi.mock('../daily/reviews.svelte.ts', () => ({ reviews: {} }));

test('whoever solved a task that became a lesson has finished that lesson, until they reset it', () => {
  progress.markSolved('your-first-manifest', 'fill-the-gaps');
  expect(isFinished('your-first-service')).toBe(false);
  progress.markSolved('your-first-manifest', 'your-turn');
  expect(isFinished('your-first-service')).toBe(true);
  const undo = progress.resetLesson('your-first-service');
  expect(isFinished('your-first-service')).toBe(false);
  undo();
  expect(progress.stepsOf('your-first-manifest')).toEqual(['fill-the-gaps', 'your-turn']);
  progress.resetLesson('your-first-manifest');
  expect(isFinished('your-first-service')).toBe(true);
});
