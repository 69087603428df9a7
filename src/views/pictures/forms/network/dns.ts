/** Draws a Pod's DNS lookups: the names that it tried, and the objects whose addresses it got. */
import type { ConfigMap, Pod, Service } from '../../../../api/types.gen.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import type { DnsLookup } from '../../../diagrams/request-path-data.ts';
import { lookupOf } from '../../../diagrams/request-path/result.ts';
import { queryOf, type TracedRequest } from '../../../diagrams/request-path/tracker.ts';
import type { Form, FormContext } from '../../form.ts';
import { heading, partOf, podState, shorten, shortName } from '../../object-items.ts';
import { isBehind } from '../service/backends.ts';
import {
  allOf,
  namedOf,
  namespaceText,
  onlyInLessons,
  requestsOfStep,
  restartsOf,
  tight,
  verdictText,
} from './shared.ts';

/** A name that a program asked for, and the queries that its resolver made of it. */
interface Resolution {
  readonly name: string;
  readonly tries: readonly DnsLookup[];
  readonly found: DnsLookup | undefined;
}

interface Size {
  readonly names: number;
  readonly isNarrow?: boolean;
  readonly isBrief?: boolean;
}

const sizes: readonly Size[] = [
  { names: 3 },
  { names: 3, isNarrow: true },
  { names: 1, isNarrow: true },
  { names: 1, isNarrow: true, isBrief: true },
];
const maxPods = 3;
const maxLines = 4;

function resolutionOf({ lookups, pod }: TracedRequest): Resolution[] {
  const queries = lookups.filter((each) => queryOf(each)?.recordType === 'A').map(lookupOf);
  const tries = [...new Map(queries.map((each) => [each.name, each])).values()];
  const name = tries[0]?.name.split(`.${pod?.metadata.namespace}.svc.`);
  if (name === undefined) return [];
  // The first search domain has the Pod's namespace.
  const asked = name.slice(0, Math.max(1, name.length - 1));
  const found = tries.find(({ isFound }) => isFound);
  return [{ name: asked.join(`.${pod?.metadata.namespace}.svc.`), tries, found }];
}

/** Returns the latest lookup of each name. */
function resolutionsOf(client: Pod | undefined, context: FormContext): Resolution[] {
  const all = requestsOfStep(context)
    .filter(({ pod }) => client && pod?.metadata.uid === client.metadata.uid)
    .flatMap(resolutionOf);
  return all.filter((each) => each === all.findLast(({ name }) => name === each.name));
}

function answerText(lookup: DnsLookup | undefined): Item {
  if (!lookup?.isFound) return verdictText(false, say(lookup?.answer ? 'notFound' : 'noAnswer'));
  const count = lookup.answer.split(', ').length;
  return text('name', count > 1 ? say('addresses', count) : `✓ ${lookup.answer}`, {
    tone: 'ready',
  });
}

/** A column for each name, and a row for each suffix that was tried. */
function searchTable(shown: readonly Resolution[], { isNarrow }: Size): Group {
  const suffixes = new Set(
    shown.flatMap(({ name, tries }) => tries.map((each) => each.name.slice(name.length))),
  );
  const rows = [...suffixes].flatMap((suffix) => [
    text(suffix ? 'value' : 'caption', suffix || say('noSuffix')),
    ...shown.map(({ name, tries }) => {
      const tried = tries.find((each) => each.name === name + suffix);
      return tried ? answerText(tried) : text('caption', '');
    }),
  ]);
  const names = shown.map(({ name }) =>
    text('name', shorten(name, isNarrow && shown.length > 1 ? 17 : 30), { names: [name] }),
  );
  return grid(
    shown.length + 1,
    [text('caption', say('searchDomain'), { names: ['search-domain'] }), ...names, ...rows],
    { gap: [isNarrow ? 10 : 24, 1], align: 'start', keepsSize: true },
  );
}

const answerList = (shown: readonly Resolution[], { isNarrow }: Size): Group =>
  grid(
    isNarrow && shown.length === 1 ? 1 : 2,
    shown.flatMap(({ name, tries, found }) => [
      text('name', shorten(found?.name ?? name, 40), { names: [name] }),
      answerText(found ?? tries.at(-1)),
    ]),
    { gap: [14, 1] },
  );

/** The lines of a ConfigMap that were removed and added. */
function changedLines(configMap: ConfigMap, context: FormContext): Group {
  const [now = [], before = now] = [configMap, context.changes.before(configMap)].map(
    (each) =>
      each &&
      Object.values(each.data ?? {})
        .flatMap((value) => value.split('\n'))
        .map((line) => line.trim()),
  );
  const only = (lines: string[], others: string[]): string[] =>
    lines.filter((line) => !others.includes(line)).map((line) => shorten(line, 34));
  const lines = [
    ...only(before, now).map((line) => text('value', line, { removedIn: 'changed' })),
    ...only(now, before).map((line) => text('value', line, { tone: 'accent' })),
  ];
  return box(
    'card',
    [
      heading(configMap),
      text('caption', Object.keys(configMap.data ?? {}).join(', ')),
      ...lines.slice(0, maxLines),
      lines.length > maxLines && text('caption', common('more', lines.length - maxLines)),
    ],
    { ...partOf(configMap, context), ...tight, keepsSize: true },
  );
}

