/**
 * The StatefulSet controller: Pods with stable names and their own claims, created in order and
 * updated in reverse order. Upstream: pkg/controller/statefulset (stateful_set.go,
 * stateful_set_control.go).
 *
 * Simplified (StatefulSets): Existing PersistentVolumeClaims are not compared with a changed
 * `volumeClaimTemplates`.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { isPodAvailable, isPodReady, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Pod, StatefulSet, StatefulSetStatus } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import {
  enqueueOwner,
  defineController,
  enqueueSelf,
  type ReconcileResult,
  selectorMatches,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
} from '../../client/index.ts';
import { claimObjects, setsThatSelect } from '../controller-ref-manager.ts';
import { dataHash } from '../hashes.ts';
import {
  type RevisionNaming,
  truncateHistory,
  claimRevisions,
  ensureRevision,
  templateOf,
} from '../history.ts';
import { controllerRefOf, isTerminating, orphanIndex } from '../owner.ts';
import { ordinalOf, revisionOf } from './identity.ts';
import { planStatefulSet, type Revisions } from './plan.ts';

const ofSet = enqueueOwner('StatefulSet');

const naming: RevisionNaming = {
  hashLabel: 'controller.kubernetes.io/hash',
  hash: ({ status }, data) => dataHash(data, status?.collisionCount),
};

export const statefulSetController = defineController({
  name: 'statefulset-controller',
  watches: {
    StatefulSet: enqueueSelf,
    Pod: (pod, view) => (controllerRefOf(pod) === undefined ? setsFor(view, pod) : ofSet(pod)),
    ControllerRevision: ofSet,
  },
  reads: ['PersistentVolumeClaim'],
  indexes: { Pod: { orphans: orphanIndex }, ControllerRevision: { orphans: orphanIndex } },
  reconcile,
});

const setsFor = (view: ReconcileView, pod: Pod): readonly string[] => {
  const sets = view.of('StatefulSet').inNamespace(pod.metadata.namespace ?? '');
  return setsThatSelect(sets, pod, ({ spec }) => selectorMatches(spec.selector));
};

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const set = view.get('StatefulSet', key);
  if (set === undefined) return nothingToDo;
  const candidates = [
    ...view.of('Pod').ownedBy(set.metadata.uid),
    ...view.of('Pod').byIndex('orphans', set.metadata.namespace ?? ''),
  ].filter((pod) => ordinalOf(set, pod) >= 0);
  const { owned, writes } = claimObjects(
    set,
    'Pod',
    candidates,
    selectorMatches(set.spec.selector),
  );
  const { revisions, made, old } = revisionsOf(view, set, owned);
  const step = isTerminating(set)
    ? { writes: [], events: [] }
    : planStatefulSet(view, set, owned, revisions);
  const status = calculateStatus(set, owned, revisions, view);
  const wait = (set.spec.minReadySeconds ?? 0) * 1000;
  const isWaiting = wait > 0 && status.readyReplicas !== status.availableReplicas;
  return {
    writes: [...writes, ...made, ...step.writes],
    events: step.events,
    finish: () => [...updateStatus(set, status), ...old],
    ...(isWaiting ? { requeueAfterMs: wait } : {}),
  };
}

/**
 * Returns the current and update revisions, and the writes that record them and delete old ones.
 */
function revisionsOf(
  view: ReconcileView,
  set: StatefulSet,
  pods: readonly Pod[],
): {
  readonly revisions: Revisions;
  readonly made: readonly ApiWrite[];
  readonly old: readonly ApiWrite[];
} {
  const { owned: known, writes: adopted } = claimRevisions(view, set, set.spec.selector);
  const update = ensureRevision(set, known, naming);
  const before = known.find(({ metadata }) => metadata.name === set.status?.currentRevision);
  const currentTemplate = before === undefined ? undefined : templateOf(before);
  const revisions = {
    current: before?.metadata.name ?? update.name,
    currentTemplate: currentTemplate ?? set.spec.template,
    update: update.name,
  };
  const live = new Set([revisions.current, update.name, ...pods.map(revisionOf)]);
  return {
    revisions,
    made: [...adopted, ...update.writes],
    old: truncateHistory(set, known, live),
  };
}

/** Calculates the status. A finished rollout makes the update revision the current one. */
function calculateStatus(
  set: StatefulSet,
  pods: readonly Pod[],
  { current, update }: Revisions,
  { nowMs, release }: ReconcileView,
): StatefulSetStatus {
  let [ready, available, ofCurrent, ofUpdate] = [0, 0, 0, 0];
  for (const pod of pods) {
    if (pod.status?.phase === 'Running' && isPodReady(pod)) {
      ready += 1;
      if (isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs)) available += 1;
    }
    if (isPodTerminating(pod)) continue;
    if (revisionOf(pod) === current) ofCurrent += 1;
    if (revisionOf(pod) === update) ofUpdate += 1;
  }
  const wanted = set.spec.replicas ?? 1;
  const isDone =
    (set.spec.updateStrategy?.type !== 'OnDelete' ||
      releaseHas(release, 'onDeleteCompletesRevision')) &&
    [ofUpdate, ready, pods.length].every((count) => count === wanted);
  return {
    availableReplicas: available,
    collisionCount: set.status?.collisionCount ?? 0,
    ...nonZero({ currentReplicas: isDone ? ofUpdate : ofCurrent }),
    currentRevision: isDone ? update : current,
    observedGeneration: set.metadata.generation ?? 0,
    ...nonZero({ readyReplicas: ready }),
    replicas: pods.length,
    updateRevision: update,
    ...nonZero({ updatedReplicas: ofUpdate }),
  };
}

const nonZero = (counts: Readonly<Record<string, number>>): Partial<StatefulSetStatus> =>
  Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0));

function updateStatus(set: StatefulSet, status: StatefulSetStatus): ApiWrite[] {
  const { conditions } = set.status ?? {};
  const next = conditions === undefined ? status : { ...status, conditions };
  if (isDeepEqual(set.status, next)) return [];
  return [
    {
      verb: 'update',
      kind: 'StatefulSet',
      key: keyOf(set),
      subresource: 'status',
      body: { ...set, status: next },
      because: [
        '{} of {} Pods of {} are ready',
        status.readyReplicas ?? 0,
        set.spec.replicas ?? 1,
        set.metadata.name,
      ],
    },
  ];
}
