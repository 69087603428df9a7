/** Puts connected tiles into columns, so that a caller is left of what it calls, or above it. */
import { groupBy } from '../graph.ts';
import { isEntrance, type Tile, type TileLink } from './tiles.ts';

/** A link in the direction of the layout. One that closes a cycle is reversed. */
export interface ForwardLink {
  readonly link: TileLink;
  readonly from: Tile;
  readonly to: Tile;
}

export interface ColumnLimits {
  /** The most tiles in a column. */
  readonly rows: number;
  /** The longest chain of tiles that may call each other within a column. */
  readonly chain: number;
}

/** Returns the links without cycles. In a cycle, the tile that a request meets first stays first. */
export function breakCycles(tiles: readonly Tile[], links: readonly TileLink[]): ForwardLink[] {
  const outgoing = groupBy(links, ({ from }) => from);
  const called = new Set(links.map(({ to }) => to));
  const met = new Set<Tile>();
  for (const starts of [
    tiles.filter(isEntrance),
    tiles.filter((tile) => !called.has(tile)),
    ...tiles.map((tile) => [tile]),
  ]) {
    for (const tile of starts) met.add(tile);
    for (const tile of met) for (const { to } of outgoing.get(tile) ?? []) met.add(to);
  }
  const next = new Map(tiles.map((tile): [Tile, Tile[]] => [tile, []]));
  function reaches(start: Tile, end: Tile): boolean {
    const found = new Set([start]);
    for (const tile of found) for (const each of next.get(tile) ?? []) found.add(each);
    return found.has(end);
  }
  return [...met]
    .flatMap((tile) => outgoing.get(tile) ?? [])
    .map((link) => {
      const [from, to] = reaches(link.to, link.from) ? [link.to, link.from] : [link.from, link.to];
      next.get(from)?.push(to);
      return { link, from, to };
    });
}

/** Fills one column after the other. Tiles with the longest chain of calls behind them go first. */
export function columnsOf(
  tiles: readonly Tile[],
  links: readonly ForwardLink[],
  { rows, chain }: ColumnLimits,
): Tile[][] {
  const [outgoing, incoming] = [groupBy(links, ({ from }) => from), groupBy(links, ({ to }) => to)];
  const tails = new Map<Tile, number>();
  function tailOf(tile: Tile): number {
    const tail =
      tails.get(tile) ?? 1 + Math.max(0, ...(outgoing.get(tile) ?? []).map(({ to }) => tailOf(to)));
    tails.set(tile, tail);
    return tail;
  }
  const waiting = new Set(tiles.toSorted((a, b) => tailOf(b) - tailOf(a)));
  const isReady = (tile: Tile): boolean =>
    (incoming.get(tile) ?? []).every(({ from }) => !waiting.has(from));
  const columns: Tile[][] = [];
  while (waiting.size > 0) {
    const column: Tile[] = [];
    for (let step = 0; step < chain && column.length < rows && waiting.size > 0; step += 1)
      for (const tile of [...waiting].filter(isReady).slice(0, rows - column.length)) {
        column.push(tile);
        waiting.delete(tile);
      }
    columns.push(column);
  }
  // A tile that nothing calls moves up to what it calls, which shortens its arrows.
  const indexOf = (tile: Tile): number => columns.findIndex((column) => column.includes(tile));
  for (const tile of tiles) {
    if (incoming.has(tile) || isEntrance(tile) || !outgoing.has(tile)) continue;
    const own = columns[indexOf(tile)] ?? [];
    const first = Math.min(...(outgoing.get(tile) ?? []).map(({ to }) => indexOf(to)));
    const nearest = columns
      .slice(indexOf(tile) + 1, first)
      .findLast((column) => column.length < rows);
    nearest?.push(...own.splice(own.indexOf(tile), 1));
  }
  return columns.filter((column) => column.length > 0);
}
