/**
 * The worker in which the director lives, and the shards that it starts: one script for both, so
 * that the browser loads it once. Only here and in the page's own end is Comlink used.
 */
import './builtins.ts';
import { chunks, loadChunksWhenCached } from './deferred/worker-chunks.ts';
import { expose, transfer, wrap } from 'comlink';
import type { Descriptions } from '../api/open-api.ts';
import descriptionsJson from '../api/schema/descriptions.json';
import './deferred/late.ts';
import { SessionDirector } from './director.ts';
import type { Port, ShardApi, ShardHandle } from './shards/lockstep-protocol.ts';
import { retryWithBackoff } from './deferred/retry.ts';
import { withChunkLoading } from './deferred/with-chunk-loading.ts';
import type { Director } from './protocol.ts';
import { ShardHost } from './shards/shard-host.ts';

/** What a worker is called that shall run a shard. */
const shardName = 'shard';

const descriptions = (): Descriptions => descriptionsJson as Descriptions;

/** Tells the page whether the program's files can be loaded. Comlink ignores this message. */
const reportLoading = (isLoaded: boolean): void => postMessage(isLoaded);

/** A timer would wait for 4 ms and more. */
const channel = new MessageChannel();
const waiting: (() => void)[] = [];
channel.port1.onmessage = () => waiting.shift()?.();

function yieldToEvents(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    channel.port2.postMessage(null);
  });
}

async function startShard(): Promise<ShardHandle> {
  const type = import.meta.env.DEV ? 'module' : 'classic';
  const worker = new Worker(self.location.href, { type, name: shardName });
  // A worker that cannot start answers nothing at all.
  const failed = new Promise<Error>((resolve) => {
    worker.onerror = ({ message }) => resolve(new Error(message || 'a worker could not start'));
  });
  const broken = failed.then((error) => Promise.reject(error));
  broken.catch(() => undefined);
  const door = wrap<ShardApi>(worker) as unknown as ShardApi;
  return {
    failed,
    replay: (past, until) => Promise.race([door.replay(past, until), broken]),
    lookAt: (machine, request) => door.lookAt(machine, request),
    close: () => door.close(),
    async narrow(machines) {
      const { port1, port2 } = new MessageChannel();
      const far = transfer(port2, [port2]) as unknown as Port;
      const nextAt = await door.narrow(machines, far);
      return { port: port1 as unknown as Port, nextAt };
    },
    stop: () => worker.terminate(),
  };
}

function startDirector(): Director {
  const director = new SessionDirector({
    now: () => performance.now(),
    every(ms, callback) {
      // The world waits for a prefetch. Otherwise it would request the same chunks again.
      const timer = setInterval(() => chunks.isPrefetching || callback(), ms);
      return () => clearInterval(timer);
    },
    yieldToEvents,
    cores: navigator.hardwareConcurrency,
    startShard,
    descriptions,
    loadAllChunks: () => retryWithBackoff(() => chunks.loadAll(), reportLoading),
  });
  return withChunkLoading(director, (text) => chunks.prefetch(text));
}

expose(self.name === shardName ? new ShardHost(descriptions) : startDirector());
loadChunksWhenCached();
reportLoading(true);
