/**
 * The render loop. It draws on every animation frame if there is time, and less often if not.
 * Updates from the director wait for the next draw, so that one frame shows them all. Typing has
 * priority. While nothing changes, it requests no frames.
 */

/** The frame costs in real ms (script, style, layout, paint) that enter and leave slow mode. */
const SLOW_MS = 10;
const QUICK_MS = 7;
/** A frame is requested this long before it is due, since frames start only every 17 ms. */
const AHEAD_MS = 12;
/** In slow mode, the interval between draws as a multiple of their cost. */
const INTERVAL_FACTOR = 1.4;
/** The longest time for which typing may delay a draw, in real ms. */
const MAX_TYPING_DELAY_MS = 90;
/** Delayed work waits for the next update until this long after the last draw, in real ms. */
const SHARE_MS = 115;
/** After a draw whose script took longer than this, delayed work gets frames of its own. */
const HEAVY_MS = 6;

let waiting: (() => void)[] = [];
/** The delayed work that is due. */
const delayed: (() => void)[] = [];
/** When the last draw started. */
let began = 0;
let cost = 0;
let isBusy = false;
/** Requests a frame from the loop. Undefined while no loop runs. */
let wake: (() => void) | undefined;
/** Whether a key was pressed and no frame has started since. */
let isKeyPending = false;
/** Whether the next frame shows urgent work, such as a seek. It is neither delayed nor measured. */
let isFrameUrgent = false;
let isOutOfView = false;

/** Whether the browser may give this page no animation frames. */
const isHidden = (): boolean => document.hidden || isOutOfView;

/** Tells the loop whether this page's iframe is scrolled out of view. Updates then wait for no draw. */
export function setOutOfView(isOut: boolean): void {
  isOutOfView = isOut;
  if (isOut) runAll();
}

/** Whether this computer is too slow to draw on every frame. */
export const isSlow = (): boolean => isBusy;

/** Requests a draw, after a change that did not come through `beforeNextDraw`. */
export const requestDraw = (): void => wake?.();

/** Runs work just before the next draw; at once if it is urgent or nothing is being drawn. */
export async function beforeNextDraw(isUrgent: boolean, work: () => void): Promise<void> {
  isFrameUrgent ||= isUrgent;
  requestDraw();
  if (isUrgent || isHidden() || wake === undefined) {
    runWaiting();
    return work();
  }
  return new Promise((resolve) => {
    waiting.push(() => {
      work();
      resolve();
    });
  });
}

/**
 * Runs work with the first draw after `ms` real ms. Use it for UI that follows the simulation a few
 * times a second, which would otherwise cost extra frames.
 */
export const drawLater = (ms: number, work: () => void): ReturnType<typeof setTimeout> =>
  setTimeout(() => {
    if (isHidden() || wake === undefined) return work();
    delayed.push(work);
    setTimeout(() => delayed.includes(work) && requestDraw(), began + SHARE_MS - performance.now());
  }, ms);

function runDelayed(count = Infinity): void {
  for (const work of delayed.splice(0, count)) work();
}

function runAll(): void {
  runWaiting();
  runDelayed();
}

function runWaiting(): void {
  const works = waiting;
  waiting = [];
  for (const work of works) work();
}

/**
 * Starts the loop. Returns a function that stops it.
 * @param draw returns whether anything changed. It calls `requestDraw` if it has more to draw.
 */
export function startRenderLoop(draw: () => boolean): () => void {
  /** Whether delayed work is left over from a heavy frame. It then runs one job per frame. */
  let isSpreading = false;
  let frame = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const painted = new MessageChannel();
  let isWanted = true;
  let isAsleep = false;
  const ask = (): void => {
    isAsleep = !isWanted;
    if (isWanted) frame = requestAnimationFrame(begin);
  };

  function begin(): void {
    const now = performance.now();
    const isKeyFirst = isBusy && isKeyPending && now - began < MAX_TYPING_DELAY_MS;
    isKeyPending = false;
    if (isKeyFirst && !isFrameUrgent) return ask();
    began = now;
    isWanted = false;
    let hasChanged = true;
    try {
      runWaiting();
      hasChanged = draw();
      runDelayed(isSpreading ? 1 : performance.now() - now > HEAVY_MS ? 0 : Infinity);
    } finally {
      isSpreading = delayed.length > 0;
      isWanted ||= isSpreading;
      // A frame without changes is not measured.
      if (hasChanged && !isFrameUrgent) painted.port2.postMessage(undefined);
      else ask();
      isFrameUrgent = false;
    }
  }

  // The message arrives after the browser has painted the frame.
  painted.port1.onmessage = () => {
    const now = performance.now();
    cost += (Math.min(now - began, 100) - cost) / 10;
    isBusy = cost > (isBusy ? QUICK_MS : SLOW_MS);
    const due = isBusy ? began + cost * INTERVAL_FACTOR - AHEAD_MS : now;
    if (due <= now) ask();
    else timer = setTimeout(ask, due - now);
  };

  const type = (): void => {
    isKeyPending = true;
  };
  addEventListener('keydown', type, true);
  document.addEventListener('visibilitychange', runAll);
  wake = () => {
    isWanted = true;
    if (isAsleep) ask();
  };
  ask();
  return () => {
    wake = undefined;
    removeEventListener('keydown', type, true);
    document.removeEventListener('visibilitychange', runAll);
    cancelAnimationFrame(frame);
    clearTimeout(timer);
    painted.port1.close();
    runAll();
  };
}
