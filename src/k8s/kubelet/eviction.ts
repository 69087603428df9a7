/**
 * The eviction manager: evicts Pods when the node runs low on memory or disk, or when a Pod exceeds
 * its own storage limit. Upstream checks every ten seconds for ever. This one has the same period,
 * but runs only while there is something to check; a change of usage starts it. Upstream:
 * pkg/kubelet/eviction/eviction_manager.go.
 *
 * Simplified (Nodes): A node never runs out of inodes or process IDs, and has one file system for
 * `nodefs` and `imagefs`. Logs do not count as ephemeral storage. The kubelet reports a new
 * pressure condition at once, not with its next status update.
 */
import { qosOf } from '../../api/kinds/pod/qos.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Files } from '../../host/index.ts';
import { allocatedBytes } from '../../host/large-files.ts';
import { diskUsageOf, memoryOf } from '../../host/runtime/index.ts';
import { tolerates } from '../client/placement.ts';
import { type EvictionThreshold, timing } from './config.ts';
import { events } from './events.ts';
import {
  describeOffenders,
  hasStorageLimit,
  inPages,
  podUsage,
  rankForEviction,
  type StarvedResource,
  storageLimitProblem,
} from './eviction-ranking.ts';
import { type ImageGcContext, ImageGcManager } from './image-gc.ts';
import { capacityOf, formatBytes, thresholdBytes } from './node-resources.ts';
import type { Eviction, PodWorker } from './pod-worker.ts';

interface EvictionContext extends ImageGcContext {
  readonly workers: ReadonlyMap<string, PodWorker>;
  /** Called when a pressure condition has changed. */
  onPressureChanged(): void;
}

/** A threshold that is met, with the amounts in bytes. */
interface Shortage {
  readonly threshold: EvictionThreshold;
  readonly resource: StarvedResource;
  readonly limit: number;
  readonly available: number;
}

const conditionOf = { memory: 'MemoryPressure', 'ephemeral-storage': 'DiskPressure' } as const;

/** Smaller files do not start a check. */
const noticedBytes = 2 ** 20;
/** The longest wait for an evicted Pod to stop, before the next one is evicted. */
const podCleanupTimeoutMs = 30_000;
/** The priority of system-cluster-critical. */
const criticalPriority = 2_000_000_000;

const isCritical = (pod: Pod): boolean => (pod.spec.priority ?? 0) >= criticalPriority;

export class EvictionManager {
  /** The node conditions that are true. */
  conditions: readonly string[] = [];
  private readonly kubelet: EvictionContext;
  private readonly imageGc: ImageGcManager;
  private timer: number | undefined;
  private readonly watched = new WeakSet<Files>();
  /** When each threshold that is met was first observed. */
  private firstObservedAt = new Map<EvictionThreshold, number>();
  /** The thresholds that are met beyond their grace period. */
  private reclaiming: readonly EvictionThreshold[] = [];
  private readonly lastObservedAt = new Map<string, number>();
  /** The Pod that was evicted for pressure and has not stopped yet. */
  private victim: PodWorker | undefined;

  constructor(kubelet: EvictionContext) {
    this.kubelet = kubelet;
    this.imageGc = new ImageGcManager(kubelet);
  }

  /** Watches the usage of memory and disk for as long as the kubelet runs. */
  start(podFiles: Files): void {
    const { machine, runtime, process } = this.kubelet;
    process.onExit(runtime.onMemoryChange(() => this.check()));
    this.watchFiles(machine.files);
    this.watchFiles(podFiles);
    this.check();
  }

  /** Schedules a synchronization if a threshold is met. Call it when containers have changed. */
  check(): void {
    const { machine, runtime, process } = this.kubelet;
    for (const { files, sandbox } of runtime.containers.values()) {
      this.watchFiles(files);
      this.watchFiles(sandbox.sharedMemory);
    }
    const diskBytes = diskUsageOf(machine);
    this.imageGc.observe(diskBytes);
    if (this.timer !== undefined || this.shortages(diskBytes).length === 0) return;
    const period = timing.evictionMonitoringPeriod;
    this.schedule(period - ((machine.site.now - process.startedAt) % period));
  }

