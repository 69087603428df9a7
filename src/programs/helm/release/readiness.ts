/**
 * Decides whether an object is ready. Follows kubernetes-sigs/cli-utils pkg/kstatus/status and
 * helm/helm internal/statusreaders.
 *
 * Simplified (Helm): `--wait` judges a StatefulSet or a ReplicaSet by its own status. If its Pods
 * crash, the command ends at `--timeout`, and not earlier.
 */
import type { JsonObject } from '../../../lib/json.ts';

export interface Readiness {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}

interface StatusCondition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

const current: Readiness = { status: 'Current', message: 'Resource is current' };
const inProgress = (message: string): Readiness => ({ status: 'InProgress', message });
const failed = (message: string): Readiness => ({ status: 'Failed', message });

/** Returns the value at a path such as `status.replicas`. */
const field = (object: JsonObject, path: string): unknown =>
  path.split('.').reduce<unknown>((at, key) => (at as JsonObject | undefined)?.[key], object);

const count = (object: JsonObject, path: string, fallback = 0): number =>
  Number(field(object, path) ?? fallback);

function condition(object: JsonObject, type: string): StatusCondition | undefined {
  const all = field(object, 'status.conditions');
  return Array.isArray(all) ? (all as StatusCondition[]).find((c) => c?.type === type) : undefined;
}

const isTrue = (object: JsonObject, type: string): boolean =>
  condition(object, type)?.status === 'True';

/** Reports a count of the status that is below the wanted number. */
function tooFew(object: JsonObject, label: string, name: string, wanted: number) {
  const have = count(object, `status.${name}`);
  return have < wanted ? inProgress(`${label}: ${have}/${wanted}`) : undefined;
}

function tooMany(object: JsonObject, wanted: number) {
  const extra = count(object, 'status.replicas') - wanted;
  return extra > 0 ? inProgress(`Pending termination: ${extra}`) : undefined;
}

