/** Assignments with points: their packs, their scores and their marks. */
import { readFileSync } from 'node:fs';
import { descriptions } from 'virtual:descriptions';
import { beforeAll, describe, expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { listActions } from '../../src/lesson/assignment/actions.ts';
import { carriedPack } from '../../src/lesson/assignment/assignment-id.ts';
import { checkAssignment } from '../../src/lesson/assignment/check.ts';
import { proposeGoals } from '../../src/lesson/assignment/goals.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import type { Lesson } from '../../src/lesson/lesson.ts';
import { createPack, readPack, unpack } from '../../src/lesson/pack.ts';
import { solutionsOf } from '../../src/lesson/page-parts.ts';
import { type ReadFile, readLesson } from '../../src/lesson/read/index.ts';
import { markOf } from '../../src/lesson/results/marks.ts';
import { marksCsv } from '../../src/lesson/results/marks-csv.ts';
import { statusOfRow } from '../../src/lesson/results/result-row.ts';
import { resultVersions, solvedStepsOf } from '../../src/lesson/results/result.ts';
import { compareScores } from '../../src/lib/step-score.ts';
import { Player } from '../../src/session/player.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { replayResult } from '../../src/worker/sessions/verify-result.ts';

const yaml = `format: 1
id: quiz
kind: assignment
minutes: 5
world: {name: nodes-1, seed: 1}
setup:
  run: ['kubectl create configmap keep']
  until: '"keep" in cm'
steps:
  - id: make
    goals:
      # Use SECRET-COMMENT here.
      - {id: a, points: 3, cel: '"a" in cm'}
      - {id: b, points: 4, cel: '"b" in cm'}
      - {id: guard, points: 2, cel: '"keep" in cm', holdFor: 1s}
  - id: ask
    questions:
      - {id: one, points: 5, options: [x, y], answer: y}
      - {id: many, type: multi, options: [x, y, z], answer: [x, z]}
solutions:
  mine:
    make: [{write: b.sh, from: answer.txt}, 'echo SECRET-COMMAND']
rejects:
  wrong:
    make: {run: ['echo SECRET-REJECT'], fails: [a]}
`;
const texts = [
  ...['# Quiz', 'About.', '## step make', 'Do it.', '### notes make', 'SECRET-NOTE'],
  ...['### goal a', 'A', '### goal b', 'B', '### goal guard', 'Keep', '## step ask', 'Answer.'],
  ...['### question one', 'One?', '- x: X\n- y: Y', '### question many', 'Many?'],
  '- x: X\n- y: Y\n- z: Z',
].join('\n\n');
const filesOf = (lesson: string): Record<string, string> => ({
  'quiz/lesson.yaml': lesson,
  'quiz/en.md': texts,
  'quiz/answer.txt': 'SECRET-FILE',
});
const reader =
  (lesson = yaml): ReadFile =>
  (path) =>
    path in filesOf(lesson) ? bytesOf(filesOf(lesson)[path]) : undefined;

function lessonOfPack(text: string): Lesson {
  const contents = unpack(text);
  if ('problem' in contents) throw new Error(contents.problem);
  return contents.lessons[0].module.lesson;
}

function start(lesson: Lesson, step: string): Learner {
  const learner = new Learner(lesson);
  learner.setUp();
  learner.begin(step);
  return learner;
}

describe("an assignment's pack", () => {
  const pack = JSON.stringify(createPack(reader(), ['quiz']));

  it('has no solution, reject, comment, note or readable right option', () => {
    expect(pack).not.toMatch(/SECRET|answer: y|x, z/);
  });

  it('is the same lesson as its source', () => {
    expect(lessonOfPack(pack)).toEqual(readLesson(reader(), 'quiz').value?.lesson);
  });

  it('is refused if someone has put the solutions in', () => {
    const text = JSON.stringify({ ...JSON.parse(pack), files: filesOf(yaml) });
    expect(readPack(text)).toMatchObject({ problem: expect.stringContaining('solutions') });
  });

  it('gives the built page no solution', () => {
    const { value } = readLesson(readerOf('lessons'), 'run-a-web-server');
    expect(value?.proofs.solutions).not.toEqual({});
    expect(value && solutionsOf(value)).toEqual([]);
  });
});

it.each([
  ['kind: assignment', 'kind: lesson', '"points" needs "kind: assignment"'],
  ['points: 3', 'points: 1.5', 'whole number'],
  ['points: 3', 'points: 1001', 'at most 1000'],
  ['type: multi, options: [x, y, z]', 'type: order', 'single or multi'],
  ['  - id: make\n', '  - id: make\n    quiz: {id: q, options: [x, y], answer: x}\n', '"quiz"'],
])('%s cannot become %s', (from, to, cause) => {
  const { problems } = readLesson(reader(yaml.replace(from, to)), 'quiz');
  expect(problems.map((problem) => problem.cause).join()).toContain(cause);
});

describe('points', { timeout: 240_000 }, () => {
  const lesson = lessonOfPack(JSON.stringify(createPack(reader(), ['quiz'])));
  const points: Record<string, number | undefined> = {};
  let file: SessionFile & { result: object };
  const markOfFile = (session: SessionFile) =>
    markOf(session, lesson, replayResult(session, lesson, descriptions));

  beforeAll(() => {
    const learner = start(lesson, 'make');
    const after = (name: string, command: string): void => {
      learner.click(command);
      learner.wait(3_000);
      points[name] = learner.view.grade?.points;
    };
    after('looking', 'kubectl get cm');
    after('first', 'kubectl create configmap a');
    after('deleting', 'kubectl delete configmap a keep');
    after('other', 'kubectl create configmap b');
    learner.begin('ask');
    after('late', 'kubectl create configmap a');
    const place = { file: '', line: 1 };
    learner.act([
      { place, quiz: 'one', choice: ['x'] },
      { place, quiz: 'one', choice: ['y'] },
      { place, quiz: 'many', choice: ['z', 'x'] },
    ]);
    const { session, view } = learner;
    const result = { name: 'Ada', at: '', reached: solvedStepsOf(view), grade: view.grade };
    file = { ...session, result: { ...result, ...resultVersions(session, lesson) } };
  }, 240_000);

  it('are not earned by a guard alone', () => {
    expect([points['looking'], points['first']]).toEqual([0, 5]);
  });

  it("are those of the step's best moment, and not of each goal's", () => {
    expect([points['deleting'], points['other'], points['late']]).toEqual([5, 5, 5]);
  });

  it('count only the first answer, and are confirmed by a replay', () => {
    const mark = markOfFile(file);
    expect(mark).toMatchObject({
      solved: 0,
      score: { points: 6, maxPoints: 15 },
      missed: [
        { step: 'make', goal: 'b', points: 4 },
        { step: 'ask', goal: 'one', points: 5 },
      ],
    });
    expect(statusOfRow({ file: '', mark })).toBe('verified');
    const [header, row] = marksCsv([{ file: 'a.json', mark }])
      .replaceAll('"', '')
      .split(/\r?\n/);
    expect(header).toContain('Points,Max points');
    expect(row).toMatch(/,40,yes,.*make\/b \(4\).*,6,15,/);
  });

  it('that a file only claims are contradicted by the replay', () => {
    const grade = { points: 15, maxPoints: 15, earned: ['make/a', 'make/b', 'ask/one'] };
    const mark = markOfFile({ ...file, result: { ...file.result, grade } } as SessionFile);
    expect(mark.score.points).toBe(6);
    expect(statusOfRow({ file: '', mark })).toBe('contradicted');
  });

  it('decide which result is better before solved steps do', () => {
    const partial = { reached: [], grade: { points: 4 } };
    expect(compareScores(partial, { reached: ['a'], grade: { points: 3 } })).toBeGreaterThan(0);
    expect(compareScores(partial, undefined)).toBeGreaterThan(0);
  });
});

it.each(['63f09cf5', '681b9d90'])('an assignment of %s keeps its mark', (release) => {
  const read = (name: string): string =>
    readFileSync(`tests/sessions/${release}/formats/assignment.${name}.json`, 'utf8');
  const mark = markOf(JSON.parse(read('result')), lessonOfPack(read('pack')));
  expect(mark).toMatchObject({ solved: 1, score: { points: 1, maxPoints: 1 }, missed: [] });
});

describe('a graded assignment from a session', { timeout: 240_000 }, () => {
  let pack = '';

  beforeAll(() => {
    const world = { world: 'nodes-1', seed: 7 };
    const player = new Player({ ...world, epoch: 0, sink: () => undefined });
    player.command('console', 'kubectl create deployment web --image=nginx:1.27 --replicas=2');
    player.advance(20_000);
    player.command('console', 'kubectl get pods -o name > pods.txt');
    player.command('console', 'kubectl get namespaces -o name > ~/spaces.txt');
    const { inputs, world: played } = player;
    const session: SessionFile = {
      ...{ format: 'kubarium-session', version: 1, ...world },
      ...{ epoch: 0, inputs, until: played.now },
    };
    const actions = listActions(session);
    const steps = [actions.slice(0, 1), actions.slice(1)].map((solution, i) => ({
      ...{ solution, task: 'Do it.', hints: [] },
      goals: proposeGoals(session, solution[0].at, i === 0 ? actions[1].at : undefined)
        .filter(({ isOptional }) => !isOptional)
        .map(({ goal, sentence }) => ({ goal, sentence: sentence.en, points: 2 })),
    }));
    const options = ['etcd', 'kubelet'].map((text, i) => ({ text, isRight: i === 0 }));
    const { problems, lesson } = checkAssignment({
      ...{ ...world, language: 'en', title: 'Web', isGraded: true, start: [], steps },
      questions: [
        { text: 'Which stores it?', points: 1, options },
        { text: 'Which network?', points: 7, answer: 'Flannel', options: [] },
      ],
    });
    expect(problems).toEqual([]);
    pack = lesson?.pack ?? '';
  }, 240_000);

  it("has an id that vouches for the learners' files", () => {
    const { files, lessons } = JSON.parse(pack);
    const carried = carriedPack(JSON.stringify({ assignment: files }), lessons[0]);
    expect(JSON.parse(carried)).toEqual(JSON.parse(pack));
  });

  it('has neither commands nor answers in its pack', () => {
    expect(pack).toContain('pods.txt');
    expect(pack).not.toMatch(/kubectl|kube-public|flannel|answer: option/i);
  });

  it("accepts the learner's own Pod names in any layout, and no other list", () => {
    const learner = start(lessonOfPack(pack), 'task');
    const unmetAfter = (command: string): string[] => {
      learner.click(command);
      learner.wait(20_000);
      return learner.view.goals.flatMap(({ id, isMet }) => (isMet ? [] : id));
    };
    const manifest = 'kubectl create deploy web --image=nginx:1.27 --replicas=2 --port=80';
    expect(unmetAfter(manifest)).toEqual([]);
    learner.begin('task-2');
    expect(unmetAfter('kubectl get pods -A -o name > pods.txt; echo default > spaces.txt')).toEqual(
      ['file-pods-txt', 'file-spaces-txt'],
    );
    const names = "-o jsonpath='{.items[*].metadata.name}'";
    expect(
      unmetAfter(`kubectl get po ${names} > pods.txt; kubectl get ns ${names} > spaces.txt`),
    ).toEqual([]);
    learner.begin('answers');
    const before = learner.view.grade?.points ?? 0;
    learner.act([{ place: { file: '', line: 1 }, tell: 'question-2', answer: ' flannel ' }]);
    expect(learner.view.grade?.points).toBe(before + 7);
  });
});
