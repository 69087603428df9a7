/**
 * The Job controller: runs Pods until enough have succeeded or too many have failed. A Job with
 * another `managedBy` is ignored. Upstream: pkg/controller/job/job_controller.go.
 *
 * Simplified (Jobs): The delay before a retry is computed from the failed Pods that still exist, so
 * deleting them shortens it.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Job, Pod } from '../../../api/types.gen.ts';
import {
  type ObjectEvent,
  enqueueOwner,
  defineController,
  enqueueSelf,
  type ReconcileResult,
  selectorMatches,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
  type Reason,
} from '../../client/index.ts';
import { claimObjects } from '../controller-ref-manager.ts';
import { controllerRefOf, isTerminating, orphanIndex } from '../owner.ts';
import { hasTrackingFinalizer, trackingFinalizer } from './job-pods.ts';
import {
  type JobSyncContext,
  newJobSyncContext,
  untilActiveDeadline,
  type JobFinish,
} from './sync-context.ts';
import {
  manageJob,
  type ManageJobResult,
  deleteActivePods,
  removeTrackingFinalizer,
} from './manage.ts';
import { suspensionChange, trackJobStatus, type TrackedJobStatus } from './track.ts';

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

export const isJobFinished = ({ status }: Job): boolean =>
  status?.conditions?.some(
    ({ type, status: is }) => (type === 'Complete' || type === 'Failed') && is === 'True',
  ) === true;

const isManagedExternally = ({ spec }: Job): boolean =>
  spec.managedBy !== undefined && spec.managedBy !== 'kubernetes.io/job-controller';

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const job = view.get('Job', key);
  const stray = releaseOrphanPods(view, key, job);
  if (job === undefined || isJobFinished(job) || isManagedExternally(job)) {
    return stray.length === 0 ? nothingToDo : { writes: stray };
  }
  const candidates = [
    ...view.of('Pod').ownedBy(job.metadata.uid),
    ...view.of('Pod').byIndex('orphans', job.metadata.namespace ?? ''),
  ];
  const { owned, writes } = claimObjects(
    job,
    'Pod',
    candidates,
    selectorMatches(job.spec.selector),
  );
  const context = newJobSyncContext(job, owned, view);
  const managed = managePods(context);
  const verdict = context.verdict ?? finishIfComplete(context, managed);
  const tracked = trackJobStatus(context, managed, verdict);
  const waits = [
    managed.waitMs,
    verdict === undefined ? untilActiveDeadline(context) : undefined,
  ].filter((wait) => wait !== undefined);
  return {
    writes: [...stray, ...writes, ...managed.writes],
    events: suspensionEvents(job, verdict),
    finish: (failure) =>
      updateStatus(
        job,
        failure === undefined
          ? tracked
          : trackJobStatus(context, unchanged(context), context.verdict),
      ),
    ...(waits.length === 0 ? {} : { requeueAfterMs: Math.min(...waits) }),
  };
}

/** Removes the finalizer from Pods whose Job is gone. No other controller would. */
function releaseOrphanPods(
  view: ReconcileView,
  key: string,
  job: Job | undefined,
): readonly ApiWrite[] {
  return view
    .of('Pod')
    .byIndex('tracked', key)
    .filter((pod) => {
      const owner = controllerRefOf(pod);
      return job === undefined || (owner !== undefined && owner.uid !== job.metadata.uid);
    })
    .map((pod) => removeTrackingFinalizer(pod, ['the Job of {} is no more', pod.metadata.name]));
}

function managePods(context: JobSyncContext): ManageJobResult {
  const { job, verdict } = context;
  if (verdict !== undefined) return deleteActivePods(context, ['{} has ended', job.metadata.name]);
  return isTerminating(job) ? unchanged(context) : manageJob(context);
}

/** The result when no Pod was created or deleted, or a write failed. */
const unchanged = ({ active }: JobSyncContext): ManageJobResult => ({
  writes: [],
  active: active.length,
  deleted: [],
});

function finishIfComplete(
  { job, succeeded }: JobSyncContext,
  managed: ManageJobResult,
): JobFinish | undefined {
  const { completions } = job.spec;
  if (managed.active > 0 || succeeded < (completions ?? 1)) return undefined;
  return {
    isSuccess: true,
    reason: 'CompletionsReached',
    message: 'Reached expected number of succeeded pods',
  };
}

function suspensionEvents(job: Job, verdict: JobFinish | undefined): readonly ObjectEvent[] {
  const reason = verdict === undefined && !isTerminating(job) ? suspensionChange(job) : undefined;
  if (reason === undefined) return [];
  const message = reason === 'Suspended' ? 'Job suspended' : 'Job resumed';
  return [{ about: job, draft: { type: 'Normal', reason, message } }];
}

/** Writes the status, and then removes the finalizers of the Pods that it records. */
function updateStatus(job: Job, { status, counted, end }: TrackedJobStatus): ApiWrite[] {
  const because: Reason = ['{} Pods of {} are active', status.active ?? 0, job.metadata.name];
  const update: ApiWrite[] = isDeepEqual(job.status, status)
    ? []
    : [
        {
          verb: 'update',
          kind: 'Job',
          key: keyOf(job),
          subresource: 'status',
          body: { ...job, status },
          because:
            end === undefined
              ? because
              : ['{} has ended: {}', job.metadata.name, end.reason as string],
          ...(end === undefined ? {} : { done: () => endEvent(job, end) }),
        },
      ];
  const released = counted
    .filter(hasTrackingFinalizer)
    .map((pod): ApiWrite => removeTrackingFinalizer(pod, ['{} is counted', pod.metadata.name]));
  return [...update, ...released];
}

const endEvent = (
  about: Job,
  { type, reason = '', message = '' }: NonNullable<TrackedJobStatus['end']>,
): ObjectEvent => ({
  about,
  draft:
    type === 'Complete'
      ? { type: 'Normal', reason: 'Completed', message: 'Job completed' }
      : { type: 'Warning', reason, message },
});
