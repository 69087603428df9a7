/** The common subset of pcap-filter(7): protocols, hosts, nets and ports, with and, or, not. */
import { isInCidr, isIp } from '../../../../host/net/address.ts';
import type { Packet } from '../../../../host/net/packet.ts';
import { UsageError } from '../../../numbers.ts';
import { anyWordOf, findGap, type LanguageSubset } from '../../../../lib/language-subset.ts';
import { notSimulatedError } from '../../../command.ts';

/** The packet fields that a filter tests. */
export type Header = Pick<Packet, 'protocol' | 'src' | 'sport' | 'dst' | 'dport'>;
export type Filter = (header: Header) => boolean;
type EndTest = (ip: string, port: number | undefined) => boolean;

const syntaxError = (why = 'syntax error') =>
  new UsageError(`can't parse filter expression: ${why}`);

const pcapFilters: LanguageSubset = {
  language: 'pcap-filter',
  lacking: new RegExp(
    `(?<![\\w.-]|host )${anyWordOf(`ah broadcast esp ether gateway geneve greater icmp6 igmp inbound len less mask mpls multicast
    outbound proto protochain rarp sctp stp vlan vrrp vxlan`)}(?![.-])|\\bsrc (?:or|and) dst\\b|[\\da-f]*:[\\da-f]*:\\S*|\\bnet \\d+(?:\\.\\d+){0,2}(?![\\d.])`,
  ),
};

/** Splits a filter into tokens. Throws a UsageError if it has a part that is not simulated. */
export function tokenizeFilter(text: string): readonly string[] {
  const gap = findGap(pcapFilters, text);
  if (gap !== undefined) throw notSimulatedError(`"${gap}" in a filter`);
  return text.match(/&&|\|\||[()!]|[^\s()!&|]+|\S/g) ?? [];
}

/** Returns the host names in an expression, which must be resolved before it is compiled. */
export const hostNamesIn = (tokens: readonly string[]): readonly string[] =>
  tokens.filter((token, at) => tokens[at - 1] === 'host' && !isIp(token));

/** Compiles a filter expression. Throws a UsageError if it is invalid. */
export function compileFilter(tokens: readonly string[]): Filter {
  if (tokens.length === 0) return () => true;
  const reader = new FilterParser(tokens);
  const filter = reader.chain();
  if (!reader.isAtEnd) throw syntaxError();
  return filter;
}

class FilterParser {
  private readonly tokens: readonly string[];
  private at = 0;
  /** In `port 80 or 443`, a bare value has the previous qualifier. */
  private last = { side: '', kind: 'host' };

  constructor(tokens: readonly string[]) {
    this.tokens = tokens;
  }

  get isAtEnd(): boolean {
    return this.at >= this.tokens.length;
  }

  /** `and` and `or` have equal precedence and associate to the left. */
  chain(): Filter {
    let filter = this.term();
    for (;;) {
      const word = this.take(/^(and|&&|or|\|\|)$/);
      if (word === undefined) return filter;
      const [left, right] = [filter, this.term()];
      filter = /^(and|&&)$/.test(word)
        ? (header) => left(header) && right(header)
        : (header) => left(header) || right(header);
    }
  }

  private term(): Filter {
    if (this.take(/^(not|!)$/) !== undefined) {
      const inner = this.term();
      return (header) => !inner(header);
    }
    if (this.take(/^\($/) !== undefined) {
      const inner = this.chain();
      if (this.take(/^\)$/) === undefined) throw syntaxError();
      return inner;
    }
    if (this.tokens[this.at]?.includes('['))
      throw new UsageError('filters on the bytes of a packet are not simulated in Kubarium');
    const protocol = this.take(/^(ip|ip6|arp|tcp|udp|icmp)$/);
    const isOf: Filter = (header) => protocol === 'ip' || protocol === header.protocol;
    if (protocol === undefined) return this.ends();
    if (!/^(src|dst|host|net|port|portrange)$/.test(this.tokens[this.at] ?? '')) return isOf;
    const ends = this.ends();
    return (header) => isOf(header) && ends(header);
  }

  private ends(): Filter {
    const given = [this.take(/^(src|dst)$/), this.take(/^(host|net|port|portrange)$/)];
    if (given.some((word) => word !== undefined))
      this.last = { side: given[0] ?? '', kind: given[1] ?? 'host' };
    const { side, kind } = this.last;
    const test = endTest(kind, this.take(/^[\w./-]+$/) ?? '');
    return ({ protocol, src, sport, dst, dport }) =>
      (side !== 'dst' && test(src, protocol === 'icmp' ? undefined : sport)) ||
      (side !== 'src' && test(dst, protocol === 'icmp' ? undefined : dport));
  }

  private take(pattern: RegExp): string | undefined {
    return pattern.test(this.tokens[this.at] ?? '') ? this.tokens[this.at++] : undefined;
  }
}

const services = new Map([
  ['ssh', 22],
  ['domain', 53],
  ['http', 80],
  ['https', 443],
]);

function endTest(kind: string, value: string): EndTest {
  if (kind.startsWith('port')) {
    const [from = NaN, to = from] = value
      .split('-')
      .map((one) => services.get(one) ?? Number.parseInt(one));
    if (Number.isNaN(from + to))
      throw syntaxError(value === '' ? undefined : `unknown port '${value}'`);
    return (_, port) => port !== undefined && port >= from && port <= to;
  }
  const [address = '', length = '32'] = value.split('/');
  if (!isIp(address) || !/^([12]?\d|3[0-2])$/.test(length)) throw syntaxError();
  return (ip) => isInCidr(ip, `${address}/${length}`);
}
