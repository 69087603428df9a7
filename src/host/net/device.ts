/**
 * A namespace's devices, routes and neighbours, as plain data for `ip`, `bridge` and the cluster
 * view.
 */
export type DeviceKind = 'loopback' | 'ether' | 'bridge' | 'veth' | 'vxlan' | 'dummy';

export interface Address {
  readonly ip: string;
  readonly prefixLength: number;
}

export interface Device {
  readonly index: number;
  readonly name: string;
  readonly kind: DeviceKind;
  readonly mac: string;
  readonly mtu: number;
  isUp: boolean;
  readonly addresses: Address[];
  /** The bridge that this device is a port of. */
  master?: string;
  /** A veth's other end. */
  readonly peer?: { readonly namespace: string; readonly device: string; readonly index: number };
  /** Whether a veth answers ARP for any address, so that its Pod needs no bridge. */
  readonly hasProxyArp?: boolean;
  readonly vxlan?: Vxlan;
}

export interface Vxlan {
  readonly id: number;
  readonly local: string;
  readonly port: number;
  /** The device that carries the outer packets. */
  readonly device: string;
}

/** One line of `ip route`; `0.0.0.0/0` is `default`. */
export interface Route {
  readonly destination: string;
  readonly via?: string;
  readonly device: string;
  readonly source?: string;
  /**
   * `onlink`: the gateway is directly reachable on the device, although it is in none of its
   * subnets.
   */
  readonly isOnLink?: boolean;
  readonly protocol?: 'kernel' | 'static' | 'bird';
}

/** One line of `ip neigh`: an address and the MAC that it has on a device. */
export interface Neighbour {
  readonly ip: string;
  /** Empty if nobody answered the ARP requests. */
  readonly mac: string;
  readonly device: string;
  readonly isPermanent: boolean;
}

/** One line of `bridge fdb`: a MAC, and the port or remote VTEP that leads to it. */
export interface FdbEntry {
  readonly mac: string;
  readonly device: string;
  /** For a vxlan device, the remote machine's address. */
  readonly remote?: string;
  readonly isPermanent: boolean;
}
