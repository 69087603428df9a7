/**
 * Reads the trace and keeps the state that the page shows. It has no other input, so it cannot
 * affect the simulation, and everything it shows really happened.
 */
import { panicDetails } from '../../host/panic-record.ts';
import { podRequests } from '../../api/kinds/pod/queries.ts';
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Node, Pod, Service } from '../../api/types.gen.ts';
import type { DecisionTable } from '../../k8s/scheduler/index.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import type { HollowPowerRecord, NotSimulatedRecord } from '../../trace/records.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import { DiagramHistory } from '../diagrams/history.ts';
import { RequestTracker } from '../diagrams/request-path/tracker.ts';
import type { CurrentContext, PodView, ViewUpdate } from '../views.ts';
import { InFlightMessages } from './in-flight-messages.ts';
import { BrowserObserver } from './browser.ts';
import { cardView, isCard } from './card-view.ts';
import { CauseLog } from './cause-log.ts';
import { FlightReader } from './flights.ts';
import { HollowNodeObserver, isHollow } from './hollow-nodes.ts';
import { isMemberCluster } from './karmada-cards.ts';
import {
  type MachineFacts,
  isNodeUnknown,
  machineOfNode,
  machineView,
  shownComponents,
} from './machine-view.ts';
import { NotSimulatedSettings } from './not-simulated.ts';
import { OpenFiles } from './open-files.ts';
import { isOwner, ownerView, serviceView } from './owner-view.ts';
import { type PullFacts, type RuntimeFacts, podView } from './pod-view.ts';
import { ClusterSetupTracker } from './setup/cluster-setup.ts';
import { keyIn, ServiceSlices } from './service-slices.ts';
import { Narrator } from './narrator.ts';
import { Terminals } from './terminals.ts';
import { TickLog, tickOf } from './ticks.ts';

/** A scheduling decision, as the scheduler traced it. */
export interface DecisionFacts {
  readonly at: Ms;
  /** Empty if no node fit. */
  readonly node: string;
  readonly table: DecisionTable;
}

/**
 * The maximum number of objects in one update. The rest follow, to keep the page's frames short.
 */
const maxObjects = 300;

type Fields = Readonly<Record<string, unknown>>;
const text = (fields: Fields, name: string): string => String(fields[name] ?? '');
const number = (fields: Fields, name: string): number => Number(fields[name] ?? 0);

export class Observer {
  private readonly state = new ClusterState();
  /** The cluster as of the last entry; all clusters, unless this is a result of `forCluster`. */
  readonly cluster = this.state;
  /** Set in a result of `forCluster`. */
  readonly clusterName: string | undefined;
  readonly causes = new CauseLog();
  /** The scheduler's last decision about each Pod, by `keyIn`. */
  private readonly decisions = new Map<string, DecisionFacts>();
  readonly machines = new Map<string, MachineFacts>();
  readonly history = new DiagramHistory();
  /** Created with the first packet that is traced hop by hop after the world has opened. */
  requests: RequestTracker | undefined;
  /** Set only in a fleet. */
  readonly hollow: HollowNodeObserver | undefined;
  readonly narrator: Narrator;
  readonly definition: WorldDefinition;
  private readonly epoch: number;
  readonly runtime = new Map<string, RuntimeFacts>();
  private readonly pulls = new Map<string, PullFacts>();
  /** Nodes by machine name, and machine names by Node name. */
  private readonly nodes = new Map<string, Node>();
  private readonly machineNames = new Map<string, string>();
  private readonly setup = new ClusterSetupTracker(this.machines);
  private readonly podsByNode = new Map<string, Map<string, Pod>>();
  private readonly endpoints = new ServiceSlices();
  private readonly changedObjects = new Set<string>();
  private readonly changedMachines = new Set<string>();
  private readonly removed = new Set<string>();
  readonly messages = new FlightReader((ip) => this.endpointOf(ip));
  private readonly inFlight = new InFlightMessages();
  private readonly ticks = new TickLog();
  private readonly terminals = new Terminals();
  private readonly notSimulated = new NotSimulatedSettings();
  private panic: string | undefined;
  private readonly openFiles = new OpenFiles();
  /** Created on the first page visit. */
  private browser: BrowserObserver | undefined;
  private readonly scoped = new Map<string, Observer>();

