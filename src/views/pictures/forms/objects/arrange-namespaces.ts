/** Arranges cards in one frame for each namespace. */
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { shorten } from '../../object-items.ts';
import { arrangeCards, machineBoxes } from './arrange-cards.ts';
import { drawCard } from './card-items.ts';
import type { Card } from './cards.ts';
import { relationsOf } from './relations.ts';

export const arrangeNamespaces = (cards: readonly Card[], context: FormContext): Group =>
  row([...namespaceFrames(cards, context).values()], { wraps: 'rows' });

/** A Namespace among the cards becomes its frame, which also has its fields. `undefined` has what is in no namespace. */
export function namespaceFrames(
  cards: readonly Card[],
  context: FormContext,
): Map<string | undefined, Group> {
  const placeOf = ({ object: { kind, metadata } }: Card): string | undefined =>
    (kind === 'Namespace' ? metadata.name : metadata.namespace) || undefined;
  const machines = machineBoxes(context);
  const names = new Set([
    ...cards.map(placeOf),
    ...context.outlines.map(({ namespace }) => namespace),
    ...machines.map(() => undefined),
  ]);
  const relations = relationsOf(cards);

  function frameOf(name: string | undefined): Group {
    const all = cards.filter((card) => placeOf(card) === name);
    const own = all.findLast(({ object }) => object.kind === 'Namespace');
    const inner = all.filter(({ object }) => object.kind !== 'Namespace');
    const others = [
      ...context.outlines.flatMap((each) => (each.namespace === name ? outlineCard(each) : [])),
      ...(name === undefined ? machines : []),
    ];
    const objects = arrangeCards(inner, context, { relations, others });
    if (name === undefined) return column([text('caption', say('noNamespace')), objects]);
    const content = (inner.length + others.length > 0 || !own?.lines.length) && objects;
    const frame = own
      ? drawCard(own, context, [content])
      : box('area', [row([text('caption', 'Namespace'), text('name', shorten(name))]), content], {
          id: `Namespace/default/${name}`,
          names: [name],
        });
    return { ...frame, frame: 'area', verticalAlign: 'start', gap: 6 };
  }

  return new Map([...names].map((name) => [name, frameOf(name)]));
}
