/** Compares visitors' targets, and checks their rates. */
import { maxVisitorRate, type VisitorStream, type VisitorTarget } from '../../../lib/visitors.ts';
import type { messages } from '../../locales/en/traffic.ts';

/** @param firstCluster the cluster of a target that names none. */
export const isSameTarget = (one: VisitorTarget, other: VisitorTarget, firstCluster?: string): boolean =>
  one.kind === other.kind &&
  one.namespace === other.namespace &&
  one.name === other.name &&
  (one.cluster ?? firstCluster) === (other.cluster ?? firstCluster);

/** Returns the requests a second of all visitors, without `hey`. */
export const totalRate = (streams: readonly VisitorStream[]): number =>
  streams.reduce((sum, { to, rate }) => sum + (to === undefined ? 0 : rate), 0);

/** Reads a typed positive whole number, also in full-width digits. Returns NaN for anything else. */
export function parseRate(text: string): number {
  const digits = text.normalize('NFKC').trim();
  return /^0*[1-9]\d*$/.test(digits) ? Number(digits) : NaN;
}

/** Returns why a rate is refused, given the rate of the other targets. */
export function rateProblem(
  rate: number,
  others: number,
  words: typeof messages,
): string | undefined {
  if (Number.isNaN(rate)) return words.invalidRate(maxVisitorRate);
  return rate + others > maxVisitorRate ? words.overLimit(maxVisitorRate, others) : undefined;
}
