/** A worker thread that checks lessons one after another. Its worlds open faster as it warms up. */
import { parentPort } from 'node:worker_threads';
import { timedCheck, type FolderCheckOptions } from './timed-check.ts';

export interface CheckTask {
  readonly folder: string;
  readonly id: string;
  readonly options: FolderCheckOptions;
}

parentPort?.on('message', ({ folder, id, options }: CheckTask) => {
  void timedCheck(folder, id, options).then((verdict) => parentPort?.postMessage(verdict));
});