  /** Schedules a synchronization if the Pod has a storage limit. */
  watch(pod: Pod): void {
    if (hasStorageLimit(pod)) this.schedule(timing.evictionMonitoringPeriod);
  }

  /** Returns why a new Pod is rejected under pressure. */
  admit(pod: Pod): Eviction | undefined {
    const { conditions } = this;
    if (conditions.length === 0 || isCritical(pod)) return undefined;
    const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };
    const bearsMemoryPressure =
      qosOf(pod) !== 'BestEffort' || pod.spec.tolerations?.some((one) => tolerates(one, taint));
    if (!conditions.includes('DiskPressure') && bearsMemoryPressure) return undefined;
    return { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
  }

  /** Continues with the next eviction, if one is needed, once the last evicted Pod has stopped. */
  onPodFinished(worker: PodWorker): void {
    if (worker !== this.victim) return;
    this.kubelet.timers.cancel(this.timer);
    this.timer = undefined;
    this.schedule(1_000);
  }

  private watchFiles(files: Files): void {
    const { process, machine } = this.kubelet;
    if (this.watched.has(files)) return;
    this.watched.add(files);
    const stop = files.watch((path) => {
      if (!process.isRunning) return void stop();
      const entry = this.timer === undefined ? files.entry(path) : undefined;
      if (entry?.type === 'file' && allocatedBytes(entry.text) >= noticedBytes) this.check();
    });
    if (files === machine.files) process.onExit(stop);
  }

  private schedule(ms: number): void {
    this.timer ??= this.kubelet.timers.after(ms, 'eviction manager', () => this.synchronize());
  }

  /** Returns the thresholds that are met, those for memory first. */
  private shortages(diskBytes = diskUsageOf(this.kubelet.machine)): Shortage[] {
    const { machine, config } = this.kubelet;
    const capacity = capacityOf(machine);
    const memory = memoryOf(machine);
    // Pods may not use the reserved memory either: upstream's signal allocatableMemory.available.
    const forPods = capacity.memory - (config.reserved['memory'] ?? 0) - memory.pods;
    const shortages: Shortage[] = [];
    for (const threshold of config.evictionThresholds) {
      const { signal, amount, minReclaim } = threshold;
      const isMemory = signal === 'memory.available';
      if (!isMemory && signal !== 'nodefs.available' && signal !== 'imagefs.available') continue;
      const resource = isMemory ? 'memory' : 'ephemeral-storage';
      const whole = capacity[resource];
      const available = isMemory ? Math.min(memory.available, forPods) : whole - diskBytes;
      const limit = thresholdBytes(amount, whole);
      const isReclaiming = minReclaim !== undefined && this.reclaiming.includes(threshold);
      if (available < limit + (isReclaiming ? thresholdBytes(minReclaim, whole) : 0))
        shortages.push({ threshold, resource, limit, available: Math.max(0, available) });
    }
    return shortages.toSorted(
      (a, b) => Number(b.resource === 'memory') - Number(a.resource === 'memory'),
    );
  }

  private synchronize(): void {
    const { machine, workers, runtime } = this.kubelet;
    const { now } = machine.site;
    this.timer = undefined;
    this.victim = undefined;
    const diskBytes = diskUsageOf(machine);
    this.imageGc.observe(diskBytes);
    const shortages = this.shortages(diskBytes);
    this.firstObservedAt = new Map(
      shortages.map(({ threshold }) => [threshold, this.firstObservedAt.get(threshold) ?? now]),
    );
    const due = shortages.filter(
      ({ threshold }) =>
        now - (this.firstObservedAt.get(threshold) ?? now) >= (threshold.gracePeriodMs ?? 0),
    );
    this.reclaiming = due.map(({ threshold }) => threshold);
    const active = [...workers.values()].filter(({ isTerminating }) => !isTerminating);
    let hasEvicted = false;
    for (const worker of active) {
      if (!hasStorageLimit(worker.pod)) continue;
      const message = storageLimitProblem(runtime, worker);
      if (message !== undefined && this.evict(worker, message, 1)) hasEvicted = true;
    }
    this.updateConditions(shortages);
    if (!hasEvicted && due[0] !== undefined) this.reclaim(due[0], active);
    if (this.victim !== undefined) this.schedule(podCleanupTimeoutMs);
    else if (this.conditions.length > 0) this.schedule(timing.evictionMonitoringPeriod);
    for (const worker of active) if (!worker.isTerminating) this.watch(worker.pod);
  }

