import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isSlow, nextDraw, requestDraw, startRenderLoop } from './render-loop.ts';

/** A fake browser that starts a frame every 17 ms, unless it is still busy with the last one. */
let frames: (() => void)[] = [];
let painted: (() => void) | undefined;

class Channel {
  readonly port1 = { onmessage: (_event: object): void => undefined, close: () => undefined };
  readonly port2 = {
    postMessage: (data: number) => void (painted = () => this.port1.onmessage({ data })),
  };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.stubGlobal('MessageChannel', Channel);
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }));
  vi.stubGlobal('requestAnimationFrame', (begin: () => void) => frames.push(begin));
  vi.stubGlobal('cancelAnimationFrame', () => (frames = []));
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

test('a computer counts as slow while its frames are costly', () => {
  const stop = startRenderLoop(() => (requestDraw(), true));
  const verdicts = [3, 22, 8, 3].map((costMs) => (browse(1_000, costMs), isSlow()));
  expect(verdicts).toEqual([false, true, true, false]);
  stop();
});

test.each([
  ['a draw starts', () => browse(1, 1)],
  ['the tab is hidden', () => document.dispatchEvent(new Event('visibilitychange'))],
])('the next update waits until %s, but not after a seek', async (_name, end) => {
  const stop = startRenderLoop(() => true);
  const done: string[] = [];
  void nextDraw(false).then(() => done.push('update'));
  void nextDraw(true).then(() => done.push('seek'));
  await vi.advanceTimersByTimeAsync(100);
  expect(done).toEqual(['seek']);
  end();
  await vi.advanceTimersByTimeAsync(0);
  expect(done).toEqual(['seek', 'update']);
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
