/** Lists what happened to a subject's workloads and Pods. */
import { formatLabels } from '../../../../api/selectors.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { controllerRefOf } from '../../../../k8s/controllers/owner.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import { deletionOf, type History, lastChangeOf, type Write } from '../../object-histories.ts';
import { type Facts, isPastDeadline, refusalOf, templateChangeOf } from './facts.ts';
import type { Rollout } from './rollout.ts';
import { changesBy, deletionCause, isServing, type Tally, type Workload } from './tally.ts';

export const relabellingOf = (pod: History<Pod>): Write<Pod> | undefined =>
  lastChangeOf(pod, ({ metadata }) => formatLabels(metadata.labels));

/** Returns the creation of a Pod that no controller made. */
export const additionOf = ({ writes }: History<Pod>): Write<Pod> | undefined =>
  writes.find(({ before, after }) => !before && after && !controllerRefOf(after));

export const isStuck = (pod: Pod | undefined): boolean =>
  [...(pod?.status?.initContainerStatuses ?? []), ...(pod?.status?.containerStatuses ?? [])].some(
    ({ state }) => /Err|BackOff|Invalid/.test(state?.waiting?.reason ?? ''),
  );

/** Returns the write with which a ReplicaSet's controller acknowledged a new template, if it changed no Pod. */
export const keepingOf = ({ holder, changes }: Tally): Write<Workload> | undefined =>
  holder.object.kind === 'ReplicaSet' && changes.length === 0 && templateChangeOf(holder)
    ? lastChangeOf(holder, ({ status }) => status?.observedGeneration)
    : undefined;

export const deletionMoment = ({ object }: History<Workload>): string =>
  `${object.kind.toLowerCase()}-deleted`;

export const creationMoment = ({ object }: History<Workload>): string =>
  object.kind === 'ReplicaSet' && controllerRefOf(object) ? 'replicaset-created' : 'applied';

/** @param namesSets whether a sentence may mention ReplicaSets. */
export function momentsOf(
  facts: Facts,
  rollout: Rollout | undefined,
  namesSets: boolean,
): Moment[] {
  const { deployment, tallies, outsiders, showsRevisions } = facts;
  const moments = new Map<string, Moment>();
  const add = (id: string, event: { readonly at: Ms } | undefined, sentence: Phrase): void => {
    if (event && !moments.has(id)) moments.set(id, { id, at: event.at, sentence });
  };
  const addAll = (
    id: string,
    events: readonly ({ readonly at: Ms } | undefined)[],
    sentence: (count: number) => Phrase,
  ): void => {
    const happened = events.filter((each) => each !== undefined).sort((a, b) => a.at - b.at);
    add(id, happened[0], sentence(happened.length));
  };

  for (const holder of [
    ...(deployment ? [deployment] : []),
    ...tallies.map((each) => each.holder),
  ]) {
    const { object, first, writes } = holder;
    const name = `${object.kind} ${object.metadata.name}`;
    if (!first) add(creationMoment(holder), writes[0], say('wasCreated', name));
    add(
      showsRevisions && holder !== deployment ? 'replicaset-scaled' : 'scaled',
      lastChangeOf<Workload>(holder, sizeOf),
      say('wasScaled', name, sizeOf(object)),
    );
    add('template', templateChangeOf(holder), say('templateChanged', name));
    add(deletionMoment(holder), deletionOf<Workload>(holder), say('wasDeleted', name));
  }

  const pods = [...tallies.flatMap((tally) => tally.pods), ...outsiders].filter(
    ({ writes }) => writes.length > 0,
  );
  const deletions = pods.flatMap((pod) => deletionOf(pod) ?? []);
  const deletionsBy = (cause: string): Write<Pod>[] =>
    deletions.filter((each) => deletionCause(each) === cause);
  const firstWrites = (test: (pod: Pod | undefined) => boolean): (Write<Pod> | undefined)[] =>
    pods.filter(({ first }) => !first).map(({ writes }) => writes.find(({ after }) => test(after)));
  const actor = namesSets ? 'ReplicaSet' : 'Kubernetes';
  addAll('added', pods.map(additionOf), (count) => say('podsAdded', count));
  addAll('relabelled', pods.map(relabellingOf), (count) => say('podsRelabelled', count));
  addAll('deleted', deletionsBy('deleted'), (count) => say('podsDeleted', count));
  addAll('collected', deletionsBy('collected'), (count) => say('podsCollected', count));
  addAll(
    'adopted',
    tallies.flatMap((tally) => changesBy(tally, 'adopted')),
    (count) => say('podsAdopted', actor, count),
  );
  addAll('kept', tallies.map(keepingOf), () => say('podsKept'));
  for (const { imbalance, wanted, sets } of tallies) {
    if (imbalance) add(imbalance.id, imbalance, say('counted', wanted, imbalance.found));
    for (const set of sets) add('refused', lastChangeOf(set, refusalOf), say('podRefused'));
  }
  addAll(
    'created',
    tallies.flatMap((tally) => changesBy(tally, 'created')),
    (count) => say('podsCreated', actor, count),
  );
  addAll('removed', deletionsBy('removed'), (count) => say('podsRemoved', actor, count));
  addAll(
    'scheduled',
    firstWrites((pod) => Boolean(pod?.spec.nodeName)),
    (count) => say('podsScheduled', count),
  );
  addAll('started', firstWrites(isServing), (count) => say('podsStarted', count));
  addAll('stuck', firstWrites(isStuck), (count) => say('podsStuck', count));
  addAll(
    'gone',
    pods.map(({ writes }) => writes.find(({ after }) => !after)),
    (count) => say('podsGone', count),
  );
  if (rollout) add('rolled', rollout, say('rolled', rollout.fewestReady));
  if (deployment) add('deadline', lastChangeOf(deployment, isPastDeadline), say('deadlinePassed'));
  return [...moments.values()];
}
