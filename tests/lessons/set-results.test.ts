/** The result of a played practice set, and edited copies of it, as a teacher sees them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readExamClaim } from '../../src/cli/classroom/claims.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { drawTasks, paperOfSet, setCodeOf } from '../../src/lesson/exam/draw.ts';
import type { ExamFile } from '../../src/lesson/exam/exam-file.ts';
import { readExam, readExamSource, valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { taskEntryOf } from '../../src/lesson/exam/read/task-entry.ts';
import { readReport } from '../../src/lib/classroom.ts';
import { currentRelease } from '../../src/lib/release.ts';
import { printedResults } from './printed-results.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubarium-set-results-'));
afterAll(() => rmSync(folder, { recursive: true }));

const [exam, seed] = ['ckad-practice-15', 42];
const read = readerOf('lessons');
const { entry, tasks: bank } = valueOf(readExamSource(read, exam, seed));
const draw = (solvedIds: string[]) =>
  paperOfSet(
    entry,
    drawTasks(
      entry,
      bank.map(taskEntryOf),
      seed,
      new Map(solvedIds.map((id) => [id, { isSolved: true }])),
    ),
  );
const paper = draw([]);
const [solved, missed] = valueOf(readExam(read, exam, seed, { paper })).tasks;
const setCode = setCodeOf(seed, [solved.id, missed.id]);
const maxPoints = solved.points + missed.points;
const trueMark = ` ${solved.points} of ${maxPoints} `;
let honest: ExamFile;

beforeAll(() => {
  const candidate = new Candidate(solved);
  candidate.setUp();
  candidate.logIn();
  candidate.act(solved.solutions[0].task);
  honest = {
    ...{ format: 'kubarium-exam', version: 1, release: currentRelease, exam, seed, paper },
    ...{ name: 'Ada', at: '2026-03-01T09:30:00.000Z', isPractice: false, seconds: 600 },
    ...{ sessions: { [solved.id]: structuredClone(candidate.session) }, answers: {} },
    scores: { [solved.id]: candidate.handIn() },
  };
});

const verify = (changes: Partial<ExamFile>) =>
  printedResults(folder, { 'ada.json': { ...honest, ...changes } });

it('confirms an honest result, with its code and without a verdict', async () => {
  const { code, rows, csv } = await verify({});
  expect(code).toBe(0);
  expect(rows[1]).toContain(trueMark);
  expect(rows[1]).toContain(`set ${setCode}; ${Math.floor((100 * solved.points) / maxPoints)}%;`);
  expect(rows[1]).not.toContain('passed');
  expect(csv[0]).toContain('"Passed","Practice mode","Seed","Minutes used","Set","CKAD: ');
  expect(csv[1]).toContain(`"ada.json",,${solved.points},${maxPoints},,"no",42,10,"${setCode}",`);
});

it.each([
  ['raised points', []],
  ['a session that was copied from another task', [missed.id]],
])('gives nothing for %s', async (_, copies) => {
  const session = honest.sessions[solved.id];
  const { code, rows, errors } = await verify({
    sessions: Object.fromEntries([solved.id, ...copies].map((id) => [id, session])),
    scores: { ...honest.scores, [missed.id]: { points: missed.points, goals: [] } },
  });
  expect(code).toBe(1);
  expect(rows[1]).toContain(trueMark);
  expect(errors[0]).toContain(`Points for ${missed.id}: ${missed.points} stored, 0 now.`);
});

it('counts a task that was dropped from the file', async () => {
  const { code, rows, errors } = await verify({ paper: { ...paper, tasks: [paper.tasks[0]] } });
  expect(code).toBe(1);
  expect(rows[1]).toContain(trueMark);
  expect(errors[0]).toContain('do not match this exam and seed');
});

it('gives nothing for the work of another seed', async () => {
  const { code, rows } = await verify({ seed: 43 });
  expect(code).toBe(1);
  expect(rows[1]).toContain(` 0 of ${maxPoints} `);
  expect(rows[1]).not.toContain(setCode);
});

it('says whether results are of one set, and points to the one with a swapped task', async () => {
  const same = { 'a.json': honest, 'b.json': { ...honest, name: 'Bo' } };
  expect((await printedResults(folder, same)).errors[0]).toBe(
    `All 2 results of practice sets are of the same set, ${setCode}.`,
  );
  const swapped = { ...honest, name: 'Cy', paper: draw([missed.id]), scores: {} };
  const { code, rows, errors, csv } = await printedResults(folder, { 'c.json': swapped, ...same });
  expect(code).toBe(0);
  expect(errors[0]).toMatch(new RegExp(`different practice sets.*: ${setCode} × 2, \\w{6} × 1.$`));
  for (const lines of [rows, csv]) {
    const flagged = lines.filter((line) => line.includes('Different sets'));
    expect(flagged).toEqual([expect.stringMatching(/c\.json.*only 1 of the 3 results/)]);
  }
});

it("passes the set's code to the board of a live class", () => {
  expect(readExamClaim(Buffer.from(JSON.stringify(honest)))).toMatchObject({ setCode });
  const report = (set: unknown) =>
    readReport({ waitedMs: 0, answers: [], exam: { exam, started: 1, minutesLeft: 9, set } });
  const set = { code: setCode, taskCount: 2 };
  expect(report(set)?.exam).toMatchObject({ set });
  expect(report({ ...set, taskCount: 'two' })).toBeUndefined();
});
