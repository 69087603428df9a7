/**
 * The node lifecycle controller: checks every 5 s for node heartbeats (Lease or status). A node
 * without one for the grace period is marked Unknown and tainted, and its Pods are marked not
 * ready. Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go (monitorNodeHealth).
 */
import { podCondition } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Lease, Node, NodeCondition, Pod } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  type ApiClient,
  type ControllerContext,
  EventRecorder,
  ControllerRunner,
  type InformerFactory,
  performWrites,
  type ApiWrite,
  type Reason,
} from '../../client/index.ts';
import type { StartController, ControllerManagerOptions } from '../options.ts';
import { nodeEvents } from './events.ts';
import {
  nodeTaintController,
  notReadyTaint,
  readyCondition,
  swapNoExecute,
  unreachableTaint,
  writeTaints,
} from './taints.ts';
import { ZoneEvictionLimiter } from './zones.ts';

const startupGraceMs = 60_000;
const watchedConditions = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

/** A node's last heartbeat, and when the controller saw it. It does not trust other clocks. */
interface NodeHealth {
  heartbeat: string | undefined;
  renewTime: string | undefined;
  probedAt: number;
}

export const nodeLifecycle: StartController = (context, options) => {
  new ControllerRunner(context, nodeTaintController, 'node-lifecycle-controller').start();
  new NodeLifecycle(context, options).start();
};

class NodeLifecycle {
  private readonly client: ApiClient;
  private readonly informers: InformerFactory;
  private readonly options: ControllerManagerOptions;
  private readonly recorder: EventRecorder;
  private readonly address: number;
  private readonly health = new Map<string, NodeHealth>();
  /** Nodes that were Ready until their heartbeats stopped. */
  private readonly lost = new Set<string>();
  private readonly known = new Map<string, Node>();
  private readonly toTaint = new Set<string>();
  private readonly zones = new ZoneEvictionLimiter();

