/** Routes a link between two placed shapes, and places its label and its number. */
import type { GridLayout } from './grid-layout.ts';
import type { Link } from './picture.ts';
import { badgeSize, type Rectangle, type Shape } from './shapes.ts';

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

export function placeLink(link: Link, from: Rectangle, to: Rectangle, grid: GridLayout): Shape[] {
  const gapOn = (axis: Axis): number => gapBetween(rangeOf(from, axis), rangeOf(to, axis));
  const axis = link.axis ?? (gapOn('x') > gapOn('y') ? 'x' : 'y');
  const other = axis === 'x' ? 'y' : 'x';
  const [source, target] = [rangeOf(from, axis), rangeOf(to, axis)];
  const direction = middleOf(target) > middleOf(source) ? 1 : -1;
  const [start, end] = direction > 0 ? [source[1], target[0]] : [source[0], target[1]];
  const [leaves, arrives] = crossings(rangeOf(from, other), rangeOf(to, other));
  const [along, across] = [middleOf([start, end]), middleOf([leaves, arrives])];
  const point = (a: number, b: number): Range => (axis === 'x' ? [a, b] : [b, a]);
  const at = (a: number, b: number): string => point(Math.round(a), Math.round(b)).join();

  const headLength = { path: 10, possible: 7, dashed: 8, relation: 0 }[link.style];
  const base = end - direction * headLength;
  const paths = link.isBroken
    ? {
        line: `M${at(start, leaves)}Q${at(along, leaves)} ${at(along, across)}`,
        head: [-7, 7]
          .map((side) => `M${at(along - 7, across + side)}L${at(along + 7, across - side)}`)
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
  // The label is above the line or on its right, and the number is on the other side.
  const clearance = link.isBroken ? 12 : 7;
  const badgeOffset = (badgeSize / 2 + clearance) * (axis === 'x' ? 1 : -1);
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
  return [...shapes, ...grid.place(label, { ...corner, ...size }, `${id}.label`, inherited)];
}
