/** Describes a request to a Service in one way, whether it was traced hop by hop or sent by a visitor. */
import { isAccepted } from '../../../../lib/traffic/failed-calls.ts';
import { gatewayLabel } from '../../../../addons/gateway/provisioner.ts';
import type { Ingress, Pod, Service } from '../../../../api/types.gen.ts';
import { findPort, hasSelector, selects } from '../../../../k8s/controllers/endpoints/backends.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { PacketDrop, VisitorCall, VisitorRequest } from '../../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import { isIngressController, isTraefik } from '../../../../trace/ingress-controller.ts';
import { lookupOf, resultOf, statusOf } from '../../../diagrams/request-path/result.ts';
import {
  type CalledService,
  ipOf,
  podWithIp,
  portOf,
  serviceAt,
} from '../../../diagrams/request-path/services.ts';
import {
  type Exchange,
  isLoopback,
  type TracedRequest,
} from '../../../diagrams/request-path/tracker.ts';

export interface Caller {
  readonly pod?: Pod | undefined;
  readonly machine: string;
  /** Empty for visitors. */
  readonly program: string;
}

/** With `by: 'endpoints'`, the caller chose a Pod's address itself, so that no rule took part. */
export interface ServiceCall extends CalledService {
  readonly at: Ms;
  readonly caller: Caller;
  readonly address: string;
  /** The node whose rules decide, if it is known. */
  readonly node: string | undefined;
  /** Why it was sent to no endpoint. */
  readonly obstacle: 'unreached' | 'noEndpoints' | 'noRule' | undefined;
  readonly endpoint: string | undefined;
  /** The uid of the endpoint's Pod, or else its IP address. */
  readonly receiver: string | undefined;
  readonly outcome: 'waiting' | 'answered' | 'error' | 'refused' | 'unanswered';
  readonly status: number | undefined;
  /** Counts the requests on its connection from 1. Visitors open a connection for each. */
  readonly numberOnConnection?: number | undefined;
}

export type Machines = readonly {
  readonly name: string;
  readonly ip: string;
  readonly role: string;
  readonly cluster?: string | undefined;
}[];

/** An exchange with a Service, which may still be under way. */
export interface TracedCall extends CalledService {
  readonly exchange: Exchange;
  readonly request: TracedRequest;
  readonly cluster: ClusterState;
  readonly node: string | undefined;
  readonly numberOnConnection?: number;
}

const nodeAt = (machines: Machines, host: string): Machines[number] | undefined =>
  machines.find(({ name, ip, role }) => role !== 'workstation' && (name === host || ip === host));

const isProxy = (pod: Pod | undefined): boolean =>
  pod !== undefined &&
  (isIngressController(pod) || isTraefik(pod) || pod.metadata.labels?.[gatewayLabel] !== undefined);

/** Returns undefined if the exchange is with no Service. */
export function tracedCallOf(
  exchange: Exchange,
  request: TracedRequest,
  machines: Machines,
): TracedCall | undefined {
  const { machine, dst } = exchange.start;
  const own = nodeAt(machines, machine);
  const target = isLoopback(dst) && !request.pod ? own : nodeAt(machines, ipOf(dst));
  const cluster = request.cluster.forCluster((target ?? own)?.cluster);
  const called = serviceAt(cluster, dst, target !== undefined) ?? directlyCalled(request, cluster);
  return called && { ...called, exchange, request, cluster, node: (target ?? own)?.name };
}

const isIngressBackend = (
  { metadata: { name, namespace } }: Service,
  cluster: ClusterState,
): boolean =>
  [...cluster.of<Ingress>('Ingress').values()]
    .filter(({ metadata }) => metadata.namespace === namespace)
    .flatMap(({ spec }) => [
      spec?.defaultBackend,
      ...(spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend),
    ])
    .some((backend) => backend?.service?.name === name);

/** Returns the Service from which DNS or a proxy took the Pod's address. */
function directlyCalled(
  { call, lookups, pod }: TracedRequest,
  cluster: ClusterState,
): CalledService | undefined {
  if (call === undefined || call.start.protocol === 'icmp') return undefined;
  const name = `.${lookups.map(lookupOf).find(({ isFound }) => isFound)?.name ?? ''}`;
  const backend = isProxy(pod) ? podWithIp(cluster, ipOf(call.start.dst)) : undefined;
  const candidates = [...cluster.of<Service>('Service').values()].filter((each) =>
    backend
      ? hasSelector(each.spec.selector) && selects(each, backend)
      : name.includes(`.${each.metadata.name}.${each.metadata.namespace}.svc.`),
  );
  const [service, other] =
    candidates.length > 1
      ? candidates.filter((each) => isIngressBackend(each, cluster))
      : candidates;
  return service && !other ? { service, by: 'endpoints' } : undefined;
}

