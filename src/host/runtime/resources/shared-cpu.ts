/**
 * A container's work, on its share of the machine's CPUs. All its threads advance at the same speed.
 *
 * Simplified (CPU and memory): A container can use one period's quota at full speed. After that, its
 * limit slows it evenly, where Linux would stop it for the rest of each 100 ms.
 */
import type { ContainerCpu, CpuRates, CpuStatistics, ResourceOwner } from '../../cpu/cgroup.ts';
import type { Machine } from '../../machine.ts';
import type { ResourceConsumer } from './consumer.ts';
import { CpuMeter, periodMs } from './cpu-meter.ts';
import { type BusyContainer, type CpuScheduler, cpuSchedulerOf } from './cpu-scheduler.ts';

/** A smaller request, or none, gets the lowest `cpu.weight`, which is worth about this much. */
const minWeightMillis = 25;
/** The smallest quota is 1 ms. */
const minLimitMillis = 10;
const maxThreads = 4_096;
const roundingMs = 0.000_1;

/** Returns the limit that the kernel enforces. Zero is no limit. */
export const enforcedLimit = (millis: number | undefined): number =>
  millis ? Math.max(minLimitMillis, millis) : Infinity;

/** Docker's containers have no request, and the weight of one CPU. */
const weightOf = (requestMillis = 1_000): number => Math.max(minWeightMillis, requestMillis);

interface Job {
  readonly owner: ResourceOwner;
  /** The value of `progressMs` at which it is done. */
  readonly endMs: number;
  readonly done: () => void;
}

export class SharedCpu implements ContainerCpu, BusyContainer {
  weight = minWeightMillis;
  pod!: BusyContainer['pod'];
  private readonly container: ResourceConsumer;
  private readonly machine: Machine;
  private readonly scheduler: CpuScheduler;
  private readonly meter = new CpuMeter();
  /** The rates since `settledAt`. */
  private readonly current = { used: 0, throttled: 0, waiting: 0 };
  private settledAt: number;
  private isRunning = false;
  private limit = Infinity;
  /** The part of the scheduler's `idleMillis` that is this container's. */
  private idleMillis = 0;
  /** The work that it may still do faster than its limit. */
  private quotaMs = 0;
  private startUpMs = 0;
  /** The end of its head start: see `takeLaunchMs`. */
  private aheadUntil = 0;
  /** The work that one thread has done since the container became busy. */
  private progressMs = 0;
  /** The job that ends next is the first. */
  private jobs: Job[] = [];
  private readonly loads = new Map<ResourceOwner, number>();
  private threads = 0;

  constructor(container: ResourceConsumer, machine: Machine) {
    this.container = container;
    this.machine = machine;
    this.scheduler = cpuSchedulerOf(machine);
    this.settledAt = machine.site.now;
  }

  get statistics(): CpuStatistics {
    return this.addElapsedTime(this.meter.copy());
  }

  get rates(): CpuRates {
    return this.addElapsedTime(this.meter.copy());
  }

  scrape(): number {
    return this.statistics.usedMs;
  }

  start(setUpMs: number): void {
    this.isRunning = true;
    this.aheadUntil = this.machine.site.now + setUpMs;
    this.startUpMs = this.container.image.cpu.startMs;
    this.resize();
    this.quotaMs = this.allowedIn(periodMs);
  }

  resize(): void {
    const { config, sandbox } = this.container;
    this.settle();
    this.weight = weightOf(config.cpuRequestMillis);
    this.limit = enforcedLimit(config.cpuLimitMillis);
    this.quotaMs = Math.min(this.quotaMs, this.allowedIn(periodMs));
    this.pod = {
      id: sandbox,
      weight: weightOf(config.podCpuRequestMillis),
      limit: enforcedLimit(config.podCpuLimitMillis),
    };
    this.demandChanged();
  }

  stop(): void {
    this.isRunning = false;
    this.jobs = [];
    this.demandChanged();
  }

