/**
 * The scheduler's data on Pods and nodes. Totals are updated with each change, so a scheduling
 * cycle need not compute them. Upstream: pkg/scheduler/framework/types.go (PodInfo, NodeInfo).
 */
import { type HostPort, hostPortsOf } from '../client/placement.ts';
import { amountOf, type Amounts, podRequests } from '../../api/kinds/pod/queries.ts';
import { keyOf } from '../../api/object.ts';
import type { Node, Pod, PodAffinityTerm, Taint } from '../../api/types.gen.ts';

/** The default requests of a container without any, used only for scoring. */
const assumedMilliCpu = 100;
const assumedMemory = 200 * 1024 * 1024;

/** A Pod and the values precomputed from its spec. */
export interface PodInfo {
  readonly pod: Pod;
  readonly key: string;
  readonly requests: Amounts;
  readonly milliCpu: number;
  readonly memory: number;
  /** Requests other than CPU and memory: mostly none. */
  readonly others: readonly (readonly [name: string, amount: number])[];
  readonly assumedMilliCpu: number;
  readonly assumedMemory: number;
  /** `TCP/0.0.0.0:80` of each host port. */
  readonly ports: readonly HostPort[];
  /** The namespace and labels as one string, which the Pods of one template share. */
  readonly group: string;
  readonly antiAffinity: readonly PodAffinityTerm[];
  readonly hasAffinity: boolean;
  readonly priority: number;
}

const infos = new WeakMap<Pod, PodInfo>();

/** Returns a Pod's `PodInfo`, cached by object identity. */
export function podInfo(pod: Pod): PodInfo {
  let info = infos.get(pod);
  if (info === undefined) infos.set(pod, (info = makePodInfo(pod)));
  return info;
}

function makePodInfo(pod: Pod): PodInfo {
  const requests = podRequests(pod);
  const { affinity, priority } = pod.spec;
  let [cpu, memory] = [0, 0];
  const own = pod.spec.resources?.requests;
  for (const { resources } of pod.spec.containers) {
    if ((own?.['cpu'] ?? resources?.requests?.['cpu']) === undefined) cpu += assumedMilliCpu;
    if ((own?.['memory'] ?? resources?.requests?.['memory']) === undefined) memory += assumedMemory;
  }
  const antiAffinity =
    affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return {
    pod,
    key: keyOf(pod),
    requests,
    milliCpu: requests['cpu'] ?? 0,
    memory: requests['memory'] ?? 0,
    others: Object.entries(requests).filter(
      ([name, amount]) => name !== 'cpu' && name !== 'memory' && amount > 0,
    ),
    assumedMilliCpu: (requests['cpu'] ?? 0) + cpu,
    assumedMemory: (requests['memory'] ?? 0) + memory,
    ports: hostPortsOf(pod),
    group: groupOf(pod),
    antiAffinity,
    hasAffinity: affinity?.podAffinity !== undefined || affinity?.podAntiAffinity !== undefined,
    priority: priority ?? 0,
  };
}

function groupOf({ metadata: { namespace = '', labels } }: Pod): string {
  if (labels === undefined) return `${namespace}|`;
  return `${namespace}|${Object.keys(labels)
    .sort()
    .map((key) => `${key}=${labels[key]}`)
    .join(',')}`;
}

/** Pods of one node, or of all, that have the same namespace and labels. */
export interface PodGroup {
  /** The value of `PodInfo.group`. */
  readonly name: string;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>> | undefined;
  count: number;
  /** How many of them are being deleted. */
  terminating: number;
}

export class NodeInfo {
  node: Node;
  readonly name: string;
  /** A small number that no other node of the cache has. */
  readonly index: number;
  /** Incremented whenever the node or its Pods change. */
  generation = 0;
  readonly pods = new Map<string, PodInfo>();
  readonly groups = new Map<string, PodGroup>();
  /** The Pods with required anti-affinity. */
  readonly podsWithAntiAffinity = new Map<string, PodInfo>();
  /** The Pods with any inter-Pod affinity or anti-affinity. */
  readonly podsWithAffinity = new Map<string, PodInfo>();
  milliCpu = 0;
  memory = 0;
  assumedMilliCpu = 0;
  assumedMemory = 0;
  readonly others = new Map<string, number>();
  readonly ports: HostPort[] = [];
  allocatableMilliCpu = 0;
  allocatableMemory = 0;
  allocatablePods = 0;
  isUnschedulable = false;
  /** Undefined when there are none. */
  taints: readonly Taint[] | undefined;
  /** The sizes of the node's images, by name. */
  images: ReadonlyMap<string, number> = new Map();
  private allocatable: Amounts = {};

  constructor(node: Node, index: number) {
    this.index = index;
    this.node = node;
    this.name = node.metadata.name;
    this.update(node);
  }

  update(node: Node): void {
    const isNewStatus = this.node === node || this.node.status !== node.status;
    this.node = node;
    this.generation += 1;
    const { unschedulable = false, taints = [] } = node.spec;
    this.isUnschedulable = unschedulable;
    this.taints = taints.length === 0 ? undefined : taints;
    if (!isNewStatus) return;
    const amounts: Record<string, number> = {};
    const list = node.status?.allocatable ?? node.status?.capacity ?? {};
    for (const name in list) amounts[name] = amountOf(name, list[name] ?? '0');
    this.allocatable = amounts;
    this.allocatableMilliCpu = amounts['cpu'] ?? 0;
    this.allocatableMemory = amounts['memory'] ?? 0;
    this.allocatablePods = amounts['pods'] ?? 0;
    this.images = new Map(
      (node.status?.images ?? []).flatMap(({ names = [], sizeBytes = 0 }) =>
        names.map((name) => [name, sizeBytes] as const),
      ),
    );
  }

  allocatableOf(resource: string): number {
    return this.allocatable[resource] ?? 0;
  }

  add(info: PodInfo): void {
    this.pods.set(info.key, info);
    this.count(info, 1);
    if (info.antiAffinity.length > 0) this.podsWithAntiAffinity.set(info.key, info);
    if (info.hasAffinity) this.podsWithAffinity.set(info.key, info);
    this.ports.push(...info.ports);
  }

  remove(key: string): void {
    const info = this.pods.get(key);
    if (info === undefined) return;
    this.pods.delete(key);
    this.count(info, -1);
    this.podsWithAntiAffinity.delete(key);
    this.podsWithAffinity.delete(key);
    for (const port of info.ports) this.ports.splice(this.ports.indexOf(port), 1);
  }

  private count(info: PodInfo, sign: 1 | -1): void {
    this.generation += 1;
    this.milliCpu += sign * info.milliCpu;
    this.memory += sign * info.memory;
    this.assumedMilliCpu += sign * info.assumedMilliCpu;
    this.assumedMemory += sign * info.assumedMemory;
    for (const [name, amount] of info.others) {
      this.others.set(name, (this.others.get(name) ?? 0) + sign * amount);
    }
    updateGroupCount(this.groups, info, sign);
  }
}

/** Increments or decrements the count of a Pod's group. */
export function updateGroupCount(groups: Map<string, PodGroup>, info: PodInfo, sign: 1 | -1): void {
  const { group: name, pod } = info;
  const { namespace = '', labels, deletionTimestamp } = pod.metadata;
  const group = groups.get(name) ?? { name, namespace, labels, count: 0, terminating: 0 };
  if (deletionTimestamp !== undefined) group.terminating += sign;
  if ((group.count += sign) === 0) groups.delete(name);
  else groups.set(name, group);
}
