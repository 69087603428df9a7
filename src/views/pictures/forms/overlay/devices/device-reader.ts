/** Reads the network devices of a machine and of its Pods. It runs in the machine's thread. */
import type { Machine } from '../../../../../host/index.ts';
import type { Device } from '../../../../../host/net/device.ts';
import { stackOf } from '../../../../../host/net/index.ts';

export interface MachineDevices {
  readonly host: readonly Device[];
  /** The eth0 of each Pod. */
  readonly pods: readonly Device[];
}

export function readDevices(machine: Machine): MachineDevices {
  const { host, namespaces } = stackOf({ machine });
  return {
    host: [...host.devices.values()],
    pods: [...namespaces.values()].flatMap((each) =>
      each === host ? [] : (each.devices.get('eth0') ?? []),
    ),
  };
}
