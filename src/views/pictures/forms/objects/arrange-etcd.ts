/** Arranges the API server with its encryption providers beside the Secrets as etcd stores them. */
import { type ApiServerState, inspectApiServer } from '../../../../k8s/apiserver/inspection.ts';
import { box, chain, grid, row, text } from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Item, Part } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { Observer } from '../../../observer/observer.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { drawCard } from './card-items.ts';
import type { Card } from './cards.ts';

/** Returns `secretbox key1` for the prefix `k8s:enc:secretbox:v1:key1:`. */
function providerOf(prefix: string): string {
  const [, , provider = 'identity', , key = ''] = prefix.split(':');
  return shorten(`${provider} ${key}`.trim());
}

function storedText(prefix: string, part?: Part): Group {
  const tone = prefix === '' ? 'failed' : 'ready';
  return row(
    [
      text('caption', say(prefix === '' ? 'plainText' : 'encrypted'), { tone, ...part }),
      prefix !== '' && text('value', providerOf(prefix), { tone, ...part }),
    ],
    { wraps: 'whole' },
  );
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

export function arrangeEtcd(cards: readonly Card[], context: FormContext): Group {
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
      fields.has('providers') &&
        state &&
        text('caption', say('providers'), { tone: 'plain', priority: 'high' }),
      fields.has('encryption') &&
        state?.secretKeys.every(({ prefix }) => prefix === '') === true &&
        text('caption', say('noEncryption'), { tone: 'failed' }),
      fields.has('providers') && grid(2, providers, { align: 'start', keepsSize: true }),
    ],
    { id: 'api-server', names: ['api-server'], keepsSize: true },
  );
  function draw(card: Card): Group {
    const { kind, metadata } = card.object;
    const key = `${metadata.namespace}/${metadata.name}`;
    const prefix =
      kind === 'Secret' && fields.has('stored') ? state?.storedSecrets[key] : undefined;
    if (prefix === undefined) return drawCard(card, context);
    const old = earlier[key] ?? prefix;
    const rows = [
      old !== prefix && storedText(old, { tone: 'quiet', removedIn: 'changed', priority: 'high' }),
      storedText(prefix),
    ];
    return { ...drawCard(card, context, rows), tone: prefix ? 'ready' : 'failed' };
  }
  const stored = list(cards, draw, { columns: 1, fewest: 2 });
  return chain([
    server,
    { style: state ? 'path' : 'possible', label: text('caption', say('stores')) },
    box('area', [text('title', 'etcd'), stored], { id: 'etcd', names: ['etcd'] }),
  ]);
}