function serverPods(context: FormContext): Group[] {
  return namedOf('Deployment', context)
    .flatMap((each) => podsOf(each, context.observer))
    .filter(({ metadata }) => metadata.namespace === 'kube-system' && !metadata.deletionTimestamp)
    .slice(-2)
    .map((pod) => {
      const { tone, word } = podState(pod, context);
      const restarts = restartsOf(pod);
      return box(
        'pod',
        [
          text('name', shortName(pod)),
          word,
          restarts > 0 && text('caption', say('restarts', restarts)),
        ],
        { ...partOf(pod, context), ...tight, tone },
      );
    });
}

function serverBox(shown: readonly Resolution[], context: FormContext, size: Size): Group {
  const { fields, observer } = context;
  const service = observer.cluster.find<Service>('Service', 'kube-dns', 'kube-system');
  const title = row([
    text('title', say('clusterDns'), { names: ['cluster-dns'] }),
    text('value', service?.spec.clusterIP ?? '', { tone: 'network' }),
  ]);
  const pods = size.isBrief ? [] : serverPods(context);
  const lookups =
    shown.length === 0
      ? text('caption', say('noLookup'))
      : (fields.has('search') ? searchTable : answerList)(shown, size);
  return box(
    'area',
    [
      title,
      fields.has('server') && service && row([heading(service), namespaceText(service)]),
      pods.length > 0 && row(pods),
      (shown.length > 0 || pods.length === 0) && lookups,
    ],
    { id: 'dns', padding: [12, 8], gap: 5 },
  );
}

/** A Service with its ClusterIP, or a headless one with its Pods' addresses. */
function serviceBox(service: Service, context: FormContext): [Group, addresses: string[]] {
  const { clusterIP = '' } = service.spec;
  const isHeadless = clusterIP === 'None';
  const pods = allOf<Pod>('Pod', context).filter((pod) => isHeadless && isBehind(service, pod));
  const addresses = isHeadless ? pods.map(({ status }) => status?.podIP ?? '') : [clusterIP];
  const podBoxes = pods.slice(0, maxPods).map((pod, index) =>
    box(
      'pod',
      [text('caption', 'Pod'), text('value', addresses[index] ?? '', { tone: 'network' })],
      {
        ...tight,
        key: pod.metadata.uid,
        tone: podState(pod, context).tone,
      },
    ),
  );
  const items = [
    heading(service),
    !isHeadless && namespaceText(service),
    row([text('caption', 'ClusterIP'), text('name', clusterIP, { tone: 'network' })]),
    podBoxes.length > 0 && row(podBoxes, { gap: 5 }),
    pods.length > maxPods && text('caption', common('more', pods.length - maxPods)),
  ];
  const options = { ...partOf(service, context), ...tight, keepsSize: true };
  return [box('virtual', items, { ...options, tone: 'network' }), addresses];
}

function arrange(context: FormContext, size: Size): Arrangement {
  const { fields, observer, objects } = context;
  const [first] = objects;
  const client = podsOf(first, observer).findLast(({ metadata }) => !metadata.deletionTimestamp);
  const shown = resolutionsOf(client, context).slice(-size.names);
  const answers = shown.flatMap(({ found }) => found?.answer.split(', ') ?? []);
  const services = (fields.has('services') ? namedOf<Service>('Service', context) : []).map(
    (each) => serviceBox(each, context),
  );
  const isAnswer = ([, addresses]: (typeof services)[number]): boolean =>
    addresses.some((each) => answers.includes(each));
  const kept = size.isBrief ? services.filter(isAnswer).slice(0, 1) : services;
  const [configMap] = fields.has('corefile') ? namedOf<ConfigMap>('ConfigMap', context) : [];
  const settings = configMap && !size.isBrief && changedLines(configMap, context);
  const clientBox =
    client &&
    row([heading(client), namespaceText(client)], {
      ...partOf(client, context),
      frame: 'pod',
      padding: [12, 6],
      keepsSize: true,
    });
  const links: Link[] = kept
    .filter(isAnswer)
    .map(([{ id = '' }]) => ({ from: 'dns', to: id, style: 'dashed', tone: 'network', axis: 'y' }));
  const latest = shown.at(-1);
  if (clientBox)
    links.push({
      from: clientBox.id ?? '',
      to: 'dns',
      style: latest ? 'path' : 'possible',
      label:
        latest && shown.length === 1 && !settings
          ? text('caption', say('looksUp', shorten(latest.name)))
          : undefined,
    });
  if (settings) links.push({ from: settings.id ?? '', to: 'dns', style: 'dashed' });
  const server = { ...serverBox(shown, context, size), keepsSize: true };
  const top = column([clientBox, server], { gap: 32 });
  return {
    root: column(
      [
        (size.isNarrow ? column : row)([top, settings], { gap: 26, verticalAlign: 'end' }),
        kept.length > 0 && row(kept.map(([each]) => each)),
      ],
      { gap: 26 },
    ),
    links,
  };
}

export const dns: Form = {
  title: say('dnsTitle'),
  appliesTo: onlyInLessons,
  draw: (context) => ({ arrangements: sizes.map((size) => arrange(context, size)), moments: [] }),
};
