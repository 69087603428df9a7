/** A session has the same history hash inline and in worker threads. */
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { type StartShard, ShardWorkers } from '../../src/worker/shards/shard-workers.ts';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { InlineEngine } from '../../src/worker/engine.ts';
import { ConsoleLog } from '../../src/cli/console-log.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { threadsOf } from '../../src/cli/threads.ts';
import { playParallel } from '../../src/worker/shards/play-parallel.ts';
import type { ShardHandle } from '../../src/worker/shards/lockstep-protocol.ts';
import { worldByName } from '../../src/world/index.ts';
import { replay } from '../../src/session/replay.ts';
import { cloudSession, cloudSessionOutput } from './cloud-session.ts';
import { nfsSession, nfsSessionOutput } from './nfs-session.ts';
import { nodeSession, nodeSessionOutput } from './node-session.ts';
import { session } from './session.ts';

const unlimited = { stopsAtInterest: false, isOver: () => false };
const script = resolve('dist-node/shard-thread.js');

/** The tests share their threads, because a thread is slow until its code has been compiled. */
const threads: Promise<ShardHandle>[] = [];
let used = 0;
beforeEach(() => void (used = 0));
afterAll(async () => (await Promise.all(threads)).forEach((thread) => thread.stop()));

const startShard: StartShard = async () => {
  const thread = await (threads[used++] ??= threadsOf(script)());
  await thread.close();
  return { ...thread, stop: () => undefined };
};

// This rebuilds dist-node if it is out of date.
beforeAll(async () => {
  await promisify(execFile)(process.execPath, ['bin/kubarium.js', 'lesson', 'check', '--help']);
});

/** Runs inline up to a time, then moves the nodes to worker threads. Returns the final hash. */
async function handedOver(at: number, shards: number): Promise<string> {
  const { seed, epoch, inputs } = session;
  const definition = worldByName(session.world)!;
  const engine = new InlineEngine({ definition, seed, epoch, inputs });
  engine.advance(at, unlimited);
  const shardWorkers = new ShardWorkers(shards, startShard);
  const parallel = await shardWorkers.takeOver(engine, {
    isWanted: () => true,
    hold: () => undefined,
    now: () => 0,
    inputs: () => inputs,
  });
  await parallel!.advance(session.until, unlimited);
  return parallel!.hash();
}

describe('the history hash', () => {
  const alone = replay(session, session.until)?.hash;

  it('matches the recorded hash when the session runs inline', async () => {
    await expect(`${alone}\n`).toMatchFileSnapshot('./session.hash');
  });
  it.each([2, 4])(
    'is the same in %i worker threads',
    async (shards) => {
      expect(await playParallel(session, session.until, shards, startShard)).toBe(alone);
    },
    60_000,
  );
  it.each([
    ['Pods that run Node.js', nodeSession, nodeSessionOutput, 2],
    ['a disk that moves to a new machine', cloudSession, cloudSessionOutput, 4],
    ['machines that share files through NFS', nfsSession, nfsSessionOutput, 4],
  ])('is the same in worker threads for %s', async (_, played, output, shards) => {
    const { until, world } = played;
    const log = new ConsoleLog();
    const definition = worldByName(world)!;
    const engine = new HeadlessEngine({ ...played, definition, sink: (entry) => log.take(entry) });
    engine.advance(until);
    expect(log.text).toMatch(output);
    expect(await playParallel(played, until, shards, startShard)).toBe(engine.world.hash);
  });
  it.each([
    [1, 121_000],
    [2, 150_000],
  ])(
    'is the same when the nodes move to %i worker threads at %i ms',
    async (shards, at) => {
      expect(await handedOver(at, shards)).toBe(alone);
    },
    60_000,
  );
});
