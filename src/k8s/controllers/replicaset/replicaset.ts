/**
 * The ReplicaSet controller: counts the Pods that it owns and that match its selector, creates
 * missing ones, deletes surplus ones and updates the status. It also serves ReplicationControllers,
 * the older name for the same thing. Upstream: pkg/controller/replicaset (replica_set.go,
 * replica_set_utils.go).
 */
import {
  isPodActive,
  isPodAvailable,
  isPodReady,
  isPodFinished,
} from '../../../api/kinds/pod/queries.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import type {
  Pod,
  PodTemplateSpec,
  ReplicaSet,
  ReplicaSetCondition,
  ReplicaSetStatus,
} from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import {
  type Controller,
  enqueueOwner,
  defineController,
  enqueueSelf,
  hasTooManyUnschedulable,
  mapMatches,
  type LabelPredicate,
  type ReconcileResult,
  selectorMatches,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
  type WriteFailure,
  type Reason,
} from '../../client/index.ts';
import { claimObjects, setsThatSelect } from '../controller-ref-manager.ts';
import { withCondition, withoutCondition } from '../condition.ts';
import { controllerRefOf, isTerminating, orphanIndex } from '../owner.ts';
import { createPod, deletePod, podFromTemplate } from '../pod-control.ts';
import { rankForDeletion } from '../pod-ranking.ts';
import { Trackers } from '../trackers.ts';
import { type OpenPods, ReplicaTracker } from './replica-tracker.ts';

const burstReplicas = 500;
/** A smaller set is cheaper to count than to track, since a tracker reads the changes of all Pods. */
const minTrackedReplicas = 100;
const trackers = new Trackers<ReplicaTracker>();

/** The two kinds that this file serves. */
type SetKind = 'ReplicaSet' | 'ReplicationController';

/** The fields that both kinds share. */
interface PodSet extends ApiObject {
  readonly spec: {
    readonly replicas?: number;
    readonly minReadySeconds?: number;
    readonly template?: PodTemplateSpec;
  };
  readonly status: ReplicaSetStatus;
}

export const replicaSetController = podSetController('ReplicaSet', 'replicaset-controller');
export const replicationControllerController = podSetController(
  'ReplicationController',
  'replication-controller',
);

function podSetController(kind: SetKind, name: string): Controller {
  const ofOwner = enqueueOwner(kind);
  return defineController({
    name,
    watches: {
      [kind]: enqueueSelf,
      Pod: (pod: Pod, view: ReconcileView) =>
        controllerRefOf(pod) === undefined ? setsFor(view, kind, pod) : ofOwner(pod),
    },
    indexes: { Pod: { orphans: orphanIndex } },
    reconcile: (view, key) => reconcile(view, kind, key),
  });
}

const matcherOf = (kind: SetKind, set: ApiObject): LabelPredicate => {
  const { selector } = (set as ReplicaSet).spec;
  if (kind === 'ReplicaSet') return selectorMatches(selector);
  return mapMatches(selector as unknown as Readonly<Record<string, string>>);
};

/** Sets whose selectors match an orphan: one of them may adopt it. */
function setsFor(view: ReconcileView, kind: SetKind, pod: Pod): readonly string[] {
  const sets: readonly ApiObject[] = view.of(kind).inNamespace(pod.metadata.namespace ?? '');
  return setsThatSelect(sets, pod, (set) => matcherOf(kind, set));
}

function reconcile(view: ReconcileView, kind: SetKind, key: string): ReconcileResult {
  const set = view.get(kind, key) as PodSet | undefined;
  const replicas = set?.spec.replicas ?? 1;
  if (replicas < minTrackedReplicas) trackers.forget(view, key);
  if (set === undefined) return nothingToDo;
  const matches = matcherOf(kind, set);
  const orphans = view.of('Pod').byIndex('orphans', set.metadata.namespace ?? '');
  const claim = (pods: readonly Pod[]) =>
    claimObjects(set, 'Pod', [...pods, ...orphans].filter(isPodActive), matches);
  const { pods, settled } =
    replicas < minTrackedReplicas
      ? { pods: view.ownedBy(set, 'Pod'), settled: 0 }
      : openPods(view, set, matches);
  const { owned, writes } = claim(pods);
  const missing = replicas - owned.length - settled;
  const changes =
    isTerminating(set) || missing === 0
      ? []
      : missing > 0
        ? createPods(set, hasTooManyUnschedulable(owned) ? 0 : Math.min(missing, burstReplicas))
        : deletePods(
            view,
            set,
            claim(view.ownedBy(set, 'Pod')).owned,
            Math.min(-missing, burstReplicas),
          );
  const status = {
    ...calculateStatus(set, owned, settled, view.nowMs),
    ...(kind === 'ReplicaSet' &&
      releaseHas(view.release, 'DeploymentReplicaSetTerminatingReplicas') && {
        terminatingReplicas: pods.filter(
          (pod) => isTerminating(pod) && !isPodFinished(pod) && matches(pod.metadata.labels),
        ).length,
      }),
  };
  const wait = untilAvailable(set, owned, status, view.nowMs);
  return {
    writes: [...writes, ...changes],
    finish: (failure) => updateStatus(kind, set, status, missing, failure, view.nowMs),
    ...(wait === undefined ? {} : { requeueAfterMs: wait }),
  };
}

