/** The page's end of the line to the director: a worker behind Comlink, or a served world. */
import { proxy, wrap } from 'comlink';
import {
  type CrashReport,
  type Director,
  type UpdateListener,
  remoteDirector,
} from '../../worker/protocol.ts';
import { connectServed, isServed, type LineListener } from './served.ts';

/** A worker whose script has arrived; whoever asked another one would wait for ever. */
function startWorker(heardFiles: LineListener, isAgain = false): Promise<Worker> {
  return new Promise((resolve) => {
    const worker = new Worker(new URL('../../worker/director.worker.ts', import.meta.url), {
      type: 'module',
      name: 'director',
    });
    worker.onerror = () => (isAgain ? heardFiles(false) : resolve(startWorker(heardFiles, true)));
    worker.onmessage = ({ data }) => {
      // What Comlink says are objects.
      if (typeof data !== 'boolean') return;
      worker.onerror = null;
      resolve(worker);
      heardFiles(data);
    };
  });
}

/**
 * @param heardLine is told when the line to a served world is lost, and when it is back.
 * @param heardFiles is told when a part of the program does not arrive, and when it is there.
 */
export async function connect(
  heardLine: LineListener,
  heardFiles: LineListener,
): Promise<Director> {
  if (isServed()) return connectServed(heardLine);
  if (import.meta.env.DEV) {
    const name = new URLSearchParams(location.search).get('fixture');
    if (name !== null) {
      const { fixtureDirector } = await import('../../scene/fixtures/director.ts');
      return fixtureDirector(name);
    }
  }
  // In an object: a promise would take Comlink's proxy, which answers to any name, for another one.
  const door = startWorker(heardFiles).then((worker) => ({
    remote: wrap<Director>(worker) as unknown as Director,
  }));
  return {
    ...remoteDirector(async (call, words) => {
      const { remote } = await door;
      const ask = remote[call] as (...given: readonly unknown[]) => Promise<unknown>;
      return ask(...words);
    }),
    subscribe: async (listener: UpdateListener, crashed: (crash: CrashReport) => void) =>
      (await door).remote.subscribe(proxy(listener), proxy(crashed)),
  };
}
