import { afterEach, expect, test, vi } from 'vitest';
import { retryWithBackoff } from './retry.ts';

afterEach(() => void vi.useRealTimers());

test('retries with growing pauses, and reports the failure and the recovery', async () => {
  vi.useFakeTimers();
  const reports: boolean[] = [];
  let attempts = 0;
  let isOnline = false;
  const load = async (): Promise<string> => {
    attempts += 1;
    if (!isOnline) throw new TypeError('Failed to fetch dynamically imported module');
    return 'here';
  };
  const found = retryWithBackoff(load, (isLoaded) => reports.push(isLoaded));
  await vi.advanceTimersByTimeAsync(17_000);
  expect(attempts).toBe(6);
  expect(new Set(reports)).toEqual(new Set([false]));
  isOnline = true;
  await vi.advanceTimersByTimeAsync(16_000);
  expect(await found).toBe('here');
  expect(reports.at(-1)).toBe(true);
});