  /**
   * A container already works while the runtime reports its start. So a light server listens by the
   * first probe, and a short command has ended before kubectl can attach.
   */
  takeLaunchMs(work: number | 'server'): number {
    const workMs = work === 'server' ? this.startUpMs : work;
    if (work === 'server') this.startUpMs = 0;
    const aheadMs = this.aheadUntil - this.machine.site.now;
    if (workMs === 0 || aheadMs <= 0) return workMs;
    this.keepBusy(this, 1);
    const speed = Math.min(this.speed, this.limit / 1000);
    this.release(this);
    this.aheadUntil -= workMs / speed;
    return Math.max(0, workMs - aheadMs * speed);
  }

  takeRequestMs(): number {
    return this.container.image.cpu.requestMs;
  }

  run(owner: ResourceOwner, ms: number, done: () => void): void {
    this.settle();
    const endMs = this.progressMs + ms;
    const index = this.jobs.findLastIndex((job) => job.endMs <= endMs) + 1;
    this.jobs.splice(index, 0, { owner, endMs, done });
    this.demandChanged();
  }

  keepBusy(owner: ResourceOwner, threads: number): void {
    // A user's input may have given NaN or a negative number.
    if (threads > 0) this.loads.set(owner, Math.min(maxThreads, threads));
    else this.loads.delete(owner);
    this.demandChanged();
  }

  release(owner: ResourceOwner): void {
    if (!this.loads.delete(owner) && !this.jobs.some((job) => job.owner === owner)) return;
    this.jobs = this.jobs.filter((job) => job.owner !== owner);
    this.demandChanged();
  }

  get demand(): number {
    return Math.min(this.wantedMillis, this.quotaMs > roundingMs ? Infinity : this.limit);
  }

  get steadyMs(): number {
    const excess = this.current.used - this.limit;
    return Math.min(
      ((this.jobs[0]?.endMs ?? Infinity) - this.progressMs) / this.speed,
      excess > 0 ? (1000 * this.quotaMs) / excess : Infinity,
    );
  }

  settle(): void {
    const { now } = this.machine.site;
    const ms = now - this.settledAt;
    if (ms === 0) return;
    this.addElapsedTime(this.meter);
    this.settledAt = now;
    this.progressMs = this.threads === 0 ? 0 : this.progressMs + ms * this.speed;
    const quotaMs = this.quotaMs + (ms * (this.limit - this.current.used)) / 1000;
    this.quotaMs = Math.max(0, Math.min(quotaMs, this.allowedIn(periodMs)));
  }

  grant(millis: number, allowed: number): void {
    const { current } = this;
    // A container that does not even get its limit is not throttled.
    const isThrottled = allowed - millis < roundingMs && this.wantedMillis - millis > roundingMs;
    current.used = millis;
    current.throttled = isThrottled ? this.wantedMillis - millis : 0;
    current.waiting = Math.max(0, Math.min(allowed, this.limit) - millis);
  }

  finishJobs(): void {
    this.settle();
    while ((this.jobs[0]?.endMs ?? Infinity) <= this.progressMs + roundingMs) {
      const job = this.jobs.shift();
      this.demandChanged();
      job?.done();
    }
  }

  /** The millicores that it would use on an idle machine, without a limit. */
  private get wantedMillis(): number {
    const cpus = this.container.config.cpuSet?.length || this.machine.description.cpus;
    return 1000 * Math.min(this.threads, cpus);
  }

  /** The work that each thread does in one ms. */
  private get speed(): number {
    return this.current.used / 1000 / this.threads;
  }

  private allowedIn(ms: number): number {
    return (ms * this.limit) / 1000;
  }

  private addElapsedTime(meter: CpuMeter): CpuMeter {
    const usesQuota = this.threads > 0 && this.limit < Infinity;
    return meter.add(this.settledAt, this.machine.site.now, this.current, usesQuota);
  }

  private demandChanged(): void {
    const { scheduler, isRunning } = this;
    this.settle();
    let threads = this.jobs.length;
    for (const count of this.loads.values()) threads += count;
    this.threads = isRunning ? threads : 0;
    const isIdle = isRunning && threads === 0;
    const idleMillis = isIdle ? Math.min(this.limit, this.container.image.cpu.idleMillis) : 0;
    scheduler.idleMillis += idleMillis - this.idleMillis;
    this.idleMillis = idleMillis;
    if (this.threads > 0) scheduler.busy.add(this);
    else {
      scheduler.busy.delete(this);
      this.grant(idleMillis, idleMillis);
    }
    scheduler.reschedule();
  }
}
