/** Arranges a manifest on the laptop beside its object in the cluster. */
import { box, foldable, type Items, row, space, text } from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { arrangeCards } from './arrange-cards.ts';
import type { Card } from './cards.ts';
import { fieldTable, fittedText, valueText } from './line-items.ts';
import type { Manifest, Refusal } from './manifest.ts';

export function arrangeManifest(
  manifest: Manifest,
  cards: readonly Card[],
  context: FormContext,
): Group {
  const { outcome, card, refusals } = manifest;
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
      badge: accepted,
    }),
  };
  const labelOf = (command: string): Link['label'] => {
    const part = { names: [command], tone: 'plain' } as const;
    const verb = text('caption', command.replace('kubectl ', ''), { ...part, priority: 'high' });
    return foldable('low', text('caption', command, part), verb);
  };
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
      badge: 'changed',
    });

  const objects =
    cards.length + context.outlines.length === 0
      ? box('outline', [text('caption', say('notCreated'))])
      : arrangeCards(cards, context, { axis: 'y' });
  const side = (name: 'laptop' | 'cluster', items: Items): Group =>
    box(name === 'laptop' ? 'machine' : 'area', [text('title', say(name)), ...items], {
      id: name,
      names: [name],
      gap: 6,
      tone: name === 'cluster' ? 'network' : undefined,
    });
  const check = (id: Refusal['id']): Items =>
    hasChecks ? [space({ height: 18 }), checkBox(id, manifest, accepted)] : [];
  const command =
    byHand &&
    box('card', [fittedText('name', byHand.actor)], {
      id: 'command',
      addedIn: 'changed',
      minHeight: 50,
    });
  return row(
    [
      side('laptop', [fileBox(manifest), command, ...check('unreadable')]),
      space({ axis: 'x', link: links.find(({ label }) => label) }),
      side('cluster', [{ ...objects, id: 'objects', grows: true }, ...check('refused')]),
    ],
    { links, gap: 0 },
  );
}

function fileBox({ file, fields, isInvalid, otherDocuments, card }: Manifest): Group {
  const warning = { tone: 'warning' } as const;
  const items = [
    row([text('caption', say('file')), fittedText('name', file)]),
    isInvalid && text('caption', say('invalidYaml'), warning),
    fieldTable(
      fields,
      (field) => [
        row(
          [
            valueText(field, {
              ...(field.differs && warning),
              ...(card && { field: { path: field.keys.join('.'), uid: card.object.metadata.uid } }),
            }),
            field.differs && text('value', '≠', warning),
          ],
          { align: 'start' },
        ),
      ],
      ({ differs }) => differs,
      4,
    ),
    moreText(otherDocuments),
    fields.some(({ differs }) => differs) && text('caption', say('notApplied'), warning),
  ];
  return box('card', items, { id: 'file', names: [file, 'manifest'], grows: true });
}

/** Draws kubectl or the API server, with its last error. One that a later attempt got past is struck out. */
function checkBox(id: Refusal['id'], { refusals, outcome }: Manifest, accepted: string): Group {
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
    refusal?.field !== undefined && fittedText('value', refusal.field, error),
  ];
  return box('card', items, {
    id,
    names: [isClient ? 'kubectl' : 'api-server'],
    tone: outcome === id ? 'failed' : undefined,
  });
}
