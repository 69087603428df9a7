/** Draws the way from the laptop through each worker to a Service's Pods. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Node, Pod, Service } from '../../../../api/types.gen.ts';
import { box, changedValue, column, foldable, row, text } from '../../../../lib/picture/items.ts';
import { list, moreText } from '../../../../lib/picture/list.ts';
import type { Group, Link, Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { say as sayService } from '../../../../lib/picture/words/service.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import { resultOf } from '../../../diagrams/request-path/result.ts';
import { ipOf, serviceAt } from '../../../diagrams/request-path/services.ts';
import type { Exchange } from '../../../diagrams/request-path/tracker.ts';
import { objectCard, outlineCard, podCard, serviceCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { partOf } from '../../object-items.ts';
import { specChangedAt } from '../service/facts.ts';
import {
  allOf,
  changeMoment,
  missingBox,
  namedOf,
  networkForm,
  nodeBelow,
  requestMoments,
  requestsOfStep,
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

interface Facts {
  readonly context: FormContext;
  readonly service: Service | undefined;
  /** The latest through each node, oldest first. */
  readonly visits: readonly Visit[];
}

/** Only the last visit has moments. */
const momentOf = (visit: Visit | undefined, { visits }: Facts, id: string): string | undefined =>
  visit && visit === visits.at(-1) ? id : undefined;

function subjectCard({ service, context }: Facts): Group {
  const { fields, changes, outlines } = context;
  if (service === undefined)
    return outlineCard(outlines.find(({ kind }) => kind === 'Service') ?? { kind: 'Service' });
  const address = service.status?.loadBalancer?.ingress?.[0]?.ip;
  const rows = [
    text('value', `type: ${service.spec.type}`, {
      field: { path: 'spec.type' },
      priority: 'medium',
    }),
    fields.has('external') &&
      service.spec.type === 'LoadBalancer' &&
      row(
        [
          text('caption', 'EXTERNAL-IP'),
          text('name', address ?? '<pending>', { tone: address ? 'network' : 'warning' }),
        ],
        { wraps: 'whole' },
      ),
    fields.has('policy') && text('caption', 'externalTrafficPolicy'),
    fields.has('policy') &&
      changedValue(
        text('name', policyOf(service) ?? ''),
        policyOf(changes.before(service)),
        'changed',
      ),
  ];
  return serviceCard(service, context, rows, { tone: 'network' });
}

/** MetalLB's pools and advertisements, or that nothing gives the Service an address. */
function balancerCards({ service, context }: Facts): Group[] {
  const isPending =
    service?.spec.type === 'LoadBalancer' && !service.status?.loadBalancer?.ingress?.length;
  if (!context.fields.has('pools'))
    return isPending && context.fields.has('external')
      ? [missingBox('balancer', say('noLoadBalancer'))]
      : [];
  const draw = (pool: Pool): Group =>
    objectCard(
      pool,
      context,
      (pool.spec?.addresses ?? []).slice(0, 2).map((one) => text('caption', one)),
    );
  return ['IPAddressPool', 'L2Advertisement'].map((kind) => {
    const all = allOf<Pool>(kind, context);
    return all.length > 0
      ? list(all, draw, { columns: 1, places: 2 })
      : missingBox(kind, say('missing', kind));
  });
}

function laptopCard({ visits, context: { observer } }: Facts): Group {
  const address = observer.definition.machines.find(({ role }) => role === 'workstation')?.ip;
  const latest = visits.at(-1);
  const isExternal = latest !== undefined && !latest.isByNodePort;
  const rows = [
    row([text('title', say('laptop')), text('value', address ?? '', { tone: 'node' })]),
    isExternal && text('caption', say('calls', ipOf(latest.call.start.dst)), { addedIn: 'sent' }),
    latest &&
      !latest.node && {
        ...verdictText(false, say('nobodyAnswers')),
        badge: 'failed',
        addedIn: 'failed',
      },
  ];
  return box('machine', rows, { id: 'laptop', badge: 'sent', keepsSize: true });
}

const visitTo = ({ metadata }: Pod, { visits }: Facts): Visit | undefined =>
  visits.findLast(({ call }) => call.arrival?.pod?.metadata.uid === metadata.uid);

function receiverCard(pod: Pod, facts: Facts): Group {
  const { context } = facts;
  const visit = visitTo(pod, facts);
  const moment = momentOf(visit, facts, visit?.isAnswered ? 'answered' : 'failed');
  const sender = context.fields.has('sender') && visit?.call.arrival?.hop.src;
  const rows = sender
    ? [
        text('caption', say('seesSender'), { addedIn: moment }),
        text('focus', ipOf(sender), { tone: 'accent', addedIn: moment }),
      ]
    : [];
  const { id } = partOf(pod, context);
  const isOn = (node = ''): boolean => context.observer.machines.get(node)?.isOn !== false;
  const links = facts.visits
    .filter((each) => each.call.arrival?.pod?.metadata.uid === pod.metadata.uid && isOn(each.node))
    .map((each): Link => ({
      from: `entry/${each.node}`,
      to: id,
      axis: pod.spec.nodeName === each.node ? 'y' : 'x',
      ...wayOf(each.isAnswered, momentOf(each, facts, 'forwarded')),
    }));
  const tone = !isOn(pod.spec.nodeName) && { tone: 'quiet' as const };
  return podCard(pod, context, rows, { badge: moment, links, keepsSize: true, ...tone });
}

