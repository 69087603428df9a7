/** Short ways to write a picture's items. */
import type { Phrase } from './phrase.ts';
import type { Frame, Group, Item, Part, Space, Text, TextStyle } from './picture.ts';

/** Lets a caller write `isShown && item`. */
export type Items = readonly (Item | false | undefined)[];
export type GroupOptions = Partial<Omit<Group, 'type' | 'items'>>;

export const grid = (columns: number, items: Items, options?: GroupOptions): Group => ({
  type: 'group',
  columns,
  items: items.filter((item) => item !== false && item !== undefined),
  ...options,
});

export const row = (items: Items, options?: GroupOptions): Group =>
  grid(items.length, items, options);

export const column = (items: Items, options?: GroupOptions): Group => grid(1, items, options);

/** A column with a frame. */
export const box = (frame: Frame, items: Items, options?: GroupOptions): Group =>
  column(items, { frame, ...options });

export const text = (style: TextStyle, phrase: Phrase, part?: Part): Text => ({
  type: 'text',
  style,
  text: phrase,
  ...part,
});

export const space = (size?: Omit<Space, 'type'>): Space => ({ type: 'space', ...size });

/** Shows a value. If a moment changed it, the old one stays beside it, struck out. */
export function changedValue(now: Text, before: string | undefined, moment: string): Item {
  if (before === undefined || before === now.text) return now;
  const added = { tone: 'accent', addedIn: moment } as const;
  return row([
    text(now.style, before, { removedIn: moment }),
    text('value', '→', added),
    { ...now, ...added, badge: moment },
  ]);
}

/** Returns an item and all that it contains. */
export const itemsIn = (item: Item): Item[] =>
  item.type === 'group' ? [item, ...item.items.flatMap(itemsIn)] : [item];
