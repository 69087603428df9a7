/**
 * Gives the page what it shows while the simulation's worker downloads: a recording of the default
 * world's opening, and the size of the download.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Plugin } from 'vite';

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
          return `export const opening = ${JSON.stringify(await recordOpening(code))};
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

async function recordOpening(code: string): Promise<unknown> {
  const thread = new Worker(new URL('./record-opening.mjs', import.meta.url), { workerData: code });
  try {
    const [message] = await once(thread, 'message', { signal: AbortSignal.timeout(timeoutMs) });
    if ('crash' in message) throw new Error(`the default world crashed: ${message.crash.message}`);
    return message;
  } finally {
    await thread.terminate();
  }
}
