/**
 * A shard worker without field descriptions: Vitest rewrites `import()` in a way that fails in
 * workers.
 */
import { expose } from 'comlink';
import { ShardHost } from './simulation.ts';

expose(new ShardHost());
