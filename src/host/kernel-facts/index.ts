/**
 * The kernel state in /proc and /sys: swap, sysctls, modules, cgroups, SELinux. Each boot rebuilds
 * it from the boot loader's entry and the files in /etc. A disk may also come with it already set.
 */
import type { Files } from '../files/files.ts';
import type { Machine } from '../machine.ts';
import { appArmorRoot, startAppArmor } from './apparmor.ts';
import { bootEntryOf, limitsOf } from './boot-entry.ts';
import { cgroupRoot, mountCgroups } from './cgroups.ts';
import { loadModule, modulesPath } from './modules.ts';
import { selinuxRoot, startSelinux } from './selinux.ts';
import { parameterFiles, readParameters, setParameter, startParameters } from './sysctl.ts';
import { addSwap, swapsInFstab, swapsPath, writeSwaps } from './swap.ts';
import { allocateBootHugePages } from './huge-pages.ts';

export { bootEntryOf, bootFiles, kernelRelease } from './boot-entry.ts';
export { cgroupsOf } from './cgroups.ts';
export { configuredSelinux, enforcePath } from './selinux.ts';
export { loadedModules, loadModule, modulesPath, unloadModule } from './modules.ts';
export {
  parameterFiles,
  parameterPath,
  readParameters,
  setParameter,
  startParameters,
} from './sysctl.ts';
export { addSwap, type Swap, swapsInFstab, swapsOf, swapsPath, writeSwaps } from './swap.ts';

/** Does what the kernel and systemd do at boot, before the first service starts. */
export function startKernel(machine: Machine): void {
  const { files, hardware } = machine;
  const entry = bootEntryOf(files);
  const { cpus, memoryBytes } = limitsOf(entry);
  machine.description = {
    ...hardware,
    cpus: Math.min(cpus, hardware.cpus),
    memoryBytes: Math.min(memoryBytes, hardware.memoryBytes),
  };
  files.write(
    '/proc/cmdline',
    `BOOT_IMAGE=/boot/vmlinuz-${entry.release} ${entry.args.join(' ')}\n`,
  );
  mountCgroups(files, entry);
  startSelinux(files, entry);
  startAppArmor(files);
  startParameters(files);
  allocateBootHugePages(machine, entry);
  setParameter(files, 'kernel.osrelease', entry.release);
  files.write(modulesPath, '');
  loadListedModules(files);
  setListedParameters(files);
  writeSwaps(files, []);
  for (const path of swapsAtBoot(files)) addSwap(files, path);
}

/** Returns the swap areas that a boot enables. */
export const swapsAtBoot = (files: Files): readonly string[] =>
  files.follow('/etc/systemd/system/swap.target') === '/dev/null'
    ? []
    : swapsInFstab(files).filter((path) => files.stat(path) !== undefined);

export function loadListedModules(files: Files): void {
  for (const name of listedModules(files)) loadModule(files, name);
}

/** Returns the modules in /etc/modules-load.d, and in /etc/modules, which Ubuntu links there. */
export function listedModules(files: Files): string[] {
  const paths = (files.list('/etc/modules-load.d') ?? [])
    .filter((name) => name.endsWith('.conf'))
    .map((name) => `/etc/modules-load.d/${name}`);
  if (files.stat('/etc/redhat-release') === undefined) paths.push('/etc/modules');
  return paths
    .flatMap((path) => (files.read(path) ?? '').split('\n'))
    .filter((line) => /^\s*[^#;\s]/.test(line))
    .map((line) => line.trim());
}

/** Applies the sysctls in /etc/sysctl.d and the other configuration files. */
export function setListedParameters(files: Files): void {
  for (const path of parameterFiles(files)) {
    for (const [name, value] of readParameters(files.read(path) ?? '')) {
      setParameter(files, name, value);
    }
  }
}

/** Removes the kernel's state when the machine loses power. */
export function clearKernelState(files: Files): void {
  for (const path of [swapsPath, modulesPath, '/proc/sys', cgroupRoot, selinuxRoot, appArmorRoot])
    files.remove(path);
}
