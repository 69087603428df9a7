/**
 * The node plugins of CSI drivers that run on a machine. Upstream: pkg/kubelet/pluginmanager,
 * pkg/volume/csi/csi_drivers_store.go.
 *
 * Simplified (Volumes): The kubelet calls a CSI node plugin directly, not through its socket. It unmounts a
 * volume even while the plugin is not running.
 */
import type { PersistentVolume } from '../../../api/types.gen.ts';
import type { Files, Machine, Process } from '../../../host/index.ts';

export type CsiSource = NonNullable<PersistentVolume['spec']['csi']>;

export interface CsiNodePlugin {
  readonly driver: string;
  /** The name by which the driver's controller plugin knows this machine. */
  readonly nodeId: string;
  /** The node's labels that say which volumes it can reach. */
  readonly topology: Readonly<Record<string, string>>;
  /** Returns a volume's file system, or an error. It may be called again for a staged volume. */
  stage(source: CsiSource): Files | string;
  /** Grows a volume's file system to the size of its device. Returns an error, if any. */
  expand(source: CsiSource): string | undefined;
}

export interface PluginRegistry {
  /** By the driver's name. */
  readonly plugins: Map<string, CsiNodePlugin>;
  /** Called after a plugin has started or stopped. */
  onChange: (() => void) | undefined;
}

const registries = new WeakMap<Machine, PluginRegistry>();

export function pluginRegistryOf(machine: Machine): PluginRegistry {
  const registry = registries.get(machine) ?? { plugins: new Map(), onChange: undefined };
  registries.set(machine, registry);
  return registry;
}

/** Registers a plugin with the machine's kubelet, until the process exits. */
export function registerCsiPlugin(process: Process, plugin: CsiNodePlugin): void {
  const { machine } = process;
  const registry = pluginRegistryOf(machine);
  const folder = '/var/lib/kubelet/plugins_registry';
  const socket = `${folder}/${plugin.driver}-reg.sock`;
  machine.files.makeDirectory(folder);
  machine.files.write(socket, '', 0o700);
  registry.plugins.set(plugin.driver, plugin);
  registry.onChange?.();
  process.onExit(() => {
    machine.files.remove(socket);
    registry.plugins.delete(plugin.driver);
    if (machine.isOn) registry.onChange?.();
  });
}
