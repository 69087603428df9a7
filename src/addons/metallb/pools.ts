/** Parses and validates IPAddressPools. The errors are those of internal/config/config.go. */
import type { Labels } from '../../api/selectors.ts';
import type { LabelSelector } from '../../api/types.gen.ts';
import { type Cidr, cidrText, contains, ipNumber, parseCidr } from '../../host/net/address.ts';
import { selectorMatches } from '../../k8s/client/index.ts';
import { goQuote } from '../../lib/go/text.ts';
import type { AddressPool } from './resources.ts';

export interface Pool {
  readonly name: string;
  readonly object: AddressPool;
  readonly blocks: readonly Cidr[];
}

export const sizeOf = ({ prefix }: Cidr): number => 2 ** (32 - prefix);

export const isIpv6 = (addresses: string): boolean => /^[\da-f]*:[\da-f]*:/i.test(addresses);

export const matchesAny = (selectors: readonly LabelSelector[] = [], labels: Labels): boolean =>
  selectors.some((selector) => selectorMatches(selector)(labels));

/** Returns the fewest blocks that cover a range exactly. */
function summarize(first: number, last: number): Cidr[] {
  const blocks: Cidr[] = [];
  for (let base = first; base <= last;) {
    let [prefix, size] = [32, 1];
    while (base % (size * 2) === 0 && base + size * 2 - 1 <= last) {
      prefix -= 1;
      size *= 2;
    }
    blocks.push({ base, prefix });
    base += size;
  }
  return blocks;
}

/** Returns the blocks of an entry, which is `START-END` or `ADDRESS/PREFIX`, or else its error. */
function readEntry(entry: string): readonly Cidr[] | string {
  const [isRange, start = '', end = ''] = /^([^-]*)-(.*)$/s.exec(entry) ?? [];
  const [first, last] = [start, end].map((text) => ipNumber(text.trim()));
  if (first !== undefined && last !== undefined && first <= last) return summarize(first, last);
  const block = /^[^-]*\/\d+$/.test(entry) && parseCidr(entry);
  if (block) return [block];

  if (!isRange) return `invalid CIDR ${goQuote(entry)}`;
  const invalid = `invalid IP range ${goQuote(entry)}:`;
  if (first === undefined) return `${invalid} invalid start IP ${goQuote(start)}`;
  if (last === undefined) return `${invalid} invalid end IP ${goQuote(end)}`;
  return `${invalid} start IP "${start.trim()}" is after the end IP "${end.trim()}"`;
}

/** Returns the pools, or the first error. */
export function parsePools(objects: readonly AddressPool[]): readonly Pool[] | string {
  const errors: string[] = [];
  const defined: Cidr[] = [];
  const pools = objects.map((object): Pool => {
    const { name } = object.metadata;
    const entries = object.spec.addresses;
    const place = `parsing address pool ${name}:`;
    if (entries.length === 0) errors.push(`${place} pool has no prefixes defined`);
    const blocks = entries.flatMap((entry) => {
      const result = isIpv6(entry) ? [] : readEntry(entry);
      if (typeof result !== 'string') return result;
      errors.push(`${place} invalid CIDR ${goQuote(entry)} in pool "${name}": ${result}`);
      return [];
    });
    for (const block of blocks) {
      const other = defined.find((one) => contains(one, block.base) || contains(block, one.base));
      if (other)
        errors.push(
          `CIDR "${cidrText(block)}" in pool "${name}" overlaps with already defined CIDR "${cidrText(other)}"`,
        );
      defined.push(block);
    }
    return { name, object, blocks };
  });
  return errors[0] ?? pools;
}

/** Whether a pool leaves out an address that ends in .0 or .255. */
export const avoids = ({ object }: Pool, ip: number): boolean =>
  object.spec.avoidBuggyIPs === true && (ip % 256 === 0 || ip % 256 === 255);

export function poolOf(pools: readonly Pool[], address: string): Pool | undefined {
  const ip = ipNumber(address);
  if (ip === undefined) return undefined;
  return pools.find((pool) => !avoids(pool, ip) && pool.blocks.some((one) => contains(one, ip)));
}

/** Returns the number of addresses that a pool can assign. */
export function capacityOf(pool: Pool): number {
  return pool.blocks.reduce((sum, block) => {
    const size = sizeOf(block);
    const ends = [...new Set([block.base, block.base + size - 1])];
    const avoided = ends.filter((ip) => avoids(pool, ip)).length;
    return sum + size - avoided * Math.max(1, size / 256);
  }, 0);
}
