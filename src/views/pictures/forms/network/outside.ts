/** Draws the way from the laptop through each worker to a Service's Pods. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Node, Pod, Service } from '../../../../api/types.gen.ts';
import { box, changedValue, column, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import { resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf, serviceAt } from '../../../diagrams/request-path/services.ts';
import type { Exchange } from '../../../diagrams/request-path/tracker.ts';
import type { Form, FormContext } from '../../form.ts';
import { outlineCard, podCard } from '../../cards.ts';
import { heading, partOf } from '../../object-items.ts';
import { nodeHeading } from '../service/caller-items.ts';
import {
  allOf,
  missingBox,
  namedOf,
  onlyInLessons,
  requestsOfStep,
  tight,
  verdictText,
  wayOf,
} from './shared.ts';

/** A request from outside the cluster. */
interface Visit {
  readonly call: Exchange;
  /** The node that received it. */
  readonly node: string | undefined;
  readonly isByNodePort: boolean;
  readonly isAnswered: boolean;
}

interface Pool extends ApiObject {
  readonly spec?: { readonly addresses?: readonly string[] };
}

const policyOf = (service: Service | undefined): string | undefined =>
  service?.spec.externalTrafficPolicy;

/** Returns the finished requests to a Service, since its policy last changed. */
function visitsOf(service: Service | undefined, context: FormContext): Visit[] {
  const { observer, world } = context;
  return requestsOfStep(context).flatMap((request) => {
    const { call, pod, cluster } = request;
    if (!call || pod || !service) return [];
    const called = serviceAt(cluster, call.start.dst, true);
    const { type } = resultOf(request, world.now);
    if (called?.service.metadata.uid !== service.metadata.uid || type === 'waiting') return [];
    if (called.by === 'ClusterIP' || policyOf(called.service) !== policyOf(service)) return [];
    const node = call.packet.hops.find(({ machine }) => observer.nodeOn(machine))?.machine;
    return { call, node, isByNodePort: called.by === 'NodePort', isAnswered: type === 'answered' };
  });
}

function serviceBox(service: Service | undefined, context: FormContext, isNarrow: boolean): Group {
  const { fields, changes, outlines } = context;
  if (service === undefined)
    return outlineCard(outlines.find(({ kind }) => kind === 'Service') ?? { kind: 'Service' });
  const addressOf = (each: Service | undefined): string | undefined =>
    each?.status?.loadBalancer?.ingress?.[0]?.ip;
  const [address, before] = [addressOf(service), changes.before(service)];
  const hasAddress = fields.has('external') && service.spec.type === 'LoadBalancer';
  return box(
    'virtual',
    [
      heading(service),
      !isNarrow && text('value', `type: ${service.spec.type}`, { field: { path: 'spec.type' } }),
      hasAddress &&
        (isNarrow ? column : row)([
          text('caption', 'EXTERNAL-IP'),
          text('name', address ?? '<pending>', { tone: address ? 'network' : 'warning' }),
        ]),
      fields.has('policy') &&
        column([
          text('caption', 'externalTrafficPolicy'),
          changedValue(text('name', policyOf(service) ?? ''), policyOf(before), 'changed'),
        ]),
    ],
    { ...partOf(service, context), ...tight, tone: 'network', keepsSize: true },
  );
}

/** MetalLB's pools and advertisements. */
function poolsBox(context: FormContext): Group {
  const cards = ['IPAddressPool', 'L2Advertisement'].flatMap((kind) => {
    const all = allOf<Pool>(kind, context).slice(0, 2);
    if (all.length === 0) return { ...missingBox(kind, say('missing', kind)), ...tight };
    return all.map((each) =>
      box(
        'card',
        [
          heading(each),
          ...(each.spec?.addresses ?? []).slice(0, 2).map((one) => text('caption', one)),
        ],
        { ...partOf(each, context), ...tight },
      ),
    );
  });
  return column(cards, { gap: 5, keepsSize: true });
}

function laptopBox(latest: Visit | undefined, { observer }: FormContext): Group {
  const address = observer.definition.machines.find(({ role }) => role === 'workstation')?.ip;
  const isExternal = latest !== undefined && !latest.isByNodePort;
  return box(
    'machine',
    [
      row([text('title', say('laptop')), text('value', address ?? '', { tone: 'node' })]),
      isExternal && text('caption', say('calls', ipOf(latest.call.start.dst))),
      isExternal && latest.node === undefined && verdictText(false, say('nobodyAnswers')),
    ],
    { id: 'laptop', ...tight, keepsSize: true },
  );
}

interface Facts {
  readonly context: FormContext;
  readonly service: Service | undefined;
  /** The latest through each node. */
  readonly visits: readonly Visit[];
}

function podOnNode(pod: Pod, { visits, context }: Facts): Group {
  const visit = visits.findLast(({ call }) => call.arrival?.pod?.metadata.uid === pod.metadata.uid);
  const sender = context.fields.has('sender') && visit?.call.arrival?.hop.src;
  const lines = sender
    ? [text('caption', say('seesSender')), text('focus', ipOf(sender), { tone: 'accent' })]
    : [];
  const isOff = context.observer.machines.get(context.observer.machineOf(pod))?.isOn === false;
  return podCard(pod, context, lines, {
    ...tight,
    keepsSize: true,
    ...(isOff && { tone: 'quiet' }),
  });
}

