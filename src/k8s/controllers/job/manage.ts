/**
 * Creates and deletes a Job's Pods so that the right number runs. Upstream:
 * pkg/controller/job/job_controller.go (manageJob, deleteActivePods).
 */
import { keyOf } from '../../../api/object.ts';
import type { EnvVar, Job, Pod, PodSpec } from '../../../api/types.gen.ts';
import type { ApiWrite, Reason } from '../../client/index.ts';
import { createPod, deletePod, podFromTemplate } from '../pod-control.ts';
import { rankForDeletion } from '../pod-ranking.ts';
import { containsIndex } from './intervals.ts';
import {
  allFailuresOf,
  failuresName,
  failuresOf,
  finishedAt,
  hasLimitPerIndex,
  ignoredFailuresName,
  indexName,
  completionIndexOf,
  isCountedFailure,
  isIndexed,
  jobDelay,
  remainingDelay,
  replacesOnlyFailed,
  trackingFinalizer,
} from './job-pods.ts';
import type { JobSyncContext } from './sync-context.ts';

/** The maximum number of Pods created or deleted in one sync. */
const burst = 500;

/** The writes that create and delete Pods, and the number of active Pods afterwards. */
export interface ManageJobResult {
  readonly writes: readonly ApiWrite[];
  readonly active: number;
  readonly deleted: readonly Pod[];
  /** The ms of backoff after a failure, after which to reconcile again. */
  readonly waitMs?: number;
}

const idle = ({ active }: JobSyncContext): ManageJobResult => ({
  writes: [],
  active: active.length,
  deleted: [],
});

/** Deletes all active Pods of a finished Job. Their finalizers stay until they are counted. */
export function deleteActivePods(context: JobSyncContext, because: Reason): ManageJobResult {
  const { job, active } = context;
  return { writes: active.map((pod) => deletePod(job, pod, because)), active: 0, deleted: active };
}

export function manageJob(context: JobSyncContext): ManageJobResult {
  const { job, active } = context;
  if (job.spec.suspend) return remove(context, active, ['{} is suspended', job.metadata.name]);
  const wanted = wantActive(context);
  const surplus = activePodsForRemoval(context, Math.max(0, active.length - wanted)).slice(
    0,
    burst,
  );
  if (surplus.length > 0) return remove(context, surplus, ['{} wants {} Pods', keyOf(job), wanted]);
  const waitedFor = replacesOnlyFailed(job) ? context.terminating : 0;
  const missing = Math.min(burst, wanted - waitedFor - active.length);
  return missing > 0 ? createPods(context, missing) : idle(context);
}

/** Returns how many Pods should be running now. */
function wantActive({ job, succeeded, active, failedIndexes }: JobSyncContext): number {
  const { completions, parallelism = 1 } = job.spec;
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  const lost = failedIndexes.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  return Math.max(0, Math.min(parallelism, completions - succeeded - lost));
}

/** Deletes Pods without counting them as failures, by removing their finalizers first. */
function remove(
  { job, active }: JobSyncContext,
  pods: readonly Pod[],
  because: Reason,
): ManageJobResult {
  const writes = pods.flatMap((pod) => [
    removeTrackingFinalizer(pod, because),
    deletePod(job, pod, because),
  ]);
  // Remove all finalizers first and then delete all Pods, in one sync.
  const ordered = [
    ...writes.filter(({ verb }) => verb === 'patch'),
    ...writes.filter(({ verb }) => verb === 'delete'),
  ];
  return { writes: ordered, active: active.length - pods.length, deleted: pods };
}

/** Removes the tracking finalizer from a Pod that has been counted or need not be. */
export const removeTrackingFinalizer = (pod: Pod, because: Reason): ApiWrite => ({
  verb: 'patch',
  kind: 'Pod',
  key: keyOf(pod),
  body: { metadata: { '$deleteFromPrimitiveList/finalizers': [trackingFinalizer] } },
  accepts: [404],
  because,
});

/** Returns the Pods to delete: duplicates of an index first, then in deletion order. */
function activePodsForRemoval(
  { job, active, nowMs }: JobSyncContext,
  atLeast: number,
): readonly Pod[] {
  const ranked = atLeast > 0 || isIndexed(job) ? rankForDeletion(active, active, nowMs) : active;
  if (!isIndexed(job)) return ranked.slice(0, atLeast);
  const kept = new Set<number>();
  const duplicates = ranked.toReversed().filter((pod) => {
    const index = completionIndexOf(job, pod);
    if (index === undefined || kept.has(index)) return true;
    kept.add(index);
    return false;
  });
  const rest = ranked.filter((pod) => !duplicates.includes(pod));
  return [...duplicates, ...rest.slice(0, Math.max(0, atLeast - duplicates.length))];
}

