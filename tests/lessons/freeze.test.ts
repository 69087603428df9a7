/** After `lesson freeze`, an author edits goals in place, and stored sessions keep their marks. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, normalize } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { freezeRelease } from '../../src/cli/lesson/author/freeze.ts';
import { contentsOf, LessonFolder, readerOf } from '../../src/cli/lesson/folder.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { taskInEdition } from '../../src/lesson/exam/exam.ts';
import { openTasks } from '../../src/lesson/exam/read/from-sources.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { isInLessonWorld } from '../../src/lesson/lesson-world.ts';
import { createPack, readPack } from '../../src/lesson/pack.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { newestGoalEdition } from '../../src/lesson/results/editions.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';

const [yaml, markdown] = ['maps/lesson.yaml', 'maps/en.md'];
const [index, frozen] = ['released/index.txt', 'released/spring/lessons/maps.yaml'];

let root: string;
const textAt = (path) => readFileSync(join(root, path), 'utf8');
function write(path, text) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}
function edit(path, old, by) {
  expect(textAt(path)).toMatch(old);
  write(path, textAt(path).replace(old, by));
}
const freeze = (release) => freezeRelease(root, release);
const reader = () => new LessonFolder(root, 'lessons').read;
const load = (id = 'maps') => valueOf(readLesson(reader(), id));
const edition = (id?) => newestGoalEdition(load(id).lesson.steps[0]);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kubarium 课程-'));
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  write(
    yaml,
    `format: 1
id: maps
minutes: 1
world: {name: one-node, seed: 1}
setup: {}
names:
  wanted: 'configmaps.filter(c, c.metadata.name == "a")'
  title: 'wanted.metadata.name'
  spare: 'pods'
steps:
  - id: make
    goals: [{id: a, cel: 'title in cm && size(builds) < 1.30'}]
solutions: {one: {make: [kubectl create cm a]}}
rejects: {}`,
  );
  write(
    markdown,
    "# Maps|About.|## step make|Do.|### goal a|It's {title}|### fail a|No|### done|So.|## end|End.".replaceAll(
      '|',
      '\n\n',
    ),
  );
  return () => {
    log.mockRestore();
    rmSync(root, { recursive: true });
  };
});

describe('a frozen lesson', () => {
  beforeEach(() => void freeze('spring'));

  test.each([
    ['a goal', 2, yaml, '< 1.30', '< 2'],
    ['a name that a goal uses through another', 2, yaml, '== "a"', '== "b"'],
    ["a goal's text", 2, markdown, "It's", 'It is'],
    ["a goal's fail text", 2, markdown, 'No', 'Not yet'],
    ['another name', 1, yaml, "'pods'", "'nodes'"],
    ['another text', 1, markdown, 'Do.', 'Do it.'],
    [
      'the layout',
      1,
      yaml,
      /\[\{id: a, cel: '(.*)'\}\]/,
      '\n    - id: "a" # so\n      cel: >-\n        $1',
    ],
  ])('after a change to %s has edition %i', (_, expected, path, old, by) => {
    edit(path, old, by);
    expect(edition()).toBe(expected);
  });

  test('judges each stored session with the names of its release, also from a pack', () => {
    const learner = new Learner(load().lesson);
    learner.setUp();
    learner.begin('make');
    const { session } = learner;
    edit(yaml, '== "a"', '== "b"');
    freeze('autumn');
    edit(yaml, '== "b"', '== "c"');
    const pack = createPack(reader(), ['maps']);
    expect([pack.version, pack.files[index]]).toEqual([2, textAt(index)]);
    const [{ lesson, words }] = readPack(JSON.stringify(pack)).lessons;
    const solves = (number) => {
      const input = { type: 'line', terminal: 'console', text: 'kubectl create cm b' };
      const moves = session.lesson.moves.map(({ at, move }) => ({
        at,
        move: { ...move, edition: number },
      }));
      const stored = {
        ...session,
        inputs: [{ at: session.until + 1, input }],
        until: session.until + 5_000,
        lesson: { ...session.lesson, moves },
      };
      return verifySolvedSteps(stored, lesson, () => ({})).includes('make');
    };
    expect([1, 2, 3].map(solves)).toEqual([false, true, false]);
    expect(words.en.steps.make.earlierEditions[1]).toEqual({
      goals: { a: ["It's {title_2}"] },
      fails: { a: ['No'] },
    });
  });

  test('gives goals that are changed back a new edition', () => {
    edit(yaml, '< 1.30', '< 2');
    freeze('autumn');
    edit(yaml, '< 2', '< 1.30');
    expect(edition()).toBe(3);
  });

  test('accepts sessions of its frozen Kubernetes, and freezes new replacements', () => {
    edit(yaml, 'seed: 1', 'seed: 1, version: 1.37');
    expect(isInLessonWorld({ world: 'one-node', seed: 1 }, load().lesson.world)).toBe(true);
    const earlier = ", earlierVersions: [{version: 1.33.1, replace: {'2.10': '2.0'}}]";
    edit(yaml, '1.37', `1.37${earlier}`);
    freeze('autumn');
    edit(yaml, earlier, '');
    expect(load().lesson.world.earlierValues).toEqual({ 'v1.33.1': { '2.10': '2.0' } });
    expect(edition()).toBe(1);
  });

  test.each([
    [yaml, 'seed: 1', 'seed: 2', 'need the frozen world "one-node" with seed 1'],
    [yaml, 'spare:', 'builds:', 'frozen goals use the built-in variable "builds"'],
    [
      yaml,
      'seed: 1',
      "seed: 1, version: 1.37, earlierVersions: [{version: 1.33, replace: {'1.30': '1.2'}}]",
      'would change frozen goals on v1.33.1',
    ],
    [frozen, '1.30', '1.31', `${normalize(frozen)}:1: this frozen file has been changed`],
    [index, 'spring', 'winter', 'this frozen file is missing'],
    [index, /^/, '<<<<<<< HEAD\n', `${normalize(index)}:1: this line is damaged`],
    [index, /.*\n/, '$&$&', 'expected edition 2 of "make"'],
  ])('refuses %s with %s changed to %j', (path, old, by, cause) => {
    edit(path, old, by);
    expect(() => load()).toThrow(cause);
  });

  test('keeps its steps', () => {
    for (const path of [yaml, markdown]) edit(path, /make/g, 'create');
    expect(() => load()).toThrow('need the frozen steps first, in this order (make)');
  });

  test('is the same with CRLF and a byte order mark', () => {
    for (const path of [yaml, markdown, frozen, index])
      write(path, `\ufeff${textAt(path).replaceAll('\n', '\r\n')}`);
    expect(load().unfrozen).toBeUndefined();
  });
});

describe('the command', () => {
  test('never changes a release, and writes only what is new', () => {
    freeze('spring');
    freeze('summer');
    expect(existsSync(join(root, 'released/summer'))).toBe(false);
    expect(contentsOf(root).lessons).toEqual(['maps']);
    edit(yaml, '< 1.30', '< 2');
    expect(() => freeze('Spring')).toThrow('is frozen, and cannot change');
    rmSync(join(root, index));
    expect(() => freeze('spring')).toThrow('the index is missing for the release spring');
    expect(textAt(frozen)).toContain('< 1.30');
  });

  test('refuses an invalid name or expression', () => {
    expect(() => freeze('../spring')).toThrow('name the release with letters');
    edit(yaml, 'title in', 'titel in');
    expect(() => freeze('spring')).toThrow('unknown variable "titel"');
    expect(existsSync(join(root, 'released'))).toBe(false);
  });

  test("leaves a teacher's lessons in a folder named released alone", () => {
    cpSync(join(root, 'maps'), join(root, 'released/maps'), { recursive: true });
    rmSync(join(root, 'maps'), { recursive: true });
    expect(edition()).toBe(1);
    expect(() => freeze('spring')).toThrow('has lessons: rename it');
  });
});

test('a file with the old keys is the same in a pack, after a freeze, and then without them', () => {
  const goals = "    earlierGoals: {1: [{id: a, cel: 'true'}], 2: [a]}\n";
  const versions = ', earlierVersions: [1.33]';
  edit(yaml, 'solutions:', `${goals}solutions:`);
  edit(yaml, 'seed: 1', `seed: 1, version: 1.37.4${versions}`);
  const { lesson, words } = load();
  const pack = createPack(reader(), ['maps']);
  expect([pack.version, edition()]).toEqual([1, 3]);
  expect(readPack(JSON.stringify(pack)).lessons[0].lesson).toEqual(lesson);
  freeze('spring');
  expect(load()).toMatchObject({ lesson, words });
  edit(yaml, '< 1.30', '< 2');
  expect(edition()).toBe(4);
  edit(yaml, '< 2', '< 1.30');
  for (const key of [goals, versions]) edit(yaml, key, '');
  expect(load()).toMatchObject({ lesson, words });
});

test('a copy of a built-in lesson has its editions until it is changed', () => {
  freeze('1.0.0');
  const { lesson } = valueOf(readLesson(readerOf('lessons'), 'helm'));
  expect(load('helm').lesson).toEqual(lesson);
  cpSync(new LessonFolder('lessons').locate('helm'), join(root, 'copy'), { recursive: true });
  expect(load('helm').lesson).toEqual(lesson);
  edit('copy/lesson.yaml', 'seed: 1', 'seed: 2');
  expect(edition('helm')).toBe(1);
});

test('a challenge gets a new edition when a shared goal changes', () => {
  for (const name of ['shared', 'nobody-opens'])
    write(`broken/${name}.yaml`, readFileSync(`lessons/challenges/${name}.yaml`));
  edit('broken/nobody-opens.yaml', /^requires:.*/m, '');
  freeze('spring');
  const [{ goals }] = load('nobody-opens').lesson.steps;
  edit('broken/shared.yaml', /holdFor: \w+/g, 'holdFor: 99s');
  expect(load('nobody-opens').lesson.steps[0].earlierGoals).toEqual([goals]);
});

