import { describe, expect, test } from 'vitest';
import type { AutoscalerReport } from '../../../api/autoscaler-report.ts';
import { type NodePool, poolZones } from '../../../api/node-pool.ts';
import type { ApiObject } from '../../../api/object.ts';
import { FixedView, formatReason } from '../../../k8s/client/index.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { readPool } from './pool-state.ts';
import { type Scan, scan } from './scan.ts';
import { templateNode } from './template-node.ts';

const start = Date.UTC(2026, 0, 5);
const zoneKey = 'topology.kubernetes.io/zone';
const annotated = (name: string, value: string) => ({
  annotations: { [`cluster-autoscaler.kubernetes.io/${name}`]: value },
});

/** `on` is a node, or nothing for an unschedulable Pod. */
function pod(
  name: string,
  cpu: string,
  more: { on?: string; spec?: object; metadata?: object } = {},
) {
  const owner = { kind: 'ReplicaSet', uid: name.replace(/-.*/, ''), controller: true };
  return {
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'x',
      uid: name,
      labels: { app: owner.uid },
      creationTimestamp: formatTime(start),
      ownerReferences: [owner],
      ...more.metadata,
    },
    spec: { nodeName: more.on, containers: [{ resources: { requests: { cpu } } }], ...more.spec },
    status: more.on ? {} : { conditions: [{ type: 'PodScheduled', reason: 'Unschedulable' }] },
  };
}

const budget = (namespace: string, disruptionsAllowed: number) => ({
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace },
  spec: { selector: { matchLabels: { app: 'web' } } },
  status: { disruptionsAllowed },
});

const daemonSet = (cpu: string) => ({
  kind: 'DaemonSet',
  metadata: { name: 'agent', namespace: 'x' },
  spec: {
    template: { metadata: {}, spec: { containers: [{ resources: { requests: { cpu } } }] } },
  },
});

const usesDisk = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const diskIn = (zone: string) => [
  {
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: 'data',
      namespace: 'x',
      annotations: { 'pv.kubernetes.io/bind-completed': 'yes' },
    },
    spec: { volumeName: 'disk' },
    status: { phase: 'Bound' },
  },
  {
    kind: 'PersistentVolume',
    metadata: { name: 'disk' },
    spec: {
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: zoneKey, operator: 'In', values: [zone] }] },
          ],
        },
      },
    },
  },
];

interface Setup {
  /** A node's name starts with its zone's letter. `:Creating`, `:Draining` or `:unready` may follow. */
  readonly nodes?: string;
  readonly objects?: readonly object[];
  readonly autoscaling?: object;
  readonly phase?: string;
  /** Changes of single Nodes. */
  readonly changes?: Readonly<Record<string, { metadata?: object; spec?: object }>>;
}

function scanAt(
  minutes: number,
  setup: Setup,
  last: AutoscalerReport = { nodes: [], pods: [] },
): Scan {
  const machines = (setup.nodes ?? 'a1 b1 c1').split(' ').map((word) => {
    const [name = '', state = 'Running'] = word.split(':');
    const phase = state === 'unready' ? 'Running' : state;
    return { name, zone: `zone-${name[0]}`, phase, since: formatTime(start), state };
  });
  const nodes = machines
    .filter(({ phase }) => phase !== 'Creating')
    .map(({ name, zone, state }) => {
      const { metadata, status } = templateNode(name, zone, 1);
      const isReady = state !== 'unready';
      return {
        kind: 'Node',
        metadata: { ...metadata, ...setup.changes?.[name]?.metadata },
        spec: { unschedulable: !isReady, ...setup.changes?.[name]?.spec },
        status: {
          ...status,
          conditions: [{ type: 'Ready', status: isReady ? 'True' : 'Unknown' }],
        },
      };
    });
  const sizes = poolZones.map((zone) => [
    zone,
    machines.filter((one) => one.zone === zone && one.phase !== 'Draining').length,
  ]);
  const pool = {
    spec: {
      sizes: Object.fromEntries(sizes),
      autoscaling: { enabled: true, min: 3, max: 6, ...setup.autoscaling },
      revision: 1,
    },
    status: { machines, phase: setup.phase },
  } as unknown as NodePool;
  const objects = [...nodes, ...(setup.objects ?? [])] as ApiObject[];
  return scan(readPool(new FixedView(objects, start + minutes * 60_000), pool, last));
}