function createPods(context: JobSyncContext, missing: number): ManageJobResult {
  const { job, pods, active, nowMs } = context;
  const waitMs = hasLimitPerIndex(job) ? 0 : jobDelay(job, pods, nowMs);
  if (waitMs > 0) return { ...idle(context), waitMs };
  const because: Reason = [
    '{} wants {} Pods at a time',
    job.metadata.name,
    job.spec.parallelism ?? 1,
  ];
  if (!isIndexed(job)) {
    const body = plainPod(job);
    const writes = Array.from({ length: missing }, () => createPod(job, body, because));
    return { writes, active: active.length + missing, deleted: [] };
  }
  const { indexes, waitMs: indexWait } = nextIndexes(context, missing);
  const writes = indexes.map((index) => createPod(job, indexedPod(context, index), because));
  const waiting = indexWait === undefined ? {} : { waitMs: indexWait };
  return { writes, active: active.length + indexes.length, deleted: [], ...waiting };
}

/** Returns the lowest indexes without a Pod, except those in backoff. */
function nextIndexes(
  context: JobSyncContext,
  count: number,
): {
  readonly indexes: readonly number[];
  readonly waitMs?: number;
} {
  const { job, active, succeededIndexes, failedIndexes, lastFailed, nowMs } = context;
  const running = new Set(active.map((pod) => completionIndexOf(job, pod)));
  const pending: number[] = [];
  for (let index = 0; index < (job.spec.completions ?? 0) && pending.length < count; index++) {
    if (running.has(index) || containsIndex(succeededIndexes, index)) continue;
    if (!containsIndex(failedIndexes, index)) pending.push(index);
  }
  const delayOf = (index: number): number => {
    const pod = lastFailed.get(index);
    return pod === undefined ? 0 : remainingDelay(allFailuresOf(pod) + 1, finishedAt(pod), nowMs);
  };
  const indexes = pending.filter((index) => delayOf(index) === 0);
  const waits = pending.map(delayOf).filter((delay) => delay > 0);
  return waits.length === 0 ? { indexes } : { indexes, waitMs: Math.min(...waits) };
}

interface Body {
  readonly metadata: { readonly annotations?: object; readonly labels?: object };
  readonly spec: PodSpec;
}

function plainPod(job: Job): Body {
  const body = podFromTemplate(job, job.spec.template) as Body & {
    metadata: { finalizers?: readonly string[] };
  };
  const finalizers = [...(body.metadata.finalizers ?? []), trackingFinalizer];
  return { ...body, metadata: { ...body.metadata, finalizers } as Body['metadata'] };
}

const indexVariable: EnvVar = {
  name: 'JOB_COMPLETION_INDEX',
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['${indexName}']` } },
};

function indexedPod({ job, lastFailed }: JobSyncContext, index: number): Body {
  const body = plainPod(job);
  const { initContainers, containers, ...spec } = body.spec;
  const withIndex = <T extends { readonly env?: readonly EnvVar[] }>(container: T): T =>
    container.env?.some(({ name }) => name === indexVariable.name)
      ? container
      : { ...container, env: [...(container.env ?? []), indexVariable] };
  const text = String(index);
  return {
    ...body,
    metadata: {
      ...body.metadata,
      generateName: `${job.metadata.name}-${index}-`,
      labels: { ...body.metadata.labels, [indexName]: text },
      annotations: {
        ...body.metadata.annotations,
        [indexName]: text,
        ...countsOf(job, lastFailed.get(index)),
      },
    } as Body['metadata'],
    spec: {
      ...spec,
      ...(initContainers === undefined ? {} : { initContainers: initContainers.map(withIndex) }),
      containers: containers.map(withIndex),
      hostname: `${job.metadata.name}-${index}`,
    },
  };
}

/** Returns the failure count annotations for the Pod that replaces `before`. */
function countsOf(job: Job, before: Pod | undefined): Readonly<Record<string, string>> {
  if (!hasLimitPerIndex(job)) return {};
  if (before === undefined) return { [failuresName]: '0' };
  const isCounted = isCountedFailure(job, before);
  const ignored = allFailuresOf(before) - failuresOf(before) + (isCounted ? 0 : 1);
  return {
    [failuresName]: String(failuresOf(before) + (isCounted ? 1 : 0)),
    ...(ignored > 0 ? { [ignoredFailuresName]: String(ignored) } : {}),
  };
}
