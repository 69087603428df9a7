/** Chooses the packet that the picture follows, and the two ends of its way. */
import { isPodActive } from '../../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import { podsOf, userStartOf } from '../../../diagrams/builder.ts';
import { ipOf, podWithIp, serviceAt } from '../../../diagrams/request-path/services.ts';
import {
  type Exchange,
  type Hop,
  isLoopback,
  type TracedRequest,
} from '../../../diagrams/request-path/tracker.ts';
import type { FormContext } from '../../form.ts';
import { dropReason, replyDropReason } from './drop-reason.ts';
import { type Leg, legsOf } from './journey.ts';

/** A machine, with the Pod that sends or is to receive. */
export interface Side {
  readonly machine: string;
  readonly pod: Pod | undefined;
  /** Undefined if the packet has not been there. */
  readonly leg?: Leg | undefined;
}

export interface PacketFacts {
  readonly exchange: Exchange;
  readonly program: string;
  readonly near: Side & { readonly leg: Leg };
  /** Undefined if the packet is for the same machine, or for no known one. */
  readonly far: Side | undefined;
  readonly receiver: Pod | undefined;
  readonly dropPlace: 'near' | 'wire' | 'far' | undefined;
  /** Why it or its reply was dropped. */
  readonly reason: Phrase | undefined;
}

export const isOnPodNetwork = (pod: Pod): boolean =>
  isPodActive(pod) && pod.status?.podIP !== undefined && pod.spec.hostNetwork !== true;

export const subjectPods = ({ objects, observer }: FormContext): Pod[] =>
  objects.flatMap((object) => podsOf(object, observer));

const withUpstream = (request: TracedRequest): TracedRequest[] => [
  request,
  ...(request.call?.upstream.flatMap(withUpstream) ?? []),
];

/** Returns the subject's latest request of this step, or with the field `earlier`, of any time. */
export function latestRequest(context: FormContext): TracedRequest | undefined {
  const { world, changes, since, fields } = context;
  if (fields.has('earlier')) return latestSince(0, context);
  const begunAt = since ?? world.lesson?.picturedStep?.begunAt ?? userStartOf(world);
  return latestSince(Math.min(changes.start, begunAt), context);
}

/** Returns the subject's latest request whose packet or reply was dropped, also before this step. */
export const latestDropped = (context: FormContext): TracedRequest | undefined =>
  latestSince(
    0,
    context,
    ({ packet, firstReply }) => (packet.drop ?? firstReply?.drop) !== undefined,
  );

/** Returns the latest request whose packet came from the subject, passed it or was meant for it. */
function latestSince(
  since: number,
  context: FormContext,
  isWanted = (_: Exchange) => true,
): TracedRequest | undefined {
  const {
    observer: { requests },
    machines,
  } = context;
  if (requests === undefined) return undefined;
  const pods = subjectPods(context);
  const uids = new Set(pods.map(({ metadata }) => metadata.uid));
  const ips = new Set(pods.map(({ status }) => status?.podIP));
  let latest: TracedRequest | undefined;
  for (const request of [...requests.byClient.values(), requests.lastProbe ?? []]
    .flat()
    .flatMap(withUpstream)) {
    if (request.at < (latest?.at ?? since) || !isWanted(exchangeOf(request))) continue;
    const {
      start,
      packet: { hops },
      arrival,
    } = exchangeOf(request);
    const isSubject =
      uids.has(request.pod?.metadata.uid ?? '') ||
      (arrival
        ? uids.has(arrival.pod?.metadata.uid ?? '')
        : ips.has(ipOf(hops.at(-1)?.dst ?? ''))) ||
      hops.some(
        ({ machine, where, note }) =>
          machines.includes(machine) || (where === 'wire' && machines.includes(note)),
      );
    if (isSubject && !isLoopback(start.dst)) latest = request;
  }
  return latest;
}

export const exchangeOf = ({ call, lookups }: TracedRequest): Exchange =>
  call ?? (lookups.at(-1) as Exchange);

export function readPacket(request: TracedRequest, { observer }: FormContext): PacketFacts {
  const exchange = exchangeOf(request);
  const {
    packet: { hops, drop },
    arrival,
    replyDrop,
  } = exchange;
  const last = hops.at(-1) as Hop;
  const cluster = request.cluster.forCluster(observer.clusterOf(last.machine));
  const receiver = arrival?.pod ?? podWithIp(cluster, ipOf(last.dst));
  const legs = legsOf(hops);
  // Of a longer way, such as through a node port, the last two machines are drawn.
  const index = Math.max(
    0,
    legs.findLastIndex(({ next, tunnel }) => next ?? tunnel),
  );
  const [leg, farLeg] = [legs[index] as Leg, legs[index + 1]];
  const home = receiver && observer.machineOf(receiver);
  const machine = leg.next ?? home ?? leg.machine;
  const called = observer.nodeOn(last.machine) && serviceAt(cluster, last.dst, false);
  return {
    exchange,
    receiver,
    program: request.program,
    near: { machine: leg.machine, pod: index === 0 ? request.pod : undefined, leg },
    far:
      machine === leg.machine
        ? undefined
        : { machine, pod: home === machine ? receiver : undefined, leg: farLeg },
    dropPlace: drop && (farLeg ? 'far' : (leg.next ?? leg.tunnel) ? 'wire' : 'near'),
    reason: drop
      ? dropReason({ drop, last, cluster, called, observer })
      : replyDrop && replyDropReason(replyDrop, cluster),
  };
}

/** Returns two ends before any packet: the subject's, and if it has only one, a Pod on another node. */
export function idleSides(context: FormContext): Side[] {
  const { observer, machines } = context;
  const sideOf = (pod: Pod): Side => ({ machine: observer.machineOf(pod), pod });
  const isSystem = ({ metadata }: Pod): number => Number(metadata.namespace?.startsWith('kube-'));
  const others = [...observer.cluster.of<Pod>('Pod').values()]
    .filter(isOnPodNetwork)
    .toSorted((a, b) => isSystem(a) - isSystem(b))
    .map(sideOf);
  const named = [
    ...subjectPods(context).filter(isOnPodNetwork).map(sideOf),
    ...machines.map(
      (machine) => others.find((each) => each.machine === machine) ?? { machine, pod: undefined },
    ),
  ];
  const [first = others[0], second] = named;
  const isElsewhere = ({ machine }: Side): boolean => machine !== first?.machine;
  return [first, named.find(isElsewhere) ?? second ?? others.find(isElsewhere)].filter(
    (each) => each !== undefined,
  );
}
