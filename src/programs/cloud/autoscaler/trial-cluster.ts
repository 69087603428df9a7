/** A copy of the cluster in which the autoscaler adds nodes and moves Pods, with the scheduler's filters. */
import { isPodFinished } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { SchedulerCache } from '../../../k8s/scheduler/cache.ts';
import { pluginsFor, prepareCheck } from '../../../k8s/scheduler/node-check.ts';
import { type NodeInfo, podInfo } from '../../../k8s/scheduler/node-info.ts';
import { isNodeReady } from '../node-pool/node-lifecycle.ts';
import { isExpendable, mustMove } from './pod-rules.ts';
import type { PoolState } from './pool-state.ts';
import { daemonPodsFor, templateNode } from './template-node.ts';

/** A node keeps this taint for a moment after it has become Ready. */
const notReadyTaint = 'node.kubernetes.io/not-ready';

function settled(node: Node): Node {
  const taints = node.spec?.taints?.filter(({ key }) => key !== notReadyTaint) ?? [];
  return isNodeReady(node) ? { ...node, spec: { ...node.spec, taints } } : node;
}

const unbound = (pod: Pod): Pod => ({ ...pod, spec: { ...pod.spec, nodeName: '' } });

export class TrialCluster {
  private readonly state: PoolState;
  private readonly cache = new SchedulerCache();
  /** The zones of the nodes that do not exist yet, by their names here. */
  private readonly newNodes = new Map<string, string>();
  private nextNumber = 1;

  /** Starts with the nodes that stay, without their expendable Pods, and with those on their way. */
  constructor(state: PoolState) {
    this.state = state;
    const { view, pool, leaving, upcoming } = state;
    const starting = (pool.status?.machines ?? []).filter(({ phase }) => phase === 'Creating');
    const absent = new Set([...leaving, ...starting.map(({ name }) => name)]);
    for (const node of view.of('Node').list())
      if (!absent.has(node.metadata.name)) this.cache.putNode(settled(node));
    for (const pod of view.of('Pod').list()) {
      const name = pod.spec.nodeName || pod.status?.nominatedNodeName;
      if (name && !absent.has(name) && !isPodFinished(pod) && !isExpendable(pod))
        this.cache.addPod(pod, name);
    }
    for (const zone of upcoming) this.addNode(zone);
  }

  /** Returns the zone of a node that does not exist yet, and undefined for any other. */
  zoneOfNewNode(name: string): string | undefined {
    return this.newNodes.get(name);
  }

  private podsOn(name: string): Pod[] {
    return [...(this.cache.node(name)?.pods.values() ?? [])].map(({ pod }) => pod);
  }

  /** Puts a Pod on the first node that it fits, and returns its name. Present nodes come first. */
  place(pod: Pod, mayUse: (name: string) => boolean = () => true): string | undefined {
    const reasonsAgainst = this.filtersFor(pod);
    const fits = (node: NodeInfo): boolean => mayUse(node.name) && !reasonsAgainst(node);
    const { nodes } = this.cache.snapshot;
    const found =
      nodes.find((node) => !this.newNodes.has(node.name) && fits(node)) ??
      nodes.find((node) => this.newNodes.has(node.name) && fits(node));
    if (found) this.cache.addPod(pod, found.name);
    return found?.name;
  }

  /** Returns why a Pod would not fit a new node of a zone, or undefined if it would. */
  tryNewNode(pod: Pod, zone: string): readonly string[] | undefined {
    const name = this.addNode(zone);
    const reasons = this.filtersFor(pod)(this.cache.node(name) as NodeInfo);
    this.removeNode(name);
    return reasons;
  }

  /** Adds a node with a Pod, and returns its name. */
  placeOnNewNode(pod: Pod, zone: string): string {
    const name = this.addNode(zone);
    this.cache.addPod(pod, name);
    return name;
  }

  /** Finds room for a Pod of a node that is not here. Returns whether there is any. */
  relocate(pod: Pod): boolean {
    return this.place(unbound(pod), (name) => !this.newNodes.has(name)) !== undefined;
  }

  /** Removes a node and moves its Pods. If one of them fits nowhere, returns it and changes nothing. */
  drain(name: string): Pod | undefined {
    const { node } = this.cache.node(name) as NodeInfo;
    const pods = this.podsOn(name);
    this.removeNode(name);
    const stuck = largestFirst(pods.filter(mustMove)).find((pod) => !this.relocate(pod));
    if (stuck === undefined) return undefined;
    this.cache.putNode(node);
    for (const pod of pods) this.cache.addPod(pod, name);
    return stuck;
  }

  private addNode(zone: string): string {
    const { view, pool } = this.state;
    const name = `template-node-for-${zone}-${this.nextNumber++}`;
    const node = templateNode(name, zone, pool.spec.revision);
    this.cache.putNode(node);
    for (const pod of daemonPodsFor(node, view)) this.cache.addPod(pod, name);
    this.newNodes.set(name, zone);
    return name;
  }

  private removeNode(name: string): void {
    for (const pod of this.podsOn(name)) this.cache.removePod(keyOf(pod));
    this.cache.removeNode(name);
    this.newNodes.delete(name);
  }

  private filtersFor(pod: Pod): (node: NodeInfo) => readonly string[] | undefined {
    const [info, { snapshot }, { view }] = [podInfo(pod), this.cache, this.state];
    for (const { preFilter } of pluginsFor(info, snapshot)) {
      const rejection = preFilter?.(info, snapshot, view);
      if (rejection) return () => rejection.reasons;
    }
    const check = prepareCheck(info, snapshot, view);
    return (node) => check(node)?.rejection.reasons;
  }
}

/** Orders Pods for bin packing. A node has about 2 MiB of memory for each millicore. */
export function largestFirst(pods: readonly Pod[]): Pod[] {
  const sizeOf = (pod: Pod): number => podInfo(pod).milliCpu + podInfo(pod).memory / 2 ** 21;
  return pods.toSorted((a, b) => sizeOf(b) - sizeOf(a));
}
