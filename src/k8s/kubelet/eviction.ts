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
import type { Pod, Taint } from '../../api/types.gen.ts';
import type { Files } from '../../host/index.ts';
import { allocatedBytes } from '../../host/files/large-files.ts';
import { diskUsageOf } from '../../host/runtime/index.ts';
import { tolerates } from '../client/placement.ts';
import { timing } from './config.ts';
import { events } from './events.ts';
import {
  describeOffenders,
  hasStorageLimit,
  podUsage,
  rankForEviction,
  type StarvedResource,
  storageLimitProblem,
} from './eviction-ranking.ts';
import { type ImageGcContext, ImageGcManager } from './image-gc.ts';
import type { Eviction, PodWorker } from './pod-worker.ts';
import {
  describeShortage,
  findShortages,
  resolveThresholds,
  type Shortage,
  type Threshold,
} from './shortages.ts';

interface EvictionContext extends ImageGcContext {
  readonly workers: ReadonlyMap<string, PodWorker>;
  /** Called when a pressure condition has changed. */
  onPressureChanged(): void;
}

/** Smaller files do not start a check. */
const noticedBytes = 2 ** 20;

/** The longest wait for an evicted Pod to stop. */
const victimWaitMs = 30_000;

const memoryTaint: Taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };

interface Pressure {
  readonly condition: string;
  readonly resource: StarvedResource;
  /** Whether the condition keeps out a new Pod that is not critical. */
  readonly rejects: (pod: Pod) => boolean;
}

const pressures: readonly Pressure[] = [
  {
    condition: 'MemoryPressure',
    resource: 'memory',
    rejects: (pod) =>
      qosOf(pod) === 'BestEffort' &&
      !pod.spec.tolerations?.some((one) => tolerates(one, memoryTaint)),
  },
  { condition: 'DiskPressure', resource: 'ephemeral-storage', rejects: () => true },
];

/** The severity, source line, text and field name of each log line. */
const logLines = {
  reclaiming: ['I', 376, 'attempting to reclaim', 'resourceName'],
  reclaimed: ['I', 383, 'able to reduce resource pressure without evicting pods.', 'resourceName'],
  mustEvict: ['I', 387, 'must evict pod(s) to reclaim', 'resourceName'],
  ranked: ['I', 405, 'pods ranked for eviction', 'pods'],
  noVictim: ['I', 441, 'unable to evict any pods from the node'],
  exempt: ['E', 609, 'cannot evict a critical pod', 'pod'],
  evicted: ['I', 627, 'pod is evicted successfully', 'pod'],
} as const;

/** Whether a Pod has at least the priority of system-cluster-critical. */
export const isCritical = ({ spec }: Pod): boolean => (spec.priority ?? 0) >= 2_000_000_000;

const isEvictable = ({ isStatic, pod }: PodWorker): boolean => !isStatic && !isCritical(pod);

const needsStorageCheck = ({ isTerminating, pod }: PodWorker): boolean =>
  !isTerminating && hasStorageLimit(pod);

const nameOf = ({ pod: { metadata } }: PodWorker): string =>
  `${metadata.namespace ?? 'default'}/${metadata.name}`;

export class EvictionManager {
  /** The node conditions that are true. */
  conditions: readonly string[] = [];
  private readonly kubelet: EvictionContext;
  private readonly imageGc: ImageGcManager;
  private readonly thresholds: readonly Threshold[];
  private timer: number | undefined;
  private readonly watched = new WeakSet<Files>();
  /** The Pod that was evicted for pressure and has not stopped yet. */
  private victim: PodWorker | undefined;
  /** The shortages of the latest round. */
  private shortages: readonly Shortage[] = [];
  /** The time of the latest round in which each resource was short. */
  private readonly lastShortAt = { memory: -Infinity, 'ephemeral-storage': -Infinity };

  constructor(kubelet: EvictionContext) {
    this.kubelet = kubelet;
    this.imageGc = new ImageGcManager(kubelet);
    this.thresholds = resolveThresholds(kubelet);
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
    if (this.timer !== undefined || !this.isAnyThresholdMet(diskBytes)) return;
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
    const isRejected = pressures.some(
      ({ condition, rejects }) => conditions.includes(condition) && rejects(pod),
    );
    if (!isRejected || isCritical(pod)) return undefined;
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
    this.timer ??= this.kubelet.timers.after(ms, 'eviction manager', () => this.runRound());
  }

