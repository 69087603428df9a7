/** Tracks each existing machine: its power and daemons, its Node, and the Pods that are bound to it. */
import { podRequests } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import type { HoldReport, Ms, TraceEntry } from '../../kernel/index.ts';
import type {
  CableRecord,
  DaemonRecord,
  DiskRecord,
  InstanceRecord,
  PowerRecord,
} from '../../trace/records.ts';
import type { UnitRecord } from '../../trace/setup-records.ts';
import { isNode, type WorldDefinition } from '../../world/definition.ts';
import type { CurrentContext, FlightEndpoint, MachineView, ViewUpdate } from '../views.ts';
import { HoldObserver } from './holds.ts';
import { HollowNodeObserver, isHollow } from './hollow-nodes.ts';
import {
  type MachineFacts,
  type MachineFactsByName,
  isNodeUnknown,
  machineOfNode,
  machineView,
  providerComponents,
  shownComponents,
} from './machine-view.ts';
import { ProviderObserver } from './provider.ts';
import { ClusterSetupTracker } from './setup/cluster-setup.ts';
import { ChangedKeys, type ViewChanges } from './view-changes.ts';

const freshFacts = (description: MachineFacts['description']): MachineFacts => ({
  description,
  isOn: false,
  isCableCut: false,
  components: new Map(),
  requested: {},
  system: { units: new Map(), downloads: new Map(), lastLogLines: new Map() },
});

export class MachineObserver {
  /** Set only in a fleet. */
  readonly hollow: HollowNodeObserver | undefined;
  /** Set only in the world `cloud`. */
  readonly provider: ProviderObserver | undefined;
  readonly holds = new HoldObserver();
  private readonly described: WorldDefinition['machines'];
  /** The machines that exist, in the order of the world's definition. */
  private readonly machines = new Map<string, MachineFacts>();
  /** Nodes by machine name, and machine names by Node name. */
  private readonly nodes = new Map<string, Node>();
  private readonly machineNames = new Map<string, string>();
  /** The unfinished Pods of each machine, by uid. */
  private readonly pods = new Map<string, Map<string, Pod>>();
  private readonly setup = new ClusterSetupTracker(this.machines);
  private readonly changed = new ChangedKeys();

  constructor({ machines, fleet, openAt }: WorldDefinition) {
    this.hollow = fleet && new HollowNodeObserver();
    this.described = machines;
    for (const description of machines.filter(({ isSpare }) => !isSpare)) {
      this.machines.set(description.name, freshFacts(description));
      this.changed.add(description.name);
    }
    const managed = machines.find(({ isManaged }) => isManaged);
    this.provider =
      managed &&
      new ProviderObserver(managed.name, this.machines, { at: openAt, count: this.nodeCount });
  }

  private get nodeCount(): number {
    return [...this.machines.values()].filter(({ description }) => isNode(description)).length;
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
    if (['minikube', machine].every((name) => this.machines.get(name)?.isOn === false)) return true;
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
    // The Pods of a deleted machine are removed after it.
    if (!this.machines.has(machine) && !this.pods.has(machine))
      return this.hollow?.podWritten(pod, isGone);
    const bound = this.pods.get(machine) ?? new Map<string, Pod>();
    this.pods.set(machine, bound);
    const known = bound.get(uid);
    const counts = !isGone && !/Succeeded|Failed/.test(pod.status?.phase ?? '');
    if (counts) bound.set(uid, pod);
    else bound.delete(uid);
    // Requests are in the spec, so a status write does not change them.
    const facts = this.machines.get(machine);
    if (facts === undefined || (counts && known?.spec === pod.spec)) return;
    const total: Record<string, number> = {};
    for (const each of bound.values()) {
      const requests = podRequests(each);
      for (const name in requests) total[name] = (total[name] ?? 0) + (requests[name] ?? 0);
    }
    facts.requested = total;
    this.changed.add(machine);
  }

