/** Packs a machine's Pods as the largest capsules that fit. Many siblings become a group. */
import type { OwnerView, PodView } from '../worker/protocol.ts';
import type { Dot, GroupGlyph, PodGlyph, PodSize, SceneMessages } from './frame.ts';
import type { Box } from './geometry.ts';
import { overlaps } from './geometry.ts';
import { severityOf, summarizeProblems } from './text.ts';

/** More siblings than this on one machine are drawn as a group. */
export const SIBLINGS_MAX = 15;
/** From this camera scale on, a group in view shows its Pods as capsules. */
export const OPEN_SCALE = 2.2;
/** The maximum number of capsules in a zoomed group. The rest stay dots. */
export const OPEN_MAX = 120;

interface CapsuleSize {
  readonly size: PodSize;
  readonly least: number;
  readonly most: number;
  readonly height: number;
  readonly gapX: number;
  readonly gapY: number;
}

/** The smallest capsule that has room for a status such as CrashLoopBackOff. */
const MEDIUM: CapsuleSize = {
  size: 'medium',
  least: 104,
  most: 150,
  height: 36,
  gapX: 10,
  gapY: 8,
};

const CAPSULE_SIZES: readonly CapsuleSize[] = [
  { size: 'large', least: 150, most: 270, height: 66, gapX: 14, gapY: 22 },
  MEDIUM,
  { size: 'medium', least: 80, most: 103, height: 36, gapX: 8, gapY: 8 },
  { size: 'small', least: 52, most: 66, height: 22, gapX: 8, gapY: 5 },
];

export interface PackedPods {
  readonly pods: PodGlyph[];
  readonly groups: GroupGlyph[];
  readonly dots: Dot[];
}

/** The camera's scale and the visible area, to find the visible part of a group. */
export interface VisibleArea {
  readonly scale: number;
  readonly view: Box;
}

export interface PackContext {
  readonly machine: string;
  /** The number of worker nodes, and the number of user Pods on the fullest one. */
  readonly workerCount: number;
  readonly fullest: number;
  readonly owners: ReadonlyMap<string, OwnerView>;
  readonly visible: VisibleArea;
  readonly messages: SceneMessages;
}

export function packPods(pods: readonly PodView[], room: Box, context: PackContext): PackedPods {
  const families = familiesOf(pods);
  // Group Pods early if their owner wants many, so that no capsule appears and then turns into a
  // dot.
  const isTooMany = (family: readonly PodView[]): boolean => {
    const wanted = context.owners.get(family[0]?.owner ?? '')?.wanted ?? 0;
    return Math.max(family.length, wanted / context.workerCount) > SIBLINGS_MAX;
  };
  const grouped = families.filter(isTooMany);
  // Use the same Pod size on all machines, if the Pods fit here at that size.
  const measureOf = (count: number, share: Box): CapsuleSize | undefined =>
    measureFor(Math.max(count, context.fullest), share) ?? measureFor(count, share);
  let single = families.filter((family) => !isTooMany(family));
  let share = shareOf(single, grouped, room);
  let measure = measureOf(single.flat().length, share);
  while (measure === undefined && single.some((family) => family.length > 1)) {
    single = single.toSorted((a, b) => a.length - b.length);
    grouped.push(single.pop() as PodView[]);
    share = shareOf(single, grouped, room);
    measure = measureOf(single.flat().length, share);
  }
  const packed: PackedPods = { pods: [], groups: [], dots: [] };
  const rest = single.flat();
  if (measure !== undefined) packed.pods.push(...capsules(rest, share, measure));
  else if (rest.length > 0) grouped.push(rest.splice(0));
  const below = { ...room, y: share.y + share.height, height: room.height - share.height };
  placeGroups(grouped, grouped.length > 0 && rest.length === 0 ? room : below, context, packed);
  return packed;
}

/** Groups Pods by owner, oldest first. A Pod without an owner is its own group. */
function familiesOf(pods: readonly PodView[]): PodView[][] {
  const families = new Map<string, PodView[]>();
  for (const pod of pods.toSorted(byAge)) {
    const key = pod.owner ?? pod.uid;
    const family = families.get(key);
    if (family === undefined) families.set(key, [pod]);
    else family.push(pod);
  }
  return [...families.values()];
}

const byAge = (a: PodView, b: PodView): number =>
  a.createdAt - b.createdAt || (a.uid < b.uid ? -1 : a.uid > b.uid ? 1 : 0);

/** Returns the upper part of the room, for ungrouped Pods; all of it if there are no groups. */
function shareOf(single: readonly PodView[][], grouped: readonly PodView[][], room: Box): Box {
  const count = single.flat().length;
  if (grouped.length === 0) return room;
  if (count === 0) return { ...room, height: 0 };
  const columns = Math.max(1, Math.floor((room.width + 8) / 60));
  const rows = Math.ceil(count / columns);
  return { ...room, height: Math.min(room.height / 2, Math.max(room.height * 0.25, rows * 30)) };
}

const columnsIn = (width: number, measure: CapsuleSize): number =>
  Math.max(1, Math.floor((width + measure.gapX) / (measure.least + measure.gapX)));

const heightOf = (count: number, width: number, measure: CapsuleSize): number =>
  Math.ceil(count / columnsIn(width, measure)) * (measure.height + measure.gapY) - measure.gapY;

function measureFor(count: number, room: Box): CapsuleSize | undefined {
  return CAPSULE_SIZES.find(
    (measure) => room.width >= measure.least && heightOf(count, room.width, measure) <= room.height,
  );
}

