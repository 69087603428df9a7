/**
 * Lessons that were played with an earlier release still count against today's lessons. In a release's
 * folder, `finished/` has a certificate for each lesson of its courses, `LESSON.result.json` is one
 * that the page issued, and `LESSON.midway.json` is a lesson that was left in the middle.
 * `formats/` also has exams, packs and a class. `tests/e2e` opens the files that need the page.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { Subjects } from '../../src/cli/lesson-results/subjects.ts';
import type { ExamFile } from '../../src/lesson/exam/exam-file.ts';
import { parseExamFile } from '../../src/lesson/exam/read-exam-file.ts';
import { judgeSession } from '../../src/worker/sessions/judge-session.ts';
import { resultsOf } from '../lessons/printed-results.ts';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import type { Lesson } from '../../src/lesson/lesson.ts';
import { solvedStepsOf, type ResultFile } from '../../src/lesson/results/result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { parseSession, type SessionFile } from '../../src/session/session-file.ts';
import { printedOutcomeOf } from './printed-outcome.ts';
import { migrated, withChangedHash } from './recorded.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { isPaper, paperOf } from '../../src/lesson/exam/paper.ts';
import { readExam, valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { isInLessonWorld } from '../../src/lesson/lesson-world.ts';
import { latestRelease } from '../../src/lib/kubernetes/releases.ts';
import { currentRevision } from '../../src/lib/corrections.ts';

const pathOf = (file: string): string => resolve(import.meta.dirname, file);
const read = <T>(file: string): T => parseSession(readFileSync(pathOf(file), 'utf8')) as T;
const formats = '63f09cf5/formats';
const lessonOf = (session: SessionFile): Lesson =>
  loadLesson('lessons', session.lesson?.id ?? '').lesson;

describe('a lesson that was finished with cd656bc still has all its steps solved', () => {
  test.each(readdirSync(pathOf('cd656bc/finished')))('%s', (file) => {
    const session = read<ResultFile>(`cd656bc/finished/${file}`);
    const lesson = lessonOf(session);
    expect(isInLessonWorld(session, lesson.world)).toBe(true);
    const reached = verifySolvedSteps(withChangedHash(session), lesson, descriptions);
    expect(session.result.reached.filter((step) => !reached.includes(step))).toEqual([]);
  });
});

/** Returns the table that `lesson results` prints, and expects that it succeeds. */
async function verifiedResults(...files: string[]): Promise<string> {
  const { code, printed } = await resultsOf(files.map(pathOf));
  // Such a row has the stored mark, whatever the replay gave.
  expect(printed).not.toMatch(/(?<!help \()not verified/i);
  expect(code).toBe(0);
  return printed;
}

describe('`lesson results` gives the same mark', () => {
  const pack = `${formats}/pack.json`;
  const inClass = `${formats}/classroom/learners/4e68ac6fbbce/sessions`;
  test.each([
    [['cd656bc/your-first-pod.result.json'], /^Learner 甲 +your-first-pod +4 of \d+ /m],
    [[`${formats}/helm-lesson.result.json`], /^Learner 甲 +helm +5 of 5 /m],
    [[`${formats}/scale-web.result.json`, pack], /^Learner 甲 +scale-web +1 of 1 /m],
    [
      [`${formats}/assignment.result.json`, `${formats}/assignment.pack.json`],
      / assignment-74dab0926dfc +1 of 1 /,
    ],
    [[`${formats}/ckad-1.exam.json`], /^Learner 甲 +ckad-1 +18 of 100 /m],
    [[`${formats}/kcna.exam.json`], /^Learner 甲 +kcna +4 of 60 /m],
    [[`${inClass}/helm.json`], / helm +5 of \d+ /],
    [[`${inClass}/scale-web.json`, pack], / scale-web +1 of 1 /],
    [['b20d641b/formats/restored.result.json'], / persistent-volumes +3 of 5 /],
    [['b20d641b/formats/incident.result.json'], / incident-1-1-42 +1 of 1 /],
    [['b20d641b/formats/given-up.result.json'], / incident-1-2-monday +0 of 1 /],
    [['b20d641b/formats/cka-3.exam.json'], / cka-3 +7 of 100 /],
    [
      ['b20d641b/formats/no-outage.result.json', 'b20d641b/formats/pack.json'],
      / no-outage +1 of 1 /,
    ],
    // This pack's current goal needs three replicas, so only its frozen goal gives the mark.
    [
      ['b20d641b/formats/no-outage.result.json', '2a34658e/formats/pack.json'],
      / no-outage +1 of 1 /,
    ],
    [['681b9d90/formats/practice-set.exam.json'], / cka-practice-15 .*6 of 13 /],
    [['681b9d90/half-finished/what-is-kubernetes-2.json'], / what-is-kubernetes +1 of 4 /],
    [['681b9d90/half-finished/what-is-kubernetes-3.json'], / what-is-kubernetes +2 of 4 /],
    [['681b9d90/half-finished/your-first-manifest-7.json'], / your-first-manifest +6 of 7 /],
    [['681b9d90/formats/incident.result.json'], / incident-1-1-42 +1 of 1 /],
    [
      ['681b9d90/formats/scale-web.result.json', '681b9d90/formats/pack.json'],
      / scale-web +1 of 1 /,
    ],
    [
      ['681b9d90/formats/assignment.result.json', '681b9d90/formats/assignment.pack.json'],
      / assignment-eaa907b1595b +1 of 1 /,
    ],
    [
      ['1792bfcb/formats/submission.json', '1792bfcb/formats/plan.pack.json'],
      / what-is-kubernetes +1 of 6 .*1 hint.* assignment-bdc34ff1e80a +4 of 6 points /s,
    ],
  ])('%j', async (files, row) => {
    expect(await verifiedResults(...files)).toMatch(row);
  });
});

test.each([
  ['incident.result.json', / incident-1-1-42 +1 of 1 /],
  ['cka-3.exam.json', / cka-3 +7 of 100 /],
])('%s keeps its mark if an update came before the first command', async (name, row) => {
  const file = JSON.parse(readFileSync(pathOf(`b20d641b/formats/${name}`), 'utf8'));
  for (const { inputs } of Object.values(file.sessions ?? [file])) {
    const first = inputs.findIndex(({ input }) => input.type === 'line');
    const input = { type: 'revision', revision: currentRevision };
    if (first >= 0) inputs.splice(first, 0, { at: inputs[first].at, input });
  }
  expect(JSON.stringify(file)).toContain('"type":"revision"');
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-update-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), JSON.stringify(file));
  expect(await verifiedResults(join(folder, name))).toMatch(row);
});

