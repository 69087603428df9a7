/** Visitors in lessons: the format, the counts, the missed goals, and what a learner may change. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeFinding } from '../../src/app/locales/describe-finding.ts';
import { describeMessage } from '../../src/app/locales/describe-message.ts';
import { messages as en } from '../../src/app/locales/en/help-texts.ts';
import { messages as zh } from '../../src/app/locales/zh/help-texts.ts';
import { draftStep } from '../../src/cli/lesson/author/record.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { checkExpressions } from '../../src/lesson/check/expressions.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { examine } from '../../src/lesson/goals/finding/examine.ts';
import type { Finding } from '../../src/lesson/goals/finding/finding.ts';
import { PartCompiler } from '../../src/lesson/goals/finding/frame.ts';
import { visitorLimitsIn } from '../../src/lesson/goals/finding/visitor-conditions.ts';
import { noVisitors } from '../../src/lesson/goals/visitors/visitor-count.ts';
import type { LessonView } from '../../src/lesson/lesson.ts';
import { plainText } from '../../src/lesson/plain-text.ts';
import { Problems } from '../../src/lesson/read/problems.ts';
import {
  type LessonSource,
  type ParseResult,
  readLesson,
} from '../../src/lesson/read/read-lesson.ts';
import type { VisitorsInput } from '../../src/lib/traffic/visitors.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

function readChanged(old = '', by = ''): ParseResult<LessonSource> {
  const read = (path: string): Uint8Array | undefined =>
    /^steady-site\/(lesson\.yaml|en\.md)$/.test(path)
      ? bytesOf(readFileSync(`tests/fixtures/visitors/${path}`, 'utf8').replace(old, by))
      : undefined;
  return readLesson(read, 'steady-site');
}

const { lesson, proofs } = readChanged().value as LessonSource;
const visitors = (name: string, rate: number): VisitorsInput => ({
  type: 'visitors',
  to: { kind: 'Service', namespace: 'default', name },
  rate,
});

it.each([
  ['rate: 4', 'rate: 101', 'rate must be at most 100 requests a second'],
  ['rate: 4', 'rate: -1', 'rate must be a whole number'],
  ['to: svc/web', 'to: deploy/web', 'write svc/NAME or ingress/NAME'],
  ['to: svc/web', 'to: svc/web.shop', 'write the namespace under "namespace"'],
  ['rate: 4', 'paths: [cart]', 'each path must start with /'],
  ['rate: 5', 'rates: 5', 'unknown field "rates"'],
  ['svc/web, rate: 5', 'svc/api, rate: 99', '103 requests a second together'],
  ['visitors.failed', 'visitors.recent.faild', 'unknown field "faild"'],
  ['"web" in svc', 'visitors.served > 0', 'start them under `run`'],
  ['spike: [', 'spike: [{visitors: svc/web}, ', 'a learner cannot change visitors here'],
])('reports the change of "%s" to "%s" to the author', (old, by, message) => {
  const { value, problems } = readChanged(old, by);
  const checked = new Problems();
  if (value) checkExpressions(value, checked);
  expect([...problems, ...checked.found][0]?.cause).toContain(message);
});

it.each([
  ['visitors.failed == 0 && size(pods) > 1', 1],
  ['visitors.failed < 5 && visitors.slowestMs <= 200', 2],
  ['visitors.failed == 0 || size(pods) > 1', 0],
  ['visitors.failed > 0 && visitors.meanMs < 50', 0],
  ['visitors.failed * 100 < visitors.total', 0],
  ['visitors.recent.failed == 0 && visitors.sinceRollout.failed == 0', 0],
])('%s has %i limits that fail permanently', (expression, count) => {
  expect(visitorLimitsIn(expression)).toHaveLength(count);
});

it.each([
  [
    'visitors.sinceRollout.served > 500 && visitors.sinceRollout.failed == 0',
    '12 of 340 requests failed since the rollout began. The count starts again with the next rollout.',
    '本次更新开始以来，340 个请求中有 12 个失败。下一次更新时会重新计数。',
  ],
  [
    '!(visitors.recent.meanMs > 50)',
    '12 of 340 requests failed in the last 10 seconds. An answer took 80 ms on average; the goal needs at most 50.',
    '最近 10 秒内，340 个请求中有 12 个失败。平均响应时间为 80 毫秒，目标要求不超过 50 毫秒。',
  ],
  [
    'visitors.recent.versions["nginx:1.31"] > 0',
    '12 of 340 requests failed in the last 10 seconds. The answers came from `nginx:1.30` (328).',
    '最近 10 秒内，340 个请求中有 12 个失败。响应来自 `nginx:1.30` (328)。',
  ],
  ['visitors.served > 0', 'No request has ended in this step.', '在这一步中，还没有请求结束。'],
])('a missed %s says what visitors got', (expression, ...texts) => {
  const count = {
    served: 328n,
    failed: 12n,
    total: 340n,
    meanMs: 80n,
    versions: { 'nginx:1.30': 328n },
  };
  const value = { ...noVisitors, recent: count, sinceRollout: count };
  const finding = examine(expression, new PartCompiler(), () => value) as Finding;
  expect([en, zh].map(({ findings }) => describeFinding(finding, findings))).toEqual(texts);
});

it('counts only the requests and rollouts of the visited Service', () => {
  const goal = { id: 'failed', cel: 'visitors.sinceRollout.failed > 0' };
  const steps = [{ id: 'count', goals: [goal, { id: 'open', cel: 'false' }], hints: [] }];
  const learner = new Learner({ ...lesson, steps });
  const hasFailuresAfter = (command: string): boolean => {
    learner.click(command);
    learner.wait(4_000);
    return learner.view.goals.some(({ isMet }) => isMet);
  };
  learner.setUp();
  learner.begin('count');
  learner.enter(visitors('missing', 2), 1);
  expect(hasFailuresAfter('kubectl create deploy other --image=nginx:1.30')).toBe(false);
  expect(hasFailuresAfter('kubectl set selector svc web app=none')).toBe(true);
  expect(hasFailuresAfter('kubectl set selector svc web app=web')).toBe(true);
  expect(hasFailuresAfter('kubectl rollout restart deploy other')).toBe(true);
  expect(hasFailuresAfter('kubectl scale deploy web --replicas=2')).toBe(true);
  expect(hasFailuresAfter('kubectl set image deploy web nginx=nginx:0')).toBe(false);
});

describe('in the director', () => {
  const viewOf = ({ updates }: DirectorHarness): LessonView =>
    updates.findLast((update) => update.lesson !== undefined)?.lesson as LessonView;
  const inputsOf = async ({ director }: DirectorHarness): Promise<VisitorsInput[]> =>
    (await director.export(true)).inputs
      .map(({ input }) => input)
      .filter((input) => input.type === 'visitors');

  it("keeps the lesson's visitors through changes, a restart, a working cluster and a reload", async () => {
    const harness = new DirectorHarness();
    const { director } = harness;
    await director.open({ lesson });
    await director.setPace(10);
    await harness.pass(32);
    for (const input of [visitors('web', 0), visitors('web', 1), visitors('other', 96)])
      await director.act(input);
    await harness.playTo(harness.now + 4_000);
    expect(await inputsOf(harness)).toEqual([visitors('web', 4), visitors('web', 5)]);
    expect(harness.playback.canUndo).toBe(false);

    await director.act({ type: 'line', terminal: 'console', text: 'kubectl delete svc web' });
    await harness.playTo(harness.now + 5_000);
    const text = { task: [], goals: {}, fails: {}, numbers: [] };
    const message = await director.help({
      terminal: 'console',
      text,
      revealed: [],
      askedAt: 'now',
    });
    expect(plainText(describeMessage(message, en)[0].text)).toMatch(
      /[3-7] of \d+ requests failed in this step/,
    );
    expect(message.action).toEqual({ do: 'restart' });

    await director.restartStep();
    expect(await inputsOf(harness)).toEqual([visitors('web', 4)]);
    await director.move({ do: 'begin', step: 'spike' });
    const request = { solutions: Object.values(proofs.solutions), waits: proofs.waits };
    expect(await director.restoreStep(request)).toMatchObject({ is: 'ready' });
    await director.act(visitors('other', 0));
    await director.act({
      type: 'line',
      terminal: 'console',
      text: 'kubectl scale deploy web --replicas=3',
    });
    await harness.pass(32);
    await harness.playTo(harness.now + 12_000);
    expect(viewOf(harness).goals).toEqual([{ id: 'busy', isMet: true }]);

    const session = await director.export();
    expect(draftStep(session)).toMatch(
      /new-step:\s+- visitors: svc\/other\s+rate: 0\s+- kubectl scale.*\n$/,
    );
    const again = new DirectorHarness();
    await again.director.open({ lesson, session });
    await again.pass(32);
    expect(viewOf(again)).toEqual(viewOf(harness));
  });
});