/** Lays Pods out in one size. If that is too small to show a status, stuck Pods get a larger one. */
function capsules(pods: readonly PodView[], room: Box, measure: CapsuleSize): PodGlyph[] {
  if (measure.size !== 'small' || room.width < MEDIUM.least) return inRows(pods, room, measure);
  const stuck = pods.filter(({ look }) => look === 'backoff');
  for (let count = stuck.length; count > 0; count -= 1) {
    const first = stuck.slice(0, count);
    const others = pods.filter((pod) => !first.includes(pod));
    const height = heightOf(count, room.width, MEDIUM) + MEDIUM.gapY;
    if (height + heightOf(others.length, room.width, measure) > room.height) continue;
    const below = { ...room, y: room.y + height };
    return [...inRows(first, room, MEDIUM), ...inRows(others, below, measure)];
  }
  return inRows(pods, room, measure);
}

function inRows(pods: readonly PodView[], room: Box, measure: CapsuleSize): PodGlyph[] {
  const columns = columnsIn(room.width, measure);
  const free = (room.width - (columns - 1) * measure.gapX) / columns;
  const width = Math.min(measure.most, free);
  return pods.map((pod, index) => ({
    key: pod.uid,
    size: measure.size,
    pod,
    box: {
      x: room.x + (index % columns) * (width + measure.gapX),
      y: room.y + Math.floor(index / columns) * (measure.height + measure.gapY),
      width,
      height: measure.height,
    },
  }));
}

const GROUP_HEAD = 38;
const GROUP_LEAST = GROUP_HEAD + 20;

function placeGroups(
  families: readonly PodView[][],
  room: Box,
  context: PackContext,
  packed: PackedPods,
): void {
  const total = families.reduce((sum, family) => sum + Math.sqrt(family.length), 0);
  const gaps = 8 * Math.max(0, families.length - 1);
  // Each group gets its header and a row of dots. Larger groups get more of the remaining height.
  const least = Math.min(GROUP_LEAST, (room.height - gaps) / families.length);
  const left = room.height - gaps - least * families.length;
  let y = room.y;
  for (const family of families) {
    const height = least + (left * Math.sqrt(family.length)) / total;
    const box = { x: room.x, y, width: room.width, height };
    const first = family[0] as PodView;
    const owner = context.owners.get(first.owner ?? '');
    const isFamily = family.every((pod) => pod.owner === first.owner);
    const sorted = family.toSorted(
      (a, b) => severityOf(b.look) - severityOf(a.look) || byAge(a, b),
    );
    packed.groups.push({
      key: `group/${context.machine}/${isFamily ? (first.owner ?? 'others') : 'others'}`,
      box,
      title: isFamily ? (owner?.name ?? '') : '',
      count: family.length,
      trouble: summarizeProblems(family, context.messages.notReady) || context.messages.allReady,
      worst: (sorted[0] as PodView).look,
    });
    fillWithDots(
      sorted,
      { ...box, y: y + GROUP_HEAD, height: height - GROUP_HEAD },
      packed,
      context,
    );
    y += height + 8;
  }
}

/** Fills a group with the largest dots that fit. When zoomed in, visible ones become capsules. */
function fillWithDots(
  pods: readonly PodView[],
  box: Box,
  packed: PackedPods,
  context: { readonly visible: VisibleArea; messages: SceneMessages },
): void {
  const inner = { x: box.x + 10, y: box.y, width: box.width - 20, height: box.height - 10 };
  const cell = cellFor(pods.length, inner);
  const columns = Math.max(1, Math.floor(inner.width / cell.width));
  const isOpen = context.visible.scale >= OPEN_SCALE && cell.width * context.visible.scale >= 48;
  let opened = packed.pods.length;
  pods.forEach((pod, index) => {
    const place: Box = {
      x: inner.x + (index % columns) * cell.width,
      y: inner.y + Math.floor(index / columns) * cell.height,
      width: cell.width - cell.gap,
      height: cell.height - cell.gap,
    };
    if (isOpen && opened < OPEN_MAX && overlaps(place, context.visible.view)) {
      opened += 1;
      packed.pods.push({ key: pod.uid, size: 'small', pod, box: place });
    } else packed.dots.push({ uid: pod.uid, look: pod.look, isQuiet: false, ...place });
  });
}

function cellFor(count: number, box: Box): { width: number; height: number; gap: number } {
  let height = 24;
  for (; height > 3; height -= 1) {
    const columns = Math.floor(box.width / (height * 1.8));
    if (columns * Math.floor(box.height / height) >= count) break;
  }
  return { width: height * 1.8, height, gap: height > 8 ? 3 : 1 };
}

/** Packs Pods as dots, for a machine box that is too small for capsules. */
export function packDots(
  pods: readonly PodView[],
  box: Box,
  isQuiet: (pod: PodView) => boolean,
): Dot[] {
  const sorted = pods.toSorted(
    (a, b) =>
      Number(isQuiet(a)) - Number(isQuiet(b)) ||
      severityOf(b.look) - severityOf(a.look) ||
      byAge(a, b),
  );
  const cell = cellFor(sorted.length, { ...box, height: Math.max(8, box.height) });
  const small = { ...cell, width: Math.min(cell.width, 18), height: Math.min(cell.height, 10) };
  const columns = Math.max(1, Math.floor(box.width / small.width));
  return sorted.map((pod, index) => ({
    uid: pod.uid,
    look: pod.look,
    isQuiet: isQuiet(pod),
    x: box.x + (index % columns) * small.width,
    y: box.y + Math.floor(index / columns) * small.height,
    width: small.width - small.height * 0.25,
    height: small.height * 0.75,
  }));
}
