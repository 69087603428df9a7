import { describe, expect, it } from 'vitest';
import { EventQueue, type ScheduledEvent, cancelled } from './queue.ts';
import {
  SeededRandom,
  Shard,
  type Site,
  type TraceEntry,
  historyHash,
  runLockstep,
} from './index.ts';

const plan = { seed: 7, sites: ['a', 'b', 'c', 'd', 'e'], lookahead: 0.25, epoch: 0 };

/** Traces each message and forwards it to a random site after a random delay. */
class Chatter {
  private readonly site: Site;
  private readonly address: number;

  constructor(site: Site) {
    this.site = site;
    this.address = site.register(this);
    site.after(site.randomFor('test').between(0, 3), this.address, { word: site.index, life: 60 });
  }

  receive({ word, life }: { word: number; life: number }): void {
    const { site } = this;
    site.trace({ type: 'heard', word });
    if (life === 0) return;
    const to = site.randomFor('test').below(plan.sites.length);
    const next = { word: (word * 31 + site.index) % 10_007, life: life - 1 };
    const delay = site.randomFor('test').pick([0.25, 0.25, 0.5, 1.75, 0.3]);
    if (to === site.index)
      site.after(site.randomFor('test').pick([0, 0.25, 1]), this.address, next);
    else site.send(to, Math.max(delay, 0.25), 1, next);
    if (site.randomFor('test').below(20) === 0) site.after(0.5, this.address, { word, life: 3 });
  }
}

function history(groups: readonly (readonly string[])[]): { hash: string; log: string[] } {
  const log: TraceEntry[] = [];
  const shards = groups.map((group) => {
    const shard = new Shard(
      plan,
      (name) => group.includes(name),
      (entry) => log.push(entry),
    );
    for (const site of shard.sites.values()) new Chatter(site);
    return shard;
  });
  runLockstep(shards, plan.lookahead, 500);
  const hashes = Object.assign({}, ...shards.map((shard) => shard.hashes)) as Record<
    string,
    string
  >;
  const lines = log.map(({ at, site, record }) => `${site} ${at} ${JSON.stringify(record)}`);
  return { hash: historyHash(hashes), log: lines.toSorted() };
}

describe('the assignment of sites to shards does not change the history', () => {
  const alone = history([['a', 'b', 'c', 'd', 'e']]);

  it('the scenario produces enough trace records', () =>
    expect(alone.log.length).toBeGreaterThan(200));
  it.each([
    [
      'two shards',
      [
        ['a', 'b'],
        ['c', 'd', 'e'],
      ],
    ],
    [
      'another two',
      [
        ['e', 'a'],
        ['d', 'b', 'c'],
      ],
    ],
    ['five', [['a'], ['b'], ['c'], ['d'], ['e']]],
  ])('%s', (_, groups) => expect(history(groups)).toEqual(alone));
});

describe('EventQueue', () => {
  it.each([1, 2, 3])('pops events in sorted order, SEED=%i', (seed) => {
    const random = new SeededRandom(seed, 'queue');
    const items = Array.from({ length: 500 }, (_, seq) => ({
      at: random.below(50),
      origin: random.below(4),
      seq,
      site: 0,
      to: 1,
      event: seq,
    }));
    const queue = new EventQueue();
    for (const item of items) queue.push(item);
    const taken = items.map(() => queue.pop()?.event);
    const sorted = items.toSorted((a, b) => a.at - b.at || a.origin - b.origin || a.seq - b.seq);
    expect(taken).toEqual(sorted.map(({ event }) => event));
  });

  it('keeps the order while events are added, cancelled and taken', () => {
    const random = new SeededRandom(1, 'queue');
    const queue = new EventQueue();
    let pending: ScheduledEvent[] = [];
    let now = 0;
    for (let seq = 0; seq < 3_000; seq++) {
      const at = now + random.below(random.pick([1, 10, 1_000]));
      const item = { at, origin: 0, seq, site: 0, to: 1, event: seq };
      queue.push(item);
      pending.push(item);
      if (random.below(3) === 0) random.pick(pending).to = cancelled;
      pending = pending.filter(({ to }) => to !== cancelled).toSorted((a, b) => a.at - b.at);
      expect(queue.nextAt).toBe(pending[0]?.at ?? Infinity);
      if (random.below(3) === 0) continue;
      now = pending[0]?.at ?? now;
      expect(queue.pop()).toBe(pending.shift());
    }
  });
});

it('rejects a message to another site that is faster than the lookahead', () => {
  const shard = new Shard(
    plan,
    () => true,
    () => undefined,
  );
  expect(() => shard.site('a').send(1, 0.1, 1, {})).toThrow(
    /must be at least the lookahead, not 0.1/,
  );
});
