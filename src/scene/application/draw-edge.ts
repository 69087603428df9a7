/** Draws a reference as a curve between two boxes. */
import { linkHorizontal, linkVertical } from 'd3-shape';
import { type Box, centreOf, type Point, round } from '../geometry.ts';
import { COLUMN, type GraphEdge } from './graph.ts';

export interface EdgeGlyph {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  /** `required` and `optional` are assumed calls. */
  readonly type: 'traffic' | 'uses' | 'broken' | 'required' | 'optional';
  /** The curve and its arrowhead, as SVG paths. */
  readonly path: string;
  readonly arrow: string;
  /** Whether it leads to another namespace or a detached card. It may cross other boxes, so it is drawn only as a highlight. */
  readonly isRemote: boolean;
  readonly middle: Point;
  readonly tail: Point;
  readonly tip: Point;
  /** The points from its tail to its tip, unless it is a single curve. */
  readonly points?: readonly Point[];
}

export const ARROW = 6;

export const isAssumed = ({ type }: EdgeGlyph): boolean =>
  type === 'required' || type === 'optional';

export function drawEdge(
  { from, to, isBroken }: GraphEdge,
  a: Box,
  b: Box,
  prefersVertical: boolean,
  isDetached: boolean,
): EdgeGlyph {
  const [start, end] = [centreOf(a), centreOf(b)];
  const isBeside = Math.abs(end.x - start.x) > (a.width + b.width) / 2;
  const isAbove = Math.abs(end.y - start.y) > (a.height + b.height) / 2;
  const isVertical = prefersVertical ? isAbove : !isBeside;
  const [dx, dy] = isVertical ? [0, Math.sign(end.y - start.y)] : [Math.sign(end.x - start.x), 0];
  const source: [number, number] = [
    round(start.x + (dx * a.width) / 2),
    round(start.y + (dy * a.height) / 2),
  ];
  const [x, y] = [
    round(end.x - dx * (b.width / 2 + ARROW)),
    round(end.y - dy * (b.height / 2 + ARROW)),
  ];
  const isTraffic =
    from.service ?? to.service ?? (to.card?.backends && from.column === COLUMN.gateway);
  return {
    key: `${from.key}>${to.key}`,
    from: from.key,
    to: to.key,
    isRemote: isDetached || from.section !== to.section,
    type: isBroken ? 'broken' : isTraffic ? 'traffic' : 'uses',
    path: (isVertical ? linkVertical() : linkHorizontal())({ source, target: [x, y] }) ?? '',
    arrow: `M${x + dy * 3.5},${y + dx * 3.5}L${x + dx * ARROW},${y + dy * ARROW}L${x - dy * 3.5},${y - dx * 3.5}Z`,
    tail: { x: source[0], y: source[1] },
    tip: { x: x + dx * ARROW, y: y + dy * ARROW },
    middle: { x: (source[0] + x) / 2, y: (source[1] + y) / 2 },
  };
}
