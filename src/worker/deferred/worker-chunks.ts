/** The chunk loader of the page's worker. Import it before any module whose code may be deferred. */
import { ChunkLoader, type ChunkManifest } from './chunk-loader.ts';

/** The build defines it. */
declare const __CHUNKS__: ChunkManifest | undefined;
declare function importScripts(url: string): void;

const noChunks: ChunkManifest = { version: '', names: [], sizes: [], hints: {} };

export const chunks = new ChunkLoader(typeof __CHUNKS__ === 'undefined' ? noChunks : __CHUNKS__, {
  loadSync: (url) => importScripts(url),
  load: (url) => import(/* @vite-ignore */ url),
});
Object.assign(globalThis, chunks.globals);

/** Real ms between two looks into the service worker's cache. */
const cachePollMs = 2_000;

/**
 * Loads all chunks as soon as the service worker has cached them. From then on the session depends
 * neither on the network nor on that cache, which a newer release replaces.
 */
export function loadChunksWhenCached(): void {
  // Only secure contexts have a cache.
  if (typeof caches === 'undefined') return;
  const check = async (): Promise<void> => {
    const [url] = chunks.missing;
    // The service worker caches all files of a release at once.
    if (url && (await caches.match(url, { ignoreVary: true }))) await chunks.loadAll();
  };
  // A poll waits for the last one, or it would request the chunks that are still loading again.
  const poll = (): void => {
    if (chunks.missing.length > 0) setTimeout(() => void check().then(poll, poll), cachePollMs);
  };
  poll();
}
