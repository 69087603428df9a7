/**
 * The work that Raft's steps leave to the caller, ordered for safety: no message reports a vote or
 * an entry before it is on disk. Upstream: etcd-io/raft, node.go (Ready, Advance).
 */
import { maybeCommit } from './leader.ts';
import type { Entry, Message } from './messages.ts';
import type { Raft } from './state.ts';

/** One write to the disk. */
export interface DiskWrite {
  readonly term: number;
  readonly vote: string;
  /** Messages to send after the write completes. */
  readonly messages: readonly Message[];
}

export interface Ready {
  /** Messages to send at once. */
  readonly messages: readonly Message[];
  /** The caller must not take another Ready until it has passed this write to `advance`. */
  readonly write: DiskWrite | undefined;
}

/** Returns and clears the pending messages and disk write. */
export function takeReady(raft: Raft): Ready {
  const { outbox, term, vote, durable, log } = raft;
  log.written = log.last.index;
  raft.outbox = [];
  const isTermSaved = term === durable.term && vote === durable.vote;
  if (isTermSaved && log.stable === log.written) return { messages: outbox, write: undefined };
  // A leader writes in parallel with its followers, and counts itself only after its own write.
  return isTermSaved && raft.role === 'leader'
    ? { messages: outbox, write: { term, vote, messages: [] } }
    : { messages: [], write: { term, vote, messages: outbox } };
}

/** Notifies Raft that a write is on disk. */
export function advance(raft: Raft, { term, vote }: DiskWrite): void {
  const { durable, log } = raft;
  if (term >= durable.term) {
    durable.term = term;
    durable.vote = vote;
  }
  log.stable = log.written;
  if (raft.role === 'leader') maybeCommit(raft);
}

/** Returns the next committed entry, and marks it as applied. */
export function takeCommitted({ durable, commit, log }: Raft): Entry | undefined {
  if (durable.applied >= Math.min(commit, log.stable)) return undefined;
  durable.applied += 1;
  return log.at(durable.applied);
}
