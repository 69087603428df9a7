import { cidrText, parseCidr } from './address.ts';
import type { Device, FdbEntry, Neighbour, Route } from './device.ts';
import { RouteTable } from './route-table.ts';
import { beforeChange } from '../processes/command-tracer.ts';

/** A namespace's devices, addresses, routes and neighbours, as `ip` and `bridge` show them. */
export class Links {
  readonly devices = new Map<string, Device>();
  readonly neighbours = new Map<string, Neighbour>();
  readonly fdb = new Map<string, FdbEntry>();
  private readonly table = new RouteTable();
  private readonly local = new Set<string>();
  private readonly changed: () => void;
  private lastDevice = 0;
  /** Incremented by every change that could affect a packet's path. */
  version = 0;

  /** @param changed called after every change that could affect a packet's path. */
  constructor(changed: () => void) {
    this.changed = () => {
      this.version += 1;
      changed();
    };
    this.addDevice({ name: 'lo', kind: 'loopback', mac: '00:00:00:00:00:00', mtu: 65_536 });
    this.addAddress('lo', '127.0.0.1', 8);
  }

  /** The first address that is not on the loopback device. */
  get ip(): string | undefined {
    for (const device of this.devices.values()) {
      if (device.kind !== 'loopback' && device.addresses[0]) return device.addresses[0].ip;
    }
    return undefined;
  }

  /** The routes in lookup order, most specific first. */
  get routes(): readonly Route[] {
    return this.table.routes;
  }

  /** The index that the next device will get. */
  get nextIndex(): number {
    return this.lastDevice + 1;
  }

  snapshot(): string {
    return JSON.stringify([
      [...this.devices.values()],
      this.routes,
      [...this.neighbours.values(), ...this.fdb.values()].filter(({ isPermanent }) => isPermanent),
    ]);
  }

  /** Removes everything except the loopback device. */
  protected clearLinks(): void {
    for (const name of [...this.devices.keys()]) if (name !== 'lo') this.removeDevice(name);
    this.lastDevice = 1;
    this.neighbours.clear();
    this.fdb.clear();
  }

  addDevice(device: Omit<Device, 'index' | 'isUp' | 'addresses'>): Device {
    beforeChange(this);
    this.lastDevice += 1;
    const added: Device = { ...device, index: this.lastDevice, isUp: true, addresses: [] };
    this.devices.set(added.name, added);
    return added;
  }

  removeDevice(name: string): void {
    beforeChange(this);
    const device = this.devices.get(name);
    if (device === undefined) return;
    this.devices.delete(name);
    for (const { ip } of device.addresses) this.local.delete(ip);
    // Detach the ports of a deleted bridge.
    if (device.kind === 'bridge') {
      for (const port of this.devices.values()) if (port.master === name) delete port.master;
    }
    this.table.remove((route) => route.device === name);
    for (const [key, entry] of this.neighbours)
      if (entry.device === name) this.neighbours.delete(key);
    for (const [key, entry] of this.fdb) if (entry.device === name) this.fdb.delete(key);
    this.changed();
  }

  /** Sets a device up or down. Of its routes, only those to its own subnets come back. */
  setDeviceUp(device: Device, isUp: boolean): void {
    beforeChange(this);
    if (device.isUp === isUp) return;
    device.isUp = isUp;
    this.table.remove((route) => route.device === device.name && route.protocol !== 'kernel');
    this.changed();
  }

  /** Adds an address and the route to its subnet. */
  addAddress(name: string, ip: string, prefixLength: number): void {
    beforeChange(this);
    const device = this.devices.get(name);
    if (device === undefined || this.local.has(ip)) return;
    device.addresses.push({ ip, prefixLength });
    this.local.add(ip);
    this.changed();
    const subnet = parseCidr(`${ip}/${prefixLength}`);
    if (subnet === undefined || prefixLength === 32 || device.kind === 'loopback') return;
    // A secondary address uses the route of the first one.
    if (
      this.routes.some((route) => route.device === name && route.destination === cidrText(subnet))
    )
      return;
    this.addRoute({ destination: cidrText(subnet), device: name, source: ip, protocol: 'kernel' });
  }

  removeAddress(name: string, ip: string): void {
    beforeChange(this);
    const device = this.devices.get(name);
    const at = device?.addresses.findIndex((address) => address.ip === ip) ?? -1;
    if (device === undefined || at < 0) return;
    device.addresses.splice(at, 1);
    this.local.delete(ip);
    this.table.remove((route) => route.device === name && route.source === ip);
    this.changed();
  }

  addRoute(route: Route): void {
    beforeChange(this);
    this.table.add(route);
    this.changed();
  }

  /** Removes the routes to a destination, or only the one through `device`. */
  removeRoute(destination: string, device?: string): void {
    beforeChange(this);
    this.table.remove(
      (route) => route.destination === destination && route.device === (device ?? route.device),
    );
    this.changed();
  }

  neighbour(ip: string, device: string): Neighbour | undefined {
    return this.neighbours.get(`${device} ${ip}`);
  }

  /** `ip neigh replace … lladdr … nud permanent`. */
  setNeighbour(neighbour: Neighbour): void {
    beforeChange(this);
    this.neighbours.set(`${neighbour.device} ${neighbour.ip}`, neighbour);
    this.changed();
  }

  /** Records the result of ARP, and returns the entry. `mac` is empty if nobody answered. */
  learn(ip: string, mac: string, device: string): Neighbour {
    const key = `${device} ${ip}`;
    const known = this.neighbours.get(key);
    if (known !== undefined && (known.mac === '') === (mac === '')) return known;
    const learned = { ip, mac, device, isPermanent: false };
    this.neighbours.set(key, learned);
    return learned;
  }

  unlearn(ip: string, device: string): void {
    beforeChange(this);
    if (this.neighbours.delete(`${device} ${ip}`)) this.changed();
  }

  fdbEntry(mac: string, device: string): FdbEntry | undefined {
    return this.fdb.get(`${device} ${mac}`);
  }

  setFdb(entry: FdbEntry): void {
    beforeChange(this);
    this.fdb.set(`${entry.device} ${entry.mac}`, entry);
    this.changed();
  }

  removeFdb(mac: string, device: string): void {
    beforeChange(this);
    if (this.fdb.delete(`${device} ${mac}`)) this.changed();
  }

  isLocal(ip: string): boolean {
    return this.local.has(ip) || ip.startsWith('127.');
  }

  /** The route that a packet to `ip` takes. */
  route(ip: string): Route | undefined {
    return this.table.find(ip, (route) => this.devices.get(route.device)?.isUp ?? false);
  }

  deviceFor(ip: string): string | undefined {
    return this.isLocal(ip) ? 'lo' : this.route(ip)?.device;
  }

  addressOf(device: string): string | undefined {
    return this.devices.get(device)?.addresses[0]?.ip;
  }

  /** The address that a packet to `ip` gets as its source. */
  sourceFor(ip: string): string | undefined {
    if (this.isLocal(ip)) return ip;
    const route = this.route(ip);
    if (route === undefined) return undefined;
    const source = route.source ?? this.addressOf(route.device);
    // The veth of a routed Pod has no address of its own.
    return source ?? (this.devices.get(route.device)?.hasProxyArp ? this.ip : undefined);
  }
}
