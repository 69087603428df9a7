/** Collects the links and moments of the picture while it is built, and has the parts that its cards share. */
import type { Ms } from '../../../../kernel/index.ts';
import {
  box,
  type GroupOptions,
  type Items,
  row,
  shrinking,
  text,
} from '../../../../lib/picture/items.ts';
import { list, type ListOptions } from '../../../../lib/picture/list.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Link, Moment, Part } from '../../../../lib/picture/picture.ts';
import type { FormContext } from '../../form.ts';

export class Sheet {
  readonly context: FormContext;
  readonly links: Link[] = [];
  readonly moments: Moment[] = [];

  constructor(context: FormContext) {
    this.context = context;
  }

  has(field: string): boolean {
    return this.context.fields.has(field);
  }

  /** Returns the properties of a part that a moment changed. The first such part gets its number. */
  sign(id: string, at: Ms, sentence: Phrase): Part {
    const isFirst = !this.moments.some((each) => each.id === id);
    if (isFirst) this.moments.push({ id, at: Math.max(at, this.context.changes.start), sentence });
    return { addedIn: id, badge: isFirst ? id : undefined };
  }
}

/** Draws something whose lines have so many characters. */
export const fitted = <T extends Item>(draw: (length: number) => T): T =>
  shrinking([58, 40, 26, 19], draw);

/** Draws a value. If it has changed, the old one stays beside it, struck out. */
export function value(now: Phrase, before: Phrase | undefined, part: Part): Item {
  if (before === undefined) return text('name', now, part);
  const { addedIn } = part;
  return row([
    text('value', before, { removedIn: addedIn, priority: 'high' }),
    text('value', '→', { tone: 'accent', addedIn, priority: 'high' }),
    text('name', now, part),
  ]);
}

/** Files and static Pods have one gap, so that the arrows between them are straight. */
export const cardGap = 4;

/** Cards one below the other, as many as there is room for. */
export const entries = (cards: readonly Group[], options?: ListOptions<Group>): Group =>
  list(cards, (each) => each, {
    columns: 1,
    places: 14,
    fewest: 4,
    gap: cardGap,
    wraps: undefined,
    ...options,
  });

export const card = (items: Items, options?: GroupOptions): Group =>
  box('card', items, { padding: 'slim', gap: [7, 1], align: 'start', ...options });

export const line = (items: Items, options?: GroupOptions): Group =>
  row(items, { align: 'start', wraps: 'whole', wrapsFrom: 'medium', ...options });
