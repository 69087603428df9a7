/** Arranges cards in layers along their references, and the others in a grid. */
import { column, layers, row, text } from '../../../../lib/picture/items.ts';
import { list, moreText, sampleOf } from '../../../../lib/picture/list.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import { nodeCard, outlineCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { partOf, shortName } from '../../object-items.ts';
import { drawCard, sortOf } from './card-items.ts';
import type { Card } from './cards.ts';
import { type Relation, relationsOf } from './relations.ts';

export const outlineBoxes = ({ outlines }: FormContext): Group[] =>
  outlines.map((outline) => outlineCard(outline));

/** Returns the machines that have no card as a Node. */
export const machineBoxes = ({ machines, objects }: FormContext): Group[] =>
  machines
    .filter(
      (name) => !objects.some(({ kind, metadata }) => kind === 'Node' && metadata.name === name),
    )
    .map((name) => nodeCard(name, [], { role: false }));

interface CardsOptions {
  /** The direction of the arrows, where there is room. */
  readonly axis?: 'x' | 'y';
  /** A reference to a card that is not among those to arrange is written out. */
  readonly relations?: readonly Relation[];
  /** More boxes for the grid. */
  readonly others?: readonly Group[];
}

export function arrangeCards(
  cards: readonly Card[],
  context: FormContext,
  {
    axis = 'x',
    relations,
    others = [...outlineBoxes(context), ...machineBoxes(context)],
  }: CardsOptions = {},
): Group {
  const shown = sampleOf(cards, 9, (card) => sortOf(card, context));
  const all = relations ?? relationsOf(shown);
  const inner = all.filter(({ from, to }) => shown.includes(from) && shown.includes(to));
  const stacks = layersOf(shown, inner);
  const layerOf = (card: Card): number => stacks.findIndex((layer) => layer.includes(card));
  // Any other arrow would cross a card, so that reference is written out.
  const arrows = inner.filter(({ from, to }) => layerOf(to) === layerOf(from) + 1);
  const draw = (card: Card): Group =>
    drawCard(
      card,
      context,
      all.filter((each) => each.from === card && !arrows.includes(each)).map(referenceText),
    );
  const links = arrows.map(({ from, to, verb }): Link => {
    const beside = arrows.filter((each) => layerOf(each.to) === layerOf(to));
    // Two arrows that fan out have room for their labels.
    const isFan =
      beside.length === 2 &&
      beside[0]?.from === beside[1]?.from &&
      stacks[layerOf(to)]?.length === 2;
    const label = text('caption', say(verb), { priority: isFan ? 'low' : 'high' });
    return {
      from: partOf(from.object, context).id,
      to: partOf(to.object, context).id,
      style: 'dashed',
      tone: 'plain',
      label: beside.length === 1 || isFan ? label : undefined,
      addedIn: (from.createdAt ?? to.createdAt) === undefined ? undefined : 'created',
    };
  });
  const loose = [...shown.filter((card) => layerOf(card) < 0).map(draw), ...others];
  return column(
    [
      stacks.length > 0 &&
        layers(
          stacks.map((layer) => layer.map(draw)),
          links,
          axis,
        ),
      loose.length > 0 &&
        list(loose, (each) => each, { places: 12, fewest: 5, columns: axis === 'x' ? 4 : 1 }),
      moreText(cards.length - shown.length),
      stacks.length + loose.length === 0 && text('caption', say('nothing')),
    ],
    { gap: 'wide', wraps: 'whole' },
  );
}

const referenceText = ({ to: { object } }: Relation): Group =>
  row([text('value', '→'), text('caption', object.kind), text('name', shortName(object))]);

/** Returns the related cards, each in a layer after those that refer to it. */
function layersOf(cards: readonly Card[], relations: readonly Relation[]): Card[][] {
  const found: Card[][] = [];
  let left = cards.filter((card) => relations.some(({ from, to }) => from === card || to === card));
  while (left.length > 0) {
    const targets = new Set(
      relations.filter(({ from }) => left.includes(from)).map(({ to }) => to),
    );
    const free = left.filter((card) => !targets.has(card));
    // In a cycle, no card is free.
    const layer = free.length > 0 ? free : left.slice(0, 1);
    const sourceOf = (card: Card): number =>
      found
        .at(-1)
        ?.findIndex((each) => relations.some(({ from, to }) => from === each && to === card)) ?? 0;
    found.push(layer.toSorted((a, b) => sourceOf(a) - sourceOf(b)));
    left = left.filter((card) => !layer.includes(card));
  }
  return found;
}
