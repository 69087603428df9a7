import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pauseWhenAway } from './auto-pause.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const minute = 60_000;

/** Returns a fake page, and the log of its pause and resume calls. */
function pageWith({
  isPlaying = true,
  isDemo = (): boolean => false,
  isShown = false,
  isShownElsewhere = false,
} = {}) {
  const page = Object.assign(new EventTarget(), { visibilityState: 'visible' as string });
  const calls: string[] = [];
  pauseWhenAway(page as unknown as Document, {
    isPlaying: () => isPlaying,
    isDemo,
    isShown: () => isShown,
    isShownElsewhere: () => isShownElsewhere,
    stop: () => calls.push('stop'),
    resume: () => calls.push('go on'),
  });
  const setVisibility = (visibilityState: string) => {
    page.visibilityState = visibilityState;
    page.dispatchEvent(new Event('visibilitychange'));
  };
  return { page, calls, setVisibility };
}

test('pauses after a minute in a hidden tab, and resumes at once when shown', () => {
  const { calls, setVisibility } = pageWith();
  setVisibility('hidden');
  vi.advanceTimersByTime(0.9 * minute);
  expect(calls).toEqual([]);
  vi.advanceTimersByTime(600 * minute);
  expect(calls).toEqual(['stop']);
  setVisibility('visible');
  expect(calls).toEqual(['stop', 'go on']);
});

test('pauses after 15 minutes without input', () => {
  const { page, calls } = pageWith();
  vi.advanceTimersByTime(10 * minute);
  page.dispatchEvent(new Event('pointermove'));
  vi.advanceTimersByTime(14 * minute);
  expect(calls).toEqual([]);
  vi.advanceTimersByTime(2 * minute);
  expect(calls).toEqual(['stop']);
  page.dispatchEvent(new Event('keydown'));
  expect(calls).toEqual(['stop', 'go on']);
});

test('pauses the demo after a minute without input, but not the session that follows it', () => {
  let isDemo = true;
  const { page, calls } = pageWith({ isDemo: () => isDemo });
  vi.advanceTimersByTime(1.1 * minute);
  page.dispatchEvent(new Event('pointerdown'));
  isDemo = false;
  vi.advanceTimersByTime(14 * minute);
  expect(calls).toEqual(['stop', 'go on']);
});

test('keeps playing without input in presentation mode', () => {
  const { calls, setVisibility } = pageWith({ isShown: true });
  vi.advanceTimersByTime(45 * minute);
  expect(calls).toEqual([]);
  setVisibility('hidden');
  vi.advanceTimersByTime(2 * minute);
  expect(calls).toEqual(['stop']);
});

test('keeps playing while an audience window is open', () => {
  const { calls, setVisibility } = pageWith({ isShownElsewhere: true });
  setVisibility('hidden');
  vi.advanceTimersByTime(45 * minute);
  expect(calls).toEqual([]);
});

test('does not resume a simulation that was already paused', () => {
  const { calls, setVisibility } = pageWith({ isPlaying: false });
  setVisibility('hidden');
  vi.advanceTimersByTime(60 * minute);
  setVisibility('visible');
  expect(calls).toEqual([]);
});
