/** The code that the page's worker loads after it has started. */
export { descriptions } from 'virtual:descriptions';
export * from '../world/software/extras.ts';
export { createTester } from './experiments/tester.ts';
export { createMarker } from './sessions/marker.ts';
export { createSharer } from './sessions/share-sessions.ts';
export { ShardHost } from './shards/shard-host.ts';
export { tasks } from './tasks.ts';
