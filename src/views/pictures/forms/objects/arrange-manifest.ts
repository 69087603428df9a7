/** Arranges a manifest on the laptop beside its object in the cluster. */
import { box, column, type Items, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { details, placeCards } from './arrange-cards.ts';
import { CardPainter, type Detail, keepBest, moreText } from './card-items.ts';
import type { Card } from './cards.ts';
import { fieldTable, valueText } from './line-items.ts';
import type { Manifest, Refusal } from './manifest.ts';
import { relationsOf } from './relations.ts';

interface Options {
  readonly detail: Detail;
  readonly podColumns: number;
  /** `narrow` has no frames around the laptop and the cluster. */
  readonly width: 'wide' | 'medium' | 'narrow';
}

const slim: Detail = { ...details.medium, characters: 16, podNames: 'none' };
const options: readonly Options[] = [
  { detail: details.full, podColumns: 3, width: 'wide' },
  { detail: details.full, podColumns: 1, width: 'medium' },
  { detail: details.medium, podColumns: 2, width: 'medium' },
  { detail: slim, podColumns: 1, width: 'medium' },
  { detail: slim, podColumns: 1, width: 'narrow' },
  { detail: details.small, podColumns: 1, width: 'narrow' },
];

export const arrangeManifest = (
  manifest: Manifest,
  cards: readonly Card[],
  context: FormContext,
): Arrangement[] => options.map((each) => arrange(manifest, cards, context, each));

function arrange(
  manifest: Manifest,
  cards: readonly Card[],
  context: FormContext,
  { detail, podColumns, width }: Options,
): Arrangement {
  const { outcome, card, refusals } = manifest;
  const painter = new CardPainter(context, detail, podColumns);
  const hasChecks = context.fields.has('checks') || refusals.length > 0;
  const edits = card?.lines.flatMap((line) => line.edits) ?? [];
  const byHand = hasChecks ? undefined : edits.findLast(({ moment }) => moment === 'changed');
  const accepted = card?.createdAt === undefined ? 'applied' : 'created';
  const arrival: Omit<Link, 'from'> = {
    to: 'objects',
    style: 'possible',
    ...(outcome === 'accepted' && {
      style: 'path',
      addedIn: accepted,
      badge: painter.badgeOf(accepted),
    }),
  };
  const labelOf = (command: string): Link['label'] =>
    text('caption', width === 'wide' ? command : command.replace('kubectl ', ''), {
      names: [command],
      tone: 'plain',
    });
  const links: Link[] = hasChecks
    ? [
        { from: 'file', to: 'unreadable', axis: 'y', style: outcome ? 'path' : 'possible' },
        {
          from: 'unreadable',
          to: 'refused',
          axis: 'x',
          style: outcome ? 'path' : 'possible',
          isBroken: outcome === 'unreadable',
          label: labelOf('apply'),
          addedIn:
            outcome === 'unreadable'
              ? outcome
              : outcome && (refusals.find(({ id }) => id === 'refused')?.id ?? accepted),
        },
        {
          ...arrival,
          from: 'refused',
          axis: 'y',
          ...(outcome === 'refused' && { style: 'path', isBroken: true, addedIn: outcome }),
        },
      ]
    : [{ ...arrival, from: 'file', axis: 'x', label: labelOf('kubectl apply') }];
  if (byHand)
    links.push({
      from: 'command',
      to: 'objects',
      axis: 'x',
      style: 'path',
      addedIn: 'changed',
      badge: painter.badgeOf('changed'),
    });

  const placed = placeCards(cards, painter, 1, relationsOf(cards.slice(0, detail.cards)));
  const objects =
    cards.length + context.outlines.length === 0
      ? box('outline', [text('caption', say('notCreated'))])
      : placed.root;
  const side = (name: 'laptop' | 'cluster', items: Items): Group =>
    column([text('title', say(name)), ...items], {
      id: name,
      names: [name],
      gap: 6,
      tone: name === 'cluster' && width !== 'narrow' ? 'network' : undefined,
      ...(width !== 'narrow' && { frame: name === 'laptop' ? 'machine' : 'area' }),
    });
  const check = (id: Refusal['id']): Items =>
    hasChecks ? [space({ height: 18 }), checkBox(id, manifest, accepted, detail)] : [];
  const root = row(
    [
      side('laptop', [
        fileBox(manifest, detail),
        byHand &&
          box('card', [text('name', shorten(byHand.actor, 18))], {
            id: 'command',
            addedIn: 'changed',
            minHeight: 50,
          }),
        ...check('unreadable'),
      ]),
      side('cluster', [
        {
          ...objects,
          id: 'objects',
          grows: true,
          minWidth: { wide: 330, medium: 220, narrow: 150 }[width],
        },
        ...check('refused'),
      ]),
    ],
    { gap: width === 'wide' ? 110 : 48 },
  );
  return { root, links };
}

function fileBox(
  { file, fields, isInvalid, otherDocuments, card }: Manifest,
  { lines, characters }: Detail,
): Group {
  const shown = keepBest(fields, lines + 2, ({ differs }) => Number(differs));
  const warning = { tone: 'warning' } as const;
  const items = [
    row([text('caption', say('file')), text('name', shorten(file, characters))]),
    isInvalid && text('caption', say('invalidYaml'), warning),
    fieldTable(shown, characters, (field) => [
      valueText(field, characters, {
        ...(field.differs && warning),
        ...(card && { field: { path: field.keys.join('.'), uid: card.object.metadata.uid } }),
      }),
      field.differs && text('value', '≠', warning),
    ]),
    moreText(fields.length - shown.length + otherDocuments),
    fields.some(({ differs }) => differs) && text('caption', say('notApplied'), warning),
  ];
  return box('card', items, { id: 'file', names: [file, 'manifest'], grows: true });
}

/** Draws kubectl or the API server, with its last error. One that a later attempt got past is struck out. */
function checkBox(
  id: Refusal['id'],
  { refusals, outcome }: Manifest,
  accepted: string,
  { characters }: Detail,
): Group {
  const refusal = refusals.find((each) => each.id === id);
  const next = refusals.find(({ at }) => refusal !== undefined && at > refusal.at)?.id ?? accepted;
  const error = {
    tone: 'failed',
    addedIn: id,
    removedIn: outcome === id ? undefined : next,
  } as const;
  const isClient = id === 'unreadable';
  const items = [
    text('title', isClient ? 'kubectl' : say('apiServer')),
    text('caption', say(isClient ? 'readsYaml' : 'checksFields')),
    refusal && text('caption', refusal.cause, { ...error, badge: id }),
    refusal?.field !== undefined && text('value', shorten(refusal.field, characters), error),
  ];
  return box('card', items, {
    id,
    names: [isClient ? 'kubectl' : 'api-server'],
    tone: outcome === id ? 'failed' : undefined,
    gap: 0,
    minHeight: 96,
  });
}
