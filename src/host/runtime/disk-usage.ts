/**
 * The usage of a machine's system disk, which holds the system, the images, the containers' writable
 * layers and the Pods' volumes. `df` and the kubelet both report it.
 *
 * Simplified (Linux): Container logs take no disk space, and an image takes its download size. On a
 * full system disk, only `dd`, `fallocate` and `head` fail.
 */
import type { Files } from '../files/files.ts';
import type { Machine } from '../machine.ts';
import { Replica } from '../remote-files/replica.ts';
import { runtimeOf } from './runtime.ts';
import { memoryVolumeBytes } from './resources/oom-killer.ts';

/** The size of the installed operating system. */
const systemBytes = 2_600 * 2 ** 20;

/** Returns the size of the file system, which is a little smaller than the disk. */
export const diskCapacityOf = ({ description: { diskBytes } }: Machine): number =>
  Math.floor((diskBytes * 0.965) / 1024) * 1024;

/** Returns the used bytes. */
export function diskUsageOf(machine: Machine): number {
  const { files } = machine;
  const runtime = runtimeOf(machine);
  const trees = new Set<Files>([files, ...files.mountPoints().map((mount) => mount.files)]);
  for (const container of runtime?.containers.values() ?? []) trees.add(container.files);
  let used =
    systemBytes -
    files.writtenBytes('/dev/shm') -
    memoryVolumeBytes(runtime?.containers.values() ?? []);
  for (const tree of trees) if (!(tree instanceof Replica)) used += tree.writtenBytes();
  for (const { sizeBytes } of runtime?.localImages ?? []) used += sizeBytes;
  return Math.min(used, diskCapacityOf(machine));
}
