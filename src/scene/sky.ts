/** What floats above the tanks: owners in ranks, and Services in the lower one. */
import type { OwnerView, PodView, ServiceView } from '../worker/protocol.ts';
import type {
  Attention,
  CardGlyph,
  NoteGlyph,
  OwnerGlyph,
  ServiceGlyph,
  Version,
} from './frame.ts';
import { type Box, centreOf } from './geometry.ts';
import type { SceneModel } from './model.ts';
import { hueOf, isSystem } from './text.ts';
import { WAITING_LEAST, type WaitingRoom } from './waiting.ts';

/** Heights: of a float, between two ranks, and under them, for owner lines. */
const ROOMY = { float: 42, gap: 18, basin: 44 };
const TIGHT = { float: 36, gap: 10, basin: 32 };
const FLAT = { float: 36, gap: 6, basin: 20 };
/** A stage lower than these has a lower sky. */
const LOW = 440;
const LOWEST = 300;

type Ranks = typeof ROOMY;
const ranksOf = (stage: number): Ranks => (stage < LOWEST ? FLAT : stage < LOW ? TIGHT : ROOMY);
const heightOf = ({ float, gap, basin }: Ranks): number => 2 * float + gap + basin;
const ranksIn = ({ height }: Box): Ranks =>
  [FLAT, TIGHT].find((each) => heightOf(each) === height) ?? ROOMY;

/** Kept free from the start: nothing sinks when the first Deployment comes. */
export const skyHeight = (stage: number): number => heightOf(ranksOf(stage));

/** A float is as wide as lets the rank hang over the workers, within these; squeezed, it is still read. */
const WIDTH = { squeezed: 100, least: 164, most: 204 };
const GAP = 12;
/** Beside a rank that has no room for all, for the note that unfolds it. */
const MORE = 30;

/** What floats, before it has a place. */
export interface Floating {
  /** Owners of owners. */
  readonly upper: readonly OwnerView[];
  /** What has lines down to Pods, with nothing in their way: owners of Pods. */
  readonly lower: readonly OwnerView[];
  readonly services: readonly ServiceView[];
  readonly waiting: readonly PodView[];
  readonly oldRevisions: ReadonlyMap<string, number>;
}

export interface Sky {
  readonly owners: OwnerGlyph[];
  readonly services: ServiceGlyph[];
  readonly notes: NoteGlyph[];
}

export const emptySky = (): Sky => ({ owners: [], services: [], notes: [] });

export function floatingOf(model: SceneModel): Floating {
  const own = [...model.owners.values()].filter((owner) => !isSystem(owner.namespace));
  const waiting = [...model.pods.values()].filter(
    (pod) => pod.node === undefined && !isSystem(pod.namespace),
  );
  const parents = new Set(own.map((owner) => owner.owner));
  const oldRevisions = new Map<string, number>();
  const alive = own.filter((owner) => {
    const isOver = owner.wanted + owner.actual === 0 || (owner.kind === 'Job' && owner.ready > 0);
    if (owner.owner === undefined || !isOver) return true;
    if (owner.kind !== 'Job') {
      oldRevisions.set(owner.owner, (oldRevisions.get(owner.owner) ?? 0) + 1);
    }
    return false;
  });
  const isUpper = (owner: OwnerView): boolean =>
    parents.has(owner.uid) || /^(Deployment|CronJob)$/.test(owner.kind);
  return {
    upper: alive.filter(isUpper),
    // The old version to the left, the new one to the right.
    lower: alive
      .filter((owner) => !isUpper(owner))
      .sort((a, b) => (a.revision ?? 0) - (b.revision ?? 0)),
    services: [...model.services.values()].filter(isOwnService),
    waiting,
    oldRevisions,
  };
}

/** Of Deployments that have Pods of several versions: which one each ReplicaSet is, by its uid. */
export function versionsOf({ lower }: Floating): ReadonlyMap<string, Version> {
  const versions = new Map<string, Version>();
  for (const { uid, owner, note, revision } of lower) {
    const all = lower.filter((each) => each.owner === owner && each.revision !== undefined);
    if (owner === undefined || all.length < 2) continue;
    const isSame = all.every((each) => each.note === note);
    const text = isSame ? `#${revision}` : (note?.split(':').at(-1) ?? '');
    versions.set(uid, { text, isNew: all.at(-1)?.uid === uid });
  }
  return versions;
}

/** The `kubernetes` Service has no selector: it belongs to the cluster, not to the learner. */
export const isOwnService = (service: ServiceView): boolean =>
  !isSystem(service.namespace) &&
  !(service.namespace === 'default' && service.name === 'kubernetes');

/** A place in the lower rank: of an owner, of a Service, or of what a Deployment is about to make. */
interface Slot {
  readonly thing?: OwnerView | ServiceView;
  readonly parent?: string | undefined;
}

/**
 * Families side by side: what a Deployment made, then the Services that find its Pods. The order is
 * that in which they were created, whatever becomes of their Pods: so they stay where they are.
 */