  constructor(definition: WorldDefinition, epoch: number) {
    this.definition = definition;
    this.epoch = epoch;
    this.hollow = definition.fleet && new HollowNodeObserver();
    this.narrator = new Narrator(
      definition.openAt,
      this.cluster,
      this.machines,
      () => this.browser?.requestHops ?? [],
    );
    for (const { name } of definition.machines) this.addMachine(name);
  }

  /** Every object that etcd holds, by uid. */
  get objects(): ReadonlyMap<string, ApiObject> {
    return this.cluster.objects;
  }

  /**
   * Returns a read-only observer whose objects and machines are those of one cluster, and the
   * laptop. Without a name, returns this one.
   */
  forCluster(clusterName: string | undefined): Observer {
    if (clusterName === undefined) return this;
    const known = this.scoped.get(clusterName);
    if (known !== undefined) return known;
    const machines = [...this.machines].filter(
      ([, { description }]) => (description.cluster ?? clusterName) === clusterName,
    );
    const cluster = this.state.forCluster(clusterName);
    const own = { clusterName, cluster, machines: new Map(machines) };
    const observer = Object.assign(Object.create(this) as Observer, own);
    this.scoped.set(clusterName, observer);
    return observer;
  }

  /** Returns the cluster of an object by its uid, or of a machine by its name. */
  clusterOf(id: string): string | undefined {
    const object = this.state.objects.get(id);
    return object ? this.state.clusterOf(object) : this.machines.get(id)?.description.cluster;
  }

  /** Sets the laptop's current context. It is in a file, not in the trace. */
  setContext(context: CurrentContext | undefined): void {
    const facts = this.facts('laptop');
    if (facts.context?.name === context?.name && facts.context?.cluster === context?.cluster)
      return;
    facts.context = context;
    this.changedMachines.add('laptop');
  }

  decisionOf(pod: Pod): DecisionFacts | undefined {
    return this.decisions.get(keyIn(this.state.clusterOf(pod), keyOf(pod)));
  }

  /** Processes one trace entry. */
  take(entry: TraceEntry): void {
    const fields: Fields = entry.record;
    // More than half of all entries. Statechart diagrams ask the machines instead.
    if (fields['type'] === 'transition' || fields['type'] === 'state') return;
    this.narrator.take(entry);
    const cluster = this.definition.machines[entry.site]?.cluster;
    this.history.take(entry, this.cluster.forCluster(cluster));
    if (fields['type'] === 'hop' && entry.at >= this.definition.openAt)
      this.requests ??= new RequestTracker(this.cluster, (sandbox) => this.podIn(sandbox));
    this.requests?.take(entry);
    if (this.cluster.isErasedBy(entry)) this.erase(entry.at, cluster);
    const previous = this.cluster.apply(entry);
    for (const { description } of this.setup.take(entry))
      this.changedMachines.add(description.name);
    const tick = tickOf(entry, this.definition.openAt, previous);
    if (tick !== undefined) this.ticks.add(tick);
    switch (entry.record.type) {
      case 'write':
        return this.write(entry.at, fields, cluster);
      case 'daemon':
        return this.daemon(fields);
      case 'decision':
        this.decisions.set(keyIn(cluster, text(fields, 'pod')), {
          at: entry.at,
          node: text(fields, 'node'),
          table: fields['table'] as DecisionTable,
        });
        return;
      case 'sandbox':
      case 'container':
        return this.podRuntime(entry.at, fields);
      case 'pull':
        return this.pull(fields);
      case 'power':
        return this.power(fields);
      case 'hollow-power':
        return this.hollow?.power(fields as unknown as HollowPowerRecord);
      case 'cable':
        this.facts(text(fields, 'machine')).isCableCut = fields['isCut'] === true;
        this.changedMachines.add(text(fields, 'machine'));
        return;
      case 'terminal':
        return this.terminals.print(fields);
      case 'prompt':
        return this.terminals.prompt(fields);
      case 'editing':
        return this.openFiles.take(fields);
      case 'not-simulated':
        return this.notSimulated.take(fields as unknown as NotSimulatedRecord);
      case 'panic':
        this.panic = panicDetails(entry.record);
        return;
      case 'flight':
        return this.flight(entry);
      case 'visit':
        return this.visit(entry);
      case 'hop':
        this.browser?.take(entry);
    }
  }

