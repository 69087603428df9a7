/**
 * The interface of a scheduler plugin: a filter that rejects nodes and a score that ranks them.
 * Each is prepared once per Pod, and returns undefined if it does not apply to that Pod. Upstream:
 * pkg/scheduler/framework/interface.go.
 */
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import { largest } from '../../kernel/lists.ts';

/** Why a node is not feasible. */
export interface NodeRejection {
  readonly reasons: readonly string[];
  /** Whether removing other Pods cannot help (UnschedulableAndUnresolvable). */
  readonly isUnresolvable: boolean;
}

export const rejection = (isUnresolvable: boolean, ...reasons: string[]): NodeRejection =>
  Object.freeze({ reasons, isUnresolvable });

export type NodeFilter = (info: NodeInfo) => NodeRejection | undefined;

export interface NodeScorer {
  /** @param position the node's index among the feasible nodes. */
  readonly of: (info: NodeInfo, position: number) => number;
  /** Scales the scores of all nodes to 0…100. Absent if they are already in that range. */
  readonly normalize?: (scores: number[]) => void;
}

export interface SchedulerPlugin {
  readonly name: string;
  readonly weight?: number;
  /** Changes in the cluster that may make a rejected Pod fit (EventsToRegister). */
  readonly requeueOn?: readonly ClusterChange[];
  /** Rejects all nodes at once, before any node is filtered. */
  readonly preFilter?: (
    pod: PodInfo,
    snapshot: SchedulerSnapshot,
    view: ReconcileView,
  ) => NodeRejection | undefined;
  readonly filter?: (
    pod: PodInfo,
    snapshot: SchedulerSnapshot,
    view: ReconcileView,
  ) => NodeFilter | undefined;
  readonly score?: (
    pod: PodInfo,
    snapshot: SchedulerSnapshot,
    nodes: readonly NodeInfo[],
    view: ReconcileView,
  ) => NodeScorer | undefined;
}

/** The plugins for each scheduler name. */
export type Profiles = ReadonlyMap<string, readonly SchedulerPlugin[]>;

export const defaultSchedulerName = 'default-scheduler';

export type ClusterChange =
  | 'node added'
  | 'node updated'
  | 'pod added'
  | 'pod deleted'
  | 'volume changed';

export const maxScore = 100;

/**
 * Scales the highest score to 100 or, with `reverse`, to 0.
 */
export function normalizeByMax(scores: number[], reverse: boolean): void {
  const highest = largest(scores, 0) || 1;
  scores.forEach((score, i) => {
    const share = Math.floor((maxScore * score) / highest);
    scores[i] = reverse ? maxScore - share : share;
  });
}
