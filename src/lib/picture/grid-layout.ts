/** Measures and places a picture's nested grids. */
import { brokenAt, lineWidths } from './break-lines.ts';
import { layOutLanes, sizeOfLanes } from './lanes/lanes-layout.ts';
import { linedUp } from './line-up.ts';
import { type Dictionary, translatePhrase } from './phrase.ts';
import {
  afterReplay,
  type Group,
  type Item,
  type NumberedMoment,
  type Part,
  type Text,
} from './picture.ts';
import { layOutSequence, lifelinesOf } from './sequence-layout.ts';
import {
  badgeAt,
  badgeSize,
  dotPitch,
  type Inherited,
  type Rectangle,
  type Shape,
} from './shapes.ts';
import { gapOf, paddingOf, sizeOfSpace } from './spacing.ts';
import { type Size, textSize } from './text-size.ts';

const badgeRoom = badgeSize + 5;
const shares = { start: 0, centre: 0.5, end: 1 } as const;

const lengthOf = (tracks: readonly number[], gap: number): number =>
  tracks.reduce((sum, track) => sum + track, Math.max(0, tracks.length - 1) * gap);

/** The columns or the rows of a grid. */
interface Tracks {
  readonly sizes: number[];
  readonly growing: Set<number>;
}

/** Returns each track's start and size. Spare room goes to the growing tracks, or else around all. */
function spread(
  { sizes, growing }: Tracks,
  start: number,
  length: number,
  gap: number,
  share: number,
): (readonly [number, number])[] {
  const spare = length - lengthOf(sizes, gap);
  let next = start + (growing.size === 0 ? spare * share : 0);
  return sizes.map((least, index) => {
    const size = least + (growing.has(index) ? spare / growing.size : 0);
    next += size + gap;
    return [next - size - gap, size];
  });
}

export class GridLayout {
  readonly dictionary: Dictionary;
  private readonly moments: readonly NumberedMoment[];
  private readonly sizes = new Map<Item, Size>();

  constructor(dictionary: Dictionary, moments: readonly NumberedMoment[]) {
    this.dictionary = dictionary;
    this.moments = moments;
  }

  /** Returns the smallest size of an item. */
  sizeOf(item: Item): Size {
    const size = this.sizes.get(item) ?? this.measure(item);
    this.sizes.set(item, size);
    return size;
  }

  /** Returns the moment with which a replay shows this one. */
  replayedWith(moment: string | undefined): string | undefined {
    return this.moments.find(({ followers }) => followers?.includes(moment ?? ''))?.id ?? moment;
  }

  /** Returns the moment that a replay shows later. */
  laterOf(first: string | undefined, second: string | undefined): string | undefined {
    const rankOf = (moment: string | undefined): number =>
      moment === afterReplay ? Infinity : this.moments.findIndex(({ id }) => id === moment);
    return rankOf(second) > rankOf(first) ? second : first;
  }

  /** Returns a part's badge, unless its moment has no number. */
  badgesOf({ badge }: Part, x: number, y: number, id: string): Shape[] {
    const moment = this.moments.find((each) => each.id === badge);
    return moment ? [badgeAt(x, y, id, moment.id, moment.number)] : [];
  }

  /** @param path the id of an item that has none. */
  place(part: Item, area: Rectangle, path: string, around: Inherited = {}): Shape[] {
    if (part.type === 'space') return [];
    const id = part.id ?? path;
    const inherited = {
      owner: part.key ?? around.owner,
      addedIn: this.replayedWith(part.addedIn) ?? around.addedIn,
      removedIn: this.replayedWith(part.removedIn) ?? around.removedIn,
    };
    const placed = { ...area, ...inherited, id };
    if (part.type === 'lanes') return layOutLanes(part, this, area, id, inherited).shapes;
    if (part.type === 'dots') return [{ type: 'dots', part, ...placed }];
    if (part.type === 'meter') return [{ type: 'meter', part, ...placed }];
    if (part.type === 'text') {
      const badges = this.badgesOf(
        part,
        area.x + area.width - badgeSize / 2,
        area.y + area.height / 2,
        id,
      );
      const width = area.width - badges.length * badgeRoom;
      return [{ type: 'text', part, text: this.textOf(part), ...placed, width }, ...badges];
    }
    const cells = this.cellsOf(part, area);
    return [
      { type: 'group', part, ...placed },
      ...cells.flatMap(([item, cell], index) =>
        this.place(item, cell, `${id}.${index}`, inherited),
      ),
      ...(part.isSequence ? lifelinesOf(part, cells, area) : []),
      ...this.badgesOf(part, area.x + 2, area.y + 2, id),
    ];
  }

