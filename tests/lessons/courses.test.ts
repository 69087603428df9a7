import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { checkFolder } from '../../src/cli/lesson/check-folder.ts';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { readCourse, readLesson } from '../../src/lesson/read/index.ts';

it('the courses are valid, and every translation lock is up to date', () => {
  expect(checkFolder('lessons')).toEqual({ problems: [] });
});

it('the folders of a course with an order are named and numbered as its file says', () => {
  const folder = new LessonFolder('lessons');
  const twoDigits = (number: number): string => String(number).padStart(2, '0');
  const prefixOf = (path: string): string | undefined => basename(path).split('-')[0];
  for (const course of folder.ids('courses')) {
    const { order, lessons, demos, sandboxes } = readCourse(folder.read, course).value;
    if (order === undefined) continue;
    const home = dirname(folder.locate(`courses/${course}.yaml`));
    expect(prefixOf(home), home).toBe(twoDigits(order));
    const inside = folder.ids('lessons').filter((id) => dirname(folder.locate(id)) === home);
    expect(new Map(inside.map((id) => [id, prefixOf(folder.locate(id))])), home).toEqual(
      new Map([
        ...lessons.map(({ id }, at) => [id, twoDigits(at + 1)]),
        ...demos.map(({ id }) => [id, 'demo']),
        ...sandboxes.map(({ id }) => [id, 'sandbox']),
      ]),
    );
  }
});

it('each course has a demo of about ten minutes, in which each step has notes and a subject', () => {
  const folder = new LessonFolder('lessons');
  for (const course of folder.ids('courses')) {
    const { demos } = readCourse(folder.read, course).value;
    expect(demos, course).not.toEqual([]);
    for (const { id } of demos) {
      const { lesson, words } = readLesson(folder.read, id).value;
      expect(Math.abs(lesson.minutes - 10), id).toBeLessThanOrEqual(2);
      for (const step of lesson.steps) {
        expect(['picture', 'diagram'], `${id}/${step.id}`).toContain(step.subject?.show);
        expect(words.en.steps[step.id].notes[step.id], `${id}/${step.id}`).toBeDefined();
      }
    }
  }
});

it('an invalid course, an unknown lesson and an outdated lock are reported', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-courses-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync('lessons', folder, { recursive: true });
  mkdirSync(join(folder, '11-empty'));
  writeFileSync(join(folder, '11-empty/course.yaml'), 'id: empty\n');
  writeFileSync(join(folder, 'articles.yaml'), "- {id: '0.1', subject: Pods, lessons: [gone]}\n");
  const domain = '{title: A, weight: 100, topics: [{id: S1.1, subject: B, lessons: [lost]}]}';
  writeFileSync(join(folder, 'cks.yaml'), `{curriculum: v1, domains: [${domain}]}`);
  rmSync(join(folder, '01-basics/04-pods/lesson.lock.json'));
  const { problems } = checkFolder(folder);
  expect(problems).toContainEqual(expect.objectContaining({ file: 'courses/empty.yaml' }));
  expect(problems).toContainEqual(expect.objectContaining({ cause: 'unknown lesson "gone"' }));
  expect(problems).toContainEqual(expect.objectContaining({ cause: 'unknown lesson "lost"' }));
  expect(problems).toContainEqual(
    expect.objectContaining({ gate: 'G7', file: expect.stringContaining('your-first-pod/') }),
  );
});
