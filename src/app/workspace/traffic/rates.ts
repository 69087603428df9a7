/** Reads and checks the rate that a learner types. */
import { minVisitorRate } from '../../../lib/traffic/visitor-input.ts';
import { maxVisitorRate } from '../../../lib/traffic/visitors.ts';
import type { messages } from '../../locales/en/traffic.ts';

/** Reads a decimal number, also in full-width digits. Returns NaN for anything else. */
export function parseRate(text: string): number {
  const digits = text.normalize('NFKC').trim();
  return /^\d*\.?\d+$/.test(digits) ? Number(digits) : NaN;
}

/** Returns why a rate is refused, given the rate of the other targets. */
export function rateProblem(
  rate: number,
  others: number,
  words: typeof messages,
): string | undefined {
  if (!(rate >= minVisitorRate)) return words.invalidRate(minVisitorRate, maxVisitorRate);
  return rate + others > maxVisitorRate ? words.overLimit(maxVisitorRate, others) : undefined;
}
