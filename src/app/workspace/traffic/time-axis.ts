/** The time axis of the visitors' chart. It is linear, except for marked breaks in long quiet periods. */
import type { TrafficBucket } from '../../../lib/traffic/visitors.ts';
import type { TimeScale, TimeSpan } from '../timeline/scale.ts';

/** This much time before and after an event is never shortened. */
const CONTEXT_MS = 35_000;
/** A break is as wide as this much time. */
const BREAK_MS = 10_000;
const TIME_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800].map((each) => each * 1_000);
const HOUR_MS = 3_600_000;

export interface ChartSpan extends TimeSpan {
  /** The shortened periods, oldest first. */
  readonly breaks?: readonly TimeSpan[] | undefined;
}

/** Returns the periods that are far from any event, and from the start and end of any outage. */
export function quietPeriods(
  { from, until }: TimeSpan,
  events: readonly number[],
  buckets: readonly TrafficBucket[],
): TimeSpan[] {
  const edges = buckets
    .filter(({ failed }) => failed > 0)
    .map((bucket) => bucket.from)
    .filter(
      (at, index, all) =>
        (all[index + 1] ?? Infinity) - at > CONTEXT_MS ||
        at - (all[index - 1] ?? -Infinity) > CONTEXT_MS,
    );
  const times = [...events, ...edges].filter((at) => at > from && at < until).sort((a, b) => a - b);
  return [from, ...times]
    .map((at, index) => ({ from: at + CONTEXT_MS, until: (times[index] ?? until) - CONTEXT_MS }))
    .filter((gap) => gap.until - gap.from > BREAK_MS);
}

/** Returns the length of the axis up to a time, in ms. */
function lengthUntil({ from, breaks = [] }: ChartSpan, at: number): number {
  let length = at - from;
  for (const gap of breaks)
    if (at > gap.from)
      length -= (Math.min(at, gap.until) - gap.from) * (1 - BREAK_MS / (gap.until - gap.from));
  return length;
}

export type ChartScale = Pick<TimeScale, 'toX'>;

export function chartScale(span: ChartSpan, width: number): ChartScale {
  const length = Math.max(1, lengthUntil(span, span.until));
  return { toX: (at) => Math.min(1, Math.max(0, lengthUntil(span, at) / length)) * width };
}

/** Returns round times outside the breaks, with room for a label to the right of each. */
export function roundTimes(span: ChartSpan, width: number, labelWidth: number): number[] {
  const length = lengthUntil(span, span.until);
  const least = (length * labelWidth) / Math.max(1, width);
  // A short axis takes less round times, or it might get none.
  const finest = width < 4 * labelWidth ? least / 8 : least;
  const step = TIME_STEPS.find((each) => each >= finest) ?? Math.ceil(least / HOUR_MS) * HOUR_MS;
  const times: number[] = [];
  let free = 0;
  for (let at = Math.ceil(span.from / step) * step; at < span.until; at += step) {
    const position = lengthUntil(span, at);
    if (position < free || position > length - 0.7 * least) continue;
    if (span.breaks?.some(({ from, until }) => at > from && at < until)) continue;
    times.push(at);
    free = position + least;
  }
  return times;
}