function slotsOf(
  { upper, lower, services }: Floating,
  selectedBy: (service: ServiceView) => readonly PodView[],
): Slot[] {
  const left = new Set(services);
  const family = (owners: readonly OwnerView[], parent?: string): Slot[] => {
    const uids = new Set(owners.map(({ uid }) => uid));
    const found = [...left].filter((service) =>
      selectedBy(service).some(({ owner = '' }) => uids.has(owner)),
    );
    for (const service of found) left.delete(service);
    const slots = owners.map((thing) => ({ thing, parent }));
    return [...(slots.length > 0 ? slots : [{ parent }]), ...found.map((thing) => ({ thing }))];
  };
  const isOf = (parents: readonly OwnerView[]) => {
    const uids = new Set(parents.map(({ uid }) => uid));
    return ({ owner = '' }: OwnerView) => uids.has(owner);
  };
  return [
    ...upper.flatMap((parent) => family(lower.filter(isOf([parent])), parent.uid)),
    ...lower.filter((owner) => !isOf(upper)(owner)).flatMap((owner) => family([owner])),
    ...[...left].map((thing) => ({ thing })),
  ];
}

/** The least width in which nothing that floats is left out. */
export const widthNeeded = (
  floating: Floating,
  selectedBy: (service: ServiceView) => readonly PodView[],
): number => spanOf(slotsOf(floating, selectedBy).length, WIDTH.squeezed);

const spanOf = (count: number, width: number): number => count * (width + GAP) - GAP;

/**
 * Places all of it in two ranks over the workers. What has no room in `whole` is counted in a note;
 * unfolded, the ranks go on beyond it.
 */
export function placeSky(
  floating: Floating,
  whole: Box,
  selectedBy: (service: ServiceView) => readonly PodView[],
  { speech, unfolded }: Attention,
  workers: Box,
): Sky {
  const sky = emptySky();
  const slots = slotsOf(floating, selectedBy);
  const needed = spanOf(slots.length, WIDTH.squeezed);
  const isCrowded = needed > whole.width;
  const isOpen = isCrowded && unfolded.has('floats');
  const area = isCrowded ? { ...whole, width: isOpen ? needed : whole.width - MORE } : whole;
  const most = Math.max(1, Math.floor((area.width + GAP) / (WIDTH.squeezed + GAP)));
  const shown = slots.slice(0, most);
  const each = (room: number): number => (room - GAP * (shown.length - 1)) / shown.length;

  // On a phone, a Pod without a node has to fit beside a single owner.
  const widest = Math.min(
    WIDTH.most,
    Math.max(WIDTH.least, area.width - 2 * (WAITING_LEAST + GAP)),
  );
  const width = Math.min(widest, each(area.width), Math.max(WIDTH.least, each(workers.width)));
  const span = spanOf(shown.length, width);
  const limit = area.x + area.width - span;
  const first = Math.max(area.x, Math.min(limit, workers.x + (workers.width - span) / 2));
  const { float: height, gap } = ranksIn(area);
  const lowerY = area.y + height + gap;
  const boxAt = (slot: number, y: number): Box => ({
    x: first + slot * (width + GAP),
    y,
    width,
    height,
  });
  shown.forEach(({ thing }, slot) => {
    if (thing === undefined) return;
    const box = boxAt(slot, lowerY);
    if ('clusterIP' in thing) sky.services.push(serviceGlyph(thing, box));
    else sky.owners.push({ key: thing.uid, box, owner: thing, old: '' });
  });
  let hidden = slots.slice(most).filter(({ thing }) => thing !== undefined).length;
  for (const owner of floating.upper) {
    const own = shown.flatMap(({ parent }, slot) => (parent === owner.uid ? [slot] : []));
    if (own.length === 0) hidden += 1;
    else {
      const middle = ((own[0] as number) + (own.at(-1) as number)) / 2;
      const count = floating.oldRevisions.get(owner.uid) ?? 0;
      const old = count > 0 ? `+${count} ${speech.old}` : '';
      sky.owners.push({ key: owner.uid, box: boxAt(middle, area.y), owner, old });
    }
  }
  if (isCrowded) {
    const at = { x: first + span + GAP, y: lowerY + height / 2 + 4 };
    sky.notes.push({ key: 'more/floats', at, text: `+${hidden}`, folds: 'floats', isOpen });
  }
  return sky;
}

function serviceGlyph(service: ServiceView, box: Box): ServiceGlyph {
  const [key, value] = Object.entries(service.selector)[0] ?? ['', ''];
  return { key: service.uid, box, service, hue: hueOf(key, value) };
}

/** Describes the room that Pods without a node have in `area`, around what `sky` and `cards` hold. */
export function waitingRoomIn(
  area: Box,
  workers: Box,
  sky: Sky,
  cards: readonly CardGlyph[],
  notes: readonly NoteGlyph[],
): WaitingRoom {
  const { basin } = ranksIn(area);
  const centres = new Map(sky.owners.map(({ key, box }) => [key, centreOf(box).x]));
  const noted = notes.map(({ at }) => ({ x: at.x - 8, y: at.y - 17, width: MORE, height: 24 }));
  return {
    band: { ...area, height: area.height - basin },
    below: basin,
    taken: [...[...sky.owners, ...sky.services, ...cards].map(({ box }) => box), ...noted],
    // A Pod without an owner waits over the scheduler, left of the workers.
    anchorOf: ({ owner = '' }) => centres.get(owner) ?? workers.x - WIDTH.least,
  };
}
