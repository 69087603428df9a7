/** The turns together cover `npm run test:release`. The samples, and GitHub's jobs, cover the full run. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { listResults } from '../tools/sessions/solved-results.ts';
import { checkedEntries } from '../tools/testing/checked-entries.ts';
import { fullParts } from '../tools/testing/parts.mjs';
import type { Step } from '../tools/testing/run-steps.mjs';
import { sampleCount, selectTests } from '../tools/testing/selection.mjs';
import { shareOf, whole } from '../tools/testing/shares.mjs';
import { slowChecks } from '../tools/testing/slow-checks.mjs';
import { chooseTurn, turns } from '../tools/testing/turns.mjs';

afterEach(() => vi.unstubAllEnvs());

const numbers = Array.from({ length: 100 }, (_, index) => index);

/** Lists what a step checks. A test runner is taken to have 100 tests. */
function workOf({ args, env = {} }: Step): string[] {
  if (args.includes('check')) {
    const named = args.slice(args.indexOf('check') + 1);
    const all = args.includes('lesson') ? checkedEntries : listResults();
    // tests/lessons/lessons-tests.ts runs all gates of the exams.
    return named.length > 0 ? named : all.filter((id) => !id.startsWith('exams/'));
  }
  const { TEST_SHARE, PLAYWRIGHT_JSON_OUTPUT_NAME: _report, ...settings } = env;
  vi.stubEnv('TEST_SHARE', TEST_SHARE ?? /--shard=(\S+)/.exec(args.join(' '))?.[1]);
  const command = args.filter((word) => !/^--(shard|outputFile)/.test(word)).join(' ');
  return shareOf(numbers).map((test) => `${JSON.stringify(settings)} ${command} ${test}`);
}

it('the turns run every slow check exactly once', async () => {
  const inTurns = await Promise.all(turns.map(({ steps }) => steps()));
  const inRelease = await Promise.all(slowChecks.map(({ steps }) => steps(whole)));
  expect(inTurns).not.toContainEqual([]);
  expect(inTurns.flat().flatMap(workOf).toSorted()).toEqual(
    inRelease.flat().flatMap(workOf).toSorted(),
  );
});

it('the two halves of a test file have all its tests', async () => {
  const steps = await slowChecks.find(({ name }) => name === 'saves').steps(whole);
  expect(new Set(steps.flatMap(workOf)).size).toBe(numbers.length);
});

it('every turn has commits that select it, and a copy without git has the first', () => {
  const commits = turns.map((_, index) => (0xabc_def0 + index).toString(16));
  expect(new Set(commits.map((commit) => chooseTurn(commit))).size).toBe(turns.length);
  expect(chooseTurn('')).toBe(turns[0]);
});

it('a name selects a turn, and a wrong name or share is refused', () => {
  expect(chooseTurn('abcdef0', 'chaos-2').name).toBe('chaos-2');
  expect(() => chooseTurn('abcdef0', 'chaos-0')).toThrow(/Unknown TURN "chaos-0".* chaos-1,/);
  vi.stubEnv('TEST_SHARE', '3/2');
  expect(() => shareOf(numbers)).toThrow('TEST_SHARE must be like 2/5, not "3/2".');
});

const workOfPart = (part, commit, env) => fullParts[part](selectTests(commit, env)).flatMap(workOf);

it.each(['page', 'lessons'])('the samples of several commits cover the part %s', (part) => {
  const all = workOfPart(part, 'abcdef0', {});
  const samples = Array.from({ length: sampleCount }, (_, index) =>
    workOfPart(part, `abcdef${index}`, { SAMPLE: 'commit' }),
  );
  expect(samples[0].length).toBeLessThan(all.length);
  expect(new Set(samples.flat())).toEqual(new Set(all));
});

it('a sample has all tests of stored work', () => {
  const work = ['page', 'simulation'].flatMap((part) => workOfPart(part, '', { SAMPLE: '2' }));
  for (const project of ['stored-work', 'slow'])
    expect(work.filter((test) => test.includes(`--project=${project} `))).toHaveLength(100);
});

it.each(['0', '4', '1.5', '2/3', 'all'])('SAMPLE=%s is refused', (SAMPLE) => {
  expect(() => selectTests('abcdef0', { SAMPLE })).toThrow(`from 1 to 3, not "${SAMPLE}".`);
});

it("GitHub's workflow has a job for npm test, and one for each part of the full run", () => {
  const { jobs } = parse(readFileSync('.github/workflows/test.yml', 'utf8'));
  expect(jobs.test.steps.at(-1).run).toBe('npm test');
  expect(jobs.full.strategy.matrix.part).toEqual(Object.keys(fullParts));
});
