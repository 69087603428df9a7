/**
 * The scheduler's cache of nodes with their Pods: bound Pods, and assumed Pods, whose binding is in
 * progress. Upstream: pkg/scheduler/backend/cache/cache.go.
 */
import type { Node, Pod } from '../../api/types.gen.ts';
import { keyOf } from '../../api/object.ts';
import { updateGroupCount, type PodGroup, NodeInfo, podInfo } from './node-info.ts';
import { NodeMemos } from './node-memo.ts';
import type { Profiles } from './plugin.ts';
import { Nominations } from './nominations.ts';

/** The cluster state for one scheduling cycle. */
export interface SchedulerSnapshot {
  /** The nodes, in round-robin order over their zones. */
  readonly nodes: readonly NodeInfo[];
  /** Whether any Pod has required anti-affinity. Usually none does, and the check is skipped. */
  readonly hasPodsWithAntiAffinity: boolean;
  /** The nodes that have Pods with any inter-Pod affinity or anti-affinity. */
  readonly nodesWithAffinity: ReadonlySet<NodeInfo>;
  readonly hasSoftTaints: boolean;
  /** Every group of placed Pods, with its count across all nodes. */
  readonly groups: ReadonlyMap<string, PodGroup>;
  /** How many nodes have an image, by its name. */
  readonly imageSpread: ReadonlyMap<string, number>;
  readonly nominations: Nominations;
  readonly memos: NodeMemos;
  readonly byName: ReadonlyMap<string, NodeInfo>;
  /** The configured plugins by scheduler name. Undefined for the default profile. */
  readonly profiles?: Profiles | undefined;
}

export class SchedulerCache {
  readonly nominations = new Nominations();
  profiles: Profiles | undefined;
  private readonly byName = new Map<string, NodeInfo>();
  private readonly nodeOfPod = new Map<string, string>();
  /** Pods whose node is not in the cache (yet). */
  private readonly podsOnUnknownNodes = new Map<string, Map<string, Pod>>();
  /** Undefined after a node was added or removed, until the order is needed. */
  private ordered: readonly NodeInfo[] | undefined;
  private nextIndex = 0;
  private readonly memos = new NodeMemos();
  private antiAffinityCount = 0;
  private readonly nodesWithAffinity = new Set<NodeInfo>();
  private softTaints = 0;
  private readonly groups = new Map<string, PodGroup>();
  private readonly imageSpread = new Map<string, number>();

  get snapshot(): SchedulerSnapshot {
    return {
      nodes: this.orderNodes(),
      hasPodsWithAntiAffinity: this.antiAffinityCount > 0,
      nodesWithAffinity: this.nodesWithAffinity,
      hasSoftTaints: this.softTaints > 0,
      groups: this.groups,
      imageSpread: this.imageSpread,
      nominations: this.nominations,
      memos: this.memos,
      byName: this.byName,
      profiles: this.profiles,
    };
  }

  node(name: string): NodeInfo | undefined {
    return this.byName.get(name);
  }

  putNode(node: Node): void {
    const { name } = node.metadata;
    const known = this.byName.get(name);
    if (known !== undefined) {
      this.softTaints += softTaints(node) - softTaints(known.node);
      // A node that moves to another zone keeps its place until a node is added or removed.
      if (zoneOf(node) !== zoneOf(known.node)) this.orderNodes();
      const { images } = known;
      known.update(node);
      if (known.images !== images) {
        this.countImages(images, -1);
        this.countImages(known.images, 1);
      }
      return;
    }
    const info = new NodeInfo(node, this.nextIndex++);
    this.softTaints += softTaints(node);
    this.countImages(info.images, 1);
    this.byName.set(name, info);
    this.ordered = undefined;
    for (const pod of this.podsOnUnknownNodes.get(name)?.values() ?? []) this.addPod(pod, name);
    this.podsOnUnknownNodes.delete(name);
  }

  removeNode(name: string): void {
    const info = this.byName.get(name);
    if (info === undefined) return;
    this.softTaints -= softTaints(info.node);
    this.countImages(info.images, -1);
    const left = new Map<string, Pod>();
    for (const { pod, key } of [...info.pods.values()]) {
      this.removePod(key);
      left.set(key, pod);
    }
    this.byName.delete(name);
    this.ordered = undefined;
    if (left.size > 0) this.podsOnUnknownNodes.set(name, left);
  }

  /** Adds a bound or assumed Pod to a node, and removes it from the node it was assumed on. */
  addPod(pod: Pod, nodeName: string): void {
    const key = keyOf(pod);
    if (this.nodeOfPod.has(key)) this.removePod(key);
    const info = this.byName.get(nodeName);
    if (info === undefined) {
      const pods = this.podsOnUnknownNodes.get(nodeName) ?? new Map<string, Pod>();
      this.podsOnUnknownNodes.set(nodeName, pods.set(key, pod));
      return;
    }
    const entry = podInfo(pod);
    info.add(entry);
    updateGroupCount(this.groups, entry, 1);
    this.nodeOfPod.set(key, nodeName);
    if (entry.antiAffinity.length > 0) this.antiAffinityCount += 1;
    if (entry.hasAffinity) this.nodesWithAffinity.add(info);
  }

  removePod(key: string): void {
    const nodeName = this.nodeOfPod.get(key);
    const info = nodeName === undefined ? undefined : this.byName.get(nodeName);
    const entry = info?.pods.get(key);
    if (entry === undefined) {
      for (const pods of this.podsOnUnknownNodes.values()) pods.delete(key);
      return;
    }
    info?.remove(key);
    updateGroupCount(this.groups, entry, -1);
    this.nodeOfPod.delete(key);
    if (entry.antiAffinity.length > 0) this.antiAffinityCount -= 1;
    if (info?.podsWithAffinity.size === 0) this.nodesWithAffinity.delete(info);
  }

  private orderNodes(): readonly NodeInfo[] {
    return (this.ordered ??= inZoneOrder([...this.byName.values()]));
  }

  private countImages(images: ReadonlyMap<string, number>, sign: 1 | -1): void {
    for (const name of images.keys()) {
      this.imageSpread.set(name, (this.imageSpread.get(name) ?? 0) + sign);
    }
  }
}

const softTaints = ({ spec }: Node): number =>
  spec.taints?.filter(({ effect }) => effect === 'PreferNoSchedule').length ?? 0;

const zoneOf = ({ metadata: { labels = {} } }: Node): string =>
  `${labels['topology.kubernetes.io/region'] ?? ''}:${labels['topology.kubernetes.io/zone'] ?? ''}`;

/** Orders the nodes round robin over their zones, as upstream's node tree does. */
function inZoneOrder(nodes: readonly NodeInfo[]): readonly NodeInfo[] {
  const zones = new Map<string, NodeInfo[]>();
  for (const info of nodes) {
    const zone = zoneOf(info.node);
    const members = zones.get(zone);
    if (members === undefined) zones.set(zone, [info]);
    else members.push(info);
  }
  if (zones.size <= 1) return nodes;
  const ordered: NodeInfo[] = [];
  for (let at = 0; ordered.length < nodes.length; at++) {
    for (const members of zones.values()) {
      const info = members[at];
      if (info !== undefined) ordered.push(info);
    }
  }
  return ordered;
}