function deployment(object: JsonObject): Readiness {
  const reason = condition(object, 'Progressing')?.reason;
  if (field(object, 'spec.paused') === true) return current;
  if (reason === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded');
  const wanted = count(object, 'spec.replicas', 1);
  const pending =
    tooFew(object, 'Replicas', 'replicas', wanted) ??
    tooFew(object, 'Updated', 'updatedReplicas', wanted) ??
    tooMany(object, wanted) ??
    tooFew(object, 'Available', 'availableReplicas', wanted) ??
    tooFew(object, 'Ready', 'readyReplicas', wanted);
  if (pending !== undefined) return pending;
  if (
    reason !== 'NewReplicaSetAvailable' &&
    count(object, 'spec.progressDeadlineSeconds') < 2 ** 31 - 1
  )
    return inProgress('ReplicaSet not Available');
  return isTrue(object, 'Available') ? current : inProgress('Deployment not Available');
}

function statefulSet(object: JsonObject): Readiness {
  if (field(object, 'spec.updateStrategy.type') === 'OnDelete') return current;
  const wanted = count(object, 'spec.replicas', 1);
  const partition = count(object, 'spec.updateStrategy.rollingUpdate.partition');
  return (
    tooFew(object, 'Replicas', 'replicas', wanted) ??
    tooFew(object, 'Ready', 'readyReplicas', wanted) ??
    tooMany(object, wanted) ??
    tooFew(object, 'updated', 'updatedReplicas', wanted - partition) ??
    current
  );
}

function replicaSet(object: JsonObject): Readiness {
  if (isTrue(object, 'ReplicaFailure')) return inProgress('Replica Failure condition. Check Pods');
  const wanted = count(object, 'spec.replicas', 1);
  return (
    tooFew(object, 'Labelled', 'fullyLabeledReplicas', wanted) ??
    tooFew(object, 'Available', 'availableReplicas', wanted) ??
    tooMany(object, wanted) ??
    current
  );
}

function daemonSet(object: JsonObject): Readiness {
  if (field(object, 'status.observedGeneration') === undefined)
    return inProgress('DaemonSet status.observedGeneration not found');
  const wanted = count(object, 'status.desiredNumberScheduled');
  return (
    tooFew(object, 'Current', 'currentNumberScheduled', wanted) ??
    tooFew(object, 'Updated', 'updatedNumberScheduled', wanted) ??
    tooFew(object, 'Available', 'numberAvailable', wanted) ??
    current
  );
}

function pod(object: JsonObject): Readiness {
  const phase = field(object, 'status.phase');
  if (phase === 'Pending') return inProgress('Pod is in the Pending phase');
  if (phase !== 'Running' || isTrue(object, 'Ready')) return current;
  const crashing = ((field(object, 'status.containerStatuses') ?? []) as JsonObject[])
    .filter((status) => field(status, 'state.waiting.reason') === 'CrashLoopBackOff')
    .map((status) => status['name']);
  return crashing.length > 0
    ? failed(`Containers in CrashLoop state: ${crashing.join(',')}`)
    : inProgress('Pod is running but is not Ready');
}

function finishedJob(object: JsonObject): Readiness {
  if (isTrue(object, 'Complete')) return current;
  if (!isTrue(object, 'Failed')) return inProgress('Job in progress');
  const completions = count(object, 'spec.completions', count(object, 'spec.parallelism', 1));
  return failed(`Job Failed. failed: ${count(object, 'status.failed')}/${completions}`);
}

function startedJob(object: JsonObject): Readiness {
  if (isTrue(object, 'Failed')) return finishedJob(object);
  return field(object, 'status.startTime') === undefined ? inProgress('Job not started') : current;
}

function claim(object: JsonObject): Readiness {
  const phase = String(field(object, 'status.phase') ?? 'unknown');
  return phase === 'Bound' ? current : inProgress(`PVC is not Bound. phase: ${phase}`);
}

/** Judges any other kind by its conditions. */
function otherKind(object: JsonObject): Readiness {
  const stalled = condition(object, 'Stalled');
  if (stalled?.status === 'True') return failed(stalled.message ?? '');
  const ready = condition(object, 'Ready');
  return ready === undefined || ready.status === 'True' ? current : inProgress(ready.message ?? '');
}

const byKind: Readonly<Record<string, (object: JsonObject) => Readiness>> = {
  CustomResourceDefinition: (object) =>
    isTrue(object, 'Established') ? current : inProgress('Install in progress'),
  DaemonSet: daemonSet,
  Deployment: deployment,
  Job: startedJob,
  PersistentVolumeClaim: claim,
  Pod: pod,
  ReplicaSet: replicaSet,
  StatefulSet: statefulSet,
};

/** Judges an object for `--wait`. */
export function readinessOf(kind: string, object: JsonObject): Readiness {
  if (field(object, 'metadata.deletionTimestamp') !== undefined)
    return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  const generation = count(object, 'metadata.generation');
  const observed = count(object, 'status.observedGeneration', generation);
  if (observed !== generation) {
    return inProgress(
      `${kind} generation is ${generation}, but latest observed generation is ${observed}`,
    );
  }
  return (byKind[kind] ?? otherKind)(object);
}

/** Judges an object for `--wait-for-jobs`. */
export const readinessWithJobs = (kind: string, object: JsonObject): Readiness =>
  kind === 'Job' ? finishedJob(object) : readinessOf(kind, object);

/** Judges a hook. A Job or a Pod must finish; any other object only has to exist. */
export function hookReadiness(kind: string, object: JsonObject): Readiness {
  if (kind === 'Job') return finishedJob(object);
  const phase = field(object, 'status.phase');
  if (kind !== 'Pod' || phase === 'Succeeded') return current;
  return phase === 'Failed'
    ? failed(`pod ${String(field(object, 'metadata.name'))} failed`)
    : inProgress('Pod in progress');
}
