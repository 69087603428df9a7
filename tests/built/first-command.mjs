/** Types one command line into a fresh built worker. Posts the output, the loaded files and the session. */
import { parentPort, workerData } from 'node:worker_threads';
import { autosave, open, type } from '../../build/worker-driver.mjs';
import { loadWorker, files } from './load-worker.mjs';

loadWorker();
await open();
const output = await type(workerData, 10_000);
const session = await autosave();
parentPort.postMessage({ output, files, session });
