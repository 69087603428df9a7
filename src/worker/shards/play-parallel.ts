/** Plays a session with its shards in several workers. */
import { worldByName } from '../../world/index.ts';
import { LockstepCoordinator, RemoteShardRunner, assignShards } from './lockstep-coordinator.ts';
import type { SessionFile } from '../protocol.ts';
import type { StartShard } from './shard-workers.ts';

/** Runs a session up to `until` with one worker per shard. Returns the history's hash. */
export async function playParallel(
  session: SessionFile,
  until: number,
  shards: number,
  start: StartShard,
): Promise<string> {
  return (await hashesInParallel(session, [until], shards, start)).get(until) as string;
}

/** Runs a session once with one worker per shard. Returns the history's hash at each of the times. */
export async function hashesInParallel(
  session: SessionFile,
  times: readonly number[],
  shards: number,
  start: StartShard,
): Promise<ReadonlyMap<number, string>> {
  const definition = worldByName(session.world);
  if (definition === undefined) throw new Error(`unknown world ${session.world}`);
  const { machines, latencyMs } = definition;
  const shardOfSite = assignShards(machines, shards);
  const handles = await Promise.all(Array.from({ length: shards }, () => start()));
  const play = async () => {
    const members = await Promise.all(
      handles.map(async (handle, shard) => {
        // Each shard starts with the whole world at time 0 and keeps only its own machines.
        await handle.replay({ ...session, inputs: [] }, 0);
        const mine = machines.filter((_, site) => shardOfSite[site] === shard);
        const { port, nextAt } = await handle.narrow(mine.map(({ name }) => name));
        return new RemoteShardRunner(port, nextAt, () => undefined);
      }),
    );
    const coordinator = new LockstepCoordinator(members, shardOfSite, latencyMs);
    const until = Math.max(...times);
    for (const input of session.inputs) if (input.at <= until) await coordinator.enter(input);
    const hashes = new Map<number, string>();
    for (const at of times.toSorted((a, b) => a - b)) {
      await coordinator.runUntil(at);
      hashes.set(at, await coordinator.hash());
    }
    return hashes;
  };
  // The run fails if any worker fails.
  const broken = handles.map(({ failed }) => failed.then((problem) => Promise.reject(problem)));
  try {
    return await Promise.race([play(), ...broken]);
  } finally {
    for (const handle of handles) handle.stop();
  }
}
