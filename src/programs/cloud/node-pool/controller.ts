/**
 * The provider's controller of the node pool: it creates, drains and deletes machines.
 *
 * Simplified (Nodes): The world `cloud` has one node pool, of one machine type, with at most three
 * nodes in each zone. A replacement keeps the release of Kubernetes. The provider does not repair
 * a failed node. A machine that it creates takes one of twelve names, so names come back.
 */
import type { ControlLoop } from '../../../addons/control-loop.ts';
import {
  drainLimitMinutes,
  type NodePoolPhase,
  type PoolMachine,
  type PoolMachinePhase,
  totalSizeOf,
} from '../../../api/node-pool.ts';
import type { Node } from '../../../api/types.gen.ts';
import { EventRecorder, type Informer, type Reason, resources } from '../../../k8s/client/index.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { evictPods } from './drain.ts';
import { deleteNode, isNodeReady, nodeWrites, patchNode } from './node-lifecycle.ts';
import { isLeaving, type MachineSlot, nextChange, type PoolChange } from './plan.ts';
import { PoolObject } from './pool-object.ts';
import { ProviderClient } from './provider-client.ts';

/** The time that the provider takes to find hardware for a machine, before it boots. */
const provisioningMs = 20_000;
/** The time between taking a drained node out of the load balancers and deleting its machine. */
const deregistrationMs = 10_000;
/** How long a drained node's disks may take to detach. */
const detachLimitMs = 60_000;
/** The period of refused evictions, and of the checks of a machine whose Node is not Ready. */
const slowPeriodMs = 5_000;

const excludedLabel = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** The state of a machine, as the provider knows it. */
interface PoolMachineState extends MachineSlot {
  readonly revision: number;
  phase: PoolMachinePhase;
  sinceMs: number;
  replaces?: string | undefined;
  exists: boolean;
  /** When the provider noticed that it is powered off. */
  stoppedMs?: number | undefined;
  /** Why the machine leaves the pool. */
  because?: Reason;
  waitsFor?: string | undefined;
  nextEvictionMs?: number;
}

export class PoolController {
  private readonly client: ProviderClient;
  private readonly nodes: Informer<Node>;
  private readonly pool: PoolObject;
  private readonly nodeEvents: EventRecorder;
  private machines: PoolMachineState[];
  private unused: readonly MachineSlot[];

  constructor(loop: ControlLoop, running: readonly MachineSlot[], unused: readonly MachineSlot[]) {
    this.client = new ProviderClient(loop);
    loop.watch(resources.Node);
    this.nodes = loop.informers.of('Node');
    this.pool = new PoolObject(this.client);
    this.nodeEvents = new EventRecorder(loop.client, {
      component: 'cloud-node-lifecycle-controller',
    });
    this.unused = unused;
    this.machines = running.map((slot) => ({ ...this.newRecord(slot), exists: true }));
  }

  *run(): Coroutine<number> {
    yield* this.pool.install();
    return yield* this.client.loop.run(
      () => this.reconcile(),
      () => this.periodMs,
    );
  }

  private get now(): number {
    return this.client.process.site.clock;
  }

  /** A pool whose nodes are all Ready needs no timer. */
  private get periodMs(): number | undefined {
    if (this.machines.some((one) => !one.exists || isLeaving(one))) return 1_000;
    return this.machines.every(({ name }) => this.isReady(name)) ? undefined : slowPeriodMs;
  }

  private isReady(name: string): boolean {
    return isNodeReady(this.nodes.store.get(name));
  }

  private *reconcile(): Coroutine {
    yield* this.pool.read();
    this.plan();
    yield* this.report();
    for (const machine of this.machines) yield* this.checkPower(machine);
    // All leaving nodes are cordoned before the first eviction, so that no Pod moves twice.
    for (const node of this.nodes.store.list()) yield* this.syncNode(node);
    for (const machine of this.machines) {
      if (machine.phase === 'Creating') yield* this.create(machine);
      if (machine.phase === 'Draining') yield* this.drain(machine);
      if (machine.phase === 'Deleting') yield* this.delete(machine);
    }
    this.plan();
    yield* this.report();
  }

  private plan(): void {
    for (;;) {
      const change = nextChange({
        spec: this.pool.spec,
        machines: this.machines.map((machine) => this.statusOf(machine)),
        unused: this.unused,
        readyNodes: new Set(this.nodes.store.keys().filter((name) => this.isReady(name))),
      });
      if (change === undefined) return;
      this.apply(change);
    }
  }

  private newRecord({ name, zone }: MachineSlot): PoolMachineState {
    const { revision } = this.pool.spec;
    return { name, zone, revision, phase: 'Creating', sinceMs: this.now, exists: false };
  }

  private apply(change: PoolChange): void {
    if (change.type === 'create') {
      const { slot, replaces } = change;
      this.unused = this.unused.filter((one) => one !== slot);
      this.machines.push({ ...this.newRecord(slot), replaces });
      const purpose = replaces === undefined ? '' : ` to replace ${replaces}`;
      this.record(slot, 'CreatingMachine', `Creating ${slot.name} in ${slot.zone}${purpose}`);
      return;
    }
    const machine = this.machines.find(({ name }) => name === change.name) as PoolMachineState;
    if (change.type === 'run') {
      this.enter(machine, 'Running');
      this.record(machine, 'NodeReady', `Node ${machine.name} is Ready`);
    } else {
      this.enter(machine, 'Draining');
      machine.because = change.because;
      this.record(machine, 'DrainingNode', `Draining node ${machine.name}`);
    }
  }

  private record({ name }: MachineSlot, reason: string, message: string): void {
    const type = reason === 'DrainBlocked' || reason === 'DrainTimedOut' ? 'Warning' : 'Normal';
    this.pool.record({ type, reason, message, topic: name });
  }

