/**
 * Delays the replacement of a DaemonSet's Pods that keep failing on one node, such as a node under
 * disk pressure. Upstream: pkg/controller/daemon/daemon_controller.go (failedPodsBackoff).
 */
import type { DaemonSet } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';

const firstDelayMs = 1_000;
const maxDelayMs = 900_000;

/** The last deletion for each DaemonSet and node. Each run of the controller has its own view. */
const deletions = new WeakMap<ReconcileView, Map<string, { at: number; delayMs: number }>>();

/**
 * Returns how many ms a failed Pod must still be kept. If that is zero, the Pod counts as deleted,
 * and the next delay is twice as long.
 */
export function delayFailedPod(view: ReconcileView, { metadata }: DaemonSet, node: string): number {
  const known = deletions.get(view) ?? new Map<string, { at: number; delayMs: number }>();
  deletions.set(view, known);
  for (const [key, { at }] of known) if (view.nowMs - at > 2 * maxDelayMs) known.delete(key);
  const key = `${metadata.uid}/${metadata.generation}/${node}`;
  const last = known.get(key);
  if (last !== undefined && view.nowMs < last.at + last.delayMs)
    return last.at + last.delayMs - view.nowMs;
  const delayMs = last === undefined ? firstDelayMs : Math.min(maxDelayMs, 2 * last.delayMs);
  known.set(key, { at: view.nowMs, delayMs });
  return 0;
}
