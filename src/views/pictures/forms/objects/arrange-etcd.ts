/** Arranges the API server with its encryption providers beside the Secrets as etcd stores them. */
import { type ApiServerState, inspectApiServer } from '../../../../k8s/apiserver/inspection.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Part } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { Observer } from '../../../observer/observer.ts';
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

function storedText(prefix: string, part?: Part): Group {
  const tone = prefix === '' ? 'failed' : 'ready';
  return row([
    text('caption', say(prefix === '' ? 'plainText' : 'encrypted'), { tone, ...part }),
    prefix !== '' && text('value', providerOf(prefix), { tone, ...part }),
  ]);
}

type Prefixes = ApiServerState['storedSecrets'];

/** No record has a Secret's stored form, so the old one is that which was first drawn. */
const firstDrawn = new WeakMap<Observer, { readonly start: number; readonly prefixes: Prefixes }>();

function earlierPrefixes(
  { observer, changes: { start } }: FormContext,
  prefixes?: Prefixes,
): Prefixes {
  const known = firstDrawn.get(observer);
  if (known?.start === start) return known.prefixes;
  if (prefixes) firstDrawn.set(observer, { start, prefixes });
  return {};
}

export function arrangeEtcd(cards: readonly Card[], context: FormContext): Arrangement[] {
  const { world, fields } = context;
  const [state] = [...world.machines.values()].flatMap((each) => inspectApiServer(each) ?? []);
  const earlier = earlierPrefixes(context, state?.storedSecrets);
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
      fields.has('providers') && state && text('caption', say('providers'), { tone: 'plain' }),
      fields.has('providers') && grid(2, providers, { align: 'start', keepsSize: true }),
    ],
    { id: 'api-server', names: ['api-server'], keepsSize: true, minHeight: 70 },
  );
  const label = text('caption', say('stores'));
  const sizes = [
    { detail: details.full, axis: 'x', columns: 1 },
    { detail: details.medium, axis: 'x', columns: 2 },
    { detail: details.medium, axis: 'y', columns: 2 },
    { detail: details.small, axis: 'x', columns: 1 },
    { detail: details.least, axis: 'y', columns: 1 },
  ] as const;
  return sizes.map(({ detail, axis, columns }) => {
    const painter = new CardPainter(context, detail, 1);
    const shown = cards.slice(0, detail.cards).map((card): Group => {
      const { kind, metadata } = card.object;
      const key = `${metadata.namespace}/${metadata.name}`;
      const prefix =
        kind === 'Secret' && fields.has('stored') ? state?.storedSecrets[key] : undefined;
      const old = earlier[key] ?? prefix;
      const drawn = painter.card(
        card,
        prefix === undefined
          ? []
          : [
              old !== undefined &&
                old !== prefix &&
                storedText(old, { tone: 'quiet', removedIn: 'changed' }),
              storedText(prefix),
            ],
      );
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
