/** Runs the built worker as a shard that cannot load any chunk. */
await import('./shard.mjs');

globalThis.importScripts = () => {
  throw new Error('offline');
};
