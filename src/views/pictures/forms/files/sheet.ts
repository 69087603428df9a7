/** The state of one arrangement while it is built: its density, its links and its moments. */
import type { Ms } from '../../../../kernel/index.ts';
import { box, type GroupOptions, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Link, Moment, Part } from '../../../../lib/picture/picture.ts';
import type { FormContext } from '../../form.ts';

export interface Density {
  /** In characters. */
  readonly lineLength: number;
  readonly maxLines: number;
  readonly maxEntries: number;
  /** The rows of each machine or container. Changed ones are kept first. */
  readonly maxRows: number;
  /** Whether a card has its details below its name. */
  readonly isNarrow: boolean;
  /** Leaves out the mirror Pods, and the words that a colour also says. */
  readonly isLeast?: true;
  readonly hidesOldValues?: true;
}

export class Sheet {
  readonly context: FormContext;
  readonly density: Density;
  readonly links: Link[] = [];
  readonly moments: Moment[] = [];

  constructor(context: FormContext, density: Density) {
    this.context = context;
    this.density = density;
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

  /** Draws a value. If it has changed, the old one stays beside it, struck out. */
  value(now: Phrase, before: Phrase | undefined, part: Part): Item {
    const value = text('name', now, part);
    if (before === undefined || this.density.hidesOldValues) return value;
    const { addedIn } = part;
    return row([
      text('value', before, { removedIn: addedIn }),
      text('value', '→', { tone: 'accent', addedIn }),
      value,
    ]);
  }
}

export const card = (items: Items, options?: GroupOptions): Group =>
  box('card', items, { padding: [10, 4], gap: [7, 1], align: 'start', ...options });

export const line = (items: Items, options?: GroupOptions): Group =>
  row(items, { align: 'start', ...options });
