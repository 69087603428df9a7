/** Positions columns of tiles, and routes the arrows between them. An arrow passes a column in a lane of its own. */
import type { Box, Point } from '../../geometry.ts';
import { type Block, separate, sum } from '../arrange.ts';
import { ARROW } from '../draw-edge.ts';
import type { Size } from '../glyph.ts';
import { groupBy } from '../graph.ts';
import type { ForwardLink } from './columns.ts';
import type { Tile } from './tiles.ts';

export interface Spacing {
  readonly columnGap: number;
  readonly rowGap: number;
}

export interface ColumnLayout {
  readonly columns: readonly (readonly Tile[])[];
  readonly links: readonly ForwardLink[];
  readonly sizeOf: (tile: Tile) => Size;
  readonly spacing: Spacing;
}

/** A tile or a lane. Its height includes the gap below it. */
interface Cell {
  readonly tile?: Tile;
  readonly column: number;
  readonly height: number;
  /** The cells that arrows join it to: in the columns before and after it, and above it in its own. */
  readonly left: Cell[];
  readonly right: Cell[];
  readonly above: Cell[];
  top: number;
}

/** The place where an arrow meets a tile. */
interface End {
  readonly cell: Cell;
  readonly isRight: boolean;
  readonly order: number;
  x: number;
  y: number;
}

/** The height of a lane, and that of all lanes in a column, within which they move closer. */
const LANES = { each: 7, all: 56 };
const SWEEPS = 6;
const CURVE_STEPS = 14;

function gridOf({ columns, links, sizeOf, spacing }: ColumnLayout): {
  cells: Cell[][];
  chains: Cell[][];
} {
  const create = (column: number, height: number): Cell => ({
    column,
    height,
    left: [],
    right: [],
    above: [],
    top: 0,
  });
  const cells = columns.map((tiles, column): Cell[] =>
    tiles.map((tile) => ({ ...create(column, sizeOf(tile).height + spacing.rowGap), tile })),
  );
  const cellOf = new Map(cells.flat().map((cell) => [cell.tile, cell]));
  const ends = links.map(({ from, to }) => [cellOf.get(from), cellOf.get(to)] as [Cell, Cell]);
  const laneHeights = columns.map((_, index) => {
    const count = ends.filter(([a, b]) => a.column < index && index < b.column).length;
    return Math.min(LANES.each, LANES.all / count);
  });
  const chains = ends.map(([first, last]) => {
    if (first.column === last.column) {
      last.above.push(first);
      return [first, last];
    }
    const chain = [first];
    for (let column = first.column + 1; column <= last.column; column += 1) {
      const cell = column === last.column ? last : create(column, laneHeights[column] ?? 0);
      if (cell !== last) cells[column]?.push(cell);
      cell.left.push(chain.at(-1) as Cell);
      chain.at(-1)?.right.push(cell);
      chain.push(cell);
    }
    return chain;
  });
  return { cells, chains };
}

const heightOf = (cells: readonly Cell[]): number => sum(cells.map(({ height }) => height));
const middleOf = ({ top, height }: Cell): number => top + height / 2;

const widthsOf = ({ columns, sizeOf }: ColumnLayout): number[] =>
  columns.map((tiles) => Math.max(...tiles.map((tile) => sizeOf(tile).width)));

/** Returns the size of the layout, which does not depend on the order within its columns. */
export function measureColumns(layout: ColumnLayout): Size {
  const { columnGap, rowGap } = layout.spacing;
  const { cells } = gridOf(layout);
  // The arrows within the last column need a gap right of it.
  const hasArcs = cells.at(-1)?.some(({ above }) => above.length > 0);
  return {
    width: sum(widthsOf(layout)) + columnGap * (cells.length - 1) + (hasArcs ? columnGap : 0),
    height: Math.max(...cells.map(heightOf)) - rowGap,
  };
}

function countCrossings(cells: readonly (readonly Cell[])[]): number {
  let count = 0;
  for (const column of cells) {
    const pairs = column.flatMap((a) => a.right.map((b) => [a.top, b.top] as const));
    for (const [a, b] of pairs) for (const [c, d] of pairs) if (a < c && b > d) count += 1;
  }
  return count;
}

/** Orders the columns so that few arrows cross, and moves each cell near its neighbours. */
function positionCells(cells: Cell[][], height: number): void {
  const meanOf = (cell: Cell, others: readonly Cell[]): number =>
    others.length > 0 ? sum(others.map(middleOf)) / others.length : middleOf(cell);
  function align(column: readonly Cell[], wanted: readonly number[]): void {
    const heights = column.map((cell) => cell.height);
    const slack = height - sum(heights);
    let least = 0;
    const tops = separate(
      wanted.map((middle, index) => middle - (heights[index] ?? 0) / 2),
      heights,
    );
    column.forEach((cell, index) => {
      cell.top = Math.max(least, Math.min(least + slack, tops[index] ?? 0));
      least += cell.height;
    });
  }
  function reorder(column: Cell[], side: 'left' | 'right'): void {
    const wanted = new Map(column.map((cell) => [cell, meanOf(cell, cell[side])]));
    // Callers come first in the column, so one pass keeps them above what they call.
    for (const cell of column)
      for (const caller of cell.above)
        wanted.set(cell, Math.max(wanted.get(cell) ?? 0, (wanted.get(caller) ?? 0) + 0.01));
    column.sort((a, b) => (wanted.get(a) ?? 0) - (wanted.get(b) ?? 0));
    align(
      column,
      column.map((cell) => wanted.get(cell) ?? 0),
    );
  }
  for (const column of cells)
    align(
      column,
      column.map(() => height / 2),
    );
  let best = { crossings: Infinity, cells };
  for (let sweep = 0; sweep < 2 * SWEEPS; sweep += 1) {
    const isForward = sweep % 2 === 0;
    for (const column of isForward ? cells : cells.toReversed())
      reorder(column, isForward ? 'left' : 'right');
    const crossings = countCrossings(cells);
    if (crossings < best.crossings) best = { crossings, cells: cells.map((each) => [...each]) };
  }
  for (let sweep = 0; sweep < SWEEPS; sweep += 1)
    for (const column of sweep % 2 === 0 ? best.cells : best.cells.toReversed())
      align(
        column,
        column.map((cell) => meanOf(cell, [...cell.left, ...cell.right])),
      );
}

