/**
 * Routes arrows between boxes on a grid, with right angles and few crossings. Arrows to the same
 * box may join. Other arrows never share a line, and only meet where both go straight.
 */
import type { Box, Point } from '../../../scene/geometry.ts';

export interface Link {
  readonly from: Box;
  readonly to: Box;
}

/** The directions right, down, left and up. */
const DX = [1, 0, -1, 0] as const;
const DY = [0, 1, 0, -1] as const;
const COSTS = { step: 2, bend: 9, crossing: 70, nearBox: 1, tightBend: 4, join: 10, joinedStep: 1 };
/** The preferred distance of a vertical arrow from a box's left edge. It leaves room for a label. */
export const PORT_X = 4;

interface Port extends Point {
  /** The direction out of the box. */
  readonly direction: number;
  readonly cost: number;
}

/** A point of a route that is already drawn. */
interface Occupant {
  readonly link: Link;
  readonly route: readonly Point[];
  readonly index: number;
}

interface SearchNode extends Point {
  readonly direction: number;
  readonly previous: SearchNode | undefined;
  /** Set when the search has arrived: the rest of the route that it joins. */
  readonly rest?: readonly Point[];
}

/**
 * Returns every grid point of each link's route, or no points if there is none.
 * @param reserved areas that routes must avoid, besides the boxes.
 */
export function routeLinks(
  links: readonly Link[],
  boxes: readonly Box[],
  reserved: readonly Box[],
  size: Point,
): Map<Link, readonly Point[]> {
  const grid = new Grid(boxes, reserved, size);
  const routes = new Map<Link, readonly Point[]>();
  const distance = ({ from, to }: Link): number =>
    Math.abs(from.x - to.x) / 2 + Math.abs(from.y - to.y) + (to.y < from.y ? 0.5 : 0);
  const ordered = links.toSorted((a, b) => distance(a) - distance(b));
  for (const link of ordered) routes.set(link, grid.search(link, routes));
  // In the second round, the arrows to each box can avoid those that came after them.
  for (const target of new Set(ordered.map(({ to }) => to))) {
    const joined = ordered.filter(({ to }) => to === target);
    for (const link of joined) routes.delete(link);
    for (const link of joined) routes.set(link, grid.search(link, routes));
  }
  return routes;
}

function portsOf({ x, y, width, height }: Box): Port[] {
  const across = [PORT_X, PORT_X - 2, width - PORT_X, width / 2].flatMap((dx, rank) => [
    { x: x + dx, y: y + height, direction: 1, cost: 2 * rank },
    { x: x + dx, y, direction: 3, cost: 2 * rank },
  ]);
  const along = [2, 1, 3]
    .filter((dy) => dy < height)
    .flatMap((dy) => [
      { x: x + width, y: y + dy, direction: 0, cost: dy === 2 ? 0 : 2 },
      { x, y: y + dy, direction: 2, cost: dy === 2 ? 0 : 2 },
    ]);
  return [...across, ...along];
}

const directionOf = (from: Point, to: Point): number =>
  DX.findIndex((dx, index) => from.x + dx === to.x && from.y + (DY[index] as number) === to.y);

class Grid {
  private readonly size: Point;
  /** For each point: 2 if it is blocked, 1 if it is next to a box. */
  private readonly cells: Uint8Array;

  constructor(boxes: readonly Box[], reserved: readonly Box[], size: Point) {
    this.size = size;
    this.cells = new Uint8Array((size.x + 1) * (size.y + 1));
    for (const box of boxes) this.fill(box, 1, 1);
    for (const box of [...boxes, ...reserved]) this.fill(box, 0, 2);
  }

