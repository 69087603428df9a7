/** Makes a table of groups that each have their own frame. */
import { column } from './items.ts';
import type { Group, Item } from './picture.ts';
import type { Size } from './text-size.ts';

const cellsOf = (item: Item): readonly Item[] => (item.type === 'group' ? item.items : []);

/** Returns a group's items. With `linesUp`, their cells are as high as those beside them, or as wide as those below. */
export function linedUp(
  { items, columns, linesUp }: Group,
  measure: (item: Item) => Size,
): readonly Item[] {
  if (!linesUp) return items;
  const [side, least] =
    columns === 1 ? (['width', 'minWidth'] as const) : (['height', 'minHeight'] as const);
  const largest = (index: number): number =>
    Math.max(
      ...items.flatMap((item) => cellsOf(item)[index] ?? []).map((cell) => measure(cell)[side]),
    );
  return items.map((item) => ({
    ...item,
    items: cellsOf(item).map((cell, index) => column([cell], { [least]: largest(index) })),
  }));
}

/** Gives a group with `linesUp` other columns. Its items run across it. */
export const transposed = (group: Group, columns: number): Group => ({
  ...group,
  columns,
  items: group.items.map((item) => ({
    ...item,
    columns: columns === 1 ? cellsOf(item).length : 1,
  })),
});
