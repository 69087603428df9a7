/** The simulation for the tests in this folder. It is served as one file (vitest.browser.config.ts). */

export { replay } from '../../src/session/replay.ts';
export { InlineEngine } from '../../src/worker/engine.ts';
export { playParallel } from '../../src/worker/shards/play-parallel.ts';
export { ShardHost } from '../../src/worker/shards/shard-host.ts';
export { ShardWorkers } from '../../src/worker/shards/shard-workers.ts';
export { worldByName } from '../../src/world/index.ts';