describe('an exam that was handed in with 63f09cf5', () => {
  function openExam(id: string) {
    const file = pathOf(`${formats}/${id}.exam.json`);
    const handedIn = parseExamFile(readFileSync(file, 'utf8')) as ExamFile;
    return { handedIn, exam: new Subjects(['lessons']).exam(handedIn)! };
  }

  test('earns the same points for each task', () => {
    const { handedIn, exam } = openExam('ckad-1');
    const points = exam.tasks.map((task, index) => {
      const session = handedIn.sessions[task.id];
      return [index + 1, session && judgeSession(session, task, descriptions).points];
    });
    expect(Object.fromEntries(points)).toEqual({ 1: 6, 7: 7, 9: 5 });
  });

  test('keeps its release of Kubernetes, and a new paper stores its own', () => {
    expect(paperOf(openExam('ckad-1').exam).kubernetes).toBeUndefined();
    const paper = paperOf(valueOf(readExam(readerOf('lessons'), 'ckad-1', 1)));
    expect(paper.kubernetes).toBe(latestRelease);
    expect(isPaper(paper)).toBe(true);
  });

  test('still has every question that was answered', () => {
    const { handedIn, exam } = openExam('kcna');
    expect(exam.questions.filter(({ id }) => id in handedIn.answers)).toHaveLength(12);
  });
});

describe('a lesson that was left midway opens at its step, with its ready Pods', () => {
  test.each([
    ['cd656bc/your-first-pod.midway.json', ['ask-for-one', 'kill-the-program'], 1],
    [`${formats}/helm-lesson.midway.json`, ['install-a-chart', 'set-values'], 3],
  ])('%s', async (file, solved, pods) => {
    const session = read<SessionFile>(file);
    const bench = new DirectorHarness();
    expect(await bench.director.open({ session, lesson: lessonOf(session) })).toBeUndefined();
    expect(await bench.director.differences()).toEqual([]);
    const { lesson: view } = await bench.snapshot();
    expect(view?.step).toBe(solved.at(-1));
    expect(solvedStepsOf(view!)).toEqual(solved);
    const { lines } = printedOutcomeOf(migrated(session), 'kubectl get pods');
    expect(lines.filter((line) => /^web\S* +1\/1 +Running /.test(line))).toHaveLength(pods);
  });
});
