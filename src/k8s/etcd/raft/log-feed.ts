/** Sends a leader's log to one peer. */
import type { MemberState } from './member-state.ts';

/** The acknowledgements of one member. Each number only rises. */
export interface Acknowledged {
  /** The last index that is on the member's disk. */
  index: number;
  /** The last heartbeat round that it has echoed. */
  round: number;
  /** The last period between two quorum checks in which it has responded. */
  period: number;
}

export class LogFeed {
  readonly acknowledged: Acknowledged;
  private readonly leader: MemberState;
  private readonly to: string;
  /** The index up to which the peer is assumed to have the log. */
  private assumed: number;
  /** An unsure feed sends one message and then waits. It streams once the peer accepts entries. */
  private mode: 'unsure' | 'waiting' | 'streaming' = 'unsure';

  constructor(leader: MemberState, to: string, period: number) {
    this.leader = leader;
    this.to = to;
    this.assumed = leader.log.last.index;
    this.acknowledged = { index: 0, round: 0, period };
  }

  get isBehind(): boolean {
    return this.acknowledged.index < this.leader.log.last.index;
  }

  get isStreaming(): boolean {
    return this.mode === 'streaming';
  }

  /** Sends the commit index, and the entries that the peer is assumed to lack. */
  update(): void {
    if (this.mode === 'waiting') return;
    const { leader, to, assumed: index } = this;
    const { log, commit } = leader;
    const term = log.termAt(index);
    if (term === undefined) leader.notices.push({ type: 'snapshot-wanted', by: to });
    else
      leader.send(to, {
        type: 'MsgApp',
        after: { index, term },
        entries: log.after(index),
        commit,
      });
    if (this.isStreaming && term !== undefined) this.assumed = log.last.index;
    else this.mode = 'waiting';
  }

  /** Stops waiting for a response, which may have been lost. */
  retry(): void {
    if (this.mode === 'waiting') this.mode = 'unsure';
    if (this.isBehind) this.update();
  }

  /** Continues from an earlier index, after the peer has rejected entries. */
  rewind(index: number): void {
    const start = Math.max(index, this.acknowledged.index);
    if (start >= this.assumed) return;
    this.assumed = start;
    this.mode = 'unsure';
    this.update();
  }

  /** Records that the peer has the log up to an index. Returns whether that is new. */
  confirm(index: number): boolean {
    if (index <= this.acknowledged.index || index > this.leader.log.last.index) return false;
    this.acknowledged.index = index;
    this.assumed = Math.max(this.assumed, index);
    this.mode = 'streaming';
    return true;
  }

  sendHeartbeat(): void {
    const { leader, to, acknowledged } = this;
    const commit = Math.min(acknowledged.index, leader.commit);
    leader.send(to, { type: 'MsgHeartbeat', commit, round: leader.readCount });
  }

  sendSnapshot(data: unknown): void {
    const { durable, log, configuration } = this.leader;
    const index = durable.applied;
    const snapshot = { index, term: log.termAt(index) as number, configuration, data };
    this.assumed = index;
    this.leader.send(this.to, { type: 'MsgSnap', snapshot });
  }
}
