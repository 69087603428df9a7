/** Rules for the steps of the built-in courses that need no playthrough. */
import { expect, it } from 'vitest';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';

const steps = new LessonFolder('lessons')
  .ids('lessons')
  .map((id) => loadLesson('lessons', id))
  .filter(({ lesson }) => (lesson.kind ?? 'lesson') === 'lesson')
  .flatMap(({ lesson, places, words }) =>
    lesson.steps.map(({ id, questions }) => ({
      name: `${lesson.id}/${id}`,
      hasSubject: !!questions || places.has(`${id}/subject`) || places.has('/subject'),
      buttons: words.en.steps[id].task.filter((block) => block.command && !block.aroundGaps).length,
    })),
  );

it('every step declares its subject', () => {
  expect(steps.length).toBeGreaterThan(400);
  expect(steps.filter(({ hasSubject }) => !hasSubject).map(({ name }) => name)).toEqual([]);
});

it('no task has more than three buttons with a whole command', () => {
  expect(steps.filter(({ buttons }) => buttons > 3).map(({ name }) => name)).toEqual([]);
});
