/** Turns buckets into the shapes of the visitors' chart. */
import { sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
import type { TrafficBucket, VisitorRequest } from '../../../lib/traffic/visitors.ts';
import type { TimeScale, TimeSpan } from '../timeline/scale.ts';

/** Narrower buckets are drawn together. */
const MIN_COLUMN_PX = 4;
/** Failures that are closer share one mark, so that marks do not cover each other. */
const MARK_PX = 52;
/** Neighbours also differ in lightness, for readers who cannot tell the hues apart. */
const VERSION_COLOURS = [
  'var(--ready) 28%',
  'var(--hue-3) 52%',
  'var(--hue-1) 28%',
  'var(--hue-5) 48%',
  'var(--packet) 26%',
  'var(--hue-4) 48%',
];
const TIME_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800].map((each) => each * 1_000);
const HOUR_MS = 3_600_000;
const TIME_LABEL_PX = 56;

export interface Extent {
  readonly left: number;
  readonly right: number;
}

export interface ChartColumn extends Extent {
  readonly bucket: TrafficBucket;
}

/** Failed requests that are close together. */
export interface FailureMark extends Extent {
  readonly count: number;
  readonly first: VisitorRequest;
}

export function linearScale({ from, until }: TimeSpan, width: number): TimeScale {
  const length = Math.max(1, until - from);
  return {
    toX: (at) => Math.min(1, Math.max(0, (at - from) / length)) * width,
    toTime: (x) => from + (x / width) * length,
  };
}

export const bucketsIn = (
  buckets: readonly TrafficBucket[],
  { from, until }: TimeSpan,
): TrafficBucket[] => buckets.filter((bucket) => bucket.until > from && bucket.from <= until);

export function columnsOf(
  buckets: readonly TrafficBucket[],
  span: TimeSpan,
  scale: TimeScale,
): ChartColumn[] {
  const groups: { left: number; right: number; parts: TrafficBucket[] }[] = [];
  for (const bucket of bucketsIn(buckets, span)) {
    const left = Math.round(scale.toX(bucket.from));
    const right = Math.round(scale.toX(Math.min(span.until, bucket.until)));
    const last = groups.at(-1);
    if (last !== undefined && right - last.left <= MIN_COLUMN_PX) {
      last.right = right;
      last.parts.push(bucket);
    } else groups.push({ left, right, parts: [bucket] });
  }
  return groups.map(({ left, right, parts }) => ({
    left,
    right: Math.max(right, left + 1),
    bucket: parts.length === 1 ? (parts[0] as TrafficBucket) : sumBuckets(parts),
  }));
}

/** Converts a count of a bucket to requests a second. */
export const rateIn = ({ from, until }: TrafficBucket, count: number): number =>
  (count * 1_000) / (until - from);

export const peakRateOf = (buckets: readonly TrafficBucket[]): number =>
  Math.max(1, ...buckets.map((bucket) => rateIn(bucket, bucket.served + bucket.failed)));

/** Returns the versions in the order in which they first answered, which decides their colours. */
export const versionsOf = (buckets: readonly TrafficBucket[]): string[] =>
  Object.keys(sumBuckets(buckets).versions);

export const versionColour = (versions: readonly string[], version: string): string =>
  `color-mix(in srgb, ${VERSION_COLOURS[versions.indexOf(version) % VERSION_COLOURS.length] ?? 'var(--leaving) 35%'}, transparent)`;

/** Returns evenly spaced times to label on a linear axis. */
export function roundTimes({ from, until }: TimeSpan, width: number): number[] {
  const least = ((until - from) * TIME_LABEL_PX) / Math.max(1, width);
  const step = TIME_STEPS.find((each) => each >= least) ?? Math.ceil(least / HOUR_MS) * HOUR_MS;
  const times: number[] = [];
  for (let at = Math.ceil(from / step) * step; at < until - 0.7 * least; at += step) times.push(at);
  return times;
}

/** Returns a round number for the end of an axis that reaches `value`. */
export function roundUp(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return Math.ceil(
    unit * ([1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8].find((each) => each * unit >= value) ?? 10),
  );
}

/**
 * Returns one SVG path for each layer of stacked bars, from the bottom up.
 * @param layers each returns its number of requests in a bucket.
 */
export function stackedPaths(
  columns: readonly ChartColumn[],
  layers: readonly ((bucket: TrafficBucket) => number)[],
  toY: (rate: number) => number,
): string[] {
  const counted = columns.map(() => 0);
  return layers.map((countIn) => {
    const bars: { left: number; right: number; top: number; bottom: number }[] = [];
    for (const [index, { left, right, bucket }] of columns.entries()) {
      const [below, count] = [counted[index] ?? 0, countIn(bucket)];
      if (count === 0) continue;
      counted[index] = below + count;
      const bottom = Math.round(toY(rateIn(bucket, below)));
      const top = Math.min(bottom - 1, Math.round(toY(rateIn(bucket, below + count))));
      const last = bars.at(-1);
      if (last?.top === top && last.bottom === bottom && last.right >= left) last.right = right;
      else bars.push({ left, right, top, bottom });
    }
    return bars
      .map((bar) => `M${bar.left} ${bar.bottom}V${bar.top}H${bar.right}V${bar.bottom}z`)
      .join('');
  });
}

/** Returns a stepped line, with gaps where no request was served. */
export function latencyPath(
  columns: readonly ChartColumn[],
  toY: (bucket: TrafficBucket) => number,
): string {
  const parts: string[] = [];
  let [x, y] = [-1, 0];
  for (const { left, right, bucket } of columns) {
    if (bucket.served === 0) continue;
    const next = Math.round(toY(bucket)) - 0.5;
    if (left > x) parts.push(`M${left} ${next}`);
    else if (next === y) parts.pop();
    else parts.push(`V${next}`);
    parts.push(`H${right}`);
    [x, y] = [right, next];
  }
  return parts.join('');
}

export function failureMarks(columns: readonly ChartColumn[], scale: TimeScale): FailureMark[] {
  const marks: FailureMark[] = [];
  for (const column of columns) {
    const { failure: first, failed: count } = column.bucket;
    if (first === undefined) continue;
    const left = Math.round(scale.toX(first.endedAt));
    const right = count === 1 ? left : column.right;
    const last = marks.at(-1);
    if (last === undefined || left - last.right >= MARK_PX)
      marks.push({ left, right, count, first });
    else marks[marks.length - 1] = { ...last, right, count: last.count + count };
  }
  return marks;
}

/** Returns the stretches in which one version served most requests. They get its name. */
export function versionStretches(
  columns: readonly ChartColumn[],
): (Extent & { readonly version: string })[] {
  const stretches: { left: number; right: number; version: string }[] = [];
  for (const { left, right, bucket } of columns) {
    const { versions, served, failed } = bucket;
    const version = Object.keys(versions).find(
      (each) => (versions[each] ?? 0) >= 0.9 * (served + failed),
    );
    const last = stretches.at(-1);
    if (version === undefined) continue;
    if (last?.version === version && last.right >= left) last.right = right;
    else stretches.push({ left, right, version });
  }
  return stretches;
}
