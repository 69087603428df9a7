/**
 * tcpdump 4.99: the packets that pass a device, as they pass it.
 * Simplified: it prints numbers for names, and neither sequence numbers, windows nor ARP; it leaves out
 * the cluster's own talk (the API, probes, etcd) and ssh, and writes no files.
 */
import { Inbox, isCapable, type Process, take } from '../../../../host/index.ts';
import type { Namespace } from '../../../../host/net/namespace.ts';
import { vxlanPort } from '../../../../host/net/path.ts';
import { resolve } from '../../../../host/net/resolver.ts';
import { stackOf } from '../../../../host/net/stack.ts';
import type { CapturedPacket } from '../../../../host/net/tap.ts';
import { formatTime } from '../../../../kernel/calendar.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { command, failWith, type ParsedArgs } from '../../../command.ts';
import { type Filter, filterOf, type Header, namesIn, tokensOf } from './filter.ts';
import { headOf, lineOf, textOf } from './line.ts';

const options = {
  valued: 'icsTrw',
  counts: 'c',
  flags: 'AlnNpqStUv',
  lacks: 'eXxrw',
  long: { interface: 'i', 'list-interfaces': 'D' },
};

export const tcpdump = command('tcpdump', options, function* (process, words) {
  const { devices } = process.net as Namespace;
  if (words.has('D')) {
    const names = [...devices.keys(), 'any'];
    process.print(names.map((name, at) => `${at + 1}.${name} [Up, Running]\n`).join(''));
    return 0;
  }
  const device = words.value('i') ?? 'eth0';
  if (!isCapable(process.identity, 'NET_RAW')) {
    const refusal = "You don't have permission to perform this capture on that device";
    return failWith(process, `${device}: ${refusal}\n(socket: Operation not permitted)`);
  }
  if (device !== 'any' && !devices.has(device))
    return failWith(process, `${device}: No such device exists\n(No such device exists)`);
  let tokens = tokensOf(words.operands.join(' '));
  for (const name of namesIn(tokens)) {
    const ip = yield* resolve(process, name);
    if (ip === undefined) return failWith(process, `unknown host '${name}'`);
    tokens = tokens.map((token) => (token === name ? ip : token));
  }
  return yield* capture(process, words, device, filterOf(tokens));
});

function* capture(
  process: Process,
  words: ParsedArgs,
  device: string,
  filter: Filter,
): Coroutine<number> {
  const link = device === 'any' ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)';
  process.printError(
    "kubarium: the cluster's own talk (the API, probes, etcd) and ssh are left out\n" +
      'tcpdump: verbose output suppressed, use -v[v]... for full protocol decode\n' +
      `listening on ${device}, link-type ${link}, snapshot length 262144 bytes\n`,
  );
  const lines = new Inbox<string>();
  const tap = (sighting: CapturedPacket): void => {
    const { namespace, packet } = sighting;
    if (namespace !== process.net.name || (device !== 'any' && sighting.device !== device)) return;
    // What it prints may travel by ssh, and would be printed in its turn.
    if (packet.protocol === 'tcp' && (packet.sport === 22 || packet.dport === 22)) return;
    if (filter(outermost(sighting))) lines.push(shown(process, sighting, words));
  };
  const { taps } = stackOf(process).path;
  taps.add(tap);
  process.onExit(() => taps.delete(tap));
  process.trap = (signal) => {
    lines.close();
    return signal === 'SIGINT' || signal === 'SIGTERM';
  };
  let count = 0;
  for (const most = Number(words.value('c') ?? Infinity); count < most; count += 1) {
    const line = yield* take(lines);
    if (line === undefined) break;
    process.print(line);
  }
  const packets = (number: number) => `${number} packet${number === 1 ? '' : 's'}`;
  process.printError(
    `${lines.isClosed ? '\n' : ''}${packets(count)} captured\n` +
      `${packets(count + lines.size)} received by filter\n0 packets dropped by kernel\n`,
  );
  return 0;
}

/** A filter does not look into a tunnel. */
const outermost = ({ packet, tunnel }: CapturedPacket): Header =>
  tunnel === undefined
    ? packet
    : // Linux chooses the port by the inner packet, so that one flow keeps one.
      {
        ...tunnel,
        protocol: 'udp',
        sport: 49_152 + ((packet.sport * 31 + packet.dport) % 11_848),
        dport: vxlanPort,
      };

function shown({ site }: Process, sighting: CapturedPacket, { has, value }: ParsedArgs): string {
  const { packet, device, direction, tunnel } = sighting;
  const micros = Math.floor(((site.clock % 1000) + (site.now % 1)) * 1000);
  const time = `${formatTime(site.clock).slice(11, 19)}.${String(micros).padStart(6, '0')} `;
  const place = value('i') === 'any' ? `${device.padEnd(5)} ${direction.padEnd(3)} ` : '';
  // The port that Linux has for VXLAN is registered for another protocol, and tcpdump goes by that.
  const wrapping =
    value('T') === 'vxlan'
      ? 'VXLAN, flags [I] (0x08), vni 1'
      : 'OTV, flags [I] (0x08), overlay 0, instance 1';
  const outer = tunnel === undefined ? '' : `${headOf(outermost(sighting))}${wrapping}\n`;
  const text = has('A') ? textOf(packet).replaceAll('\r', '') : '';
  return `${has('t') ? '' : time}${place}${outer}${lineOf(packet)}\n${text && `${text}\n`}`;
}
