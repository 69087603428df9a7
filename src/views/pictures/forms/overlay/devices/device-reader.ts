/** Reads the network devices of a machine and of its Pods, and its rules. It runs in the machine's thread. */
import type { Machine } from '../../../../../host/index.ts';
import type { Device } from '../../../../../host/net/device.ts';
import { stackOf } from '../../../../../host/net/index.ts';
import { ruleLine } from '../../../../../host/net/iptables-save.ts';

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

/** Returns a chain of the table `nat`, as `iptables -S` prints it. */
export function readNatChain(machine: Machine, chain: string): string[] {
  const { rules = [] } = stackOf({ machine }).filter.tables.chain('nat', chain) ?? {};
  return rules.map((rule) => ruleLine({ chain, rule }));
}
