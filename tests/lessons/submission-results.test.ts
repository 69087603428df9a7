/** Submissions of a course plan, and results that carry their assignment, in `lesson results`. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { printedResults } from './printed-results.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubarium-submission-'));
afterAll(() => rmSync(folder, { recursive: true }));

const stored = (name) =>
  JSON.parse(readFileSync(`tests/sessions/681b9d90/formats/${name}`, 'utf8'));
const submission = (work) => ({
  format: 'kubarium-submission',
  version: 1,
  plan: { id: 'term', revision: 1, title: 'Term' },
  name: 'Ada',
  at: '2027-03-01T09:30:00.000Z',
  work,
});

it('gives each result a row, and verifies those beside a damaged one', async () => {
  const files = {
    'pack.json': stored('assignment.pack.json'),
    'ada.json': submission([{ lesson: { id: 'rbac' } }, stored('assignment.result.json')]),
    'empty.json': submission([]),
    'newer.json': { ...submission([]), version: 2 },
  };
  const { code, csv, errors } = await printedResults(folder, files);
  expect(code).toBe(1);
  expect(csv[2]).toMatch(/"assignment-eaa907b1595b",1,1,100,"yes".*"ada.json#assignment-eaa/);
  expect(errors.slice(2, 5)).toEqual([
    expect.stringContaining('ada.json#rbac'),
    'empty.json is a submission without results',
    expect.stringContaining('newer version'),
  ]);
});

it('needs no pack for a result that carries its assignment', async () => {
  const { files: assignment } = stored('assignment.pack.json');
  const files = { 'ada.json': { assignment, ...stored('assignment.result.json') } };
  const { code, csv } = await printedResults(folder, files);
  expect([code, csv[1]]).toEqual([0, expect.stringContaining('1,1,100,"yes"')]);
});
