/**
 * Turns planned sizes into writes of ReplicaSets, with their revisions and annotations. The rules
 * are those of pkg/controller/deployment (sync.go, util/deployment_util.go).
 */
import { type ApiObject, keyOf, type ObjectMeta } from '../../../api/object.ts';
import type { Deployment, ReplicaSet, ReplicaSetSpec } from '../../../api/types.gen.ts';
import type { ApiWrite, Reason, ReconcileView, WriteFailure } from '../../client/index.ts';
import { take } from '../collections.ts';
import { templateHash } from '../hashes.ts';
import { controllerReference, isTerminating } from '../owner.ts';
import { deploymentEvents } from './events.ts';
import {
  annotatedNumber,
  annotationKeys,
  isPopulated,
  type Rollout,
  sizeOf,
  templateHashLabel,
} from './rollout.ts';
import type { SizePlan } from './sizes.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

type Annotations = Readonly<Record<string, string>>;
type SetWrite = ApiWrite & { readonly body: ReplicaSet };

/** The writes of ReplicaSets, and the state that they lead to. */
export interface SetChanges {
  readonly writes: readonly ApiWrite[];
  readonly sets: readonly ReplicaSet[];
  /** The new ReplicaSet, if this reconcile maintains or creates one. */
  readonly maintained?: ReplicaSet | undefined;
}

const maxHistoryLength = 2_000;
const notInherited: ReadonlySet<string> = new Set([
  ...Object.values(annotationKeys),
  'kubectl.kubernetes.io/last-applied-configuration',
  'deprecated.deployment.rollback.to',
]);

const revisionNumber = (set: ReplicaSet): number => annotatedNumber(set, 'revision') || 0;
const nextRevision = ({ oldSets }: Rollout): number =>
  1 + Math.max(0, ...oldSets.map(revisionNumber));

const inheritedAnnotations = ({ metadata }: Deployment): Annotations =>
  Object.fromEntries(
    Object.entries(metadata.annotations ?? {}).filter(([key]) => !notInherited.has(key)),
  );

const sizeAnnotations = ({ desired, maxTotal }: Rollout): Annotations => ({
  [annotationKeys.desired]: String(desired),
  [annotationKeys.maxTotal]: String(maxTotal),
});

export function hasAnnotations({ metadata }: ApiObject, annotations: Annotations): boolean {
  for (const key in annotations) if (metadata.annotations?.[key] !== annotations[key]) return false;
  return true;
}

export const withAnnotations = <T extends ApiObject>(object: T, annotations: Annotations): T => ({
  ...object,
  metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...annotations } },
});

export function planSetWrites(
  rollout: Rollout,
  plan: SizePlan,
  { release, machine }: ReconcileView,
): SetChanges {
  const { deployment, sets, newSet, oldSets } = rollout;
  // A second update of a ReplicaSet would conflict, so it builds on the first and takes its place.
  const updates = new Map<ReplicaSet, SetWrite>();
  const latest = (set: ReplicaSet): ReplicaSet => updates.get(set)?.body ?? set;
  const refresh = newSet && refreshWrite(rollout, newSet, machine);
  if (refresh) updates.set(newSet, refresh);
  for (const [set, size] of plan.assignments) {
    const write = sizeWrite(rollout, latest(set), size);
    if (write) updates.set(set, write);
  }
  const creations =
    plan.initialSize === undefined ? [] : [createWrite(rollout, plan.initialSize, release)];
  const deletions = plan.mayPrune ? pruneWrites(deployment, oldSets.map(latest)) : [];
  return {
    writes: [...creations, ...updates.values(), ...deletions],
    sets: [...sets.map(latest), ...creations.map(({ body }) => body)],
    maintained: newSet ? latest(newSet) : creations[0]?.body,
  };
}

const updateWrite = (
  set: ReplicaSet,
  annotations: Annotations,
  spec: Partial<ReplicaSetSpec>,
  because: Reason,
): SetWrite => ({
  verb: 'update',
  kind: 'ReplicaSet',
  key: keyOf(set),
  body: { ...withAnnotations(set, annotations), spec: { ...set.spec, ...spec } },
  because,
});

