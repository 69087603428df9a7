/** Turns a traced request into the steps of its path and its result. */
import { gatewayLabel } from '../../../addons/gateway/provisioner.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { Ingress, Pod, Service } from '../../../api/types.gen.ts';
import { isDnsAnswer } from '../../../host/net/dns.ts';
import { isHttpRequest } from '../../../host/net/http.ts';
import { fromTlsRequest } from '../../../k8s/client/tls-port.ts';
import { isIngressController } from '../../../trace/ingress-controller.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { causeAt, causeOn } from '../../diagnosis/findings.ts';
import { diagnoseDrop } from '../../diagnosis/requests/drop.ts';
import type { Observer } from '../../observer/observer.ts';
import type { DnsLookup, PathEvent, PathProblem, PathStep } from '../request-path-data.ts';
import { explainDrop, explainRefusal, noServiceRule } from './drops.ts';
import { describeGateway } from './gateway.ts';
import { lookupOf, statusOf } from './result.ts';
import { type CalledService, ipOf, portOf, serviceAt, serviceStep } from './services.ts';
import {
  type Exchange,
  type Hop,
  httpRequestOf,
  isLoopback,
  queryOf,
  type TracedRequest,
} from './tracker.ts';
import { desktopProxy } from '../../../programs/docker-desktop/addresses.ts';

/** Where a request ended without its answer. */
export interface PathFailure extends PathProblem {
  readonly machine: string;
  /** The client's request, or one that an application sent to answer it. */
  readonly request: TracedRequest;
  /** Set if a proxy answered by itself. */
  readonly proxy?: { readonly pod: Pod; readonly call: Exchange; readonly cluster: ClusterState };
}

/** Requests that a receiver makes are followed this many levels deep. */
const maxDepth = 4;

/** Returns the receiver's last request. An ingress controller's call to its own 404 page does not count. */
function nextOf({ upstream, arrival }: Exchange): TracedRequest | undefined {
  const next = upstream.at(-1);
  const isController = arrival?.pod !== undefined && isIngressController(arrival.pod);
  return isController && isLoopback(next?.call?.start.dst ?? '') ? undefined : next;
}

export class PathDescription {
  readonly steps: PathStep[] = [];
  /** The Pods, Services and Ingresses that took part. */
  readonly objects: ApiObject[] = [];
  failure: PathFailure | undefined;
  private request: TracedRequest;
  private readonly observer: Observer;

  constructor(request: TracedRequest, observer: Observer) {
    this.request = request;
    this.observer = observer;
    const { pod, program, lookups, call } = request;
    const { machine, src } = (lookups[0] ?? (call as Exchange)).start;
    if (pod !== undefined) this.objects.push(pod);
    this.add(machine, {
      type: 'client',
      pod: pod?.metadata.name ?? '',
      address: ipOf(src),
      program,
    });
    this.follow(request, 0);
  }

  private add(machine: string, event: PathEvent): void {
    this.steps.push({ machine, ...event });
  }

  private fail(machine: string, recorded: Diagnosis, more?: Partial<PathFailure>): void {
    this.failure ??= { machine, recorded, request: this.request, ...more };
  }

  private machineAt(address: string): string | undefined {
    return this.observer.definition.machines.find(({ ip }) => ip === ipOf(address))?.name;
  }

  private follow({ lookups, call, cluster }: TracedRequest, depth: number): void {
    const clusterOf = (machine = ''): string | undefined =>
      this.observer.definition.machines.find(({ name }) => name === machine)?.cluster;
    const own = clusterOf((lookups[0] ?? call)?.start.machine);
    if (lookups.length > 0) this.resolve(lookups, cluster.forCluster(own), call === undefined);
    if (call === undefined) return;
    // A node's address belongs to that node's cluster, and a ClusterIP to the sender's.
    const called =
      clusterOf(this.machineAt(call.start.dst)) ?? clusterOf(call.packet.hops.at(-1)?.machine);
    this.travel(call, cluster.forCluster(called));
    const { arrival } = call;
    if (arrival === undefined) return;
    const next = nextOf(call);
    const { hop, pod } = arrival;
    const isProxy = pod && (isIngressController(pod) || pod.metadata.labels?.[gatewayLabel]);
    if (isProxy) {
      const proxy = { pod, call, cluster: cluster.forCluster(called) };
      if (isIngressController(pod)) this.route(call, proxy.cluster);
      else this.routeAtGateway(call, pod, proxy.cluster);
      const status = statusOf(call) ?? 0;
      if (next === undefined && [404, 500, 503].includes(status))
        this.fail(hop.machine, causeAt(pod, { is: 'proxyResponse', status }), { proxy });
    }
    if (next === undefined || depth >= maxDepth) return;
    if (next.program === 'pause') this.add(hop.machine, { type: 'link', by: 'port-forward' });
    else if (!isProxy && next.program !== desktopProxy) this.request = next;
    this.follow(next, depth + 1);
  }

