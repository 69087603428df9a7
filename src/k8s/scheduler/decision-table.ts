import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import { pluginsFor } from './node-check.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import { type NodeReport, prepareReport } from './node-report.ts';
import type { SchedulingDecision } from './schedule.ts';

/** A scheduling decision for the cluster view: plain data, with details of the best nodes. */
export interface DecisionTable {
  readonly nodes: readonly {
    readonly node: string;
    readonly total: number;
    /** Plugin → score × weight. */
    readonly scores: Readonly<Record<string, number>>;
  }[];
  readonly rejected: readonly {
    readonly node: string;
    readonly plugin: string;
    readonly reasons: readonly string[];
  }[];
  /** If no node fits: all failed filters of the first nodes. */
  readonly reports: readonly NodeReport[] | undefined;
  /** The plugins that filter, if the scheduler has a configuration. */
  readonly filters: readonly string[] | undefined;
  /** The total numbers of feasible and rejected nodes, including those omitted above. */
  readonly feasible: number;
  readonly ruledOut: number;
  /** Every evaluated node, the feasible ones first. It is compact, because one is kept for each Pod. */
  readonly evaluated: {
    readonly names: readonly string[];
    /** The total score of each feasible node. Empty if there was no choice. */
    readonly totals: readonly number[];
    /** The reasons of each rejected node. */
    readonly reasons: readonly (readonly string[])[];
    /** The millicores and the bytes that each node's Pods had requested, in turn. */
    readonly requested: Float32Array;
  };
}

const rowsMax = 12;
/** A picture has no room for more nodes. */
const reportsMax = 6;

export function decisionTable(
  { node: chosen, nodes, columns, totals, rejected }: SchedulingDecision,
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): DecisionTable {
  const order = nodes.length <= rowsMax ? nodes.map((_, index) => index) : bestOf(totals, rowsMax);
  // Among many equal nodes, the chosen one may not be one of the first.
  const winner = nodes.indexOf(chosen as NodeInfo);
  if (winner >= 0 && !order.includes(winner)) order[0] = winner;
  const all = nodes.concat(rejected.map(({ node }) => node));
  const requested = new Float32Array(2 * all.length);
  all.forEach(({ milliCpu, memory }, index) => {
    requested[2 * index] = milliCpu;
    requested[2 * index + 1] = memory;
  });
  return {
    nodes: order.map((index) => {
      const scores: Record<string, number> = {};
      for (const column of columns) {
        scores[column.plugin] = column.weight * (column.scores[index] ?? 0);
      }
      return { node: nodes[index]?.name ?? '', total: totals[index] ?? 0, scores };
    }),
    rejected: rejected
      .slice(0, rowsMax)
      .map(({ node, plugin, rejection: { reasons } }) => ({ node: node.name, plugin, reasons })),
    reports: chosen ? undefined : all.slice(0, reportsMax).map(prepareReport(pod, snapshot, view)),
    filters:
      snapshot.profiles &&
      pluginsFor(pod, snapshot).flatMap(({ name, filter }) => (filter ? name : [])),
    feasible: nodes.length,
    ruledOut: rejected.length,
    evaluated: {
      names: all.map(({ name }) => name),
      totals,
      reasons: rejected.map(({ rejection }) => rejection.reasons),
      requested,
    },
  };
}

/** Indexes of the highest totals, the highest first. */
function bestOf(totals: readonly number[], count: number): number[] {
  const best: number[] = [];
  for (let i = 0; i < totals.length; i++) {
    const total = totals[i] as number;
    if (best.length === count && total <= (totals[best[count - 1] as number] as number)) continue;
    let at = best.length;
    while (at > 0 && (totals[best[at - 1] as number] as number) < total) at -= 1;
    best.splice(at, 0, i);
    if (best.length > count) best.pop();
  }
  return best;
}
