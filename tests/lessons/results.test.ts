/** The table of learners' results for a teacher, and their verification by replay. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { CopyGroups, isCopy, typedLinesOf } from '../../src/lesson/results/copied-sessions.ts';
import { markOf } from '../../src/lesson/results/marks.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { marksCsv } from '../../src/lesson/results/marks-csv.ts';
import { statusOfRow, withFailedReplay } from '../../src/lesson/results/result-row.ts';
import { currentRevision } from '../../src/lib/corrections.ts';
import { currentRelease } from '../../src/lib/release.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import { worldByName } from '../../src/world/index.ts';
import { resultsOf } from './printed-results.ts';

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

const results = (paths, options = {}) =>
  resultsOf(paths, { folders: [folder, 'lessons'], ...options });

it('marks the files of a pattern, and finds a copy', async () => {
  const honest = { ...result, reached: ['ask-for-one'] };
  const first = save('class-a.json', { ...exported, result: honest });
  const second = save('class-b.JSON', { ...exported, result: { ...honest, name: 'Bo' } });
  const { code, printed } = await results([join(folder, 'class-*.json')]);
  expect(code).toBe(0);
  expect(printed).toMatch(/^Ada \[31m 小明 +your-first-pod +1 of 4 +2026-03-01 09:30 /m);
  for (const row of printed.split('\n').slice(1, 3))
    expect(row).toContain(`same history: ${first}, ${second}.`);
});

it('reports steps that a replay does not solve, and goes on after a bad file', async () => {
  const files = [save('century.json', { ...handedIn, until: 3.15e12 }), save('ada.json', handedIn)];
  const { code, printed, errors } = await results(files);
  expect(code).toBe(1);
  expect(errors.map((text) => text.replace(/ Judged by.*/, ''))).toEqual([
    `${files[0]} is too large: the limit is 10 years of simulated time`,
    `${files[1]}: Not verified: a replay cannot confirm this stored mark of an earlier release. Stored mark: 2. Replayed mark: 1. The replay does not solve kill-the-program. The file is from release 0.1.0, and this is ${currentRelease}. The file has no record with which to compare the history.`,
  ]);
  expect(printed).toMatch(/ 2 of 4 .* NOT VERIFIED; /);
});

it.each([
  ['an earlier release', 5, '1.0.0+b20d641', 'unverified', '2,4,50,"no"'],
  ['this release', currentRevision, currentRelease, 'contradicted', '1,4,25,"yes"'],
  ['this release in an earlier session', 5, currentRelease, 'contradicted', '1,4,25,"yes"'],
  [
    'a release that is older than its session',
    currentRevision,
    '1.0.0',
    'contradicted',
    '1,4,25,"yes"',
  ],
  ['a later release', 5, '10.0.0', 'contradicted', '1,4,25,"yes"'],
])('marks a file of %s that its replay does not confirm', (_, revision, release, status, cells) => {
  const { lesson } = readLesson(readerOf('lessons'), 'your-first-pod').value;
  const session = { ...exported, revision, result: { ...result, release } };
  const rowOf = (solved?) => ({ file: 'a', mark: markOf(session, lesson, solved && { solved }) });
  const row = rowOf(['ask-for-one']);
  expect(statusOfRow(row)).toBe(status);
  expect(marksCsv([row])).toMatch(new RegExp(`,${cells},.*",2,"[^"]+",1,"`));
  expect(statusOfRow(rowOf(result.reached))).toBe('verified');
  // As many steps, but other ones.
  expect(statusOfRow(rowOf(['ask-for-one', rowOf().mark.missing[0]]))).toBe(status);
  expect(marksCsv([withFailedReplay(rowOf(), 'too slow')])).toMatch(
    /,2,4,50,"no",.*"too slow; .*only the claim of the file/,
  );
});

const begin = (ms, step, edition?) => ({ at: openAt + ms, move: { do: 'begin', step, edition } });
const withMoves = (...moves) => ({ lesson: { ...exported.lesson, moves } });
it.each([
  [
    'a higher replay',
    {},
    { reached: [] },
    0,
    /mark: 0. Replayed mark: 1. .* also solves ask-for-one/,
  ],
  ['a changed file', {}, { release: currentRelease }, 1, /the file or the lesson was changed/],
  [
    'another history',
    { record: { mark: { at: exported.until, hash: '0'.repeat(16) }, book: {}, failed: [] } },
    {},
    1,
    /release 0.1.0.* differs from the recorded/,
  ],
  [
    'the first command that differs',
    {
      inputs: ['true', 'kubectl get bananas', 'false'].map((text, i) =>
        typed(openAt + 2_000 * (i + 1), text),
      ),
      record: { mark: { at: exported.until, hash: '0'.repeat(16) }, book: {}, failed: [] },
    },
    {},
    1,
    /Replayed mark: 0.*First difference: “kubectl get bananas” worked then and fails now/,
  ],
  [
    'unmet goals',
    { inputs: [], ...withMoves(begin(1_000, 'ask-for-one'), begin(5_000, 'kill-the-program')) },
    {},
    1,
    /not solve ask-for-one \(goals: \w/,
  ],
  [
    'a later edition',
    withMoves(begin(1_000, 'ask-for-one', 99)),
    { release: '9.0.0' },
    1,
    /lacks the edition of the goals of ask-for-one.* 9.0.0/,
  ],
  [
    'an edited edition',
    {},
    { reached: ['ask-for-one'], goalEditions: { 'ask-for-one': 2 } },
    1,
    /two different editions/,
  ],
])('explains %s', async (_, session, claim, exitCode, note) => {
  const file = save('differs.json', { ...exported, ...session, result: { ...result, ...claim } });
  const { code, printed } = await results([file]);
  expect(printed).toMatch(note);
  expect(code).toBe(exitCode);
});

it('notes the steps that were judged by earlier goals', () => {
  const lesson = { steps: ['a', 'b', 'c'].map((id) => ({ id, goals: [], earlierGoals: [[]] })) };
  const session = { ...handedIn, ...withMoves(begin(1, 'a'), begin(2, 'b', 2)) };
  expect(markOf(session, lesson).comparison.earlierGoals).toEqual(['a']);
});

it('joins the groups of copies that a later file connects', () => {
  const groups = new CopyGroups();
  for (const file of ['a', 'b', 'c', 'ab'])
    groups.add(file, 'lesson', new Map(file.split('').map((line) => [line, [1]])));
  expect(['a', 'b', 'c'].map((file) => groups.groupOf(file).join())).toEqual([
    'a,b,ab',
    'a,b,ab',
    'c',
  ]);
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
  expect(rows[1]).toMatch(/,"Pods: [^"]+"$/);
  expect(rows[2]).toMatch(/^"'=1\+1","\S+",,,,,.*unknown lesson/);
  expect(rows[3]).toContain('unknown world');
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
