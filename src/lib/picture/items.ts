/** Short ways to write a picture's items. */
import type { Phrase } from './phrase.ts';
import type {
  Frame,
  Group,
  Item,
  ItemPart,
  Link,
  Part,
  Priority,
  Space,
  Text,
  TextStyle,
} from './picture.ts';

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

export const text = (style: TextStyle, phrase: Phrase, part?: ItemPart): Text => ({
  type: 'text',
  style,
  text: phrase,
  ...part,
});

export const space = (size?: Omit<Space, 'type'>): Space => ({ type: 'space', ...size });

/** Lets the layout leave an item out, or put a smaller one in its place. */
export const foldable = <T extends Item>(priority: Priority, item: T, brief?: Item | false): T => ({
  ...item,
  priority,
  brief: brief || undefined,
});

/** A text with a shorter wording. */
export const briefText = (style: TextStyle, full: Phrase, brief: Phrase, part?: ItemPart): Text =>
  foldable(
    part?.priority ?? 'low',
    text(style, full, part),
    text(style, brief, { ...part, priority: undefined }),
  );

const priorities: readonly Priority[] = ['low', 'medium', 'high'];

/** Draws an item in up to four sizes, such as the lengths of a text. Each priority takes the next size. */
export function shrinking<Size, T extends Item>(
  sizes: readonly [Size, ...Size[]],
  draw: (size: Size) => T,
): T {
  const versions = sizes.map((size) => draw(size));
  return versions.reduceRight((brief, item, index) => {
    const isSame =
      sizes[index] === sizes[index + 1] ||
      (item.type === 'text' && brief.type === 'text' && item.text === brief.text);
    return isSame ? brief : foldable(priorities[index] ?? 'high', item, brief);
  });
}

/** A link of a chain, from the item before it to the item after it. */
export interface Step extends Omit<Link, 'from' | 'to' | 'axis' | 'below'> {
  /** Whether it points the other way. */
  readonly isReversed?: boolean;
}

/** Items with an `id`, and the links between them. It is one row, or one column where that fits better. */
export function chain(
  parts: readonly (Item | Step | false | undefined)[],
  options?: GroupOptions,
): Group {
  const given = parts.filter((part) => part !== false && part !== undefined);
  const axis = options?.columns === 1 ? 'y' : 'x';
  const items = given.map((part, index): Item => {
    if ('type' in part) return part;
    const ends = [given[index - 1]?.id, given[index + 1]?.id];
    const [from = '', to = ''] = part.isReversed ? ends.reverse() : ends;
    return space({ axis, link: { ...part, from, to } });
  });
  const links = items.flatMap((item) => (item.type === 'space' && item.link) || []);
  return row(items, {
    wraps: 'whole',
    gap: 0,
    ...options,
    links: [...links, ...(options?.links ?? [])],
  });
}

/** Like `chain`, with several items at each place. Each link joins items of neighbouring layers. */
export function layers(stacks: readonly Items[], links: readonly Link[], axis: 'x' | 'y'): Group {
  const layerOf = (id: string): number =>
    stacks.findIndex((stack) => stack.some((item) => item && item.id === id));
  const idOf = (layer: number): string | undefined => links[0] && `${links[0].from}/layer-${layer}`;
  const items = stacks.flatMap((stack, index) => {
    const link = links.find(
      ({ from, to, label }) => label && Math.max(layerOf(from), layerOf(to)) === index,
    );
    const options = { id: idOf(index), keepsSize: true, liesAcross: true };
    return [index > 0 && space({ axis, link }), (axis === 'x' ? column : row)(stack, options)];
  });
  return (axis === 'x' ? row : column)(items, {
    wraps: 'whole',
    gap: 0,
    links: links.map((link) => ({
      ...link,
      layers: [idOf(layerOf(link.from)), idOf(layerOf(link.to))],
    })),
  });
}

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

/** Returns an item, all that it contains, and the links of its groups with their labels. */
export const partsIn = (item: Item, links: readonly Link[] = []): Part[] => {
  const items = itemsIn(item);
  const all = [...links, ...items.flatMap((each) => (each.type === 'group' && each.links) || [])];
  return [...items, ...all, ...all.flatMap(({ label }) => label ?? [])];
};
