/** Runs the built worker as a shard in a Node thread. */
import { parentPort } from 'node:worker_threads';
import { loadWorker } from './load-worker.mjs';

Object.assign(globalThis, {
  self: globalThis,
  name: 'shard',
  postMessage: parentPort.postMessage.bind(parentPort),
  addEventListener: parentPort.addEventListener.bind(parentPort),
});
loadWorker();
