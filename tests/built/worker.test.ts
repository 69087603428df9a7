/**
 * The page runs a minified worker, and most tests run its source. Both must produce the same
 * histories. This needs a fresh build. BUILT=all plays every transcript.
 */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { threadsOf } from '../../src/cli/threads.ts';
import { timeResolution } from '../../src/kernel/index.ts';
import {
  LockstepCoordinator,
  RemoteShardRunner,
} from '../../src/worker/shards/lockstep-coordinator.ts';
import type { ShardHandle } from '../../src/worker/shards/lockstep-protocol.ts';
import { allTranscripts, readTranscript } from '../transcripts/files.ts';
import { playerOf, playTranscript } from '../transcripts/play.ts';

const { BUILT } = process.env;
const some = /^(reference|newcomer|custom-resources|docs-install-kubeadm)\.txt$/;
const transcripts = allTranscripts.filter((name) => BUILT === 'all' || some.test(name));

describe('the built worker', () => {
  let shard: ShardHandle;
  beforeAll(async () => {
    shard = await threadsOf('./tests/built/shard.mjs')();
  });
  afterAll(() => shard.stop());

  async function expectSameHistory(transcript: string): Promise<void> {
    // The player has no field descriptions to print.
    const text = transcript.replaceAll(/^\$ kubectl explain.*/gm, '');
    const player = playerOf(text);
    // A replay handles an input before all other events of its time, so that time must be in the future.
    const enter = player.plan.bind(player);
    player.plan = ({ at, input }) => enter({ at: at + timeResolution, input });
    playTranscript(text, player);
    const { definition, plan, now, hash } = player.world;
    await shard.replay({ ...plan, world: definition.name, inputs: player.inputs }, now);
    const { port, nextAt } = await shard.narrow(plan.sites);
    const member = new RemoteShardRunner(port, nextAt, () => undefined);
    expect(await new LockstepCoordinator([member], [], plan.lookahead).hash()).toBe(hash);
  }

  it.each(transcripts)('has the same history as the source for %s', (name) =>
    expectSameHistory(readTranscript(name)),
  );

  it('has the same history as the source for the bash examples', () => {
    const lines = readFileSync('tests/shell/bash.txt', 'utf8').match(/(?<=^\$ ).*/gm) ?? [];
    expect(lines.length).toBeGreaterThan(50);
    return expectSameHistory(
      lines.map((line) => `write it\n| ${line}\n$ bash it </dev/null\n`).join(''),
    );
  });
});
