/** Writes of many bytes, which take time and can fill a file system. */
import { AttachedDisk } from '../block-devices/attached-disk.ts';
import { attachedDisksOf } from '../block-devices/block-devices.ts';
import type { Process } from '../processes/process.ts';
import { select, sleep } from '../processes/program.ts';
import { largeFileText } from './large-files.ts';
import {
  diskCapacityOf,
  diskUsageOf,
  type MountInfo,
  mountsOf,
  runtimeOf,
} from '../runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { startedWith } from '../../lib/corrections.ts';

/** The disk's write speed. */
export const bytesPerMs = 500_000;

/** Returns the size and the used bytes of a mount, or undefined if it cannot store data. */
export function spaceOf(
  { machine }: Process,
  { at, type, memoryBytes, files, from, remoteSpace }: MountInfo,
): { readonly total: number; readonly used: number } | undefined {
  if (remoteSpace !== undefined)
    return { total: remoteSpace.total, used: remoteSpace.used + (files?.writtenBytes() ?? 0) };
  if (files instanceof AttachedDisk) return files.space;
  if (memoryBytes !== undefined) {
    const ofHost = at === '/dev/shm' ? machine.files.writtenBytes(at) : 0;
    return { total: memoryBytes, used: files?.writtenBytes(from) ?? ofHost };
  }
  if (type !== 'ext4' && type !== 'overlay') return undefined;
  return { total: diskCapacityOf(machine), used: diskUsageOf(machine) };
}

const mountAt = (process: Process, path: string): MountInfo | undefined =>
  mountsOf(process, runtimeOf(process.machine))
    .filter(({ at }) => at === '/' || `${path}/`.startsWith(`${at}/`))
    .toSorted((a, b) => b.at.length - a.at.length)[0];

/** Moves a file with `move`. Within one attached disk, that also works if the disk is full. */
export function moveFile<T>(process: Process, source: string, target: string, move: () => T): T {
  if (attachedDisksOf(process.machine).size === 0) return move();
  const [from, to] = [source, target].map((path) => mountAt(process, path)?.files);
  return from === to && from instanceof AttachedDisk ? from.rename(move) : move();
}

/** Returns the bytes to write at once. In a tmpfs, the first byte above the memory limit is the last. */
function stepBytes(process: Process, path: string): number {
  const isCharged =
    mountAt(process, path)?.memoryBytes !== undefined &&
    startedWith(process.machine, 'resourceModel');
  const untilKill =
    isCharged && process.cgroup ? Math.floor(process.cgroup.memory.freeBytes) + 1 : Infinity;
  return Math.min(1_000 * bytesPerMs, freeBytesAt(process, path), untilKill);
}

/** Returns the free bytes of the file system that has this absolute path. */
export function freeBytesAt(process: Process, path: string): number {
  const mount = mountAt(process, path);
  const { total = 0, used = 0 } = (mount && spaceOf(process, mount)) ?? {};
  return Math.max(0, Math.floor(total - used));
}

/**
 * Appends bytes without contents to a file, at the disk's speed. Returns how many fit, which is
 * less than `bytes` if the file system becomes full.
 */
export function* appendLarge(process: Process, path: string, bytes: number): Coroutine<number> {
  const { files } = process;
  const before = files.read(path) ?? '';
  let written = 0;
  for (;;) {
    const step = Math.min(bytes - written, stepBytes(process, path));
    if (step <= 0) return written;
    yield* sleep(Math.ceil(step / bytesPerMs));
    written += step;
    // The rest of a file that was deleted meanwhile goes nowhere.
    if (files.read(path) === undefined) return Number.isFinite(bytes) ? bytes : written;
    if (files.write(path, before + largeFileText(written)) !== undefined) return written - step;
    // A process that this write has killed reports nothing.
    if (!process.isRunning) yield* select([]);
  }
}
