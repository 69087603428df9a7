/**
 * Counts each finished Pod exactly once, whichever write fails. The Pod is first listed in
 * status.uncountedTerminatedPods, then loses its finalizer, and then moves from the list to the
 * counter. The rules are those of pkg/controller/job/job_controller.go.
 */
import { keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { ApiWrite, Reason } from '../../client/index.ts';
import { isTerminating } from '../owner.ts';
import { type Attempt, isIndexed, isLost, trackingFinalizer } from './attempts.ts';
import type { Outcome } from './outcome.ts';
import type { Tally } from './tally.ts';

const maxListed = 500;

interface Counter {
  readonly counted: number;
  /** The UIDs of the Pods that are counted once their finalizers are gone. */
  readonly listed: Set<string>;
}

interface Counting {
  readonly succeeded: Counter;
  readonly failed: Counter;
  /** The Pods that may lose their finalizers once the counters are stored. */
  readonly settled: readonly Pod[];
}

export const untrack = (pod: Pod, because: Reason): ApiWrite => ({
  verb: 'patch',
  kind: 'Pod',
  key: keyOf(pod),
  body: { metadata: { '$deleteFromPrimitiveList/finalizers': [trackingFinalizer] } },
  accepts: [404],
  because,
});

export function advanceCounting(tally: Tally, outcome: Outcome | undefined): Counting {
  const { job, tracked, predecessors } = tally;
  const succeeded = carryOver(tally, 'succeeded');
  const failed = carryOver(tally, 'failed');
  // An Indexed Job counts its successes by index. A Job that fails takes its running Pods with it.
  const interrupted = outcome?.result === 'Failed' ? failed : undefined;
  const counters: Record<Attempt['state'], Counter | undefined> = {
    succeeded: isIndexed(job) ? undefined : succeeded,
    failed,
    ignored: undefined,
    active: interrupted,
    awaited: interrupted,
  };
  const due =
    outcome || isTerminating(job)
      ? tracked
      : tracked.filter(
          (attempt) =>
            attempt.state === 'succeeded' ||
            (isLost(attempt) && predecessors.get(attempt.index) !== attempt),
        );
  const settled: Pod[] = [];
  for (const { pod, state, isCountable } of due) {
    const { uid } = pod.metadata;
    if (isCountable && !failed.listed.has(uid)) counters[state]?.listed.add(uid);
    settled.push(pod);
    if (succeeded.listed.size + failed.listed.size >= maxListed) break;
  }
  return { succeeded, failed, settled };
}

/** Reads a stored counter, and adds the listed Pods whose finalizers are gone. */
function carryOver({ job: { status }, tracked }: Tally, result: 'succeeded' | 'failed'): Counter {
  const stored = status?.uncountedTerminatedPods?.[result] ?? [];
  const trackedUids = new Set(stored.length > 0 ? tracked.map(({ pod }) => pod.metadata.uid) : []);
  const kept = stored.filter((uid) => trackedUids.has(uid));
  return { counted: (status?.[result] ?? 0) + stored.length - kept.length, listed: new Set(kept) };
}
