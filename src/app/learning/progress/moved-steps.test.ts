import { expect, test, vi } from 'vitest';
import { finishedIds, isFinished, markFinished } from './finished.svelte.ts';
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

test('such a lesson is not the latest, and resetting it leaves the others finished', () => {
  progress.resetLesson('your-first-service');
  progress.markSolved('your-first-manifest', 'your-turn');
  ['your-first-manifest', 'helm'].forEach(markFinished);
  progress.resetLesson('probes');
  expect(finishedIds()).toEqual(['your-first-service', 'your-first-manifest', 'helm']);
  progress.resetLesson('your-first-service');
  expect(finishedIds()).toEqual(['your-first-manifest', 'helm']);
});