  /** Whether changes are left over for the next update. */
  get hasMore(): boolean {
    return this.changedObjects.size > 0;
  }

  /** Whether there are too many Pods for anyone to follow single changes. */
  get isCrowded(): boolean {
    return this.cluster.of('Pod').size > 200;
  }

  /** Whether the page shows fast movement that follows the clock: a message, or an image pull. */
  get isAnimated(): boolean {
    return !this.inFlight.isEmpty || this.pulls.size > 0;
  }

  /**
   * Returns the changes since the last update; with `reset`, the whole state. If many objects
   * changed, the rest come with the following updates.
   */
  update(now: Ms, reset: boolean): ViewUpdate {
    if (reset) this.markAll();
    const pods = [];
    const owners = [];
    const services = [];
    const cards = [];
    for (const uid of this.changedObjects) {
      if (pods.length + owners.length + services.length + cards.length >= maxObjects) break;
      this.changedObjects.delete(uid);
      const object = this.objects.get(uid);
      if (object === undefined) continue;
      const cluster = this.state.clusterOf(object);
      const placed = <View>(view: View): View => (cluster ? { ...view, cluster } : view);
      if (object.kind === 'Pod') pods.push(placed(this.podViewOf(object as Pod)));
      else if (isOwner(object)) owners.push(placed(ownerView(object)));
      else if (object.kind === 'Service') {
        const slices = this.endpoints.of(object, cluster);
        services.push(placed(serviceView(object as Service, slices)));
      } else if (isMemberCluster(object) || (this.isNew(object) && isCard(object)))
        cards.push(placed(cardView(object)));
    }
    const story = this.narrator.update(reset);
    const update: ViewUpdate = {
      now,
      reset,
      machines: [...this.changedMachines].map((name) => this.machineViewOf(name)),
      ...this.hollow?.update(reset),
      pods,
      owners,
      services,
      ...(cards.length === 0 ? {} : { cards }),
      removed: reset ? [] : [...this.removed],
      flights: this.inFlight.update(now, reset),
      ticks: this.ticks.update(reset),
      ...(story.length === 0 ? {} : { story }),
      terminals: this.terminals.update(reset),
      ...this.openFiles.update(reset),
      ...this.notSimulated.update(reset),
      ...this.browser?.update(reset),
      ...(this.panic === undefined ? {} : { panic: this.panic }),
    };
    this.panic = undefined;
    this.changedMachines.clear();
    this.removed.clear();
    return update;
  }

  /** The newest version of an object, found by kind and key. */
  find(kind: string, key: string): ApiObject | undefined {
    for (const object of this.cluster.of(kind).values()) if (keyOf(object) === key) return object;
    return undefined;
  }

  /** Returns the Node that a machine's kubelet registered, or the hollow Node with this name. */
  nodeOn(machine: string): Node | undefined {
    return this.nodes.get(machine) ?? this.hollow?.nodeOf(machine);
  }

  /** Returns the name of the machine that a Pod is bound to, or '' if it is unscheduled. */
  machineOf({ spec }: Pod): string {
    const node = spec?.nodeName ?? '';
    return this.machineNames.get(node) ?? node;
  }