  /** Finds the cheapest route with Dijkstra's algorithm. Costs are small integers. */
  search(link: Link, routes: ReadonlyMap<Link, readonly Point[]>): readonly Point[] {
    const occupied = this.occupantsOf(routes);
    const isFree = (port: Point): boolean => !occupied.has(this.indexOf(port));
    const goals = new Map(
      portsOf(link.to)
        .filter(isFree)
        .map((port) => [this.indexOf(port), port]),
    );
    const buckets: SearchNode[][] = [];
    const push = (cost: number, node: SearchNode) => (buckets[cost] ??= []).push(node);
    for (const { cost, ...port } of portsOf(link.from).filter(isFree))
      push(cost, { ...port, previous: undefined });
    const seen = new Set<number>();
    for (let cost = 0; cost < buckets.length; cost++) {
      for (const node of buckets[cost] ?? []) {
        if (node.rest !== undefined) return [...pointsOf(node), ...node.rest];
        const key = 4 * this.indexOf(node) + node.direction;
        if (seen.has(key)) continue;
        seen.add(key);
        for (const [price, next] of this.moves(node, link, occupied, goals))
          push(cost + price, next);
      }
    }
    return [];
  }

  /** Yields the nodes that can follow a node, each with its cost. */
  private *moves(
    node: SearchNode,
    link: Link,
    occupied: ReadonlyMap<number, readonly Occupant[]>,
    goals: ReadonlyMap<number, Port>,
  ): Generator<[number, SearchNode]> {
    const here = this.indexOf(node);
    const mayTurn = node.previous !== undefined && !occupied.has(here);
    for (const turn of mayTurn ? [0, 1, 3] : [0]) {
      const direction = (node.direction + turn) % 4;
      const [x, y] = [node.x + (DX[direction] as number), node.y + (DY[direction] as number)];
      if (x < 0 || y < 0 || x > this.size.x || y > this.size.y) continue;
      const next = { x, y, direction, previous: node };
      const index = this.indexOf(next);
      const bend = turn === 0 ? 0 : COSTS.bend + (this.cells[here] === 1 ? COSTS.tightBend : 0);
      const cost = COSTS.step + bend + (this.cells[index] === 1 ? COSTS.nearBox : 0);
      const goal = goals.get(index);
      if (goal?.direction === (direction + 2) % 4) yield [cost + goal.cost, { ...next, rest: [] }];
      if (this.cells[index] === 2) continue;
      const occupants = occupied.get(index) ?? [];
      const joined = occupants.every((each) => each.link.to === link.to) ? occupants[0] : undefined;
      if (joined !== undefined) {
        const rest = joined.route.slice(joined.index + 1);
        const isHeadOn = directionOf(next, rest[0] as Point) === (direction + 2) % 4;
        if (!isHeadOn)
          yield [cost + COSTS.join + rest.length * COSTS.joinedStep, { ...next, rest }];
      } else if (occupants.every((each) => isAcross(each, direction))) {
        yield [cost + (occupants.length > 0 ? COSTS.crossing : 0), next];
      }
    }
  }

  private occupantsOf(routes: ReadonlyMap<Link, readonly Point[]>): Map<number, Occupant[]> {
    const occupied = new Map<number, Occupant[]>();
    for (const [link, route] of routes) {
      route.forEach((point, index) => {
        const key = this.indexOf(point);
        occupied.set(key, [...(occupied.get(key) ?? []), { link, route, index }]);
      });
    }
    return occupied;
  }

  private indexOf({ x, y }: Point): number {
    return y * (this.size.x + 1) + x;
  }

  private fill({ x, y, width, height }: Box, margin: number, value: number): void {
    for (let row = y - margin; row <= y + height + margin; row++) {
      const start = this.indexOf({ x: x - margin, y: row });
      this.cells.fill(value, start, start + width + 2 * margin + 1);
    }
  }
}

/** Whether a route goes straight through a point, at a right angle to a direction. */
function isAcross({ route, index }: Occupant, direction: number): boolean {
  const [before, after] = [route[index - 1], route[index + 1]];
  if (before === undefined || after === undefined) return false;
  return direction % 2 === 0 ? before.x === after.x : before.y === after.y;
}

function pointsOf(last: SearchNode): Point[] {
  const points: Point[] = [];
  for (let node: SearchNode | undefined = last; node !== undefined; node = node.previous)
    points.unshift({ x: node.x, y: node.y });
  return points;
}
