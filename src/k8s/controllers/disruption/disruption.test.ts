/** Follows the cases of pkg/controller/disruption/disruption_test.go. */
import { describe, expect, it } from 'vitest';
import type { ApiObject } from '../../../api/object.ts';
import type { PodDisruptionBudget } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { FixedView } from '../../client/index.ts';
import { disruptionController } from './disruption.ts';

const nowMs = 1_750_000_000_000;
const secondsAgo = (seconds: number) => formatTime(nowMs - seconds * 1000);
const meta = (name: string, more: object = {}) => ({
  name,
  namespace: 'default',
  uid: `uid-${name}`,
  creationTimestamp: secondsAgo(999),
  generation: 1,
  ...more,
});
const owned = (kind: string, name: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: `uid-${name}`, controller: true }],
});
const set = (kind: string, name: string, replicas: number, more: object = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: meta(name, more),
  spec: { replicas },
});
const labels = { app: 'web' };
const pod = (name: string, more: object = {}, isReady = true, conditions: object[] = []) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: meta(name, { labels, ...more }),
  spec: { containers: [] },
  status: {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }, ...conditions],
  },
});
const budget = (spec: object, status: object = {}) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: meta('pdb'),
  spec: { selector: { matchLabels: labels }, ...spec },
  status: {
    disruptionsAllowed: 0,
    currentHealthy: 0,
    desiredHealthy: 0,
    expectedPods: 0,
    ...status,
  },
});

function reconcileBudget(objects: readonly object[], key = 'default/pdb') {
  const outcome = disruptionController.reconcile(
    new FixedView(objects as readonly ApiObject[], nowMs),
    key,
  );
  const body = outcome.writes[0]?.body as PodDisruptionBudget | undefined;
  return { outcome, status: body?.status, events: outcome.events?.map(({ draft }) => draft) };
}

const counts = ({ status }: ReturnType<typeof reconcileBudget>) => [
  status?.expectedPods,
  status?.desiredHealthy,
  status?.currentHealthy,
  status?.disruptionsAllowed,
];

/** Three Pods of a Deployment of four. */
const deployment = [
  set('Deployment', 'web', 4),
  set('ReplicaSet', 'web-1', 3, owned('Deployment', 'web')),
  ...['a', 'b', 'c'].map((name) => pod(name, owned('ReplicaSet', 'web-1'))),
];

describe('a PodDisruptionBudget', () => {
  it.each([
    ['of no Pods', { minAvailable: 3 }, [], [0, 3, 0, 0]],
    ['with a number', { minAvailable: 2 }, deployment, [3, 2, 3, 1]],
    ['with a percentage', { minAvailable: '50%' }, deployment, [4, 2, 3, 1]],
    ['with a percentage, rounded up', { minAvailable: '28%' }, deployment, [4, 2, 3, 1]],
    ['with maxUnavailable', { maxUnavailable: 1 }, deployment, [4, 3, 3, 0]],
    ['with maxUnavailable as a percentage', { maxUnavailable: '30%' }, deployment, [4, 2, 3, 1]],
    ['with maxUnavailable above the scale', { maxUnavailable: 9 }, deployment, [4, 0, 3, 3]],
    ['of a bare Pod', { minAvailable: 1 }, [pod('a')], [1, 1, 1, 0]],
    ['of a bare Pod, with a percentage', { minAvailable: '50%' }, [pod('a')], [0, 0, 1, 0]],
    [
      'of unready and terminating Pods',
      { minAvailable: 1 },
      [pod('a'), pod('b', {}, false), pod('c', { deletionTimestamp: secondsAgo(1) })],
      [3, 1, 1, 0],
    ],
    [
      'of a StatefulSet',
      { maxUnavailable: 1 },
      [set('StatefulSet', 'db', 2), pod('db-0', owned('StatefulSet', 'db'))],
      [2, 1, 1, 0],
    ],
  ])('%s', (_, spec, objects, expected) => {
    expect(counts(reconcileBudget([budget(spec), ...objects]))).toEqual(expected);
  });

  it('sets the DisruptionAllowed condition, and does not rewrite an unchanged status', () => {
    const { status } = reconcileBudget([budget({ minAvailable: 2 }), ...deployment]);
    expect(status?.conditions).toEqual([
      {
        type: 'DisruptionAllowed',
        status: 'True',
        reason: 'SufficientPods',
        message: '',
        observedGeneration: 1,
        lastTransitionTime: secondsAgo(0),
      },
    ]);
    expect(
      reconcileBudget([budget({ minAvailable: 2 }, status), ...deployment]).outcome.writes,
    ).toEqual([]);
  });

  it('records a NoPods Event if no Pod matches', () => {
    expect(reconcileBudget([budget({ minAvailable: 1 })]).events).toEqual([
      { type: 'Normal', reason: 'NoPods', message: 'No matching pods found' },
    ]);
  });

  it('allows no disruption if the expected number of Pods is unknown', () => {
    const objects = [
      budget({ maxUnavailable: 1 }, { disruptionsAllowed: 2 }),
      pod('a', owned('Job', 'j')),
    ];
    const { status, events } = reconcileBudget(objects);
    const message = 'jobs.batch does not implement the scale subresource';
    expect(status).toMatchObject({
      disruptionsAllowed: 0,
      conditions: [{ status: 'False', reason: 'SyncFailed', message }],
    });
    expect(events).toEqual([
      {
        type: 'Warning',
        reason: 'CalculateExpectedPodCountFailed',
        message: `Failed to calculate the number of expected pods: ${message}`,
      },
    ]);
  });

  it('counts a Pod that is about to be evicted as gone, for two minutes', () => {
    const disrupted = (seconds: number) => ({ disruptedPods: { a: secondsAgo(seconds) } });
    const soon = reconcileBudget([budget({ minAvailable: 1 }, disrupted(60)), pod('a'), pod('b')]);
    expect(counts(soon)).toEqual([2, 1, 1, 0]);
    expect(soon.status?.disruptedPods).toEqual({ a: secondsAgo(60) });
    expect(soon.outcome.requeueAfterMs).toBe(60_001);
    const late = reconcileBudget([budget({ minAvailable: 1 }, disrupted(121)), pod('a'), pod('b')]);
    expect(counts(late)).toEqual([2, 1, 2, 1]);
    expect(late.status?.disruptedPods).toBeUndefined();
    expect(late.events?.map(({ reason }) => reason)).toEqual(['NotDeleted']);
  });
});

describe('a Pod with a DisruptionTarget condition', () => {
  const target = (seconds: number) => [
    {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'EvictionByEvictionAPI',
      lastTransitionTime: secondsAgo(seconds),
    },
  ];
  const keysOf = disruptionController.watches.Pod;

  it('has the condition reset after two minutes', () => {
    const stale = pod('a', {}, true, target(130));
    const [key = ''] = keysOf?.(stale as never, new FixedView([])) ?? [];
    expect(reconcileBudget([stale], key).outcome.writes[0]).toMatchObject({
      verb: 'patch',
      key: 'default/a',
      subresource: 'status',
      body: { status: { conditions: [{ type: 'DisruptionTarget', status: 'False' }] } },
    });
    const young = pod('a', {}, true, target(20));
    expect(reconcileBudget([young], key).outcome).toEqual({ writes: [], requeueAfterMs: 100_000 });
  });

  it('keeps the condition while it is terminating', () => {
    const going = pod('a', { deletionTimestamp: secondsAgo(1) }, true, target(200));
    expect(keysOf?.(going as never, new FixedView([]))).toEqual([]);
  });
});
