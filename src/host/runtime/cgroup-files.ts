/** /sys/fs/cgroup of a container, made when somebody reads it: its limits, and what it uses of them. */
import type { Site } from '../../kernel/index.ts';
import { type FileEntry, Files } from '../files.ts';
import { type Consumer, cpuMsOf } from './cpu.ts';

/** The scheduler's period in µs, and the least of it that the kubelet gives. */
const period = 100_000;
const leastQuota = 1_000;
const pageBytes = 4096;

export class CgroupFiles extends Files {
  private readonly container: Consumer;
  private readonly site: Site;

  constructor(container: Consumer, site: Site) {
    super();
    this.container = container;
    this.site = site;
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
    const quota = millis === undefined ? 'max' : Math.max(leastQuota, (millis * period) / 1000);
    const inPages = (bytes: number) => bytes - (bytes % pageBytes);
    return new Map<string, string | number>([
      ['cgroup.controllers', 'cpuset cpu io memory hugetlb pids rdma misc'],
      ['cpu.max', `${quota} ${period}`],
      ['cpu.stat', `usage_usec ${Math.floor(cpuMsOf(container, this.site.clock) * 1000)}`],
      ['memory.current', inPages(container.memoryBytes)],
      ['memory.max', limit === undefined ? 'max' : inPages(limit)],
      ['memory.oom.group', 1],
      ['memory.swap.max', 0],
    ]);
  }
}