  private textOf({ text }: Text): string {
    return translatePhrase(text, this.dictionary);
  }

  private measure(item: Item): Size {
    if (item.type === 'lanes') return sizeOfLanes(item, this);
    if (item.type === 'dots') return { width: item.places * dotPitch, height: dotPitch };
    if (item.type === 'meter') return { width: item.width, height: 8 };
    if (item.type === 'text') {
      const { width, height } = textSize(item.style, this.textOf(item));
      const hasBadge = this.moments.some(({ id }) => id === item.badge);
      return hasBadge
        ? { width: width + badgeRoom, height: Math.max(height, badgeSize) }
        : { width, height };
    }
    if (item.type === 'space')
      return sizeOfSpace(item, item.link?.label && this.sizeOf(item.link.label));
    if (item.wraps === 'lines') return this.sizeOf(this.linesOf(item));
    if (item.isSequence) return layOutSequence(item, (each) => this.sizeOf(each)).size;
    const [[columns, rows], gap, padding] = [this.tracksOf(item), gapOf(item), paddingOf(item)];
    return {
      width: Math.max(item.minWidth ?? 0, lengthOf(columns.sizes, gap[0]) + 2 * padding[0]),
      height: Math.max(item.minHeight ?? 0, lengthOf(rows.sizes, gap[1]) + 2 * padding[1]),
    };
  }

  private linesOf(group: Group): Group {
    return brokenAt(group, lineWidths[0], (item) => this.sizeOf(item));
  }

  private itemsOf(group: Group): readonly Item[] {
    return linedUp(group, (item) => this.sizeOf(item));
  }

  private tracksOf(group: Group): [columns: Tracks, rows: Tracks] {
    // The items of a single column get its whole width, and those of a single row its height.
    const columns: Tracks = { sizes: [], growing: new Set(group.columns === 1 ? [0] : []) };
    const rows: Tracks = {
      sizes: [],
      growing: new Set(group.items.length <= group.columns ? [0] : []),
    };
    for (const [index, item] of this.itemsOf(group).entries()) {
      const [x, y] = [index % group.columns, Math.floor(index / group.columns)];
      const { width, height } = this.sizeOf(item);
      columns.sizes[x] = Math.max(columns.sizes[x] ?? 0, width);
      rows.sizes[y] = Math.max(rows.sizes[y] ?? 0, height);
      if (item.type !== 'group' || item.grows !== true) continue;
      columns.growing.add(x);
      rows.growing.add(y);
    }
    return [columns, rows];
  }

  private cellsOf(group: Group, area: Rectangle): (readonly [Item, Rectangle])[] {
    if (group.wraps === 'lines') return this.cellsOf(this.linesOf(group), area);
    if (group.isSequence) return layOutSequence(group, (each) => this.sizeOf(each), area).cells;
    const [tracks, gap, [left, top]] = [this.tracksOf(group), gapOf(group), paddingOf(group)];
    const across = shares[group.align ?? 'centre'];
    const down = shares[group.verticalAlign ?? 'centre'];
    const columns = spread(tracks[0], area.x + left, area.width - 2 * left, gap[0], across);
    const rows = spread(tracks[1], area.y + top, area.height - 2 * top, gap[1], down);
    return this.itemsOf(group).map((item, index) => {
      const [x = 0, width = 0] = columns[index % group.columns] ?? [];
      const [y = 0, height = 0] = rows[Math.floor(index / group.columns)] ?? [];
      const size = item.type === 'group' && !item.keepsSize ? { width, height } : this.sizeOf(item);
      return [
        item,
        { ...size, x: x + (width - size.width) * across, y: y + (height - size.height) * down },
      ];
    });
  }
}
