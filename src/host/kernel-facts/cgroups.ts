/** Control groups: which version is mounted at /sys/fs/cgroup, and which controllers it has. */
import type { Files } from '../files/files.ts';
import { type BootEntry, kernelArgValues } from './boot-entry.ts';

export const cgroupRoot = '/sys/fs/cgroup';
const controllersPath = `${cgroupRoot}/cgroup.controllers`;

/** Version 2 has one tree and a file that lists its controllers. Version 1 has a tree for each. */
export function mountCgroups(files: Files, entry: BootEntry): void {
  const disabled = kernelArgValues(entry, 'cgroup_disable');
  const left = (names: string) => names.split(' ').filter((name) => !disabled.includes(name));
  files.makeDirectory(cgroupRoot);
  // systemd mounts this file system at the same time. Network plugins expect it.
  files.makeDirectory('/sys/fs/bpf');
  if (
    /^(0|false|no)$/.test(kernelArgValues(entry, 'systemd.unified_cgroup_hierarchy').at(-1) ?? '')
  ) {
    for (const name of left('blkio cpu cpuacct cpuset devices freezer hugetlb memory pids')) {
      files.makeDirectory(`${cgroupRoot}/${name}`);
    }
  } else {
    files.write(
      controllersPath,
      `${left('cpuset cpu io memory hugetlb pids rdma misc').join(' ')}\n`,
    );
  }
}

/** Returns the mounted cgroup version and its controllers. */
export function cgroupsOf(files: Files): { version: 1 | 2; controllers: readonly string[] } {
  const names = files.read(controllersPath)?.trim().split(' ');
  // These two need no controller in version 2.
  if (names !== undefined) return { version: 2, controllers: [...names, 'devices', 'freezer'] };
  return { version: 1, controllers: files.list(cgroupRoot) ?? [] };
}
