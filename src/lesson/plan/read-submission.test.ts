import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseExamFile } from '../exam/read-exam-file.ts';
import { parseSubmission } from './read-submission.ts';
import { maxSubmissionBytes, maxSubmittedWork } from './submission.ts';

const stored = (name) =>
  JSON.parse(readFileSync(`tests/sessions/681b9d90/formats/${name}.json`, 'utf8'));
const result = stored('scale-web.result');
const exam = stored('practice-set.exam');

const textOf = (changes = {}) =>
  JSON.stringify({
    format: 'kubarium-submission',
    version: 1,
    plan: { id: 'abc', revision: 2, title: 'Term' },
    name: 'Ada',
    learnerId: '007',
    at: '2027-03-01T09:30:00.000Z',
    work: [result, exam],
    ...changes,
  });

it('splits a submission into the files that it was made of', () => {
  const { work, ...sender } = parseSubmission(textOf());
  expect(sender).toMatchObject({ name: 'Ada', learnerId: '007', plan: { revision: 2 } });
  expect(work).toMatchObject([
    { kind: 'result', lesson: 'scale-web' },
    { kind: 'exam', lesson: exam.exam, seed: exam.seed, attempt: { number: 1, count: 1 } },
  ]);
  expect(JSON.parse(work[0].text)).toEqual(result);
  expect(parseExamFile(work[1].text)).toEqual(parseExamFile(JSON.stringify(exam)));
});

it('numbers an attempt among those with its exam and seed', () => {
  const attempts = [
    { exam: exam.exam, seed: exam.seed, at: '2099-01-01T00:00:00Z' },
    { exam: exam.exam, seed: exam.seed, at: '2001-01-01T00:00:00Z' },
    { exam: exam.exam, seed: exam.seed + 1, at: '2001-01-02T00:00:00Z' },
  ];
  expect(parseSubmission(textOf({ attempts })).work[1].attempt).toEqual({ number: 2, count: 3 });
});

it('keeps the other results if one is damaged', () => {
  const damaged = [{ ...result, seed: 'x' }, { ...exam, at: 3 }, null];
  const { work } = parseSubmission(textOf({ work: [...damaged, result] }));
  expect(work.map(({ lesson, problem }) => [lesson, problem?.detail])).toEqual([
    ['scale-web', '"seed" must be a number'],
    [exam.exam, '"at" must be a date and time'],
    ['', 'not a JSON object'],
    ['scale-web', undefined],
  ]);
});

it.each([
  [textOf().slice(0, 900), 'damaged', 'invalid JSON'],
  [textOf({ version: 2 }), 'other-version', 'newer version'],
  [textOf({ plan: null }), 'damaged', '"plan"'],
  [textOf({ attempts: [{}] }), 'damaged', '"attempts"'],
  [textOf({ work: Array(maxSubmittedWork + 1).fill(0) }), 'too-large', '1000 results'],
  [textOf({ name: 'a'.repeat(maxSubmissionBytes) }), 'too-large', '32 MB'],
])('names the reason for refusing file %#', (text, error, detail) => {
  expect(parseSubmission(text)).toEqual({ error, detail: expect.stringContaining(detail) });
});

it('ignores other files', () => {
  expect(parseSubmission(JSON.stringify(result))).toBeUndefined();
});
