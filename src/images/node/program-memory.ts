/**
 * Counts a program's heap as memory of its container. The heap is also real memory of the browser.
 *
 * Simplified (Node.js; note nodeMemory): A program can have 256 MiB of data, and all programs of a machine 384 MiB.
 * Beyond that, the largest is killed as out of memory, whatever its container's limit is.
 */
import type { Machine, Process } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { maxHeapBytes } from './engine/instance.ts';
import type { Sandbox } from './engine/sandbox.ts';

/** The memory of Node.js itself. */
export const runtimeBytes = 27_000_000;
/** The container hears only of changes of this size. */
const minChangeBytes = 2 ** 19;
const maxMachineBytes = 1.5 * maxHeapBytes;
/** Among programs this close in size, the one that asks is killed. Otherwise replicas would kill each other in turn. */
const similarBytes = 8 * 2 ** 20;

const programsByMachine = new WeakMap<Machine, Set<ProgramMemory>>();

export class ProgramMemory {
  private readonly process: Process;
  private readonly neighbours: Set<ProgramMemory>;
  private heapBytes = 0;
  private usedBytes = 0;

  constructor(process: Process) {
    this.process = process;
    this.neighbours = programsByMachine.get(process.machine) ?? new Set();
    programsByMachine.set(process.machine, this.neighbours.add(this));
    process.onExit(() => this.neighbours.delete(this));
  }

  /** The size up to which the heap can grow. */
  get maxBytes(): number {
    return Math.min(this.containerBytes, maxHeapBytes);
  }

  /** Takes the heap's new size. This may kill the program, or a larger one. */
  update(heap: Pick<Sandbox, 'heapBytes' | 'usedBytes'>): void {
    if (!this.process.isRunning) return;
    if (Math.abs(heap.usedBytes - this.usedBytes) >= minChangeBytes) {
      this.usedBytes = heap.usedBytes;
      this.process.cgroup?.memory.use(this.process, runtimeBytes + heap.usedBytes);
    }
    if (heap.heapBytes === this.heapBytes) return;
    this.heapBytes = heap.heapBytes;
    const all = [...this.neighbours];
    if (all.reduce((sum, { heapBytes }) => sum + heapBytes, 0) <= maxMachineBytes) return;
    showNote(this.process, 'nodeMemory', { workload: this.process.workloadName });
    const largest = all.reduce((a, b) => (b.heapBytes > a.heapBytes ? b : a));
    (largest.heapBytes - this.heapBytes > similarBytes ? largest : this).kill();
  }

  /** Ends the program as the kernel's OOM killer does. */
  kill(): void {
    const { process } = this;
    if (this.containerBytes > maxHeapBytes)
      showNote(process, 'nodeMemory', { workload: process.workloadName });
    process.cgroup?.killOutOfMemory();
    process.end(137, 'SIGKILL');
  }

  private get containerBytes(): number {
    return this.usedBytes + (this.process.cgroup?.memory.freeBytes ?? Infinity);
  }
}
