import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { beforeNextDraw, drawLater, requestDraw, startRenderLoop } from './render-loop.ts';

/** A fake browser that starts a frame every 17 ms, unless it is still busy with the last one. */
let frames: (() => void)[] = [];
let painted: (() => void) | undefined;
const page = new EventTarget();

class Channel {
  readonly port1 = { onmessage: (): void => undefined, close: () => undefined };
  readonly port2 = { postMessage: () => void (painted = () => this.port1.onmessage()) };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.stubGlobal('MessageChannel', Channel);
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }));
  vi.stubGlobal('requestAnimationFrame', (begin: () => void) => frames.push(begin));
  vi.stubGlobal('cancelAnimationFrame', () => (frames = []));
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/**
 * Runs the fake browser.
 * @param costMs the time for style, layout and paint of a changed frame.
 */
function browse(ms: number, costMs: number): void {
  for (const end = performance.now() + ms; performance.now() < end;) {
    const begun = frames;
    frames = [];
    for (const begin of begun) begin();
    const onPainted = painted;
    painted = undefined;
    if (onPainted !== undefined) vi.advanceTimersByTime(costMs);
    onPainted?.();
    vi.advanceTimersByTime(17 - (performance.now() % 17));
  }
}

test('draws every frame on a fast computer; on a slow one half as often, and typing has priority', () => {
  let draws = 0;
  const stop = startRenderLoop(() => {
    requestDraw();
    return (draws += 1);
  });
  browse(1_000, 3);
  expect(draws).toBeGreaterThan(55);

  browse(1_000, 22);
  draws = 0;
  browse(1_000, 22);
  expect(draws).toBeGreaterThanOrEqual(29);
  expect(draws).toBeLessThan(32);

  draws = 0;
  // The frame that shows the typed character draws nothing else, however late it comes.
  while (frames.length === 0) browse(1, 22);
  page.dispatchEvent(new Event('keydown'));
  browse(1, 22);
  expect(draws).toBe(0);
  browse(1, 22);
  expect(draws).toBe(1);
  stop();
});

test('delayed work runs in a drawn frame, not in one of its own', () => {
  const draws: number[] = [];
  const changes: number[] = [];
  const stop = startRenderLoop(() => draws.push(performance.now()));
  browse(1_000, 22);
  for (const ms of [9, 33, 80]) drawLater(ms, () => changes.push(performance.now()));
  browse(200, 22);
  expect(changes).toHaveLength(3);
  expect(draws).toEqual(expect.arrayContaining(changes));
  stop();
});

test('scheduled work runs before the next draw, or at once if the page is hidden', () => {
  const seen: string[] = [];
  const stop = startRenderLoop(() => seen.push('picture'));
  void beforeNextDraw(false, () => seen.push('told'));
  expect(seen).toEqual([]);
  browse(200, 1);
  expect(seen.slice(0, 2)).toEqual(['told', 'picture']);
  seen.length = 0;
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: true }));
  void beforeNextDraw(false, () => seen.push('told'));
  expect(seen).toEqual(['told']);
  stop();
});

test('requests no frames while nothing changes', () => {
  let draws = 0;
  const stop = startRenderLoop(() => (draws += 1));
  browse(1_000, 1);
  expect([draws, frames.length]).toEqual([1, 0]);
  requestDraw();
  requestDraw();
  browse(1_000, 1);
  expect([draws, frames.length]).toEqual([2, 0]);
  stop();
});

test('delayed work shares the frame of the next update', () => {
  let draws = 0;
  const stop = startRenderLoop(() => (draws += 1));
  browse(17, 1);
  const work = vi.fn<() => void>();
  drawLater(10, work);
  browse(70, 1);
  requestDraw();
  browse(500, 1);
  expect([draws, work.mock.calls.length]).toEqual([2, 1]);
  stop();
});

test('after a heavy draw, each delayed job gets a frame of its own', () => {
  const seen: string[] = [];
  const stop = startRenderLoop(() => {
    if (seen.push('draw') === 1) vi.advanceTimersByTime(20);
    return true;
  });
  for (const job of ['one', 'two']) drawLater(0, () => seen.push(job));
  browse(500, 1);
  expect(seen).toEqual(['draw', 'draw', 'one', 'draw', 'two']);
  stop();
});
