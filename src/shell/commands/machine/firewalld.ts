/**
 * firewalld (1.3). A packet's source or interface selects its zone. Traffic that the zone does not
 * allow is rejected with "no route to host".
 *
 * Simplified (Firewalls and SELinux): firewalld has no rich rules, policies or port forwarding.
 * Masquerading can be turned on, but does not change packets.
 */
import { endOnSignal, type Files, type Machine, type Program } from '../../../host/index.ts';
import { type Firewall, isInCidr, stackOf } from '../../../host/net/index.ts';

/** The kinds of item that a zone can list. */
export type ZoneItem = 'interface' | 'source' | 'service' | 'port' | 'masquerade';
export type ZoneItems = Partial<Record<ZoneItem, readonly string[]>>;

export interface Zone {
  /**
   * The action for traffic that the zone does not list: `default`, `ACCEPT`, `DROP`, `%%REJECT%%`.
   */
  readonly target: string;
  readonly items: ZoneItems;
}

/** All zones of the runtime or the permanent configuration. */
export interface Zones {
  defaultZone: string;
  readonly byName: Map<string, Zone>;
}

export const settingsPath = '/etc/firewalld/firewalld.conf';
export const zonesFolder = '/etc/firewalld/zones';

/** The ports of the predefined services, by name. */
export const firewalldServices: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cockpit: '9090/tcp',
    'dhcpv6-client': '546/udp',
    dns: '53/tcp 53/udp',
    'etcd-client': '2379/tcp',
    'etcd-server': '2380/tcp',
    http: '80/tcp',
    https: '443/tcp',
    'kube-apiserver': '6443/tcp',
    'kube-control-plane-secure': '2379-2380/tcp 6443/tcp 10257/tcp 10259/tcp',
    'kube-nodeport-services': '30000-32767/tcp',
    'kube-worker': '10250/tcp 30000-32767/tcp',
    kubelet: '10250/tcp',
    mdns: '5353/udp',
    mountd: '20048/tcp 20048/udp',
    nfs: '2049/tcp',
    nfs3: '2049/tcp 2049/udp',
    'rpc-bind': '111/tcp 111/udp',
    'samba-client': '137-138/udp',
    ssh: '22/tcp',
  }),
);

/** Formats a zone's XML file. */
export function zoneText(target: string, items: ZoneItems): string {
  const element = (item: string, value: string) => {
    const [port, protocol] = value.split('/');
    if (item === 'port') return `port port="${port}" protocol="${protocol}"`;
    return item === 'masquerade'
      ? item
      : `${item} ${item === 'source' ? 'address' : 'name'}="${value}"`;
  };
  const lines = Object.entries(items).flatMap(([item, values]) =>
    values.map((value) => `  <${element(item, value)}/>\n`),
  );
  const head = target === 'default' ? '<zone>' : `<zone target="${target}">`;
  return `<?xml version="1.0" encoding="utf-8"?>\n${head}\n${lines.join('')}  <forward/>\n</zone>\n`;
}

function readZone(text: string): Zone {
  const items: ZoneItems = {};
  for (const [, name, rest = ''] of text.matchAll(
    /<(interface|source|service|port|masquerade)\b([^>]*)>/g,
  )) {
    // Sorting puts the port before its protocol, whatever the order of the attributes.
    const value = [...rest.matchAll(/"([^"]*)"/g)]
      .map(([, one]) => one)
      .sort()
      .join('/');
    items[name as ZoneItem] = [...(items[name as ZoneItem] ?? []), value];
  }
  return { target: /<zone target="([^"]*)"/.exec(text)?.[1] ?? 'default', items };
}

/** Reads the permanent configuration. */
export function readZones(files: Files): Zones {
  const zones = ['/usr/lib/firewalld/zones', zonesFolder].flatMap((folder) =>
    (files.list(folder) ?? [])
      .filter((name) => name.endsWith('.xml'))
      .map((name) => [name.slice(0, -4), readZone(files.read(`${folder}/${name}`) ?? '')] as const),
  );
  const defaultZone = /^DefaultZone=(\S+)/m.exec(files.read(settingsPath) ?? '')?.[1] ?? 'public';
  return { defaultZone, byName: new Map(zones) };
}

/** Whether `6443/tcp`, `30000-32767/tcp` or `53` includes this port. */
export function coversPort(ports: string, port: number, protocol: string): boolean {
  const [ranges = '', own = protocol] = ports.split('/');
  return ranges.split(',').some((range) => {
    const [first = 0, last = first] = range.split(/[-:]/).map(Number);
    return own === protocol && port >= first && port <= last;
  });
}

/** Returns the zone of incoming traffic. A source binding takes precedence over an interface. */
export function zoneOf({ byName, defaultZone }: Zones, device = '', ip?: string): Zone | undefined {
  const all = [...byName.values()];
  return (
    all.find(({ items }) =>
      items.source?.some((range) => ip !== undefined && isInCidr(ip, range)),
    ) ??
    all.find(({ items }) => items.interface?.includes(device)) ??
    byName.get(defaultZone)
  );
}

function firewallOf(zones: Zones): Firewall {
  const known = firewalldServices;
  return (hook, { src, dport, protocol }, { inDevice, outDevice, isTranslated }) => {
    const zone = zoneOf(zones, inDevice, src);
    // Packets that kube-proxy has translated pass, so NodePorts work for the node's own Pods.
    if (isTranslated || zone === undefined || zone.target === 'ACCEPT') return 'ACCEPT';
    const { port = [], service = [], interface: devices = [] } = zone.items;
    const ports = [...port, ...service.flatMap((name) => known.get(name)?.split(' ') ?? [])];
    const isOpen =
      hook === 'FORWARD'
        ? devices.includes(outDevice ?? '') ||
          (outDevice === 'eth0' && zone === zoneOf(zones, outDevice))
        : ports.some((one) => coversPort(one, dport, protocol)) ||
          (protocol === 'icmp' && zone.target === 'default');
    return isOpen ? 'ACCEPT' : zone.target === 'DROP' ? 'DROP' : 'PROHIBIT';
  };
}

const running = new WeakMap<Machine, Zones>();

/** Returns the runtime configuration, or undefined if the daemon is not running. */
export const runningZones = (machine: Machine): Zones | undefined => running.get(machine);

/** Replaces the runtime configuration with the permanent one. */
export function reloadFirewalld(machine: Machine): void {
  const zones = readZones(machine.files);
  running.set(machine, zones);
  stackOf({ machine }).filter.setFirewall(firewallOf(zones));
}

export const firewalld: Program = {
  name: 'firewalld',
  start(process) {
    const { machine } = process;
    reloadFirewalld(machine);
    return {
      signal: endOnSignal(process),
      ended: () => {
        running.delete(machine);
        stackOf({ machine }).filter.setFirewall(undefined);
      },
    };
  },
};
