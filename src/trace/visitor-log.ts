/** Assembles visitors' requests from the records of their calls. It keeps no request that has ended. */
import type { ApiObject } from '../api/object.ts';
import type { Pod, Service } from '../api/types.gen.ts';
import type {
  CallOutcome,
  CallRecord,
  RequestStart,
  VisitorRecord,
} from '../host/net/call-tracer.ts';
import type { TraceEntry } from '../kernel/index.ts';
import type {
  PacketDrop,
  VisitedObject,
  VisitorCall,
  VisitorRequest,
  VisitorStream,
} from '../lib/visitors.ts';
import type { ClusterState } from './cluster-state.ts';
import { isIngressController, isTraefik } from './ingress-controller.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

interface OpenCall {
  readonly begin: CallRecord & { readonly step: 'begin' };
  readonly at: number;
  readonly children: OpenCall[];
  /** The called host, and then each address that DNS or NAT has made of it. */
  readonly addresses: string[];
  arrival: (CallRecord & { readonly step: 'arrive' }) | undefined;
  drop: PacketDrop | undefined;
  outcome: CallOutcome | undefined;
}

const maxFormerPods = 512;
const maxStreams = 32;
/** The calls that a request lists. Only a loop of proxies makes more. */
const maxCalls = 64;

export class VisitorLog {
  private readonly cluster: ClusterState;
  private readonly byId = new Map<string, VisitorStream>();
  private readonly open = new Map<number, OpenCall>();
  /** Terminating and deleted Pods by their address, to which stale rules may still send. */
  private readonly formerPods = new Map<string, Pod>();

  constructor(cluster: ClusterState) {
    this.cluster = cluster;
  }

  /** The running streams and the latest stopped ones, by id. A change replaces a stream's object. */
  get streams(): ReadonlyMap<string, VisitorStream> {
    return this.byId;
  }

  /** Reads any trace entry. Returns the request that it ends, if any. */
  take(entry: TraceEntry): VisitorRequest | undefined {
    const { type } = entry.record;
    if (type === 'write') this.rememberPod(entry);
    if (type !== 'visitor') return undefined;
    const record = entry.record as unknown as VisitorRecord;
    if (record.step === 'stream') this.setStream(record.stream);
    else if (record.step === 'begin') this.begin(record, entry.at);
    else return this.advance(record, entry.at);
    return undefined;
  }

  private rememberPod({ record }: TraceEntry): void {
    const pod = record['object'] as Pod;
    const ip = pod.kind === 'Pod' && !pod.spec?.hostNetwork ? pod.status?.podIP : undefined;
    if (ip === undefined || (record['verb'] !== 'delete' && !pod.metadata.deletionTimestamp))
      return;
    const { formerPods } = this;
    formerPods.delete(ip);
    formerPods.set(ip, pod);
    if (formerPods.size > maxFormerPods) formerPods.delete(formerPods.keys().next().value ?? '');
  }

  private setStream(stream: VisitorStream): void {
    const { byId } = this;
    const { url, machine } = byId.get(stream.id) ?? stream;
    for (const { id, rate } of byId.values())
      if (rate === 0 && byId.size > maxStreams) byId.delete(id);
    byId.set(stream.id, { ...stream, url, machine });
    if (stream.rate > 0 || stream.to !== undefined) return;
    // The open requests of a program that has exited never end.
    for (const call of this.open.values()) {
      const { origin } = call.begin;
      if (typeof origin !== 'number' && origin.stream === stream.id) this.forget(call);
    }
  }

  private begin(begin: OpenCall['begin'], at: number): void {
    const { origin, machine, target } = begin;
    const call: OpenCall = {
      begin,
      at,
      children: [],
      addresses: [target.host],
      arrival: undefined,
      drop: undefined,
      outcome: undefined,
    };
    if (typeof origin === 'number') {
      const parent = this.open.get(origin);
      if (parent === undefined) return;
      parent.children.push(call);
    } else {
      const stream = this.byId.get(origin.stream);
      if (stream !== undefined && (stream.url !== origin.url || stream.machine !== machine))
        this.byId.set(stream.id, { ...stream, url: origin.url, machine });
    }
    this.open.set(begin.call, call);
  }

