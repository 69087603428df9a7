/** Stored exams keep their questions, tasks and marks when a later release changes the exams. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { Subjects } from '../../src/cli/lesson-results/subjects.ts';
import { parseExamFile } from '../../src/lesson/exam/read-exam-file.ts';
import { createMarker } from '../../src/worker/sessions/marker.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { checkExam } from '../../src/lesson/exam/check/check-exam.ts';
import { examMarkOf } from '../../src/lesson/exam/exam-mark.ts';
import { verifyPaper } from '../../src/lesson/exam/blueprint.ts';
import { paperOf, rulesOf } from '../../src/lesson/exam/paper.ts';
import { readExam, readExamSource, valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { markStatusOf, needsAttention } from '../../src/lesson/results/comparison.ts';
import { currentRelease } from '../../src/lib/release.ts';
import { optionDigests, optionsFile } from './question-options.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium-exam-releases-'));
afterAll(() => rmSync(root, { recursive: true }));

const linesOf = (file) => readFileSync(file, 'utf8').trim().split('\n');
function edit(folder, path, change) {
  const file = join(folder, 'practice', path);
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

/** Copies the exams, adds questions to the start and the end of each file, and replaces a task. */
function nextRelease(from, name, replaced) {
  const folder = join(root, name);
  for (const part of ['practice', 'released'])
    cpSync(join(from, part), join(folder, part), { recursive: true });
  const text = { en: 'Text', zh: 'Text' };
  const fields = {
    lesson: 'helm',
    text,
    right: text,
    wrong: [text, text, text],
    explanation: text,
  };
  const question = (id) =>
    `- ${JSON.stringify({ id, ...fields, link: 'https://kubernetes.io' })}\n`;
  for (const [i, file] of readdirSync(join(folder, 'practice/questions')).entries())
    edit(
      folder,
      `questions/${file}`,
      (old) => question(`${name}-a${i}`) + old + question(`${name}-b${i}`),
    );
  const taskFile = (id) => join(folder, `practice/tasks/${id}.yaml`);
  cpSync(taskFile(replaced), taskFile(name));
  edit(folder, 'exams/ckad-1.yaml', (old) => old.replace(replaced, name));
  return folder;
}

const next = nextRelease('lessons', 'next', 'build-and-save-image');
const last = nextRelease(next, 'last', 'next');
edit(last, 'exams/ckad-1.yaml', (old) => `${old}  - dedicate-a-node\n`);
edit(last, 'exams/kcna.yaml', (old) => old.replace('pass: 75', 'pass: 80'));
const retired = 'kubelet-watches-api-server';
edit(last, 'questions/K1.1.yaml', (old) => old.replace(retired, '$&\n  retired: true'));

const open = (folder, id, stored?) => valueOf(readExam(readerOf(folder), id, 42, stored));
const oldResults = linesOf('tests/fixtures/kcna-results-0.1.0.jsonl').map((line) =>
  parseExamFile(line),
);

describe('after questions and tasks were added, replaced and retired', () => {
  it.each(oldResults)('a KCNA pass of release 0.1.0 with seed $seed is still one', (file) => {
    const exam = new Subjects([last]).exam(file);
    expect(paperOf(exam).questions).toEqual(Object.keys(file.answers));
    expect(examMarkOf(file, exam)).toMatchObject({ points: 46, maxPoints: 60, isPassed: true });
    expect(rulesOf(file, exam).pass).toBe(75);
  });

  it.each([
    ['kcna', 4, 60],
    ['ckad-1', 18, 100],
  ])('the %s result of 63f09cf5 has %i of %i points', (id, points, maxPoints) => {
    const file = parseExamFile(
      readFileSync(`tests/sessions/63f09cf5/formats/${id}.exam.json`, 'utf8'),
    );
    const exam = new Subjects([last]).exam(file);
    expect(
      createMarker(descriptions).verify('', JSON.stringify(file), { exam }).exam,
    ).toMatchObject({
      points,
      maxPoints,
      comparison: { stored: points, differences: [], paperVerdict: 'confirmed' },
    });
  });

  it.each(['kcna', 'ckad-1'])('a %s paper of a release that nobody recorded is kept', (id) => {
    const paper = paperOf(open(next, id));
    expect(paperOf(open(last, id))).not.toEqual(paper);
    const exam = open(last, id, { paper });
    expect(paperOf(exam)).toEqual(paper);
    expect(exam.paperVerdict).toBe('unconfirmed');
  });

  it('a running attempt keeps its paper', () => {
    const paper = { ...paperOf(open(next, 'kcna')), pass: 70, minutes: 100 };
    expect(paperOf(open(last, 'kcna', { paper, isRunning: true }))).toEqual(paper);
    expect(paperOf(open(last, 'kcna', { isRunning: true })).questions).toContain(retired);
  });

  it('a new attempt has no retired question', () => {
    expect(paperOf(open(last, 'kcna')).questions).not.toContain(retired);
  });
});

