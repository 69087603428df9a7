/** `bridge` and `arp`: the ports and forwarding entries of bridges, and the neighbours. */
import type { Program } from '../../../host/index.ts';
import type { FdbEntry } from '../../../host/net/device.ts';
import { flagsOf, linkName } from './ip/format.ts';
import { notSimulatedError } from '../../command.ts';
import { netCommand } from './net-command.ts';

/** Formats a line of `bridge fdb`. `master` is the bridge of the entry's device. */
export const fdbText = ({ mac, device, remote, isPermanent }: FdbEntry, master = 'cni0'): string =>
  remote === undefined
    ? `${mac} dev ${device} master ${master} ${isPermanent ? 'permanent' : ''}\n`
    : `${mac} dev ${device} dst ${remote} self permanent\n`;

export const bridge: Program = netCommand('bridge', function* (process, net) {
  const [object = '', ...rest] = process.args.slice(1);
  const dev = rest.includes('dev') ? rest[rest.indexOf('dev') + 1] : undefined;
  const other = rest.find((word) => !['show', 'list', 'dev', dev].includes(word));
  if (/^(-|mdb$|vlan$|vni$|monitor$)/.test(object)) throw notSimulatedError(object, 255);
  if (other !== undefined) throw notSimulatedError(`${object} ${other}`, 255);
  if (object === 'fdb') {
    for (const entry of net.fdb.values()) {
      if (dev !== undefined && dev !== entry.device) continue;
      const text = fdbText(entry, net.devices.get(entry.device)?.master);
      // The selected device is left out of each line.
      process.print(dev === undefined ? text : text.replace(` dev ${dev}`, ''));
    }
    return 0;
  }
  if (object === 'link') {
    for (const device of net.devices.values()) {
      if (device.master === undefined || device.name !== (dev ?? device.name)) continue;
      process.print(
        `${device.index}: ${linkName(device)}: <${flagsOf(device)}> mtu ${device.mtu} ` +
          `master ${device.master} state forwarding priority 32 cost 2 \n`,
      );
    }
    return 0;
  }
  process.printError(`Object "${object}" is unknown, try "bridge help".\n`);
  return 255;
});

export const arp: Program = netCommand('arp', function* (process, net) {
  const other = process.args.slice(1).find((word) => !/^-[an]+$/.test(word));
  if (other !== undefined) throw notSimulatedError(other);
  for (const { ip, mac, device, isPermanent } of net.neighbours.values())
    process.print(
      `? (${ip}) at ${mac ? `${mac} [ether]` : '<incomplete>'}${isPermanent ? ' PERM' : ''} on ${device}\n`,
    );
});
