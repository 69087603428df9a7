/** Chooses the form of the tiles and the columns with which the map fits a pane. */
import type { Point } from '../../geometry.ts';
import { type Block, pack, SECTION_PADDING } from '../arrange.ts';
import { moved, type Size } from '../glyph.ts';
import { groupBy } from '../graph.ts';
import { SCROLLBAR, scrollingOf } from '../plan.ts';
import { breakCycles, type ColumnLimits, columnsOf } from './columns.ts';
import type { TileForm } from './draw-tile.ts';
import { type ColumnLayout, measureColumns, placeColumns, type Spacing } from './place.ts';
import { connectedGroups, isEntrance, type Tile, type TileLink } from './tiles.ts';

/** The tiles of a namespace, or of several between which there are arrows. */
export interface MapFrame {
  readonly key: string;
  readonly titleWidth: number;
  readonly tiles: readonly Tile[];
}

export interface MapPlan {
  readonly form: TileForm;
  /** The boxes of the frames and the tiles. */
  readonly block: Block;
  /** The points of each arrow, by its edge's key. */
  readonly lines: ReadonlyMap<string, readonly Point[]>;
}

export interface MapRequest {
  readonly frames: readonly MapFrame[];
  readonly links: readonly TileLink[];
  readonly room: Size;
  readonly maxScale: number;
  readonly measure: (tile: Tile, form: TileForm) => Size;
}

interface Choice extends ColumnLimits, Spacing {
  readonly form: TileForm;
  /** The share of the pane's width at which groups of tiles wrap. */
  readonly share: number;
}

/** Each option has a factor for how well a map reads with it. */
const FORMS: readonly (readonly [TileForm, number])[] = [
  ['worded', 1],
  ['ports', 0.85],
  ['line', 0.55],
];
const COLUMN_GAPS = [
  [72, 1],
  [52, 0.94],
  [38, 0.8],
  [26, 0.62],
] as const;
const CHAINS = [
  [1, 1],
  [2, 0.6],
  [3, 0.48],
  [4, 0.43],
  [Infinity, 0.4],
] as const;
const TITLE_HEIGHT = 21;
const LEAST_ROW_GAP = 4;

/** Groups at which requests enter come first, and single tiles last. */
const rankOf = (group: readonly Tile[]): number =>
  group.some(isEntrance) ? 0 : group.length > 1 ? 1 : 2;

export function chooseMapPlan({ frames, links, room, maxScale, measure }: MapRequest): MapPlan {
  const outgoing = groupBy(links, ({ from }) => from);
  const linksOf = (tiles: readonly Tile[]): TileLink[] =>
    tiles.flatMap((tile) => outgoing.get(tile) ?? []);
  const groupsOf = frames.map(({ tiles: all }) =>
    connectedGroups(
      all,
      linksOf(all).map(({ from, to }) => [from, to]),
    )
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map((tiles) => ({
        tiles,
        links: breakCycles(tiles, linksOf(tiles)),
        columns: new Map<string, Tile[][]>(),
      })),
  );
  const tiles = frames.flatMap((frame) => frame.tiles);
  const sizes = new Map(
    FORMS.map(([form]) => [form, new Map(tiles.map((tile) => [tile, measure(tile, form)]))]),
  );

  /** Arranges the frames, with the groups that `place` returns. */
  function arrange(choice: Choice, place: (layout: ColumnLayout) => Block): Block {
    const width = room.width * choice.share - SCROLLBAR;
    const own = (tile: Tile): Size => sizes.get(choice.form)?.get(tile) as Size;
    const blocks = frames.map(({ key, titleWidth }, index): Block => {
      const groups = groupsOf[index] ?? [];
      // Tiles without arrows have one width, so that they form a table.
      const single = groups.flatMap((group) => (group.tiles.length === 1 ? group.tiles : []));
      const widest = Math.max(...single.map((tile) => own(tile).width));
      const parts = groups.map((group) => {
        const limits = `${choice.rows} ${choice.chain}`;
        const columns = group.columns.get(limits) ?? columnsOf(group.tiles, group.links, choice);
        group.columns.set(limits, columns);
        const sizeOf =
          group.tiles.length > 1 ? own : (tile: Tile) => ({ ...own(tile), width: widest });
        return place({ columns, links: group.links, sizeOf, spacing: choice });
      });
      const content = pack(parts, width - 2 * SECTION_PADDING, { x: 16, y: choice.rowGap + 2 });
      const size = {
        width: Math.max(titleWidth, content.width) + 2 * SECTION_PADDING,
        height: TITLE_HEIGHT + content.height + SECTION_PADDING - 2,
      };
      const boxes = moved(content.boxes, { x: SECTION_PADDING, y: TITLE_HEIGHT });
      return { ...size, boxes: [{ key, x: 0, y: 0, ...size }, ...boxes] };
    });
    return pack(blocks, width, { x: 12, y: 6 });
  }
  const sizeOf = (choice: Choice): Size =>
    arrange(choice, (layout) => ({ ...measureColumns(layout), boxes: [] }));
  const scaleOf = ({ width, height }: Size): number =>
    Math.min(maxScale, room.width / width, room.height / height);

  let best: { choice: Choice; score: number } | undefined;
  function consider(choice: Choice, worth: number): void {
    // Growing adds less than this to a score.
    if (best && best.score >= 1 + worth * maxScale ** 0.25) return;
    const size = sizeOf(choice);
    const scale = scaleOf(size);
    const score = scale >= 1 ? 1 + worth * scale ** 0.25 : worth / scrollingOf(size, room) / 2;
    if (!best || score > best.score) best = { choice, score };
  }
  const hasLinks = links.length > 0;
  for (const [chain, chainWorth] of hasLinks ? CHAINS : CHAINS.slice(0, 1))
    for (const [form, formWorth] of FORMS) {
      const least = Math.min(...tiles.map((tile) => sizes.get(form)?.get(tile)?.height ?? 0));
      const most = Math.floor((room.height - TITLE_HEIGHT) / (least + LEAST_ROW_GAP));
      const limits = hasLinks
        ? [most, most - 1, most - 2, most >> 1].filter((rows) => rows > 1)
        : [];
      for (const rows of new Set([Infinity, ...limits]))
        for (const [columnGap, gapWorth] of hasLinks ? COLUMN_GAPS : COLUMN_GAPS.slice(0, 1))
          for (const share of hasLinks ? [1] : [1, 0.8, 0.62])
            consider(
              { form, chain, rows, columnGap, share, rowGap: LEAST_ROW_GAP },
              chainWorth * formWorth * gapWorth * (rows === Infinity ? 1 : 0.9),
            );
    }
  let { choice } = best as { choice: Choice };
  const least = Math.max(1, 0.94 * scaleOf(sizeOf(choice)));
  for (const rowGap of [7, 10, 14, 20])
    if (scaleOf(sizeOf({ ...choice, rowGap })) >= least) choice = { ...choice, rowGap };

  const placed: ReturnType<typeof placeColumns>[] = [];
  const block = arrange(choice, (layout) => placed[placed.push(placeColumns(layout)) - 1] as Block);
  const boxes = new Map(block.boxes.map((box) => [box.key, box]));
  // A group's arrows move as far as its first tile has.
  const lines = placed.flatMap(({ boxes: [first], lines: own }) => {
    const now = boxes.get(first?.key ?? '');
    const by = first && now ? { x: now.x - first.x, y: now.y - first.y } : { x: 0, y: 0 };
    return [...own].map(([key, points]) => [key, moved(points, by)] as const);
  });
  return { form: choice.form, block, lines: new Map(lines) };
}
