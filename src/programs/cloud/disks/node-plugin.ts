/**
 * The node plugin of the provider's CSI driver for disks.
 *
 * Simplified (Volumes): In the world `cloud`, the CSI node plugin is a systemd service of each node. A real
 * one is a DaemonSet.
 */
import { diskDriver as driver } from '../../../api/storage.ts';
import { attachedDisksOf } from '../../../host/block-devices/block-devices.ts';
import { zoneLabel } from '../../../host/fleet/fleet.ts';
import { endOnSignal, type Machine, type Program } from '../../../host/index.ts';
import type { Unit } from '../../../host/systemd/index.ts';
import { type CsiNodePlugin, registerCsiPlugin } from '../../../k8s/kubelet/csi/plugins.ts';

const fileSystemTypes = ['ext4', 'ext3', 'ext2', 'xfs'];

const noDevice = (id: string): string =>
  `rpc error: code = NotFound desc = disk ${id} is not attached to this machine`;

const pluginOf = (machine: Machine): CsiNodePlugin => ({
  driver,
  nodeId: machine.name,
  topology: { [zoneLabel]: machine.description.zone ?? '' },
  stage({ volumeHandle, fsType }) {
    const disk = attachedDisksOf(machine).get(volumeHandle);
    if (disk === undefined) return noDevice(volumeHandle);
    const type = fsType || 'ext4';
    if (!fileSystemTypes.includes(type))
      return `rpc error: code = InvalidArgument desc = fsType must be one of ${fileSystemTypes.join(', ')}, not ${type}`;
    if (disk.fileSystem === undefined) disk.format(type);
    return disk.fileSystem?.type === type
      ? disk
      : `rpc error: code = Internal desc = /dev/${disk.deviceName} has the file system ${disk.fileSystem?.type}, not ${type}`;
  },
  expand({ volumeHandle }) {
    const disk = attachedDisksOf(machine).get(volumeHandle);
    return disk === undefined ? noDevice(volumeHandle) : void disk.grow();
  },
});

const program: Program = {
  name: 'csi-disk-node',
  start(process) {
    registerCsiPlugin(process, pluginOf(process.machine));
    process.print(`Serving ${driver} for node ${process.machine.name}\n`);
    return { signal: endOnSignal(process) };
  },
};

export const diskNodePluginUnit: Unit = {
  name: program.name,
  description: `Node plugin of the CSI driver ${driver}`,
  program,
  args: [`/usr/local/bin/${program.name}`],
  restart: 'always',
  restartSec: 1,
  isEnabled: true,
};
