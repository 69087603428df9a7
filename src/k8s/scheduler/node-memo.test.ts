import { describe, expect, it } from 'vitest';
import type { Node, Pod } from '../../api/types.gen.ts';
import { SeededRandom } from '../../kernel/index.ts';
import { FixedView } from '../client/index.ts';
import { SchedulerCache } from './cache.ts';
import { decisionTable } from './decision-table.ts';
import { podInfo } from './node-info.ts';
import { NodeMemos } from './node-memo.ts';
import { schedulePod } from './testing.ts';

const hostname = 'kubernetes.io/hostname';
const zone = 'topology.kubernetes.io/zone';
const labelSelector = { matchLabels: { app: 'web' } };
const term = (topologyKey: string) => ({ topologyKey, labelSelector });
const required = (key: string) => ({ requiredDuringSchedulingIgnoredDuringExecution: [term(key)] });
const spread = (whenUnsatisfiable: string) => ({
  topologySpreadConstraints: [{ ...term(zone), maxSkew: 1, whenUnsatisfiable }],
});

const specs: Readonly<Record<string, object>> = {
  'default spreading': {},
  'a node selector': { nodeSelector: { [zone]: 'zone-0' } },
  'required spreading': spread('DoNotSchedule'),
  'preferred spreading': spread('ScheduleAnyway'),
  'required affinity': { affinity: { podAffinity: required(zone) } },
  'required anti-affinity': { affinity: { podAntiAffinity: required(hostname) } },
  'preferred anti-affinity': {
    affinity: {
      podAntiAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [
          { weight: 10, podAffinityTerm: term(hostname) },
        ],
      },
    },
  },
};

const service = { kind: 'Service', metadata: { name: 'web', namespace: 'x' } };
const view = new FixedView([{ ...service, spec: { selector: { app: 'web' } } } as never]);

const nodeOf = (i: number, inZone = i % 3): Node =>
  ({
    metadata: { name: `node-${i}`, labels: { [hostname]: `node-${i}`, [zone]: `zone-${inZone}` } },
    spec: {},
    status: {
      allocatable: { cpu: '2', memory: '4Gi', pods: '110' },
      images: inZone === 0 ? [{ names: ['web:1'], sizeBytes: 5e8 }] : [],
    },
  }) as unknown as Node;

const podOf = (i: number, spec: object, app = 'web'): Pod =>
  ({
    metadata: { name: `web-${i}`, namespace: 'x', labels: { app } },
    spec: { containers: [{ name: 'web', image: 'web:1' }], ...spec },
  }) as unknown as Pod;

function cacheWith(nodes: number): SchedulerCache {
  const cache = new SchedulerCache();
  for (let i = 0; i < nodes; i++) cache.putNode(nodeOf(i));
  return cache;
}

const decide = (pod: Pod, snapshot: SchedulerCache['snapshot']) =>
  schedulePod(podInfo(pod), snapshot, view, 0, () => 1);

describe('the scheduler in a large cluster', () => {
  it('decides the same with its memos as without them, while Pods and nodes change', () => {
    const random = new SeededRandom(1, 'changes');
    const cache = cacheWith(20);
    for (let i = 0; i < 300; i++) {
      const pod = podOf(i, random.pick(Object.values(specs)), random.pick(['web', 'web', 'other']));
      const decision = decide(pod, cache.snapshot);
      const expected = decide(pod, { ...cache.snapshot, memos: new NodeMemos() });
      const tableOf = (each) => decisionTable(each, podInfo(pod), cache.snapshot, view);
      expect(tableOf(decision)).toEqual(tableOf(expected));
      if (decision.node !== undefined) cache.addPod(pod, decision.node.name);
      cache.removePod(`x/web-${i - 15}`);
      if (i % 5 === 0) cache.putNode(nodeOf(random.below(24), random.below(3)));
      if (i % 30 === 0) cache.removeNode(`node-${random.below(24)}`);
    }
  });

  it.each(Object.entries(specs))('reads only a few of the placed Pods, with %s', (_, spec) => {
    const cache = cacheWith(300);
    let reads = 0;
    for (let i = 0; i < 200; i++) {
      const { metadata, ...rest } = podOf(i, spec);
      const get = () => (reads++, metadata);
      const pod = Object.defineProperty(rest, 'metadata', { get }) as Pod;
      cache.addPod(pod, decide(pod, cache.snapshot).node?.name ?? '');
    }
    expect(reads / 200).toBeLessThan(30);
  });

  it("filters only the node of a DaemonSet's Pod, unless the Pod does not fit there", () => {
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['node-7'] }];
    const nodeAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
    };
    const pod = podOf(0, { affinity: { nodeAffinity } });
    const cache = cacheWith(300);
    const { node, rejected } = decide(pod, cache.snapshot);
    expect([node?.name, rejected.length]).toEqual(['node-7', 0]);
    cache.putNode({ ...nodeOf(7), spec: { unschedulable: true } });
    expect(decide(pod, cache.snapshot).rejected).toHaveLength(300);
    expect(decide(pod, cacheWith(10).snapshot).rejected).toHaveLength(9);
  });
});
