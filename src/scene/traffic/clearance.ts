/** Keeps the signs of traffic off a picture's labels: lines and dots pass behind them, and badges move aside. */
import { span } from '../application/glyph.ts';
import {
  boundingBox,
  type Box,
  inset,
  overlaps,
  type Point,
  pointAlong,
  type Route,
  routeOf,
} from '../geometry.ts';
import type { FlowPicture } from './pictures.ts';

/** A part of a route, as two distances from its start. */
type Stretch = readonly [from: number, to: number];

export const boxAround = (points: readonly Point[]): Box =>
  boundingBox(points.map(({ x, y }) => ({ x, y, width: 0, height: 0 })));

/** Returns the shares of a segment at which it enters and leaves a box that its bounding box overlaps. */
function crossingOf(a: Point, b: Point, { x, y, width, height }: Box): Stretch {
  const along = (start: number, end: number, edge: number, size: number): number[] =>
    start === end ? [0, 1] : [edge, edge + size].map((each) => (each - start) / (end - start));
  const [across, down] = [along(a.x, b.x, x, width), along(a.y, b.y, y, height)];
  return [
    Math.max(0, Math.min(...across), Math.min(...down)),
    Math.min(1, Math.max(...across), Math.max(...down)),
  ];
}

/** Returns the stretches of a route that are at least `margin` away from every label. */
export function clearStretches(
  { points, lengths }: Route,
  labels: readonly Box[],
  margin: number,
): Stretch[] {
  const reach = inset(boxAround(points), -margin);
  const near = labels.filter((box) => overlaps(box, reach)).map((box) => inset(box, -margin));
  const covered = points.slice(1).flatMap((b, index) => {
    const a = points[index] as Point;
    const [start = 0, end = 0] = lengths.slice(index);
    const segment = boxAround([a, b]);
    return near
      .filter((box) => overlaps(box, segment))
      .map((box) => crossingOf(a, b, box))
      .filter(([from, to]) => from < to)
      .map(([from, to]): Stretch => [start + from * (end - start), start + to * (end - start)]);
  });
  const length = lengths.at(-1) ?? 0;
  const clear: Stretch[] = [];
  let start = 0;
  for (const [from, to] of [...covered.sort(([a], [b]) => a - b), [length, length] as const]) {
    if (from > start + 1) clear.push([start, from]);
    start = Math.max(start, to);
  }
  return clear;
}

export const pointAt = (route: Route, distance: number): Point =>
  pointAlong(route, distance / (route.lengths.at(-1) || 1));

/** Returns the distances of a stretch's ends, and of the corners between them. */
export const stopsOf = ({ lengths }: Route, [from, to]: Stretch): number[] => [
  from,
  ...lengths.filter((each) => each > from && each < to),
  to,
];

const LINE_MARGIN = 2;
const HEAD = { side: 7.5, angle: 0.55, maxRetreat: 24 };

function headAt(route: Route, distance: number): Point[] {
  const [tip, before] = [pointAt(route, distance), pointAt(route, distance - 1)];
  const angle = Math.atan2(tip.y - before.y, tip.x - before.x);
  const corners = [angle - HEAD.angle, angle + HEAD.angle].map((each) => ({
    x: tip.x - HEAD.side * Math.cos(each),
    y: tip.y - HEAD.side * Math.sin(each),
  }));
  return [tip, ...corners];
}

/** Returns the visible pieces of an arrow, and its head, which stops in front of a label. */
export function clearArrow(
  points: readonly Point[],
  labels: readonly Box[],
): { pieces: Point[][]; head: Point[] } {
  const route = routeOf(points);
  const pieces = clearStretches(route, labels, LINE_MARGIN).map((stretch) =>
    stopsOf(route, stretch).map((distance) => pointAt(route, distance)),
  );
  const length = route.lengths.at(-1) ?? 0;
  for (let end = length; end > Math.max(0, length - HEAD.maxRetreat); end -= 2) {
    const head = headAt(route, end);
    const box = boxAround(head);
    if (!labels.some((label) => overlaps(label, box))) return { pieces, head };
  }
  return { pieces, head: [] };
}

export interface Badge {
  /** The key of the box that it belongs to. */
  readonly key: string;
  /** The preferred place. */
  readonly box: Box;
  /** Whether it is left out if there is no room on its box. Other badges move farther away. */
  readonly isOptional?: boolean;
}

export const badgeWidth = (text: string): number => span('status', text).width + 6;

/** The searches for a place: the greatest distance from the badge's own box, and the step. */
const SEARCHES = [
  { reach: -3, step: 2 },
  { reach: 40, step: 4 },
];
/** A badge moves at most this far along a large box. */
const MAX_SHIFT = { x: 140, y: 70 };
/** Covering this area of a neighbour is as bad as moving by one pixel. */
const AREA_PER_PIXEL = 4;

const sharedArea = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

type Surroundings = Pick<FlowPicture, 'boxes' | 'bounds' | 'tileOf'>;

function freePlaceOf(
  { key, box, isOptional }: Badge,
  taken: readonly Box[],
  { boxes, bounds, tileOf }: Surroundings,
): Box | undefined {
  const { width, height } = box;
  const isFree = (place: Box, obstacles: readonly Box[]): boolean =>
    !obstacles.some((other) => overlaps(place, other)) &&
    sharedArea(place, bounds) > width * height - 1;
  const own = boxes.get(tileOf?.(key) ?? key) ?? box;
  // On a neighbour, a badge would seem to be the neighbour's.
  const others = [...boxes.values()].filter((other) => !overlaps(other, own));
  if (isFree(box, taken) && isFree(box, others)) return box;
  for (const { reach, step } of SEARCHES.slice(0, isOptional ? 1 : undefined)) {
    const area = inset(own, -reach);
    const around = inset(area, -width);
    const near = taken.filter((other) => overlaps(other, around));
    const neighbours = others.filter((other) => overlaps(other, around));
    let best: Box | undefined;
    let least = Infinity;
    const [left, top] = [
      Math.max(area.x - width, box.x - MAX_SHIFT.x),
      Math.max(area.y - height, box.y - MAX_SHIFT.y),
    ];
    for (let x = area.x + area.width; x >= left; x -= step)
      for (let y = Math.min(area.y + area.height, box.y + MAX_SHIFT.y); y >= top; y -= step / 2) {
        const distance = Math.abs(x - box.x) + Math.abs(y - box.y);
        if (distance >= least) continue;
        const place = { x, y, width, height };
        if (!isFree(place, near)) continue;
        const covered = neighbours.reduce((sum, other) => sum + sharedArea(place, other), 0);
        const cost = distance + covered / AREA_PER_PIXEL;
        if (cost < least) [best, least] = [place, cost];
      }
    if (best) return best;
  }
  return undefined;
}

/** Moves each badge to the nearest place that covers no label and no earlier badge. */
export function placeBadges<Item extends Badge>(
  badges: readonly Item[],
  labels: readonly Box[],
  surroundings: Surroundings,
): Item[] {
  const taken = [...labels];
  return badges.flatMap((badge) => {
    const box = freePlaceOf(badge, taken, surroundings);
    if (box === undefined) return [];
    taken.push(inset(box, -1));
    return [{ ...badge, box }];
  });
}
