/** A step or a task is judged by the edition of its goals with which it began. */
import { describe, expect, test } from 'vitest';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { goalEditionsOf } from '../../src/lesson/results/editions.ts';
import { judgeSession } from '../../src/worker/sessions/judge-session.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const withEdition = (session, edition) => ({
  ...session,
  lesson: {
    ...session.lesson,
    moves: session.lesson.moves.map(({ at, move }) => ({ at, move: { ...move, edition } })),
  },
});

describe('a lesson', () => {
  const parse = (earlier) => {
    const files = {
      'maps/lesson.yaml': `
format: 1
id: maps
minutes: 1
world: {name: one-node, seed: 1}
setup: {}
steps:
  - id: make
    goals: [{id: a, cel: '"a" in cm'}, {id: b, cel: '"c" in cm'}]
    earlierGoals: ${earlier}
solutions: {one: {make: [kubectl create cm a]}}
rejects: {}`,
      'maps/en.md':
        '# Maps|About.|## step make|Do.|### goal a|A|### goal b|B|### done|So.|## end|End.',
    };
    return readLesson(
      (path) => files[path] && bytesOf(files[path].replaceAll('|', '\n\n')),
      'maps',
    );
  };
  const { lesson } = valueOf(parse(`{1: [a], 2: [a, {id: b, cel: '"b" in cm'}]}`));

  test('is verified with the edition that its session names', () => {
    const learner = new Learner(lesson);
    learner.setUp();
    learner.begin('make');
    const { until } = learner.session;
    const solves = (text, edition) => {
      const inputs = [{ at: until + 1, input: { type: 'line', terminal: 'console', text } }];
      const session = withEdition({ ...learner.session, inputs, until: until + 5_000 }, edition);
      return verifySolvedSteps(session, lesson, () => ({})).includes('make');
    };
    const both = 'kubectl create cm a; kubectl create cm b';
    expect([undefined, 2].map((edition) => solves('kubectl create cm a', edition))).toEqual([
      true,
      false,
    ]);
    expect([2, 3].map((edition) => solves(both, edition))).toEqual([true, false]);
  });

  test('begins with the newest edition', async () => {
    const { director } = new DirectorHarness();
    await director.open({ lesson });
    expect(goalEditionsOf(await director.export())).toEqual({ make: 3 });
  });

  test.each([
    ['{2: [a]}', 'expected edition 1'],
    ['{1: []}', 'needs at least one goal'],
    ['{1: [gone]}', 'the next edition has no goal "gone"'],
    ['{1: [a, a]}', 'duplicate goal "a"'],
    ['{1: [{id: a, cel: "true", needs: [b]}]}', 'needs "b", which does not exist'],
    ['{1: [{id: old, cel: "true"}]}', '"### goal old" is missing'],
  ])('refuses the earlier goals %s', (earlier, cause) => {
    expect(parse(earlier).problems[0].cause).toContain(cause);
  });
});

describe('a task', () => {
  const parse = (points) =>
    readTask(
      (path) =>
        path !== 'practice/tasks/map.yaml'
          ? undefined
          : bytesOf(`
minutes: 1
lesson: your-first-pod
vary: {name: [a, b]}
wait: 6s
title: {en: Map, zh: 映射}
text: {en: Create it., zh: 创建它。}
explanation: {en: So., zh: 如此。}
goals:
  - {id: map, points: 1, cel: '"__name__" in cm', en: Map, zh: 映射}
  - {id: key, points: 2, cel: '"key" in cm["__name__"].data', en: Key, zh: 键}
earlierGoals:
  1: [{id: map, points: ${points}, cel: '"__name__" in cm', en: Map, zh: 映射}]
solutions: {empty: [k create cm __name__]}
wrong: {}
undo: []`),
      { set: 'exam', id: 'map', seed: 1 },
    );
  const { task } = valueOf(parse(3));

  test('keeps the points of an attempt at its earlier goals', () => {
    const candidate = new Candidate(task);
    candidate.setUp();
    candidate.logIn();
    candidate.act(task.solutions[0].task);
    const judge = (session) => judgeSession(session, task, () => ({}));
    expect(judge(candidate.session)).toMatchObject({ points: 1, edition: 2 });
    expect(judge(withEdition(candidate.session, undefined)).points).toBe(3);
  });

  test('begins with the newest edition', async () => {
    const { director } = new DirectorHarness();
    await director.open({ lesson: task.module.lesson });
    expect(goalEditionsOf(await director.export())).toEqual({ task: 2 });
  });

  test('has the same points in every edition', () => {
    expect(parse(2).problems[0].cause).toBe('edition 1 has 2 points, but the task has 3');
  });
});
