/** Assembles visitors' requests from the records of their calls. It keeps no request that has ended. */
import type { ApiObject } from '../api/object.ts';
import type { Pod, Service } from '../api/types.gen.ts';
import type { CallRecord, RequestStart, VisitorRecord } from '../host/net/call-tracer.ts';
import type { TraceEntry } from '../kernel/index.ts';
import type {
  VisitedObject,
  VisitorCall,
  VisitorRequest,
  VisitorStream,
} from '../lib/traffic/visitors.ts';
import { buildCallTree, type CallNode, callRecordOf } from './call-tree.ts';
import type { ClusterState } from './cluster-state.ts';
import { isIngressController, isTraefik } from './ingress-controller.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

interface OpenRequest {
  readonly start: RequestStart;
  readonly call: number;
  readonly sentAt: number;
  readonly entries: TraceEntry[];
}

const maxFormerPods = 512;
const maxStreams = 32;
/** The calls that a request lists. Only a loop of proxies, or a dense graph of stand-ins, makes more. */
const maxCalls = 64;

export class VisitorLog {
  private readonly cluster: ClusterState;
  private readonly byId = new Map<string, VisitorStream>();
  /** By the id of each of their calls. */
  private readonly open = new Map<number, OpenRequest>();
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
    else return this.collect(record, entry);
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
    for (const [call, { start }] of this.open)
      if (start.stream === stream.id) this.open.delete(call);
  }

  private collect(record: CallRecord, entry: TraceEntry): VisitorRequest | undefined {
    if (record.step === 'begin') this.begin(record, entry.at);
    const request = this.open.get(record.call);
    request?.entries.push(entry);
    return record.step === 'end' && record.call === request?.call
      ? this.finish(request, entry.at)
      : undefined;
  }

  private begin({ call, origin, machine }: CallNode['begin'], sentAt: number): void {
    if (typeof origin === 'number') {
      const request = this.open.get(origin);
      if (request !== undefined) this.open.set(call, request);
      return;
    }
    this.open.set(call, { start: origin, call, sentAt, entries: [] });
    const stream = this.byId.get(origin.stream);
    if (stream !== undefined && (stream.url !== origin.url || stream.machine !== machine))
      this.byId.set(stream.id, { ...stream, url: origin.url, machine });
  }

  private finish({ start, sentAt, entries }: OpenRequest, endedAt: number): VisitorRequest {
    for (const entry of entries) this.open.delete(callRecordOf(entry).call);
    const root = buildCallTree(entries);
    const { stream, number, path } = start;
    const { status, problem } = root.outcome ?? {};
    const calls: VisitorCall[] = [];
    const isServed = status !== undefined && status < 400;
    const request: Mutable<VisitorRequest> = {
      stream,
      number,
      path,
      sentAt,
      endedAt,
      isServed,
      calls,
    };
    // Depth first, because the order in which two machines' records arrive depends on the threads.
    const add = (call: CallNode, parent?: number): void => {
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
    return request;
  }

  private versionOf({ arrival, outcome, children }: CallNode): string | undefined {
    if (arrival?.container === undefined || outcome?.status === undefined) return undefined;
    const pod = this.cluster.objects.get(arrival.container.pod.uid) as Pod | undefined;
    if (pod === undefined || !(isIngressController(pod) || isTraefik(pod)))
      return arrival.container.image;
    const last = children.at(-1);
    return last && this.versionOf(last);
  }

  private describe(call: CallNode): Mutable<VisitorCall> {
    const { begin, arrival, drop, outcome } = call;
    const { host, port, assumed } = begin.target;
    const result: Mutable<VisitorCall> = {
      address: port === undefined ? host : `${host}:${port}`,
      from: begin.machine,
    };
    if (assumed !== undefined) result.assumed = assumed;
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

  private findService({ begin: { target, cluster }, addresses }: CallNode): Service | undefined {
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
