/** Adds up the memory that the processes of a container have allocated. */
import type { Process } from '../process.ts';
import type { Image } from './image.ts';

/** The fields of a container that account for its memory. */
interface MemoryAccount {
  readonly image: Image;
  memoryBytes: number;
}

const allocations = new WeakMap<MemoryAccount, Map<Process, number>>();

/** Sets a process's memory usage, which counts for its container until the process exits. */
export function recordMemory(container: MemoryAccount, process: Process, bytes: number): void {
  const processes = allocations.get(container) ?? new Map<Process, number>();
  allocations.set(container, processes);
  const update = () => {
    const sum = [...processes.values()].reduce((all, own) => all + own, 0);
    container.memoryBytes = processes.size === 0 ? container.image.memoryBytes : sum;
  };
  if (!processes.has(process)) {
    process.onExit(() => {
      processes.delete(process);
      update();
    });
  }
  processes.set(process, bytes);
  update();
}
