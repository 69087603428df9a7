/** Turns buckets into the shapes of the visitors' chart. */
import { bucketMs, sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
import type { TrafficBucket, VisitorRequest } from '../../../lib/traffic/visitors.ts';
import type { TimeSpan } from '../timeline/scale.ts';
import type { ChartScale } from './time-axis.ts';
import { coloursOfVersions } from '../../../scene/palette.ts';

/** Narrower buckets are drawn together. */
const MIN_COLUMN_PX = 8;
/** The opacity of each version's colour. Neighbours differ in it, for readers who cannot tell the hues apart. */
const VERSION_PERCENTS = [28, 52, 28, 48, 26, 48];

export interface Extent {
  readonly left: number;
  readonly right: number;
}

export interface ChartColumn extends Extent {
  readonly bucket: TrafficBucket;
}

/** Failed requests that are close together. */
export interface FailureSign extends Extent {
  readonly count: number;
  /** The start of the period that counts them. */
  readonly since: number;
  readonly first: VisitorRequest;
}

export const bucketsIn = (
  buckets: readonly TrafficBucket[],
  { from, until }: TimeSpan,
): TrafficBucket[] => buckets.filter((bucket) => bucket.until > from && bucket.from <= until);

/** Whether visitors kept sending between two buckets, at a low rate or without getting an answer. */
const isContinuous = (
  earlier: TrafficBucket,
  { from, paced, rateSum, slowestMs }: TrafficBucket,
): boolean => paced > 0 && from - earlier.until <= slowestMs + (2 * bucketMs * paced) / rateSum;

export function columnsOf(
  buckets: readonly TrafficBucket[],
  span: TimeSpan,
  scale: ChartScale,
): ChartColumn[] {
  const groups: { left: number; right: number; parts: TrafficBucket[] }[] = [];
  for (const bucket of bucketsIn(buckets, span)) {
    const previous = groups.at(-1)?.parts.at(-1);
    const left = Math.round(
      scale.toX(previous && isContinuous(previous, bucket) ? previous.until : bucket.from),
    );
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

/**
 * Converts a count of a bucket to requests a second. Visitors are drawn at the rate at which they
 * send: the number of requests that end in a given second varies even when nothing happens.
 */
export function rateIn(
  { from, until, served, failed, paced, rateSum }: TrafficBucket,
  count: number,
): number {
  const total = served + failed;
  const rate = rateSum / (paced || 1) + ((total - paced) * 1_000) / (until - from);
  return Math.round((1_000 * rate * count) / total) / 1_000;
}

export const peakRateOf = (buckets: readonly TrafficBucket[]): number =>
  Math.max(1, ...buckets.map((bucket) => rateIn(bucket, bucket.served + bucket.failed)));

/** Returns the versions in the order in which they first answered, which decides their colours. */
export const versionsOf = (buckets: readonly TrafficBucket[]): string[] =>
  Object.keys(sumBuckets(buckets).versions);

export function versionColour(versions: readonly string[], version: string): string {
  const index = versions.indexOf(version);
  const colour = coloursOfVersions(versions)[index] ?? 'var(--leaving)';
  return `color-mix(in srgb, ${colour} ${VERSION_PERCENTS[index % VERSION_PERCENTS.length] ?? 35}%, transparent)`;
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

/** Returns a stepped line, with gaps where there was no request. */
export function latencyPath(
  columns: readonly ChartColumn[],
  toY: (bucket: TrafficBucket) => number,
): string {
  const parts: string[] = [];
  let [x, y] = [-1, 0];
  for (const { left, right, bucket } of columns) {
    const next = Math.round(toY(bucket)) - 0.5;
    if (left > x) parts.push(`M${left} ${next}`);
    else if (next === y) parts.pop();
    else parts.push(`V${next}`);
    parts.push(`H${right}`);
    [x, y] = [right, next];
  }
  return parts.join('');
}

/** Returns the signs from left to right. Failures of one period share a sign if less than `gap` pixels apart. */
export function failureMarks(
  buckets: readonly TrafficBucket[],
  scale: ChartScale,
  gap: number,
): FailureSign[] {
  const signs: FailureSign[] = [];
  for (const { failure: first, failedSince = {}, until } of buckets) {
    if (first === undefined) continue;
    for (const [key, count] of Object.entries(failedSince)) {
      const since = Number(key);
      const left = Math.round(scale.toX(first.endedAt));
      const right = count === 1 ? left : Math.round(scale.toX(until));
      const index = signs.findLastIndex((sign) => sign.since === since);
      const last = signs[index];
      if (last === undefined || left - last.right >= gap)
        signs.push({ left, right, count, since, first });
      else signs[index] = { ...last, right, count: last.count + count };
    }
  }
  return signs;
}

/** Centres each sign's label over it, or as near as the later labels allow. Drops those without room. */
export function placeSigns(
  signs: readonly FailureSign[],
  width: number,
  em: number,
): (FailureSign & { readonly x: number })[] {
  let free = width;
  return signs
    .toReversed()
    .flatMap((sign) => {
      const half = (1.2 + 0.35 * String(sign.count).length) * em;
      const x = Math.min(free - half, Math.max(half, (sign.left + sign.right) / 2));
      if (x < half || x < sign.left - 2 * half) return [];
      free = x - half;
      return { ...sign, x };
    })
    .reverse();
}

/** Returns the stretches in which one version served most requests, split at the vertical `lines`. */
export function versionStretches(
  columns: readonly ChartColumn[],
  lines: readonly number[],
): (Extent & { readonly version: string })[] {
  const stretches: { left: number; right: number; version: string }[] = [];
  for (const { left, right, bucket } of columns) {
    const { versions, served, failed } = bucket;
    const version = Object.keys(versions).find(
      (each) => (versions[each] ?? 0) >= 0.9 * (served + failed),
    );
    const last = stretches.at(-1);
    if (version === undefined || failed > 0 || lines.some((x) => x >= left && x <= right)) continue;
    if (last?.version === version && last.right >= left) last.right = right;
    else stretches.push({ left, right, version });
  }
  return stretches;
}
