/**
 * The formula for a Pod's total requests or limits, for any representation of amounts. The rules
 * are those of component-helpers resource/helpers.go.
 */
import type { Container, PodSpec } from '../../types.gen.ts';

export type Side = 'requests' | 'limits';

export interface Arithmetic<T> {
  readonly read: (resource: string, quantity: string) => T;
  readonly add: (a: T, b: T) => T;
  readonly sizeOf: (amount: T) => number | bigint;
}

/** Returns each resource's largest sum in any group of containers. Of equal sums, the first wins. */
export function peakAmounts<T>(
  { read, add, sizeOf }: Arithmetic<T>,
  groups: readonly (readonly Container[])[],
  side: Side,
): Record<string, T> {
  let peaks: Record<string, T> | undefined;
  for (const group of groups) {
    const sums: Record<string, T> = {};
    for (let i = 0; i < group.length; i++) {
      const stated = group[i]?.resources?.[side];
      for (const name in stated) {
        const sum = sums[name];
        const amount = read(name, stated[name] ?? '0');
        sums[name] = sum === undefined ? amount : add(sum, amount);
      }
    }
    peaks ??= sums;
    if (peaks === sums) continue;
    for (const name in sums) {
      const peak = peaks[name];
      if (peak === undefined || sizeOf(sums[name] as T) > sizeOf(peak))
        peaks[name] = sums[name] as T;
    }
  }
  return peaks ?? {};
}

/** Turns the containers' totals into the Pod's, in place: applies its own amounts and its overhead. */
export function applyPodLevel<T>(
  { read, add, sizeOf }: Arithmetic<T>,
  totals: Record<string, T>,
  spec: PodSpec | undefined,
  side: Side,
): Record<string, T> {
  const own = spec?.resources?.[side];
  for (const name in own) totals[name] = read(name, own[name] ?? '0');
  const overhead = spec?.overhead;
  for (const name in overhead) {
    const total = totals[name];
    const isUnlimited = side === 'limits' && (total === undefined || !sizeOf(total));
    const extra = read(name, overhead[name] ?? '0');
    if (!isUnlimited) totals[name] = total === undefined ? extra : add(total, extra);
  }
  return totals;
}
