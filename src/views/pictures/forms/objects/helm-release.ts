/** Reads and draws a Helm release, whose revisions are stored in Secrets. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Secret } from '../../../../api/types.gen.ts';
import { isObject } from '../../../../lib/json.ts';
import {
  box,
  briefText,
  column,
  foldable,
  grid,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Item, Part } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import { decodeRelease, type Release } from '../../../../programs/helm/release/release.ts';
import { isReleaseSecret } from '../../../observer/activity/helm-releases.ts';
import type { FormContext } from '../../form.ts';
import { partOf, shorten } from '../../object-items.ts';
import type { Card } from './cards.ts';

const decoded = new WeakMap<ApiObject, Release | undefined>();

export function releaseOf(object: ApiObject): Release | undefined {
  if (!isReleaseSecret(object)) return undefined;
  if (!decoded.has(object))
    decoded.set(object, decodeRelease((object as Secret).data?.['release'] ?? '', {}));
  return decoded.get(object);
}

/** Joins the cards of each release's revisions into that of its newest. */
export function joinRevisions(cards: readonly Card[]): Card[] {
  return cards.flatMap((card) => {
    const release = releaseOf(card.object);
    if (release === undefined) return card;
    const revisions = cards
      .filter(({ object }) => {
        const other = releaseOf(object);
        return other?.name === release.name && other.namespace === release.namespace;
      })
      .toSorted(
        (a, b) => Number(releaseOf(a.object)?.version) - Number(releaseOf(b.object)?.version),
      );
    return revisions.at(-1) === card ? { ...card, revisions } : [];
  });
}

/** Returns values as `--set` writes them. Those whose keys suggest a secret are hidden. */
function valueLines(value: unknown, path = ''): string[] {
  if (isObject(value))
    return Object.entries(value).flatMap(([key, inner]) =>
      valueLines(inner, path ? `${path}.${key}` : key),
    );
  const isHidden = typeof value === 'object' || /pass|secret|token|key|auth/i.test(path);
  return [`${path}=${isHidden ? '••••' : String(value)}`];
}

export function releaseBox(card: Card, context: FormContext): Group {
  const { fields } = context;
  const cellsOf = ({ object, createdAt }: Card, release: Release): Item[] => {
    const { version, info, chart, config = {} } = release;
    const isNew = createdAt !== undefined && object === card.object;
    const part: Part = {
      tone: object === card.object ? (isNew ? 'accent' : undefined) : 'quiet',
      addedIn: createdAt === undefined ? undefined : 'created',
    };
    const value = (whole: string): Item =>
      briefText('value', shorten(whole, 36), shorten(whole, 22), part);
    const values = valueLines(config);
    const start = { align: 'start', gap: 0 } as const;
    const isRollback = info.description?.startsWith('Rollback') === true;
    return [
      column(
        [
          fields.has('revisions') && text('caption', say('revision', version), part),
          isRollback &&
            fields.has('revisions') &&
            text('caption', shorten(info.description ?? ''), part),
          !/deployed|superseded|uninstalling/.test(info.status) &&
            text('caption', info.status, part),
        ],
        start,
      ),
      column(
        [
          fields.has('chart') &&
            value(`chart ${chart?.metadata?.name}-${chart?.metadata?.version}`),
          ...(fields.has('values')
            ? values
                .slice(0, 7)
                .map((each, index) => (index < 2 ? value(each) : foldable('high', value(each))))
            : []),
          fields.has('values') && values.length === 0 && text('caption', say('noValues'), part),
        ],
        start,
      ),
    ];
  };
  const tableOf = (count: number): Group => {
    const revisions = card.revisions?.slice(fields.has('revisions') ? -count : -1) ?? [];
    const cells = revisions.flatMap((revision) => {
      const release = releaseOf(revision.object);
      return release ? cellsOf(revision, release) : [];
    });
    return grid(2, cells, { align: 'start', gap: [12, 9], keepsSize: true });
  };
  const { name = '' } = releaseOf(card.object) ?? {};
  const removedIn = card.deletedAt === undefined ? undefined : 'deleted';
  return box(
    'card',
    [
      row([text('caption', say('helmRelease')), text('name', shorten(name))]),
      foldable('high', tableOf(4), tableOf(1)),
    ],
    {
      ...partOf(card.object, context),
      names: [name],
      removedIn,
      badge: removedIn ?? (card.createdAt === undefined ? undefined : 'created'),
      gap: 6,
    },
  );
}
