/** Packs the Pods of a crowded machine: with text if they fit, or else small, or as groups of dots. */
import type { OwnerView, PodView } from '../worker/protocol.ts';
import type { Dot, GroupGlyph, PodGlyph, SceneMessages } from './frame.ts';
import type { Box } from './geometry.ts';
import { overlaps } from './geometry.ts';
import { DENSE, type FaceOf, MEDIUM, UNLABELLED } from './pod-face.ts';
import { placeGrid } from './pod-grid.ts';
import { severityOf, summarizeProblems } from './text.ts';

/** More siblings than this on one machine are drawn as a group. */
const SIBLINGS_MAX = 15;
/** From this camera scale on, a group in view shows its Pods as capsules. */
export const OPEN_SCALE = 2.2;
/** The maximum number of capsules in a zoomed group. The rest stay dots. */
const OPEN_MAX = 120;

/** The size of a capsule that shows only the end of its name. */
const SMALL = { least: 48, most: 66, height: 20, gapX: 6, gapY: 4 };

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
  readonly isGrouped: (family: readonly PodView[]) => boolean;
  readonly faceOf: FaceOf;
  readonly owners: ReadonlyMap<string, OwnerView>;
  readonly visible: VisibleArea;
  readonly messages: SceneMessages;
}

/**
 * Whether siblings are drawn as a group. They are grouped early if their owner wants many, so that
 * no capsule appears and then turns into a dot.
 */
export function isTooMany(
  family: readonly PodView[],
  owners: PackContext['owners'],
  workers: number,
): boolean {
  const wanted = owners.get(family[0]?.owner ?? '')?.wanted ?? 0;
  return Math.max(family.length, wanted / Math.max(1, workers)) > SIBLINGS_MAX;
}

export function packPods(pods: readonly PodView[], room: Box, context: PackContext): PackedPods {
  const families = familiesOf(pods);
  const grouped = families.filter(context.isGrouped);
  let single = families.filter((family) => !context.isGrouped(family));
  let share = shareOf(single, grouped, room);
  let placed = capsules(single.flat(), share, context.faceOf);
  while (placed === undefined && single.some((family) => family.length > 1)) {
    single = single.toSorted((a, b) => a.length - b.length);
    grouped.push(single.pop() as PodView[]);
    share = shareOf(single, grouped, room);
    placed = capsules(single.flat(), share, context.faceOf);
  }
  const packed: PackedPods = { pods: [], groups: [], dots: [] };
  const rest = single.flat();
  if (placed !== undefined) packed.pods.push(...placed);
  else if (rest.length > 0) grouped.push(rest.splice(0));
  const below = { ...room, y: share.y + share.height, height: room.height - share.height };
  const area = rest.length === 0 ? room : below;
  // Groups that have no room for their headings become one.
  const hasRoom = grouped.length < 2 || grouped.length * GROUP_LEAST <= area.height;
  placeGroups(hasRoom ? grouped : [grouped.flat()], area, context, packed);
  return packed;
}

/** Groups Pods by owner, oldest first. A Pod without an owner is its own group. */
export function familiesOf(pods: readonly PodView[]): PodView[][] {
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

/** Returns the width for small capsules at a height. It stops growing where Pods become a group. */
export function smallWidth(pods: readonly PodView[], height: number): number {
  // One stuck Pod gets two rows, for its name and its status.
  const taken = pods.some(({ look }) => look === 'backoff') && pods.length <= SIBLINGS_MAX ? 2 : 0;
  const rows = Math.max(0, Math.floor((height + SMALL.gapY) / (SMALL.height + SMALL.gapY)) - taken);
  return (
    Math.ceil(Math.min(pods.length, SIBLINGS_MAX) / rows) * (SMALL.least + SMALL.gapX) - SMALL.gapX
  );
}

/** Lays Pods out with text, or else small. Stuck Pods keep their status for as long as they can. */
function capsules(pods: readonly PodView[], room: Box, faceOf: FaceOf): PodGlyph[] | undefined {
  for (const form of [MEDIUM, DENSE, UNLABELLED]) {
    const placed = placeGrid(pods, form, room, faceOf);
    if (placed !== undefined) return placed;
  }
  const columns = Math.max(1, Math.floor((room.width + SMALL.gapX) / (SMALL.least + SMALL.gapX)));
  const width = Math.min(SMALL.most, (room.width + SMALL.gapX) / columns - SMALL.gapX);
  const step = SMALL.height + SMALL.gapY;
  const stuck = pods.filter(({ look }) => look === 'backoff');
  for (let count = stuck.length; count >= 0; count -= 1) {
    const height = room.height - Math.ceil((pods.length - count) / columns) * step;
    const first = stuck.slice(0, count);
    const named =
      height < -SMALL.gapY ? undefined : placeGrid(first, UNLABELLED, { ...room, height }, faceOf);
    if (named === undefined) continue;
    const top = Math.max(room.y, ...named.map(({ box }) => box.y + box.height + SMALL.gapY));
    const small = pods
      .filter((pod) => !first.includes(pod))
      .map((pod, index): PodGlyph => {
        const [x, y] = [
          room.x + (index % columns) * (width + SMALL.gapX),
          top + Math.floor(index / columns) * step,
        ];
        return { key: pod.uid, size: 'small', pod, box: { x, y, width, height: SMALL.height } };
      });
    return [...named, ...small];
  }
  return undefined;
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
