/** The data that a Raft member has in every role, and its queues for the network and the disk. */
import type { RaftLog } from './log.ts';
import type { Configuration, Entry, Message, MessageBody } from './messages.ts';
import type { DurableState, RaftConfig, RaftNotice, RaftOutput, RaftRole } from './state.ts';

/** A member's data. Code outside this folder only reads the fields, and empties `notices`. */
export class MemberState implements RaftConfig {
  readonly id: string;
  readonly electionTicks: number;
  readonly hasPreVote: boolean;
  readonly durable: DurableState;
  readonly log: RaftLog;
  readonly notices: RaftNotice[] = [];
  configuration: Configuration;
  role: RaftRole = 'follower';
  term: number;
  /** The member that got this one's vote in this term, or the empty string. */
  vote: string;
  /** The known leader, or the empty string. */
  leader = '';
  commit: number;
  /** The last index that this member itself committed, as a leader. */
  decided = 0;
  /** The number of reads that this member has accepted as a leader, in all terms. */
  readCount = 0;
  /** The ticks spent waiting for the next election or, on a leader, the next quorum check. */
  age = 0;
  private outbox: Message[] = [];

  constructor(settings: RaftConfig, durable: DurableState, configuration: Configuration) {
    this.id = settings.id;
    this.electionTicks = settings.electionTicks;
    this.hasPreVote = settings.hasPreVote;
    this.durable = durable;
    this.configuration = configuration;
    this.term = durable.term;
    this.vote = durable.vote;
    this.commit = durable.applied;
    this.log = durable.log;
    this.log.truncate(this.log.stable);
  }

  isVoter(id: string): boolean {
    return this.configuration.voters.includes(id);
  }

  send(to: string, body: MessageBody, term = this.term): void {
    this.outbox.push({ from: this.id, to, term, body });
  }

  report(text: string, level: 'info' | 'warn' = 'info'): void {
    this.notices.push({ type: 'log', level, text: `${this.id} ${text}` });
  }

  /**
   * Returns the queued messages, and a disk write if one is needed. No message may report a vote or
   * an entry before it is on disk, but a leader writes its entries in parallel with its followers.
   */
  takeOutput(): RaftOutput {
    const { outbox: messages, term, vote, durable, log } = this;
    this.outbox = [];
    log.written = log.last.index;
    const isVoteStored = term === durable.term && vote === durable.vote;
    if (isVoteStored && log.stable === log.written) return { messages, write: undefined };
    return isVoteStored && this.role === 'leader'
      ? { messages, write: { term, vote, messages: [] } }
      : { messages: [], write: { term, vote, messages } };
  }

  /** Returns the next entry that is committed and on disk, and counts it as applied. */
  takeCommitted(): Entry | undefined {
    const { durable, log, commit } = this;
    return durable.applied < Math.min(commit, log.stable) ? log.at(++durable.applied) : undefined;
  }
}
