/** Runs shards in Node's worker threads. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { MessageChannel, Worker } from 'node:worker_threads';
import { transfer, wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter.mjs';
import type { Port, ShardApi } from '../worker/shards/lockstep-protocol.ts';
import type { StartShard } from '../worker/shards/shard-workers.ts';

/** Returns a function that starts a thread with the built `shard-thread.ts`. */
export const threadsOf =
  (script: string): StartShard =>
  async () => {
    const worker = new Worker(script);
    const shard = wrap<ShardApi>(nodeEndpoint(worker)) as unknown as ShardApi;
    return {
      failed: new Promise((resolve) => worker.once('error', resolve)),
      replay: (past, until) => shard.replay(past, until),
      queryMachine: (machine, request) => shard.queryMachine(machine, request),
      close: () => shard.close(),
      async narrow(machines) {
        const { port1, port2 } = new MessageChannel();
        const far = transfer(port2, [port2 as never]) as unknown as Port;
        return { port: port1 as unknown as Port, nextAt: await shard.narrow(machines, far) };
      },
      stop: () => void worker.terminate(),
    };
  };

/** Starts the shard script that is built next to the program. */
export const startThread = threadsOf(
  path.join(path.dirname(fileURLToPath(import.meta.url)), 'shard-thread.js'),
);
