/** Enforces the memory of a Pod or a machine. A container enforces its own limit. */
import type { Container } from '../container.ts';
import type { MemoryShortage } from './oom-report.ts';

type AnyContainer = Pick<Container, 'config' | 'memory' | 'process' | 'killOutOfMemory'>;

/** Returns the size of the files in the containers' emptyDir volumes in memory. */
export function memoryVolumeBytes(containers: Iterable<AnyContainer>): number {
  const volumes = new Map<string, number>();
  for (const { config } of containers) {
    for (const { files, from, isReadOnly, memoryBytes } of config.mounts)
      if (memoryBytes !== undefined && !isReadOnly) volumes.set(from, files.writtenBytes(from));
  }
  const paths = [...volumes.keys()];
  const isSubPath = (path: string): boolean => paths.some((other) => path.startsWith(`${other}/`));
  return [...volumes].reduce((sum, [path, bytes]) => (isSubPath(path) ? sum : sum + bytes), 0);
}

/** Returns the size of the files in those volumes and in /dev/shm. */
export function tmpfsBytes(containers: readonly Container[]): number {
  let sum = memoryVolumeBytes(containers);
  for (const { sharedMemory, isReady } of new Set(containers.map(({ sandbox }) => sandbox)))
    if (isReady) sum += sharedMemory.writtenBytes();
  return sum;
}

/** runc needs at least this much to start a pause container. */
const minSandboxBytes = 1_000_000;

/** Returns containerd's error if a Pod's limit is too low even for its sandbox, as `128m` is. */
export const sandboxMemoryProblem = (limitBytes = Infinity): string | undefined =>
  limitBytes < minSandboxBytes
    ? 'failed to create containerd task: failed to create shim task: OCI runtime create failed: ' +
      'runc create failed: unable to start container process: ' +
      'container init was OOM-killed (memory limit too low?): unknown'
    : undefined;

/**
 * Kills the container with the highest score until the rest fit.
 * @param fileBytes the files in memory, which outlive the container that wrote them.
 */
export function freeMemory(
  containers: readonly AnyContainer[],
  shortage: MemoryShortage,
  fileBytes: number,
): void {
  const { limitBytes } = shortage;
  const running = containers.filter(({ process }) => process?.isRunning);
  let used = running.reduce((sum, { memory }) => sum + memory.residentBytes, fileBytes);
  if (used <= limitBytes) return;
  const badness = ({ memory, config }: AnyContainer): number =>
    (1_000 * memory.residentBytes) / limitBytes + (config.oomScoreAdjust ?? 0);
  for (const container of running.toSorted((a, b) => badness(b) - badness(a))) {
    if (used <= limitBytes) return;
    used -= container.memory.residentBytes;
    container.killOutOfMemory(shortage);
  }
}
