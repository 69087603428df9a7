/** Explains a packet that a machine or the network has dropped. */
import type { PacketDrop } from '../../../lib/traffic/visitors.ts';
import type { Observer } from '../../observer/observer.ts';
import type { Cause, Diagnosis } from '../diagnosis.ts';
import { causeOn } from '../findings.ts';

/** @param ip the packet's destination, if it is known to exist. */
export function diagnoseDrop(
  { machine, reason, chain }: PacketDrop,
  { definition }: Observer,
  ip?: string,
): Diagnosis {
  const { role } = definition.machines.find(({ name }) => name === machine) ?? {};
  const there = (cause: Cause, command: string): Diagnosis =>
    causeOn(machine, cause, role === 'workstation' ? command : `ssh ${machine} ${command}`);
  const ping = `ping -c 3 ${machine}`;
  const [verb, object = ''] = reason.split(' ');
  if (reason === 'link down') return causeOn(machine, { is: 'machineCableCut' }, ping);
  if (reason === 'powered off') return causeOn(machine, { is: 'machinePoweredOff' }, ping);
  if (reason === 'lost') return causeOn(machine, { is: 'packetLost' }, ping);
  if (verb === 'blocked')
    return there({ is: 'networkPartitioned', peer: object }, `ping -c 3 ${object}`);
  if (verb === 'filter')
    return there(
      { is: 'firewallBlocks', rules: chain ?? object },
      `sudo iptables -S ${chain ?? object}`,
    );
  const isUnrouted = ip !== undefined && /^(nobody is|no route|ICMP network)/.test(reason);
  return there(
    isUnrouted ? { is: 'routeMissing', ip } : { is: 'packetDropped', reason },
    'ip route',
  );
}
