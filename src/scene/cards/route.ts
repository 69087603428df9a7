/** Routes a line between two boxes in horizontal and vertical pieces, through the gaps between all others. */
import { type Box, centreOf, overlaps, type Point } from '../geometry.ts';

/** The distance between a line and a box that it passes, and a larger one that clears a Service's address. */
const MARGINS = [5, 16];
/** A line meets the top or the bottom of a box at least this far from its corners. */
const CORNER = 22;
/** A turn costs as much as this many pixels. */
const TURN = 30;

/**
 * Returns the points of the shortest route that runs sideways, up or down, and sideways again.
 * Returns undefined if each such route crosses an obstacle.
 */
export function routeBetween(from: Box, to: Box, obstacles: readonly Box[]): Point[] | undefined {
  const near = [to.x + CORNER, centreOf(from).x];
  const sides = (box: Box): number[] => [box.x - 5, box.x + box.width + 5];
  // Lines to the middle of a box's top belong to its owner, unless the two are in one column.
  const isAbove = Math.abs(centreOf(from).x - centreOf(to).x) < 1;
  const first = [...(isAbove ? near.toReversed() : near), ...sides(from), ...sides(to)];
  const best = (lanes: readonly number[]): Point[] | undefined =>
    [...new Set(lanes)]
      .flatMap((x) =>
        exitsOf(from, x).flatMap((start) =>
          exitsOf(to, x).map((end) => straighten([...start, ...end.toReversed()])),
        ),
      )
      .map((points) => ({ points, cost: Math.round(costOf(points)) }))
      .sort((a, b) => a.cost - b.cost)
      .find(({ points }) => !crosses(points, [from, to]) && !crosses(points, obstacles))?.points;
  return best(first) ?? best(obstacles.flatMap(sides));
}

/** Returns the ways from the edge of a box to the vertical lane at `x`. */
function exitsOf(box: Box, x: number): Point[][] {
  const [right, bottom] = [box.x + box.width, box.y + box.height];
  const corner = Math.min(CORNER, box.width / 2);
  const port = Math.max(box.x + corner, Math.min(right - corner, x));
  const way = (edge: number, y: number): Point[] => [
    { x: port, y: edge },
    { x: port, y },
    { x, y },
  ];
  const ways = MARGINS.flatMap((by) => [way(bottom, bottom + by), way(box.y, box.y - by)]);
  if (x > box.x && x < right) return ways;
  const { y } = centreOf(box);
  const side = { x: x <= box.x ? box.x : right, y };
  return [[side, { x, y }], ...ways];
}

/** Removes the points at which a route does not turn. */
function straighten(points: readonly Point[]): Point[] {
  const kept: Point[] = [];
  for (const point of points) {
    const isInLine = (axis: 'x' | 'y'): boolean =>
      kept.length > 1 && kept.slice(-2).every((each) => Math.abs(each[axis] - point[axis]) < 0.1);
    if (isInLine('x') || isInLine('y')) kept.pop();
    kept.push(point);
  }
  return kept;
}

const piecesOf = (points: readonly Point[]): Box[] =>
  points.slice(1).map((end, index) => {
    const { x, y } = points[index] as Point;
    const [width, height] = [Math.abs(end.x - x), Math.abs(end.y - y)];
    return { x: Math.min(x, end.x), y: Math.min(y, end.y), width, height };
  });

const costOf = (points: readonly Point[]): number =>
  piecesOf(points).reduce((sum, { width, height }) => sum + width + height + TURN, 0);

/** Whether a route enters a box. It may end on a box's edge. */
export const crosses = (points: readonly Point[], boxes: readonly Box[]): boolean =>
  piecesOf(points).some((piece) =>
    boxes.some(({ x, y, width, height }) =>
      overlaps(piece, { x: x + 0.1, y: y + 0.1, width: width - 0.2, height: height - 0.2 }),
    ),
  );
