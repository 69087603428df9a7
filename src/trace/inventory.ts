/**
 * Traces which of a node's prerequisites a machine has. It reads the machine's files, so it sees
 * every change, whether by `sysctl`, `echo 1 > /proc/…`, a package or a boot.
 */
import type { Machine } from '../host/index.ts';
import { forwardingPath } from '../host/kernel-facts/forwarding.ts';
import { loadedModules, swapsInFstab, swapsOf } from '../host/kernel-facts/index.ts';
import { programIn } from '../host/files/executable.ts';
import { readContainerdConfig } from '../host/runtime/containerd/read-config.ts';
import { containerdRelease } from '../host/runtime/containerd/releases.ts';
import { installedPackages } from '../shell/commands/packages/machine/database.ts';
import type { InventoryRecord } from './setup-records.ts';

/** The paths from which the inventory is read. */
const sources = /^\/(proc|sys|etc|var\/lib\/(dpkg|rpm))\//;

function inventoryOf({ name, files }: Machine): InventoryRecord {
  const enforces = files.read('/sys/fs/selinux/enforce')?.trim();
  const program = programIn(files.read('/usr/bin/containerd') ?? '');
  const containerd = readContainerdConfig(files, program?.split(' ')[1] ?? containerdRelease);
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

/** Traces every change from now on. Simultaneous changes become one record. */
export function traceInventory(machine: Machine): void {
  const { site } = machine;
  let address: number | undefined;
  let isDue = false;
  let lastTraced = '';
  const receive = () => {
    isDue = false;
    if (!machine.isOn) return;
    const inventory = inventoryOf(machine);
    const text = JSON.stringify(inventory);
    if (text !== lastTraced) site.trace({ ...inventory });
    lastTraced = text;
  };
  const scheduleCheck = () => {
    if (isDue) return;
    isDue = true;
    address ??= site.register({ receive });
    site.after(0, address, { type: 'inventory' });
  };
  machine.onBoot(() => {
    // Trace after every boot, even if nothing has changed.
    lastTraced = '';
    scheduleCheck();
  });
  machine.files.watch((path) => {
    if (machine.isOn && sources.test(path)) scheduleCheck();
  });
}
