import { describe, expect, it } from 'vitest';
import { freeze } from '../../api/freeze.ts';
import { type ApiObject, keyOf } from '../../api/object.ts';
import { SeededRandom } from '../../kernel/index.ts';
import { type ApiWrite, type Controller, FixedView, type KindName } from '../client/index.ts';
import type { Store } from '../client/store.ts';
import { daemonSetController } from './daemonset/daemonset.ts';
import { endpointsController } from './endpoints/endpoints.ts';
import { endpointSliceController } from './endpoints/endpointslice.ts';
import { templateHash } from './hashes.ts';
import { replicaSetController } from './replicaset/replicaset.ts';
import { meta, nowMs, ownedBy, reconcileObjects, secondsAgo } from './testing.ts';

const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'web' }] } };
const hash = templateHash(template, undefined);

interface Variant {
  readonly isReady?: boolean;
  readonly phase?: string;
  readonly port?: number;
  readonly node?: number;
  readonly metadata?: object;
}

const podVariants: readonly Variant[] = [
  { isReady: false },
  { phase: 'Succeeded', isReady: false },
  { metadata: { deletionTimestamp: secondsAgo(1) } },
  { metadata: { labels: { app: 'other' } } },
  { metadata: { labels: { ...labels, 'controller-revision-hash': 'old' } } },
  { metadata: { ownerReferences: undefined } },
  { port: 8080 },
  { node: 0 },
];

/** The caches of one controller, with a workload that has one Pod on each node. */
class Cluster {
  readonly view = new FixedView([], nowMs);
  /** How often the controller has looked into a Pod or a Node. */
  reads = 0;
  private readonly objects = new Map<string, ApiObject>();
  private readonly controller: Controller;
  private readonly ownerKind: string;
  private names = 0;

  constructor(controller: Controller, size: number) {
    this.controller = controller;
    this.ownerKind = controller === daemonSetController ? 'DaemonSet' : 'ReplicaSet';
    for (const [kind, functions] of Object.entries(controller.indexes ?? {})) {
      for (const [name, of] of Object.entries(functions))
        this.view.addIndex(kind as KindName, name, of as never);
    }
    const spec = { replicas: size, selector: { matchLabels: labels }, template };
    this.put({ apiVersion: 'apps/v1', kind: this.ownerKind, metadata: meta('web'), spec });
    const ports = [{ port: 80, targetPort: 'http' }];
    this.put({ kind: 'Service', metadata: meta('web'), spec: { selector: labels, ports } });
    for (let i = 0; i < size; i++) {
      this.putNode(i);
      this.putPod(i);
    }
  }

  putNode(i: number, zone = 'a', taints: readonly object[] = []): void {
    const metadata = { name: `node-${i}`, labels: { 'topology.kubernetes.io/zone': zone } };
    this.putCounted({ kind: 'Node', metadata }, { taints });
  }

  putPod(i: number, variant: Variant = {}): void {
    const { isReady = true, phase = 'Running', port = 80, node = i } = variant;
    const metadata = meta(`web-${i}`, {
      labels: { ...labels, 'controller-revision-hash': hash },
      ...ownedBy('apps/v1', this.ownerKind, 'web'),
      ...variant.metadata,
    });
    const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False' }];
    const status = { phase, podIP: `10.0.${i >> 8}.${i & 255}`, conditions };
    const containers = [{ name: 'web', ports: [{ name: 'http', containerPort: port }] }];
    this.putCounted({ kind: 'Pod', metadata, status }, { nodeName: `node-${node}`, containers });
  }

  remove(kind: KindName, key: string): void {
    this.objects.delete(`${kind} ${key}`);
    (this.view.of(kind) as Store<never>).remove(key);
  }

  reconcile(): readonly ApiWrite[] {
    return writesOf(this.controller.reconcile(this.view, 'x/web'));
  }

  /** Reconciles as a controller does that has just started. */
  reconcileFromScratch(): readonly ApiWrite[] {
    return writesOf(reconcileObjects(this.controller, 'x/web', [...this.objects.values()]));
  }

