/**
 * Creates a DaemonSet's missing Pods, and deletes those that should not exist. The rules are those
 * of pkg/controller/daemon/daemon_controller.go.
 */
import { isPodScheduled } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import {
  type ApiWrite,
  type ObjectEvent,
  objectEvent,
  type ReconcileView,
} from '../../client/index.ts';
import { take } from '../collections.ts';
import { isTerminating } from '../owner.ts';
import { createPod, deletePod } from '../pod-control.ts';
import { type Coverage, hasPod, olderPodFirst } from './coverage.ts';
import { daemonPod, targetNode } from './daemon-pod.ts';
import { delayFailedPod } from './failed-pods.ts';

const maxCreations = 250;

/** The faults for which a Pod is deleted, each with its reason. */
const faults = {
  excluded: '{} will not have it',
  failed: '{} failed',
  duplicate: '{} has two',
  stray: '{} is gone',
} as const;

type FaultyPod = readonly [pod: Pod, fault: keyof typeof faults];

interface Repairs {
  readonly writes: readonly ApiWrite[];
  readonly events: readonly ObjectEvent[];
  /** The times for which failed Pods are still kept. */
  readonly delaysMs: readonly number[];
}

export function planRepairs(view: ReconcileView, coverage: Coverage): Repairs {
  const { set, hash, wanted } = coverage;
  const empty = wanted.filter((node) => !hasPod(node));
  const writes = take(empty, maxCreations).map(({ name }) =>
    createPod(set, daemonPod(set, name, hash), ['{} has no Pod of {}', name, set.metadata.name]),
  );
  const events: ObjectEvent[] = [];
  const delaysMs: number[] = [];
  for (const [pod, fault] of findFaultyPods(coverage)) {
    const node = targetNode(pod);
    if (fault === 'failed') {
      const delayMs = delayFailedPod(view, set, node);
      if (delayMs > 0) {
        delaysMs.push(delayMs);
        continue;
      }
      const message = `Found failed daemon pod ${keyOf(pod)} on node ${node}, will try to kill it`;
      events.push(objectEvent(set, 'Warning', 'FailedDaemonPod', message));
    }
    writes.push(
      deletePod(set, pod, [faults[fault], fault === 'failed' ? pod.metadata.name : node]),
    );
  }
  return { writes, events, delaysMs };
}

const isLive = (pod: Pod): boolean => !isTerminating(pod);
const hasFailed = (pod: Pod): boolean => pod.status?.phase === 'Failed';
const bestFirst = (a: Pod, b: Pod): number =>
  Number(isPodScheduled(b)) - Number(isPodScheduled(a)) || olderPodFirst(a, b);

function* findFaultyPods({ nodes, strays, isSurging, isOld }: Coverage): Generator<FaultyPod> {
  for (const { eligibility, pods } of nodes) {
    if (eligibility === 'excluded') {
      for (const pod of pods.filter(isLive)) yield [pod, 'excluded'];
    } else if (pods.length > 1 || pods.some(hasFailed)) {
      // Each slot has room for one Pod.
      const live = pods.filter(isLive);
      const slots = isSurging ? [live.filter((pod) => !isOld(pod)), live.filter(isOld)] : [live];
      for (const slot of slots) {
        for (const pod of slot.filter(hasFailed)) yield [pod, 'failed'];
        const rivals = slot.filter((pod) => !hasFailed(pod)).sort(bestFirst);
        for (const pod of rivals.slice(1)) yield [pod, 'duplicate'];
      }
    }
  }
  // Bound Pods are left to the Pod garbage collector.
  for (const pod of strays) if (isLive(pod) && !isPodScheduled(pod)) yield [pod, 'stray'];
}
