import { expect } from 'vitest';
import { keyChart } from '../../src/k8s/client/key-chart.ts';
import { WorkQueue } from '../../src/k8s/client/work-queue.ts';
import { Shard } from '../../src/kernel/index.ts';
import { testScenarios } from './scenarios.ts';

/** A queue with one worker. `reconciled` lists the keys that it was given, with the time. */
function setUp() {
  const plan = { seed: 1, sites: ['a'], lookahead: 1, epoch: 0 };
  const shard = new Shard(
    plan,
    () => true,
    () => undefined,
  );
  const reconciled: string[] = [];
  const stale = new Set<string>();
  const queue = new WorkQueue(shard.site('a'), {
    name: 'test',
    workers: 1,
    work: (key) => reconciled.push(`${key}@${shard.now}`),
    isReady: (key) => !stale.has(key),
  });
  const run = (ms: number) => shard.runUntil(shard.now + ms);
  const add = (key: string) => {
    queue.add(key);
    run(1);
  };
  return { queue, reconciled, stale, run, add };
}

testScenarios(keyChart, {
  'changes during a reconcile cause one more reconcile, after it'() {
    const { queue, reconciled, run, add } = setUp();
    for (const key of ['a', 'a', 'a', 'b']) add(key);
    for (const key of ['a', 'b', 'a']) {
      queue.done(key);
      run(10);
    }
    expect(reconciled).toEqual(['a@0', 'b@4', 'a@14']);
  },

  'a key waits until the cache shows its writes, and blocks no other key'() {
    const { queue, reconciled, stale, run, add } = setUp();
    stale.add('a');
    add('a');
    add('b');
    queue.done('b');
    run(8);
    stale.clear();
    queue.resume('a');
    run(1);
    expect(reconciled).toEqual(['b@1', 'a@10']);
  },

  'a change makes a waiting key check its cache again'() {
    const { reconciled, stale, add } = setUp();
    stale.add('a');
    add('a');
    stale.clear();
    add('a');
    expect(reconciled).toEqual(['a@1']);
  },

  'a failed key is retried after its back-off, or at once if it changes'() {
    const { queue, reconciled, run, add } = setUp();
    const fail = () => {
      queue.addRateLimited('a');
      queue.done('a');
    };
    add('a');
    fail();
    run(9);
    fail();
    add('a');
    expect(reconciled).toEqual(['a@0', 'a@6', 'a@10']);
  },

  'a delayed key is reconciled when it is due, or at once if it changes'() {
    const { queue, reconciled, run, add } = setUp();
    queue.addAfter('a', 50);
    run(60);
    queue.addAfter('a', 50);
    queue.done('a');
    add('a');
    expect(reconciled).toEqual(['a@50', 'a@60']);
  },
});
