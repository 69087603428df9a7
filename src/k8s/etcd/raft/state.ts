/** The types that a Raft member shares with its server. */
import type { RaftLog } from './log.ts';
import type { Message, Snapshot } from './messages.ts';

export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The state that survives a restart of the member's process. */
export interface DurableState {
  term: number;
  vote: string;
  /** Entries after `log.stable` are lost in a restart. */
  readonly log: RaftLog;
  /** The index of the last applied entry. */
  applied: number;
}

/** A notification from Raft to its own server. */
export type RaftNotice =
  | { readonly type: 'log'; readonly level: 'info' | 'warn' | 'panic'; readonly text: string }
  | { readonly type: 'role'; readonly role: RaftRole }
  /** The read can be served once `index` is applied. */
  | { readonly type: 'read'; readonly read: string; readonly index: number }
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  /** A member needs compacted entries: see `provideSnapshot`. */
  | { readonly type: 'snapshot-wanted'; readonly by: string };

export interface RaftConfig {
  readonly id: string;
  /** The election timeout, in heartbeats. */
  readonly electionTicks: number;
  readonly hasPreVote: boolean;
}

/** One write to the disk. */
export interface DiskWrite {
  readonly term: number;
  readonly vote: string;
  /** Messages to send after the write completes. */
  readonly messages: readonly Message[];
}

export interface RaftOutput {
  /** Messages to send at once. */
  readonly messages: readonly Message[];
  /** The caller must not take more output until it has passed this write to `confirmWrite`. */
  readonly write: DiskWrite | undefined;
}

/** Returns the size of a majority. */
export const quorumOf = (voters: number): number => (voters >> 1) + 1;
