/** Draws the Pods behind a Service, their counts and the links to them. */
import type { Pod } from '../../../../api/types.gen.ts';
import { findPort } from '../../../../k8s/controllers/endpoints/backends.ts';
import {
  box,
  briefText,
  column,
  foldable,
  type Items,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Link, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/service.ts';
import { podCard } from '../../cards.ts';
import { labelPair } from '../../object-items.ts';
import type { Backend } from './backends.ts';
import type { ServiceCall } from './call.ts';
import { type ServiceFacts, wasEndpoint } from './facts.ts';
import { portTexts } from './service-card.ts';
import { noTally, sumOf } from './tallies.ts';

/** Orders backends for folding: the chosen one, those that the subject names, failing ones, and the rest. */
export function sortOfBackend(
  backend: Backend,
  { chosen, tallies, context }: ServiceFacts,
): number {
  if (backend === chosen) return 0;
  if (backend.pod && context.objects.includes(backend.pod)) return 1;
  return backend.port === undefined || tallies.get(backend.receiver)?.failed ? 2 : 3;
}

export function outcomeText({ outcome, status }: ServiceCall): Text | undefined {
  if (outcome === 'waiting') return undefined;
  if (outcome === 'answered')
    return text('caption', say('hasAnswered'), { tone: 'ready', addedIn: 'answered' });
  const words = outcome === 'error' ? `✕ HTTP ${status}` : say(outcome);
  return text('caption', words, { tone: 'failed', addedIn: 'failed' });
}

/** Returns the reason why a Pod cannot answer, although it may be ready. */
function faultOf(pod: Pod, port: string | undefined, facts: ServiceFacts): Phrase | undefined {
  const { observer, hidesCauses } = facts.context;
  if (hidesCauses) return undefined;
  const { isOn = true, isCableCut = false } = observer.machines.get(observer.machineOf(pod)) ?? {};
  if (!isOn || isCableCut) return say(isOn ? 'cableCut' : 'nodeOff');
  const target = facts.port?.targetPort;
  if (!port && facts.port && typeof target === 'string' && findPort(pod, facts.port) === undefined)
    return say('noNamedPort', target);
  const runtime = observer.runtime.get(pod.metadata.uid);
  // A stand-in answers on any port.
  const open = runtime?.hasFallback ? [] : (runtime?.listening ?? []);
  const isWrong =
    port && facts.port?.protocol === 'TCP' && open.length > 0 && !open.includes(Number(port));
  return isWrong ? say('listensOn', open.slice(0, 3).join(', ')) : undefined;
}

/** Returns the labels that the selector asks about, or else the Pod's first. */
function labelsOf({ metadata: { labels = {} } }: Pod, { service }: ServiceFacts): Text[] {
  const all = Object.entries(labels);
  const asked = all.filter(([key]) => service?.spec.selector?.[key] !== undefined);
  return (asked.length > 0 ? asked : all.slice(0, 1)).map(([key, value]) =>
    labelPair(key, value, { field: { path: `metadata.labels.${key}` } }),
  );
}

export function backendCard(backend: Backend, link: Link | undefined, facts: ServiceFacts): Group {
  const { id, pod, ip, port } = backend;
  const { context, chosen, rule } = facts;
  const { fields, path } = context;
  const call = backend === chosen ? facts.call : undefined;
  const badge = call && (call.outcome === 'answered' ? 'answered' : 'failed');
  const options = { id, badge, links: link && [link], grows: true };
  const outcome = call && !fields.has('count') && outcomeText(call);
  const address =
    ip !== undefined &&
    briefText('value', port ? `${ip}:${port}` : ip, ip, {
      names: port ? [ip, 'endpoint'] : [ip],
      tone: 'network',
      priority: 'medium',
    });
  if (pod === undefined) return box('card', [address, outcome], options);
  const fault = faultOf(pod, port, facts);
  const rows = [
    fields.has('address') && address,
    ...(fields.has('selector') ? labelsOf(pod, facts) : []),
    fields.has('ports') && !rule && Boolean(port) && row(portTexts('targetPort', facts, port)),
    fields.has('node') && !!path && text('caption', pod.spec.nodeName ?? '', { tone: 'node' }),
    outcome,
  ];
  const state = fault === undefined ? undefined : text('caption', fault, { tone: 'failed' });
  return podCard(pod, context, rows, { ...options, state });
}

export function backendLink(from: string, backend: Backend, facts: ServiceFacts): Link | undefined {
  const { call, chosen, access, context } = facts;
  const isMain = context.path === undefined;
  const ends = { from, to: backend.id, axis: isMain ? 'y' : 'x' } as const;
  if (backend === chosen) {
    const isBroken = call?.outcome === 'unanswered' || call?.outcome === 'refused';
    const addedIn = access.by === 'endpoints' ? 'sent' : 'forwarded';
    return { ...ends, style: 'path', isBroken, addedIn };
  }
  const isOld = wasEndpoint(backend, facts);
  const addedIn = isOld ? undefined : 'endpoints';
  if (backend.port !== undefined)
    return { ...ends, style: 'possible', tone: isMain ? 'network' : undefined, addedIn };
  return isOld && isMain
    ? { ...ends, style: 'dashed', isBroken: true, addedIn: 'endpoints' }
    : undefined;
}

const failuresText = (count: number): Text | false =>
  count > 0 && briefText('caption', say('failures', count), `✕ ${count}`, { tone: 'failed' });

const dotPlaces = 6;

export function tallyItem({ id, receiver }: Backend, { backends, tallies }: ServiceFacts): Group {
  const { answered, failed } = tallies.get(receiver) ?? noTally;
  const most = Math.max(...backends.map((each) => tallies.get(each.receiver)?.answered ?? 0));
  const bar: Item =
    most <= dotPlaces
      ? { type: 'dots', count: answered, places: dotPlaces, tone: 'ready' }
      : { type: 'meter', share: answered / most, width: 96, tone: 'ready' };
  const count = row(
    [
      text('focus', String(answered).padStart(String(most).length, '\u00A0')),
      text('caption', say('answers', answered), { priority: 'low' }),
    ],
    { keepsSize: true },
  );
  return column([count, foldable('low', bar), failuresText(failed)], {
    id: `${id} count`,
    align: 'start',
  });
}

export const noPodsBox = (): Group =>
  box('outline', [text('caption', say('noPods'))], { id: 'no-pods', keepsSize: true });

/** A column of Pods, each with its count. What has no card has a row, so that the counts add up. */
export function backendList(facts: ServiceFacts, linkOf: (to: Backend) => Link | undefined): Group {
  const { backends, tallies, context } = facts;
  const counts = context.fields.has('count');
  const receiversOf = (some: readonly Backend[]): string[] => some.map(({ receiver }) => receiver);
  function sumRow(label: Phrase, receivers: readonly string[]): Group {
    const { answered, failed } = sumOf(
      receivers.flatMap((each) => (counts && tallies.get(each)) || []),
    );
    return row(
      [text('caption', label), answered > 0 && text('name', `✓ ${answered}`), failuresText(failed)],
      { wraps: 'whole' },
    );
  }
  const former = [...tallies.keys()].filter((key) => key && !receiversOf(backends).includes(key));
  const after: Items = [
    backends.length === 0 && noPodsBox(),
    counts && former.length > 0 && sumRow(say('formerPods'), former),
    counts && tallies.has('') && sumRow(say('noPodReached'), ['']),
  ];
  const draw = (each: Backend): Group =>
    row([backendCard(each, linkOf(each), facts), counts && tallyItem(each, facts)]);
  return list(backends, draw, {
    id: 'backends',
    columns: 1,
    wraps: undefined,
    gap: 'wide',
    places: 5,
    fewest: 2,
    sortOf: (each) => sortOfBackend(each, facts),
    more: (hidden) => sumRow(common('more', hidden.length), receiversOf(hidden)),
    after,
  });
}
