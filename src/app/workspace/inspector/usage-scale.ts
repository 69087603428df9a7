/** The figures and the scale of a usage bar. */
import type { ResourceUsage } from '../../../worker/protocol.ts';

export type Resource = 'cpu' | 'memory';

const MI = 2 ** 20;

/** Writes an amount as a manifest would. */
export function amountText(resource: Resource, amount: number): string {
  if (resource === 'cpu') return `${amount}m`;
  if (amount > 0 && amount % (1024 * MI) === 0) return `${amount / 1024 / MI}Gi`;
  if (amount >= MI) return `${Math.round(amount / MI)}Mi`;
  return amount >= 1024 ? `${Math.round(amount / 1024)}Ki` : `${amount} B`;
}

/** Returns the amount at a bar's end. Without a limit it doubles, so that the request's sign rarely moves. */
export function scaleOf(
  resource: Resource,
  { used = 0, request = 0, limit }: ResourceUsage,
): number {
  if (limit !== undefined) return limit;
  let scale = resource === 'cpu' ? 1_200 : 300 * MI;
  while (scale < Math.max(used, request)) scale *= 2;
  return scale;
}