function nodeBox(name: string, pods: readonly Pod[], facts: Facts): Group {
  const { service, visits, context } = facts;
  const visit = visits.find(({ node }) => node === name);
  const { start, arrival } = visit?.call ?? {};
  const nodePort = service?.spec.ports?.[0]?.nodePort;
  const isOn = context.observer.machines.get(name)?.isOn !== false;
  const isReplaced = start && arrival && ipOf(start.src) !== ipOf(arrival.hop.src);
  const isExternal = visit?.isByNodePort === false;
  const entry = box(
    'card',
    [
      isExternal
        ? text('name', ipOf(start?.dst ?? ''), {
            tone: 'network',
            removedIn: isOn ? undefined : 'off',
          })
        : text('value', nodePort ? `nodePort ${nodePort}` : say('missing', 'nodePort'), {
            names: ['node-port'],
          }),
      isExternal && isOn && text('caption', say('announces')),
      isOn && visit && !visit.isAnswered && verdictText(false, say('dropped')),
      isReplaced &&
        context.fields.has('sender') &&
        text('caption', say('replacesSender'), { tone: 'accent', names: ['source-nat'] }),
    ],
    { id: `entry/${name}`, ...tight, keepsSize: true },
  );
  const [first] = pods;
  const below = column([
    first ? podOnNode(first, facts) : text('caption', say('noPodHere')),
    pods.length > 1 && text('caption', common('more', pods.length - 1)),
    row([nodeHeading(name), !isOn && text('caption', say('poweredOff'), { tone: 'failed' })]),
  ]);
  return box('machine', [column([entry], { grows: true, verticalAlign: 'start' }), below], {
    id: `machine/${name}`,
    key: `machine/${name}`,
    names: [name],
    tone: isOn ? undefined : 'failed',
    padding: [10, 8],
    gap: 26,
    minWidth: 160,
  });
}

function linksOf(node: string, drawn: ReadonlySet<string>, facts: Facts): Link[] {
  const { service, visits, context } = facts;
  if (!service || context.observer.machines.get(node)?.isOn === false) return [];
  const visit = visits.find((each) => each.node === node);
  const pod = visit?.call.arrival?.pod;
  const entry = `entry/${node}`;
  const first: Link = { from: 'laptop', to: entry, axis: 'y', ...wayOf(visit && true) };
  if (!pod || !drawn.has(pod.metadata.uid)) return [first];
  const axis = pod.spec.nodeName === node ? 'y' : 'x';
  return [first, { from: entry, to: partOf(pod, context).id, axis, ...wayOf(visit.isAnswered) }];
}

function arrange(context: FormContext, width: 'wide' | 'medium' | 'narrow'): Arrangement {
  const { observer, fields } = context;
  const [service] = namedOf<Service>('Service', context);
  const all = visitsOf(service, context);
  const visits = all.filter((each) => each === all.findLast(({ node }) => node === each.node));
  const facts = { context, service, visits };
  const isVisited = ({ metadata }: Pod): number =>
    Number(visits.some(({ call }) => call.arrival?.pod?.metadata.uid === metadata.uid));
  const pods = context.objects
    .flatMap((each) => podsOf(each, observer))
    .toSorted((a, b) => isVisited(b) - isVisited(a));
  const workers = allOf<Node>('Node', context)
    .filter(({ metadata }) => !('node-role.kubernetes.io/control-plane' in (metadata.labels ?? {})))
    .slice(0, 3)
    .map(({ metadata: { name } }) => ({
      name,
      own: pods.filter(({ spec }) => spec.nodeName === name),
    }));
  const drawn = new Set(workers.flatMap(({ own }) => own[0]?.metadata.uid ?? []));
  const laptop = laptopBox(all.at(-1), context);
  const nodes = row(
    workers.map(({ name, own }) => nodeBox(name, own, facts)),
    { gap: 12 },
  );
  const isPending =
    fields.has('external') &&
    !fields.has('pools') &&
    service?.spec.type === 'LoadBalancer' &&
    !service.status?.loadBalancer?.ingress?.length;
  const settings = [
    serviceBox(service, context, width === 'narrow'),
    width !== 'narrow' && fields.has('pools') && poolsBox(context),
    width !== 'narrow' && isPending && missingBox('balancer', say('noLoadBalancer')),
  ];
  const links = workers.flatMap(({ name }) => linksOf(name, drawn, facts));
  const way = column([laptop, nodes], { gap: 34 });
  if (width === 'wide')
    return { root: row([column(settings, { keepsSize: true }), way], { gap: 12 }), links };
  const top = row([column(settings, { gap: 5 }), laptop], { verticalAlign: 'end', gap: 8 });
  return { root: column([top, nodes], { gap: 28 }), links };
}

export const outside: Form = {
  title: say('outsideTitle'),
  appliesTo: onlyInLessons,
  draw: (context) => ({
    arrangements: (['wide', 'medium', 'narrow'] as const).map((width) => arrange(context, width)),
    moments: [],
  }),
};
