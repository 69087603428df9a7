/**
 * Gives the page what it shows while the simulation's worker downloads: recordings of the empty
 * cluster and of the welcome screen's demo, and the size of the download.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Plugin } from 'vite';
import { defaultWorld } from '../src/lib/kubernetes/world-name.ts';
import { DEMO, DEMO_PACE } from '../src/app/session/first-sessions.ts';

/** An idle computer records the opening in a few seconds. */
const timeoutMs = 300_000;

/**
 * Returns one plugin for the page and one for its workers.
 * @param recording the module that the recorded opening replaces.
 */
export function firstVisit(recording: string): { readonly page: Plugin; readonly worker: Plugin } {
  let resolve: (code: string) => void;
  let reject: (error: unknown) => void;
  const workerCode = new Promise<string>((...settlers) => ([resolve, reject] = settlers));
  // The build may fail before anything awaits it.
  workerCode.catch(() => undefined);
  return {
    page: {
      name: 'opening',
      apply: 'build',
      load: {
        filter: { id: new RegExp(`/${recording.replaceAll('.', '\\.')}$`) },
        async handler() {
          const code = await workerCode;
          const [empty, demo] = await Promise.all([
            recordOpening({ code, request: { world: defaultWorld }, pace: 'explain' }),
            recordOpening({ code, request: DEMO, pace: DEMO_PACE }),
          ]);
          return `export const opening = ${JSON.stringify(empty)};
            export const demoOpening = ${JSON.stringify(demo)};
            export const workerBytes = ${Buffer.byteLength(code)};`;
        },
      },
    },
    worker: {
      name: 'worker-code',
      apply: 'build',
      buildEnd(error) {
        if (error !== undefined) reject(error);
      },
      generateBundle(_options, files) {
        for (const file of Object.values(files)) {
          if (file.type === 'chunk' && file.name === 'director.worker') resolve(file.code);
        }
      },
    },
  };
}

async function recordOpening(workerData: {
  code: string;
  request: object;
  pace: string | number;
}): Promise<unknown> {
  const thread = new Worker(new URL('./record-opening.mjs', import.meta.url), { workerData });
  try {
    const [message] = await once(thread, 'message', { signal: AbortSignal.timeout(timeoutMs) });
    if ('crash' in message) throw new Error(`the default world crashed: ${message.crash.message}`);
    return message;
  } finally {
    await thread.terminate();
  }
}
