/** The cards that all forms share, so that a Pod, a node or a Service looks the same in every picture. Each takes its rows. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import {
  box,
  briefText,
  type GroupOptions,
  type Items,
  row,
  text,
} from '../../lib/picture/items.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Group, Item } from '../../lib/picture/picture.ts';
import { say } from '../../lib/picture/words/all-forms.ts';
import type { FormContext, Outline } from './form.ts';
import { heading, idOf, partOf, podState, shorten } from './object-items.ts';

export interface CardOptions extends GroupOptions {
  /** Items in the row of its name. */
  readonly beside?: Items | undefined;
  /** Rows before its name, for those that arrows reach from above. */
  readonly above?: Items | undefined;
  /** Replaces its kind and name, such as `web ×3` for several Pods. */
  readonly title?: Item | undefined;
}

function titled(
  name: Group,
  rows: Items,
  { beside = [], above = [], title = name, ...options }: CardOptions,
): Group {
  const { align } = options;
  const start = align ? { ...title, keepsSize: true } : title;
  const first = beside.some(Boolean) ? row([start, ...beside], { wraps: 'whole', align }) : start;
  return box('card', [...above, first, ...rows], options);
}

export const objectCard = (
  object: ApiObject,
  context: FormContext,
  rows: Items = [],
  options?: CardOptions,
): Group => titled(heading(object), rows, { ...partOf(object, context), ...options });

export interface PodCardOptions extends CardOptions {
  /** Its last row. By default, its state unless it is ready. */
  readonly state?: Item | false | undefined;
}

export function podCard(
  pod: Pod,
  context: FormContext,
  rows: Items = [],
  { state, ...options }: PodCardOptions = {},
): Group {
  const { tone, word } = podState(pod, context);
  const last = state ?? (tone !== 'ready' && word);
  return objectCard(pod, context, [...rows, last], { frame: 'pod', tone, ...options });
}

/** No machine has a Service's address, so its frame is `virtual`. */
export const serviceCard = (
  service: Service,
  context: FormContext,
  rows: Items = [],
  options?: CardOptions,
): Group => objectCard(service, context, rows, { frame: 'virtual', ...options });

export interface NodeCardOptions extends CardOptions {
  /** The word before its name, if that is not "node". */
  readonly role?: Phrase | false | undefined;
}

/** A node, or another machine. */
export function nodeCard(
  name: string,
  rows: Items = [],
  { role = say('node'), ...options }: NodeCardOptions = {},
): Group {
  const title = row(
    [
      role !== false && text('caption', role, { priority: 'high' }),
      briefText('name', shorten(name), shorten(name, 16), { priority: 'medium' }),
    ],
    { wraps: 'whole' },
  );
  const id = `machine/${name}`;
  return titled(title, rows, { frame: 'machine', id, key: id, names: [name], ...options });
}

/** An object that a goal asks for. */
export function outlineCard(outline: Outline, options?: GroupOptions): Group {
  const { kind, name } = outline;
  const title = row([text('caption', kind), name !== undefined && text('name', shorten(name))], {
    wraps: 'whole',
  });
  return box('outline', [title, text('caption', say('notCreated'))], {
    id: idOf(outline),
    names: name === undefined ? [] : [name],
    ...options,
  });
}
