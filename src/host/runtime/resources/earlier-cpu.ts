/**
 * The CPU in histories without the correction `resourceModel`. Their marks and their autoscalers'
 * decisions depend on these rules: a machine's CPUs never run out, only two images and visitors'
 * requests cause work, and a limit slows only the shop.
 *
 * Simplified (CPU and memory): A session of 1.0.0 or earlier keeps its rules: CPUs
 * never run out, and a limit slows only `kubarium/shop`.
 */
import type { Site } from '../../../kernel/index.ts';
import type { ContainerCpu, CpuRates, CpuStatistics, ResourceOwner } from '../../cpu/cgroup.ts';
import type { ResourceConsumer } from './consumer.ts';

const perlIdleMillis = 900;
const visitorRequestMs = 0.5;
const hpaExampleRequestMs = 12.75;

export class EarlierCpu implements ContainerCpu {
  private readonly container: ResourceConsumer;
  private readonly site: Site;
  private readonly imageName: string;
  private readonly idleMillis: number;
  private readonly loads = new Map<ResourceOwner, number>();
  /** The owner of each job, by the job's address. */
  private readonly jobs = new Map<number, ResourceOwner>();
  private startedAt = Infinity;
  private workMs = 0;
  private load = { since: 0, millis: 0 };
  private scraped = { at: 0, usedMs: 0, reportedMs: 0 };

  constructor(container: ResourceConsumer, site: Site) {
    const { origin, repository } = container.image.base ?? container.image;
    this.container = container;
    this.site = site;
    this.imageName = origin ?? repository;
    this.idleMillis = this.imageName.includes('library/perl')
      ? perlIdleMillis
      : container.image.cpu.idleMillis;
  }

  get statistics(): CpuStatistics {
    const ms = this.site.clock - this.startedAt;
    const steadyMs = (ms * this.idleMillis) / 1000 + this.loadMs;
    const usedMs = ms > 0 ? Math.min((ms * this.limit) / 1000, steadyMs + this.workMs) : 0;
    return { usedMs, periods: 0, throttledPeriods: 0, throttledMs: 0 };
  }

  get rates(): CpuRates {
    const wanted = this.idleMillis + this.load.millis;
    const used = Math.min(this.limit, wanted);
    return { used, throttled: wanted - used, waiting: 0 };
  }

  /** Caps the usage between two scrapes at the limit. */
  scrape(): number {
    const [{ usedMs }, at, before] = [this.statistics, this.site.clock, this.scraped];
    const mostMs = this.limit === Infinity ? Infinity : ((at - before.at) * this.limit) / 1000;
    const reportedMs = before.reportedMs + Math.min(usedMs - before.usedMs, mostMs);
    this.scraped = { at, usedMs, reportedMs };
    return reportedMs;
  }

  start(): void {
    this.startedAt = this.scraped.at = this.site.clock;
  }

  resize(): void {}

  stop(): void {}

  takeLaunchMs(): number {
    return 0;
  }

  takeRequestMs(isFromVisitor: boolean): number {
    const ms = this.imageName.includes('/hpa-example') ? hpaExampleRequestMs : 0;
    this.workMs += ms + (isFromVisitor ? visitorRequestMs : 0);
    return ms;
  }

  run(owner: ResourceOwner, ms: number, done: () => void): void {
    const isShop = this.imageName.includes('kubarium/shop');
    const cores = isShop ? Math.min(1, (this.limit || Infinity) / 1000) : 1;
    const address: number = this.site.register({
      receive: () => {
        this.removeJob(address);
        if (isShop) this.workMs += ms;
        done();
      },
    });
    this.jobs.set(address, owner);
    this.site.after(ms / cores, address, {});
  }

  keepBusy(owner: ResourceOwner, threads: number): void {
    if (!(threads >= 0)) return;
    this.workMs += this.loadMs;
    const millis = this.load.millis + 1000 * (threads - (this.loads.get(owner) ?? 0));
    this.load = { since: this.site.clock, millis };
    this.loads.set(owner, threads);
  }

  release(owner: ResourceOwner): void {
    if (this.loads.has(owner)) this.keepBusy(owner, 0);
    this.loads.delete(owner);
    for (const [address, other] of this.jobs) if (other === owner) this.removeJob(address);
  }

  private removeJob(address: number): void {
    this.site.unregister(address);
    this.jobs.delete(address);
  }

  private get limit(): number {
    return this.container.config.cpuLimitMillis ?? Infinity;
  }

  private get loadMs(): number {
    return ((this.site.clock - this.load.since) * Math.min(this.limit, this.load.millis)) / 1000;
  }
}
