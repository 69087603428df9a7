/** Joins the NodePool, its Nodes and the autoscaler's last report into the input of one scan. */
import type { AutoscalerReport, NodeReport } from '../../../api/autoscaler-report.ts';
import type { NodePool, PoolMachine } from '../../../api/node-pool.ts';
import type { Node } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../../k8s/client/index.ts';
import { isNodeReady } from '../node-pool/node-lifecycle.ts';

export const minuteMs = 60_000;

/** A machine that is not Ready after this time is given up. */
const provisionTimeMs = 15 * minuteMs;

/** A machine of the pool that has been Ready, and that the pool's controller is not removing. */
export interface Member {
  readonly name: string;
  readonly zone: string;
  readonly node: Node;
  readonly isReady: boolean;
  readonly last: NodeReport | undefined;
}

export interface PoolState {
  readonly view: ReconcileView;
  readonly pool: NodePool;
  readonly last: AutoscalerReport;
  readonly members: readonly Member[];
  /** The zone of each node that is on its way. */
  readonly upcoming: readonly string[];
  /** The machines that have been starting for too long. */
  readonly overdue: readonly PoolMachine[];
  /** The names of the nodes that the pool or the autoscaler is removing. */
  readonly leaving: readonly string[];
  /** Set if the autoscaler does nothing at all. */
  readonly halt: 'AutoscalingOff' | 'ClusterUnhealthy' | undefined;
}

export function readPool(view: ReconcileView, pool: NodePool, last: AutoscalerReport): PoolState {
  const { sizes, autoscaling, remove = [] } = pool.spec;
  const all = pool.status?.machines ?? [];
  const staying = all.filter(
    ({ name, phase }) => /Creating|Running/.test(phase) && !remove.includes(name),
  );
  const members = staying.flatMap(({ name, zone, phase }): Member[] => {
    const node = view.get('Node', name);
    if (phase !== 'Running' || node === undefined) return [];
    const report = last.nodes.find((one) => one.name === name);
    return [{ name, zone, node, isReady: isNodeReady(node), last: report }];
  });
  const creating = staying.filter(({ phase }) => phase === 'Creating');
  const overdue = creating.filter(({ since }) => view.nowMs - Date.parse(since) > provisionTimeMs);
  const unbuilt = Object.entries(sizes).flatMap(([zone, size]) => {
    const missing = size - staying.filter((one) => one.zone === zone).length;
    return Array.from({ length: Math.max(0, missing) }, () => zone);
  });
  const unready = members.filter(({ isReady }) => !isReady).length;
  const isUnhealthy = unready > 3 && unready > 0.45 * staying.length;
  return {
    view,
    pool,
    last,
    members,
    upcoming: [
      ...creating.filter((one) => !overdue.includes(one)).map(({ zone }) => zone),
      ...unbuilt,
    ],
    overdue,
    leaving: [
      ...all.filter((one) => !staying.includes(one)),
      ...members.filter((one) => one.last?.verdict === 'Removing'),
    ].map(({ name }) => name),
    halt: !autoscaling.enabled ? 'AutoscalingOff' : isUnhealthy ? 'ClusterUnhealthy' : undefined,
  };
}
