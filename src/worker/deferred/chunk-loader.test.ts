import { afterEach, expect, it } from 'vitest';
import { ChunkLoadError, chunkLoad } from './chunk-failure.ts';
import { ChunkLoader } from './chunk-loader.ts';

afterEach(() => void (chunkLoad.hasFailed = false));

/** Returns a loader for three chunks of one value each, on a network that a test can switch off. */
function createLoader() {
  const names = ['a', 'b', 'c'];
  const network = { isOnline: true, requests: [] as string[] };
  const loadSync = (url: string): void => {
    network.requests.push(url);
    if (!network.isOnline) throw new Error('offline');
    const name = url.split(/[-.]/)[2] as string;
    loader.globals.$define(names.indexOf(name), [], [() => ({ name })]);
  };
  const loader = new ChunkLoader(
    { version: '1', names, sizes: [1, 1, 1], hints: { 'kubectl apply': [0, 2] } },
    { loadSync, load: (url) => Promise.resolve(url).then(loadSync) },
  );
  return { loader, network, read: loader.globals.$ };
}

it('prefetches the chunks of a command that has all words of a hint', async () => {
  const { loader, network, read } = createLoader();
  await loader.prefetch('kubeadm upgrade apply');
  expect(network.requests).toEqual([]);
  const prefetch = loader.prefetch('kubectl -n shop apply -f .');
  expect(loader.isPrefetching).toBe(true);
  await prefetch;
  expect(loader.isPrefetching).toBe(false);
  expect(read(2)).toEqual({ name: 'c' });
  expect(network.requests).toEqual(['./chunk-a.0-1.js', './chunk-c.2-1.js']);
});

it('keeps a value when its chunk arrives a second time', async () => {
  const { loader, read } = createLoader();
  const prefetch = loader.prefetch('kubectl apply');
  const value = read(0);
  await prefetch;
  expect(read(0)).toBe(value);
});

it('records a failed load, and retries the missing chunks under new URLs', async () => {
  const { loader, network, read } = createLoader();
  read(0);
  network.isOnline = false;
  expect(() => read(1)).toThrow(ChunkLoadError);
  expect(chunkLoad.hasFailed).toBe(true);
  await expect(loader.loadAll()).rejects.toThrow('offline');
  network.isOnline = true;
  await loader.loadAll();
  expect(network.requests.slice(-2)).toEqual(['./chunk-b.1-1.js?try=1', './chunk-c.2-1.js?try=1']);
  expect(read(1)).toEqual({ name: 'b' });
});
