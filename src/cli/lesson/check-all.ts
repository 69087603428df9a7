/** Checks many lessons in parallel, with one thread per core. */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { timedCheck, type TimedVerdict, type FolderCheckOptions } from './timed-check.ts';
import type { CheckTask } from './thread.ts';

/** The built worker script, next to the program. */
const thread = path.join(path.dirname(fileURLToPath(import.meta.url)), 'lesson-thread.js');

/** @param onVerdict called for each lesson as soon as it is checked. */
export async function checkAll(
  folder: string,
  ids: readonly string[],
  options: FolderCheckOptions,
  onVerdict: (id: string, verdict: TimedVerdict) => void,
  maxThreads: number = Infinity,
): Promise<void> {
  const threads = Math.min(ids.length, maxThreads, availableParallelism());
  if (threads < 2) {
    for (const id of ids) onVerdict(id, await timedCheck(folder, id, options));
    return;
  }
  const left = [...ids];
  const work = async (): Promise<void> => {
    const worker = new Worker(thread);
    for (let id = left.shift(); id !== undefined; id = left.shift()) {
      onVerdict(id, await runTask(worker, { folder, id, options }));
    }
    await worker.terminate();
  };
  await Promise.all(Array.from({ length: threads }, work));
}

function runTask(worker: Worker, task: CheckTask): Promise<TimedVerdict> {
  return new Promise((resolve, reject) => {
    worker.once('error', reject);
    worker.once('message', (verdict: TimedVerdict) => {
      worker.off('error', reject);
      resolve(verdict);
    });
    worker.postMessage(task);
  });
}