  private isAnyThresholdMet(diskBytes: number): boolean {
    return findShortages(this.kubelet, this.thresholds, diskBytes, this.shortages).length > 0;
  }

  private runRound(): void {
    const { kubelet } = this;
    this.timer = this.victim = undefined;
    const workers = [...kubelet.workers.values()].filter(({ isTerminating }) => !isTerminating);
    const diskBytes = diskUsageOf(kubelet.machine);
    this.shortages = findShortages(kubelet, this.thresholds, diskBytes, this.shortages);
    this.imageGc.observe(diskBytes);
    const hasEvicted = this.enforceStorageLimits(workers);
    this.updateConditions();

    const overdue = hasEvicted ? [] : this.shortages.filter(({ isOverdue }) => isOverdue);
    const worst = overdue.find(({ resource }) => resource === 'memory') ?? overdue[0];
    if (worst && !this.reclaim(worst)) this.victim = this.evictFor(worst, workers);

    if (this.victim) this.schedule(victimWaitMs);
    else if (this.conditions.length > 0 || workers.some(needsStorageCheck))
      this.schedule(timing.evictionMonitoringPeriod);
  }

  /** Evicts the Pods that exceed their own limits. Returns whether any was evicted. */
  private enforceStorageLimits(workers: readonly PodWorker[]): boolean {
    let hasEvicted = false;
    for (const worker of workers.filter(needsStorageCheck)) {
      const problem = storageLimitProblem(this.kubelet.runtime, worker);
      if (problem === undefined) continue;
      const evicts = isEvictable(worker);
      if (evicts) worker.evict(problem, 1, false);
      this.log(evicts ? 'evicted' : 'exempt', nameOf(worker));
      hasEvicted ||= evicts;
    }
    return hasEvicted;
  }

  /** Sets the conditions. Each outlasts its shortage by the transition period. */
  private updateConditions(): void {
    const { kubelet, lastShortAt, conditions: before } = this;
    const { now } = kubelet.machine.site;
    for (const { resource } of this.shortages) lastShortAt[resource] = now;
    this.conditions = pressures
      .filter(({ resource }) => now - lastShortAt[resource] < kubelet.config.pressureTransitionMs)
      .map(({ condition }) => condition);
    if (this.conditions.join() !== before.join()) kubelet.onPressureChanged();
  }

  /** Frees what no Pod uses. Returns whether that ends all shortages. */
  private reclaim({ resource }: Shortage): boolean {
    const { kubelet } = this;
    this.log('reclaiming', resource);
    kubelet.recordNodeEvent(
      events.warning('EvictionThresholdMet', `Attempting to reclaim ${resource}`),
    );
    const freed = resource === 'memory' ? 0 : this.imageGc.deleteImages(Infinity);
    const isEnough = freed > 0 && !this.isAnyThresholdMet(diskUsageOf(kubelet.machine));
    this.log(isEnough ? 'reclaimed' : 'mustEvict', resource);
    return isEnough;
  }

  /** Evicts one Pod to relieve a shortage, and returns its worker. */
  private evictFor(shortage: Shortage, workers: readonly PodWorker[]): PodWorker | undefined {
    const { runtime, config } = this.kubelet;
    const { resource, threshold } = shortage;
    const ranked = rankForEviction(workers, resource, (one) => podUsage(runtime, one, resource));
    const victim = ranked.find(isEvictable);
    const names = ranked.map(nameOf);
    this.log('ranked', names);
    for (const name of victim ? names.slice(0, ranked.indexOf(victim)) : names)
      this.log('exempt', name);
    if (victim === undefined) return void this.log('noVictim');

    const allowed = threshold.gracePeriodMs ? config.evictionMaxPodGraceSeconds : 0;
    const wanted = victim.pod.spec.terminationGracePeriodSeconds ?? Infinity;
    const message = describeShortage(shortage) + describeOffenders(runtime, victim.pod, resource);
    victim.evict(message, Math.max(1, Math.min(allowed, wanted)), true);
    this.log('evicted', nameOf(victim));
    return victim;
  }

  private log(name: keyof typeof logLines, value?: string | readonly string[]): void {
    const [severity, line, text, field] = logLines[name];
    const detail = field === undefined ? '' : ` ${field}=${JSON.stringify(value)}`;
    this.kubelet.log(
      severity,
      `eviction_manager.go:${line}`,
      `"Eviction manager: ${text}"${detail}`,
    );
  }
}
