import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

it.each([
  ['AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36', 1],
  ['AppleWebKit/605.1.15 (KHTML, like Gecko) FxiOS/140.0 Mobile/15E148 Safari/605.1.15', 1],
  ['(X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0', 0],
])(
  'asks once with the first work, unless the browser would prompt: %s',
  async (userAgent, count) => {
    const persist = vi.fn<() => Promise<boolean>>(async () => false);
    vi.stubGlobal('navigator', { userAgent, storage: { persist } });
    const { StoredValue } = await import('./stored-value.ts');
    const format = { key: () => 'count', empty: 0, parse: Number };
    new StoredValue(format).update(() => 1);
    expect(persist).not.toHaveBeenCalled();
    const work = new StoredValue({ ...format, isWork: true });
    work.update(() => 1);
    work.update(() => 2);
    expect(persist).toHaveBeenCalledTimes(count);
  },
);
