import { describe, expect, it } from 'vitest';
import { arrangeCatalogue, nextLesson, statusOf } from './path.ts';
import { entry, learner } from './testing.ts';

it('keeps the order of the courses, and sorts challenges by difficulty and then by length', () => {
  const [a, b, c] = [entry('a'), entry('b'), entry('c')];
  const demo = entry('demo', { kind: 'demo' });
  const title = { en: '', zh: '' };
  const { courses, path, challenges, demos } = arrangeCatalogue(
    [
      { id: 'first', title, lessons: [c, a], demos: [], sandboxes: [] },
      { id: 'second', title, lessons: [b], demos: [demo], sandboxes: [] },
    ],
    [
      ...[a, b, c, demo, entry('in-no-course')],
      entry('hard', { kind: 'challenge', difficulty: 'advanced', minutes: 1 }),
      entry('long', { kind: 'challenge', difficulty: 'beginner', minutes: 9 }),
      entry('short', { kind: 'challenge', difficulty: 'beginner', minutes: 2 }),
    ],
  );
  expect(path).toEqual([c, a, b]);
  expect(challenges.map(({ id }) => id)).toEqual(['short', 'long', 'hard']);
  expect(demos).toEqual([demo]);
  expect(courses.map((course) => course.demos)).toEqual([[], [demo]]);
});

describe('the status of a lesson', () => {
  const grown = entry('a', { steps: ['one', 'two', 'your-turn'], addedSteps: ['your-turn'] });

  it('is finished, and not in progress, while a finished lesson is still open', () => {
    const done = learner(['a'], { a: grown.steps }, 'a');
    expect(statusOf(grown, done)).toEqual({ is: 'finished', newSteps: 0 });
  });

  it('counts only added steps as new, even if the old steps were never stored', () => {
    for (const steps of [[], ['one', 'two']]) {
      expect(statusOf(grown, learner(['a'], { a: steps }))).toEqual({
        is: 'finished',
        newSteps: 1,
      });
    }
  });

  it('is started once it is open or has a solved step that still exists', () => {
    expect(statusOf(grown, learner([], {}, 'a'))).toEqual({
      is: 'started',
      stepsDone: 0,
      steps: grown.steps.length,
    });
    expect(statusOf(grown, learner([], { a: ['one'] }))).toEqual({
      is: 'started',
      stepsDone: 1,
      steps: grown.steps.length,
    });
    const rewritten = { ...grown, editions: [['one', 'w', 'x', 'y', 'z'], grown.steps] };
    expect(statusOf(rewritten, learner([], { a: ['one', 'w'] }))).toMatchObject({
      stepsDone: 2,
      steps: 5,
    });
    expect(statusOf(grown, learner([], { a: ['removed'] }))).toEqual({ is: 'new' });
  });
});

describe('the lesson to continue with', () => {
  const path = [
    entry('a'),
    entry('b', { requires: ['a'], addedSteps: ['two'] }),
    entry('c', { requires: ['b'] }),
    entry('d'),
    entry('e'),
  ];
  const all = path.map(({ id }) => id);

  it.each([
    ['the first for a newcomer', learner([]), 'a'],
    ['the one after those finished', learner(['a'], {}, 'a'), 'b'],
    ['the open one', learner([], { b: ['one'] }, 'd'), 'd'],
    ['a started one before an untouched one', learner([], { d: ['one'] }), 'd'],
    ['not one that a finished lesson builds on', learner(['c'], { a: ['one'] }), 'd'],
    ['a skipped one when nothing is ahead', learner(['c', 'd', 'e']), 'a'],
    ['a new step when all are finished', learner(all), 'b'],
    ['none when nothing is left', learner(all, { b: ['two'] }), undefined],
  ])('is %s', (_, who, id) => {
    expect(nextLesson(path, who)?.id).toBe(id);
  });
});
