import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stopUnwatched } from './unwatched.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const minute = 60_000;

/** A page, and what becomes of its clock. */
function pageWith({ isPlaying = true, isShown = false, isShownElsewhere = false } = {}) {
  const page = Object.assign(new EventTarget(), { visibilityState: 'visible' as string });
  const told: string[] = [];
  stopUnwatched(page as unknown as Document, {
    isPlaying: () => isPlaying,
    isShown: () => isShown,
    isShownElsewhere: () => isShownElsewhere,
    stop: () => told.push('stop'),
    goOn: () => told.push('go on'),
  });
  const look = (visibilityState: string) => {
    page.visibilityState = visibilityState;
    page.dispatchEvent(new Event('visibilitychange'));
  };
  return { page, told, look };
}

test('another tab is looked at: it stops after a minute, and goes on at once', () => {
  const { told, look } = pageWith();
  look('hidden');
  vi.advanceTimersByTime(0.9 * minute);
  expect(told).toEqual([]);
  vi.advanceTimersByTime(600 * minute);
  expect(told).toEqual(['stop']);
  look('visible');
  expect(told).toEqual(['stop', 'go on']);
});

test('nothing is touched for a quarter of an hour', () => {
  const { page, told } = pageWith();
  vi.advanceTimersByTime(10 * minute);
  page.dispatchEvent(new Event('pointermove'));
  vi.advanceTimersByTime(14 * minute);
  expect(told).toEqual([]);
  vi.advanceTimersByTime(2 * minute);
  expect(told).toEqual(['stop']);
  page.dispatchEvent(new Event('keydown'));
  expect(told).toEqual(['stop', 'go on']);
});

test('a class looks without touching', () => {
  const { told, look } = pageWith({ isShown: true });
  vi.advanceTimersByTime(45 * minute);
  expect(told).toEqual([]);
  look('hidden');
  vi.advanceTimersByTime(2 * minute);
  expect(told).toEqual(['stop']);
});

test('a class looks at a window of its own', () => {
  const { told, look } = pageWith({ isShownElsewhere: true });
  look('hidden');
  vi.advanceTimersByTime(45 * minute);
  expect(told).toEqual([]);
});

test('what stands still already stays as it is', () => {
  const { told, look } = pageWith({ isPlaying: false });
  look('hidden');
  vi.advanceTimersByTime(60 * minute);
  look('visible');
  expect(told).toEqual([]);
});
