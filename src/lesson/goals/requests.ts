/** The requests that have ended since a step began, with the names of the objects that took part. */
import type { Node, Pod, Service } from '../../api/types.gen.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { matchIngress } from './ingress-match.ts';
import { type NetworkCall, CallTracker } from './call-tracker.ts';

/** Expressions see at most this many, the newest. */
const maxVisible = 500;

/** A request as expressions see it. Fields that do not apply are empty or 0. */
export const emptyRequest = {
  /** The name of the Pod or machine that sent it. */
  from: '',
  /** Empty for a machine. */
  fromNamespace: '',
  isBrowser: false,
  method: '',
  host: '',
  path: '',
  status: 0n,
  body: '',
  /** The Service whose address was called. */
  service: '',
  ingress: '',
  /** The Pod that received it; the ingress controller, if it went through one. */
  pod: '',
  /** The restarts of that Pod's containers until then. */
  restarts: 0n,
  /** The namespace of the Ingress, or else of the Service, or else of the Pod. */
  namespace: '',
  /** The clusters of the sender and of the address that was called, in a world with several. */
  fromCluster: '',
  cluster: '',
};

export interface EndedRequest {
  readonly call: NetworkCall;
  readonly value: typeof emptyRequest;
  /** The labels of the sending Pod. */
  readonly fromLabels: Readonly<Record<string, string>>;
}

export class RequestLog {
  /** In the order in which they ended, including calls that are not HTTP. */
  readonly ended: EndedRequest[] = [];
  /** The value of `requests`: HTTP requests, and connections that could not be opened. */
  readonly visible: (typeof emptyRequest)[] = [];
  private readonly calls = new CallTracker();
  private readonly cluster: ClusterState;

  constructor(cluster: ClusterState) {
    this.cluster = cluster;
  }

  /** Processes a trace entry. Returns whether a request finished. */
  handleEntry(entry: TraceEntry): boolean {
    return this.calls.handleEntry(entry) && this.collect();
  }

  /** Returns whether a request has timed out by `now`. */
  advanceTo(now: Ms): boolean {
    return this.calls.advanceTo(now) && this.collect();
  }

  /** An abandoned call is visible at once, but `traffic` goals count it only at its timeout. */
  private collect(): true {
    for (const call of this.calls.abandoned.splice(0)) this.show(this.describe(call));
    for (const call of this.calls.ended.splice(0)) {
      const request = this.describe(call);
      this.ended.push(request);
      if (call.isAbandoned !== true) this.show(request);
    }
    return true;
  }

  private show({ call, value }: EndedRequest): void {
    // A resolver tries several suffixes, so a failed lookup is not a request.
    const isUnopened = call.hasSent !== true && call.to.includes(':');
    if (call.request !== undefined || isUnopened) this.visible.push(value);
    if (this.visible.length > maxVisible) this.visible.shift();
  }

  private describe(call: NetworkCall): EndedRequest {
    const { request, response } = call;
    const sender = this.podAt(call.fromIp);
    const receiver = this.podAt(call.receiverIp);
    const fromCluster = this.clusterOf(sender ?? this.nodeAt(call.fromIp));
    const [ip = '', port] = call.to.split(':');
    // A name that did not resolve belongs to the sender's cluster.
    const called = port ? this.clusterOf(this.nodeAt(ip) ?? receiver) : fromCluster;
    const service = this.serviceAt(call.to, called);
    const cluster = called ?? this.clusterOf(service);
    const own = this.cluster.forCluster(cluster);
    const ingress = request?.method && receiver ? matchIngress(own, receiver, request) : undefined;
    const statuses = receiver?.status?.containerStatuses ?? [];
    const value = {
      ...emptyRequest,
      ...request,
      from: sender?.metadata.name ?? call.machine,
      fromNamespace: sender?.metadata.namespace ?? '',
      status: BigInt(response?.status ?? 0),
      body: response?.body ?? '',
      service: service?.metadata.name ?? '',
      ingress: ingress?.metadata.name ?? '',
      pod: receiver?.metadata.name ?? '',
      restarts: BigInt(statuses.reduce((sum, { restartCount }) => sum + restartCount, 0)),
      namespace: (ingress ?? service ?? receiver)?.metadata.namespace ?? '',
      fromCluster: fromCluster ?? '',
      cluster: cluster ?? '',
    };
    return { call, value, fromLabels: sender?.metadata.labels ?? {} };
  }

  /** A Pod in its node's network counts as that machine. A finished Pod's address is reused. */
  private podAt(ip: string | undefined): Pod | undefined {
    if (ip === undefined) return undefined;
    return [...this.cluster.of<Pod>('Pod').values()].findLast(
      ({ spec, status }) => status?.podIP === ip && spec.hostNetwork !== true,
    );
  }

  private clusterOf(object: Node | Pod | Service | undefined): string | undefined {
    return object && this.cluster.clusterOf(object);
  }

  /** Returns the Node with an address. Only a world with several clusters needs it. */
  private nodeAt(ip: string): Node | undefined {
    if (!this.cluster.hasSeveral) return undefined;
    return [...this.cluster.of<Node>('Node').values()].find(({ status }) =>
      status?.addresses?.some(({ address }) => address === ip),
    );
  }

  private serviceAt(end: string, cluster: string | undefined): Service | undefined {
    const [ip = '', port] = end.split(':');
    return [...this.cluster.forCluster(cluster).of<Service>('Service').values()].find(
      ({ spec, status }) => {
        const balancers = (status?.loadBalancer?.ingress ?? []).map((each) => each.ip);
        const ips = [...(spec?.clusterIPs ?? []), ...(spec?.externalIPs ?? []), ...balancers];
        return spec?.ports?.some(
          (each) =>
            `${each.nodePort ?? ''}` === port || (`${each.port}` === port && ips.includes(ip)),
        );
      },
    );
  }
}
