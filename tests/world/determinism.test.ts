import { describe, expect, it } from 'vitest';
import { historyHash, minute, runLockstep } from '../../src/kernel/index.ts';
import { runChaos } from '../../src/verify/chaos/chaos.ts';
import { World, worldByName } from '../../src/world/index.ts';
import { replay } from '../../src/session/replay.ts';
import type { SessionFile } from '../../src/session/session-file.ts';

const epoch = Date.UTC(2026, 0, 5, 8, 0, 0);
const definition = worldByName('three-nodes')!;

/** Runs a session with random commands and faults. */
const runRandomSession = (seed: number) =>
  runChaos({ definition, seed, epoch, forMs: 2 * minute, healMs: minute });

/** Replays a session with its machines spread over shards, and returns its hash. */
function replayOnShards(
  session: SessionFile,
  shardOf: (machine: string) => number,
  shards: number,
): string {
  const { seed, inputs, until } = session;
  const worlds = Array.from(
    { length: shards },
    (_, shard) =>
      new World({ definition, seed, epoch, mine: (machine) => shardOf(machine) === shard }),
  );
  for (const world of worlds) for (const timed of inputs) world.enter(timed);
  runLockstep(
    worlds.map(({ shard }) => shard),
    definition.latencyMs,
    until,
  );
  return historyHash(Object.assign({}, ...worlds.map(({ shard }) => shard.hashes)));
}

const names = definition.machines.map(({ name }) => name);

describe.each([21, 22])('SEED=%i', (seed) => {
  const { session, hash } = runRandomSession(seed);

  it('the same session replays to the same hash', () => {
    expect(replay(session, session.until)!.hash).toBe(hash);
  }, 60_000);

  it('a different seed gives a different hash', () => {
    const other = { ...session, seed: seed + 1_000 };
    expect(replay(other, session.until)!.hash).not.toBe(hash);
  }, 60_000);

  it('the hash does not depend on where the run is paused', () => {
    const world = replay(session, session.until / 3)!;
    const rest = session.inputs.filter(({ at }) => at > session.until / 3);
    for (const timed of rest) world.enter(timed);
    for (let at = world.now; at < session.until; at += 7_777) world.runUntil(at);
    world.runUntil(session.until);
    expect(world.hash).toBe(hash);
  }, 60_000);

  it('the hash does not depend on how machines are assigned to shards', () => {
    const oneEach = replayOnShards(session, (machine) => names.indexOf(machine), names.length);
    expect(oneEach).toBe(hash);
    const two = replayOnShards(session, (machine) => (machine === 'control-plane' ? 0 : 1), 2);
    expect(two).toBe(hash);
  }, 120_000);
});
