import { expect, it, vi } from 'vitest';
import {
  courses,
  lessonAfter,
  loadLesson,
  loadSolutions,
} from '../../src/app/learning/library/lessons.ts';
import { FIRST_LESSON } from '../../src/app/session/first-sessions.ts';
import { allStepsOf } from '../../src/lesson/results/editions.ts';

// The library of packs needs a browser: tests/e2e/packs.spec.ts tests it.
vi.mock('../../src/app/learning/packs/library.svelte.ts', () => ({
  library: { load: () => undefined, find: () => undefined, after: () => undefined },
}));

it('the page can load every lesson of its courses', async () => {
  expect(courses.map(({ id }) => id)).toContain('build-one-yourself');
  for (const { id, title } of courses.flatMap(({ lessons }) => lessons)) {
    const { lesson, words } = await loadLesson(id);
    expect(lesson.id).toBe(id);
    expect(words.zh.title).toBe(title.zh);
    const steps = allStepsOf(lesson)
      .map((step) => step.id)
      .toSorted();
    for (const solution of await loadSolutions(id))
      expect(Object.keys(solution).toSorted()).toEqual(steps);
  }
  await expect(loadLesson('nowhere')).rejects.toThrow('there is no lesson "nowhere"');
});

it('the last lesson of a course is followed by the first of the next', () => {
  const [first, second] = courses;
  expect(lessonAfter(first.lessons.at(-1)?.id ?? '')).toBe(second?.lessons[0]);
  expect(lessonAfter('in-no-course')).toBeUndefined();
});

it('Begin opens the first lesson of the first course', () => {
  expect(FIRST_LESSON).toBe(courses[0].lessons[0]?.id);
});
