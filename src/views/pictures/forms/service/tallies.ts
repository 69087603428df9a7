/** Counts a Service's requests by their receiver, in total and since any time. */
import type { Ms } from '../../../../kernel/index.ts';
import type { ServiceCall } from './call.ts';

export interface Tally {
  readonly answered: number;
  readonly failed: number;
}

export const noTally: Tally = { answered: 0, failed: 0 };

export const sumOf = (tallies: Iterable<Tally>): Tally =>
  [...tallies].reduce(
    (a, b) => ({ answered: a.answered + b.answered, failed: a.failed + b.failed }),
    noTally,
  );

/** Beyond this many periods, each becomes twice as long. */
const maxPeriods = 500;

function add(tallies: Map<string, Tally>, receiver: string, more: Tally): void {
  const { answered, failed } = tallies.get(receiver) ?? noTally;
  tallies.set(receiver, { answered: answered + more.answered, failed: failed + more.failed });
}

export function count(
  tallies: Map<string, Tally>,
  { outcome, receiver = '' }: Pick<ServiceCall, 'outcome' | 'receiver'>,
): void {
  const answered = Number(outcome === 'answered');
  if (outcome !== 'waiting') add(tallies, receiver, { answered, failed: 1 - answered });
}

export class TallyHistory {
  private readonly total = new Map<string, Tally>();
  /** The periods that had requests, by their start. */
  private periods = new Map<Ms, Map<string, Tally>>();
  private periodMs = 1;

  add(call: Pick<ServiceCall, 'at' | 'outcome' | 'receiver'>): void {
    count(this.total, call);
    count(this.periodAt(call.at), call);
    while (this.periods.size > maxPeriods) {
      const shorter = this.periods;
      this.periods = new Map();
      this.periodMs *= 2;
      for (const [at, tallies] of shorter)
        for (const [receiver, tally] of tallies) add(this.periodAt(at), receiver, tally);
    }
  }

  /** Returns a copy of the counts, from the period that contains `start`. */
  since(start: Ms): Map<string, Tally> {
    if (start <= 0) return new Map(this.total);
    const sum = new Map<string, Tally>();
    for (const [at, tallies] of this.periods)
      if (at + this.periodMs > start)
        for (const [receiver, tally] of tallies) add(sum, receiver, tally);
    return sum;
  }

  private periodAt(at: Ms): Map<string, Tally> {
    const start = Math.floor(at / this.periodMs) * this.periodMs;
    const tallies = this.periods.get(start) ?? new Map<string, Tally>();
    this.periods.set(start, tallies);
    return tallies;
  }
}
