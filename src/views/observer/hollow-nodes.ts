/** Tracks the hollow nodes of a fleet, which are Node objects without a machine. */
import type { Node, Pod } from '../../api/types.gen.ts';
import { hollowNodeKey, zoneLabel } from '../../host/fleet/fleet.ts';
import type { HollowPowerRecord } from '../../trace/records.ts';
import type { HollowNodeView, ViewUpdate } from '../views.ts';
import { isNodeUnknown, nodeStatus } from './machine-view.ts';
import { ChangedKeys, type ViewChanges } from './view-changes.ts';

export const isHollow = ({ metadata }: Node): boolean =>
  metadata.annotations?.[hollowNodeKey] === 'true';

interface HollowNodeFacts {
  /** Undefined after the Node was deleted. */
  node: Node | undefined;
  zone: string;
  /** The uids of the Pods that are bound to it. */
  readonly pods: Set<string>;
}

export class HollowNodeObserver {
  private readonly known = new Map<string, HollowNodeFacts>();
  private readonly poweredOff = new Set<string>();
  private readonly changed = new ChangedKeys();

  has(name: string): boolean {
    return this.known.has(name);
  }

  nodeOf(name: string): Node | undefined {
    return this.known.get(name)?.node;
  }

  isOn(name: string): boolean {
    return !this.poweredOff.has(name);
  }

  /** Records a hollow Node's write. Returns the uids of the Pods whose views it changes. */
  nodeWritten(node: Node, isGone: boolean): Iterable<string> {
    const { name, labels } = node.metadata;
    const facts = this.known.get(name) ?? { node, zone: '', pods: new Set() };
    const wasLost = isNodeUnknown(facts.node);
    facts.node = isGone ? undefined : node;
    facts.zone = labels?.[zoneLabel] ?? facts.zone;
    this.known.set(name, facts);
    this.changed.add(name);
    return isNodeUnknown(facts.node) === wasLost ? [] : facts.pods;
  }

  podWritten({ metadata, spec }: Pod, isGone: boolean): void {
    const pods = this.known.get(spec?.nodeName ?? '')?.pods;
    if (isGone) pods?.delete(metadata.uid);
    else pods?.add(metadata.uid);
  }

  power({ nodes, isOn }: HollowPowerRecord): void {
    for (const name of nodes) {
      if (isOn) this.poweredOff.delete(name);
      else this.poweredOff.add(name);
      this.changed.add(name);
    }
  }

  /** Returns the nodes that changed since the last update; with `reset`, all of them. */
  update(reset: boolean): Pick<ViewUpdate, 'hollowNodes'> {
    const names = reset ? this.known.keys() : this.changed;
    const hollowNodes = [...names].flatMap((name) => this.viewOf(name) ?? []);
    this.changed.clear();
    return hollowNodes.length === 0 ? {} : { hollowNodes };
  }

  reportChangesTo(changes: ViewChanges | undefined): void {
    this.changed.listen(this.known.keys(), changes && ((name) => changes.add('hollowNodes', name)));
  }

  viewOf(name: string): HollowNodeView | undefined {
    const facts = this.known.get(name);
    if (facts === undefined) return undefined;
    const { node, zone } = facts;
    return { name, zone, isOn: this.isOn(name), ...(node && { nodeStatus: nodeStatus(node) }) };
  }
}