  private enter(machine: PoolMachineState, phase: PoolMachinePhase): void {
    Object.assign(machine, { phase, sinceMs: this.now, replaces: undefined, waitsFor: undefined });
  }

  private *checkPower(machine: PoolMachineState): Coroutine {
    const { name, exists } = machine;
    const isOff =
      exists && !this.isReady(name) && (yield* this.client.command(name, 'status'))?.isOn === false;
    machine.stoppedMs = isOff ? (machine.stoppedMs ?? this.now) : undefined;
  }

  private *syncNode(node: Node): Coroutine {
    const { name, deletionTimestamp, labels } = node.metadata;
    const machine = this.machines.find((one) => one.name === name && one.exists);
    if (machine === undefined) {
      if (isNodeReady(node) || deletionTimestamp !== undefined) return;
      const message = `Deleting node ${name} because it does not exist in the cloud provider`;
      this.nodeEvents.record(node, { type: 'Normal', reason: 'DeletingNode', message });
      yield* this.client.write(deleteNode(name));
      return;
    }
    const writes = nodeWrites(node, this.statusOf(machine), machine.stoppedMs !== undefined);
    if (machine.because !== undefined && !node.spec?.unschedulable)
      writes.push(patchNode(name, { spec: { unschedulable: true } }, machine.because));
    if (machine.phase === 'Deleting' && labels?.[excludedLabel] === undefined) {
      const body = { metadata: { labels: { [excludedLabel]: 'true' } } };
      writes.push(patchNode(name, body, ['the machine of {} is about to be deleted', name]));
    }
    for (const write of writes) yield* this.client.write(write);
  }

  private *create(machine: PoolMachineState): Coroutine {
    if (machine.exists || this.now < machine.sinceMs + provisioningMs) return;
    machine.exists = (yield* this.client.command(machine.name, 'create')) !== undefined;
  }

  private *drain(machine: PoolMachineState): Coroutine {
    const { name } = machine;
    if (this.now < (machine.nextEvictionMs ?? 0)) return;
    const node = this.nodes.store.get(name);
    const isOverdue = this.now >= machine.sinceMs + drainLimitMinutes * 60_000;
    if (node !== undefined && !node.spec?.unschedulable && !isOverdue) return;
    const wait = node && (yield* evictPods(this.client, name, totalSizeOf(this.pool.spec) === 0));
    // The Pods of a node that is not Ready would never finish terminating.
    if (wait === undefined || !isNodeReady(node)) return this.enter(machine, 'Deleting');
    if (isOverdue) {
      const message = `Deleting ${name} with its Pods after ${drainLimitMinutes} minutes: ${wait.message}`;
      this.record(machine, 'DrainTimedOut', message);
      return this.enter(machine, 'Deleting');
    }
    if (wait.isRefused && wait.message !== machine.waitsFor)
      this.record(machine, 'DrainBlocked', `Node ${name}: ${wait.message}`);
    machine.waitsFor = wait.message;
    if (wait.isRefused) machine.nextEvictionMs = this.now + slowPeriodMs;
  }

  private *delete(machine: PoolMachineState): Coroutine {
    const { name, zone } = machine;
    const node = this.nodes.store.get(name);
    if (machine.exists) {
      const waitMs = node?.status?.volumesAttached?.length ? detachLimitMs : deregistrationMs;
      if (isNodeReady(node) && this.now < machine.sinceMs + waitMs) return;
      machine.exists = (yield* this.client.command(name, 'delete')) === undefined;
    } else if (node === undefined) {
      this.machines = this.machines.filter((one) => one !== machine);
      this.unused = [...this.unused, { name, zone }];
      this.record(machine, 'DeletedMachine', `Deleted ${name} in ${zone}`);
    } else if (node.metadata.deletionTimestamp !== undefined) {
      machine.waitsFor = `waiting for the Node's finalizers: ${node.metadata.finalizers?.join(', ')}`;
    }
    if (!machine.exists && node !== undefined && node.metadata.deletionTimestamp === undefined)
      yield* this.client.write(deleteNode(name));
  }

  private statusOf(machine: PoolMachineState): PoolMachine {
    const { name, zone, revision, phase, sinceMs, stoppedMs, replaces } = machine;
    const message = machine.waitsFor ?? this.problemOf(machine);
    const since = formatTime(sinceMs);
    return {
      name,
      zone,
      revision,
      phase,
      since,
      ...(stoppedMs !== undefined && { stoppedSince: formatTime(stoppedMs) }),
      ...(replaces && { replaces }),
      ...(message && { message }),
    };
  }

  private problemOf({ name, phase, stoppedMs }: PoolMachineState): string | undefined {
    if (this.isReady(name) || phase === 'Draining' || phase === 'Deleting') return undefined;
    if (stoppedMs !== undefined) return 'the machine is powered off';
    const hasNode = this.nodes.store.get(name) !== undefined;
    if (phase === 'Creating') return hasNode ? 'waiting for its Node to be Ready' : undefined;
    return hasNode
      ? 'its Node is not Ready'
      : 'its Node was deleted, and a kubelet registers only when it starts';
  }

  private *report(): Coroutine {
    const { spec } = this.pool;
    const machines = this.machines.map((machine) => this.statusOf(machine));
    const updated = machines.filter(({ revision }) => revision === spec.revision).length;
    const isResizing = machines.some(
      (machine) => machine.phase === 'Creating' || isLeaving(machine),
    );
    const phase: NodePoolPhase =
      updated < machines.length ? 'Replacing' : isResizing ? 'Resizing' : 'Stable';
    const ready = machines.filter(({ name }) => this.isReady(name)).length;
    yield* this.pool.report({ phase, desired: totalSizeOf(spec), ready, updated, machines });
  }
}