const reasons = (actions: Scan['actions']): string[] =>
  actions.map(({ write }) => formatReason(write.because));
const fill = (nodes: string) => nodes.split(' ').map((on) => pod(`full-${on}`, '2', { on }));
const full = fill('a1 b1 c1');
const replicas = (count: number, cpu: string, spec = {}) =>
  Array.from({ length: count }, (_, i) => pod(`web-${i}`, cpu, { spec }));
const apart = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } },
      ],
    },
  },
};

describe('scale-up', () => {
  const db = pod('db', '1', { spec: usesDisk });
  // prettier-ignore
  const rows: readonly [title: string, Setup, growth: string, verdicts: string][] = [
    ['full nodes alone add nothing', { objects: full }, '', ''],
    ['a Pod that fits a present node adds nothing', { objects: replicas(1, '1') }, '', ''],
    ['Pods are packed', { objects: [...full, ...replicas(4, '500m')] }, 'a 1 2', 'NodeComing'],
    ['zones stay balanced', { nodes: 'a1 a2 b1 c1', objects: [...fill('a1 a2 b1 c1'), ...replicas(2, '2')] }, 'b 1 2, c 1 2', 'NodeComing'],
    ['DaemonSets take room on a new node', { objects: [...full, daemonSet('100m'), ...replicas(4, '500m')] }, 'a 1 2, b 1 2', 'NodeComing'],
    ['a node on its way counts', { nodes: 'a1 a2:Creating b1 c1', objects: [...full, ...replicas(3, '1')] }, 'b 1 2', 'NodeComing'],
    ['anti-affinity needs a node for each Pod', { objects: [...full, ...replicas(2, '1m', apart)] }, 'a 1 2, b 1 2', 'NodeComing'],
    ['the maximum ends it', { autoscaling: { max: 4 }, objects: [...full, ...replicas(2, '2')] }, 'a 1 2', 'NodeComing AtMaximum'],
    ['a Pod larger than a node gets none', { objects: replicas(1, '3') }, '', 'FitsNoNewNode'],
    ['a new node lacks a label that was set by hand', { changes: { a1: { metadata: { labels: { ssd: 'yes' } } } }, objects: [...full, ...replicas(1, '1', { nodeSelector: { ssd: 'yes' } })] }, '', 'FitsNoNewNode'],
    ['a disk decides the zone', { changes: { c1: { spec: { unschedulable: true } } }, objects: [db, ...diskIn('zone-c')] }, 'c 1 2', 'NodeComing'],
    ['a zone grows from zero', { nodes: 'a1 a2 b1', objects: [db, ...diskIn('zone-c')] }, 'c 0 1', 'NodeComing'],
    ['a full zone gets no node', { nodes: 'a1 a2 a3', objects: [...fill('a1 a2 a3'), db, ...diskIn('zone-a')] }, '', 'ZoneFull'],
    ['a missing claim gets no node', { objects: [...full, db] }, '', 'FitsNoNewNode'],
    ['priority -10 gets a node', { objects: [...full, ...replicas(1, '1', { priority: -10 })] }, 'a 1 2', 'NodeComing'],
    ['priority -11 does not', { objects: [...full, ...replicas(1, '1', { priority: -11 })] }, '', 'Expendable'],
    ['an annotation delays it', { objects: [...full, pod('web', '1', { metadata: annotated('pod-scale-up-delay', '60s') })] }, '', 'Delayed'],
    ['it can be off', { autoscaling: { enabled: false }, objects: [...full, ...replicas(1, '1')] }, '', 'AutoscalingOff'],
    ['three unready nodes are tolerated', { nodes: 'a1:unready b1:unready c1:unready', objects: replicas(1, '1') }, 'a 1 2', 'NodeComing'],
    ['four are not', { nodes: 'a1:unready a2:unready b1:unready c1:unready', objects: replicas(1, '1') }, '', 'ClusterUnhealthy'],
  ];
  test.each(rows)('%s', (_, setup, growth, verdicts) => {
    const { resizes, report } = scanAt(0, setup);
    const grown = reasons(resizes).map((text) =>
      text.replace(/.*zone-(.) grows from (.) to/, '$1 $2'),
    );
    expect(grown.join(', ')).toBe(growth);
    expect([...new Set(report.pods.map(({ verdict }) => verdict))].join(' ')).toBe(verdicts);
  });

  test('a machine that does not start is given up after 15 minutes', () => {
    const setup = { nodes: 'a1 a2:Creating b1 c1' };
    expect(scanAt(14, setup).resizes).toEqual([]);
    expect(reasons(scanAt(16, setup).resizes)).toEqual(['a2 did not start: the pool shrinks to 3']);
  });
});

