/** Arranges the API server with its encryption providers beside the Secrets as etcd stores them. */
import { inspectApiServer } from '../../../../k8s/apiserver/inspection.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { details } from './arrange-cards.ts';
import { CardPainter, moreText } from './card-items.ts';
import type { Card } from './cards.ts';

/** Returns `secretbox key1` for the prefix `k8s:enc:secretbox:v1:key1:`. */
function providerOf(prefix: string): string {
  const [, , provider = 'identity', , key = ''] = prefix.split(':');
  return shorten(`${provider} ${key}`.trim());
}

function storedText(prefix: string | undefined): (Text | false)[] {
  if (prefix === undefined) return [];
  if (prefix === '') return [text('caption', say('plainText'), { tone: 'failed' })];
  const tone = 'ready';
  return [text('caption', say('encrypted'), { tone }), text('value', providerOf(prefix), { tone })];
}

export function arrangeEtcd(cards: readonly Card[], context: FormContext): Arrangement[] {
  const { world, fields } = context;
  const [state] = [...world.machines.values()].flatMap((each) => inspectApiServer(each) ?? []);
  const providers = (state?.secretKeys ?? [])
    .slice(0, 4)
    .flatMap(({ prefix }, index): Item[] => [
      text('value', providerOf(prefix)),
      text('caption', say(index === 0 ? 'writesAndReads' : 'onlyReads')),
    ]);
  const server = box(
    'card',
    [
      text('title', say('apiServer')),
      !state && text('caption', sayCommon('notReady'), { tone: 'failed' }),
      fields.has('providers') && grid(2, providers, { align: 'start', keepsSize: true }),
    ],
    { id: 'api-server', names: ['api-server'], keepsSize: true, minHeight: 70 },
  );
  const label = text('caption', say('stores'));
  const sizes = [
    { detail: details.full, axis: 'x', columns: 1 },
    { detail: details.medium, axis: 'x', columns: 2 },
    { detail: details.medium, axis: 'y', columns: 2 },
    { detail: details.least, axis: 'y', columns: 1 },
  ] as const;
  return sizes.map(({ detail, axis, columns }) => {
    const painter = new CardPainter(context, detail, 1);
    const shown = cards.slice(0, detail.cards).map((card): Group => {
      const { kind, metadata } = card.object;
      const isStored = kind === 'Secret' && fields.has('stored');
      const prefix = isStored
        ? state?.storedSecrets[`${metadata.namespace}/${metadata.name}`]
        : undefined;
      const drawn = painter.card(card, [prefix !== undefined && row(storedText(prefix))]);
      return prefix === undefined ? drawn : { ...drawn, tone: prefix ? 'ready' : 'failed' };
    });
    const etcd = box(
      'area',
      [text('title', 'etcd'), grid(columns, shown), moreText(cards.length - shown.length)],
      { id: 'etcd', names: ['etcd'], gap: 6 },
    );
    return {
      root: axis === 'x' ? row([server, etcd], { gap: 70 }) : column([server, etcd], { gap: 28 }),
      links: [{ from: 'api-server', to: 'etcd', axis, style: state ? 'path' : 'possible', label }],
    };
  });
}