  /** Applies the writes of Endpoints and EndpointSlices. */
  apply(writes: readonly ApiWrite[]): void {
    for (const { verb, kind, key, body } of writes) {
      if (kind !== 'Endpoints' && kind !== 'EndpointSlice') continue;
      const { metadata } = (body ?? {}) as Partial<ApiObject>;
      if (verb === 'delete') this.remove(kind, key);
      else this.put({ ...body, metadata: meta(`slice-${this.names++}`, metadata) });
    }
  }

  private putCounted(object: { kind: string; metadata: object; status?: object }, spec: object) {
    const counted = (value: unknown) => ({ enumerable: true, get: () => (this.reads++, value) });
    const status = counted(object.status);
    this.put(Object.defineProperties(object, { spec: counted(spec), status }));
  }

  private put(data: object): void {
    const object = freeze(data) as ApiObject;
    this.objects.set(`${object.kind} ${keyOf(object)}`, object);
    (this.view.of(object.kind as KindName) as Store<ApiObject>).put(object);
  }
}

const writesOf = ({ writes, finish }: ReturnType<Controller['reconcile']>): readonly ApiWrite[] => [
  ...writes,
  ...(finish?.(undefined) ?? []),
];

/** Adopting a Pod moves it to the end of its owner's index, so the order of patches may differ. */
const textOf = (writes: readonly ApiWrite[]): string[] => [
  ...writes
    .filter(({ verb }) => verb === 'patch')
    .map(({ key }) => key)
    .sort(),
  ...writes.filter(({ verb }) => verb !== 'patch').map((write) => JSON.stringify(write)),
];

describe.each([
  { controller: daemonSetController, size: 12 },
  { controller: replicaSetController, size: 100 },
  { controller: endpointSliceController, size: 230 },
  { controller: endpointsController, size: 1_010 },
])('$controller.name', ({ controller, size }) => {
  it('makes the same writes after random changes as a controller that has just started', () => {
    const random = new SeededRandom(1, 'changes');
    const cluster = new Cluster(controller, size);
    const changed: number[] = [];
    for (let step = 0; step < (size > 1_000 ? 60 : 200); step++) {
      const i = random.below(2) === 0 ? size - 1 - random.below(12) : random.below(size);
      const choice = random.below(10);
      if (choice < 5) {
        const repaired = changed.shift() ?? i;
        cluster.putNode(repaired);
        cluster.putPod(repaired);
      } else {
        changed.push(i);
        if (choice === 5) cluster.remove('Pod', `x/web-${i}`);
        else if (choice === 6) cluster.putNode(i, 'b', [{ key: 'full', effect: 'NoExecute' }]);
        else if (step % 10 === 0) cluster.remove('Node', `node-${i}`);
        else cluster.putPod(i, random.pick(podVariants));
      }
      const writes = cluster.reconcile();
      expect(textOf(writes), `step ${step}`).toEqual(textOf(cluster.reconcileFromScratch()));
      // Some writes fail.
      cluster.apply(writes.filter(() => random.below(5) > 0));
    }
  });

  it('reads no more objects for one change in a cluster of twice the size', () => {
    const readsFor = (count: number): number => {
      const cluster = new Cluster(controller, count);
      for (let i = 0; i < 2; i++) cluster.apply(cluster.reconcile());
      cluster.putNode(5, 'b');
      cluster.putPod(count - 1, { isReady: false });
      cluster.reads = 0;
      cluster.reconcile();
      return cluster.reads;
    };
    expect(readsFor(2_200)).toBe(readsFor(1_100));
  });

  it('notices a change that is followed by more changes than the cache keeps', () => {
    const cluster = new Cluster(controller, size);
    for (let i = 0; i < 2; i++) cluster.apply(cluster.reconcile());
    cluster.remove('Pod', 'x/web-3');
    for (let i = 0; i < 1_100; i++) cluster.putPod(0);
    expect(textOf(cluster.reconcile())).toEqual(textOf(cluster.reconcileFromScratch()));
  });
});