  private advance(record: CallRecord, at: number): VisitorRequest | undefined {
    const call = this.open.get(record.call);
    if (call === undefined || call.outcome !== undefined) return undefined;
    if (record.step === 'route') call.addresses.push(record.ip);
    else if (record.step === 'drop') call.drop ??= record.drop;
    else if (record.step === 'arrive') call.arrival = record;
    else if (record.step === 'end') call.outcome = record;
    const { origin } = call.begin;
    if (typeof origin !== 'number') return call.outcome && this.finish(call, origin, at);
    // A server's DNS queries carry the id of the call that it answers.
    const parent =
      record.step === 'end' && record.problem === 'unresolved' && this.open.get(origin);
    if (parent) [call.drop, parent.drop] = [parent.drop, undefined];
    return undefined;
  }

  private forget(root: OpenCall): void {
    const calls = [root];
    for (const { begin, children } of calls) {
      this.open.delete(begin.call);
      calls.push(...children);
    }
  }

  private finish(
    root: OpenCall,
    { stream, number, path }: RequestStart,
    endedAt: number,
  ): VisitorRequest {
    const { status, problem } = root.outcome ?? {};
    const calls: VisitorCall[] = [];
    const isServed = status !== undefined && status < 400;
    const request: Mutable<VisitorRequest> = {
      stream,
      number,
      path,
      sentAt: root.at,
      endedAt,
      isServed,
      calls,
    };
    // Depth first, because the order in which two machines' records arrive depends on the threads.
    const add = (call: OpenCall, parent?: number): void => {
      if (calls.length >= maxCalls) return;
      const described = this.describe(call);
      if (parent !== undefined) described.parent = parent;
      if (call.outcome === undefined && problem === 'timeout') described.problem = problem;
      const index = calls.push(described) - 1;
      for (const child of call.children) add(child, index);
    };
    add(root);
    const version = this.versionOf(root);
    if (status !== undefined) request.status = status;
    if (problem !== undefined) request.problem = problem;
    if (version !== undefined) request.version = version;
    this.forget(root);
    return request;
  }

  private versionOf({ arrival, outcome, children }: OpenCall): string | undefined {
    if (arrival?.container === undefined || outcome?.status === undefined) return undefined;
    const pod = this.cluster.objects.get(arrival.container.pod.uid) as Pod | undefined;
    if (pod === undefined || !(isIngressController(pod) || isTraefik(pod)))
      return arrival.container.image;
    const last = children.at(-1);
    return last && this.versionOf(last);
  }

  private describe(call: OpenCall): Mutable<VisitorCall> {
    const { begin, arrival, drop, outcome } = call;
    const { host, port } = begin.target;
    const result: Mutable<VisitorCall> = {
      address: port === undefined ? host : `${host}:${port}`,
      from: begin.machine,
    };
    const service = this.findService(call);
    if (service !== undefined) result.service = referenceTo(service);
    const addressed = arrival === undefined ? this.findPod(call.addresses.at(-1) ?? '') : undefined;
    const pod = arrival?.container?.pod ?? (addressed && referenceTo(addressed));
    const machine = arrival?.machine ?? addressed?.spec.nodeName;
    if (pod !== undefined) result.pod = pod;
    if (machine !== undefined) result.machine = machine;
    if (arrival !== undefined) result.hasArrived = true;
    if (outcome?.status !== undefined) result.status = outcome.status;
    else if (drop !== undefined) result.drop = drop;
    if (outcome?.text !== undefined) result.text = outcome.text;
    if (outcome?.problem !== undefined) result.problem = outcome.problem;
    return result;
  }

  private findService({ begin: { target, cluster }, addresses }: OpenCall): Service | undefined {
    const state = this.cluster.forCluster(cluster);
    if (target.service) return state.find('Service', target.service.name, target.service.namespace);
    for (const service of state.of<Service>('Service').values()) {
      const { spec, status } = service;
      if (
        addresses.includes(spec?.clusterIP ?? '') ||
        spec?.ports?.some(({ nodePort }) => nodePort !== undefined && nodePort === target.port) ||
        status?.loadBalancer?.ingress?.some(({ ip = '' }) => addresses.includes(ip))
      )
        return service;
    }
    return undefined;
  }

  private findPod(ip: string): Pod | undefined {
    let newest: Pod | undefined;
    for (const pod of this.cluster.of<Pod>('Pod').values())
      if (pod.status?.podIP === ip && !pod.spec.hostNetwork) newest = pod;
    return newest ?? this.formerPods.get(ip);
  }
}

const referenceTo = ({ metadata: { uid, namespace = '', name } }: ApiObject): VisitedObject => ({
  uid,
  namespace,
  name,
});