describe('a task', () => {
  const file = 'practice/tasks/map.yaml';
  const taskOf = (seed = 1) => valueOf(readTask(reader(), { set: 'exam', id: 'map', seed })).task;
  beforeEach(() =>
    write(
      file,
      `minutes: 1
lesson: maps
vary: {name: [a, b], n: {from: 2, to: 9}}
wait: 6s
title: {en: Map, zh: 映射}
text: {en: Create it., zh: 创建它。}
explanation: {en: So., zh: 如此。}
goals:
  - {id: map, points: 1, assert: {kind: Deployment, metadata: {name: '__n__'}, spec: {replicas: __n__}}, en: Map, zh: 映射}
  - {id: tag, points: 2, run: "echo __name__", prints: 1.30, en: Is __name__, zh: 键}
solutions: {empty: [ls]}
wrong: {}
undo: []`,
    ),
  );

  test.each([
    ['prints: 1.30', 'prints: 1.3'],
    ["'__n__'", '__n__'],
    ['wait: 6s', 'wait: 9s'],
    ['wait: 6s', 'wait: 6s\nrepair: true'],
    ['en: Is', 'en: Has'],
  ])('keeps its frozen edition for every seed when %s becomes %s', (old, by) => {
    const judged = (task) => [task.goals, task.settleMs, task.isRepair, task.module.words];
    const before = [1, 2, 3].map(taskOf);
    freeze('spring');
    edit(file, old, by);
    const after = [1, 2, 3].map(taskOf);
    expect(after.map((task) => task.edition)).toEqual([2, 2, 2]);
    expect(after.map((task) => judged(taskInEdition(task, 1)))).toEqual(before.map(judged));
  });

  test.each([
    ['points: 2', 'points: 3', 'edition 1 has 3 points, but the task has 4'],
    ['[a, b]', '[b, a]', 'need the frozen values of "name": [a, b]'],
  ])('refuses a change of %s', (old, by, cause) => {
    freeze('spring');
    edit(file, old, by);
    expect(() => taskOf()).toThrow(cause);
  });

  test('stays a repair in its frozen edition', () => {
    edit(file, 'wait: 6s', 'repair: true');
    freeze('spring');
    edit(file, 'repair: true', '');
    expect([1, 2].map((each) => taskInEdition(taskOf(), each).isRepair)).toEqual([true, false]);
  });

  test('is not frozen if its values would be read differently', () => {
    edit(file, '[a, b]', `[a, "it's"]`);
    expect(() => freeze('spring')).toThrow('a value of "vary" contains YAML syntax');
  });

  test('has its frozen editions in the page', async () => {
    const { taskFiles } = await import('../../src/app/learning/practice/task-files.ts');
    const { drillFiles } = await import('../../src/app/learning/practice/drill-files.ts');
    const withCauses = { set: 'exam', id: 'troubleshoot-pod-health', seed: 1 };
    const { seeds } = valueOf(readTask(readerOf('lessons'), withCauses)).cause;
    for (const [files, name] of [
      ...[...seeds.values()].map((seed) => [taskFiles, { ...withCauses, seed }]),
      [taskFiles, { set: 'exam', id: 'restarts-and-never-serves', seed: 1 }],
      [drillFiles, { set: 'drill', id: 'start-a-pod', seed: 1 }],
    ])
      expect(openTasks(files, [name])).toEqual([valueOf(readTask(readerOf('lessons'), name)).task]);
  });
});
