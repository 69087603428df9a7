/** A Node thread that runs the built worker, opens a session, and posts the first update. */
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { proxy, wrap } from 'comlink';

const { port1: page, port2: worker } = new MessageChannel();
let playFrame;
Object.assign(globalThis, {
  self: globalThis,
  name: '',
  postMessage: worker.postMessage.bind(worker),
  addEventListener: worker.addEventListener.bind(worker),
  setInterval: (callback) => void (playFrame = callback),
});
// The clock stands still, so that the first update shows the exact moment of the opening.
Object.defineProperty(globalThis, 'performance', { value: { now: () => 0 } });
Object.defineProperty(globalThis, 'navigator', { value: { hardwareConcurrency: 1 } });
await import(pathToFileURL(workerData.script).href);
page.postMessage('extras');

const director = wrap(page);
await director.subscribe(
  // The page shows no narration until the world is open.
  proxy((update, playback) =>
    parentPort.postMessage({ update: { ...update, story: [] }, playback }),
  ),
  proxy((crash) => parentPort.postMessage({ crash })),
);
await director.setPace(workerData.pace);
await director.open(workerData.request);
playFrame();
