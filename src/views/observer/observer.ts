/**
 * Reads the trace and keeps the state that the page shows. It has no other input, so it cannot
 * affect the simulation, and everything it shows really happened.
 */
import type { ScreenRecord } from '../../host/terminals/screen-report.ts';
import type { ListeningReport } from '../../host/net/namespace.ts';
import type { AssumptionsReport } from '../../lib/assumptions.ts';
import { panicDetails } from '../../host/processes/panic-record.ts';
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import type { VerdictReport, Verdicts } from '../../k8s/client/verdict.ts';
import type { DecisionTable } from '../../k8s/scheduler/index.ts';
import type { HoldReport, Ms, TraceEntry } from '../../kernel/index.ts';
import type {
  ProgramExceptionReport,
  ProgramSourceReport,
} from '../../lib/formats/node-exception.ts';
import type { HoldView } from '../../lib/holds.ts';
import type { CountPeriod } from '../../lib/traffic/visitors.ts';
import { assumptionsOf } from '../../trace/assumptions.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import type { HistoryRecord } from '../../trace/records.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import { DiagramHistory } from '../diagrams/history.ts';
import { RequestTracker } from '../diagrams/request-path/tracker.ts';
import { ChangeLog } from '../pictures/change-log.ts';
import { MessageLog } from '../pictures/forms/exchange/message-log.ts';
import { ServiceCallLog } from '../pictures/forms/service/call-log.ts';
import { Tracks } from '../../trace/lanes/tracks.ts';
import { VisitorLog } from '../../trace/visitor-log.ts';
import { IncidentLog } from '../incident/incident-log.ts';
import { TrafficObserver } from '../traffic/traffic-observer.ts';
import type { CurrentContext, MachineView, PodView, ViewUpdate } from '../views.ts';
import { InFlightMessages } from './in-flight-messages.ts';
import { BrowserObserver } from './browser.ts';
import { CauseLog } from './cause-log.ts';
import { FlightReader } from './flights.ts';
import type { HollowNodeObserver } from './hollow-nodes.ts';
import type { MachineFactsByName } from './machine-view.ts';
import { MachineObserver } from './machines.ts';
import { NotSimulatedSettings } from './not-simulated.ts';
import { ObjectViews } from './object-views.ts';
import { OpenFiles } from './open-files.ts';
import { podView } from './pod-view.ts';
import { ProgramExceptions } from './program-exceptions.ts';
import { PoolCauses } from './pool-causes.ts';
import type { ProviderObserver } from './provider.ts';
import { RuntimeObserver } from './runtime.ts';
import { keyIn } from './service-slices.ts';
import { Narrator } from './narrator.ts';
import { Terminals } from './terminals.ts';
import { UserActions } from './user-actions.ts';
import { TickLog, tickOf, withProgram } from './ticks.ts';
import { type Pane, panes, type ViewChanges } from './view-changes.ts';
import type { MissingFileRecord } from '../../host/notes/missing-files.ts';
import type { MissingFile } from '../../lib/web/downloads.ts';
import { Actors, type Attribution } from './actors.ts';

/** A scheduling decision, as the scheduler traced it. */
export interface DecisionFacts {
  readonly at: Ms;
  /** Empty if no node fit. */
  readonly node: string;
  readonly table: DecisionTable;
}

type Fields = Readonly<Record<string, unknown>>;

/** The records that the observer reads. Those without a declared type are read by field name. */
type ObservedRecord =
  | HistoryRecord
  | AssumptionsReport
  | ListeningReport
  | VerdictReport
  | HoldReport
  | {
      readonly type: 'decision';
      readonly pod: string;
      readonly node?: string;
      readonly table: DecisionTable;
    }
  | ScreenRecord
  | ProgramSourceReport
  | ProgramExceptionReport
  | MissingFileRecord
  | {
      readonly type: 'terminal' | 'console-note' | 'editing' | 'panic' | 'flight' | 'visit' | 'hop';
    };

