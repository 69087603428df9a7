/** Arranges cards in layers along their references, or in a grid. */
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { heading, partOf, shorten } from '../../object-items.ts';
import { CardPainter, type Detail, keepBest, moreText, rankOf } from './card-items.ts';
import type { Card } from './cards.ts';
import { type Relation, relationsOf } from './relations.ts';

export const details = {
  full: { cards: 8, lines: 7, pods: 6, characters: 32, podNames: 'whole' },
  medium: { cards: 6, lines: 4, pods: 6, characters: 22, podNames: 'end' },
  slim: { cards: 6, lines: 4, pods: 4, characters: 18, podNames: 'none' },
  small: { cards: 6, lines: 2, pods: 0, characters: 16, podNames: 'none' },
  names: { cards: 6, lines: 0, pods: 0, characters: 12, podNames: 'none' },
  least: { cards: 2, lines: 1, pods: 0, characters: 12, podNames: 'none' },
} as const satisfies Record<string, Detail>;

/** The direction of the arrows, or the number of columns in a grid without arrows. */
export type Flow = 'x' | 'y' | number;

/** Returns arrangements from wide to narrow, and then the same with less detail. */
export function arrangeCards(cards: readonly Card[], context: FormContext): Arrangement[] {
  return Object.values(details).flatMap((detail) => {
    const shown = keepBest(cards, detail.cards, (card) => rankOf(card, context));
    const relations = relationsOf(shown);
    const count = shown.length + otherBoxes(context).length;
    const widths = [
      ...new Set([4, 3, 2, 1].map((most) => Math.ceil(count / Math.ceil(count / most)) || 1)),
    ];
    const hasLayers = relations.length > 0;
    const flows = [
      ...(hasLayers ? (['x', 'y'] as const) : []),
      ...(hasLayers && detail.pods > 0 ? [] : widths),
    ];
    const hasPods = detail.pods > 0 && shown.some(({ pods }) => pods.length > 1);
    return flows.flatMap((flow, index) =>
      (hasPods && index === 0 ? [3, 2, 1] : [3]).map((podColumns) =>
        placeCards(cards, new CardPainter(context, detail, podColumns), flow, relations),
      ),
    );
  });
}

export const outlineBoxes = ({ outlines }: FormContext): Group[] =>
  outlines.map((outline) => outlineCard(outline, { minHeight: 70 }));

/** Returns the machines that have no card as a Node. */
export const machineBoxes = ({ machines, objects }: FormContext): Group[] =>
  machines
    .filter(
      (name) => !objects.some(({ kind, metadata }) => kind === 'Node' && metadata.name === name),
    )
    .map((name) =>
      box('machine', [text('name', shorten(name))], {
        id: `machine/${name}`,
        key: `machine/${name}`,
        names: [name],
      }),
    );

const otherBoxes = (context: FormContext): Group[] => [
  ...outlineBoxes(context),
  ...machineBoxes(context),
];

/** A reference to a card that is not among `cards` is written out. */
export function placeCards(
  cards: readonly Card[],
  painter: CardPainter,
  flow: Flow,
  relations: readonly Relation[],
  others: readonly Group[] = otherBoxes(painter.context),
): Arrangement {
  const { context, detail } = painter;
  const shown = keepBest(cards, detail.cards, (card) => rankOf(card, context));
  const inner = relations.filter(({ from, to }) => shown.includes(from) && shown.includes(to));
  const layers = typeof flow === 'number' ? [] : layersOf(shown, inner);
  const layerOf = (card: Card): number => layers.findIndex((layer) => layer.includes(card));
  // Any other arrow would cross a card, so that reference is written out.
  const arrows = inner.filter(({ from, to }) => layerOf(to) === layerOf(from) + 1);
  const draw = (card: Card): Group => {
    const written = relations.filter((each) => each.from === card && !arrows.includes(each));
    return painter.card(
      card,
      written.map(({ to }) =>
        row([
          text('value', '→'),
          ...heading(to.object).items.map((item) => ({ ...item, field: undefined })),
        ]),
      ),
    );
  };
  const stacks = layers.map((layer) =>
    (flow === 'x' ? column : row)(layer.map(draw), { keepsSize: true }),
  );
  const loose = [...shown.filter((card) => layerOf(card) < 0).map(draw), ...others];
  const links = arrows.map(({ from, to, verb }): Link => {
    const beside = arrows.filter((each) => layerOf(each.to) === layerOf(to));
    // Two arrows that fan out sideways have room for their labels.
    const hasRoom =
      beside.length === 1 ||
      (flow === 'x' &&
        beside.length === 2 &&
        beside[0]?.from === beside[1]?.from &&
        layers[layerOf(to)]?.length === 2);
    return {
      from: partOf(from.object, context).id,
      to: partOf(to.object, context).id,
      style: 'dashed',
      tone: 'plain',
      axis: flow === 'x' ? 'x' : 'y',
      label: hasRoom ? text('caption', say(verb)) : undefined,
      addedIn: (from.createdAt ?? to.createdAt) === undefined ? undefined : 'created',
    };
  });
  const items = [
    stacks.length > 0 && (flow === 'x' ? row(stacks, { gap: 68 }) : column(stacks, { gap: 32 })),
    loose.length > 0 && grid(flow === 'x' ? 4 : flow === 'y' ? 2 : flow, loose),
    moreText(cards.length - shown.length),
    stacks.length + loose.length === 0 && text('caption', say('nothing')),
  ];
  return { root: column(items, { gap: 12 }), links };
}

/** Returns the related cards, each in a layer after those that refer to it. */
function layersOf(cards: readonly Card[], relations: readonly Relation[]): Card[][] {
  const layers: Card[][] = [];
  let left = cards.filter((card) => relations.some(({ from, to }) => from === card || to === card));
  while (left.length > 0) {
    const targets = new Set(
      relations.filter(({ from }) => left.includes(from)).map(({ to }) => to),
    );
    const free = left.filter((card) => !targets.has(card));
    // In a cycle, no card is free.
    const layer = free.length > 0 ? free : left.slice(0, 1);
    const sourceOf = (card: Card): number =>
      layers
        .at(-1)
        ?.findIndex((each) => relations.some(({ from, to }) => from === each && to === card)) ?? 0;
    layers.push(layer.toSorted((a, b) => sourceOf(a) - sourceOf(b)));
    left = left.filter((card) => !layer.includes(card));
  }
  return layers;
}
