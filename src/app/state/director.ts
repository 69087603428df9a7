/** Connects the page to the director: a worker through Comlink, or a served world. */
import { proxy, wrap } from 'comlink';
import {
  type CrashReport,
  type Director,
  type UpdateListener,
  remoteDirector,
} from '../../worker/protocol.ts';
import { connectServed, isServed, type ConnectionListener } from './served.ts';

/**
 * Resolves once the worker's script has loaded. Calls to a worker that failed would hang forever.
 */
function startWorker(onChunk: ConnectionListener, isRetry = false): Promise<Worker> {
  return new Promise((resolve) => {
    // The built worker is a classic script, because a module cannot load its chunks synchronously.
    const worker = import.meta.env.DEV
      ? new Worker(new URL('../../worker/director.worker.ts', import.meta.url), { type: 'module' })
      : new Worker(new URL('../../worker/director.worker.ts', import.meta.url));
    worker.onerror = () => (isRetry ? onChunk(false) : resolve(startWorker(onChunk, true)));
    worker.onmessage = ({ data }) => {
      // Comlink's messages are objects; the worker's load status is a boolean.
      if (typeof data !== 'boolean') return;
      worker.onerror = null;
      resolve(worker);
      onChunk(data);
    };
  });
}

/**
 * Connects to the director.
 * @param onConnection called when the connection to a served world is lost or restored.
 * @param onChunk called when part of the program fails to load, and when it has loaded.
 */
export async function connect(
  onConnection: ConnectionListener,
  onChunk: ConnectionListener,
): Promise<Director> {
  if (isServed()) return connectServed(onConnection);
  if (import.meta.env.DEV) {
    const name = new URLSearchParams(location.search).get('fixture');
    if (name !== null) {
      const { fixtureDirector } = await import('../../scene/fixtures/director.ts');
      return fixtureDirector(name);
    }
  }
  // Wrapped in an object, because a promise would mistake Comlink's proxy for a thenable.
  const connection = startWorker(onChunk).then((worker) => ({
    remote: wrap<Director>(worker) as unknown as Director,
  }));
  return {
    ...remoteDirector(async (call, args) => {
      const { remote } = await connection;
      const ask = remote[call] as (...given: readonly unknown[]) => Promise<unknown>;
      return ask(...args);
    }),
    subscribe: async (listener: UpdateListener, crashed: (crash: CrashReport) => void) =>
      (await connection).remote.subscribe(proxy(listener), proxy(crashed)),
  };
}
