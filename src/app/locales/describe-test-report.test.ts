import { expect, test } from 'vitest';
import type { Finding, TestReport } from '../../lib/experiments/report.ts';
import { describeTestFinding, describeTestReport } from './describe-test-report.ts';
import { messages as en } from './en/test-report.ts';
import { messages as zh } from './zh/test-report.ts';

const cart = { kind: 'Deployment', namespace: 'shop', name: 'cart' };
const experiment = { kind: 'delete-pod', target: 'cart' } as const;

const finding: Finding = {
  id: 'single-replica-shop-cart',
  weakness: 'single-replica',
  workload: cart,
  detail: '',
  experiment,
  loss: {
    is: 'requests',
    failed: 61,
    sent: 130,
    durationMs: 6_100,
    isLasting: false,
    status: 503,
    path: ['web', 'cart'],
  },
  moment: { run: 0, at: 1 },
  alsoIn: [],
  premises: [
    { is: 'field', image: 'jane/cart', field: 'startTime', value: '5s', isDescribed: false },
  ],
};

const report: TestReport = {
  isFinished: true,
  progress: { step: 'remedy', done: 1 },
  workloads: [cart],
  leftOut: [],
  unvisited: [],
  entries: [],
  results: [{ experiment, sent: 130, failed: 0, findings: [] }],
  skipped: [],
  findings: [],
  unavoidable: [],
};

const describe = (change: Partial<Finding>, words = en) =>
  describeTestFinding({ ...finding, ...change }, report, words);

test('a finding says what visitors saw, and which guess it rests on', () => {
  expect(describe({})).toMatchObject({
    title: 'Deployment `cart` has only one replica',
    loss: 'When a Pod of `cart` was deleted, 61 of 130 requests failed within 6 seconds. The first of them got the HTTP error 503. Its path was `web` → `cart`.',
    premises: [{ text: '`jane/cart` needs `5s` to start. That is a guess.', field: 'startTime' }],
  });
  expect(describe({}, zh).loss).toMatch(/`cart`.+130.+61.+6.+503.+`web` → `cart`/);
});

test('only a remedy that has passed is described', () => {
  const remedy = { diffs: [], commands: [], passed: { run: 1, at: 1, sent: 140 } };
  expect(describe({ remedy }).remedy).toMatch(/^Run a second replica.+passed, with 140 requests/);
  expect(describe({ noRemedy: 'failed' }).remedy).toBe(en.noRemedy.failed);
  expect(describe({}).remedy).toBe(en.remedyPending);
});

test.each([
  ['blocking-budget', 'drain', 'a, b', 'The drain of `a` and `b` had not finished after 3 minutes'],
  ['node-storage', 'drain', 'a', 'no replacement was ready'],
  ['liveness-probe', 'rollout', 'cart', 'The rollout of `cart` had not finished'],
  ['autoscaler-stuck', 'load', '', 'the autoscaler had added no Pod'],
] as const)('a blocked %s names what was waited for', (weakness, kind, target, text) => {
  const loss = { is: 'blocked', waitedMs: 180_000 } as const;
  expect(describe({ weakness, loss, experiment: { kind, target } }).loss).toContain(text);
});

test('a workload’s namespace is named if the application has several', () => {
  const workloads = [cart, { ...cart, namespace: 'blog' }];
  expect(describeTestFinding(finding, { ...report, workloads }, en).title).toContain(
    '`cart` (namespace `shop`)',
  );
});

test('the summary calls an application clean only if all of it was tested', () => {
  const summaryOf = (change: Partial<TestReport>) =>
    describeTestReport({ ...report, ...change }, en).summary;
  expect(summaryOf({})).toBe('No finding in 1 experiment.');
  expect(summaryOf({ isFinished: false })).toBe('No finding so far.');
  expect(summaryOf({ leftOut: [{ object: cart, message: '' }] })).toBe(en.summary.partial);
  expect(summaryOf({ results: [] })).toBe(en.summary.untested);
});