  /** A condition stays true for the transition period after its threshold was last met. */
  private updateConditions(shortages: readonly Shortage[]): void {
    const { kubelet, lastObservedAt } = this;
    const { now } = kubelet.machine.site;
    for (const { resource } of shortages) lastObservedAt.set(conditionOf[resource], now);
    const conditions = Object.values(conditionOf).filter(
      (type) => now - (lastObservedAt.get(type) ?? -Infinity) < kubelet.config.pressureTransitionMs,
    );
    if (conditions.join() === this.conditions.join()) return;
    this.conditions = conditions;
    kubelet.onPressureChanged();
  }

  /** Deletes unused images if that helps. Otherwise evicts one Pod. */
  private reclaim(shortage: Shortage, active: readonly PodWorker[]): void {
    const { kubelet } = this;
    const { runtime, config } = kubelet;
    const { resource, threshold, limit, available } = shortage;
    const about = `resourceName="${resource}"`;
    this.log(376, 'attempting to reclaim', about);
    const attempting = `Attempting to reclaim ${resource}`;
    kubelet.recordNodeEvent(events.warning('EvictionThresholdMet', attempting));
    if (resource !== 'memory' && this.imageGc.freeSpace() > 0 && this.shortages().length === 0)
      return this.log(383, 'able to reduce resource pressure without evicting pods.', about);
    this.log(387, 'must evict pod(s) to reclaim', about);
    const ranked = rankForEviction(active, resource, (one) => podUsage(runtime, one, resource));
    const names = JSON.stringify(ranked.map(({ pod }) => nameOf(pod)));
    this.log(405, 'pods ranked for eviction', `pods=${names}`);
    const quantity = threshold.amount.endsWith('%') ? limit : formatBytes(limit);
    const low =
      `The node was low on resource: ${resource}. Threshold quantity: ${quantity}, ` +
      `available: ${formatBytes(inPages(available - 4_095))}. `;
    for (const worker of ranked) {
      const own = worker.pod.spec.terminationGracePeriodSeconds ?? Infinity;
      const soft = Math.max(1, Math.min(config.evictionMaxPodGraceSeconds, own));
      const message = low + describeOffenders(runtime, worker.pod, resource);
      if (!this.evict(worker, message, threshold.gracePeriodMs ? soft : 1, true)) continue;
      this.victim = worker;
      return;
    }
    this.log(441, 'unable to evict any pods from the node');
  }

  /** Evicts a Pod, unless it is static or critical. Returns whether it did. */
  // oxlint-disable-next-line max-params -- upstream's parameters
  private evict(worker: PodWorker, message: string, graceSeconds: number, isDisruption = false) {
    if (worker.isStatic || isCritical(worker.pod)) {
      const refusal = '"Eviction manager: cannot evict a critical pod"';
      this.kubelet.log('E', 'eviction_manager.go:609', `${refusal} pod="${nameOf(worker.pod)}"`);
      return false;
    }
    worker.evict(message, graceSeconds, isDisruption);
    this.log(627, 'pod is evicted successfully', `pod="${nameOf(worker.pod)}"`);
    return true;
  }

  private log(line: number, message: string, fields = ''): void {
    const text = `"Eviction manager: ${message}" ${fields}`.trim();
    this.kubelet.log('I', `eviction_manager.go:${line}`, text);
  }
}

const nameOf = ({ metadata: { namespace = 'default', name } }: Pod): string =>
  `${namespace}/${name}`;