  private resolve(all: readonly Exchange[], cluster: ClusterState, isLast: boolean): void {
    const wanted = all.filter((each) => queryOf(each)?.recordType !== 'AAAA');
    const queries = wanted.length > 0 ? wanted : all;
    const last = queries.at(-1) as Exchange;
    const lookups = [...new Map(queries.map(lookupOf).map((each) => [each.name, each])).values()];
    const { machine, dst } = last.start;
    this.add(machine, { type: 'dns', server: ipOf(dst), lookups });
    const name = askedName(lookups);
    const [first = '', namespace] = (lookups.find(({ isFound }) => isFound)?.name ?? name).split(
      '.',
    );
    for (const each of cluster.of<Service>('Service').values()) {
      const { metadata } = each;
      if (metadata.name === first && (namespace ?? metadata.namespace) === metadata.namespace)
        this.objects.push(each);
    }
    if (!isLast || lookups.some(({ isFound }) => isFound)) return;
    if (!isDnsAnswer(last.reply?.payload)) return this.travel(last, cluster);
    const isUnknown = lookups.every(({ answer }) => /^(NXDOMAIN|NOERROR)$/.test(answer));
    const cause = { is: isUnknown ? 'nameUnresolved' : 'dnsError', host: name } as const;
    this.fail(machine, causeOn(machine, cause, `nslookup ${name}`));
  }

  /** Adds the steps of a packet from its socket to its receiver, or to where it was dropped. */
  private travel(exchange: Exchange, cluster: ClusterState): void {
    const { packet, arrival, start } = exchange;
    const { hops, drop } = packet;
    const { observer } = this;
    const target = this.machineAt(start.dst);
    const node = observer.nodeOn(target ?? (isLoopback(start.dst) ? start.machine : ''));
    const called = serviceAt(cluster, start.dst, node !== undefined);
    if (called !== undefined) this.objects.push(called.service);
    hops.forEach((hop, index) => this.pass(hop, hops[index - 1] ?? hop, called, cluster));
    const last = hops.at(-1) as Hop;
    const unserved = last.dst === start.dst ? called : undefined;
    const isOnNode = observer.nodeOn(last.machine) !== undefined;
    const isRefused = exchange.end === 'reset' && exchange.isConnected !== true;
    // A packet that is dropped on its way out has not left the machine.
    const isUnsent = (step: PathStep | undefined): boolean =>
      /^(link|source)$/.test(step?.type ?? '') && step?.machine === drop?.machine;
    while (isUnsent(this.steps.at(-1))) this.steps.pop();
    if (unserved !== undefined && isOnNode && (drop?.machine === last.machine || isRefused))
      this.add(last.machine, serviceStep(cluster, unserved, start.dst, ''));
    if (drop !== undefined) {
      const problem = explainDrop({ drop, last, cluster, called: unserved, observer });
      return this.fail(drop.machine, problem);
    }
    if (arrival === undefined) return;
    const { hop, pod } = arrival;
    if (isRefused && unserved !== undefined)
      return this.fail(hop.machine, noServiceRule(hop.machine));
    if (pod !== undefined) this.objects.push(pod);
    this.add(hop.machine, { type: 'server', pod: pod?.metadata.name ?? '', address: hop.dst });
    if (isRefused) this.fail(hop.machine, explainRefusal(hop, pod, exchange.openPorts));
    else if (exchange.replyDrop)
      this.fail(hop.machine, diagnoseDrop(exchange.replyDrop, observer), { isReply: true });
  }

