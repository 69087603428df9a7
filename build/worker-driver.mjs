/**
 * Runs the director's worker in a Node thread and uses it as the page does. The worker's clock advances
 * only when a frame is played, so a run does not depend on the speed of the computer.
 */
import { setImmediate } from 'node:timers/promises';
import { proxy, wrap } from 'comlink';

const page = new EventTarget();
const worker = new EventTarget();
const sendTo = (target) => (data) =>
  target.dispatchEvent(Object.assign(new Event('message'), { data }));
let realMs = 0;
let onFrame;
Object.assign(globalThis, {
  self: globalThis,
  name: '',
  postMessage: sendTo(page),
  addEventListener: worker.addEventListener.bind(worker),
  removeEventListener: worker.removeEventListener.bind(worker),
  setInterval: (callback) => void (onFrame = callback),
});
/** Every frame seems to take this long, which leaves the director no idle time to build checkpoints. */
const busyMs = 5;
let isFrameStart = false;
function clock() {
  const ms = isFrameStart ? realMs : realMs + busyMs;
  isFrameStart = false;
  return ms;
}
Object.defineProperty(globalThis, 'performance', { value: { now: clock } });
Object.defineProperty(globalThis, 'navigator', { value: { hardwareConcurrency: 1 } });

export const director = wrap({
  postMessage: sendTo(worker),
  addEventListener: page.addEventListener.bind(page),
  removeEventListener: page.removeEventListener.bind(page),
});

let firstUpdate;
let now = 0;
let output = '';
let crash;

async function playUntil(isDone, frameMs = 16) {
  while (!isDone()) {
    if (crash !== undefined) throw new Error(crash.message);
    realMs += frameMs;
    isFrameStart = true;
    onFrame();
    await setImmediate();
  }
}

/** Opens a world and returns the director's first update. The worker's script must have run. */
export async function open(options = {}) {
  await director.subscribe(
    proxy((update, playback) => {
      firstUpdate ??= structuredClone({ update, playback });
      ({ now } = update);
      for (const { text } of update.terminals) output += text;
    }),
    proxy((report) => (crash = report)),
  );
  await director.open(options);
  // The clock stands still, so that the first update shows the exact moment of the opening.
  await playUntil(() => firstUpdate !== undefined, 0);
  return firstUpdate;
}

/** Types a command line, waits for the prompt and then for `waitMs` simulated ms. Returns the output. */
export async function type(text, waitMs, pace = 60) {
  output = '';
  await director.setPace(pace);
  await director.act({ type: 'line', terminal: 'console', text });
  await playUntil(() => output.includes('\n') && output.endsWith('$ '));
  const end = now + waitMs;
  await director.setPace(60);
  await playUntil(() => now > end);
  return output;
}

/** Makes the calls that the page makes by itself after a command. Returns the saved session. */
export async function autosave() {
  await director.stuck();
  return director.export();
}
