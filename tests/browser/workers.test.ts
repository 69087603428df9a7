/** A session has the same history hash in Chromium, inline and in Web Workers, as in Node. */
import { transfer, wrap } from 'comlink';
import { afterAll, describe, expect, it } from 'vitest';
import type { Port, ShardApi, ShardHandle } from '../../src/worker/shards/lockstep-protocol.ts';
import written from '../workers/session.hash?raw';
import { session } from '../workers/session.ts';
import { InlineEngine, playParallel, replay, ShardWorkers, worldByName } from './simulation.ts';

const workers: Worker[] = [];
afterAll(() => workers.forEach((worker) => worker.terminate()));

/** Both tests share two workers, because a worker is slow until its code has been compiled. */
let started = 0;
function nextWorker(): Worker {
  started += 1;
  return (workers[started % 2] ??= new Worker(new URL('./shard.worker.ts', import.meta.url), {
    type: 'module',
  }));
}

function ports(): { near: Port; far: Port } {
  const { port1, port2 } = new MessageChannel();
  return { near: port1 as unknown as Port, far: transfer(port2, [port2]) as unknown as Port };
}

async function startShard(): Promise<ShardHandle> {
  const host = wrap<ShardApi>(nextWorker()) as unknown as ShardApi;
  return {
    failed: new Promise(() => undefined),
    replay: (past, until) => host.replay(past, until),
    queryMachine: (machine, request) => host.queryMachine(machine, request),
    close: () => host.close(),
    async narrow(machines) {
      const { near, far } = ports();
      return { port: near, nextAt: await host.narrow(machines, far) };
    },
    stop: () => undefined,
  };
}

describe('the history hash in Chromium', () => {
  it('matches the recorded hash when the session runs inline', () => {
    expect(replay(session, session.until)?.hash).toBe(written.trim());
  });
  it('matches when machines move to two Web Workers during playback', async () => {
    const { seed, epoch, inputs, until } = session;
    const definition = worldByName(session.world)!;
    const unlimited = { stopsAtInterest: false, isOver: () => false };
    const engine = new InlineEngine({ definition, seed, epoch, inputs });
    engine.advance(136_000, unlimited);
    const shardWorkers = new ShardWorkers(2, startShard);
    const parallel = await shardWorkers.takeOver(engine, {
      isWanted: () => true,
      hold: () => undefined,
      now: () => 0,
      inputs: () => inputs,
    });
    expect(shardWorkers.startError).toBeUndefined();
    await parallel!.advance(until, unlimited);
    expect(await parallel!.hash()).toBe(written.trim());
  }, 240_000);
  // tests/workers tries more worker counts, with Node's threads.
  it('matches when the session runs in two Web Workers from the start', async () => {
    expect(await playParallel(session, session.until, 2, startShard)).toBe(written.trim());
  }, 240_000);
});
