/**
 * The messages between the coordinator and a shard's worker, sent over a MessagePort for each time
 * window. They are plain data, copied as structured clones.
 */
import type { RecordedChoices, ShardMessage, TraceEntry } from '../../kernel/index.ts';
import type { Watch } from '../../trace/watch-records.ts';
import type { MachineQuery, MachineDetails } from '../../views/queries/machine-query.ts';
import type { SessionFile, TimedInput } from '../protocol.ts';

export type ToShard =
  /**
   * Delivers `inbox` and runs all events before `limit`. With `stops`, the shard stops right after
   * an interesting event.
   */
  | {
      readonly type: 'window';
      readonly limit: number;
      readonly inbox: readonly ShardMessage[];
      readonly stops: boolean;
    }
  /** An input. Every shard receives all inputs, in order. */
  | { readonly type: 'input'; readonly input: TimedInput }
  | { readonly type: 'hashes' };

export type FromShard =
  | {
      readonly type: 'window';
      readonly nextAt: number;
      /** The time of the last event that it ran. */
      readonly now: number;
      /** Whether it stopped for an interesting event. */
      readonly isStopped: boolean;
      readonly sent: readonly ShardMessage[];
      readonly trace: readonly TraceEntry[];
    }
  | { readonly type: 'input'; readonly nextAt: number }
  | { readonly type: 'hashes'; readonly hashes: Readonly<Record<string, string>> }
  | { readonly type: 'crash'; readonly message: string };

/** The part of a MessagePort, a worker or their Node equivalents that is used here. */
export interface Port {
  postMessage(message: unknown): void;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
}

/** The session that a shard replays before it takes over its machines. */
export type ShardSession = Pick<SessionFile, 'world' | 'seed' | 'epoch' | 'inputs'> & {
  readonly book?: RecordedChoices | undefined;
  readonly watch?: Watch | undefined;
};

/** A shard's control API (through Comlink in the browser). */
export interface ShardApi {
  /** Replays a whole session up to `until`, continuing its current world if possible. */
  replay(session: ShardSession, until: number): Promise<void>;
  /** Keeps only these machines and serves windows on `port`. Returns the time of its next event. */
  narrow(machines: readonly string[], port: Port): Promise<number>;
  queryMachine(machine: string, request: MachineQuery): Promise<MachineDetails | undefined>;
  /** Discards its world. */
  close(): Promise<void>;
}

/** The director's handle to a shard's worker. Its `narrow` creates and transfers the port. */
export interface ShardHandle extends Pick<ShardApi, 'replay' | 'queryMachine' | 'close'> {
  narrow(machines: readonly string[]): Promise<{ readonly port: Port; readonly nextAt: number }>;
  /** Resolves to the error if the worker itself fails. It then responds to nothing. */
  readonly failed: Promise<Error>;
  /** Terminates the worker. */
  stop(): void;
}
