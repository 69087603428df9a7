/**
 * The render loop. It requests an animation frame only after a change. The director sends its next
 * update when the last one is being drawn, so a slow computer gets fewer, larger updates.
 */

/** The frame costs in real ms (script, style, layout, paint) that enter and leave slow mode. */
const SLOW_MS = 10;
const QUICK_MS = 7;

const waiting: (() => void)[] = [];
let cost = 0;
let isBusy = false;
/** Requests a frame from the loop. Undefined while no loop runs. */
let wake: (() => void) | undefined;
/** Whether the next frame shows a seek. Its cost says nothing about ordinary frames. */
let showsSeek = false;
let isOutOfView = false;

/** Tells the loop whether this page's iframe is scrolled out of view, where it may get no frames. */
export function setOutOfView(isOut: boolean): void {
  isOutOfView = isOut;
  if (isOut) endWaits();
}

/** Whether this computer is too slow to draw on every frame. */
export const isSlow = (): boolean => isBusy;

export const requestDraw = (): void => wake?.();

/** Requests a draw, and resolves when it starts. A seek, and a page that draws nothing, do not wait. */
export async function nextDraw(isSeek: boolean): Promise<void> {
  showsSeek ||= isSeek;
  requestDraw();
  if (isSeek || document.hidden || isOutOfView || wake === undefined) return;
  return new Promise((resolve) => waiting.push(resolve));
}

function endWaits(): void {
  for (const resolve of waiting.splice(0)) resolve();
}

/**
 * Starts the loop. Returns a function that stops it.
 * @param draw returns whether anything changed. It calls `requestDraw` if it has more to draw.
 */
export function startRenderLoop(draw: () => boolean): () => void {
  let frame: number | undefined;
  const painted = new MessageChannel();

  function begin(): void {
    const start = performance.now();
    frame = undefined;
    endWaits();
    if (draw() && !showsSeek) painted.port2.postMessage(start);
    showsSeek = false;
  }

  // The message arrives after the browser has painted the frame.
  painted.port1.onmessage = ({ data: start }: MessageEvent<number>) => {
    cost += (Math.min(performance.now() - start, 100) - cost) / 10;
    isBusy = cost > (isBusy ? QUICK_MS : SLOW_MS);
  };

  document.addEventListener('visibilitychange', endWaits);
  wake = () => void (frame ??= requestAnimationFrame(begin));
  wake();
  return () => {
    wake = undefined;
    document.removeEventListener('visibilitychange', endWaits);
    if (frame !== undefined) cancelAnimationFrame(frame);
    painted.port1.close();
    endWaits();
  };
}