const hasReplacedSender = ({ start, arrival }: Exchange): boolean =>
  arrival !== undefined && ipOf(start.src) !== ipOf(arrival.hop.src);

/** The port or the address at which requests enter a node. */
function entryCard(name: string, facts: Facts): Group {
  const { service, visits, context } = facts;
  const visit = visits.find(({ node }) => node === name);
  const nodePort = service?.spec.ports?.[0]?.nodePort;
  const isOn = context.observer.machines.get(name)?.isOn !== false;
  const isExternal = visit?.isByNodePort === false;
  const addedIn = momentOf(visit, facts, visit?.call.arrival ? 'forwarded' : 'failed');
  const isRefusedByRule = visit?.call.packet.hops
    .at(-1)
    ?.detail?.comment?.endsWith('no local endpoints');
  const rows = [
    isExternal
      ? text('name', ipOf(visit.call.start.dst), {
          tone: 'network',
          removedIn: isOn ? undefined : 'off',
        })
      : text('value', nodePort ? `nodePort ${nodePort}` : say('missing', 'nodePort'), {
          names: ['node-port'],
        }),
    isExternal && isOn && text('caption', say('announces')),
    isOn &&
      visit &&
      !visit.isAnswered &&
      text('caption', say('dropped'), { tone: 'failed', addedIn }),
    isRefusedByRule &&
      !context.hidesCauses &&
      text('caption', sayService('noLocalEndpoints'), { tone: 'failed', addedIn }),
    visit &&
      hasReplacedSender(visit.call) &&
      context.fields.has('sender') &&
      text('caption', say('replacesSender'), { tone: 'accent', names: ['source-nat'], addedIn }),
  ];
  const id = `entry/${name}`;
  const link: Link = {
    from: 'laptop',
    to: id,
    axis: 'y',
    ...wayOf(visit && true, momentOf(visit, facts, 'sent')),
  };
  return box('card', rows, {
    id,
    badge: addedIn,
    links: service && isOn ? [link] : [],
    keepsSize: true,
  });
}

function workerCard(name: string, facts: Facts): Group {
  const { context } = facts;
  const lastVisit = (pod: Pod): number => visitTo(pod, facts)?.call.at ?? 0;
  const [first, ...others] = context.objects
    .flatMap((each) => podsOf(each, context.observer))
    .filter(({ spec }) => spec.nodeName === name)
    .toSorted((a, b) => lastVisit(b) - lastVisit(a));
  const entry = column([entryCard(name, facts)], { grows: true, verticalAlign: 'start' });
  const pod = first ? receiverCard(first, facts) : text('caption', say('noPodHere'));
  return nodeBelow(
    name,
    [column([entry, pod], { gap: 27, grows: true }), moreText(others.length)],
    context,
  );
}

function visitMoments(visit: Visit | undefined): Moment[] {
  if (!visit) return [];
  const { call, node = '', isAnswered } = visit;
  const pod = call.arrival?.pod?.metadata.name;
  return requestMoments(call.at, {
    sent: sayService('sent', call.start.machine, call.start.dst),
    forwarded: pod && say(hasReplacedSender(call) ? 'forwardedAsOwn' : 'forwarded', node, pod),
    answered: isAnswered && pod && sayService('answered', pod),
    failed: !isAnswered && (pod ? sayService('failedAt', pod) : sayService('failed')),
  });
}

export const outside = networkForm(say('outsideTitle'), (context) => {
  const [service] = namedOf<Service>('Service', context);
  const all = visitsOf(service, context);
  const visits = all.filter((each) => each === all.findLast(({ node }) => node === each.node));
  const facts = { context, service, visits };
  const isEntry = (name: string): boolean => visits.some(({ node }) => node === name);
  const workers = allOf<Node>('Node', context)
    .filter(
      ({ metadata: { name, labels = {} } }) =>
        isEntry(name) || !('node-role.kubernetes.io/control-plane' in labels),
    )
    .map(({ metadata }) => metadata.name)
    .filter((name, index) => index < 3 || isEntry(name));
  const nodes = row(
    workers.map((name) => workerCard(name, facts)),
    { gap: 'wide' },
  );
  const [subject, laptop] = [subjectCard(facts), laptopCard(facts)];
  const above = (top: Group): Group => column([top, nodes], { gap: 'links' });
  return {
    root: foldable(
      'medium',
      row([column([subject, ...balancerCards(facts)], { keepsSize: true }), above(laptop)], {
        gap: 'wide',
      }),
      above(row([subject, laptop], { verticalAlign: 'end' })),
    ),
    moments: [
      ...changeMoment(service, service && specChangedAt(service, context)),
      ...visitMoments(visits.at(-1)),
    ],
  };
});
