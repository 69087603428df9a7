/** Lists what happened. Of several things to which the same happened, one gets the number. */
import type { Ms } from '../../../../kernel/index.ts';
import { row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Item, Moment, Part } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { diskSizeText } from '../../../provider-views.ts';
import type { PlacedPod } from '../placement/pod-facts.ts';
import type { CloudFacts } from './facts.ts';
import type { PoolNode } from './node-facts.ts';
import type { DiskFacts } from './volume-facts.ts';

type Occurrence = readonly [id: string, at: Ms | undefined, sentence: Phrase];

interface OwnedMoment extends Moment {
  /** The facts of the node, Pod, disk or object that carries its number. */
  readonly owner: object;
}

/** Stands for a time before the first numbered moment. */
export const beforeReplay = 'before-replay';

export class Moments {
  /** The numbered ones, in the order of time. */
  readonly all: readonly OwnedMoment[];

  constructor(facts: CloudFacts) {
    const { nodes, pods, disks, pendingAt } = facts;
    const { numbers } = facts.context;
    const of = <T extends object>(owners: readonly T[], list: (owner: T) => Occurrence[]) =>
      owners
        .flatMap((owner) =>
          list(owner).flatMap(([id, at, sentence]) =>
            at === undefined ? [] : { id, at, sentence, owner },
          ),
        )
        .toSorted((a, b) => a.at - b.at);
    const newNodes = new Set(nodes.flatMap(({ name, readyAt }) => (readyAt ? name : [])));
    // A Pod that waited for a node, or that got a new one, explains more than one that started at once.
    const telling = pods.filter((each) => pendingAt.has(each) || newNodes.has(each.machine));
    const candidates = [
      ...objectMoments(facts).flatMap(([owner, occurrence]) => of([owner], () => [occurrence])),
      ...of(nodes, nodeMoments),
      ...of(telling, (each) => arrivalMoments(each, facts)),
      ...of(numbers?.includes('pending') ? [] : pods, (each) => arrivalMoments(each, facts)),
      ...of(pods, (each) => departureMoments(each, facts)),
      ...nextEvictionMoments(facts).flatMap(([owner, occurrence]) =>
        of([owner], () => [occurrence]),
      ),
      ...of(disks, diskMoments),
    ];
    this.all = candidates
      .filter(({ id }) => numbers?.includes(id) !== false)
      .filter((moment) => candidates.find(({ id }) => id === moment.id) === moment)
      .toSorted((a, b) => a.at - b.at);
  }

  /** Returns the moment's id if one of these carries its number. */
  badge(id: string, ...owners: readonly object[]): string | undefined {
    return this.all.some((each) => each.id === id && owners.includes(each.owner)) ? id : undefined;
  }

  isOwner(owner: object): boolean {
    return this.all.some((each) => each.owner === owner);
  }

  /** Returns the moment with which a replay shows what happened at a time. */
  at(time: Ms | undefined): string | undefined {
    if (time === undefined) return undefined;
    return this.all.findLast(({ at }) => at <= time)?.id ?? beforeReplay;
  }

  /** Returns the signs of a part that shows what happened to its owners at a time. */
  signs(
    id: string,
    time: Ms | undefined,
    ...owners: readonly object[]
  ): Pick<Part, 'badge' | 'addedIn'> {
    const badge = this.badge(id, ...owners);
    return { badge, addedIn: badge ?? this.at(time) };
  }
}

/** Returns a value. If it has changed, the old one stays beside it, struck out. */
export function changedText(
  now: string,
  before: string | undefined,
  signs: Pick<Part, 'badge' | 'addedIn'>,
): Item {
  const { badge, addedIn = beforeReplay } = signs;
  if (before === undefined || before === now) return text('name', now);
  return row([
    text('name', before, { removedIn: addedIn }),
    text('name', `→ ${now}`, { tone: 'accent', addedIn, badge }),
  ]);
}

function objectMoments({
  context,
  balancers,
  hpas,
}: CloudFacts): (readonly [object, Occurrence])[] {
  const { objects, changes } = context;
  return [
    ...objects
      .filter(({ kind, metadata }) => !/^Node/.test(kind) && changes.hasCreated(metadata.uid))
      .map((object) => {
        const sentence = say('objectWasCreated', object.kind, object.metadata.name);
        return [object, ['created', changes.writesOf(object)[0]?.at, sentence]] as const;
      }),
    ...balancers.flatMap((each) => {
      const { service, address = '', addressAt, releasedAt } = each;
      const { name } = service.metadata;
      return [
        [each, ['address', addressAt, say('addressWasGiven', name, address)]],
        [each, ['released', releasedAt, say('addressWasReleased', name)]],
      ] as const;
    }),
    ...hpas.map((each) => {
      const sentence = say('hpaScaled', each.hpa.status?.desiredReplicas ?? 0);
      return [each, ['scaled', each.scaledAt, sentence]] as const;
    }),
  ];
}

