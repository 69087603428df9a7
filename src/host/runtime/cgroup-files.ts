/**
 * A container's /sys/fs/cgroup, with its limits and usage. The files are generated on each read.
 */
import type { Site } from '../../kernel/index.ts';
import { type FileEntry, Files } from '../files.ts';
import { type ResourceConsumer, cpuMsOf } from './cpu.ts';
import { allCpus, formatCpuList } from '../../lib/formats/cpu-list.ts';

/** The CPU scheduler's period in µs, and the smallest quota that the kubelet sets. */
const period = 100_000;
const minQuota = 1_000;
const pageBytes = 4096;

export class CgroupFiles extends Files {
  private readonly container: ResourceConsumer;
  private readonly site: Site;
  private readonly cpus: number;

  constructor(container: ResourceConsumer, site: Site, cpus: number) {
    super();
    this.container = container;
    this.site = site;
    this.cpus = cpus;
  }

  override entry(path: string): FileEntry | undefined {
    if (path === '/') return { type: 'directory', mode: 0o555 };
    const value = this.values().get(path.slice(1));
    return value === undefined ? undefined : { type: 'file', text: `${value}\n`, mode: 0o444 };
  }

  override list(path: string): readonly string[] | undefined {
    return path === '/' ? [...this.values().keys()] : undefined;
  }

  private values(): Map<string, string | number> {
    const { container } = this;
    const { cpuLimitMillis: millis, memoryLimitBytes: limit } = container.config;
    const quota = millis === undefined ? 'max' : Math.max(minQuota, (millis * period) / 1000);
    const inPages = (bytes: number) => bytes - (bytes % pageBytes);
    return new Map<string, string | number>([
      ['cgroup.controllers', 'cpuset cpu io memory hugetlb pids rdma misc'],
      ['cpu.max', `${quota} ${period}`],
      ['cpu.stat', `usage_usec ${Math.floor(cpuMsOf(container, this.site.clock) * 1000)}`],
      ['cpuset.cpus', formatCpuList(container.config.cpuSet ?? [])],
      ['cpuset.cpus.effective', formatCpuList(container.config.cpuSet ?? allCpus(this.cpus))],
      ['memory.current', inPages(container.memoryBytes)],
      ['memory.max', limit === undefined ? 'max' : inPages(limit)],
      ['memory.oom.group', 1],
      ['memory.swap.current', inPages(container.swapBytes ?? 0)],
      ['memory.swap.max', inPages(container.config.swapLimitBytes ?? 0)],
    ]);
  }
}
