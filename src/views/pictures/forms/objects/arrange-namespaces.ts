/** Arranges cards in one frame for each namespace. */
import { box, column, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { shorten } from '../../object-items.ts';
import { details, type Flow, machineBoxes, placeCards } from './arrange-cards.ts';
import { CardPainter } from './card-items.ts';
import type { Card } from './cards.ts';
import { relationsOf } from './relations.ts';

export interface NamespaceFrame extends Arrangement {
  /** Undefined for the objects that are in no namespace. */
  readonly name: string | undefined;
}

/** Whether the frames are side by side, and the flow inside each. */
const shapes: readonly (readonly [isRow: boolean, flow: Flow])[] = [
  [true, 'x'],
  [true, 'y'],
  [false, 'x'],
  [false, 'y'],
  [true, 1],
  [false, 2],
];

export const arrangeNamespaces = (cards: readonly Card[], context: FormContext): Arrangement[] =>
  Object.values(details).flatMap((detail) =>
    shapes.map(([isRow, flow]) => {
      const frames = placeNamespaces(
        cards,
        new CardPainter(context, detail, isRow ? 2 : 3, true),
        flow,
      );
      return {
        root: (isRow ? row : column)(frames.map(({ root }) => root)),
        links: frames.flatMap(({ links }) => links),
      };
    }),
  );

/** A Namespace among the cards becomes its frame, which also has its fields. */
export function placeNamespaces(
  cards: readonly Card[],
  painter: CardPainter,
  flow: Flow,
): NamespaceFrame[] {
  const { context } = painter;
  const frameOf = (kind: string, name?: string, namespace?: string): string | undefined =>
    (kind === 'Namespace' ? name : namespace) || undefined;
  const placeOf = ({ object: { kind, metadata } }: Card): string | undefined =>
    frameOf(kind, metadata.name, metadata.namespace);
  const machines = machineBoxes(context);
  const names = new Set([
    ...cards.map(placeOf),
    ...context.outlines.map(({ namespace }) => namespace),
    ...machines.map(() => undefined),
  ]);
  const relations = relationsOf(cards);
  return [...names].map((name) => {
    const all = cards.filter((card) => placeOf(card) === name);
    const own = all.findLast(({ object }) => object.kind === 'Namespace');
    const inner = all.filter(({ object }) => object.kind !== 'Namespace');
    const boxes = [
      ...context.outlines.flatMap((each) => (each.namespace === name ? outlineCard(each) : [])),
      ...(name === undefined ? machines : []),
    ];
    const { root, links } = placeCards(inner, painter, flow, relations, boxes);
    if (name === undefined)
      return { name, links, root: column([text('caption', say('noNamespace')), root]) };
    const content = (inner.length + boxes.length > 0 || !own?.lines.length) && root;
    const frame: Group = own
      ? painter.card(own, [content])
      : box('area', [row([text('caption', 'Namespace'), text('name', shorten(name))]), content], {
          id: `Namespace/default/${name}`,
          names: [name],
        });
    return { name, links, root: { ...frame, frame: 'area', verticalAlign: 'start', gap: 6 } };
  });
}
