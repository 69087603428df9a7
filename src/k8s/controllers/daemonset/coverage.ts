/** Matches a DaemonSet's Pods with their nodes. Writes and status are planned from this. */
import { isPodAvailable, isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { DaemonSet, DaemonSetStatus, Pod } from '../../../api/types.gen.ts';
import { compareText, countBy, groupBy } from '../collections.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { definedFields } from '../results.ts';
import { type Eligibility, eligibilityOf, targetNode } from './daemon-pod.ts';
import { hashLabel } from './history.ts';
import type { OpenNodes } from './node-tracker.ts';

export interface DaemonNode {
  readonly name: string;
  readonly eligibility: Eligibility;
  readonly pods: readonly Pod[];
}

export interface Coverage {
  readonly set: DaemonSet;
  readonly hash: string;
  /** The nodes that may need work. */
  readonly nodes: readonly DaemonNode[];
  /** The part of `nodes` that should run a Pod. */
  readonly wanted: readonly DaemonNode[];
  /** The number of other nodes, which each run one available Pod of the current template. */
  readonly settled: number;
  /** The Pods whose nodes do not exist. */
  readonly strays: readonly Pod[];
  /** Whether an update starts a node's new Pod before it deletes the old one. */
  readonly isSurging: boolean;
  readonly isOld: (pod: Pod) => boolean;
  readonly isAvailable: (pod: Pod) => boolean;
}

export const olderPodFirst = (a: Pod, b: Pod): number =>
  compareText(a.metadata.creationTimestamp, b.metadata.creationTimestamp);

export function coverageOf(set: DaemonSet, hash: string, open: OpenNodes, nowMs: number): Coverage {
  const unmatched = groupBy(open.pods, targetNode);
  const nodes = open.nodes.map((node): DaemonNode => {
    const { name } = node.metadata;
    const pods = unmatched.get(name) ?? [];
    unmatched.delete(name);
    return { name, eligibility: eligibilityOf(set, node), pods };
  });
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  return {
    set,
    hash,
    nodes,
    wanted: nodes.filter(({ eligibility }) => eligibility === 'wanted'),
    settled: open.settled,
    strays: [...unmatched.values()].flat(),
    isSurging:
      type !== 'OnDelete' && resolveIntOrPercent(rollingUpdate?.maxSurge, 1, Math.ceil) > 0,
    isOld: ({ metadata }) => metadata.labels?.[hashLabel] !== hash,
    isAvailable: (pod) => isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs),
  };
}

/** Summarizes the coverage as a status. A node is represented by its oldest Pod. */
export function daemonSetStatus({
  set,
  nodes,
  wanted,
  settled,
  isOld,
  isAvailable,
}: Coverage): DaemonSetStatus {
  const oldest = wanted
    .filter(hasPod)
    .map(({ pods }) => pods.reduce((a, b) => (olderPodFirst(b, a) < 0 ? b : a)));
  const desired = settled + wanted.length;
  const scheduled = settled + oldest.length;
  const available = settled + countBy(oldest, isAvailable);
  return definedFields<DaemonSetStatus>({
    currentNumberScheduled: scheduled,
    numberMisscheduled: countBy(nodes, hasPod) - oldest.length,
    desiredNumberScheduled: desired,
    numberReady: settled + countBy(oldest, isPodReady),
    observedGeneration: set.metadata.generation ?? 0,
    updatedNumberScheduled: scheduled - countBy(oldest, isOld) || undefined,
    numberAvailable: available || undefined,
    numberUnavailable: desired - available || undefined,
    collisionCount: set.status?.collisionCount,
    conditions: set.status?.conditions,
  });
}

export const hasPod = ({ pods }: DaemonNode): boolean => pods.length > 0;