/** Copies the Deployment's settings to the new ReplicaSet, and makes it the highest revision. */
function refreshWrite(
  rollout: Rollout,
  set: ReplicaSet,
  machine: ReconcileView['machine'],
): SetWrite | undefined {
  const annotations = {
    ...inheritedAnnotations(rollout.deployment),
    ...revisionAnnotations(set, nextRevision(rollout)),
  };
  const minReadySeconds = rollout.deployment.spec.minReadySeconds ?? 0;
  if (hasAnnotations(set, annotations) && minReadySeconds === (set.spec.minReadySeconds ?? 0))
    return undefined;
  const revision = annotations[annotationKeys.revision] ?? revisionText(set);
  const because: Reason = ['{} is revision {}', set.metadata.name, revision];
  const isReset =
    set.spec.minReadySeconds && (!machine || hasCorrection(machine, 'minReadySecondsReset'));
  return updateWrite(
    set,
    annotations,
    minReadySeconds || isReset ? { minReadySeconds } : {},
    because,
  );
}

export const revisionText = ({ metadata }: ReplicaSet): string =>
  metadata.annotations?.[annotationKeys.revision] ?? '';

/** Returns the annotations that raise a ReplicaSet's revision, as after a rollback. */
function revisionAnnotations(set: ReplicaSet, revision: number): Annotations {
  const former = revisionNumber(set);
  if (former >= revision) return {};
  const raised = { [annotationKeys.revision]: String(revision) };
  if (former <= 0) return raised;
  const stored = set.metadata.annotations?.[annotationKeys.history];
  const history = stored !== undefined ? `,${stored},${former}` : `,${former}`;
  const cut = history.indexOf(',', history.length - maxHistoryLength - 1);
  return { ...raised, [annotationKeys.history]: history.slice(cut + 1) };
}

function sizeWrite(rollout: Rollout, set: ReplicaSet, to: number): SetWrite | undefined {
  const { name } = set.metadata;
  const from = sizeOf(set);
  const annotations = sizeAnnotations(rollout);
  if (from === to && hasAnnotations(set, annotations)) return undefined;
  return {
    ...updateWrite(set, annotations, { replicas: to }, ['scale {} from {} to {}', name, from, to]),
    done: () =>
      from === to ? undefined : deploymentEvents.scaled(rollout.deployment, name, from, to),
  };
}

function createWrite(rollout: Rollout, replicas: number, release: string): SetWrite {
  const { deployment } = rollout;
  const { template, selector, minReadySeconds } = deployment.spec;
  const { namespace } = deployment.metadata;
  const hash = templateHash(template, deployment.status?.collisionCount, release);
  const name = `${deployment.metadata.name}-${hash}`;
  const labels = { ...template.metadata?.labels, [templateHashLabel]: hash };
  const annotations = {
    [annotationKeys.revision]: String(nextRevision(rollout)),
    ...inheritedAnnotations(deployment),
    ...sizeAnnotations(rollout),
  };
  // The API server fills in the rest of the metadata.
  const metadata: object = {
    name,
    namespace,
    labels,
    annotations,
    ownerReferences: [controllerReference(deployment)],
  };
  return {
    verb: 'create',
    kind: 'ReplicaSet',
    key: `${namespace}/${name}`,
    body: {
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: metadata as ObjectMeta,
      spec: {
        replicas,
        ...(minReadySeconds ? { minReadySeconds } : {}),
        selector: {
          ...selector,
          matchLabels: { ...selector.matchLabels, [templateHashLabel]: hash },
        },
        template: { ...template, metadata: { ...template.metadata, labels } },
      },
      status: { replicas: 0 },
    },
    because: ['{} has a template without a ReplicaSet', deployment.metadata.name],
    done: () => (replicas > 0 ? deploymentEvents.scaled(deployment, name, 0, replicas) : undefined),
    failed: (failure) =>
      isHashCollision(failure) ? undefined : deploymentEvents.notCreated(deployment, name, failure),
  };
}

export const isHashCollision = ({ reason }: WriteFailure): boolean => reason === 'AlreadyExists';

/** Whether a ReplicaSet wants no Pods, and its controller has confirmed that it has none. */
const isDrained = (set: ReplicaSet): boolean =>
  !isPopulated(set) &&
  !set.status?.replicas &&
  (set.metadata.generation ?? 0) <= (set.status?.observedGeneration ?? 0);

function pruneWrites({ metadata, spec }: Deployment, oldSets: readonly ReplicaSet[]): ApiWrite[] {
  const limit = spec.revisionHistoryLimit ?? Infinity;
  if (oldSets.length <= limit) return [];
  const history = oldSets
    .filter((set) => !isTerminating(set))
    .sort((a, b) => revisionNumber(a) - revisionNumber(b));
  return take(history, history.length - limit)
    .filter(isDrained)
    .map((set) => ({
      verb: 'delete',
      kind: 'ReplicaSet',
      key: keyOf(set),
      accepts: [404],
      because: ['{} keeps {} old ReplicaSets', metadata.name, limit],
    }));
}