  podViewOf(pod: Pod): PodView {
    const node = this.machineOf(pod);
    const view = podView(pod, {
      epoch: this.epoch,
      runtime: this.runtime.get(pod.metadata.uid),
      // While minikube is stopped, no control plane could update its Pods' status.
      isNodeLost:
        isNodeUnknown(this.nodeOn(node)) ||
        (node === 'minikube' && this.machines.get(node)?.isOn === false),
      isHollow: this.hollow?.has(node) === true,
      pullOf: (image) => this.pulls.get(`${node} ${normalizeImage(image)}`),
    });
    return node === (view.node ?? '') ? view : { ...view, node };
  }

  /** Removes all objects, when etcd's data is lost without any delete request. */
  private erase(at: Ms, cluster: string | undefined): void {
    for (const object of this.state.forCluster(cluster).objects.values())
      this.write(at, { object, verb: 'delete' }, cluster);
  }

  /** Whether an object was created after the world opened. Older ones are system objects. */
  private isNew({ metadata }: ApiObject): boolean {
    const made = parseTime(metadata.creationTimestamp) ?? 0;
    return made - this.epoch >= this.definition.openAt;
  }

  private addMachine(name: string): void {
    const description = this.definition.machines.find((machine) => machine.name === name);
    if (description === undefined) return;
    this.machines.set(name, {
      description,
      isOn: false,
      isCableCut: false,
      components: new Map(),
      requested: {},
      system: { units: new Map(), downloads: new Map(), lastLogLines: new Map() },
    });
    this.changedMachines.add(name);
  }

  private facts(name: string): MachineFacts {
    return this.machines.get(name) as MachineFacts;
  }

  private write(at: Ms, fields: Fields, cluster: string | undefined): void {
    const object = fields['object'] as ApiObject;
    const { uid } = object.metadata;
    const isGone = fields['verb'] === 'delete';
    this.causes.record(at, fields, object);
    if (isGone) {
      this.removed.add(uid);
      this.causes.forgetLater(uid, this.objects);
      this.changedObjects.delete(uid);
    } else this.changedObjects.add(uid);
    if (object.kind === 'Pod' && isGone) this.decisions.delete(keyIn(cluster, keyOf(object)));
    if (object.kind === 'Pod') this.podWritten(object as Pod, isGone);
    else if (object.kind === 'Node') this.nodeWritten(object as Node, isGone, cluster);
    else this.endpoints.take(object, isGone, cluster, this.changedObjects);
  }

  private podWritten(pod: Pod, isGone: boolean): void {
    const { uid } = pod.metadata;
    if (isGone) this.runtime.delete(uid);
    const node = this.machineOf(pod);
    if (!this.machines.has(node)) return this.hollow?.podWritten(pod, isGone);
    const bound = this.podsByNode.get(node) ?? new Map<string, Pod>();
    this.podsByNode.set(node, bound);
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
    this.facts(node).requested = total;
    this.changedMachines.add(node);
  }

  private nodeWritten(node: Node, isGone: boolean, cluster: string | undefined): void {
    if (this.hollow !== undefined && (this.hollow.has(node.metadata.name) || isHollow(node))) {
      for (const uid of this.hollow.nodeWritten(node, isGone)) this.changedObjects.add(uid);
      return;
    }
    const name = machineOfNode(node, this.forCluster(cluster).machines)?.description.name;
    if (name === undefined) return;
    this.machineNames.set(node.metadata.name, name);
    const wasLost = isNodeUnknown(this.nodes.get(name));
    if (isGone) this.nodes.delete(name);
    else this.nodes.set(name, node);
    this.changedMachines.add(name);
    if (isNodeUnknown(this.nodes.get(name)) !== wasLost) {
      for (const uid of this.podsByNode.get(name)?.keys() ?? []) this.changedObjects.add(uid);
    }
  }

  private daemon(fields: Fields): void {
    const name = text(fields, 'name');
    const machine = this.machines.get(text(fields, 'machine'));
    if (
      machine === undefined ||
      !shownComponents.includes(name as (typeof shownComponents)[number])
    )
      return;
    const isRunning = fields['isRunning'] === true;
    const pid = isRunning ? number(fields, 'pid') : undefined;
    machine.components.set(name, { name, pid, isRunning });
    this.changedMachines.add(machine.description.name);
  }

