/** The state of one member of a Raft group. Upstream: etcd-io/raft, raft.go and tracker/. */
import type { RaftLog } from './log.ts';
import type { MessageBody, Configuration, Message, Snapshot } from './messages.ts';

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

/** The leader's view of another member's log. */
export interface Progress {
  match: number;
  next: number;
  /** Whether the leader is still searching, one message at a time, for where the logs diverge. */
  isProbing: boolean;
  /** Whether a probe is in flight. */
  isPaused: boolean;
  /** Whether the member has responded since the last quorum check. */
  isActive: boolean;
  /** The last heartbeat round that the member acknowledged. */
  round: number;
}

/** A notification from Raft to its own server. */
export type RaftNotice =
  | { readonly type: 'log'; readonly level: 'info' | 'warn' | 'panic'; readonly text: string }
  | { readonly type: 'role'; readonly role: RaftRole }
  /** The read can be served once `index` is applied. */
  | { readonly type: 'read'; readonly read: string; readonly index: number }
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  /** A member needs compacted entries: see `sendSnapshot`. */
  | { readonly type: 'snapshot-wanted'; readonly by: string };

export interface RaftConfig {
  readonly id: string;
  /** The election timeout, in heartbeats. */
  readonly electionTicks: number;
  readonly hasPreVote: boolean;
}

export interface Raft extends RaftConfig {
  readonly durable: DurableState;
  readonly log: RaftLog;
  configuration: Configuration;
  role: RaftRole;
  term: number;
  /** Member IDs; empty for none. */
  vote: string;
  leader: string;
  transferee: string;
  commit: number;
  /** The last index that this member committed as leader. */
  decided: number;
  /** Ticks since the leader's last message or, on the leader, since the last quorum check. */
  elapsed: number;
  /** The randomized election timeout in ticks; 0 until it is drawn. */
  timeout: number;
  readonly votes: Map<string, boolean>;
  /** The progress of all other members. Only the leader uses it. */
  readonly progress: Map<string, Progress>;
  /** A membership change may be pending until this index is applied. */
  pendingConfIndex: number;
  round: number;
  /** Reads that wait for a quorum to acknowledge a heartbeat round. */
  reads: { readonly from: string; readonly read: string; readonly round: number }[];
  outbox: Message[];
  notices: RaftNotice[];
}

/** Creates a member from its durable state, as a follower without a leader. */
export function newRaft(settings: RaftConfig, durable: DurableState, members: Configuration): Raft {
  const { log } = durable;
  log.truncate(log.stable);
  return {
    id: settings.id,
    electionTicks: settings.electionTicks,
    hasPreVote: settings.hasPreVote,
    durable,
    log,
    configuration: members,
    role: 'follower',
    term: durable.term,
    vote: durable.vote,
    leader: '',
    transferee: '',
    commit: durable.applied,
    decided: 0,
    elapsed: 0,
    timeout: 0,
    votes: new Map(),
    progress: new Map(),
    pendingConfIndex: 0,
    round: 0,
    reads: [],
    outbox: [],
    notices: [],
  };
}

/** Returns the size of a majority. */
export const quorumOf = (voters: number): number => (voters >> 1) + 1;

/** Whether the voters that satisfy `holds`, plus this member if it votes, form a quorum. */
export function hasQuorum(raft: Raft, holds: (other: Progress) => boolean): boolean {
  const { voters } = raft.configuration;
  let count = 0;
  for (const id of voters) {
    if (id === raft.id || holds(raft.progress.get(id) as Progress)) count += 1;
  }
  return count >= quorumOf(voters.length);
}

export function send(raft: Raft, to: string, body: MessageBody, term = raft.term): void {
  raft.outbox.push({ from: raft.id, to, term, body });
}

/** Logs a line, prefixed with the member's ID. */
export function logMessage(raft: Raft, text: string, level: 'info' | 'warn' = 'info'): void {
  raft.notices.push({ type: 'log', level, text: `${raft.id} ${text}` });
}

/** Switches to a role and term, and resets the state of the previous role. */
export function becomeRole(raft: Raft, role: RaftRole, term: number, leader = ''): void {
  if (term !== raft.term) raft.vote = '';
  raft.role = role;
  raft.term = term;
  raft.leader = leader;
  raft.transferee = '';
  raft.elapsed = 0;
  raft.timeout = 0;
  raft.votes.clear();
  raft.progress.clear();
  raft.reads = [];
  raft.notices.push({ type: 'role', role });
  logMessage(raft, `became ${role} at term ${term}`);
}