/** Returns points of a curve that leaves and arrives horizontally, through these two x values. */
const curve = (a: Point, b: Point, [first, second]: readonly [number, number]): Point[] =>
  Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS;
    const [p, q, r, s] = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t ** 2 * (1 - t), t ** 3];
    return { x: p * a.x + q * first + r * second + s * b.x, y: (p + q) * a.y + (r + s) * b.y };
  });

/** Returns the tiles' boxes, and each link's points from its tail to its tip, by its edge's key. */
export function placeColumns(layout: ColumnLayout): Block & { lines: Map<string, Point[]> } {
  const { links, spacing } = layout;
  const size = measureColumns(layout);
  const { cells, chains } = gridOf(layout);
  positionCells(cells, size.height + spacing.rowGap);
  const widths = widthsOf(layout);
  const lefts = widths.map((_, index) => sum(widths.slice(0, index)) + index * spacing.columnGap);
  const boxOf = ({ tile, column, top, height }: Cell): Box => ({
    x: lefts[column] ?? 0,
    y: tile ? Math.round(top) : top + (height - spacing.rowGap) / 2,
    width: widths[column] ?? 0,
    height: tile ? height - spacing.rowGap : 0,
  });

  // Each arrow has its own place on a tile's side, in the order of the other ends.
  const ends = chains.map((chain) => {
    const [first, second] = chain as [Cell, Cell];
    const [before, last] = chain.slice(-2) as [Cell, Cell];
    const isArc = first.column === last.column;
    // Arcs nest: they leave at the bottom and arrive at the top, the longest nearest to the middle.
    const orderOf = (own: Cell, other: Cell): number =>
      isArc ? Math.sign(other.top - own.top) * 1e5 - other.top : middleOf(other);
    return [
      { cell: first, isRight: true, order: orderOf(first, second), x: 0, y: 0 },
      { cell: last, isRight: isArc, order: orderOf(last, before), x: 0, y: 0 },
    ] as [End, End];
  });
  for (const side of groupBy(
    ends.flat(),
    ({ cell, isRight }) => `${cell.tile?.key} ${isRight}`,
  ).values())
    side
      .sort((a, b) => a.order - b.order)
      .forEach((end, index) => {
        const { x, y, width, height } = boxOf(end.cell);
        const step = Math.min(9, (height - 10) / Math.max(1, side.length - 1));
        end.x = end.isRight ? x + width : x;
        end.y = y + height / 2 + step * (index - (side.length - 1) / 2);
      });

  function lineOf(chain: readonly Cell[], [start, end]: [End, End], isReversed: boolean): Point[] {
    const [tail, tip] = [start, end].map(({ x, y }) => ({ x, y })) as [Point, Point];
    if (end.isRight) {
      const distance = Math.abs(tip.y - tail.y);
      const x =
        tail.x + ARROW + (spacing.columnGap - ARROW) * (0.1 + (1.2 * distance) / (distance + 160));
      const [a, b] = [tail, tip].map(({ y }) => ({ x: tail.x + ARROW, y })) as [Point, Point];
      return [tail, ...curve(a, b, [x, x]), tip];
    }
    const stops = [
      { ...tail, x: tail.x + (isReversed ? ARROW : 0) },
      ...chain.slice(1, -1).flatMap((lane) => {
        const { x, y, width } = boxOf(lane);
        return [x, x + width].map((each) => ({ x: each, y }));
      }),
      { ...tip, x: tip.x - (isReversed ? 0 : ARROW) },
    ];
    const curves = stops.flatMap((a, index) => {
      const b = stops[index + 1];
      return b && index % 2 === 0 ? curve(a, b, [(a.x + b.x) / 2, (a.x + b.x) / 2]) : [];
    });
    return isReversed ? [tail, ...curves] : [...curves, tip];
  }
  const lines = new Map(
    links.map(({ link, from }, index) => {
      const isReversed = from !== link.from;
      const points = lineOf(chains[index] ?? [], ends[index] as [End, End], isReversed);
      return [link.edge.key, isReversed ? points.reverse() : points];
    }),
  );
  const boxes = cells
    .flat()
    .flatMap((cell) => (cell.tile ? { key: cell.tile.key, ...boxOf(cell) } : []));
  return { ...size, boxes, lines };
}