export class Observer {
  private readonly state = new ClusterState();
  /** The cluster as of the last entry; all clusters, unless this is a result of `forCluster`. */
  readonly cluster = this.state;
  /** Set in a result of `forCluster`. */
  readonly clusterName: string | undefined;
  readonly actors = new Actors(this.state);
  readonly causes = new CauseLog();
  readonly poolCauses = new PoolCauses();
  /** The scheduler's last decision about each Pod, by `keyIn`. */
  private readonly decisions = new Map<string, DecisionFacts>();
  /** The verdicts that components have reported on each object, by uid. */
  readonly verdicts = new Map<string, Verdicts>();
  /** The machines that exist. The world's definition also has the spare ones. */
  readonly machines: MachineFactsByName;
  readonly changeLog = new ChangeLog();
  readonly messageLog = new MessageLog(this.actors, this.state);
  readonly tracks = new Tracks();
  readonly history = new DiagramHistory();
  /** Created with the first packet that is traced hop by hop after the world has opened. */
  requests: RequestTracker | undefined;
  readonly serviceCalls: ServiceCallLog;
  /** Set only in a fleet. */
  readonly hollow: HollowNodeObserver | undefined;
  /** Set only in the world `cloud`. */
  readonly provider: ProviderObserver | undefined;
  /** Set once an incident has begun. */
  incident: IncidentLog | undefined;
  readonly narrator: Narrator;
  readonly definition: WorldDefinition;
  private readonly epoch: number;
  readonly runtime = new RuntimeObserver();
  private readonly machineObserver: MachineObserver;
  readonly objectViews: ObjectViews;
  readonly messages = new FlightReader(
    (ip) => this.machineObserver.endpointOf(ip),
    (sender) => this.actors.programOf(sender).pod,
  );
  private readonly inFlight = new InFlightMessages();
  private readonly ticks = new TickLog();
  readonly actions = new UserActions();
  readonly terminals = new Terminals();
  readonly exceptions = new ProgramExceptions();
  private readonly visitorLog = new VisitorLog(this.cluster);
  readonly traffic = new TrafficObserver(this.visitorLog.streams);
  /** The latest requests for missing files since the last update. */
  private missingFiles: readonly MissingFile[] = [];
  private readonly notSimulated = new NotSimulatedSettings();
  private panic: string | undefined;
  private readonly openFiles = new OpenFiles();
  /** Created on the first page visit. */
  private browser: BrowserObserver | undefined;
  private readonly scoped = new Map<string, Observer>();
  private changes: ViewChanges | undefined;

  constructor(definition: WorldDefinition, epoch: number) {
    this.definition = definition;
    this.epoch = epoch;
    this.machineObserver = new MachineObserver(definition);
    this.machines = this.machineObserver.inCluster();
    this.serviceCalls = new ServiceCallLog(this.state, definition.machines);
    this.hollow = this.machineObserver.hollow;
    this.provider = this.machineObserver.provider;
    this.objectViews = new ObjectViews(this.state, epoch + definition.openAt, (pod) =>
      this.podViewOf(pod),
    );
    this.narrator = new Narrator(
      definition.openAt,
      this.traffic,
      this.cluster,
      this.machines,
      () => this.browser?.requestHops ?? [],
      (pod) => this.decisionOf(pod)?.table,
      this.actors,
    );
  }

  /** The descriptions of the machines that exist. */
  get descriptions(): WorldDefinition['machines'] {
    return [...this.machines.values()].map(({ description }) => description);
  }

  /** The components that a person holds. */
  get holds(): readonly HoldView[] {
    return this.machineObserver.holds.inCluster(this.clusterName);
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
    const cluster = this.state.forCluster(clusterName);
    const own = { clusterName, cluster, machines: this.machineObserver.inCluster(clusterName) };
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
    this.machineObserver.setContext(context);
  }

  decisionOf(pod: Pod): DecisionFacts | undefined {
    return this.decisions.get(keyIn(this.state.clusterOf(pod), keyOf(pod)));
  }

  countRequestsIn(period: CountPeriod): void {
    if (!this.traffic.startPeriod(period)) return;
    this.narrator.visitors.restartCounts();
    this.changes?.addPart('traffic');
  }

  /** Starts an incident's log, and forgets how its setup broke the cluster. */
  beginIncident(at: Ms, solvedAt: () => Ms | undefined): void {
    this.incident = new IncidentLog(at, solvedAt, this.traffic);
    this.ticks.conceal();
    this.causes.conceal();
    this.poolCauses.conceal();
  }

  /** Processes one trace entry. */
  take(entry: TraceEntry): void {
    const fields: Fields = entry.record;
    // More than half of all entries. Statechart diagrams ask the machines instead.
    if (fields['type'] === 'transition' || fields['type'] === 'state') return;
    this.apply(entry, fields);
    this.narrator.checkWaits(entry);
  }