  /** Records a Node's write. Returns the uids of the Pods whose views it changes. */
  nodeWritten(node: Node, isGone: boolean, cluster: string | undefined): Iterable<string> {
    if (this.hollow !== undefined && (this.hollow.has(node.metadata.name) || isHollow(node)))
      return this.hollow.nodeWritten(node, isGone);
    const name =
      machineOfNode(node, this.inCluster(cluster))?.description.name ??
      this.machineNames.get(node.metadata.name);
    if (name === undefined) return [];
    this.machineNames.set(node.metadata.name, name);
    const wasLost = isNodeUnknown(this.nodes.get(name));
    if (isGone) this.nodes.delete(name);
    else this.nodes.set(name, node);
    this.changed.add(name);
    return isNodeUnknown(this.nodes.get(name)) === wasLost ? [] : this.podsOn(name);
  }

  /** Adds a machine that was created, or removes one that was deleted. Returns the uids of its Pods. */
  instance(at: Ms, { machine, exists }: InstanceRecord): Iterable<string> {
    const known = new Map(this.machines);
    this.machines.clear();
    for (const description of this.described) {
      const { name } = description;
      const facts =
        name === machine
          ? exists && { ...freshFacts(description), createdAt: at }
          : known.get(name);
      if (facts) this.machines.set(name, facts);
    }
    this.changed.add(machine);
    this.provider?.countNodes(at, this.nodeCount);
    if (this.provider) this.changed.add(this.provider.machine);
    return this.podsOn(machine);
  }

  disk(at: Ms, record: DiskRecord): void {
    this.provider?.takeDisk(at, record);
    if (this.provider) this.changed.add(this.provider.machine);
  }

  objectWritten(object: ApiObject, isGone: boolean): void {
    if (this.provider?.takeWrite(object, isGone))
      for (const name of this.machines.keys()) this.changed.add(name);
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

  hold(at: Ms, report: HoldReport, cluster: string | undefined): void {
    this.holds.take(at, report, cluster);
    for (const name of [report.machine, 'laptop'])
      if (this.machines.has(name)) this.changed.add(name);
  }

  cable({ machine, isCut }: CableRecord): void {
    const facts = this.machines.get(machine);
    if (facts === undefined) return;
    facts.isCableCut = isCut;
    this.changed.add(machine);
  }

  daemon({ machine, name, pid, isRunning }: DaemonRecord): void {
    const facts = this.machines.get(machine);
    if (facts === undefined || !shownComponents.some((shown) => shown === name)) return;
    // The provider's machine has kube-proxy only so that the simulation reaches ClusterIPs.
    if (facts.description.isManaged && name === 'kube-proxy') return;
    facts.components.set(name, { name, pid: isRunning ? pid : undefined, isRunning });
    this.changed.add(machine);
  }

  /** The provider's own programs are plain services, which trace no `daemon` records. */
  unit({ machine, unit: name, state }: UnitRecord): void {
    const facts = machine === this.provider?.machine ? this.machines.get(machine) : undefined;
    if (facts === undefined || !providerComponents.includes(name)) return;
    facts.components.set(name, { name, pid: undefined, isRunning: state === 'active' });
    this.changed.add(machine);
  }

  /** Returns the machines that changed since the last update; with `reset`, all of them. */
  update(reset: boolean): Pick<ViewUpdate, 'machines' | 'removedMachines' | 'hollowNodes'> {
    const names = [...(reset ? this.machines.keys() : this.changed)];
    const removedMachines = names.filter((name) => !this.machines.has(name));
    this.changed.clear();
    return {
      machines: names.flatMap((name) => this.viewOf(name) ?? []),
      ...(removedMachines.length > 0 && { removedMachines }),
      ...this.hollow?.update(reset),
    };
  }

  /** Returns undefined if the machine does not exist. */
  viewOf(name: string): MachineView | undefined {
    const facts = this.machines.get(name);
    return facts && this.holds.addTo(machineView(facts, this.nodes.get(name), this.provider));
  }

  reportChangesTo(changes: ViewChanges | undefined): void {
    this.changed.listen(this.machines.keys(), changes && ((name) => changes.add('machines', name)));
    this.hollow?.reportChangesTo(changes);
  }

  private facts(name: string): MachineFacts {
    return this.machines.get(name) as MachineFacts;
  }
}