  private flight(entry: TraceEntry): void {
    const flight = this.messages.flightOf(entry);
    if (flight !== undefined) this.inFlight.add(flight);
  }

  private podRuntime(at: Ms, fields: Fields): void {
    const uid = text(fields, 'uid');
    const facts: RuntimeFacts = this.runtime.get(uid) ?? {
      pausePid: 0,
      ip: '',
      containers: new Map(),
    };
    this.runtime.set(uid, facts);
    if (fields['type'] === 'sandbox') {
      const isReady = fields['state'] === 'ready';
      facts.pausePid = isReady ? number(fields, 'pid') : 0;
      facts.ip = isReady ? text(fields, 'ip') : '';
      facts.sandbox = text(fields, 'id');
    } else {
      const name = text(fields, 'name');
      const attempt = number(fields, 'attempt');
      const known = facts.containers.get(name);
      // Ignore the removal of an earlier attempt.
      if (known !== undefined && known.attempt > attempt) return;
      const dueAt = fields['dueAt'] === undefined ? undefined : number(fields, 'dueAt');
      const [state, isStandIn] = [text(fields, 'state'), fields['isStandIn'] === true];
      facts.containers.set(name, { state, attempt, dueAt, since: at, isStandIn });
    }
    this.changedObjects.add(uid);
  }

  private pull(fields: Fields): void {
    const machine = text(fields, 'machine');
    const key = `${machine} ${normalizeImage(text(fields, 'image'))}`;
    const isOver = fields['state'] === 'done' || fields['state'] === 'failed';
    if (isOver) this.pulls.delete(key);
    else
      this.pulls.set(key, { since: number(fields, 'startedAt'), until: number(fields, 'dueAt') });
    for (const uid of this.podsByNode.get(machine)?.keys() ?? []) this.changedObjects.add(uid);
  }

  private power(fields: Fields): void {
    const facts = this.machines.get(text(fields, 'machine'));
    if (facts === undefined) return;
    facts.isOn = fields['isOn'] === true;
    if (!facts.isOn) facts.components.clear();
    if (!facts.isOn) facts.containers &&= [];
    for (const uid of this.podsByNode.get('minikube')?.keys() ?? []) this.changedObjects.add(uid);
    this.changedMachines.add(facts.description.name);
  }

  private visit(entry: TraceEntry): void {
    this.browser ??= new BrowserObserver((sandbox) => this.podIn(sandbox), this);
    this.browser.take(entry);
  }

  private podIn(sandbox: string): ApiObject | undefined {
    for (const [uid, facts] of this.runtime) {
      if (facts.sandbox === sandbox) return this.objects.get(uid);
    }
    return undefined;
  }

  private machineViewOf(name: string) {
    return machineView(this.facts(name), this.nodes.get(name));
  }

  private endpointOf(ip: string) {
    for (const { description } of this.machines.values()) {
      if (description.ip === ip) return { machine: description.name };
    }
    for (const [node, pods] of this.podsByNode) {
      for (const [uid, pod] of pods) {
        if (pod.status?.podIP === ip && pod.spec?.hostNetwork !== true)
          return { machine: node, pod: uid };
      }
    }
    return undefined;
  }

  private markAll(): void {
    // Use creation order, whichever objects changed since the last update.
    this.changedObjects.clear();
    for (const uid of this.objects.keys()) this.changedObjects.add(uid);
    for (const name of this.machines.keys()) this.changedMachines.add(name);
  }
}

/** Normalizes an image reference, so that a Pod's image can be matched with a pull. */
export function normalizeImage(image: string): string {
  const short = image.replace(/^docker\.io\/(library\/)?/, '');
  return /:[^/]*$|@/.test(short) ? short : `${short}:latest`;
}
