/**
 * A container's /sys/fs/cgroup, with its limits and usage. The files are generated on each read.
 */
import { type FileEntry, Files } from '../files/files.ts';
import type { ContainerCpu, CpuStatistics } from '../cpu/cgroup.ts';
import type { ContainerConfig } from './config.ts';
import { periodMs } from './resources/cpu-meter.ts';
import type { ContainerMemory } from './resources/memory.ts';
import { enforcedLimit } from './resources/shared-cpu.ts';
import { allCpus, formatCpuList } from '../../lib/formats/cpu-list.ts';

interface MeasuredContainer {
  readonly config: ContainerConfig;
  readonly cpu: ContainerCpu;
  readonly memory: ContainerMemory;
}

const pageBytes = 4096;
const inPages = (bytes: number): number => bytes - (bytes % pageBytes);

/** An OOM kill ends the whole container, and its next run has a new cgroup. So these stay at zero. */
const memoryEvents = 'low 0\nhigh 0\nmax 0\noom 0\noom_kill 0\noom_group_kill 0';

export class CgroupFiles extends Files {
  private readonly container: MeasuredContainer;
  private readonly cpus: number;

  constructor(container: MeasuredContainer, cpus: number) {
    super();
    this.container = container;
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
    const quota = millis ? enforcedLimit(millis) * periodMs : 'max';
    const { residentBytes, workingSetBytes, swapBytes } = container.memory;
    const fileBytes = inPages(workingSetBytes - residentBytes);
    return new Map<string, string | number>([
      ['cgroup.controllers', 'cpuset cpu io memory hugetlb pids rdma misc'],
      ['cpu.max', `${quota} ${periodMs * 1000}`],
      ['cpu.stat', formatCpuStat(container.cpu.statistics)],
      ['cpu.weight', cpuWeightOf(container.config.cpuRequestMillis)],
      ['cpuset.cpus', formatCpuList(container.config.cpuSet ?? [])],
      ['cpuset.cpus.effective', formatCpuList(container.config.cpuSet ?? allCpus(this.cpus))],
      ['memory.current', inPages(workingSetBytes)],
      ['memory.events', memoryEvents],
      ['memory.events.local', memoryEvents],
      ['memory.high', 'max'],
      ['memory.low', 0],
      ['memory.max', limit ? inPages(limit) : 'max'],
      ['memory.min', 0],
      ['memory.oom.group', 1],
      ['memory.peak', inPages(container.memory.peakBytes)],
      [
        'memory.stat',
        `anon ${inPages(residentBytes)}\nfile ${fileBytes}\nshmem ${fileBytes}\ninactive_file 0\nactive_file 0`,
      ],
      ['memory.swap.current', inPages(swapBytes)],
      ['memory.swap.max', inPages(container.config.swapLimitBytes ?? 0)],
    ]);
  }
}

/** Maps the shares of a request, from 2 to 262,144, to the weights from 1 to 10,000. */
function cpuWeightOf(requestMillis: number | undefined): number {
  if (requestMillis === undefined) return 100;
  const shares = Math.min(262_144, Math.max(2, Math.floor(requestMillis * 1.024)));
  return 1 + Math.floor(((shares - 2) * 9_999) / 262_142);
}

const formatCpuStat = ({ usedMs, periods, throttledPeriods, throttledMs }: CpuStatistics): string =>
  Object.entries({
    usage_usec: usedMs * 1000,
    user_usec: usedMs * 1000,
    system_usec: 0,
    nr_periods: periods,
    nr_throttled: throttledPeriods,
    throttled_usec: throttledMs * 1000,
    nr_bursts: 0,
    burst_usec: 0,
  })
    .map(([name, value]) => `${name} ${Math.floor(value)}`)
    .join('\n');
