/**
 * Helpers for benchmarks: medians of several runs, compared with a baseline loop in the same process.
 */
import { performance } from 'node:perf_hooks';
import type { BenchOptions } from './options.ts';

/** One row of the results table. */
export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The target, in the same unit, if there is one. */
  readonly aim?: string;
  /** Time of one unit of work, in steps of the baseline loop. */
  readonly bareSteps: number;
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle] ?? NaN;
  return sorted.length % 2 === 1 ? upper : (upper + (sorted[middle - 1] ?? NaN)) / 2;
}

/** Returns how long `work` takes, in real ms. */
export function timed(work: () => void): number {
  const start = performance.now();
  work();
  return performance.now() - start;
}

/** Returns the median time of several runs in ms, after one warm-up run. */
export function medianMs(runs: number, work: () => void): number {
  timed(work);
  return median(Array.from({ length: runs }, () => timed(work)));
}

interface Counter {
  state: number;
  count: number;
}

/**
 * Returns the ms per step of the baseline loop: a hand-written switch over mutable objects, the minimum
 * cost of a state machine.
 */
export function bareStepMs(): number {
  const counters = Array.from({ length: 1_024 }, (): Counter => ({ state: 0, count: 0 }));
  const steps = 2_000_000;
  const ms = medianMs(5, () => {
    for (let i = 0; i < steps; i += 1) step(counters[i & 1_023] as Counter);
  });
  if (counters.some(({ count }) => count === 0)) throw new Error('the baseline loop did no work');
  return ms / steps;
}

function step(counter: Counter): void {
  switch (counter.state) {
    case 0:
      counter.state = 1;
      break;
    case 1:
      counter.state = counter.count % 7 === 0 ? 3 : 2;
      break;
    case 2:
      counter.state = 0;
      break;
    default:
      counter.state = 2;
  }
  counter.count += 1;
}

/** Returns a row that is not compared with the baseline loop. */
export function measurement(name: string, value: number, unit: string, aim?: string): Measurement {
  return { name, value, unit, bareSteps: 0, ...(aim === undefined ? {} : { aim }) };
}

/** Returns the results of some runs, one after the other. */
export async function repeat<T>(runs: number, run: () => Promise<T>): Promise<readonly T[]> {
  const results: T[] = [];
  for (let i = 0; i < runs; i += 1) results.push(await run());
  return results;
}

export interface Comparison {
  readonly name: string;
  /** The name of what our figure is compared with. */
  readonly other: string;
  readonly unit: string;
  /** The target for the ratio. */
  readonly aim?: string | undefined;
}

/**
 * Returns our median. If each sample has a second value, also returns the median of those, and the
 * median of the runs' ratios.
 */
export function compare(
  { name, other, unit, aim }: Comparison,
  samples: readonly (readonly number[])[],
): readonly Measurement[] {
  const own = measurement(name, median(samples.map(([ours = NaN]) => ours)), unit);
  if (samples.some((sample) => sample.length < 2)) return [own];
  const ratios = samples.map(([ours = NaN, theirs = NaN]) => ours / theirs);
  return [
    own,
    measurement(`${name}, ${other}`, median(samples.map(([, theirs = NaN]) => theirs)), unit),
    measurement(`${name}, ratio`, median(ratios), '', aim),
  ];
}

/**
 * Returns our rows, each followed by the baseline's row of the same name and their ratio.
 * @param aim the target for the ratios.
 */
export function withBaselineRows(
  ours: readonly Measurement[],
  baseline: readonly Measurement[],
  aim?: string,
): readonly Measurement[] {
  return ours.flatMap((row) => {
    const other = baseline.find(({ name }) => name === row.name);
    if (other === undefined) return [row];
    const comparison = { name: row.name, other: 'baseline', unit: row.unit, aim };
    const [, ...added] = compare(comparison, [[row.value, other.value]]);
    return [row, ...added.filter(({ value }) => Number.isFinite(value))];
  });
}

/** Measures our built page and the baseline's in turns, and returns the medians with their ratios. */
export async function comparePages(
  measure: (root: string) => Promise<readonly Measurement[]>,
  { runs, baseline }: BenchOptions,
): Promise<readonly Measurement[]> {
  const turns = await repeat(runs, async () => ({
    ours: await measure('dist'),
    theirs: baseline === undefined ? [] : await measure(`${baseline}/dist`),
  }));
  const medians = (side: 'ours' | 'theirs'): Measurement[] =>
    (turns[0]?.[side] ?? []).map((row, index) => ({
      ...row,
      value: median(turns.map((turn) => turn[side][index]?.value ?? NaN)),
    }));
  return withBaselineRows(medians('ours'), medians('theirs'));
}
