/** The scoring of a task's session by replay, and exam files in a teacher's table. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { readExam, valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { parseExamFile } from '../../src/lesson/exam/read-exam-file.ts';
import { notStarted } from '../../src/lesson/exam/score.ts';
import { currentRelease } from '../../src/lib/release.ts';
import { judgeSession } from '../../src/worker/sessions/judge-session.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { printedResults } from './printed-results.ts';

const taskFile = `
minutes: 1
lesson: your-first-pod
bullets: [A3.2]
vary: {mode: [fast, safe]}
wait: 6s
title: {en: Settings, zh: 设置}
text: {en: Create it., zh: 创建它。}
explanation: {en: So., zh: 如此。}
goals:
  - {id: map, points: 2, assert: {kind: ConfigMap, metadata: {name: app}}, en: Map, zh: 映射}
  - {id: mode, points: 1, run: kubectl get cm app -o yaml, prints: __mode__, en: Mode, zh: 模式}
solutions:
  literal: [k create cm app --from-literal=mode=__mode__]
wrong: {}
undo: [k delete cm app]
`;
const folder = mkdtempSync(join(tmpdir(), 'kubarium-exam-results-'));
afterAll(() => rmSync(folder, { recursive: true }));
for (const kind of ['exams', 'tasks'])
  mkdirSync(join(folder, 'practice', kind), { recursive: true });
for (const id of ['one', 'two']) writeFileSync(join(folder, `practice/tasks/${id}.yaml`), taskFile);
writeFileSync(
  join(folder, 'practice/exams/small.yaml'),
  '{kind: exam, exam: CKA, title: {en: S, zh: 小}, minutes: 10, pass: 50, tasks: [one, two]}',
);

const [task, otherTask] = valueOf(readExam(readerOf(folder), 'small', 7)).tasks;
const judge = (session, of = task) => judgeSession(session, of, () => ({}));
let solved;
let undone;

beforeAll(() => {
  const candidate = new Candidate(task);
  candidate.setUp();
  candidate.logIn();
  candidate.act(task.solutions[0].task);
  solved = structuredClone(candidate.session);
  candidate.type(
    'k delete -f - <<EOF\n{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}\nEOF',
  );
  candidate.type('k get cm');
  undone = candidate.session;
});

describe('judgeSession', () => {
  it('finds the moment and the command at which a solution was undone', () => {
    const { points, goals } = judge(undone);
    const last = undone.inputs.at(-2);
    expect(points).toBe(0);
    expect(goals[0]).toMatchObject({
      finding: { is: 'absent', subject: { kind: 'ConfigMap', name: 'app' } },
      moment: { is: 'lost', line: { text: 'k delete -f - <<EOF …' } },
    });
    // A command of several lines starts with its last one.
    expect(goals[0].moment.line.at).toBeCloseTo(last.at, 0);
    expect(goals[0].moment.at).toBeGreaterThan(last.at);
    expect(goals[0].moment.at).toBeLessThan(last.at + 1_000);
    expect(goals[1]).toMatchObject({
      ran: { code: 1, output: expect.stringContaining('not found') },
      moment: { is: 'end', at: undone.until },
    });
  });

  it("gives nothing for another task's session", () => {
    expect(judge(solved, otherTask)).toEqual(notStarted);
  });

  it("scores the director's session, but not the branch of a shown solution", async () => {
    const harness = new DirectorHarness();
    const { director } = harness;
    const { lesson } = task.module;
    await director.open({ lesson, world: lesson.world.name, seed: lesson.world.seed });
    await director.setPace(10);
    const solve = async () => {
      for (const text of ['ssh control-plane', task.solutions[0].task[0].command]) {
        await director.act({ type: 'line', terminal: 'console', text });
        await harness.pass(300);
      }
      return JSON.parse(JSON.stringify(await director.export()));
    };
    const own = await solve();
    // The shell is still inside ssh.
    expect(Object.keys(own.record)).toEqual([
      'mark',
      'revision',
      'book',
      'failed',
      'outputs',
      'ready',
      'end',
    ]);
    expect(own.record.mark.at).toBeGreaterThan(own.inputs.at(-1).at);
    expect(judge(own).points).toBe(3);
    await director.move({ do: 'show' });
    expect(judge(await solve())).toEqual(notStarted);
  });
});

describe('lesson results', () => {
  const handedIn = (more) => ({
    ...{ format: 'kubarium-exam', version: 1, exam: 'small', seed: 7, name: 'Ada' },
    ...{ at: '2026-03-01T09:30:00.000Z', isPractice: true, seconds: 301 },
    ...{ sessions: { one: solved }, answers: {}, scores: { one: { points: 3, goals: [] } } },
    ...more,
  });

  const results = (files, options) => printedResults(folder, files, options);

  it('keeps the time on each task, and asks for no drills', () => {
    const file = parseExamFile(
      JSON.stringify(handedIn({ taskSeconds: { one: 9 }, followUp: 'due' })),
    );
    expect(file).toHaveProperty('taskSeconds', { one: 9 });
    expect(file).not.toHaveProperty('followUp');
  });

  it('lists exams beside lessons, and appends their CSV columns', async () => {
    const questions = valueOf(readExam(readerOf('lessons'), 'kcna', 7)).questions.slice(0, 46);
    const answers = Object.fromEntries(questions.map(({ id }, i) => [id, i === 0 ? 2 : 0]));
    const result = { name: 'Bo', at: '2026-03-01T10:00:00.000Z', reached: ['ask-for-one'] };
    const { code, rows, csv } = await results({
      'ada.json': handedIn(),
      'bo.json': { ...solved, lesson: { id: 'your-first-pod', moves: [] }, result },
      'copy.json': handedIn({ name: 'Cy' }),
      'kcna.json': handedIn({ exam: 'kcna', sessions: {}, scores: {}, answers }),
    });
    // Bo's session does not solve the step.
    expect(code).toBe(1);
    expect(rows[1]).toMatch(
      /^Ada +small +3 of 6 .* 50%, passed; practice mode, 6 min, seed 7; Workloads and scheduling 3\/6; These/m,
    );
    const copies = 'These files have the same history: ada.json, copy.json.';
    for (const row of [rows[1], rows[3]]) expect(row).toContain(copies);
    expect(rows[4]).toMatch(/45 of 60 .* 75%, passed/);
    expect(csv[0]).toContain(
      '"File","Note","Points","Max points","Passed","Practice mode","Seed","Minutes used","CKA: Workloads and scheduling (of 6)","KCNA: ',
    );
    expect(csv[1]).toBe(
      `"Ada","small",,,50,"yes",,,,"2026-03-01 09:30","ada.json","${copies}",3,6,"yes","yes",7,6,3,,,,,3,"0.1.0",3,"${currentRelease}",,,"S"`,
    );
    expect(csv[2]).toMatch(/^"Bo","your-first-pod",0,4,0,"yes",.*",{12}1,"0.1.0",0,/);
  });

  it('lists two attempts with the same answers, but one attempt only once', async () => {
    const first = handedIn({ exam: 'kcna', sessions: {}, scores: {} });
    const second = { ...first, at: '2026-03-02T09:30:00.000Z' };
    const { rows } = await results({ 'a.json': first, 'b.json': first, 'c.json': second });
    expect(rows.slice(1)).toEqual([
      expect.stringMatching(/a\.json.*same work in b\.json/),
      expect.stringContaining('c.json'),
    ]);
  });

  it('counts the learners who opened and solved each task, and their missed goals', async () => {
    const struggles = join(folder, 'struggles.csv');
    const other = handedIn({ name: 'Bo', sessions: { one: undone }, scores: {} });
    await results({ 'ada.json': handedIn(), 'bo.json': other }, { struggles });
    const rows = readFileSync(struggles, 'utf8').split('\r\n').slice(1, -1);
    expect(rows.map((row) => row.replace(/^"small",.*?,2,,/, ''))).toEqual([
      '"one","Settings",2,1,,,,,,,,',
      '"one",,,,,,,"Missed goal",1,"map",,"Map"',
      '"one",,,,,,,"Missed goal",1,"mode",,"Mode"',
      '"two","Settings",0,0,,,,,,,,',
    ]);
  });

  it('exposes points that the replay does not earn', async () => {
    const scores = { one: { points: 3 }, two: { points: 3 } };
    const forged = handedIn({
      sessions: { one: solved, two: solved },
      scores,
      release: currentRelease,
    });
    const { code, errors, csv } = await results({ 'ada.json': forged });
    expect(code).toBe(1);
    expect(errors[0]).toBe(
      `ada.json: Stored mark: 6. Replayed mark: 3. Points for two: 3 stored, 0 now. The file is from this release (${currentRelease}), so the file or the exam was changed.`,
    );
    expect(csv[1]).toMatch(/^"Ada","small",,,50,"yes",.*"Stored mark: 6. .*",3,6,/);
  });

  it("shows an earlier release's points as not verified, but no more than a task has", async () => {
    const record = {
      mark: { at: undone.until, hash: 'other' },
      book: {},
      failed: [undone.inputs.at(-1).at],
      revision: 6,
    };
    const file = handedIn({
      sessions: { one: { ...undone, revision: 6, record } },
      scores: { one: { points: 9 } },
      release: '1.1.0+681b9d9',
    });
    const { code, rows, csv } = await results({ 'ada.json': file });
    expect(code).toBe(1);
    expect(rows[1]).toMatch(
      / 3 of 6 .*NOT VERIFIED.*one: 9 stored, 0 now.*release 1.1.0.*First difference: “k get cm” failed then/,
    );
    expect(csv[1]).toMatch(/^"Ada","small",,,50,"no",.*",3,6,.*,9,"[^"]+",0,/);
  });

  it('names the goals and both releases if a replay gives more points', async () => {
    const goals = [
      { id: 'map', points: 2, isMet: true },
      { id: 'mode', points: 0, isMet: false },
    ];
    const file = handedIn({ scores: { one: { points: 2, goals } } });
    const { code, rows } = await results({ 'ada.json': file });
    expect(rows[1]).toContain(
      `Stored mark: 2. Replayed mark: 3. Points for one (goals: mode): 2 stored, 3 now. The file is from release 0.1.0, and this is ${currentRelease}.`,
    );
    expect(code).toBe(0);
  });

  it('still gives a stored file of version 1 its points', async () => {
    const stored = JSON.parse(readFileSync('tests/fixtures/exam-version-1.json', 'utf8'));
    const { code, rows } = await results({ 'stored.json': stored });
    expect(rows[1]).toMatch(/^Ada +ckad-1 +6 of 100 /);
    expect(code).toBe(0);
  });

  it.each([
    [{ version: 2 }, 'has an unsupported version: expected version 1, found 2'],
    [{ exam: '../exams/small' }, 'is damaged: "exam" must be the id of an exam'],
    [{ exam: 'cks-9' }, 'unknown exam "cks-9"'],
    [{ release: '\u001b' }, '"release" must be'],
    [
      {
        paper: {
          minutes: 1,
          pass: 1,
          questions: [],
          tasks: [{ id: '../x', edition: 1, points: 3 }],
        },
      },
      '"paper" must have',
    ],
    [{ taskSeconds: { one: '5' } }, '"taskSeconds" must have'],
    [{ total: 6 }, '"total" must have'],
    [{ seed: 1e12 }, '"seed" must be a whole number'],
    [{ at: 'yesterday' }, '"at" must be a date and time'],
    [{ sessions: [] }, 'must be maps by id'],
    [{ sessions: { one: {} } }, 'is damaged: task one: not a Kubarium session'],
    [{ scores: { one: { points: -1 } } }, 'task one: its points are not a number'],
  ])('gives a file with %j one row, and goes on', async (damage, message) => {
    const { rows, errors } = await results({ 'bad.json': handedIn(damage), 'ok.json': handedIn() });
    expect(errors[0]).toContain(message);
    expect(rows[1]).toContain('not marked');
    expect(rows[2]).toContain('3 of 6');
  });
});
