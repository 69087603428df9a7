/**
 * The Job controller: runs Pods until enough have succeeded or too many have failed. A Job with
 * another `managedBy` is ignored.
 *
 * Simplified (Jobs): The delay before a retry is computed from the failed Pods that still exist, so
 * deleting them shortens it.
 */
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Job, Pod } from '../../../api/types.gen.ts';
import {
  type ApiWrite,
  defineController,
  enqueueOwner,
  enqueueSelf,
  objectEvent,
  type ReconcileResult,
  type ReconcileView,
  selectorMatches,
} from '../../client/index.ts';
import { claimSelected } from '../controller-ref-manager.ts';
import { controllerRefOf, isTerminating, orphanIndex } from '../owner.ts';
import { requeueAfter } from '../results.ts';
import { trackingFinalizer } from './attempts.ts';
import { untrack } from './counting.ts';
import { completionsReached, forcedOutcome, jobResults, trueCondition } from './outcome.ts';
import { activeAfter, noPodChanges, planPods } from './pod-plan.ts';
import { reportJob, suspensionChange } from './status.ts';
import { tallyJob } from './tally.ts';

const builtInManager = 'kubernetes.io/job-controller';
const ofJob = enqueueOwner('Job');
const jobNameLabel = 'batch.kubernetes.io/job-name';

export const jobController = defineController({
  name: 'job-controller',
  watches: { Job: enqueueSelf, Pod: keysOf },
  indexes: { Pod: { orphans: orphanIndex, tracked: trackedFor } },
  reconcile,
});

function keysOf(pod: Pod, view: ReconcileView): readonly string[] {
  if (controllerRefOf(pod) !== undefined) return ofJob(pod);
  const { labels, namespace = '' } = pod.metadata;
  if (labels === undefined) return [];
  const matching = view
    .of('Job')
    .inNamespace(namespace)
    .filter(({ spec }) => spec.selector && selectorMatches(spec.selector)(labels));
  return [...matching.map(keyOf), ...trackedFor(pod)];
}

/** Returns the key of the Job that tracks a Pod, even if that Job was deleted. */
function trackedFor(pod: ApiObject): readonly string[] {
  const { finalizers, namespace, labels } = pod.metadata;
  if (!finalizers?.includes(trackingFinalizer)) return [];
  if (controllerRefOf(pod) !== undefined) return ofJob(pod);
  const name = labels?.[jobNameLabel];
  return name === undefined ? [] : [`${namespace}/${name}`];
}

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const job = view.get('Job', key);
  const leftovers = freeLeftovers(view, key, job);
  if (job === undefined || !needsControl(job)) return { writes: leftovers };
  const claim = claimSelected(view, job, 'Pod', job.spec.selector, [trackingFinalizer]);
  const tally = tallyJob(job, claim.owned, view.nowMs);
  const forced = forcedOutcome(tally);
  const plan = planPods(tally, forced !== undefined);
  const isDone = activeAfter(tally, plan) === 0 && tally.successes >= (job.spec.completions ?? 1);
  const outcome = forced ?? (isDone ? completionsReached : undefined);
  const change = outcome || isTerminating(job) ? undefined : suspensionChange(job);
  return {
    writes: [...leftovers, ...claim.writes, ...plan.writes],
    events: change ? [objectEvent(job, 'Normal', change.event, change.message)] : [],
    finish: (failure) =>
      failure
        ? reportJob(tally, noPodChanges, forced, view.release)
        : reportJob(tally, plan, outcome, view.release),
    ...requeueAfter(...plan.delaysMs, outcome ? Infinity : tally.timeLeftMs),
  };
}

const needsControl = (job: Job): boolean =>
  (job.spec.managedBy ?? builtInManager) === builtInManager &&
  !jobResults.some((result) => trueCondition(job, result));

/** Removes the finalizers from the Pods of a deleted Job with this key. No other controller would. */
function freeLeftovers(view: ReconcileView, key: string, job: Job | undefined): ApiWrite[] {
  const uid = job?.metadata.uid;
  return view
    .of('Pod')
    .byIndex('tracked', key)
    .filter((pod) => job === undefined || (controllerRefOf(pod)?.uid ?? uid) !== uid)
    .map((pod) => untrack(pod, ['the Job of {} is no more', pod.metadata.name]));
}
