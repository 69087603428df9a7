/** The kernel's lines about an OOM kill, and the scores by which it chooses. The format is that of Linux 6.8. */
import type { Process } from '../../processes/process.ts';
import {
  cgroupPathOf,
  type ContainerInfo,
  commandOf,
  firstHostIdOf,
  type RuntimeIndex,
} from '../namespaces.ts';

/** The memory that has run out: a container's or a Pod's limit, or the whole machine's. */
export interface MemoryShortage {
  readonly scope: 'container' | 'pod' | 'machine';
  readonly limitBytes: number;
  /** The container whose allocation found no memory. */
  readonly cause: ContainerInfo;
}

/** The adjustments that these programs of a machine give themselves. */
const ownAdjustments: ReadonlyMap<string, number> = new Map([
  ['containerd', -999],
  ['kubelet', -999],
  ['sshd', -1_000],
]);
const pauseAdjustment = -998;

const containerOf = (process: Process, runtime?: RuntimeIndex): ContainerInfo | undefined =>
  runtime?.containers.get(process.container ?? '');

/** Returns the value of /proc/PID/oom_score_adj. */
export function oomAdjustmentOf(process: Process, runtime: RuntimeIndex | undefined): number {
  if (process.container === undefined) return ownAdjustments.get(process.program.name) ?? 0;
  if (runtime?.sandboxes.has(process.container)) return pauseAdjustment;
  return containerOf(process, runtime)?.config.oomScoreAdjust ?? 0;
}

/** Returns the value of /proc/PID/oom_score: 666 without memory and adjustment, and at most 2,000. */
export function oomScoreOf(process: Process, runtime: RuntimeIndex | undefined): number {
  const adjustment = oomAdjustmentOf(process, runtime);
  if (adjustment === -1_000) return 0;
  const bytes = containerOf(process, runtime)?.memory.bytesOf(process) ?? 0;
  const share = Math.floor((1_000 * bytes) / process.machine.description.memoryBytes);
  return Math.floor(((1_000 + adjustment + share) * 2) / 3);
}

/** Returns a container's processes, the largest first. */
function processesOf({ id, process, memory }: ContainerInfo): Process[] {
  return [...(process?.machine.processes.values() ?? [])]
    .filter(({ container }) => container === id)
    .toSorted((a, b) => memory.bytesOf(b) - memory.bytesOf(a));
}

const kB = (bytes: number): string => `${Math.floor(bytes / 4096) * 4}kB`;

/** Logs that the kernel kills a container. Call it while the container still runs. */
export function logOomKill(
  container: ContainerInfo,
  { scope, limitBytes, cause }: MemoryShortage,
  runtime: RuntimeIndex,
): void {
  const processes = processesOf(container);
  const [victim] = processes;
  if (victim === undefined) return;
  const [invoker = victim] = processesOf(cause);
  const { kernelLog } = victim.machine;
  const isGlobal = scope === 'machine';
  const group = cgroupPathOf(victim, runtime);
  const uidOf = (process: Process): number =>
    process.identity.uid + firstHostIdOf(process, runtime);
  const logKill = (process: Process): void => {
    const wanted = container.memory.bytesOf(process);
    const resident = Math.min(wanted, limitBytes);
    kernelLog.write(
      3,
      `${isGlobal ? 'Out' : 'Memory cgroup out'} of memory: Killed process ${process.pid} (${commandOf(process)}) ` +
        `total-vm:${kB(wanted)}, anon-rss:${kB(resident)}, file-rss:0kB, shmem-rss:0kB, UID:${uidOf(process)} ` +
        `pgtables:${kB(resident / 512)} oom_score_adj:${oomAdjustmentOf(process, runtime)}`,
    );
  };
  const mask = isGlobal
    ? '0x140dca(GFP_HIGHUSER_MOVABLE|__GFP_COMP|__GFP_ZERO)'
    : '0xcc0(GFP_KERNEL)';
  kernelLog.write(
    4,
    `${commandOf(invoker)} invoked oom-killer: gfp_mask=${mask}, order=0, oom_score_adj=${oomAdjustmentOf(invoker, runtime)}`,
  );
  if (!isGlobal)
    kernelLog.write(6, `memory: usage ${kB(limitBytes)}, limit ${kB(limitBytes)}, failcnt 1`);
  const limited = scope === 'pod' ? group.slice(0, group.lastIndexOf('/')) : group;
  const fields = [
    `constraint=CONSTRAINT_${isGlobal ? 'NONE' : 'MEMCG'},nodemask=(null)`,
    `cpuset=${cgroupPathOf(invoker, runtime).split('/').at(-1)},mems_allowed=0`,
    isGlobal ? 'global_oom' : `oom_memcg=${limited}`,
    `task_memcg=${group},task=${commandOf(victim)},pid=${victim.pid},uid=${uidOf(victim)}`,
  ];
  kernelLog.write(6, `oom-kill:${fields.join()}`);
  logKill(victim);
  if (!group.startsWith('/kubepods')) return;
  kernelLog.write(6, `Tasks in ${group} are going to be killed due to memory.oom.group set`);
  for (const process of processes.slice(0, 20)) logKill(process);
}
