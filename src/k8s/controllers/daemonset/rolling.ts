/**
 * A DaemonSet's rolling update: deletes a few old Pods at a time, and the next reconcile creates
 * new ones. Upstream: pkg/controller/daemon/update.go (rollingUpdate).
 *
 * Simplified (DaemonSets): `maxSurge` is ignored: a rolling update always deletes a node's old Pod
 * before it creates the new one.
 */
import { isPodAvailable, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import type { DaemonSet, Node, Pod } from '../../../api/types.gen.ts';
import type { ApiWrite } from '../../client/index.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { deletePod } from '../pod-control.ts';
import { nodeShouldRunDaemonPod } from './daemon-pod.ts';
import { hashLabel } from './history.ts';

/** The inputs of one step of a rolling update. */
export interface RollingUpdateInputs {
  readonly set: DaemonSet;
  readonly hash: string;
  readonly nodes: readonly Node[];
  /** The number of further nodes, whose Pods are available and up to date. */
  readonly settled: number;
  readonly byNode: ReadonlyMap<string, readonly Pod[]>;
  readonly nowMs: number;
}

/** Deletes old Pods: all unavailable ones, then available ones within maxUnavailable. */
export function rollingDeletes({
  set,
  hash,
  nodes,
  settled,
  byNode,
  nowMs,
}: RollingUpdateInputs): ApiWrite[] {
  if (set.spec.updateStrategy?.type === 'OnDelete') return [];
  const eligibleNodes = nodes.filter((node) => nodeShouldRunDaemonPod(set, node).shouldRun);
  const limit = set.spec.updateStrategy?.rollingUpdate?.maxUnavailable;
  const maxUnavailable = Math.max(
    1,
    resolveIntOrPercent(limit ?? 1, eligibleNodes.length + settled, Math.ceil),
  );
  const unavailablePods: Pod[] = [];
  const candidates: Pod[] = [];
  let unavailable = 0;
  for (const node of eligibleNodes) {
    const [pod] = (byNode.get(node.metadata.name) ?? []).filter((one) => !isPodTerminating(one));
    const isAvailable =
      pod !== undefined && isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs);
    if (!isAvailable) unavailable += 1;
    if (pod === undefined || pod.metadata.labels?.[hashLabel] === hash) continue;
    (isAvailable ? candidates : unavailablePods).push(pod);
  }
  const room = Math.max(0, maxUnavailable - unavailable);
  return [...unavailablePods, ...candidates.slice(0, room)].map((pod) =>
    deletePod(set, pod, ['{} is of an old template of {}', pod.metadata.name, set.metadata.name]),
  );
}
