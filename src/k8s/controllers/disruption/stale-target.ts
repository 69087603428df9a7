/**
 * Resets the DisruptionTarget condition of a Pod that has not been deleted after two minutes.
 * Upstream: pkg/controller/disruption/disruption.go (syncStalePodDisruption).
 */
import { isPodFinished, podCondition } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import { type ReconcileResult, nothingToDo, type ReconcileView } from '../../client/index.ts';

const staleMs = 120_000;
/** A key prefix that no namespace name can have. */
const prefix = 'target:';

/** Returns the keys for `reconcileTarget`, which share a queue with the budgets' keys. */
export const targetKeys = (pod: Pod): readonly string[] =>
  targetSince(pod) === undefined ? [] : [prefix + keyOf(pod)];

export const isStaleKey = (key: string): boolean => key.startsWith(prefix);

/**
 * Returns when the Pod became a disruption target; undefined if it is not, or the kubelet set that.
 */
function targetSince(pod: Pod): number | undefined {
  if (pod.metadata.deletionTimestamp !== undefined || isPodFinished(pod)) return undefined;
  const target = podCondition(pod, 'DisruptionTarget');
  if (target?.status !== 'True' || target.reason === 'TerminationByKubelet') return undefined;
  return parseTime(target.lastTransitionTime ?? '') ?? 0;
}

export function reconcileTarget(view: ReconcileView, prefixed: string): ReconcileResult {
  const key = prefixed.slice(prefix.length);
  const pod = view.get('Pod', key);
  const since = pod === undefined ? undefined : targetSince(pod);
  if (pod === undefined || since === undefined) return nothingToDo;
  const left = since + staleMs - view.nowMs;
  if (left > 0) return { writes: [], requeueAfterMs: left };
  const condition = {
    type: 'DisruptionTarget',
    status: 'False',
    reason: '',
    message: '',
    lastTransitionTime: formatTime(view.nowMs),
  };
  return {
    writes: [
      {
        verb: 'patch',
        kind: 'Pod',
        key,
        subresource: 'status',
        body: {
          metadata: { resourceVersion: pod.metadata.resourceVersion },
          status: { conditions: [condition] },
        },
        because: ['{} was to be evicted and still runs', pod.metadata.name],
      },
    ],
  };
}
