/** The cluster autoscaler's process: it scans its caches every ten seconds, and acts on the result. */
import type { ControlLoop } from '../../../addons/control-loop.ts';
import type { AutoscalerReport } from '../../../api/autoscaler-report.ts';
import { type NodePool, nodePools, poolName } from '../../../api/node-pool.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import { type Process, type Program, sleep } from '../../../host/index.ts';
import {
  type ApiWrite,
  CacheView,
  collectionPath,
  EventRecorder,
  type ObjectEvent,
  releaseOf,
  writeToRequest,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import { isValidSpec } from '../node-pool/definition.ts';
import { connectProvider } from '../provider.ts';
import type { Action } from './actions.ts';
import { minuteMs, type PoolState, readPool } from './pool-state.ts';
import { scan, scanIntervalMs } from './scan.ts';
import { statusMap, statusObject, statusText } from './status-map.ts';

/** The kinds that the autoscaler and the scheduler's filters read. */
const kinds = [
  'Node',
  'Pod',
  'DaemonSet',
  'PodDisruptionBudget',
  'Namespace',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'StorageClass',
] as const;

/** The NodePool's status lists at most this many Pods. */
const maxReportedPods = 200;

export const clusterAutoscaler: Program = {
  name: 'cluster-autoscaler',
  *main(process) {
    const loop = yield* connectProvider(process);
    if (loop === undefined) return 1;
    // The provider's installer has yet to define the kind.
    while (!(yield* loop.call({ method: 'GET', path: collectionPath(nodePools) }, [404])))
      yield* sleep(scanIntervalMs);
    const autoscaler = new Autoscaler(process, loop);
    for (;;) {
      yield* sleep(scanIntervalMs - (process.site.clock % scanIntervalMs));
      yield* autoscaler.runOnce();
    }
  },
};

class Autoscaler {
  private readonly loop: ControlLoop;
  private readonly view: CacheView;
  private readonly recorder: EventRecorder;
  private last: AutoscalerReport | undefined;
  private statusMap:
    | { readonly text: string; readonly at: number; readonly object: ApiObject }
    | undefined;

  constructor(process: Process, loop: ControlLoop) {
    this.loop = loop;
    this.view = new CacheView(loop.informers, () => process.site.clock, releaseOf(process));
    this.recorder = new EventRecorder(loop.client, { component: process.program.name });
    for (const kind of kinds) loop.informers.of(kind);
    loop.informers.select(nodePools);
    loop.informers.start();
  }

  *runOnce(): Coroutine {
    const { loop } = this;
    const pool = loop.informers.select(nodePools).store.get(poolName) as NodePool | undefined;
    if (!pool?.status?.machines || !isValidSpec(pool.spec) || !loop.informers.hasSynced) return;
    const state = readPool(this.view, pool, this.last ?? { nodes: [], pods: [] });
    const { resizes, report, actions, events } = scan(state);
    for (const action of resizes) if (!(yield* this.perform(action))) return;
    for (const action of actions) yield* this.perform(action);
    this.last = report;
    this.record(events);
    yield* this.writeReport(pool, report);
    yield* this.writeStatusMap(state, report);
  }

  private *perform({ write, events }: Action): Coroutine<boolean> {
    const isDone = (yield* this.write(write)) !== undefined;
    if (isDone) this.record(events);
    return isDone;
  }

  private write(write: ApiWrite): Coroutine<ApiObject | undefined> {
    return this.loop.call(writeToRequest(write) as never, write.accepts);
  }

  private record(events: readonly ObjectEvent[]): void {
    for (const { about, draft } of events)
      this.recorder.record(
        about === statusObject ? (this.statusMap?.object ?? about) : about,
        draft,
      );
  }

  private *writeReport(pool: NodePool, report: AutoscalerReport): Coroutine {
    const value = { ...report, pods: report.pods.slice(0, maxReportedPods) };
    if (isDeepEqual(value, pool.status?.autoscaler)) return;
    yield* this.write({
      verb: 'patch',
      kind: nodePools,
      key: poolName,
      subresource: 'status',
      patch: 'json',
      body: [{ op: 'add', path: '/status/autoscaler', value }],
      because: ['the autoscaler reports its decisions'],
    });
  }

  private *writeStatusMap(state: PoolState, report: AutoscalerReport): Coroutine {
    const [text, at] = [statusText(state, report), this.view.nowMs];
    if (text === this.statusMap?.text && at - this.statusMap.at < minuteMs) return;
    const write = {
      kind: 'ConfigMap',
      key: keyOf(statusObject),
      body: statusMap(text, at),
      because: ['the autoscaler reports its decisions'],
    } as const;
    const object =
      (yield* this.write({ ...write, verb: 'update', accepts: [404] })) ??
      (yield* this.write({ ...write, verb: 'create' }));
    if (object) this.statusMap = { text, at, object };
  }
}
