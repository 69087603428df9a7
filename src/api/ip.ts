/** IPv4 and IPv6 addresses as numbers, and their canonical text. */
import { isIpv4, isIpv6 } from './crd/formats.ts';

/** An address, as a number of 32 or 128 bits. */
export class Ip {
  readonly bits: bigint;
  readonly family: 4 | 6;
  constructor(bits: bigint, family: 4 | 6) {
    this.bits = bits;
    this.family = family;
  }
}

export class Cidr {
  readonly ip: Ip;
  readonly prefix: number;
  constructor(ip: Ip, prefix: number) {
    this.ip = ip;
    this.prefix = prefix;
  }
}

export function readIp(text: string): Ip | undefined {
  if (isIpv4(text)) {
    return new Ip(
      text.split('.').reduce((sum, part) => sum * 256n + BigInt(part), 0n),
      4,
    );
  }
  if (!isIpv6(text) || text.includes('.')) return undefined;
  const [head = '', tail] = text.split('::');
  const groups = (part: string | undefined) => (part ? part.split(':') : []);
  const [first, last] = [groups(head), groups(tail)];
  const zeros = tail === undefined ? 0 : 8 - first.length - last.length;
  const all = [...first, ...Array.from({ length: zeros }, () => '0'), ...last];
  return new Ip(
    all.reduce((sum, part) => sum * 65536n + BigInt(`0x${part}`), 0n),
    6,
  );
}

export function ipText({ bits, family }: Ip): string {
  if (family === 4) return [24n, 16n, 8n, 0n].map((by) => (bits >> by) & 255n).join('.');
  const groups = Array.from({ length: 8 }, (_, i) =>
    ((bits >> BigInt(112 - 16 * i)) & 65535n).toString(16),
  );
  const runs = groups.join(':').match(/(?:^|:)0(?::0)+(?=:|$)/g) ?? [];
  const longest = runs.reduce((best, run) => (run.length > best.length ? run : best), '');
  return longest === '' ? groups.join(':') : compressZeros(groups.join(':'), longest);
}

function compressZeros(text: string, run: string): string {
  const at = text.indexOf(run);
  return `${text.slice(0, at)}::${text.slice(at + run.length).replace(/^:/, '')}`;
}

export const width = ({ family }: Ip): number => (family === 4 ? 32 : 128);

export function masked({ ip, prefix }: Cidr): Cidr {
  const shift = BigInt(width(ip) - prefix);
  return new Cidr(new Ip((ip.bits >> shift) << shift, ip.family), prefix);
}
