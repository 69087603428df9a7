/** The place where a director runs: a worker, Node, or a test. */
import type { Descriptions } from '../api/open-api.ts';
import type { StartShard } from './shards/shard-workers.ts';

/** What the director needs of the place where it runs. */
export interface DirectorEnvironment {
  /** Real ms, for pacing only. */
  now(): number;
  /** Calls back about every `ms`, until the returned function is called. */
  every(ms: number, callback: () => void): () => void;
  /** Lets others have a turn: messages that have come meanwhile. */
  yieldToEvents(): Promise<void>;
  /** Of the computer. */
  readonly cores: number;
  /** Absent where there are no workers: then the whole world stays in this thread. */
  readonly startShard?: StartShard;
  /** Returns the descriptions of the API's fields, which `kubectl explain` and the editor show. */
  readonly descriptions: () => Descriptions;
  /** Fetches every missing chunk, and retries until all are loaded. Absent where there are none. */
  loadAllChunks?(): Promise<void>;
}
