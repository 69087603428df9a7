/** Places unscheduled Pods in free space beside their owners, clear of the owners' lines. */
import type { PodView } from '../worker/protocol.ts';
import type { NoteGlyph, PodGlyph, PodSize } from './frame.ts';
import type { Box } from './geometry.ts';
import { centreOf, overlaps } from './geometry.ts';

const GAP = 12;
/** More Pods than this are counted in a note. */
const MAX_PODS = 8;
/** The minimum width of a capsule that shows its name and its status. */
export const MIN_PENDING_WIDTH = 80;
/** The room that the "+3 Pending" note needs. */
const NOTE_WIDTH = 76;

interface Shape {
  readonly size: PodSize;
  readonly width: number;
  readonly height: number;
}

/** From the largest to the smallest. */
const SHAPES: readonly Shape[] = [
  { size: 'large', width: 230, height: 66 },
  { size: 'large', width: 160, height: 66 },
  { size: 'medium', width: 150, height: 36 },
  { size: 'medium', width: MIN_PENDING_WIDTH, height: 36 },
];

export interface PendingArea {
  /** The two rows of owners and Services, as wide as Pods may spread. */
  readonly band: Box;
  /** The height between the band and the machines. */
  readonly below: number;
  /** The boxes that are already occupied. */
  readonly taken: readonly Box[];
  /** Returns the x near which a Pod belongs. */
  readonly anchorOf: (pod: PodView) => number;
}

/** Places the Pods in the largest shape at which all fit. Nothing else moves to make room. */
export function placePendingPods(
  pods: readonly PodView[],
  room: PendingArea,
): { readonly pods: PodGlyph[]; readonly notes: NoteGlyph[] } {
  const oldest = pods
    .toSorted((a, b) => a.createdAt - b.createdAt || (a.uid < b.uid ? -1 : 1))
    .slice(0, MAX_PODS);
  let placed: PodGlyph[] = [];
  for (const shape of SHAPES) {
    placed = placeAll(oldest, shape, room);
    if (placed.length === oldest.length) break;
  }
  if (placed.length === 0) placed = oldest.slice(0, 1).map((pod) => belowBand(pod, room));
  const last = placed.at(-1);
  if (last === undefined || placed.length === pods.length) return { pods: placed, notes: [] };
  // The note takes the place of the last capsule; an only capsule keeps its place.
  const shown = placed.length > 1 ? placed.slice(0, -1) : placed;
  const at =
    placed.length > 1 ? { x: last.box.x + 2, y: centreOf(last.box).y + 4 } : besideOnly(last, room);
  const text = `+${pods.length - shown.length} Pending`;
  return { pods: shown, notes: [{ key: 'waiting', at, text }] };
}

function placeAll(pods: readonly PodView[], shape: Shape, room: PendingArea): PodGlyph[] {
  const placed: PodGlyph[] = [];
  const taken = [...room.taken];
  for (const pod of pods) {
    const box = nearestFree(shape, room.anchorOf(pod), room.band, taken);
    if (box === undefined) break;
    taken.push(box);
    placed.push({ key: pod.uid, size: shape.size, pod, box });
  }
  return placed;
}

/** Returns the free box nearest to `anchor`, preferring the lower row. */
function nearestFree(
  { size, width, height }: Shape,
  anchor: number,
  band: Box,
  taken: readonly Box[],
): Box | undefined {
  const right = band.x + band.width - width;
  const xs = [
    Math.max(band.x, Math.min(right, anchor - width / 2)),
    ...taken.flatMap((box) => [box.x - GAP - width, box.x + box.width + GAP]),
  ].filter((x) => x > band.x - 1 && x < right + 1);
  const lower = band.y + band.height - height;
  const distance = ({ x, y }: Box): number =>
    Math.round(Math.abs(x + width / 2 - anchor)) + lower - y;
  return (size === 'large' ? [lower] : [lower, band.y])
    .flatMap((y) => xs.map((x) => ({ x, y, width, height })))
    .filter((box) => !taken.some((other) => overlaps(widened(box), other)))
    .toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Adds the margin that a capsule keeps at its sides, and above it for its labels. */
const widened = ({ x, y, width, height }: Box): Box => ({
  x: x - GAP / 2,
  y: y - 6,
  width: width + GAP,
  height: height + 6,
});

/** Places one Pod between the rows and the machines, over the lines, when the rows are full. */
function belowBand(pod: PodView, { band, below, anchorOf }: PendingArea): PodGlyph {
  const isTall = below >= 32;
  const [width, height] = [isTall ? 130 : MIN_PENDING_WIDTH, isTall ? 36 : 22];
  const right = band.x + band.width - width - NOTE_WIDTH;
  const x = Math.max(band.x, Math.min(right, anchorOf(pod) - width / 2));
  const y = band.y + band.height + Math.max(2, below - height);
  return { key: pod.uid, size: isTall ? 'medium' : 'small', pod, box: { x, y, width, height } };
}

function besideOnly({ box }: PodGlyph, { band }: PendingArea): NoteGlyph['at'] {
  const bottom = band.y + band.height;
  if (box.y >= bottom) return { x: box.x + box.width + 6, y: centreOf(box).y + 4 };
  return { x: Math.min(box.x, band.x + band.width - NOTE_WIDTH), y: bottom + 16 };
}
