/**
 * Finds the nodes on which a DaemonSet may have work to do. Every change of a Node or of a daemon
 * Pod causes a reconcile, and in a large cluster nearly all nodes are as they should be.
 */
import { isPodActive, isPodAvailable } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { DaemonSet, Node, Pod } from '../../../api/types.gen.ts';
import { type ReconcileView, selectorMatches } from '../../client/index.ts';
import type { ChangeReader } from '../../client/store.ts';
import { controllerRefOf, isControlledBy } from '../owner.ts';
import { eligibilityOf, targetNode } from './daemon-pod.ts';
import { hashLabel } from './history.ts';

/** An index that finds a DaemonSet's Pods for one node. */
export function daemonNodeIndex(pod: Pod): readonly string[] {
  const owner = controllerRefOf(pod);
  return owner?.kind === 'DaemonSet' ? [`${owner.uid}/${targetNode(pod)}`] : [];
}

/** The part of the cluster that a reconcile must look at. */
export interface OpenNodes {
  readonly nodes: readonly Node[];
  /** The DaemonSet's Pods on these nodes, and on nodes that do not exist. */
  readonly pods: readonly Pod[];
  /** The number of other nodes that run one available Pod of the current template, as they should. */
  readonly settled: number;
}

/** Valid for one spec and template hash of a DaemonSet. */
export class NodeTracker {
  private readonly view: ReconcileView;
  private readonly set: DaemonSet;
  private readonly hash: string;
  private readonly nodeChanges: ChangeReader<Node>;
  private readonly podChanges: ChangeReader<Pod>;
  private readonly open = new Set<string>();
  private readonly settled = new Set<string>();

  constructor(view: ReconcileView, set: DaemonSet, hash: string) {
    this.view = view;
    this.set = set;
    this.hash = hash;
    this.nodeChanges = view.of('Node').follow();
    this.podChanges = view.of('Pod').follow();
  }

  update(): OpenNodes {
    const { view, set, hash, open, settled } = this;
    this.reopenChanged();
    const matches = selectorMatches(set.spec.selector);
    const isSettled = (pod: Pod) =>
      isPodActive(pod) &&
      pod.metadata.labels?.[hashLabel] === hash &&
      matches(pod.metadata.labels) &&
      isPodAvailable(pod, set.spec.minReadySeconds ?? 0, view.nowMs);
    const podKeys: string[] = [];
    for (const name of open) {
      const node = view.get('Node', name);
      const here = view.of('Pod').byIndex('daemonNode', `${set.metadata.uid}/${name}`);
      const shouldRun = node !== undefined && eligibilityOf(set, node) === 'wanted';
      settled.delete(name);
      if (here.length === (shouldRun ? 1 : 0) && here.every(isSettled)) {
        open.delete(name);
        if (shouldRun) settled.add(name);
      } else podKeys.push(...here.map(keyOf));
    }
    const pods = view.of('Pod').inOrder(podKeys);
    return { nodes: view.of('Node').inOrder(open), pods, settled: settled.size };
  }

  private reopenChanged(): void {
    const { view, set, open } = this;
    let [nodes, pods] = [this.nodeChanges(), this.podChanges()];
    if (nodes === undefined || pods === undefined) {
      [nodes, pods] = [view.of('Node').list(), view.ownedBy(set, 'Pod')];
      this.settled.clear();
    }
    for (const { metadata } of nodes) open.add(metadata.name);
    for (const pod of pods) if (isControlledBy(pod, set)) open.add(targetNode(pod));
  }
}
