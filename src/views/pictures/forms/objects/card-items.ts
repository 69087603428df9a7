/** Draws the cards of one arrangement. */
import type { Pod } from '../../../../api/types.gen.ts';
import { box, grid, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Part, Text } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { heading, isDeleted, partOf, podState, shorten } from '../../object-items.ts';
import { type Card, hasChanged } from './cards.ts';
import { releaseBox } from './helm-release.ts';
import { fieldTable, valueHistory } from './line-items.ts';

/** The most that an arrangement draws of each thing. */
export interface Detail {
  readonly cards: number;
  readonly lines: number;
  /** With 0, a workload only counts its Pods. */
  readonly pods: number;
  readonly characters: number;
  /** An owned Pod has its whole name, the end of it, or only its state. */
  readonly podNames: 'whole' | 'end' | 'none';
}

/** Returns the items with the highest ranks, in their order. */
export function keepBest<T>(
  items: readonly T[],
  count: number,
  rankOf: (item: T) => number,
): readonly T[] {
  if (items.length <= count) return items;
  const ranked = items
    .map((item) => ({ item, rank: rankOf(item) }))
    .toSorted((a, b) => b.rank - a.rank);
  const kept = new Set(ranked.slice(0, count).map(({ item }) => item));
  return items.filter((item) => kept.has(item));
}

export const moreText = (count: number): Text | false =>
  count > 0 && text('caption', sayCommon('more', count));

const states = new WeakMap<Card, ReturnType<typeof podState>>();

/** Each arrangement asks for the state of every Pod. */
function stateOf(pod: Card, context: FormContext): ReturnType<typeof podState> {
  const state = states.get(pod) ?? podState(pod.object as Pod, context);
  states.set(pod, state);
  return state;
}

/** Ranks a failing card highest, then a changed one. The lowest are folded. */
export function rankOf(card: Card, context: FormContext): number {
  const pods = card.object.kind === 'Pod' ? [card] : card.pods;
  const isFailing = pods.some((pod) => /failed|warning/.test(stateOf(pod, context).tone));
  return (isFailing ? 4 : 0) + (hasChanged(card) ? (card.deletedAt === undefined ? 2 : 1) : 0);
}

export class CardPainter {
  readonly context: FormContext;
  readonly detail: Detail;
  private readonly podColumns: number;
  private readonly hasNamespaces: boolean;
  private readonly numbered = new Set<string>();

  /** @param isFramed whether a frame around the cards names their namespace. */
  constructor(context: FormContext, detail: Detail, podColumns: number, isFramed = false) {
    this.context = context;
    this.detail = detail;
    this.podColumns = podColumns;
    const places = [...context.objects.map(({ metadata }) => metadata), ...context.outlines];
    this.hasNamespaces =
      !isFramed && new Set(places.flatMap(({ namespace }) => namespace ?? [])).size > 1;
  }

  /** Gives a moment's number only to the first part that asks for it. */
  readonly badgeOf = (moment: string | undefined): string | undefined => {
    if (moment === undefined || this.numbered.has(moment)) return undefined;
    this.numbered.add(moment);
    return moment;
  };

  card(card: Card, extras: Items = []): Group {
    if (card.revisions) return releaseBox(card, this);
    const { object, createdAt, creator, deleter } = card;
    const { namespace, deletionTimestamp } = object.metadata;
    const state = object.kind === 'Pod' ? stateOf(card, this.context) : undefined;
    const end = isDeleted(object, this.context)
      ? sayCommon('deleted')
      : deletionTimestamp && say('deleting');
    const word = state?.word ?? (end ? text('caption', end) : undefined);
    const part = this.partOf(card, 'created', 'deleted');
    const isNew = createdAt !== undefined && !end;
    const items = [
      row([heading(object), isNew && text('caption', sayCommon('added'), { tone: 'accent' })]),
      this.hasNamespaces &&
        namespace !== undefined &&
        text('caption', say('inNamespace', shorten(namespace)), { names: [namespace] }),
      ...this.lines(card),
      ...extras,
      creator &&
        !end &&
        card.lines.every(({ edits }) => edits.length === 0) &&
        text('caption', say('createdBy', shorten(creator.name))),
      word && { ...word, badge: this.badgeOf(part.removedIn) },
      deleter && text('caption', say('deletedBy', shorten(deleter.name)), { tone: 'accent' }),
      ...this.pods(card),
    ];
    const frame = state ? 'pod' : object.kind === 'Node' ? 'machine' : 'card';
    return box(frame, items, {
      ...part,
      badge: this.badgeOf(part.addedIn),
      tone: state?.tone,
      gap: 4,
    });
  }