  private apply(entry: TraceEntry, fields: Fields): void {
    const request = this.visitorLog.take(entry);
    if (request !== undefined) this.traffic.add(request);
    if (fields['type'] === 'visitor') this.changes?.addPart('traffic');
    if (request) this.serviceCalls.addVisitor(request);
    if (request) this.messageLog.addVisitor(request);
    if (request) this.tracks.addRequest(request);
    if (request) this.incident?.addRequest(request);
    if (fields['type'] === 'visitor') this.narrator.takeVisitor(entry, request);
    if (fields['type'] === 'visitor' && fields['step'] !== 'stream') return;
    this.actors.take(entry);
    const attribution = this.actors.attributionOf(entry);
    this.narrator.take(entry);
    const cluster = this.definition.machines[entry.site]?.cluster;
    this.history.take(entry, this.cluster.forCluster(cluster));
    if (fields['type'] === 'hop' && entry.at >= this.definition.openAt)
      this.requests ??= new RequestTracker(this.cluster, this.runtime, (exchange, traced) =>
        this.serviceCalls.addExchange(exchange, traced),
      );
    this.requests?.take(entry);
    if (this.cluster.isErasedBy(entry)) this.erase(entry.at, cluster);
    const previous = this.cluster.apply(entry);
    if (entry.at >= this.definition.openAt) this.changeLog.take(entry, previous);
    if (entry.at >= this.definition.openAt) this.messageLog.take(entry, cluster);
    this.tracks.take(entry, cluster);
    this.incident?.take(entry);
    this.machineObserver.trackSetup(entry);
    this.actions.take(entry);
    const tick = tickOf(entry, this.definition.openAt, previous);
    if (tick !== undefined) this.ticks.add(withProgram(tick, attribution?.program));
    const record = fields as ObservedRecord;
    switch (record.type) {
      case 'write':
        this.terminals.note(entry, this.cluster);
        return this.write(entry.at, fields, cluster, attribution);
      case 'daemon':
        return this.machineObserver.daemon(record);
      case 'unit':
        return this.machineObserver.unit(record);
      case 'decision': {
        const { pod, node = '', table } = record;
        this.decisions.set(keyIn(cluster, pod), { at: entry.at, node, table });
        return;
      }
      case 'verdict':
        if (this.objects.has(record.uid))
          this.verdicts.set(record.uid, { ...this.verdicts.get(record.uid), ...record.verdicts });
        return;
      case 'sandbox':
      case 'container':
        if (this.runtime.take(entry.at, record)) this.objectViews.markChanged([record.uid]);
        // The kubelet removes a Pod's sandbox after the Pod's deletion.
        if (record.state === 'removed' && !this.objects.has(record.uid))
          this.runtime.forgetIfRemoved(record.uid);
        return;
      case 'assumptions':
        return this.objectViews.assumed(record.uid);
      case 'listening':
        return this.objectViews.markChanged(this.runtime.listen(record));
      case 'pull':
        this.runtime.pull(record);
        return this.objectViews.markChanged(this.machineObserver.podsOn(record.machine));
      case 'power':
        return this.objectViews.markChanged(this.machineObserver.power(record));
      case 'instance':
        return this.objectViews.markChanged(this.machineObserver.instance(entry.at, record));
      case 'disk':
        return this.machineObserver.disk(entry.at, record);
      case 'hollow-power':
        return this.hollow?.power(record);
      case 'hold':
        return this.machineObserver.hold(entry.at, record, cluster);
      case 'cable':
        return this.machineObserver.cable(record);
      case 'terminal':
        return this.terminals.print(fields, entry.at);
      case 'console-note':
        return this.terminals.note(entry);
      case 'program-source':
        return this.exceptions.addSource(record);
      case 'program-exception':
        return this.exceptions.addException(entry.at, record);
      case 'screen':
        return this.terminals.take(record);
      case 'prompt':
        this.changes?.addPart('openFiles');
        this.openFiles.prompt(fields);
        return this.terminals.prompt(record);
      case 'input':
        return this.terminals.enter(record);
      case 'editing':
        this.changes?.addPart('openFiles');
        return this.openFiles.take(fields);
      case 'not-simulated':
        this.changes?.addPart('notSimulated');
        return this.notSimulated.take(record);
      case 'missing-file':
        this.missingFiles = [...this.missingFiles.slice(-20), record.file];
        return;
      case 'panic':
        this.panic = panicDetails(entry.record);
        return;
      case 'flight':
        return this.flight(entry);
      case 'visit':
        this.changes?.addPart('browser');
        return this.visit(entry);
      case 'hop':
        this.browser?.take(entry);
    }
  }

  /** Whether changes are left over for the next update. */
  get hasMore(): boolean {
    return this.objectViews.hasChanges;
  }

  /** Whether there are too many Pods for anyone to follow single changes. */
  get isCrowded(): boolean {
    return this.cluster.of('Pod').size > 200;
  }

  /** Whether the page shows fast movement that follows the clock: a message, or an image pull. */
  get isAnimated(): boolean {
    return !this.inFlight.isEmpty || this.runtime.isPulling;
  }

