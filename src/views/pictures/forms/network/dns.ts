/** Draws a Pod's DNS lookups: the names that it tried, and the objects whose addresses it got. */
import type { ConfigMap, Pod, Service } from '../../../../api/types.gen.ts';
import { box, chain, column, foldable, grid, row, text } from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Item, Link, Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { queryRun } from '../../../diagnosis/workloads/objects.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import type { DnsLookup } from '../../../diagrams/request-path-data.ts';
import { lookupOf } from '../../../diagrams/request-path/result.ts';
import { queryOf, type TracedRequest } from '../../../diagrams/request-path/tracker.ts';
import { objectCard, podCard, serviceCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { heading, podState, shorten } from '../../object-items.ts';
import { isBehind } from '../service/backends.ts';
import {
  allOf,
  changeMoment,
  namedOf,
  namespaceText,
  networkForm,
  requestMoments,
  requestsOfStep,
  restartsOf,
  verdictText,
  wayOf,
} from './shared.ts';

/** A name that a program asked for, and the queries that its resolver made of it. */
interface Resolution {
  readonly at: number;
  readonly name: string;
  readonly tries: readonly DnsLookup[];
  readonly found: DnsLookup | undefined;
}

function resolutionOf({ at, lookups, pod }: TracedRequest): Resolution[] {
  const queries = lookups.filter((each) => queryOf(each)?.recordType === 'A').map(lookupOf);
  const tries = [...new Map(queries.map((each) => [each.name, each])).values()];
  const name = tries[0]?.name.split(`.${pod?.metadata.namespace}.svc.`);
  if (name === undefined) return [];
  // The first search domain has the Pod's namespace.
  const asked = name.slice(0, Math.max(1, name.length - 1));
  const found = tries.find(({ isFound }) => isFound);
  return [{ at, name: asked.join(`.${pod?.metadata.namespace}.svc.`), tries, found }];
}

/** Returns the latest lookup of each name. */
function resolutionsOf(client: Pod | undefined, context: FormContext): Resolution[] {
  const all = requestsOfStep(context)
    .filter(({ pod }) => client && pod?.metadata.uid === client.metadata.uid)
    .flatMap(resolutionOf);
  return all.filter((each) => each === all.findLast(({ name }) => name === each.name));
}

function answerText(lookup: DnsLookup | undefined, isLatest: boolean, isLast: boolean): Item {
  const ending = lookup?.isFound ? 'answered' : 'failed';
  const moment = !isLatest ? undefined : isLast ? ending : 'searched';
  const part = { addedIn: moment, badge: isLast ? moment : undefined };
  if (!lookup?.isFound)
    return { ...verdictText(false, say(lookup?.answer ? 'notFound' : 'noAnswer')), ...part };
  const count = lookup.answer.split(', ').length;
  const words = count > 1 ? say('addresses', count) : `✓ ${lookup.answer}`;
  return text('name', words, { tone: 'ready', ...part });
}

const endOf = ({ found, tries }: Resolution): DnsLookup | undefined => found ?? tries.at(-1);

/** A column for each name, and a row for each suffix that was tried. */
function searchTable(shown: readonly Resolution[]): Group {
  const suffixes = new Set(
    shown.flatMap(({ name, tries }) => tries.map((each) => each.name.slice(name.length))),
  );
  const rows = [...suffixes].flatMap((suffix) => [
    text(suffix ? 'value' : 'caption', suffix || say('noSuffix')),
    ...shown.map((each) => {
      const tried = each.tries.find(({ name }) => name === each.name + suffix);
      return tried
        ? answerText(tried, each === shown.at(-1), tried === endOf(each))
        : text('caption', '');
    }),
  ]);
  const names = shown.map(({ name }) => text('name', shorten(name, 30), { names: [name] }));
  const corner = text('caption', say('searchDomain'), {
    names: ['search-domain'],
    badge: 'searched',
  });
  return grid(shown.length + 1, [corner, ...names, ...rows], {
    gap: [16, 1],
    align: 'start',
    keepsSize: true,
  });
}

const answerList = (shown: readonly Resolution[]): Group =>
  column(
    shown.map((each) => {
      const name = text('name', shorten(each.found?.name ?? each.name, 40), { names: [each.name] });
      return row([name, answerText(endOf(each), each === shown.at(-1), true)], { wraps: 'whole' });
    }),
  );

const serverPods = (context: FormContext): Pod[] =>
  namedOf('Deployment', context)
    .flatMap((each) => podsOf(each, context.observer))
    .filter(({ metadata }) => metadata.namespace === 'kube-system' && !metadata.deletionTimestamp)
    .slice(-2);

/** Whether a DNS server's log says that it refused the last Corefile that it read. */
async function hasRefusedCorefile(context: FormContext): Promise<boolean> {
  const runs = await Promise.all(
    serverPods(context).map((pod) =>
      queryRun(pod, pod.status?.containerStatuses?.[0]?.containerID, context),
    ),
  );
  return runs.some(({ lines }) =>
    lines.findLast((line) => /reload/i.test(line))?.includes('reload failed'),
  );
}

/** The lines of a ConfigMap that were removed and added. */
function settingsCard(configMap: ConfigMap, isRefused: boolean, context: FormContext): Group {
  const linesOf = ({ data = {} }: ConfigMap): string[] =>
    Object.values(data).flatMap((value) => value.split('\n').map((line) => line.trim()));
  const [now, before] = [
    linesOf(configMap),
    linesOf(context.changes.before(configMap) ?? configMap),
  ];
  const only = (lines: string[], others: string[]): string[] =>
    lines.filter((line) => !others.includes(line)).map((line) => shorten(line, 34));
  const lines = [
    ...only(before, now).map((line) => text('value', line, { removedIn: 'changed' })),
    ...only(now, before).map((line) => text('value', line, { tone: 'accent', addedIn: 'changed' })),
  ];
  const rows = [
    text('caption', Object.keys(configMap.data ?? {}).join(', '), { priority: 'low' }),
    list(lines, (line) => line, { columns: 1, places: 5, wraps: undefined }),
    isRefused && verdictText(false, say('reloadFailed')),
    isRefused && text('caption', say('keepsCorefile'), { priority: 'high' }),
  ];
  const card = objectCard(configMap, context, rows, { badge: 'changed', keepsSize: true });
  return {
    ...card,
    links: [{ from: card.id ?? '', to: 'dns', style: 'dashed', isBroken: isRefused }],
  };
}

function serverCard(shown: readonly Resolution[], context: FormContext): Group {
  const { fields, observer } = context;
  const service = observer.cluster.find<Service>('Service', 'kube-dns', 'kube-system');
  const pods = serverPods(context).map((pod) => {
    const restarts = restartsOf(pod) > 0 && text('caption', say('restarts', restartsOf(pod)));
    return podCard(pod, context, [restarts], { state: podState(pod, context).word });
  });
  const tableOf = fields.has('search') ? searchTable : answerList;
  const rows = [
    row([
      text('title', say('clusterDns'), { names: ['cluster-dns'] }),
      text('value', service?.spec.clusterIP ?? '', { tone: 'network' }),
    ]),
    fields.has('server') && service && row([heading(service), namespaceText(service)]),
    pods.length > 0 && row(pods, { priority: 'high' }),
    shown.length > 0
      ? foldable('medium', tableOf(shown), tableOf(shown.slice(-1)))
      : pods.length === 0 && text('caption', say('noLookup')),
  ];
  return box('area', rows, { id: 'dns', keepsSize: true });
}

/** A Service with its ClusterIP, or a headless one with its Pods' addresses. It has a link if an answer had one of them. */
function targetCard(service: Service, shown: readonly Resolution[], context: FormContext): Group {
  const { clusterIP = '' } = service.spec;
  const isHeadless = clusterIP === 'None';
  const pods = allOf<Pod>('Pod', context).filter((pod) => isHeadless && isBehind(service, pod));
  const addresses = [clusterIP, ...pods.map(({ status }) => status?.podIP)];
  const drawPod = (pod: Pod): Group =>
    podCard(pod, context, [text('value', pod.status?.podIP ?? '', { tone: 'network' })], {
      title: text('caption', 'Pod'),
      padding: 'slim',
    });
  const rows = [
    !isHeadless && { ...namespaceText(service), priority: 'medium' as const },
    row([text('caption', 'ClusterIP'), text('name', clusterIP, { tone: 'network' })]),
    pods.length > 0 && list(pods, drawPod, { places: 3 }),
  ];
  const answer = shown.findLast(({ found }) =>
    found?.answer.split(', ').some((each) => addresses.includes(each)),
  );
  const card = serviceCard(service, context, rows, { tone: 'network' });
  const addedIn = answer === shown.at(-1) ? 'answered' : undefined;
  const link: Link = {
    from: 'dns',
    to: card.id ?? '',
    style: 'dashed',
    axis: 'y',
    tone: 'network',
    addedIn,
  };
  return { ...card, links: answer && [link], priority: addedIn ? undefined : 'medium' };
}

function lookupMoments(client: Pod | undefined, latest: Resolution | undefined): Moment[] {
  if (!client || !latest) return [];
  const { at, name, tries, found } = latest;
  const misses = found ? tries.indexOf(found) : tries.length - 1;
  return requestMoments(at, {
    sent: say('asked', client.metadata.name, name),
    searched: misses > 0 && say('searched', misses),
    answered: found && say('resolved', found.name, found.answer),
    failed: !found && say(tries.at(-1)?.answer ? 'unknownName' : 'unansweredName', name),
  });
}

export const dns = networkForm(say('dnsTitle'), async (context) => {
  const { fields, observer, objects, changes } = context;
  const client = podsOf(objects[0], observer).findLast(
    ({ metadata }) => !metadata.deletionTimestamp,
  );
  const shown = resolutionsOf(client, context).slice(-3);
  const latest = shown.at(-1);
  const [configMap] = fields.has('corefile') ? namedOf<ConfigMap>('ConfigMap', context) : [];
  const services = fields.has('services') ? namedOf<Service>('Service', context) : [];
  const label =
    latest && text('caption', say('looksUp', shorten(latest.name)), { priority: 'low' });
  const way = chain(
    [
      client && podCard(client, context, [], { beside: [namespaceText(client)], keepsSize: true }),
      client && { ...wayOf(latest && true, 'sent'), badge: 'sent', label },
      serverCard(shown, context),
    ],
    { columns: 1, wraps: undefined, keepsSize: true },
  );
  const isRefused = !!configMap && !context.hidesCauses && (await hasRefusedCorefile(context));
  const settings = configMap && settingsCard(configMap, isRefused, context);
  const top = row([way, settings], {
    gap: settings && 'links',
    wraps: 'whole',
    verticalAlign: 'end',
  });
  const targets = services.map((each) => targetCard(each, shown, context));
  return {
    root: column([top, targets.length > 0 && row(targets, { keepsSize: true })], { gap: 27 }),
    moments: [
      ...changeMoment(configMap, configMap && changes.writesOf(configMap).at(-1)?.at),
      ...lookupMoments(client, latest),
    ],
  };
});
