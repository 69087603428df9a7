/** Reads the CPU and memory usage of a machine's containers, in the machine's thread. */
import type { CpuRates } from '../../host/cpu/cgroup.ts';
import type { Machine } from '../../host/index.ts';
import type { Container } from '../../host/runtime/container.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { periodMs } from '../../host/runtime/resources/cpu-meter.ts';
import type { CpuShortage } from './usage-data.ts';

/** Most programs are busy for a moment when they start. */
const minAgeMs = 2_000;

export interface ContainerSample {
  readonly id: string;
  readonly podUid: string;
  readonly name: string;
  /** The CPU time since its start. */
  readonly cpuMs: number;
  readonly cpu: number;
  readonly memory: number;
  readonly shortage: CpuShortage | undefined;
}

export interface UsageSample {
  readonly at: number;
  readonly containers: readonly ContainerSample[];
}

export function sampleUsage(machine: Machine): UsageSample {
  const at = machine.site.clock;
  const all = machine.isOn ? runtimeOf(machine)?.containers.values() : undefined;
  const containers = [...(all ?? [])]
    .filter(({ process }) => process?.isRunning)
    .map(({ id, sandbox, config, cpu: { rates, statistics }, memory, startedAt = at }) => ({
      id,
      podUid: sandbox.config.uid,
      name: config.name,
      cpuMs: statistics.usedMs,
      cpu: rates.used,
      memory: memory.workingSetBytes,
      shortage: at - startedAt < minAgeMs ? undefined : shortageOf(rates, config.cpuLimitMillis),
    }));
  return { at, containers };
}

/** Ignores a container that had work for under a quarter of the time, or got nearly all that it wanted. */
function shortageOf(
  { used, throttled, waiting }: CpuRates,
  limit = Infinity,
): CpuShortage | undefined {
  // A thread that has work wants 1000m.
  if (throttled >= 50 && throttled > waiting && used + throttled >= 250) return 'throttled';
  const demand = used + waiting;
  return waiting >= demand / 5 && demand >= Math.min(limit || Infinity, 1_000) / 4
    ? 'waiting'
    : undefined;
}

/** Returns the shortage that a container has now, or had for much of its run if it has ended. */
export function shortageOfRun(container: Container, machine: Machine): CpuShortage | undefined {
  const { id, end, startedAt, cpu, image } = container;
  const running = sampleUsage(machine).containers;
  if (end === undefined) return running.find((each) => each.id === id)?.shortage;
  const runMs = startedAt ? end.finishedAt - startedAt : 0;
  if (runMs < minAgeMs) return undefined;
  const { usedMs, throttledPeriods } = cpu.statistics;
  if (throttledPeriods * periodMs >= runMs / 4) return 'throttled';
  // The statistics have no waiting time. An unfinished start on a full node shows it.
  const wasStarting =
    usedMs < image.cpu.startMs && usedMs > (2 * runMs * image.cpu.idleMillis) / 1000;
  const isFull = running.reduce((sum, each) => sum + each.cpu, 0) >= 900 * machine.description.cpus;
  return wasStarting && isFull ? 'waiting' : undefined;
}