  /**
   * Returns the changes since the last update; with `reset`, the whole state. If many objects
   * changed, the rest come with the following updates.
   */
  update(now: Ms, reset: boolean, maxObjects?: number): ViewUpdate {
    const { panic, missingFiles } = this;
    this.missingFiles = [];
    this.panic = undefined;
    const story = this.narrator.update(reset);
    return {
      now,
      reset,
      ...this.machineObserver.update(reset),
      ...this.objectViews.update(reset, maxObjects),
      flights: this.inFlight.update(now, reset),
      ticks: this.ticks.update(reset),
      ...(story.length === 0 ? {} : { story }),
      terminals: this.terminals.update(reset),
      ...this.openFiles.update(reset),
      ...this.notSimulated.update(reset),
      ...this.browser?.update(reset),
      ...this.traffic.update(reset),
      // A replay, such as that of someone's link, leads to no offer.
      ...(reset || missingFiles.length === 0 ? {} : { missingFiles }),
      ...(panic === undefined ? {} : { panic }),
    };
  }

  /** Lists all views in `changes` now, and each again when it changes. Updates are not affected. */
  reportChangesTo(changes: ViewChanges | undefined): void {
    this.changes = changes;
    this.narrator.onChange = () => changes?.addPart('story');
    for (const part of [...panes, 'story', 'traffic'] as const) changes?.addPart(part);
    for (const source of [this.objectViews, this.machineObserver, this.terminals])
      source.reportChangesTo(changes);
  }

  machineViewOf(name: string): MachineView | undefined {
    return this.machineObserver.viewOf(name);
  }

  paneView(pane: Pane): Pick<ViewUpdate, Pane> | undefined {
    return this[pane]?.view;
  }

  /** The newest version of an object, found by kind and key. */
  find(kind: string, key: string): ApiObject | undefined {
    for (const object of this.cluster.of(kind).values()) if (keyOf(object) === key) return object;
    return undefined;
  }

  /** Returns the Node that a machine's kubelet registered, or the hollow Node with this name. */
  nodeOn(machine: string): Node | undefined {
    return this.machineObserver.nodeOn(machine);
  }

  /** Returns the name of the machine that a Pod is bound to, or '' if it is unscheduled. */
  machineOf(pod: Pod): string {
    return this.machineObserver.machineOf(pod);
  }

  podViewOf(pod: Pod): PodView {
    const node = this.machineOf(pod);
    const view = podView(pod, {
      epoch: this.epoch,
      runtime: this.runtime.get(pod.metadata.uid),
      assumptions: assumptionsOf(this.cluster, pod),
      isNodeLost: this.machineObserver.isLost(node),
      isMachineOff: this.machines.get(node)?.isOn === false,
      isHollow: this.hollow?.has(node) === true,
      pullOf: (image) => this.runtime.pullOf(node, image),
    });
    return node === (view.node ?? '') ? view : { ...view, node };
  }

  /** Removes all objects, when etcd's data is lost without any delete request. */
  private erase(at: Ms, cluster: string | undefined): void {
    for (const object of this.state.forCluster(cluster).objects.values())
      this.write(at, { object, verb: 'delete' }, cluster);
  }

  private write(
    at: Ms,
    fields: Fields,
    cluster: string | undefined,
    attribution?: Attribution,
  ): void {
    const object = fields['object'] as ApiObject;
    const { uid } = object.metadata;
    const isGone = fields['verb'] === 'delete';
    this.causes.record(at, fields, attribution);
    if (this.provider) this.poolCauses.takeWrite(this, object, isGone);
    if (isGone) this.verdicts.delete(uid);
    if (isGone) this.causes.forgetLater(uid, this.objects);
    this.objectViews.written(object, isGone, cluster);
    this.machineObserver.objectWritten(object, isGone);
    if (object.kind === 'Node')
      this.objectViews.markChanged(
        this.machineObserver.nodeWritten(object as Node, isGone, cluster),
      );
    if (object.kind !== 'Pod') return;
    this.machineObserver.podWritten(object as Pod, isGone);
    if (!isGone) return;
    this.decisions.delete(keyIn(cluster, keyOf(object)));
    this.runtime.forget(uid);
  }

  private flight(entry: TraceEntry): void {
    const flight = this.messages.flightOf(entry);
    if (flight !== undefined) this.inFlight.add(flight);
  }

  private visit(entry: TraceEntry): void {
    this.browser ??= new BrowserObserver((sandbox) => this.podIn(sandbox));
    this.browser.take(entry);
  }

  private podIn(sandbox: string): ApiObject | undefined {
    const uid = this.runtime.podIn(sandbox);
    return uid === undefined ? undefined : this.objects.get(uid);
  }
}
