/** The table of learners' results for a teacher, and their verification by replay. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { printResults } from '../../src/cli/lesson-results/results.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { isCopy, typedLinesOf } from '../../src/lesson/results/copied-sessions.ts';
import { markOf } from '../../src/lesson/results/marks.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import { worldByName } from '../../src/world/index.ts';

const { openAt } = worldByName('three-nodes');
const folder = mkdtempSync(join(tmpdir(), 'kubarium-results-'));
afterAll(() => rmSync(folder, { recursive: true }));

const typed = (at, text) => ({ at, input: { type: 'line', terminal: 'console', text } });
const exported = {
  ...{ format: 'kubarium-session', version: 1, world: 'three-nodes', seed: 1 },
  ...{ epoch: defaultEpoch, until: openAt + 20_000 },
  inputs: [typed(openAt + 2_000, 'kubectl run web --image=nginx')],
  lesson: {
    id: 'your-first-pod',
    moves: [{ at: openAt + 1_000, move: { do: 'begin', step: 'ask-for-one' } }],
  },
};
const result = {
  name: 'Ada\u001b[31m\n小明',
  at: '2026-03-01T09:30:00.000Z',
  reached: ['ask-for-one', 'kill-the-program'],
};
const handedIn = { ...exported, result };

function save(name, session) {
  writeFileSync(join(folder, name), JSON.stringify(session));
  return join(folder, name);
}

async function results(paths, options = {}) {
  let printed = '';
  const out = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += String(text);
    return true;
  });
  const errorLog = vi.spyOn(console, 'error').mockReturnValue(undefined);
  try {
    const code = await printResults(paths, { folders: [folder, 'lessons'], ...options });
    return { code, printed, errors: errorLog.mock.calls.flat() };
  } finally {
    out.mockRestore();
    errorLog.mockRestore();
  }
}

it('lists what the files of a pattern claim, and finds a copy', async () => {
  const first = save('class-a.json', handedIn);
  save('class-b.JSON', handedIn);
  const { code, printed } = await results([join(folder, 'class-*.json')]);
  expect(code).toBe(0);
  expect(printed).toMatch(/^Ada \[31m 小明 +your-first-pod +2 of 4 +2026-03-01 09:30 /m);
  expect(printed).toContain(`same history as ${first}`);
});

it('reports steps that a replay does not solve, and goes on after a bad file', async () => {
  const files = [save('century.json', { ...handedIn, until: 3.15e12 }), save('ada.json', handedIn)];
  const { code, printed, errors } = await results(files, { isVerified: true });
  expect(code).toBe(1);
  expect(errors).toEqual([
    `${files[0]} is too large: the limit is 10 years of simulated time`,
    `${files[1]} claims steps that its replay does not solve: kill-the-program`,
  ]);
  expect(printed).toContain(' 1 of 4 ');
});

it('writes CSV, with partial credit for an exported session', async () => {
  const unknown = { ...exported.lesson, id: '../lessons/your-first-pod' };
  const files = [
    save('exported.json', exported),
    save('unknown.json', { ...exported, lesson: unknown, result: { ...result, name: '=1+1' } }),
    save('forged.json', { ...handedIn, world: '\u001b[31m\nAnna' }),
  ];
  const csv = join(folder, 'marks.csv');
  const { printed, errors } = await results(files, { csv });
  const rows = readFileSync(csv, 'utf8').split('\r\n');
  expect(rows[1]).toMatch(/^,"your-first-pod",1,6,17,"yes",0,0,,,/);
  expect(rows[2]).toMatch(/^"'=1\+1","\S+",2,,,"no",.*"unknown lesson"$/);
  expect(rows[3]).toContain('unknown world');
  expect(printed).toContain(' 2 of ? ');
  expect(printed + errors.join('')).not.toContain('\u001b');
});

it('takes lessons from a pack among the files, but not from two that disagree', async () => {
  const pack = 'tests/fixtures/pack-version-1.json';
  const file = save('packed.json', { ...handedIn, lesson: { id: 'scale-web', moves: [] } });
  const { printed } = await results([file, pack]);
  expect(printed).toMatch(/scale-web .* of 1 /);
  expect(printed).not.toContain('pack-version-1');
  const easier = JSON.parse(readFileSync(pack, 'utf8').replace('readyReplicas: 3', 'replicas: 2'));
  await expect(results([file, pack, save('easier.json', easier)])).rejects.toThrow(
    'different versions of "scale-web"',
  );
});

it('grades the first answer to each question, and keeps the first guess', () => {
  const { lesson } = readLesson(readerOf('lessons'), 'cloud-native').value;
  const [one, two] = lesson.steps.flatMap(({ questions = [] }) => questions);
  const wrong =
    one.type === 'single' || one.type === 'multi'
      ? [one.options.find((id) => !one.answer.includes(id))]
      : one.answer.toReversed();
  const moves = [
    { do: 'quiz', quiz: one.id, answer: wrong },
    { do: 'quiz', quiz: one.id, answer: one.answer },
    { do: 'quiz', quiz: two.id, answer: two.answer },
    { do: 'answer', prediction: 'where', option: 'worker' },
    { do: 'answer', prediction: 'where', option: 'laptop' },
  ].map((move) => ({ at: openAt, move }));
  const mark = markOf({ ...exported, lesson: { id: lesson.id, moves } }, lesson);
  expect(mark.questions).toEqual({ answered: 2, right: 1 });
  expect([...mark.guesses]).toEqual([['where', 'worker']]);
});

const five = [10_000, 25_000, 31_000, 48_000, 70_000];
it.each([
  ['one time is changed', five, five.with(2, 40_000), true],
  ['all times are shifted a little', five, five.map((at) => at + 100), true],
  ['commands are added', five, [...five, 80_000, 90_000, 95_000], true],
  ['the same commands are typed at other times', five, five.map((at) => at + 2_000), false],
  ['one command is typed at about the same time', [10_000], [10_100], false],
  ['nothing is typed', [], [], false],
])('tells whether a session is a copy if %s', (_, one, other, expected) => {
  const linesAt = (times) => typedLinesOf({ inputs: times.map((at, i) => typed(at, `echo ${i}`)) });
  expect(isCopy(linesAt(one), linesAt(other))).toBe(expected);
});