  constructor({ client, informers }: ControllerContext, options: ControllerManagerOptions) {
    this.client = client;
    this.informers = informers;
    this.options = options;
    this.recorder = new EventRecorder(client, { component: 'node-controller' });
    const { process } = client;
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  start(): void {
    for (const kind of ['Node', 'Lease', 'Pod'] as const) this.informers.of(kind);
    this.scheduleNextRound();
  }

  /** Called by the kernel only: checks the health of all nodes. */
  receive(): void {
    this.scheduleNextRound();
    const isReady = ['Node', 'Lease', 'Pod'].every(
      (kind) => this.informers.of(kind as 'Node').hasSynced,
    );
    if (!isReady) return;
    const nodes = this.informers.of('Node').store.list();
    this.register(nodes);
    this.zones.update(nodes);
    // If all zones are down, the controller is probably the one cut off, so taint no more nodes.
    if (this.zones.isAllDown) this.toTaint.clear();
    for (const node of nodes) this.monitorNodeHealth(node);
    for (const name of [...this.toTaint]) this.addNoExecuteTaint(name);
  }

  private get now(): number {
    return this.client.process.site.now;
  }

  private scheduleNextRound(): void {
    this.client.process.site.after(this.options.nodeMonitorPeriodMs, this.address, {});
  }

  private register(nodes: readonly Node[]): void {
    const names = new Set<string>();
    for (const node of nodes) {
      const { name } = node.metadata;
      names.add(name);
      if (!this.known.has(name)) this.recordNodeEvent(node, nodeEvents.registered(name));
      this.known.set(name, node);
    }
    for (const [name, node] of [...this.known]) {
      if (names.has(name)) continue;
      this.recordNodeEvent(node, nodeEvents.removing(name));
      this.known.delete(name);
      this.health.delete(name);
      this.lost.delete(name);
      this.toTaint.delete(name);
    }
  }

  private monitorNodeHealth(node: Node): void {
    const observed = readyCondition(node);
    const silentMs = this.now - this.updateHealth(node).probedAt;
    const graceMs = observed === undefined ? startupGraceMs : this.options.nodeMonitorGracePeriodMs;
    const isSilent = silentMs > graceMs;
    if (isSilent && observed?.status !== 'Unknown') this.declareUnknown(node);
    this.processTaintBaseEviction(node, isSilent ? 'Unknown' : observed?.status);
    const wasReady = observed?.status === 'True';
    const isReady = wasReady && !isSilent;
    if (wasReady && !isReady) this.recordNodeEvent(node, nodeEvents.notReady(node.metadata.name));
    if (wasReady && !isReady) this.lost.add(node.metadata.name);
    else if (wasReady) this.lost.delete(node.metadata.name);
    // A kubelet that reports its node as not ready updates its Pods itself.
    if (this.lost.has(node.metadata.name)) this.markPodsNotReady(node, wasReady);
  }

  private updateHealth(node: Node): NodeHealth {
    const { name } = node.metadata;
    const lease: Lease | undefined = this.informers
      .of('Lease')
      .store.get(`kube-node-lease/${name}`);
    const heartbeat = readyCondition(node)?.lastHeartbeatTime;
    const renewTime = lease?.spec?.renewTime;
    let health = this.health.get(name);
    if (health === undefined) {
      this.health.set(name, (health = { heartbeat, renewTime, probedAt: this.now }));
    } else if (health.heartbeat !== heartbeat || health.renewTime !== renewTime) {
      const isAlive = readyCondition(node)?.status !== 'Unknown' || health.renewTime !== renewTime;
      health.heartbeat = heartbeat;
      health.renewTime = renewTime;
      if (isAlive) health.probedAt = this.now;
    }
    return health;
  }

  private declareUnknown(node: Node): void {
    const time = formatTime(this.client.process.site.clock);
    const unknown = watchedConditions.map((type) => this.unknown(node, type, time));
    const before = node.status?.conditions ?? [];
    const isOf = (type: string) => (condition: NodeCondition) => condition.type === type;
    // Keep the order of the existing conditions, and append new ones.
    const conditions = [
      ...before.map((condition) => unknown.find(isOf(condition.type)) ?? condition),
      ...unknown.filter(({ type }) => !before.some(isOf(type))),
    ];
    this.write({
      verb: 'update',
      kind: 'Node',
      key: keyOf(node),
      subresource: 'status',
      body: { ...node, status: { ...node.status, conditions } },
      because: [
        'no sign of life from {} for {} s',
        node.metadata.name,
        this.options.nodeMonitorGracePeriodMs / 1000,
      ],
    });
  }

  private unknown(node: Node, type: string, time: string): NodeCondition {
    const current = node.status?.conditions?.find((condition) => condition.type === type);
    if (current === undefined) {
      return {
        type,
        status: 'Unknown',
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
        lastHeartbeatTime: node.metadata.creationTimestamp,
        lastTransitionTime: time,
      };
    }
    if (current.status === 'Unknown') return current;
    return {
      ...current,
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
      message: 'Kubelet stopped posting node status.',
      lastTransitionTime: time,
    };
  }

  /**
   * Queues an unready node for its zone's rate-limited tainting. A ready node loses its taints at
   * once.
   */
  private processTaintBaseEviction(node: Node, status: string | undefined): void {
    const { name } = node.metadata;
    const has = (key: string) =>
      node.spec.taints?.some((taint) => taint.key === key && taint.effect === 'NoExecute') ?? false;
    if (status === 'True') {
      this.toTaint.delete(name);
      this.swapTaints(
        node,
        undefined,
        [notReadyTaint, unreachableTaint],
        ['{} is ready again', name],
      );
      return;
    }
    const [wanted, other] =
      status === 'False' ? [notReadyTaint, unreachableTaint] : [unreachableTaint, notReadyTaint];
    if (has(other)) this.swapTaints(node, wanted, [other], ['{} is now {}', name, wanted]);
    else if (!has(wanted)) this.toTaint.add(name);
  }

  private addNoExecuteTaint(name: string): void {
    const node = this.informers.of('Node').store.get(name);
    const status = node === undefined ? undefined : readyCondition(node)?.status;
    // A status set in this round must reach the cache first, so the taint comes 5 s later, as
    // upstream.
    if (node === undefined || (status !== 'False' && status !== 'Unknown')) return;
    if (!this.zones.tryTaint(node, this.now)) return;
    this.toTaint.delete(name);
    const [add, remove] =
      status === 'False' ? [notReadyTaint, unreachableTaint] : [unreachableTaint, notReadyTaint];
    this.swapTaints(
      node,
      add,
      [remove],
      ['{} is {}: Pods that do not tolerate it must go', name, add],
    );
  }

  private swapTaints(
    node: Node,
    add: string | undefined,
    remove: readonly string[],
    because: Reason,
  ): void {
    const taints = swapNoExecute(node, add, remove, this.client.process.site.clock);
    if (taints !== undefined) this.write(writeTaints(node, taints, because));
  }

  /** Marks the Pods of an unreachable node as not ready, so that Services stop using them. */
  private markPodsNotReady(node: Node, isFirstTime: boolean): void {
    for (const pod of this.informers.of('Pod').store.byIndex('onNode', node.metadata.name)) {
      const ready = podCondition(pod, 'Ready');
      if (ready?.status !== 'True') continue;
      this.write(markNotReady(pod, formatTime(this.client.process.site.clock)));
      if (isFirstTime) this.recorder.record(pod, nodeEvents.podOnNotReady());
    }
  }

  private recordNodeEvent(node: Node, draft: Parameters<EventRecorder['record']>[1]): void {
    // Upstream's node Events refer to the name and UID, without a resourceVersion.
    const { name, uid } = node.metadata;
    this.recorder.recordAbout({ kind: 'Node', name, uid }, draft);
  }

  private write(write: ApiWrite): void {
    // A failed write is retried in the next round.
    performWrites(
      this.client,
      [write],
      { wrote: () => undefined, failed: () => undefined },
      () => undefined,
    );
  }
}

/** An update, as upstream's UpdateStatus is: the controller's role allows no patch. */
const markNotReady = (pod: Pod, time: string): ApiWrite => ({
  verb: 'update',
  kind: 'Pod',
  key: keyOf(pod),
  subresource: 'status',
  body: {
    ...pod,
    status: {
      ...pod.status,
      conditions: (pod.status?.conditions ?? []).map((condition) =>
        condition.type === 'Ready'
          ? { ...condition, status: 'False', lastTransitionTime: time }
          : condition,
      ),
    },
  },
  because: ['{} is not ready, and so its Pods are not', pod.spec.nodeName as string],
});
