/** The memory of a server whose settings determine it. */
import type { Process } from '../host/index.ts';
import { showNote } from '../host/notes/not-simulated.ts';

export interface ServerMemory {
  readonly idleBytes: number;
  /** The size of a heap or cache that the user has set, and the server's usage when that is full. */
  readonly ceiling?: { readonly setting: string; readonly bytes: number } | undefined;
}

/**
 * Counts a server's memory. Returns whether the server has survived that.
 *
 * Simplified (CPU and memory; note memoryCeiling): The heap of a JVM and the buffer pool of MySQL do not fill with
 * data, so a server that starts within its memory limit stays within it.
 */
export function useServerMemory(process: Process, { idleBytes, ceiling }: ServerMemory): boolean {
  const memory = process.cgroup?.memory;
  memory?.use(process, idleBytes);
  if (!process.isRunning) return false;
  if (memory && ceiling && ceiling.bytes - idleBytes > memory.freeBytes)
    showNote(process, 'memoryCeiling', { setting: ceiling.setting, program: process.program.name });
  return true;
}

/** Parses a size such as `512m`, as the JVM and MySQL do. Returns undefined for other units, such as `Mi`. */
export function parseBinarySize(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([kmgt]?)$/.exec(text.toLowerCase()) ?? [];
  return digits === undefined ? undefined : Number(digits) * 1024 ** ' kmgt'.indexOf(unit || ' ');
}
