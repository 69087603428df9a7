/** Formats devices, routes and neighbours as iproute2 prints them. */
import { broadcastOf, parseCidr } from '../../../../host/net/address.ts';
import type { Device, Neighbour, Route } from '../../../../host/net/device.ts';

/** Applies `-4` (only IPv4 addresses) and `-o` (one line each) to a device's text. */
export function applyOutputOptions(
  text: string,
  options: ReadonlySet<string>,
  isLink: boolean,
): string {
  const [head = '', ...lines] = text.trimEnd().split('\n');
  const isOneLine = options.has('oneline');
  if (isLink) return isOneLine ? `${[head, ...lines].join('\\')}\n` : text;
  if (!isOneLine && !options.has('4')) return text;
  const addresses = lines.flatMap((line, at) =>
    line.startsWith('    inet ') ? [[line, lines[at + 1] ?? '']] : [],
  );
  if (isOneLine)
    return addresses
      .map((pair) => `${head.replace(/(@\w+)?: <.*/, '')}${pair.join('\\')}\n`)
      .join('');
  return addresses.length === 0 ? '' : `${[head, ...addresses.flat()].join('\n')}\n`;
}

/** A device as commands show it. A veth has no carrier while its other end is down. */
export type ShownDevice = Device & { readonly hasNoCarrier?: boolean };

export function flagsOf({ kind, isUp, hasNoCarrier }: ShownDevice): string {
  const flags =
    kind === 'loopback' ? ['LOOPBACK'] : ['BROADCAST', kind === 'dummy' ? 'NOARP' : 'MULTICAST'];
  if (isUp && hasNoCarrier) return ['NO-CARRIER', ...flags, 'UP'].join(',');
  return [...flags, ...(isUp ? ['UP', 'LOWER_UP'] : [])].join(',');
}

const stateOf = ({ kind, isUp, hasNoCarrier }: ShownDevice): string =>
  !isUp || hasNoCarrier ? 'DOWN' : /loopback|vxlan|dummy/.test(kind) ? 'UNKNOWN' : 'UP';

export const linkName = ({ name, peer }: Device): string =>
  peer === undefined ? name : `${name}@if${peer.index}`;

export function deviceText(
  device: ShownDevice,
  queue: string,
  isLink: boolean,
  isDetailed: boolean,
): string {
  const { index, kind, mtu, mac, master, addresses, vxlan } = device;
  const state = stateOf(device);
  const under = master === undefined ? '' : ` master ${master}`;
  const length = kind === 'veth' || kind === 'vxlan' ? ' ' : ' qlen 1000';
  const link = kind === 'loopback' ? 'loopback' : 'ether';
  const broadcast = kind === 'loopback' ? '00:00:00:00:00:00' : 'ff:ff:ff:ff:ff:ff';
  const side = device.peer === undefined ? '' : ' link-netnsid 0';
  const mode = isLink ? ' mode DEFAULT' : '';
  let text =
    `${index}: ${linkName(device)}: <${flagsOf(device)}> mtu ${mtu} qdisc ${queue}${under} ` +
    `state ${state}${mode} group default${length}\n`;
  text += `    link/${link} ${mac} brd ${broadcast}${side}\n`;
  if (isDetailed && vxlan !== undefined) {
    text +=
      `    vxlan id ${vxlan.id} local ${vxlan.local} dev ${vxlan.device} srcport 0 0 ` +
      `dstport ${vxlan.port} nolearning ttl auto ageing 300 ` +
      'udpcsum noudp6zerocsumtx noudp6zerocsumrx\n';
  }
  if (isLink) return text;
  for (const { ip: address, prefixLength } of addresses) {
    const block = parseCidr(`${address}/${prefixLength}`);
    const brd =
      prefixLength === 32 || kind === 'loopback' || block === undefined
        ? ''
        : ` brd ${broadcastOf(block)}`;
    const scope = kind === 'loopback' ? 'host' : 'global';
    text += `    inet ${address}/${prefixLength}${brd} scope ${scope} ${device.name}\n`;
    text += `       valid_lft forever preferred_lft forever\n`;
  }
  return text;
}

export function briefText(device: ShownDevice, isLink: boolean): string {
  const state = stateOf(device);
  const rest = isLink
    ? `${device.mac} <${flagsOf(device)}>`
    : device.addresses.map((a) => `${a.ip}/${a.prefixLength}`).join(' ');
  return `${linkName(device).padEnd(16)} ${state.padEnd(14)} ${rest} \n`;
}

export function routeText({ destination, via, device, source, isOnLink, protocol }: Route): string {
  const parts = [destination === '0.0.0.0/0' ? 'default' : destination.replace(/\/32$/, '')];
  if (via !== undefined) parts.push(`via ${via}`);
  parts.push(`dev ${device}`);
  if (protocol === 'kernel' || protocol === 'bird') parts.push(`proto ${protocol}`);
  if (via === undefined) parts.push('scope link');
  if (source !== undefined) parts.push(`src ${source}`);
  if (isOnLink) parts.push('onlink');
  return `${parts.join(' ')} \n`;
}

export function byDestination(a: Route, b: Route): number {
  const [x, y] = [parseCidr(a.destination), parseCidr(b.destination)];
  return (x?.base ?? 0) - (y?.base ?? 0) || (x?.prefix ?? 0) - (y?.prefix ?? 0);
}

export const neighbourText = ({ ip: address, device, mac, isPermanent }: Neighbour): string =>
  mac === ''
    ? `${address} dev ${device} FAILED \n`
    : `${address} dev ${device} lladdr ${mac} ${isPermanent ? 'PERMANENT' : 'REACHABLE'} \n`;
