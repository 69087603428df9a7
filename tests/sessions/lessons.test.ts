/**
 * Lessons that were played with an earlier release still count against today's lessons. In a release's
 * folder, `finished/` has a certificate for each lesson of its courses, `LESSON.result.json` is one
 * that the page issued, and `LESSON.midway.json` is a lesson that was left in the middle.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { printResults } from '../../src/cli/lesson-results/results.ts';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import type { Lesson } from '../../src/lesson/lesson.ts';
import { solvedStepsOf, type ResultFile } from '../../src/lesson/results/result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import type { SessionFile } from '../../src/session/session-file.ts';

const folder = join(import.meta.dirname, 'cd656bc');
const read = <T>(file: string): T => JSON.parse(readFileSync(join(folder, file), 'utf8')) as T;
const lessonOf = (session: SessionFile): Lesson =>
  loadLesson('lessons', session.lesson?.id ?? '').lesson;

describe('a lesson that was finished with cd656bc still has all its steps solved', () => {
  test.each(readdirSync(join(folder, 'finished')))('%s', (file) => {
    const session = read<ResultFile>(join('finished', file));
    const lesson = lessonOf(session);
    expect(lesson.world).toMatchObject({ name: session.world, seed: session.seed });
    const reached = verifySolvedSteps(session, lesson, descriptions);
    expect(session.result.reached.filter((step) => !reached.includes(step))).toEqual([]);
  });
});

test('a certificate of cd656bc passes `lesson results --verify`', async () => {
  let printed = '';
  const out = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += String(text);
    return true;
  });
  onTestFinished(() => out.mockRestore());
  expect(
    await printResults([join(folder, 'your-first-pod.result.json')], {
      folders: ['lessons'],
      isVerified: true,
    }),
  ).toBe(0);
  expect(printed).toMatch(/^Learner 甲 +your-first-pod +4 of \d+ /m);
});

test('a lesson that was left midway with cd656bc opens at its step', async () => {
  const session = read<SessionFile>('your-first-pod.midway.json');
  const bench = new DirectorHarness();
  expect(await bench.director.open({ session, lesson: lessonOf(session) })).toBeUndefined();
  expect(await bench.director.differences()).toEqual([]);
  const { lesson: view } = await bench.snapshot();
  expect(view?.step).toBe('kill-the-program');
  expect(solvedStepsOf(view!)).toEqual(['ask-for-one', 'kill-the-program']);
});