const kcna = valueOf(readExamSource(readerOf('lessons'), 'kcna', 42));

describe('an edited paper', () => {
  const papers = {
    kcna: paperOf(open('lessons', 'kcna')),
    'ckad-1': paperOf(open('lessons', 'ckad-1')),
  };
  const { questions } = papers.kcna;
  const { tasks } = papers['ckad-1'];
  const markWith = (exam, change) => {
    const file = {
      ...oldResults[2],
      exam,
      release: currentRelease,
      paper: { ...papers[exam], ...change },
    };
    return examMarkOf(file, new Subjects(['lessons']).exam(file));
  };

  it.each([
    ['fewer questions', 'kcna', { questions: questions.slice(0, 46) }],
    ['a repeated question', 'kcna', { questions: questions.with(59, questions[0]) }],
    ['a lower pass mark', 'kcna', { pass: 10 }],
    ['fewer tasks', 'ckad-1', { tasks: tasks.slice(1) }],
    ['a repeated task', 'ckad-1', { tasks: [...tasks, tasks[0]] }],
    ['other points', 'ckad-1', { tasks: [{ ...tasks[0], points: 100 }] }],
  ])('with %s is replaced', (_, exam, change) => {
    expect(markWith(exam, change)).toMatchObject({
      maxPoints: exam === 'kcna' ? 60 : 100,
      comparison: { paperVerdict: 'rejected' },
    });
  });

  it('with any question swapped for another is not confirmed', () => {
    const others = kcna.bank.filter(({ id }) => !questions.includes(id));
    const verdicts = others.map(({ id }, i) =>
      verifyPaper({ ...papers.kcna, questions: questions.with(i % 60, id) }, 42, kcna),
    );
    expect(verdicts).not.toContain('confirmed');
    expect(verifyPaper(papers.kcna, 42, kcna)).toBe('confirmed');
  });

  it('is not verified if its file names an earlier release', () => {
    const file = {
      exam: 'ckad-1',
      seed: 42,
      release: '1.0.0',
      sessions: {},
      scores: {},
      answers: {},
    };
    const statuses = ['ckad-1', 'ckad-2'].map((id) => {
      const edited = { ...file, paper: paperOf(open('lessons', id)) };
      const { comparison } = examMarkOf(edited, new Subjects(['lessons']).exam(edited), {});
      return [comparison.paperVerdict, markStatusOf(comparison)];
    });
    expect(statuses).toEqual([
      ['confirmed', 'verified'],
      ['unconfirmed', 'unverified'],
    ]);
  });

  it("with another exam's tasks is reported", () => {
    expect(needsAttention(markWith('ckad-1', paperOf(open('lessons', 'ckad-2'))).comparison)).toBe(
      true,
    );
  });
});

describe('what was released', () => {
  it.each(readdirSync('lessons/practice/released'))('in %s still exists', (file) => {
    expect(checkExam(readerOf('lessons'), file.replace('.yaml', '')).problems).toEqual([]);
  });

  it('is reported if it is deleted', () => {
    const folder = nextRelease('lessons', 'broken', 'build-and-save-image');
    rmSync(join(folder, 'practice/tasks/build-and-save-image.yaml'));
    edit(folder, 'questions/K1.1.yaml', (old) => old.replace(retired, 'renamed'));
    const [own, builtIn] = [readerOf(folder), readerOf('lessons')];
    const read = (path) => (path.startsWith('practice/') ? own : builtIn)(path);
    expect(['kcna', 'ckad-1'].flatMap((id) => checkExam(read, id).problems)).toMatchObject([
      { cause: expect.stringContaining(`question "${retired}" is missing`) },
      { cause: expect.stringContaining('task "build-and-save-image" must keep its file') },
    ]);
  });

  it('keeps the order of its options, which may be reworded', () => {
    const moved = linesOf(optionsFile).filter((line) => {
      const [id, ...recorded] = line.split(' ');
      const question = kcna.bank.find((each) => each.id === id);
      return (
        !question ||
        optionDigests(question).some(
          (digest, i) => digest !== recorded[i] && recorded.includes(digest),
        )
      );
    });
    expect(moved).toEqual([]);
  });
});
