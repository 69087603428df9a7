/** A thread that runs one shard of a world, for `replay --workers`. */
import { parentPort } from 'node:worker_threads';
import { expose } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter.mjs';
import { ShardHost } from '../worker/shards/shard-host.ts';
import { descriptions } from './descriptions.ts';

if (parentPort === null) throw new Error('this file must run in a worker thread');
expose(new ShardHost(descriptions), nodeEndpoint(parentPort));
