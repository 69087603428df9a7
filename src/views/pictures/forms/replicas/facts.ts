/** Finds the Deployment, the ReplicaSets and the Pods of a subject. */
import type { ApiObject } from '../../../../api/object.ts';
import { matches, toSelector } from '../../../../api/selectors.ts';
import type { Deployment, Pod, PodSpec, ReplicaSet } from '../../../../api/types.gen.ts';
import { findNewSet, oldestFirst } from '../../../../k8s/controllers/deployment/rollout.ts';
import { controllerRefOf, isControlledBy } from '../../../../k8s/controllers/owner.ts';
import { byName } from '../../../diagrams/builder.ts';
import type { FormContext } from '../../form.ts';
import {
  deletionOf,
  historiesOf,
  type History,
  lastChangeOf,
  type Write,
} from '../../object-histories.ts';
import { isGone, type Tally, tallyOf, type Workload } from './tally.ts';

export interface Facts {
  /** The owner of all the ReplicaSets, if they are drawn and have the same. */
  readonly deployment: History<Deployment> | undefined;
  readonly tallies: readonly Tally[];
  /** The ReplicaSet that has the Deployment's template. */
  readonly current: Tally | undefined;
  /** The Pods that no tally counts, but that once belonged to one, could join one, or are in the subject. */
  readonly outsiders: readonly History<Pod>[];
  readonly showsRevisions: boolean;
}

export const isWorkload = ({ kind }: { readonly kind: string }): boolean =>
  kind === 'Deployment' || kind === 'ReplicaSet';

export const imagesOf = (spec: PodSpec | undefined): string[] =>
  spec?.containers.map(({ image = '' }) => image) ?? [];

export const templateChangeOf = (workload: History<Workload>): Write<Workload> | undefined =>
  lastChangeOf(workload, ({ spec }) => JSON.stringify(spec.template));

/** Returns the API server's reason for refusing a ReplicaSet's Pods. */
export const refusalOf = ({ status }: ReplicaSet): string | undefined =>
  status?.conditions?.find(({ reason }) => reason === 'FailedCreate')?.message;

export const isPastDeadline = ({ status }: Deployment): boolean =>
  status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded') === true;

/** Returns the uid of the ReplicaSet that owns a Pod, or did before the last action. */
export function setUidOf(pod: ApiObject, { changes }: FormContext): string | undefined {
  const owner = controllerRefOf(pod) ?? controllerRefOf(changes.before(pod) ?? pod);
  return owner?.kind === 'ReplicaSet' ? owner.uid : undefined;
}

export function readFacts(context: FormContext): Facts {
  const { objects, fields } = context;
  const namespace = objects[0]?.metadata.namespace;
  const named = new Set<string | undefined>(objects.map(({ metadata }) => metadata.uid));
  if (!objects.some(isWorkload)) for (const pod of objects) named.add(setUidOf(pod, context));
  const isNamed = ({ object }: History<ApiObject>): boolean => named.has(object.metadata.uid);
  const pods = historiesOf<Pod>('Pod', namespace, context);
  const allSets = historiesOf<ReplicaSet>('ReplicaSet', namespace, context).sort((a, b) =>
    oldestFirst(a.object, b.object),
  );
  const setsOf = (owner: History<Deployment>): History<ReplicaSet>[] =>
    allSets.filter(({ object, first = object }) =>
      isControlledBy(controllerRefOf(object) ? object : first, owner.object),
    );
  const related = historiesOf<Deployment>('Deployment', namespace, context).filter(
    (each) => isNamed(each) || setsOf(each).some(isNamed),
  );
  const deployments = related.every(isGone)
    ? related.slice(-1)
    : related.filter((each) => !isGone(each)).sort((a, b) => byName(a.object, b.object));
  const owned = new Set(deployments.flatMap(setsOf));
  const single = allSets.filter((set) => isNamed(set) && !owned.has(set));
  const tallyOfSet = (set: History<ReplicaSet>): Tally => tallyOf(set, [set], pods);
  const outsidersOf = (tallies: readonly Tally[]): History<Pod>[] => {
    const members = new Set(tallies.flatMap((tally) => tally.pods));
    return pods
      .filter(
        (pod) =>
          !members.has(pod) &&
          (!isGone(pod) || deletionOf(pod)) &&
          (isNamed(pod) || tallies.some((tally) => isNear(pod, tally))),
      )
      .sort((a, b) => byName(a.object, b.object));
  };

  const wantsRevisions = fields.has('revisions') || fields.has('rollout');
  if (!wantsRevisions && !fields.has('replicaset')) {
    const tallies = [
      ...deployments.map((each) => tallyOf(each, setsOf(each), pods)),
      ...single.map(tallyOfSet),
    ];
    return {
      deployment: undefined,
      current: undefined,
      tallies,
      outsiders: outsidersOf(tallies),
      showsRevisions: false,
    };
  }

  const all = [...owned, ...single].map(tallyOfSet);
  const deployment = deployments.length === 1 && single.length === 0 ? deployments[0] : undefined;
  const current = all.findLast(
    ({ sets }) =>
      deployment &&
      findNewSet(
        deployment.object,
        sets.map(({ object }) => object),
      ),
  );
  const inUse = all.filter(
    (tally) =>
      tally === current ||
      tally.isDeleted ||
      tally.wanted + tally.pods.length > 0 ||
      isNamed(tally.holder),
  );
  const hasOtherRevision = inUse.some(
    ({ holder }) => holder.object.metadata.name !== current?.holder.object.metadata.name,
  );
  const showsRevisions =
    wantsRevisions &&
    deployment !== undefined &&
    !isGone(deployment) &&
    (hasOtherRevision || !fields.has('replicaset'));
  const drawn = showsRevisions ? all : inUse;
  // A Deployment stands in for the ReplicaSet that it does not have yet.
  const tallies =
    all.length === 0 && !showsRevisions
      ? deployments.map((each) => tallyOf(each, [], pods))
      : drawn;
  return {
    deployment: tallies === drawn ? deployment : undefined,
    current,
    tallies,
    outsiders: outsidersOf(tallies),
    showsRevisions,
  };
}

function isNear(pod: History<Pod>, { sets, changes }: Tally): boolean {
  const { generateName, labels } = pod.object.metadata;
  if (controllerRefOf(pod.object))
    return pod.writes.length > 0 && changes.some((each) => each.pod === pod);
  return (
    sets.some(
      ({ object: { metadata, spec } }) =>
        generateName === `${metadata.name}-` || matches(toSelector(spec.selector), labels),
    ) || changes.some((each) => each.pod === pod)
  );
}
