/** The same session inline, and in 2 and 4 worker threads: one history. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type StartShard, ShardWorkers } from '../../src/worker/shards/shard-workers.ts';
import { beforeAll, describe, expect, it } from 'vitest';
import { build } from 'vite';
import { InlineEngine } from '../../src/worker/engine.ts';
import { threadsOf } from '../../src/cli/threads.ts';
import { playParallel } from '../../src/worker/shards/play-parallel.ts';
import { worldByName } from '../../src/world/index.ts';
import { replay } from '../../src/session/replay.ts';
import { session } from './session.ts';

const unlimited = { stopsAtInterest: false, isOver: () => false };
let script = '';
const startShard: StartShard = () => threadsOf(script)();

beforeAll(async () => {
  const outDir = mkdtempSync(join(tmpdir(), 'kubarium-shard-'));
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: 'src/cli/shard-thread.ts',
      outDir,
      target: 'node20',
      rolldownOptions: { output: { entryFileNames: 'shard.mjs' } },
    },
  });
  script = join(outDir, 'shard.mjs');
}, 60_000);

/** Plays in this thread up to a moment, and from there on with the nodes in others. */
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

describe('one history, wherever the machines run', () => {
  const alone = replay(session, session.until)?.hash;

  it('is the one that is written down', async () => {
    await expect(`${alone}\n`).toMatchFileSnapshot('./session.hash');
  });
  it.each([2, 4])(
    '%i worker threads',
    async (shards) => {
      expect(await playParallel(session, session.until, shards, startShard)).toBe(alone);
    },
    60_000,
  );
  it.each([
    [1, 121_000],
    [2, 150_000],
  ])(
    'nodes in %i worker threads from %i on',
    async (shards, at) => {
      expect(await handedOver(at, shards)).toBe(alone);
    },
    60_000,
  );
});
