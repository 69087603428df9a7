/** Finds a target's visitors, and checks a rate for them. */
import { maxVisitorRate, type VisitorStream, type VisitorTarget } from '../../../lib/visitors.ts';
import type { messages } from '../../locales/en/traffic.ts';

/** @param firstCluster the cluster of a target that names none. */
export function findStream(
  streams: readonly VisitorStream[],
  { kind, namespace, name, cluster }: VisitorTarget,
  firstCluster?: string,
): VisitorStream | undefined {
  return streams.findLast(
    ({ to }) =>
      to?.kind === kind &&
      to.namespace === namespace &&
      to.name === name &&
      (to.cluster ?? firstCluster) === (cluster ?? firstCluster),
  );
}

/** Returns the requests a second of all visitors, without `hey`. */
export const totalRate = (streams: readonly VisitorStream[]): number =>
  streams.reduce((sum, { to, rate }) => sum + (to === undefined ? 0 : rate), 0);

/** Reads a typed whole number, also in full-width digits. Returns NaN for anything else. */
export function parseRate(text: string): number {
  const digits = text.normalize('NFKC').trim();
  return /^\d+$/.test(digits) ? Number(digits) : NaN;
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
