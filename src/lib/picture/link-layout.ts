/** Routes the links between placed shapes, and places their labels and numbers. */
import type { GridLayout } from './grid-layout.ts';
import type { Link } from './picture.ts';
import { badgeSize, type Inherited, type Rectangle, type Shape } from './shapes.ts';

type Axis = 'x' | 'y';
type Range = readonly [start: number, end: number];

const rangeOf = ({ x, y, width, height }: Rectangle, axis: Axis): Range =>
  axis === 'x' ? [x, x + width] : [y, y + height];
const middleOf = ([start, end]: Range): number => (start + end) / 2;
const gapBetween = (a: Range, b: Range): number => Math.max(b[0] - a[1], a[0] - b[1]);

/** Returns where a link leaves and arrives, across its axis. It is straight if the smaller shape faces the other. */
function crossings(from: Range, to: Range): Range {
  const [small, large] = from[1] - from[0] < to[1] - to[0] ? [from, to] : [to, from];
  const middle = middleOf(small);
  const corner = 14;
  return middle > large[0] + corner && middle < large[1] - corner
    ? [middle, middle]
    : [middleOf(from), middleOf(to)];
}

interface Route {
  readonly link: Link;
  readonly axis: Axis;
  readonly direction: 1 | -1;
  /** Where it leaves and arrives, along its axis. */
  readonly span: Range;
  /** The extent of its two shapes, across its axis. */
  readonly sides: readonly [from: Range, to: Range];
}

/** A label beside the middle of a link would touch one that moves sideways by more than this. */
const steepBend = 14;

/** Leaves out a link that lacks an end. In a replay, a link without a moment appears with its ends. */
export function placeLinks(
  links: readonly Link[],
  shapes: ReadonlyMap<string, Rectangle & Inherited>,
  grid: GridLayout,
): Shape[] {
  const routes = links.flatMap((link) => {
    const [from, to] = [shapes.get(link.from), shapes.get(link.to)];
    // A note on a lifeline has no arrow.
    if (!from || !to || from === to) return [];
    const addedIn = link.addedIn ?? grid.laterOf(from.addedIn, to.addedIn);
    const row = link.below === undefined ? undefined : shapes.get(link.below);
    const [start = from, end = to] = (link.layers ?? []).map((id = '') => shapes.get(id));
    return row
      ? routeOf({ ...link, addedIn, axis: 'x' }, pointBelow(row, from), pointBelow(row, to))
      : routeOf({ ...link, addedIn, axis: link.axis ?? axisBetween(start, end) }, from, to);
  });
  // The links from one side of a shape are a fan. A straight one would cross its curved neighbours.
  const fanOf = ({ link, axis, direction }: Route): string => `${axis} ${direction} ${link.from}`;
  const curvedFans = new Set(
    routes.filter(({ sides }) => bendOf(crossings(...sides)) !== 0).map(fanOf),
  );
  return routes.flatMap((route) => {
    const [from, to] = route.sides;
    return placeLink(
      route,
      curvedFans.has(fanOf(route)) ? [middleOf(from), middleOf(to)] : crossings(from, to),
      grid,
    );
  });
}

/** Returns the point of a lifeline that is just below a row. */
const pointBelow = (row: Rectangle, head: Rectangle): Rectangle => ({
  x: head.x + head.width / 2,
  y: row.y + row.height + 3,
  width: 0,
  height: 0,
});

const bendOf = ([leaves, arrives]: Range): number => arrives - leaves;

function axisBetween(from: Rectangle, to: Rectangle): Axis {
  const gapOn = (axis: Axis): number => gapBetween(rangeOf(from, axis), rangeOf(to, axis));
  return gapOn('x') > gapOn('y') ? 'x' : 'y';
}

function routeOf(link: Link & { readonly axis: Axis }, from: Rectangle, to: Rectangle): Route {
  const { axis } = link;
  const other = axis === 'x' ? 'y' : 'x';
  const [source, target] = [rangeOf(from, axis), rangeOf(to, axis)];
  const direction = middleOf(target) > middleOf(source) ? 1 : -1;
  const span: Range = direction > 0 ? [source[1], target[0]] : [source[0], target[1]];
  return { link, axis, direction, span, sides: [rangeOf(from, other), rangeOf(to, other)] };
}

/** Returns where a curve's label starts, across the axis: beyond its end if there is room, else beyond its start. */
function besideCurve([leaves, arrives]: Range, extent: number): number {
  const gap = 7;
  const before = arrives - gap - extent;
  return arrives < leaves && before >= 0 ? before : Math.max(leaves, arrives) + gap;
}

function placeLink({ link, axis, direction, span }: Route, ends: Range, grid: GridLayout): Shape[] {
  const [[start, end], [leaves, arrives]] = [span, ends];
  const isSteep = !link.isBroken && Math.abs(bendOf(ends)) > steepBend;
  const [along, across] = [middleOf([start, end]), middleOf([leaves, arrives])];
  const point = (a: number, b: number): Range => (axis === 'x' ? [a, b] : [b, a]);
  const at = (a: number, b: number): string => point(Math.round(a), Math.round(b)).join();

  const headLength = { path: 10, possible: 7, dashed: 8, relation: 0 }[link.style];
  const base = end - direction * headLength;
  // In a sequence, the label is above the middle.
  const cross = link.below === undefined ? along : end - direction * 10;
  const paths = link.isBroken
    ? {
        line: `M${at(start, leaves)}Q${at(cross, leaves)} ${at(cross, across)}`,
        head: [-7, 7]
          .map((side) => `M${at(cross - 7, across + side)}L${at(cross + 7, across - side)}`)
          .join(''),
      }
    : {
        line: `M${at(start, leaves)}C${at(along, leaves)} ${at(along, arrives)} ${at(base, arrives)}`,
        head: `M${at(end, arrives)}L${at(base, arrives - headLength / 2)}L${at(base, arrives + headLength / 2)}Z`,
      };

  const { id = `${link.from}>${link.to}`, label, addedIn, removedIn } = link;
  const inherited = {
    owner: link.key,
    addedIn: grid.replayedWith(addedIn),
    removedIn: grid.replayedWith(removedIn),
  };
  const [x, y] = point(along, across);
  // The label is above the line or on its right, and the number is on the other side. A curve has its number on it.
  const clearance = link.isBroken ? 12 : 7;
  const badgeOffset = isSteep ? 0 : (badgeSize / 2 + clearance) * (axis === 'x' ? 1 : -1);
  const shapes: Shape[] = [
    { type: 'link', part: link, id, x, y, width: 0, height: 0, ...paths, ...inherited },
    ...grid.badgesOf(link, ...point(along, across + badgeOffset), id),
  ];
  if (label === undefined) return shapes;
  const size = grid.sizeOf(label);
  const corner =
    axis === 'x'
      ? { x: x - size.width / 2, y: y - size.height - clearance }
      : { x: x + 11, y: y - size.height / 2 };
  if (isSteep && axis === 'x') corner.y = besideCurve(ends, size.height);
  else if (isSteep) corner.x = besideCurve(ends, size.width);
  return [...shapes, ...grid.place(label, { ...corner, ...size }, `${id}.label`, inherited)];
}
