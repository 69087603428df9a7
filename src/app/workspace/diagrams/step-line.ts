import type { Sample } from '../../../worker/protocol.ts';

/** A value from one time to the next. */
export interface Interval {
  readonly from: number;
  readonly until: number;
  readonly value: number;
}

/** Returns the intervals in which the value is known. The last one ends at `now`. */
export const intervalsOf = (samples: readonly Sample[], now: number): Interval[] =>
  samples.flatMap(({ at, value }, i) =>
    value === undefined ? [] : [{ from: at, until: samples[i + 1]?.at ?? now, value }],
  );

type Scale = (value: number) => number;

/** Returns the SVG path of a line of steps. It has a gap where the value is unknown. */
export const stepLine = (intervals: readonly Interval[], x: Scale, y: Scale): string =>
  intervals
    .map(({ from, until, value }, i) => {
      const start = intervals[i - 1]?.until === from ? 'V' : `M${x(from)} `;
      return `${start}${y(value)}H${x(until)}`;
    })
    .join('');

/** Returns the SVG path of the area between the steps and a lower value. */
export const stepArea = (intervals: readonly Interval[], x: Scale, y: Scale, base = 0): string =>
  intervals
    .filter(({ value }) => value > base)
    .map(({ from, until, value }) => `M${x(from)} ${y(base)}V${y(value)}H${x(until)}V${y(base)}Z`)
    .join('');
