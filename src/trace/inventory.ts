/**
 * Writes into history what a machine has of all that a node needs. It reads the machine's files, so
 * it is right whoever has changed them: `sysctl`, `echo 1 > /proc/…`, a package or a boot.
 */
import type { Machine } from '../host/index.ts';
import { forwardingPath } from '../host/kernel-facts/forwarding.ts';
import { loadedModules, swapsInFstab, swapsOf } from '../host/kernel-facts/index.ts';
import { containerdConfigPath, readContainerdConfig } from '../host/runtime/containerd-config.ts';
import { installedPackages } from '../shell/commands/packages/machine/database.ts';
import type { InventoryRecord } from './setup-records.ts';

/** Where all that an inventory says is read. */
const sources = /^\/(proc|sys|etc|var\/lib\/(dpkg|rpm))\//;

function inventoryOf({ name, files }: Machine): InventoryRecord {
  const enforces = files.read('/sys/fs/selinux/enforce')?.trim();
  const containerd = readContainerdConfig(files.read(containerdConfigPath));
  return {
    type: 'inventory',
    machine: name,
    system: /^PRETTY_NAME="(.*)"/m.exec(files.read('/etc/os-release') ?? '')?.[1] ?? 'Linux',
    hostname: files.read('/etc/hostname')?.trim() ?? name,
    hasSwap: swapsOf(files).length > 0,
    hasSwapAtBoot: swapsInFstab(files).length > 0,
    isForwarding: files.read(forwardingPath)?.trim() === '1',
    ...(enforces === undefined ? {} : { selinux: enforces === '1' ? 'enforcing' : 'permissive' }),
    hasCri: typeof containerd === 'string' || containerd.hasCri,
    modules: loadedModules(files),
    packages: [...installedPackages(files)].map(([name, { version, isHeld }]) => ({
      name,
      version,
      isHeld,
    })),
  };
}

/** From now on every change is told; those of one moment as one. */
export function traceInventory(machine: Machine): void {
  const { site } = machine;
  let address: number | undefined;
  let isDue = false;
  let told = '';
  const receive = () => {
    isDue = false;
    if (!machine.isOn) return;
    const inventory = inventoryOf(machine);
    const text = JSON.stringify(inventory);
    if (text !== told) site.trace({ ...inventory });
    told = text;
  };
  const lookSoon = () => {
    if (isDue) return;
    isDue = true;
    address ??= site.register({ receive });
    site.after(0, address, { type: 'inventory' });
  };
  machine.onBoot(() => {
    // That a boot has changed nothing is news, too.
    told = '';
    lookSoon();
  });
  machine.files.watch((path) => {
    if (machine.isOn && sources.test(path)) lookSoon();
  });
}
