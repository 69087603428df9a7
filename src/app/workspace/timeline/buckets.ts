/** Merges ticks that would overlap into buckets, one per sign on the timeline. */
import type { Tick } from '../../../worker/protocol.ts';
import type { TimeScale } from './scale.ts';

export interface Bucket {
  readonly x: number;
  readonly kind: Tick['kind'];
  readonly ticks: readonly Tick[];
}

/** The kinds by priority. A bucket is drawn as its highest kind. */
const RANK: readonly Tick['kind'][] = [
  'input',
  'fault',
  'failed',
  'node',
  'warning',
  'deleted',
  'ready',
  'created',
];

/** Returns a kind's rank. It also sets the sign's height, so kinds differ in more than colour. */
const rankOf = (kind: Tick['kind']): number => RANK.indexOf(kind);

const BUCKET_WIDTH = 5;

export function bucketsOf(ticks: readonly Tick[], scale: TimeScale): Bucket[] {
  const buckets = new Map<number, Tick[]>();
  for (const tick of ticks) {
    const slot = Math.round(scale.toX(tick.at) / BUCKET_WIDTH);
    const bucket = buckets.get(slot);
    if (bucket === undefined) buckets.set(slot, [tick]);
    else bucket.push(tick);
  }
  return [...buckets].map(([slot, gathered]) => ({
    x: slot * BUCKET_WIDTH,
    kind: gathered.reduce((best, each) => (rankOf(each.kind) < rankOf(best.kind) ? each : best))
      .kind,
    ticks: gathered,
  }));
}

/** Returns a bucket's path: a flag for an input, a bolt for a fault, or else a stroke. */
function shapeOf({ x, kind, ticks }: Bucket, rail: number): string {
  if (kind === 'input') return `M${x} ${rail - 1}v-7h6l-1.5 2 1.5 2h-6`;
  if (kind === 'fault') return `M${x + 2} ${rail - 9}l-4 4h4l-4 4`;
  const height = 2 + (RANK.length - rankOf(kind)) * 0.7 + Math.min(1.5, ticks.length / 8);
  return `M${x} ${rail - 1}v${-height}`;
}

/** Returns one path per kind, because hundreds of moving elements would slow every frame. */
export function shapesOf(
  buckets: readonly Bucket[],
  rail: number,
): readonly { readonly kind: Tick['kind']; readonly d: string }[] {
  const shapes = new Map<Tick['kind'], string>();
  for (const bucket of buckets) {
    shapes.set(bucket.kind, (shapes.get(bucket.kind) ?? '') + shapeOf(bucket, rail));
  }
  return [...shapes].map(([kind, d]) => ({ kind, d }));
}