  private partOf({ object, createdAt, deletedAt }: Card, added: string, removed: string): Part {
    const addedIn = createdAt === undefined ? undefined : added;
    const removedIn = deletedAt === undefined ? undefined : removed;
    return { ...partOf(object, this.context), addedIn, removedIn };
  }

  private lines({ lines }: Card): Items {
    const { characters, lines: count } = this.detail;
    const least = Number(lines.some(({ edits }) => edits.length > 0));
    const shown = keepBest(lines, Math.max(least, count), ({ edits }) => edits.length);
    return [
      fieldTable(shown, characters, (line) =>
        valueHistory(
          line,
          characters,
          this.badgeOf,
          characters > 16 && this.context.fields.has('actors'),
        ),
      ),
      count > 0 && moreText(lines.length - shown.length),
    ];
  }

  private pods({ pods }: Card): Items {
    if (pods.length === 0) return [];
    const shown = keepBest(pods, this.detail.pods, (pod) => rankOf(pod, this.context));
    const boxes = shown.map((pod) => this.pod(pod));
    const drawn = boxes.length > 0 && grid(this.podColumns, boxes, { gap: 7 });
    if (shown.length === pods.length) return [drawn];
    const existing = pods.filter(({ deletedAt }) => deletedAt === undefined);
    const ready = existing.filter((pod) => stateOf(pod, this.context).tone === 'ready');
    const countOf = (
      time: 'createdAt' | 'deletedAt',
      sign: string,
      moment: string,
    ): Text | false => {
      const { length } = pods.filter((pod) => pod[time] !== undefined);
      const badge = length > 0 && this.badgeOf(moment);
      return !!badge && text('value', sign + length, { tone: 'accent', addedIn: moment, badge });
    };
    const counts = [
      drawn && moreText(pods.length - shown.length),
      drawn && text('caption', '·'),
      text('caption', say('readyPods', ready.length, existing.length)),
      countOf('createdAt', '+', 'pods-added'),
      countOf('deletedAt', '-', 'pods-removed'),
    ];
    return [drawn, row(counts)];
  }

  private pod(pod: Card): Group {
    const { podNames } = this.detail;
    const { name } = pod.object.metadata;
    const { tone, word } = stateOf(pod, this.context);
    const part = this.partOf(pod, 'pods-added', 'pods-removed');
    const state = {
      ...word,
      // The real word is so long that every new Pod would rearrange the picture.
      ...(word.text === 'ContainerCreating' && { text: say('starting') }),
      ...(word.text === 'Running' &&
        part.addedIn && { text: sayCommon('added'), tone: 'accent' as const }),
      badge: this.badgeOf(part.removedIn ?? part.addedIn),
    };
    const end = podNames === 'end' && text('name', name.length > 6 ? `…${name.slice(-5)}` : name);
    const title = podNames === 'whole' ? heading(pod.object) : row([text('caption', 'Pod'), end]);
    const items =
      podNames === 'none' && pod.lines.length === 0
        ? [row([title, state])]
        : [title, ...this.lines(pod), state];
    return box('pod', items, {
      ...part,
      badge: this.badgeOf(part.addedIn),
      tone,
      gap: pod.lines.length > 0 ? 3 : 0,
      padding: [14, 6],
    });
  }
}