  private pass(hop: Hop, before: Hop, called: CalledService | undefined, cluster: ClusterState) {
    const { machine } = hop;
    if (hop.dst !== before.dst) {
      const rewrite = { type: 'destination', from: before.dst, to: hop.dst } as const;
      this.add(machine, called ? serviceStep(cluster, called, before.dst, hop.dst) : rewrite);
    }
    if (ipOf(hop.src) !== ipOf(before.src))
      this.add(machine, { type: 'source', from: ipOf(before.src), to: ipOf(hop.src) });
    if (hop.where === 'encapsulate') this.add(machine, { type: 'link', by: 'overlay' });
    else if (hop.where === 'wire' && this.steps.at(-1)?.type !== 'link')
      this.add(machine, { type: 'link', by: hop.note === 'the internet' ? 'internet' : 'network' });
  }

  /** Adds a Gateway's choice of a rule and an endpoint. */
  private routeAtGateway(call: Exchange, proxy: Pod, cluster: ClusterState): void {
    const { message, arrival } = call;
    if (httpRequestOf(message) === undefined || arrival === undefined) return;
    const request = isHttpRequest(message) ? message : fromTlsRequest(message)?.request;
    if (request === undefined) return;
    const { events, objects } = describeGateway(cluster, {
      proxy,
      request,
      port: Number(portOf(arrival.hop.dst)),
      status: statusOf(call),
      endpoint: nextOf(call)?.call?.start.dst ?? '',
    });
    this.objects.push(...objects);
    for (const event of events) this.add(arrival.hop.machine, event);
  }

  /** Adds an ingress controller's choice of a rule and an endpoint. */
  private route(call: Exchange, cluster: ClusterState): void {
    const request = httpRequestOf(call.message);
    const machine = call.arrival?.hop.machine ?? '';
    const next = nextOf(call)?.call;
    const status = statusOf(call);
    if (request === undefined || (next ?? status) === undefined) return;
    const host = (request.headers?.['host'] ?? '').replace(/:\d+$/, '').toLowerCase();
    const { name = '', namespace, path, service: serviceName = '' } = call.route ?? {};
    const ingress = cluster.find<Ingress>('Ingress', name, namespace);
    if (ingress === undefined) {
      // A request that no rule matches concerns every Ingress.
      if (status === 404 && next === undefined)
        this.objects.push(...cluster.of('Ingress').values());
      return;
    }

    const rules = ingress.spec.rules ?? [];
    const rule = `${rules.some((each) => each.host === host) ? host : '*'}${path}`;
    this.objects.push(ingress);
    this.add(machine, { type: 'ingress', name, rule, service: serviceName });
    const service = cluster.find<Service>('Service', serviceName, namespace);
    if (service !== undefined) this.objects.push(service);
    if (service === undefined || (next === undefined && status !== 503)) return;
    // With `service-upstream`, the controller calls the ClusterIP like any other client.
    if (next !== undefined && ipOf(next.start.dst) === service.spec?.clusterIP) return;
    this.add(
      machine,
      serviceStep(cluster, { service, by: 'endpoints' }, '', next?.start.dst ?? ''),
    );
  }
}

/** Returns the name that was asked for, as far as the tried names show it: the shortest one. */
function askedName(lookups: readonly DnsLookup[]): string {
  return lookups.map(({ name }) => name).sort((a, b) => a.length - b.length)[0] ?? '';
}

/** Returns the address and port that a request was sent to, or else the name that it looked up. */
export const targetOf = ({ lookups, call }: TracedRequest): string =>
  call?.start.dst ?? askedName(lookups.map(lookupOf));

export function titleOf(request: TracedRequest): string {
  const { call, program } = request;
  if (call === undefined) return `DNS ${targetOf(request)}`;
  const { dst } = call.start;
  const { method, path = '', headers } = httpRequestOf(call.message) ?? {};
  if (method !== undefined) return `${method} ${headers?.['host'] ?? dst}${path}`;
  return `${program} → ${dst}`;
}
