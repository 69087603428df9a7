/**
 * flannel's VXLAN backend: one device, and a route, an ARP entry and an FDB entry for every other
 * node, so that the kernel never has to send an ARP request. Upstream:
 * pkg/backend/vxlan/vxlan_network.go, device.go.
 */
import { randomMac } from '../../host/net/bridge.ts';
import type { Device } from '../../host/net/device.ts';
import type { NetStack } from '../../host/net/stack.ts';
import { type Backend, type SubnetLease, vtepMacOf } from './backend.ts';
import { routeDirectly } from './host-gw.ts';

const vni = 1;
const deviceName = `flannel.${vni}`;
/** The outer headers: Ethernet, IP, UDP, VXLAN. */
const overhead = 50;

export class VxlanBackend implements Backend {
  readonly type = 'vxlan';
  readonly repairDelayMs = 10;
  private readonly stack: NetStack;
  /** Whether nodes in the same subnet, which here are all of them, get a route without VXLAN. */
  private readonly isDirectRouting: boolean;
  private mac: string | undefined;

  constructor(stack: NetStack, isDirectRouting: boolean) {
    this.stack = stack;
    this.isDirectRouting = isDirectRouting;
  }

  get mtu(): number {
    return (this.stack.host.devices.get('eth0')?.mtu ?? 1_500) - overhead;
  }

  register(): string {
    return `{"VNI":${vni},"VtepMAC":"${this.ensureDevice().mac}"}`;
  }

  /** Gives the device the first address of the node's subnet, and removes older addresses. */
  configure(subnet: string): void {
    const { host } = this.stack;
    const device = this.ensureDevice();
    const address = networkAddress(subnet);
    const old = device.addresses.filter(({ ip }) => ip !== address);
    for (const { ip } of old) host.removeAddress(deviceName, ip);
    host.addAddress(deviceName, address, 32);
    host.setDeviceUp(device, true);
  }

  add(lease: SubnetLease): void {
    const mac = vtepMacOf(lease) ?? '';
    const { host } = this.stack;
    if (this.isDirectRouting) return routeDirectly(host, lease);
    const { subnet, publicIP } = lease;
    const via = networkAddress(subnet);
    host.setNeighbour({ ip: via, mac, device: deviceName, isPermanent: true });
    host.setFdb({ mac, device: deviceName, remote: publicIP, isPermanent: true });
    // Another backend may have left a route.
    host.removeRoute(subnet, 'eth0');
    host.addRoute({ destination: subnet, via, device: deviceName, isOnLink: true });
  }

  remove(lease: SubnetLease): void {
    const { host } = this.stack;
    host.removeRoute(lease.subnet);
    host.unlearn(networkAddress(lease.subnet), deviceName);
    host.removeFdb(vtepMacOf(lease) ?? '', deviceName);
  }

  /** Creates the device again. As upstream, the routes come back only when flanneld restarts. */
  repair(subnet: string): (readonly [string, string])[] {
    if (this.stack.host.devices.has(deviceName)) return [];
    this.configure(subnet);
    return [
      ['vxlan_network.go:143', `Interface ${deviceName} deleted`],
      ['vxlan_network.go:102', 'vxlan device missing, attempting to recreate...'],
      ['vxlan_network.go:238', `VXLAN device ${deviceName} recreated successfully`],
    ];
  }

  /** Returns the device, which survives restarts of flanneld. A new one keeps the published MAC. */
  private ensureDevice(): Device {
    const { host, self, site } = this.stack;
    const device =
      host.devices.get(deviceName) ??
      host.addDevice({
        name: deviceName,
        kind: 'vxlan',
        mtu: this.mtu,
        mac:
          this.mac ??
          randomMac(
            site.randomFor('device', deviceName).next(),
            site.randomFor('device', deviceName).next(),
          ),
        vxlan: { id: vni, local: self.ip, port: 8472, device: 'eth0' },
      });
    this.mac = device.mac;
    return device;
  }
}

const networkAddress = (subnet: string): string => subnet.slice(0, subnet.indexOf('/'));
