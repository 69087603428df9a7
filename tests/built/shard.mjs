/** Runs the built worker as a shard in a Node thread. */
import { readdirSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';

Object.assign(globalThis, {
  self: globalThis,
  name: 'shard',
  postMessage: parentPort.postMessage.bind(parentPort),
  addEventListener: parentPort.addEventListener.bind(parentPort),
});
const assets = new URL('../../dist/assets/', import.meta.url);
const script = readdirSync(assets).find((name) => /^director\.worker.*\.js$/.test(name));
await import(new URL(script, assets).href);
