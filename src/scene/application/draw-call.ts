/** Draws a call as an arrow along points, and finds these points in the detailed form. */
import { crosses } from '../cards/route.ts';
import { type Box, centreOf, type Point, pointAlong, round, routeOf } from '../geometry.ts';
import { ARROW, type EdgeGlyph } from './draw-edge.ts';
import type { GraphCall } from './graph.ts';

export const callKey = ({ from, to }: GraphCall): string => `call/${from.key}>${to.key}`;

/** Returns how calls that share an arrow are drawn. One required call makes it required. */
export function callType(calls: readonly GraphCall[]): EdgeGlyph['type'] {
  const assumed = calls.flatMap((call) => call.assumed);
  if (assumed.length === 0) return 'traffic';
  return assumed.some(({ need }) => need === 'required') ? 'required' : 'optional';
}

const pathOf = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${round(x)} ${round(y)}`).join('L')}`;

/** Returns an arrow whose tip is the last point. */
export function drawArrow(
  ends: Pick<EdgeGlyph, 'key' | 'from' | 'to' | 'type'>,
  points: readonly Point[],
): EdgeGlyph {
  const route = routeOf(points);
  const length = route.lengths.at(-1) || 1;
  const [tail, middle, base, tip] = [0, 0.5, 1 - ARROW / length, 1].map((share) =>
    pointAlong(route, share),
  ) as [Point, Point, Point, Point];
  const corner = (side: number): Point => ({
    x: base.x + side * (tip.y - base.y),
    y: base.y - side * (tip.x - base.x),
  });
  const shaft = points.filter((_, index) => (route.lengths[index] ?? 0) < length - ARROW);
  return {
    ...ends,
    path: pathOf([...shaft, base]),
    arrow: `${pathOf([corner(0.55), tip, corner(-0.55)])}Z`,
    isRemote: false,
    points,
    tail,
    middle,
    tip,
  };
}

/** Half of the least gap between rows and between columns, and a call's distances from the Services. */
const CALL = { row: 2.5, column: 9, lanes: [11, 15, 19] };

/**
 * Returns the line from a workload to a Service in a later row. Like a branch of a tree, it passes
 * below the caller's row and enters the Service from the left, as every other request does.
 */
export function callLine(from: Box, to: Box, obstacles: readonly Box[]): Point[] | undefined {
  const bottom = from.y + from.height;
  if (to.x + to.width > from.x || to.y < centreOf(from).y) return undefined;
  const above = obstacles.filter(({ x, y }) => x === to.x && y < to.y);
  const gaps = above
    .map(({ y, height }) => y + height + CALL.row)
    .filter((y) => y > centreOf(from).y)
    .sort((a, b) => a - b);
  const lane = to.x - (CALL.lanes.at(-1 - ((above.length - gaps.length) % CALL.lanes.length)) ?? 0);
  const end = { x: to.x, y: centreOf(to).y };
  const [exit, turn] = [bottom - 7, from.x - CALL.column];
  return [exit, ...gaps]
    .filter((y) => y >= (gaps[0] ?? 0))
    .map((y) => [
      { x: from.x, y: Math.min(y, exit) },
      { x: turn, y: Math.min(y, exit) },
      { x: turn, y },
      { x: lane, y },
      { x: lane, y: end.y },
      end,
    ])
    .find((points) => !crosses(points, obstacles));
}
