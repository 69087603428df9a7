/** Formats packets as tcpdump does. */
import { isDnsAnswer, isDnsQuery } from '../../../../host/net/dns.ts';
import { textOfPayload } from '../../../../host/net/http-text.ts';
import type { Packet, PacketKind } from '../../../../host/net/packet.ts';
import { byteLength } from '../../../../kernel/bytes.ts';
import type { Header } from './filter.ts';

const flags: Partial<Record<PacketKind, string>> = {
  SYN: 'S',
  'SYN-ACK': 'S.',
  DATA: 'P.',
  FIN: 'F.',
  RST: 'R.',
};

/** Formats a header like `IP 10.244.1.2.41000 > 10.244.2.2.80: `. */
export const formatHeader = ({ protocol, src, sport, dst, dport }: Header): string =>
  protocol === 'icmp' ? `IP ${src} > ${dst}: ` : `IP ${src}.${sport} > ${dst}.${dport}: `;

/** Formats a packet's line, without the timestamp. */
export const formatPacket = (packet: Packet): string =>
  formatHeader(packet) + { tcp: segment, udp: datagram, icmp: message }[packet.protocol](packet);

/** Returns a packet's payload as text, or the empty string if it has no text. */
export const packetText = ({ payload }: Packet): string => textOfPayload(payload) ?? '';

const lengthOf = (packet: Packet): number =>
  byteLength(packetText(packet) || (JSON.stringify(packet.payload) ?? ''));

function segment(packet: Packet): string {
  const { kind, sport, dport } = packet;
  const isWeb = [sport, dport].some((port) => port === 80 || port === 8080);
  const [first = ''] = isWeb ? packetText(packet).split(/\r?\n/, 1) : [];
  return `Flags [${flags[kind] ?? '.'}], length ${lengthOf(packet)}${first && `: HTTP: ${first}`}`;
}

function datagram(packet: Packet): string {
  const { payload } = packet;
  if (isDnsQuery(payload)) return `${payload.id}+ ${payload.recordType}? ${payload.name}.`;
  if (!isDnsAnswer(payload)) return `UDP, length ${lengthOf(packet)}`;
  const { id, code, isAuthoritative, records } = payload;
  const codes: Record<string, string> = {
    NXDOMAIN: ' NXDomain',
    SERVFAIL: ' ServFail',
    REFUSED: ' Refused',
  };
  const answers = records.map(({ type, data }) => ` ${type} ${data}`).join(',');
  return `${id}${codes[code] ?? ''}${isAuthoritative ? '*-' : ''} ${records.length}/0/0${answers}`;
}

function message({ kind, sport, dport, seq, about }: Packet): string {
  if (about === undefined) {
    const what = kind === 'ECHO-REQUEST' ? 'request' : 'reply';
    return `ICMP echo ${what}, id ${sport || dport}, seq ${seq}, length 64`;
  }
  const { reason, dst, protocol, dport: port } = about;
  if (reason === 'ttl') return 'ICMP time exceeded in-transit';
  return `ICMP ${reason === 'port' ? `${dst} ${protocol} port ${port}` : `${reason} ${dst}`} unreachable`;
}
