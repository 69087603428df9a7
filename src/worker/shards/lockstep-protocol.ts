/**
 * What passes between the coordinator and a shard's worker, window by window, over a MessagePort.
 * Plain data: it crosses as structured clones.
 */
import type { RecordedChoices, ShardMessage, TraceEntry } from '../../kernel/index.ts';
import type { Watch } from '../../trace/watch-records.ts';
import type { MachineQuery, MachineDetails } from '../queries/machine-query.ts';
import type { SessionFile, TimedInput } from '../protocol.ts';

export type ToShard =
  /**
   * Run all events before `limit`; these messages have come for you. `stops`: but stop right after
   * what is worth seeing.
   */
  | {
      readonly type: 'window';
      readonly limit: number;
      readonly inbox: readonly ShardMessage[];
      readonly stops: boolean;
    }
  /** An input of the learner: every shard is told each, in order. */
  | { readonly type: 'input'; readonly input: TimedInput }
  | { readonly type: 'hashes' };

export type FromShard =
  | {
      readonly type: 'window';
      readonly nextAt: number;
      /** The moment of the last event that it took. */
      readonly now: number;
      /** It stopped for what is worth seeing. */
      readonly isStopped: boolean;
      readonly sent: readonly ShardMessage[];
      readonly trace: readonly TraceEntry[];
    }
  | { readonly type: 'input'; readonly nextAt: number }
  | { readonly type: 'hashes'; readonly hashes: Readonly<Record<string, string>> }
  | { readonly type: 'crash'; readonly message: string };

/** A MessagePort, a worker, or Node's equivalents, as far as this needs them. */
export interface Port {
  postMessage(message: unknown): void;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
}

/** What must have happened before a shard takes its machines over. */
export type ShardPast = Pick<SessionFile, 'world' | 'seed' | 'epoch' | 'inputs'> & {
  readonly book?: RecordedChoices | undefined;
  readonly watch?: Watch | undefined;
};

/** A shard's door for control calls (through Comlink in the browser). */
export interface ShardApi {
  /** Plays a whole history up to a moment, or goes on with the one that it has. */
  replay(past: ShardPast, until: number): Promise<void>;
  /** Keeps these machines only and answers windows on `port`; gives when its next event is due. */
  narrow(machines: readonly string[], port: Port): Promise<number>;
  lookAt(machine: string, request: MachineQuery): Promise<MachineDetails | undefined>;
  /** Forgets its world. */
  close(): Promise<void>;
}

/** A shard's worker as the director holds it: the door, and how a port gets through it. */
export interface ShardHandle extends Pick<ShardApi, 'replay' | 'lookAt' | 'close'> {
  narrow(machines: readonly string[]): Promise<{ readonly port: Port; readonly nextAt: number }>;
  /** Gives the mistake, if the worker itself fails: then it answers nothing any more. */
  readonly failed: Promise<Error>;
  /** Ends the worker. */
  stop(): void;
}
