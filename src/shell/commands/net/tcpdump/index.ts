/**
 * tcpdump 4.99: prints packets as they pass a device.
 *
 * Simplified (Network tools): `tcpdump` prints addresses and ports as numbers, and shows no
 * sequence numbers, windows or ARP. It leaves out SSH and the cluster's own traffic (API, kubelet,
 * probes, etcd), and cannot write capture files. It drops packets beyond 1,000 or 1 MB a second.
 */
import { Inbox, type Process, take } from '../../../../host/index.ts';
import type { Namespace } from '../../../../host/net/namespace.ts';
import { vxlanPort } from '../../../../host/net/path.ts';
import { resolve } from '../../../../host/net/resolver.ts';
import { stackOf } from '../../../../host/net/stack.ts';
import type { CapturedPacket } from '../../../../host/net/tap.ts';
import { noteOption } from '../../../../host/processes/options.ts';
import { formatTime } from '../../../../kernel/calendar.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { command, failWith, type ParsedArgs } from '../../../command.ts';
import { type Filter, compileFilter, type Header, hostNamesIn, tokenizeFilter } from './filter.ts';
import { formatHeader, formatPacket, packetText } from './line.ts';
import { claimRoot } from '../../../../host/permissions/privileges.ts';
import type { Packet } from '../../../../host/net/packet.ts';
import { CaptureBudget } from './budget.ts';

const options = {
  simulated: 'A c= D,list-interfaces i,interface= s,snapshot-length= t T=vxlan',
  noEffect: `B,buffer-size= immediate-mode K,dont-verify-checksums l n N p,no-promiscuous-mode S
    U,packet-buffered`,
  noted: 'e q v x X',
  counts: 'cs',
};

export const tcpdump = command('tcpdump', options, function* (process, words) {
  const { devices } = process.net as Namespace;
  if (words.has('D')) {
    const names = [...devices.keys(), 'any'];
    process.print(names.map((name, at) => `${at + 1}.${name} [Up, Running]\n`).join(''));
    return 0;
  }
  if (words.values('t').length === 3 || words.values('t').length > 4)
    noteOption(process, `-${'t'.repeat(words.values('t').length)}`);
  const device = words.value('i') ?? 'eth0';
  if (!claimRoot(process, 'NET_RAW')) {
    const refusal = "You don't have permission to perform this capture on that device";
    return failWith(process, `${device}: ${refusal}\n(socket: Operation not permitted)`);
  }
  if (device !== 'any' && !devices.has(device))
    return failWith(process, `${device}: No such device exists\n(No such device exists)`);
  let tokens = tokenizeFilter(words.operands.join(' '));
  for (const name of hostNamesIn(tokens)) {
    const ip = yield* resolve(process, name);
    if (ip === undefined) return failWith(process, `unknown host '${name}'`);
    tokens = tokens.map((token) => (token === name ? ip : token));
  }
  return yield* capture(process, words, device, compileFilter(tokens));
});

function* capture(
  process: Process,
  words: ParsedArgs,
  device: string,
  filter: Filter,
): Coroutine<number> {
  const link = device === 'any' ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)';
  process.printError(
    'kubarium: SSH and control plane traffic (API server, etcd, probes) is not captured\n' +
      (device === 'any' ? 'tcpdump: data link type LINUX_SLL2\n' : '') +
      (words.has('v')
        ? 'tcpdump: '
        : 'tcpdump: verbose output suppressed, use -v[v]... for full protocol decode\n') +
      `listening on ${device}, link-type ${link}, snapshot length ${snapshotLength(words)} bytes\n`,
  );
  const lines = new Inbox<string>();
  const budget = new CaptureBudget();
  const tap = (captured: CapturedPacket): void => {
    const { namespace, packet } = captured;
    if (namespace !== process.net.name || (device !== 'any' && captured.device !== device)) return;
    // A bridge gets the packets between its ports only in promiscuous mode, which `any` lacks.
    const isBridge = (process.net as Namespace).devices.get(captured.device)?.kind === 'bridge';
    if (device === 'any' && isBridge && captured.direction === 'P') return;
    if (carriesConsole(packet) || !filter(outermost(captured))) return;
    const line = budget.admit(process.site.now, lines.size, () =>
      formatCapture(process, captured, words),
    );
    if (line !== undefined) lines.push(line);
  };
  const { taps } = stackOf(process).path;
  taps.add(tap);
  process.onExit(() => taps.delete(tap));
  process.trap = (signal) => {
    lines.close();
    return signal === 'SIGINT' || signal === 'SIGTERM';
  };
  let count = 0;
  for (const maxCount = Number(words.value('c') ?? Infinity); count < maxCount; count += 1) {
    const line = yield* take(lines);
    if (line === undefined) break;
    process.print(line);
  }
  const packets = (number: number) => `${number} packet${number === 1 ? '' : 's'}`;
  process.printError(
    `${lines.isClosed ? '\n' : ''}${packets(count)} captured\n` +
      `${packets(count + lines.size + budget.dropped)} received by filter\n` +
      `${packets(budget.dropped)} dropped by kernel\n`,
  );
  return 0;
}

/** The ports of sshd and the kubelet. */
const consolePorts: ReadonlySet<number> = new Set([22, 10_250]);

/** Whether a packet may carry tcpdump's own output: over ssh, or a stream of the API server. */
const carriesConsole = ({ protocol, sport, dport, payload }: Packet): boolean =>
  protocol === 'tcp' &&
  (consolePorts.has(sport) ||
    consolePorts.has(dport) ||
    (typeof payload === 'object' && payload !== null && 'channel' in payload));

/** The size of a TCP packet's Ethernet, IP and TCP headers. */
const headerBytes = 66;

const snapshotLength = ({ value }: ParsedArgs): number => Number(value('s')) || 262_144;

/** Returns the outer header. A filter does not look inside a tunnel. */
const outermost = ({ packet, tunnel }: CapturedPacket): Header =>
  tunnel === undefined
    ? packet
    : // Linux derives the source port from the inner packet, so each flow keeps one port.
      {
        ...tunnel,
        protocol: 'udp',
        sport: 49_152 + ((packet.sport * 31 + packet.dport) % 11_848),
        dport: vxlanPort,
      };

function formatCapture({ site }: Process, captured: CapturedPacket, words: ParsedArgs): string {
  const { has, value, values } = words;
  const { packet, device, direction, tunnel } = captured;
  const micros = Math.floor(((site.clock % 1000) + (site.now % 1)) * 1000);
  const date = formatTime(site.clock).slice(0, 19).replace('T', ' ');
  const stamps: Readonly<Record<number, string | number>> = {
    2: Math.floor(site.clock / 1000),
    4: date,
  };
  const time = `${stamps[values('t').length] ?? date.slice(11)}.${String(micros).padStart(6, '0')} `;
  const place = value('i') === 'any' ? `${device.padEnd(5)} ${direction.padEnd(3)} ` : '';
  // Linux's VXLAN port is registered for OTV, and tcpdump decodes by port.
  const wrapping =
    value('T') === 'vxlan'
      ? 'VXLAN, flags [I] (0x08), vni 1'
      : 'OTV, flags [I] (0x08), overlay 0, instance 1';
  const outer = tunnel === undefined ? '' : `${formatHeader(outermost(captured))}${wrapping}\n`;
  const text = has('A')
    ? packetText(packet)
        .slice(0, Math.max(0, snapshotLength(words) - headerBytes))
        .replaceAll('\r', '')
    : '';
  return `${values('t').length === 1 ? '' : time}${place}${outer}${formatPacket(packet)}\n${text && `${text}\n`}`;
}