function openPods(view: ReconcileView, set: PodSet, matches: LabelPredicate): OpenPods {
  const { selector, template, minReadySeconds = 0 } = (set as ReplicaSet).spec;
  const labels = template?.metadata?.labels;
  const isFullyLabeled = mapMatches(labels);
  const isSettled = (pod: Pod) =>
    matches(pod.metadata.labels) &&
    isFullyLabeled(pod.metadata.labels) &&
    isPodAvailable(pod, minReadySeconds, view.nowMs);
  const basis = [set.metadata.uid, JSON.stringify([selector, labels, minReadySeconds])];
  return trackers
    .of(view, keyOf(set), basis, () => new ReplicaTracker(view, set, isSettled))
    .update();
}

function createPods(set: PodSet, count: number): ApiWrite[] {
  const body = podFromTemplate(set, set.spec.template);
  const because: Reason = ['{} wants {} replicas', set.metadata.name, set.spec.replicas ?? 1];
  return Array.from({ length: count }, () => createPod(set, body, because));
}

function deletePods(
  view: ReconcileView,
  set: PodSet,
  pods: readonly Pod[],
  count: number,
): ApiWrite[] {
  const because: Reason = [
    '{} wants {} replicas, not {}',
    set.metadata.name,
    set.spec.replicas ?? 1,
    pods.length,
  ];
  if (count >= pods.length) return pods.map((pod) => deletePod(set, pod, because));
  return rankForDeletion(pods, relatedPods(view, set), view.nowMs)
    .slice(0, count)
    .map((pod) => deletePod(set, pod, because));
}

/**
 * Returns the active Pods of all ReplicaSets with the same owner, such as a Deployment. A
 * ReplicaSet without an owner has none, so it ignores how crowded a node is.
 */
function relatedPods(view: ReconcileView, set: PodSet): readonly Pod[] {
  const owner = controllerRefOf(set);
  if (owner === undefined) return [];
  const sets = view.of('ReplicaSet').ownedBy(owner.uid);
  return sets.flatMap((each) => view.of('Pod').ownedBy(each.metadata.uid)).filter(isPodActive);
}

function calculateStatus(
  set: PodSet,
  pods: readonly Pod[],
  settled: number,
  nowMs: number,
): ReplicaSetStatus {
  const template = Object.entries(set.spec.template?.metadata?.labels ?? {});
  let [fullyLabeled, ready, available] = [settled, settled, settled];
  for (const pod of pods) {
    const { labels } = pod.metadata;
    if (template.every(([name, value]) => labels?.[name] === value)) fullyLabeled += 1;
    if (!isPodReady(pod)) continue;
    ready += 1;
    if (isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs)) available += 1;
  }
  return {
    replicas: pods.length + settled,
    fullyLabeledReplicas: fullyLabeled,
    readyReplicas: ready,
    availableReplicas: available,
  };
}

/** Returns when to reconcile again, because ready Pods become available without any event. */
function untilAvailable(
  set: PodSet,
  pods: readonly Pod[],
  status: ReplicaSetStatus,
  nowMs: number,
): number | undefined {
  const seconds = set.spec.minReadySeconds ?? 0;
  if (seconds === 0 || status.readyReplicas === status.availableReplicas) return undefined;
  const isWaiting = pods.some((pod) => isPodReady(pod) && !isPodAvailable(pod, seconds, nowMs));
  return isWaiting ? seconds * 1000 : undefined;
}

/**
 * Writes the status only if it has changed. Otherwise the controller would trigger itself for ever.
 */
function updateStatus(
  kind: SetKind,
  set: PodSet,
  counted: ReplicaSetStatus,
  missing: number,
  failure: WriteFailure | undefined,
  nowMs: number,
): ApiWrite[] {
  const conditions = failureCondition(set.status?.conditions, missing, failure, nowMs);
  const status: ReplicaSetStatus = {
    ...nonZero(counted),
    replicas: counted.replicas,
    ...(conditions.length === 0 ? {} : { conditions }),
    observedGeneration: set.metadata.generation ?? 0,
  };
  if (isDeepEqual(nonZero(set.status ?? {}), nonZero(status))) return [];
  const because: Reason = [
    '{} has {} Pods, {} of them ready',
    set.metadata.name,
    counted.replicas,
    counted.readyReplicas as number,
  ];
  return [
    {
      verb: 'update',
      kind,
      key: keyOf(set),
      subresource: 'status',
      body: { ...set, status },
      because,
    },
  ];
}

function failureCondition(
  conditions: readonly ReplicaSetCondition[] | undefined,
  missing: number,
  failure: WriteFailure | undefined,
  nowMs: number,
): readonly ReplicaSetCondition[] {
  if (failure === undefined) return withoutCondition(conditions, 'ReplicaFailure');
  if (conditions?.some(({ type }) => type === 'ReplicaFailure')) return conditions;
  return withCondition(conditions, {
    type: 'ReplicaFailure',
    status: 'True',
    reason: missing < 0 ? 'FailedDelete' : 'FailedCreate',
    message: failure.message,
    lastTransitionTime: formatTime(nowMs),
  });
}

/** Omits zeros, as omitempty does. `terminatingReplicas` is a pointer, so its zero stays. */
function nonZero(status: object): object {
  return Object.fromEntries(
    Object.entries(status).filter(([name, value]) => value !== 0 || name === 'terminatingReplicas'),
  );
}
