/** `ifconfig` of net-tools 2.10. BusyBox uses the format of net-tools before version 2. */
import type { Process, Program } from '../../../host/index.ts';
import { broadcastOf, maskText, parseCidr } from '../../../host/net/address.ts';
import type { Device } from '../../../host/net/device.ts';
import type { Namespace } from '../../../host/net/namespace.ts';
import { gnuOrBusybox, isGnu } from '../gnu.ts';
import { setLinkUp, withLinkState } from './link-state.ts';
import { notSimulatedError } from '../../command.ts';
import { NetCommandError, isNetAdmin, netCommand } from './net-command.ts';

export const ifconfig: Program = netCommand('ifconfig', function* (process, net) {
  const words = process.args.slice(1);
  const [name, ...changes] = words.filter((word) => word !== '-a');
  if (name?.startsWith('-')) throw notSimulatedError(name, 1);
  if (name !== undefined && changes.length > 0) return change(process, net, name, changes);
  const wanted = [...net.devices.values()]
    .map((device) => withLinkState(process, device))
    .filter((one) => (name === undefined ? one.isUp || words.includes('-a') : one.name === name));
  if (name !== undefined && wanted.length === 0) {
    const message = `${name}: error fetching interface information: Device not found`;
    throw new NetCommandError(gnuOrBusybox(process, message, `ifconfig: ${message}`), 1);
  }
  for (const device of wanted)
    process.print(isGnu(process) ? formatGnu(device) : formatBusybox(device));
});

function change(process: Process, net: Namespace, name: string, words: readonly string[]): void {
  const failure = (gnu: string, busybox: string) =>
    isGnu(process) ? new NetCommandError(gnu, 255) : new NetCommandError(`ifconfig: ${busybox}`, 1);
  const device = net.devices.get(name);
  if (device === undefined) {
    const gnu = `${name}: ERROR while getting interface flags: No such device`;
    throw failure(gnu, 'SIOCGIFFLAGS: No such device');
  }
  const other = words.find((word) => word !== 'up' && word !== 'down');
  const request = other === undefined ? 'FLAGS' : other === 'mtu' ? 'MTU' : 'ADDR';
  const refusal = `SIOCSIF${request}: Operation not permitted`;
  if (!isNetAdmin(process)) throw failure(refusal, refusal);
  if (other !== undefined) throw notSimulatedError(`changing more than "up" and "down"`, 1);
  setLinkUp(process, device, words.at(-1) === 'up');
}

interface DeviceAddress {
  readonly ip: string;
  readonly mask: string;
  readonly broadcast: string;
}

const addressesOf = ({ addresses }: Device): DeviceAddress[] =>
  addresses.slice(0, 1).map(({ ip, prefixLength }) => {
    const block = parseCidr(`${ip}/${prefixLength}`);
    return {
      ip,
      mask: maskText(prefixLength),
      broadcast: block === undefined ? ip : broadcastOf(block),
    };
  });

function formatGnu(device: Device): string {
  const { name, kind, mtu, mac, isUp } = device;
  const isLoop = kind === 'loopback';
  const flags = isLoop
    ? isUp
      ? '73<UP,LOOPBACK,RUNNING>'
      : '8<LOOPBACK>'
    : isUp
      ? '4163<UP,BROADCAST,RUNNING,MULTICAST>'
      : '4098<BROADCAST,MULTICAST>';
  const addresses = addressesOf(device).map(
    ({ ip, mask, broadcast }) =>
      `        inet ${ip}  netmask ${mask}${isLoop ? '' : `  broadcast ${broadcast}`}\n`,
  );
  const link = isLoop
    ? 'loop  txqueuelen 1000  (Local Loopback)'
    : `ether ${mac}  txqueuelen 1000  (Ethernet)`;
  return `${name}: flags=${flags}  mtu ${mtu}\n${addresses.join('')}        ${link}\n\n`;
}

function formatBusybox(device: Device): string {
  const { name, kind, mtu, mac, isUp } = device;
  const isLoop = kind === 'loopback';
  const link = isLoop ? 'Local Loopback  ' : `Ethernet  HWaddr ${mac.toUpperCase()}  `;
  const flags = `${isLoop ? 'LOOPBACK' : 'BROADCAST'}${isUp ? ' RUNNING' : ''}${isLoop ? '' : ' MULTICAST'}`;
  const indent = ' '.repeat(10);
  const addresses = addressesOf(device).map(
    ({ ip, mask, broadcast }) =>
      `${indent}inet addr:${ip}${isLoop ? '' : `  Bcast:${broadcast}`}  Mask:${mask}\n`,
  );
  return (
    `${name.padEnd(9)} Link encap:${link}\n${addresses.join('')}` +
    `${indent}${isUp ? 'UP ' : ''}${flags}  MTU:${mtu}  Metric:1\n\n`
  );
}
