/** `ip link` and `ip address`. */
import { parseCidr } from '../../../../host/net/address.ts';
import { detach, randomMac } from '../../../../host/net/bridge.ts';
import type { Device } from '../../../../host/net/device.ts';
import { stackOf } from '../../../../host/net/stack.ts';
import { qdiscOf, setLinkUp, withLinkState } from '../link-state.ts';
import { notSimulatedError } from '../../../command.ts';
import { NetCommandError } from '../net-command.ts';
import { applyOutputOptions, briefText, deviceText } from './format.ts';
import {
  type IpRequest,
  deviceNamed,
  invalidPrefixError,
  netlinkError,
  parseKeywords,
  requireNetAdmin,
} from './request.ts';

function showDevices(request: IpRequest, isLink: boolean): void {
  const { process, net, options } = request;
  const values = parseKeywords(request.words, {
    implied: 'dev',
    valued: isLink ? 'type master' : 'type master scope',
    switches: 'up',
    notSimulated: 'group vrf nomaster to label dynamic permanent primary secondary',
  });
  const name = values.get('dev');
  if (name !== undefined && !net.devices.has(name))
    throw new NetCommandError(`Device "${name}" does not exist.`, 1);
  for (const own of net.devices.values()) {
    const device = withLinkState(process, own);
    const scope = device.addresses.length === 0 ? '' : device.name === 'lo' ? 'host' : 'global';
    const actual = { dev: device.name, type: device.kind, master: device.master, scope };
    if (Object.entries(actual).some(([key, value]) => (values.get(key) ?? value) !== value))
      continue;
    if (values.has('up') && !device.isUp) continue;
    const text = deviceText(device, qdiscOf(process, device), isLink, options.has('details'));
    if (!options.has('brief')) process.print(applyOutputOptions(text, options, isLink));
    else if (isLink || !options.has('4') || scope !== '') process.print(briefText(device, isLink));
  }
}

export function ipLink(request: IpRequest): void {
  const { process, verb, words } = request;
  if (verb === 'show') return showDevices(request, true);
  requireNetAdmin(request);
  if (verb === 'add') return addLink(request);
  const values = parseKeywords(words, {
    implied: 'dev',
    switches: verb === 'delete' ? '' : 'up down',
    notSimulated: `mtu name address broadcast master nomaster netns alias promisc arp multicast
      allmulticast txqueuelen txqlen qlen group type xdp vf carrier`,
  });
  const device = deviceNamed(request, values.get('dev'));
  if (verb === 'delete') deleteLink(request, device);
  else if (values.has('up') || values.has('down')) setLinkUp(process, device, values.has('up'));
}

function addLink(request: IpRequest): void {
  const { net, process, words } = request;
  const type = words[words.indexOf('type') + 1];
  if (!words.includes('type'))
    throw new NetCommandError('Not enough information: "type" argument is required', 255);
  if (type !== 'dummy' && type !== 'bridge')
    throw notSimulatedError(`adding a device of type ${type ?? ''}`, 255);
  const notSimulated = 'link mtu address broadcast txqueuelen index netns master up';
  const values = parseKeywords(words, { implied: 'name', valued: 'type dev', notSimulated });
  const name = values.get('name') ?? values.get('dev') ?? `${type}0`;
  if (net.devices.has(name)) throw netlinkError(request, 'File exists');
  const { random } = process;
  const mac = randomMac(random.next(), random.next());
  net.setDeviceUp(net.addDevice({ name, kind: type, mac, mtu: 1_500 }), false);
}

function deleteLink(request: IpRequest, { name, kind, peer }: Device): void {
  if (kind === 'loopback' || kind === 'ether')
    throw netlinkError(request, 'Operation not supported');
  const { net, process } = request;
  const stack = stackOf(process);
  const pod = net.isHost ? stack.namespaces.get(peer?.namespace ?? '') : net;
  // Deleting either end of a veth pair deletes both.
  if (kind === 'veth' && pod !== undefined) detach(stack, pod);
  else net.removeDevice(name);
}

export function ipAddress(request: IpRequest): void {
  const { net, process, verb, words } = request;
  if (verb === 'show') return showDevices(request, false);
  requireNetAdmin(request);
  const values = parseKeywords(words, {
    implied: verb === 'flush' ? 'dev' : 'local',
    valued: 'dev',
    notSimulated:
      'peer broadcast brd anycast label scope metric valid_lft preferred_lft noprefixroute to',
  });
  const text = values.get('local') ?? '';
  const block = parseCidr(text);
  if (verb !== 'flush' && block === undefined) throw invalidPrefixError(text);
  const device = deviceNamed(request, values.get('dev'));
  if (device.kind === 'ether')
    throw notSimulatedError("changing the addresses of a machine's eth0", 255);
  const [ip = ''] = text.split('/');
  const found = device.addresses.filter((address) => verb === 'flush' || address.ip === ip);
  if (verb === 'add' && net.isLocal(ip))
    throw new NetCommandError('Error: ipv4: Address already assigned.', 2);
  if (verb === 'delete' && found.length === 0)
    throw new NetCommandError('Error: ipv4: Address not found.', 2);
  const stack = stackOf(process);
  const isOnBridge = !net.isHost && device.kind === 'veth';
  if (verb === 'add') {
    if (isOnBridge && stack.podAt(ip) !== undefined)
      throw notSimulatedError('an address that two Pods have', 255);
    net.addAddress(device.name, ip, block?.prefix ?? 32);
    if (isOnBridge) stack.bindPod(ip, net);
    return;
  }
  if (found.some((address) => address.ip === '127.0.0.1'))
    throw notSimulatedError('deleting 127.0.0.1', 255);
  for (const address of found) {
    net.removeAddress(device.name, address.ip);
    if (isOnBridge) stack.unbindPod(address.ip);
  }
  if (device.addresses.length > 0) return;
  for (const route of net.routes)
    if (route.device === device.name) net.removeRoute(route.destination, route.device);
}
