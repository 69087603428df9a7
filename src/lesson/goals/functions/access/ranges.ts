/** Sets of ports and of IPv4 addresses, as ranges of integers. */
import type { IPBlock } from '../../../../api/types.gen.ts';
import { parseCidr } from '../../../../host/net/address.ts';
import { ParseError } from '../../../../lib/parse-error.ts';

export type Range = readonly [first: number, last: number];
export type Ranges = readonly Range[];

export const subtract = (ranges: Ranges, others: Ranges): Ranges =>
  others.reduce<Ranges>(
    (rest, [from, to]) =>
      rest
        .flatMap(([first, last]): Range[] => [
          [first, Math.min(last, from - 1)],
          [Math.max(first, to + 1), last],
        ])
        .filter(([first, last]) => first <= last),
    ranges,
  );

export const includes = (ranges: Ranges, others: Ranges): boolean =>
  subtract(others, ranges).length === 0;

/** Splits ranges so that each piece is wholly inside or outside each of `cuts`. */
export const split = (ranges: Ranges, cuts: Ranges): Ranges =>
  cuts.reduce<Ranges>(
    (pieces, cut) =>
      pieces.flatMap((piece) => {
        const outside = subtract([piece], [cut]);
        return [...outside, ...subtract([piece], outside)];
      }),
    ranges,
  );

export const allAddresses: Ranges = [[0, 2 ** 32 - 1]];

/** Returns the IPv4 addresses of a block; none for IPv6. */
export function addressesOf({ cidr, except = [] }: IPBlock): Ranges {
  const block = parseCidr(cidr);
  if (block === undefined) return [];
  const whole: Range = [block.base, block.base + 2 ** (32 - block.prefix) - 1];
  return subtract(
    [whole],
    except.flatMap((one) => addressesOf({ cidr: one })),
  );
}

const protocols = ['TCP', 'UDP', 'SCTP'];
const portCount = 65_536;

/** Returns a range of ports. The protocols' ports follow each other on one scale. */
export function portRange(protocol: string, first = 1, last = portCount - 1): Range {
  const offset = protocols.indexOf(protocol) * portCount;
  return [offset + first, offset + last];
}

export const allPorts: Ranges = protocols.map((protocol) => portRange(protocol));

/** Parses `80`, `53/UDP`, `8000-8100`, or a protocol for all of its ports. */
export function parsePort(text: string): Range {
  if (protocols.includes(text)) return portRange(text);
  const [, from, to = from, protocol = 'TCP'] =
    /^(\d+)(?:-(\d+))?(?:\/(TCP|UDP|SCTP))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (first > 0 && first <= last && last < portCount) return portRange(protocol, first, last);
  throw new ParseError(`invalid port "${text}": write 80, 53/UDP or 8000-8100`);
}

/** Formats ports in the notation of `parsePort`, merged and in order. */
export const formatPorts = (ports: Ranges): string =>
  subtract(allPorts, subtract(allPorts, ports))
    .map(([from, to]) => {
      const protocol = protocols[Math.floor(from / portCount)];
      const [first, last] = [from % portCount, to % portCount];
      if (first === 1 && last === portCount - 1) return protocol;
      return `${first}${last > first ? `-${last}` : ''}${protocol === 'TCP' ? '' : `/${protocol}`}`;
    })
    .join(',');
