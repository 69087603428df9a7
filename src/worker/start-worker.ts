/**
 * The script of the director's worker, its shard workers and the page's tasks, so that the browser
 * loads it only once. It must stay one file, so nothing in it uses `import()`.
 */
import './builtins.ts';
import { expose, transfer, wrap } from 'comlink';
import { descriptions } from 'virtual:descriptions';
import { SessionDirector } from './director.ts';
import { inputMonitor } from './engine.ts';
import { createTester } from './experiments/tester.ts';
import { downloadMonitor, prefetchIfLikely } from './node-assets.ts';
import type { Port, ShardApi, ShardHandle } from './shards/lockstep-protocol.ts';
import type { Director } from './protocol.ts';
import { tasks } from './tasks.ts';
import { createMarker } from './sessions/marker.ts';
import { ShardHost } from './shards/shard-host.ts';
import { createSharer } from './sessions/share-sessions.ts';

/** The name of a worker that runs a shard. */
const shardName = 'shard';

/** Yields through a MessageChannel, because a timer would wait 4 ms or more. */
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
  const worker = new Worker(self.location.href, { type: 'module', name: shardName });
  // A worker that cannot start never responds.
  const failed = new Promise<Error>((resolve) => {
    worker.onerror = ({ message }) => resolve(new Error(message || 'a worker could not start'));
  });
  const broken = failed.then((error) => Promise.reject(error));
  broken.catch(() => undefined);
  const remote = wrap<ShardApi>(worker) as unknown as ShardApi;
  return {
    failed,
    replay: (session, until) => Promise.race([remote.replay(session, until), broken]),
    queryMachine: (machine, request) => remote.queryMachine(machine, request),
    close: () => remote.close(),
    async narrow(machines) {
      const { port1, port2 } = new MessageChannel();
      const far = transfer(port2, [port2]) as unknown as Port;
      const nextAt = await remote.narrow(machines, far);
      return { port: port1 as unknown as Port, nextAt };
    },
    stop: () => worker.terminate(),
  };
}

/** Calls `callback` every `ms`, or at the interval that it returns while the page only polls. */
function every(ms: number, callback: () => number | void): () => void {
  let timer: ReturnType<typeof setInterval> | undefined;
  let interval = 0;
  const useInterval = (wanted: number): void => {
    if (wanted === interval) return;
    clearInterval(timer);
    timer = setInterval(tick, (interval = wanted));
  };
  const tick = (): void => useInterval(callback() ?? ms);
  const wake = ({ data }: MessageEvent): void => {
    if (!/^(stats|help|cpuShortages|diagnose|diagnoseAddress)$/.test(data.path)) useInterval(ms);
  };
  addEventListener('message', wake);
  useInterval(ms);
  return () => {
    removeEventListener('message', wake);
    clearInterval(timer);
  };
}

function startDirector(): Director {
  // If this worker stops answering, the page knows how far it came. Comlink ignores a number.
  inputMonitor.beforeInput = (at) => postMessage(at);
  downloadMonitor.onChange = (isDownloading) => postMessage(isDownloading ? 'download' : 'resume');
  addEventListener('message', ({ data }) => {
    if (import.meta.env.PROD && /^(open|act)$/.test(data.path)) prefetchIfLikely(data.argumentList);
  });
  return new SessionDirector({
    now: () => performance.now(),
    every,
    yieldToEvents,
    cores: navigator.hardwareConcurrency,
    ...(self.name === 'figure' ? { isForwardOnly: true } : { startShard }),
    descriptions,
  });
}

if (self.name === 'tasks')
  expose({
    ...tasks,
    ...createMarker(descriptions),
    ...createSharer(descriptions),
    ...createTester(descriptions, () => performance.now()),
  });
else expose(self.name === shardName ? new ShardHost(descriptions) : startDirector());
// Tells the page that the script has loaded. Comlink ignores this message.
postMessage(true);
