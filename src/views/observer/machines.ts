/** Tracks each machine: its power and daemons, its Node, and the Pods that are bound to it. */
import { podRequests } from '../../api/kinds/pod/queries.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { CableRecord, DaemonRecord, PowerRecord } from '../../trace/records.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import type { CurrentContext, FlightEndpoint, MachineView, ViewUpdate } from '../views.ts';
import { HollowNodeObserver, isHollow } from './hollow-nodes.ts';
import {
  type MachineFacts,
  type MachineFactsByName,
  isNodeUnknown,
  machineOfNode,
  machineView,
  shownComponents,
} from './machine-view.ts';
import { ClusterSetupTracker } from './setup/cluster-setup.ts';
import { ChangedKeys, type ViewChanges } from './view-changes.ts';

export class MachineObserver {
  /** Set only in a fleet. */
  readonly hollow: HollowNodeObserver | undefined;
  private readonly machines = new Map<string, MachineFacts>();
  /** Nodes by machine name, and machine names by Node name. */
  private readonly nodes = new Map<string, Node>();
  private readonly machineNames = new Map<string, string>();
  /** The unfinished Pods of each machine, by uid. */
  private readonly pods = new Map<string, Map<string, Pod>>();
  private readonly setup = new ClusterSetupTracker(this.machines);
  private readonly changed = new ChangedKeys();

  constructor({ machines, fleet }: WorldDefinition) {
    this.hollow = fleet && new HollowNodeObserver();
    for (const description of machines) {
      this.machines.set(description.name, {
        description,
        isOn: false,
        isCableCut: false,
        components: new Map(),
        requested: {},
        system: { units: new Map(), downloads: new Map(), lastLogLines: new Map() },
      });
      this.changed.add(description.name);
    }
  }

  /** Returns the machines of one cluster, and the laptop. Without a name, returns all. */
  inCluster(name?: string): MachineFactsByName {
    if (name === undefined) return this.machines;
    return new Map(
      [...this.machines].filter(([, { description }]) => (description.cluster ?? name) === name),
    );
  }

  nodeOn(machine: string): Node | undefined {
    return this.nodes.get(machine) ?? this.hollow?.nodeOf(machine);
  }

  machineOf({ spec }: Pod): string {
    const node = spec?.nodeName ?? '';
    return this.machineNames.get(node) ?? node;
  }

  /** Returns the uids of a machine's unfinished Pods. */
  podsOn(machine: string): Iterable<string> {
    return this.pods.get(machine)?.keys() ?? [];
  }

  /** Whether the state of a machine's Pods is unknown. */
  isLost(machine: string): boolean {
    // While minikube is stopped, no control plane could update its Pods' status.
    if (machine === 'minikube' && this.machines.get(machine)?.isOn === false) return true;
    return isNodeUnknown(this.nodeOn(machine));
  }

  /** Returns the machine or the Pod that has an IP address. */
  endpointOf(ip: string): FlightEndpoint | undefined {
    for (const { description } of this.machines.values()) {
      if (description.ip === ip) return { machine: description.name };
    }
    for (const [machine, pods] of this.pods) {
      for (const [uid, pod] of pods) {
        if (pod.status?.podIP === ip && pod.spec?.hostNetwork !== true)
          return { machine, pod: uid };
      }
    }
    return undefined;
  }

  setContext(context: CurrentContext | undefined): void {
    const facts = this.facts('laptop');
    if (facts.context?.name === context?.name && facts.context?.cluster === context?.cluster)
      return;
    facts.context = context;
    this.changed.add('laptop');
  }

  trackSetup(entry: TraceEntry): void {
    for (const { description } of this.setup.take(entry)) this.changed.add(description.name);
  }

  podWritten(pod: Pod, isGone: boolean): void {
    const { uid } = pod.metadata;
    const machine = this.machineOf(pod);
    if (!this.machines.has(machine)) return this.hollow?.podWritten(pod, isGone);
    const bound = this.pods.get(machine) ?? new Map<string, Pod>();
    this.pods.set(machine, bound);
    const known = bound.get(uid);
    const counts = !isGone && !/Succeeded|Failed/.test(pod.status?.phase ?? '');
    if (counts) bound.set(uid, pod);
    else bound.delete(uid);
    // Requests are in the spec, so a status write does not change them.
    if (counts && known?.spec === pod.spec) return;
    const total: Record<string, number> = {};
    for (const each of bound.values()) {
      const requests = podRequests(each);
      for (const name in requests) total[name] = (total[name] ?? 0) + (requests[name] ?? 0);
    }
    this.facts(machine).requested = total;
    this.changed.add(machine);
  }

  /** Records a Node's write. Returns the uids of the Pods whose views it changes. */
  nodeWritten(node: Node, isGone: boolean, cluster: string | undefined): Iterable<string> {
    if (this.hollow !== undefined && (this.hollow.has(node.metadata.name) || isHollow(node)))
      return this.hollow.nodeWritten(node, isGone);
    const name = machineOfNode(node, this.inCluster(cluster))?.description.name;
    if (name === undefined) return [];
    this.machineNames.set(node.metadata.name, name);
    const wasLost = isNodeUnknown(this.nodes.get(name));
    if (isGone) this.nodes.delete(name);
    else this.nodes.set(name, node);
    this.changed.add(name);
    return isNodeUnknown(this.nodes.get(name)) === wasLost ? [] : this.podsOn(name);
  }

  /** Records a change of power. Returns the uids of the Pods whose views it may change. */
  power({ machine, isOn }: PowerRecord): Iterable<string> {
    const facts = this.machines.get(machine);
    if (facts === undefined) return [];
    facts.isOn = isOn;
    if (!isOn) {
      facts.components.clear();
      facts.containers &&= [];
    }
    this.changed.add(machine);
    return this.podsOn(machine);
  }

  cable({ machine, isCut }: CableRecord): void {
    this.facts(machine).isCableCut = isCut;
    this.changed.add(machine);
  }

  daemon({ machine, name, pid, isRunning }: DaemonRecord): void {
    const facts = this.machines.get(machine);
    if (facts === undefined || !shownComponents.some((shown) => shown === name)) return;
    facts.components.set(name, { name, pid: isRunning ? pid : undefined, isRunning });
    this.changed.add(machine);
  }

  /** Returns the machines that changed since the last update; with `reset`, all of them. */
  update(reset: boolean): Pick<ViewUpdate, 'machines' | 'hollowNodes'> {
    const names = reset ? this.machines.keys() : this.changed;
    const machines = [...names].map((name) => this.viewOf(name));
    this.changed.clear();
    return { machines, ...this.hollow?.update(reset) };
  }

  viewOf(name: string): MachineView {
    return machineView(this.facts(name), this.nodes.get(name));
  }

  reportChangesTo(changes: ViewChanges | undefined): void {
    this.changed.listen(this.machines.keys(), changes && ((name) => changes.add('machines', name)));
    this.hollow?.reportChangesTo(changes);
  }

  private facts(name: string): MachineFacts {
    return this.machines.get(name) as MachineFacts;
  }
}
