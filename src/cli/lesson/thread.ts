/** A thread that checks whole lessons, one after the other: its worlds open sooner each time. */
import { parentPort } from 'node:worker_threads';
import { timedCheck, type FolderCheckOptions } from './timed-check.ts';

export interface Task {
  readonly folder: string;
  readonly id: string;
  readonly options: FolderCheckOptions;
}

parentPort?.on('message', ({ folder, id, options }: Task) => {
  parentPort?.postMessage(timedCheck(folder, id, options));
});
