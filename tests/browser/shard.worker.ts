/**
 * A shard worker without field descriptions: Vitest rewrites `import()` in a way that fails in
 * workers.
 */
import '../../src/worker/install-kubectl.ts';
import { expose } from 'comlink';
import { ShardHost } from '../../src/worker/shards/shard-host.ts';

expose(new ShardHost());