function obstacleOf(
  drop: PacketDrop | undefined,
  node: string | undefined,
): ServiceCall['obstacle'] {
  if (/has no (local )?endpoints$/.test(drop?.comment ?? '')) return 'noEndpoints';
  const hasPassedRules = !drop || (drop.machine === node && /^(nobody is|ICMP)/.test(drop.reason));
  return node !== undefined && hasPassedRules ? 'noRule' : 'unreached';
}

export function describeTraced(
  { service, by, exchange, request, cluster, node, numberOnConnection }: TracedCall,
  now: Ms,
): ServiceCall {
  const {
    at,
    start,
    packet: { hops, drop },
  } = exchange;
  const rewritten = by === 'endpoints' ? start : hops.find(({ dst }) => dst !== start.dst);
  const ip = rewritten && ipOf(rewritten.dst);
  const status = statusOf(exchange);
  const outcomes = {
    answered: (status ?? 0) >= 400 ? 'error' : 'answered',
    connected: exchange.end ? 'answered' : 'waiting',
    waiting: 'waiting',
    refused: 'refused',
    unreachable: 'unanswered',
    unresolved: 'unanswered',
    unanswered: 'unanswered',
  } as const;
  const outcome = outcomes[resultOf({ lookups: [], call: exchange }, now).type];
  const isStopped = !rewritten && (outcome === 'refused' || outcome === 'unanswered');
  return {
    service,
    by,
    at,
    outcome,
    status,
    numberOnConnection,
    caller: { pod: request.pod, machine: start.machine, program: request.program },
    address: start.dst,
    node: rewritten?.machine ?? node,
    obstacle: isStopped
      ? obstacleOf(drop && { ...drop, comment: hops.at(-1)?.detail?.comment }, node)
      : undefined,
    endpoint: rewritten?.dst,
    receiver: ip && ((exchange.arrival?.pod ?? podWithIp(cluster, ip))?.metadata.uid ?? ip),
  };
}

export function visitorOutcome(call: VisitorCall): ServiceCall['outcome'] {
  const { status, problem } = call;
  if (isAccepted(call)) return 'answered';
  if (status !== undefined) return status < 400 ? 'answered' : 'error';
  return problem === 'refused' ? 'refused' : 'unanswered';
}

export function describeVisitor(
  call: VisitorCall,
  { calls, endedAt }: VisitorRequest,
  cluster: ClusterState,
  machines: Machines,
): ServiceCall | undefined {
  const service = cluster.of<Service>('Service').get(call.service?.uid ?? '');
  if (service === undefined) return undefined;
  const [pod, callingPod] = [call, calls[call.parent ?? -1]].map((each) =>
    cluster.of<Pod>('Pod').get(each?.pod?.uid ?? ''),
  );
  const { clusterIP, ports = [] } = service.spec;
  const { from = '', status } = call;
  const [host, number] = [ipOf(call.address), Number(portOf(call.address))];
  const port = ports.find((each) => each.port === number || each.nodePort === number);
  const podIp = pod?.status?.podIP;
  let by: ServiceCall['by'] = 'ClusterIP';
  if (clusterIP === 'None' || host === podIp || (isProxy(callingPod) && host !== clusterIP))
    by = 'endpoints';
  else if (port?.nodePort === number) by = 'NodePort';
  else if (service.status?.loadBalancer?.ingress?.some(({ ip }) => ip === host))
    by = 'LoadBalancer';
  const node = nodeAt(machines, by === 'NodePort' ? host : from)?.name;
  const targetPort = by === 'endpoints' ? number : pod && port && findPort(pod, port);
  return {
    service,
    by,
    node,
    status,
    at: endedAt,
    caller: { pod: callingPod, machine: from, program: '' },
    address: by === 'ClusterIP' ? `${clusterIP}:${number}` : call.address,
    obstacle: call.pod || call.hasArrived ? undefined : obstacleOf(call.drop, node),
    endpoint: podIp && targetPort ? `${podIp}:${targetPort}` : podIp,
    receiver: call.pod?.uid,
    outcome: visitorOutcome(call),
  };
}