function nodeMoments(node: PoolNode): Occurrence[] {
  const { name, zone, state, requestedAt } = node;
  const loss = placement(state?.fault === 'cableCut' ? 'cableWasCut' : 'powerWasCut', name);
  return [
    ['node-requested', requestedAt, say('nodeWasRequested', name, zone)],
    ['node-ready', node.readyAt, say('nodeJoined', name)],
    ['failed', state?.failedAt, loss],
    ['not-ready', notReadyAt(node), placement('statusChanged', name, 'NotReady')],
    ['tainted', node.taintedAt, placement('nodeWasTainted', name)],
    ['back', backAt(node), placement('nodeCameBack', name)],
    ['unneeded', node.unneededAt, say('nodeIsUnneeded', name)],
    ['cordoned', node.cordonedAt, placement('nodeWasCordoned', name)],
    ['node-removed', node.removedAt, say('nodeWasRemoved', name)],
  ];
}

export const notReadyAt = ({ state, phase }: PoolNode): Ms | undefined =>
  state?.isReady === false && phase !== 'Creating' ? state.readinessChangedAt : undefined;

/** The first boot of a new machine is no return. */
export const backAt = ({ state, phase, readyAt = 0 }: PoolNode): Ms | undefined =>
  phase !== 'Creating' && state?.back && state.back.at > readyAt ? state.back.at : undefined;

function arrivalMoments(placed: PlacedPod, { pendingAt }: CloudFacts): Occurrence[] {
  const { name } = placed.pod.metadata;
  if (placed.isGone) return [];
  return [
    ['pending', pendingAt.get(placed), say('podFoundNoNode', name)],
    ['scheduled', placed.scheduledAt, placement('podWasScheduled', name, placed.machine)],
    ['started', placed.startedAt, placement('containerStarted', name)],
  ];
}

function departureMoments(placed: PlacedPod, { refusals }: CloudFacts): Occurrence[] {
  const { pod, machine, deletedAt, evictedBy } = placed;
  const { name } = pod.metadata;
  if (machine === '') return [];
  return [
    ['refused', refusals.get(name), placement('evictionWasRefused', name)],
    evictedBy
      ? ['evicted', deletedAt, placement('podWasEvicted', name)]
      : ['deleted', deletedAt, placement('podWasDeleted', name)],
  ];
}

/** Returns the first two evicted Pods, and the Pod that was created between these evictions. */
export function evictionsOf({
  pods,
}: CloudFacts): Partial<Record<'first' | 'successor' | 'next', PlacedPod | undefined>> {
  const [first, next] = pods
    .filter(({ evictedBy, deletedAt }) => evictedBy && deletedAt !== undefined)
    .toSorted((a, b) => (a.deletedAt ?? 0) - (b.deletedAt ?? 0));
  const [from, to] = [first?.deletedAt ?? Infinity, next?.deletedAt ?? Infinity];
  const successor = pods.find(({ createdAt = -1 }) => createdAt >= from && createdAt < to);
  return { first, successor, next };
}

/** These exist only in a subject that asks for them. */
function nextEvictionMoments(facts: CloudFacts): (readonly [PlacedPod, Occurrence])[] {
  if (facts.context.numbers === undefined) return [];
  const { successor, next } = evictionsOf(facts);
  const moments: (readonly [PlacedPod, Occurrence])[] = [];
  if (successor) {
    const sentence = placement('podWasScheduled', successor.pod.metadata.name, successor.machine);
    moments.push([successor, ['successor', successor.scheduledAt, sentence]]);
  }
  if (next) {
    const sentence = placement('podWasEvicted', next.pod.metadata.name);
    moments.push([next, ['evicted-next', next.deletedAt, sentence]]);
  }
  return moments;
}

const diskMoments = (disk: DiskFacts): Occurrence[] => [
  ['provisioned', disk.provisionedAt, say('diskWasCreated', disk.zone)],
  ['detached', disk.detached?.at, say('diskWasDetached', disk.detached?.from ?? '')],
  ['attached', disk.attachedAt, say('diskWasAttached', disk.machine ?? '')],
  ['resized', disk.resized?.at, say('diskWasResized', diskSizeText(disk.bytes))],
  ['disk-deleted', disk.deletedAt, say('diskWasDeleted')],
];
