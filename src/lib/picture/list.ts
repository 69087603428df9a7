/** Draws some of many things, and counts the others. */
import { grid, type GroupOptions, type Items, partsIn, text } from './items.ts';
import type { Group, Item, Priority, Text } from './picture.ts';
import { say } from './words/all-forms.ts';

export interface ListOptions<T> extends Omit<GroupOptions, 'priority' | 'brief'> {
  /** The most cells that it has, including the one that counts the others. */
  readonly places?: number | undefined;
  /** The things that it still draws when room is shortest. By default, one. */
  readonly fewest?: number | undefined;
  /** See `sampleOf`. By default, what has a number comes first, then what failed, then what changed. */
  readonly sortOf?: ((thing: T) => number) | undefined;
  /** Draws the cell that stands for the others, if that is more than their number. */
  readonly more?: ((hidden: readonly T[]) => Item) | undefined;
  /** Cells after the list, which always stay. */
  readonly after?: Items | undefined;
}

/** The part of its places that a list keeps when folding reaches each priority. */
const shares: readonly (readonly [Priority, number])[] = [
  ['low', 2 / 3],
  ['medium', 1 / 2],
  ['high', 1 / 4],
];

export const moreText = (count: number): Text | false =>
  count > 0 && text('caption', say('more', count));

/** Returns a grid whose rows may wrap, and which shows fewer things the less room there is. It is one row, unless it has `columns`. */
export function list<T>(
  things: readonly T[],
  draw: (thing: T) => Item,
  { places = 8, fewest = 1, sortOf, more, after = [], columns, ...options }: ListOptions<T> = {},
): Group {
  const drawn = new Map<T, Item>();
  const itemOf = (thing: T): Item =>
    drawn.get(thing) ?? (drawn.set(thing, draw(thing)), itemOf(thing));

  function withPlaces(count: number, [next, ...later]: typeof shares): Group {
    const shown = sampleOf(things, count, sortOf ?? ((thing) => sortOfItem(itemOf(thing))));
    const hidden = things.filter((thing) => !shown.includes(thing));
    const others = more && hidden.length > 0 ? more(hidden) : moreText(hidden.length);
    const cells = [...shown.map(itemOf), others, ...after].filter(Boolean);
    const rows = Math.ceil(cells.length / (columns ?? cells.length));
    const group = grid(Math.ceil(cells.length / rows) || 1, cells, { wraps: 'rows', ...options });
    // To count one thing takes as much room as to draw it.
    if (!next || things.length <= fewest + 1) return group;
    const [priority, share] = next;
    const fewer = Math.max(fewest + 1, Math.round(Math.min(places, things.length + 1) * share));
    return { ...group, priority, brief: withPlaces(fewer, later) };
  }

  return withPlaces(places, shares);
}

function sortOfItem(item: Item): number {
  const parts = partsIn(item);
  if (parts.some(({ badge }) => badge !== undefined)) return 0;
  const tones = new Set(parts.map(({ tone }) => tone));
  return tones.has('failed') || tones.has('warning') ? 1 : tones.has('accent') ? 2 : 3;
}

/**
 * Returns the items that fit, in their order, leaving one place for the number of the others.
 * It takes one of each sort first, so that an exception is never folded away.
 * @param sortOf a small number. The lowest comes first.
 */
export function sampleOf<T>(
  items: readonly T[],
  places: number,
  sortOf: (item: T) => number,
): readonly T[] {
  if (items.length <= places) return items;
  const sorts: T[][] = [];
  for (const item of items) (sorts[sortOf(item)] ??= []).push(item);
  const inTurns = Array.from({ length: places }, (_, turn) =>
    sorts.flatMap((sort) => sort.slice(turn, turn + 1)),
  );
  const kept = new Set(inTurns.flat().slice(0, Math.max(1, places - 1)));
  return items.filter((item) => kept.has(item));
}
