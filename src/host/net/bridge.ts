import { ipNumber, ipText, parseCidr } from './address.ts';
import type { Site } from '../../kernel/index.ts';
import type { RoutedNamespace } from './routed-namespace.ts';

/** The machine on which Pods are attached to a bridge. */
export interface BridgeHost {
  readonly site: Site;
  readonly host: RoutedNamespace;
  bindPod(ip: string, pod: RoutedNamespace): void;
  unbindPod(ip: string): void;
}

/** The bridge plugin's configuration for one Pod. */
export interface Attachment {
  readonly ip: string;
  /** The Pod range of this node: `10.244.1.0/24`. */
  readonly podCidr: string;
  /**
   * The Pod range of the cluster, to which the Pod gets a route. If undefined, it only gets a
   * default route.
   */
  readonly clusterCidr?: string | undefined;
  readonly mtu: number;
  /** The bridge's name. The default is cni0. */
  readonly bridge?: string;
}

/** Returns the first address of the Pod range, which is assigned to cni0. */
export const gatewayOf = (podCidr: string): string => ipText((parseCidr(podCidr)?.base ?? 0) + 1);

/**
 * Returns an error if cni0 still has an address from another range, as after a node rejoined. The
 * plugin leaves the fix to the administrator (`ip link delete cni0`).
 */
export function bridgeProblem(
  { host }: Pick<BridgeHost, 'host'>,
  podCidr: string,
): string | undefined {
  const { addresses = [] } = host.devices.get('cni0') ?? {};
  const gateway = gatewayOf(podCidr);
  if (addresses.length === 0 || addresses.some(({ ip }) => ip === gateway)) return undefined;
  const wanted = `${gateway}/${parseCidr(podCidr)?.prefix ?? 24}`;
  return `failed to set bridge addr: "cni0" already has an IP address different from ${wanted}`;
}

/** Creates a bridge if needed, sets it up, and gives it the first address of a subnet. */
export function ensureBridge(
  host: RoutedNamespace,
  name: string,
  subnet: string,
  mtu: number,
): void {
  const gateway = gatewayOf(subnet);
  const bridge =
    host.devices.get(name) ?? host.addDevice({ name, kind: 'bridge', mac: macFor(gateway), mtu });
  host.setDeviceUp(bridge, true);
  host.addAddress(name, gateway, parseCidr(subnet)?.prefix ?? 24);
}

/**
 * Attaches a Pod as CNI's bridge plugin does: creates cni0 if needed, a veth pair, addresses,
 * routes.
 */
export function attach(machine: BridgeHost, pod: RoutedNamespace, attachment: Attachment): void {
  const { host } = machine;
  const { ip, podCidr, clusterCidr, mtu, bridge: master = 'cni0' } = attachment;
  const prefixLength = parseCidr(podCidr)?.prefix ?? 24;
  const gateway = gatewayOf(podCidr);
  ensureBridge(host, master, podCidr, mtu);
  const random = machine.site.randomFor('device', pod.name);
  const name = `veth${hex8(random.next())}`;
  const index = pod.nextIndex;
  const outside = host.addDevice({
    name,
    kind: 'veth',
    mac: randomMac(random.next(), random.next()),
    mtu,
    master,
    peer: { namespace: pod.name, device: 'eth0', index },
  });
  const mac = macFor(ip);
  pod.addDevice({
    name: 'eth0',
    kind: 'veth',
    mac,
    mtu,
    peer: { namespace: 'host', device: name, index: outside.index },
  });
  pod.addAddress('eth0', ip, prefixLength);
  pod.addRoute({ destination: '0.0.0.0/0', via: gateway, device: 'eth0' });
  if (clusterCidr !== undefined) {
    pod.addRoute({ destination: clusterCidr, via: gateway, device: 'eth0' });
  }
  host.setFdb({ mac, device: name, isPermanent: false });
  machine.bindPod(ip, pod);
}

/** Whether a Pod's eth0, the other end of its veth pair and their bridge, if they need one, are up. */
export function isAttached(host: RoutedNamespace, pod: RoutedNamespace): boolean {
  const inside = pod.devices.get('eth0');
  const outside = host.devices.get(inside?.peer?.device ?? '');
  if (inside?.isUp !== true || outside?.isUp !== true) return false;
  return outside.hasProxyArp === true || host.devices.get(outside.master ?? '')?.isUp === true;
}

/** Returns the MAC address with which a Pod's ARP request is answered, if it is. */
export function arpAnswer(
  machine: { readonly host: RoutedNamespace; podAt(ip: string): RoutedNamespace | undefined },
  pod: RoutedNamespace,
  ip: string,
): string | undefined {
  const { host } = machine;
  const veth = host.devices.get(pod.devices.get('eth0')?.peer?.device ?? '');
  if (veth === undefined || !isAttached(host, pod)) return undefined;
  if (veth.hasProxyArp) return veth.mac;
  if (host.isLocal(ip)) return host.devices.get(veth.master ?? '')?.mac;
  const other = machine.podAt(ip);
  return other && isAttached(host, other) ? other.devices.get('eth0')?.mac : undefined;
}

/** Detaches a Pod: removes its veth pair and its neighbour entry. */
export function detach(machine: BridgeHost, pod: RoutedNamespace): void {
  const device = pod.devices.get('eth0');
  if (device?.peer === undefined) return;
  for (const { ip } of device.addresses) {
    machine.unbindPod(ip);
    machine.host.unlearn(ip, machine.host.devices.get(device.peer.device)?.master ?? 'cni0');
  }
  machine.host.removeDevice(device.peer.device);
  pod.removeDevice('eth0');
}

/** Derives a locally administered MAC from an IP address, as the bridge plugin used to. */
export function macFor(ip: string): string {
  const number = ipNumber(ip) ?? 0;
  const bytes = [0x0a, 0x58, number >>> 24, (number >>> 16) & 255, (number >>> 8) & 255];
  return [...bytes, number & 255].map((byte) => byte.toString(16).padStart(2, '0')).join(':');
}

/** A random, locally administered unicast MAC. */
export function randomMac(a: number, b: number): string {
  const first = ((a >>> 24) & 0xfc) | 0x02;
  const bytes = [first, a >>> 16, a >>> 8, a, b >>> 8, b].map((byte) => byte & 255);
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
}

const hex8 = (number: number): string => number.toString(16).padStart(8, '0');
