/** Counts the requests to a Service, a Pod or an Ingress since a step started, and the failures. */
import type { ApiObject } from '../../api/object.ts';
import type { Comparison, Traffic } from '../lesson.ts';
import type { EndedRequest, RequestLog } from './requests.ts';

/** The fields of the target that hold its addresses. */
interface Target {
  readonly metadata: ApiObject['metadata'];
  readonly spec?: {
    readonly clusterIPs?: readonly string[];
    readonly externalIPs?: readonly string[];
    readonly ports?: readonly { readonly port: number; readonly nodePort?: number }[];
  };
  readonly status?: {
    readonly podIP?: string;
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] };
  };
}

export class TrafficCount {
  requests = 0;
  failed = 0;
  private readonly traffic: Traffic;
  /** The target's cluster; empty in a world with one. */
  private readonly cluster: string;
  /** Every address that the target has had: `10.96.3.7:80`, `:30080` on any node, `10.244.1.2:`. */
  private readonly ends = new Set<string>();
  private counted = 0;

  constructor(traffic: Traffic, cluster = '') {
    this.cluster = cluster;
    this.traffic = traffic;
    const { kind, name, namespace = 'default' } = traffic.to;
    if (kind === 'Service') this.ends.add(`${name}.${namespace}.svc.cluster.local`);
  }

  /** Counts the requests that finished since the last call. Returns whether the goal is met. */
  evaluate(calls: RequestLog, objectsOf: (kind: string) => Iterable<ApiObject>): boolean {
    const { to, success, least, body = '' } = this.traffic;
    for (const object of to.kind === 'Ingress' ? [] : objectsOf(to.kind)) {
      const { name, namespace } = object.metadata;
      if (name !== to.name || namespace !== (to.namespace ?? 'default')) continue;
      for (const end of addressesOf(object as unknown as Target)) this.ends.add(end);
    }
    for (; this.counted < calls.ended.length; this.counted += 1) {
      const request = calls.ended[this.counted];
      if (request === undefined || !this.isFor(request) || !this.isFrom(request)) continue;
      this.requests += 1;
      if (!request.call.hasWorked || !request.value.body.includes(body)) this.failed += 1;
    }
    return this.requests >= Math.max(1, least) && holds(this.share, success);
  }

  /** The success rate of the finished requests, from 0 to 1. */
  get share(): number {
    return this.requests === 0 ? 0 : (this.requests - this.failed) / this.requests;
  }

  private isFrom({ value, fromLabels }: EndedRequest): boolean {
    const { from } = this.traffic;
    if (from === undefined) return true;
    if ('isBrowser' in from) return value.isBrowser;
    if ('label' in from) return fromLabels[from.label] === from.value;
    const isPod = value.fromNamespace !== '';
    return 'pod' in from ? isPod && value.from === from.pod : !isPod && value.from === from.machine;
  }

  private isFor({ call: { to: end }, value }: EndedRequest): boolean {
    const { kind, name, namespace = 'default' } = this.traffic.to;
    // Node ports and names are the same in several clusters.
    if (value.cluster !== '' && value.cluster !== this.cluster) return false;
    if (kind === 'Ingress') return value.ingress === name && value.namespace === namespace;
    const colon = end.lastIndexOf(':');
    const { ends } = this;
    return ends.has(end) || ends.has(end.slice(colon)) || ends.has(end.slice(0, colon + 1));
  }
}

function* addressesOf({ spec, status }: Target): Iterable<string> {
  if (status?.podIP !== undefined) yield `${status.podIP}:`;
  const balancers = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? []);
  for (const { port, nodePort } of spec?.ports ?? []) {
    const ips = [...(spec?.clusterIPs ?? []), ...(spec?.externalIPs ?? []), ...balancers];
    for (const ip of ips) yield `${ip}:${port}`;
    if (nodePort !== undefined) yield `:${nodePort}`;
  }
}

function holds(share: number, { is, than }: Comparison): boolean {
  switch (is) {
    case '>=':
      return share >= than;
    case '>':
      return share > than;
    case '<=':
      return share <= than;
    case '<':
      return share < than;
    case '==':
      return share === than;
  }
}
