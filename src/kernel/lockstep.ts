import type { ShardMessage, Shard } from './shard.ts';
import { type Ms, timeResolution } from './time.ts';

/**
 * Returns how far each shard may run (conservative parallel simulation). Another shard can send a
 * message no earlier than its next event, and the message takes at least the lookahead. Replies to
 * a shard's own messages are not covered here: `Shard.run` stops early for those.
 */
export function shardRunLimits(nextAt: readonly Ms[], lookahead: Ms, until: Ms): Ms[] {
  const end = until + timeResolution;
  return nextAt.map((_, i) => {
    const others = nextAt.filter((_at, j) => j !== i);
    return Math.min(end, Math.min(...others, Infinity) + lookahead);
  });
}

/** Runs shards in this thread, window by window, up to and including `until`. */
export function runLockstep(shards: readonly Shard[], lookahead: Ms, until: Ms): void {
  for (;;) {
    const nextAt = shards.map((shard) => shard.queue.nextAt);
    if (Math.min(...nextAt) > until) break;
    const bounds = shardRunLimits(nextAt, lookahead, until);
    const sent: ShardMessage[] = [];
    shards.forEach((shard, i) => {
      const limit = bounds[i] as Ms;
      if ((nextAt[i] as Ms) < limit) sent.push(...shard.run(limit));
    });
    for (const shard of shards) shard.accept(sent);
  }
  for (const shard of shards) shard.now = Math.max(shard.now, until);
}

/** Combines the hashes of all sites, sorted by name, into one hash of the whole history. */
export function historyHash(hashes: Readonly<Record<string, string>>): string {
  const names = Object.keys(hashes).toSorted();
  const folded = names.reduce(
    (sum, name) => {
      const hash = hashes[name] ?? '';
      for (let i = 0; i < hash.length; i++) {
        sum.a = Math.imul(sum.a ^ hash.charCodeAt(i), 0x01000193);
        sum.b = Math.imul(sum.b + hash.charCodeAt(i), 0x85ebca6b) ^ (sum.a >>> 15);
      }
      return sum;
    },
    { a: 0x811c9dc5, b: names.length },
  );
  return [folded.a, folded.b].map((h) => (h >>> 0).toString(16).padStart(8, '0')).join('');
}
