/**
 * flannel's VXLAN backend: one device, and a route, an ARP entry and an FDB entry for every other
 * node, so that the kernel never has to send an ARP request. Upstream:
 * pkg/backend/vxlan/vxlan_network.go, device.go.
 *
 * Simplified (Pod network): flannel always sends traffic between nodes through VXLAN: there is no
 * direct routing.
 */
import type { Node } from '../../api/types.gen.ts';
import { randomMac } from '../../host/net/bridge.ts';
import type { NetStack } from '../../host/net/stack.ts';

/** A node's subnet and VXLAN endpoint, which it publishes in its annotations. */
export interface SubnetLease {
  /** `10.244.1.0/24`. */
  readonly subnet: string;
  readonly publicIP: string;
  readonly vtepMac: string;
}

const prefix = 'flannel.alpha.coreos.com/';
export const vni = 1;
export const deviceName = `flannel.${vni}`;
/** The outer headers: Ethernet, IP, UDP, VXLAN. */
const overhead = 50;

export const annotationsOf = (publicIP: string, vtepMac: string): Record<string, string> => ({
  [`${prefix}backend-data`]: `{"VNI":${vni},"VtepMAC":"${vtepMac}"}`,
  [`${prefix}backend-type`]: 'vxlan',
  [`${prefix}kube-subnet-manager`]: 'true',
  [`${prefix}public-ip`]: publicIP,
});

/** Reads the lease from a Node's annotations. Returns undefined if they are incomplete. */
export function leaseOf({ metadata, spec }: Node): SubnetLease | undefined {
  const annotations = metadata.annotations ?? {};
  if (annotations[`${prefix}kube-subnet-manager`] !== 'true') return undefined;
  if (annotations[`${prefix}backend-type`] !== 'vxlan') return undefined;
  const vtepMac = /"VtepMAC":"([0-9a-f:]+)"/.exec(annotations[`${prefix}backend-data`] ?? '')?.[1];
  const publicIP = annotations[`${prefix}public-ip`];
  const subnet = spec?.podCIDR;
  if (vtepMac === undefined || publicIP === undefined || subnet === undefined) return undefined;
  return { subnet, publicIP, vtepMac };
}

export class VxlanNetwork {
  private readonly stack: NetStack;
  private readonly leases = new Map<string, SubnetLease>();

  constructor(stack: NetStack) {
    this.stack = stack;
  }

  get mtu(): number {
    return (this.stack.host.devices.get('eth0')?.mtu ?? 1_500) - overhead;
  }

  /**
   * Creates the device if needed, and returns its MAC address, which survives flanneld restarts.
   */
  ensureDevice(): string {
    const { host, self, site } = this.stack;
    const old = host.devices.get(deviceName);
    if (old !== undefined) return old.mac;
    return host.addDevice({
      name: deviceName,
      kind: 'vxlan',
      mtu: this.mtu,
      mac: randomMac(site.random.next(), site.random.next()),
      vxlan: { id: vni, local: self.ip, port: 8472, device: 'eth0' },
    }).mac;
  }

  /** Assigns the first address of the node's subnet to the device, and removes older addresses. */
  ensureAddress(subnet: string): void {
    const { host } = this.stack;
    const address = networkAddress(subnet);
    const old = host.devices.get(deviceName)?.addresses.filter(({ ip }) => ip !== address) ?? [];
    for (const { ip } of old) host.removeAddress(deviceName, ip);
    host.addAddress(deviceName, address, 32);
  }

  /** Adds or updates the route, ARP entry and FDB entry for a node. */
  put(name: string, lease: SubnetLease): void {
    const old = this.leases.get(name);
    if (
      old !== undefined &&
      old.subnet === lease.subnet &&
      old.publicIP === lease.publicIP &&
      old.vtepMac === lease.vtepMac
    )
      return;
    if (old !== undefined) this.remove(name);
    this.leases.set(name, lease);
    const { host } = this.stack;
    const { subnet, publicIP, vtepMac: mac } = lease;
    const via = networkAddress(subnet);
    host.setNeighbour({ ip: via, mac, device: deviceName, isPermanent: true });
    host.setFdb({ mac, device: deviceName, remote: publicIP, isPermanent: true });
    host.addRoute({ destination: subnet, via, device: deviceName, isOnLink: true });
  }

  remove(name: string): void {
    const lease = this.leases.get(name);
    if (lease === undefined) return;
    this.leases.delete(name);
    const { host } = this.stack;
    host.removeRoute(lease.subnet);
    host.unlearn(networkAddress(lease.subnet), deviceName);
    host.removeFdb(lease.vtepMac, deviceName);
  }
}

const networkAddress = (subnet: string): string => subnet.slice(0, subnet.indexOf('/'));