describe('scale-down', () => {
  const nodes = 'a1 a2 b1 c1';
  const busy = ['a1', 'b1', 'c1'].map((on) => pod(`busy-${on}`, '1', { on }));
  const web = (more: object = {}, cpu = '100m') => pod('web', cpu, { on: 'a2', ...more });
  const scratch = { volumes: [{ name: 'tmp', emptyDir: {} }] };
  const inSystem = { metadata: { namespace: 'kube-system' } };
  const ownedBy = (kind: string) => ({
    metadata: { ownerReferences: [{ kind, controller: true }] },
  });
  // prettier-ignore
  const rows: readonly [title: string, objects: object[], verdict: string, Setup?][] = [
    ['an empty node', [], 'Unneeded'],
    ['a node below half', [web({}, '999m')], 'Unneeded'],
    ['a node at half', [web({}, '1')], 'HighUtilization'],
    ['DaemonSet Pods that fill half', [web(ownedBy('DaemonSet'), '1')], 'HighUtilization'],
    ['a DaemonSet Pod with local storage', [web({ ...ownedBy('DaemonSet'), spec: scratch })], 'Unneeded'],
    ['an expendable Pod', [web({ spec: { priority: -11, ...scratch } }, '2')], 'Unneeded'],
    ['a Pod without a controller', [web({ metadata: { ownerReferences: [] } })], 'NoController'],
    ['a Pod of a custom controller', [web(ownedBy('Cluster'))], 'NoController'],
    ['an emptyDir', [web({ spec: scratch })], 'LocalStorage'],
    ['an emptyDir in memory', [web({ spec: { volumes: [{ emptyDir: { medium: 'Memory' } }] } })], 'Unneeded'],
    ['an emptyDir that may be lost', [web({ spec: scratch, metadata: annotated('safe-to-evict-local-volumes', 'a,tmp') })], 'Unneeded'],
    ['safe-to-evict true', [web({ spec: scratch, metadata: annotated('safe-to-evict', 'true') })], 'Unneeded'],
    ['safe-to-evict false', [web({ metadata: annotated('safe-to-evict', 'false') })], 'NotSafeToEvict'],
    ['a system Pod', [web(inSystem)], 'SystemPod'],
    ['a system Pod with a budget', [web(inSystem), budget('kube-system', 1)], 'Unneeded'],
    ['an exhausted budget, even with safe-to-evict', [web({ metadata: annotated('safe-to-evict', 'true') }), budget('x', 0)], 'Budget'],
    ['a Pod that fits nowhere else', [web(), ...['a1', 'b1', 'c1'].map((on) => pod(`more-${on}`, '1', { on }))], 'NoOtherNode'],
    ['a Pod whose zone has another node', [web({ spec: usesDisk }), ...diskIn('zone-a')], 'Unneeded'],
    ['a Pod whose zone has no other node', [web({ spec: usesDisk }), ...diskIn('zone-a')], 'NoOtherNode', { changes: { a1: { spec: { unschedulable: true } } } }],
    ['scale-down-disabled', [], 'ScaleDownDisabled', { changes: { a2: { metadata: annotated('scale-down-disabled', 'true') } } }],
    ['the minimum', [], 'AtMinimum', { autoscaling: { min: 4 } }],
    ['a replacement', [], 'Replacing', { phase: 'Replacing' }],
  ];
  const verdicts = ({ report }: Scan): string =>
    report.nodes.map(({ verdict }) => verdict).join(' ');
  test.each(rows)('%s', (...[, objects, verdict, more]) => {
    const { report } = scanAt(0, { nodes, objects: [...busy, ...objects], ...more });
    expect(report.nodes[1]?.verdict).toBe(verdict);
  });

  test('an idle pool keeps a node in each zone', () => {
    expect(verdicts(scanAt(0, { nodes: 'a1 a2 a3 b1 b2 c1' }))).toBe(
      'AtMinimum Unneeded Unneeded AtMinimum Unneeded AtMinimum',
    );
  });

  test('two nodes do not count on the same room', () => {
    const objects = [
      ...fill('b1 c1'),
      ...busy.slice(0, 1),
      web({}, '900m'),
      pod('api', '900m', { on: 'b2' }),
    ];
    const changes = {
      a2: { spec: { unschedulable: true } },
      b2: { spec: { unschedulable: true } },
    };
    expect(verdicts(scanAt(0, { nodes: 'a1 a2 b1 b2 c1', objects, changes }))).toMatch(
      /^High\w+ NoOtherNode High\w+ Unneeded High\w+$/,
    );
  });

  // prettier-ignore
  test.each<[string, Setup, Partial<AutoscalerReport>, number]>([
    ['ten minutes', {}, {}, 10],
    ['twenty minutes if it is not ready', { nodes: 'a1 a2:unready b1 c1' }, {}, 20],
    ['ten minutes after a scale-up', {}, { lastScaleUp: formatTime(start + 300_000) }, 15],
    ['three minutes after a failure', {}, { lastScaleDownFailure: formatTime(start + 540_000) }, 12],
    ['the times of the pool', { autoscaling: { scaleDownUnneededTime: '1m', scaleDownDelayAfterAdd: '2m' } }, { lastScaleUp: formatTime(start) }, 2],
  ])('an unneeded node waits for %s', (...[, more, times, minutes]) => {
    const setup = { nodes, ...more };
    const last = { ...scanAt(0, setup).report, ...times };
    expect(scanAt(minutes - 0.1, setup, last).report.nodes[1]?.verdict).toBe('Unneeded');
    expect(scanAt(minutes, setup, last).report.nodes[1]?.verdict).toBe('Removing');
  });

  test('empty nodes go together, and others one at a time', () => {
    const objects = [...busy, web(), pod('api', '100m', { on: 'b2' })];
    const setup = { nodes: 'a1 a2 b1 b2 c1 c2', objects };
    expect(verdicts(scanAt(10, setup, scanAt(0, setup).report))).toMatch(
      /^High\w+ Unneeded High\w+ Removing High\w+ Removing$/,
    );
  });

  describe('a removal', () => {
    const taints = ['DeletionCandidateOfClusterAutoscaler', 'ToBeDeletedByClusterAutoscaler'];
    const setup = { nodes, objects: [...busy, web()] };
    const tainted = {
      ...setup,
      changes: { a2: { spec: { taints: taints.map((key) => ({ key })) } } },
    };
    const { report, actions } = scanAt(10, setup, scanAt(0, setup).report);

    test('taints, then evicts, then shrinks the pool', () => {
      expect(actions.map(({ write }) => write.body)).toMatchObject([
        { spec: { unschedulable: true, taints: taints.map((key) => ({ key })) } },
      ]);
      const evicting = scanAt(10.2, tainted, report);
      expect(evicting.actions).toMatchObject([
        { write: { key: 'x/web', subresource: 'eviction' } },
      ]);
      expect(evicting.resizes).toEqual([]);
      expect(reasons(scanAt(10.4, { ...tainted, objects: busy }, report).resizes)).toEqual([
        'a2 is drained: the pool shrinks to 3',
      ]);
    });

    test('waits for a terminating Pod until its grace period is over', () => {
      const metadata = { deletionTimestamp: formatTime(start + 15 * 60_000) };
      const ending = { ...tainted, objects: [...busy, web({ metadata })] };
      expect(scanAt(14, ending, report).resizes).toHaveLength(0);
      expect(scanAt(16, ending, report).resizes).toHaveLength(1);
    });

    test('fails after two minutes of refused evictions, and is not tried for five', () => {
      const failure = scanAt(12.2, tainted, report);
      expect(failure.events.map(({ draft }) => draft.reason)).toContain('ScaleDownFailed');
      expect(failure.actions).toMatchObject([
        { write: { body: { spec: { taints: null, unschedulable: null } } } },
      ]);
      expect(scanAt(17, setup, failure.report).report.nodes[1]?.verdict).toBe('RemovalFailed');
      expect(scanAt(17.3, setup, failure.report).report.nodes[1]?.verdict).toBe('Unneeded');
    });

    test.each([{ enabled: false }, { min: 4 }])('ends with %o', (autoscaling) => {
      const { actions: undone } = scanAt(10.2, { ...tainted, autoscaling }, report);
      expect(reasons(undone)).toEqual(['a2 stays after all']);
    });
  });
});
