/**
 * One member's time as the leader. It commits an entry, answers a read and stays the leader by the
 * same rule: a majority has acknowledged a number (an index, a heartbeat round or a period).
 */
import { type Acknowledged, LogFeed } from './log-feed.ts';
import type { MemberState } from './member-state.ts';
import type { Message, Proposal } from './messages.ts';
import { quorumOf } from './state.ts';

interface WaitingRead {
  readonly read: string;
  readonly by: string;
  readonly round: number;
}

export class Leadership {
  /** A feed for each other member, in the order in which they became known. */
  readonly feeds = new Map<string, LogFeed>();
  private readonly member: MemberState;
  private readonly own: Acknowledged = { index: 0, round: Infinity, period: Infinity };
  private readonly reads: WaitingRead[] = [];
  private voters: readonly Acknowledged[] = [];
  private period = 1;
  /** The last index that may hold a membership change. */
  private lastChange: number;
  /** The target of the current handover, or the empty string. */
  private successor = '';

  constructor(member: MemberState) {
    this.member = member;
    this.lastChange = member.log.last.index;
    this.adoptConfiguration();
  }

  adoptConfiguration(): void {
    const { member, feeds } = this;
    const { voters, learners } = member.configuration;
    const peers = [...voters, ...learners].filter((id) => id !== member.id);
    for (const id of feeds.keys()) if (!peers.includes(id)) feeds.delete(id);
    for (const id of peers) if (!feeds.has(id)) feeds.set(id, new LogFeed(member, id, this.period));
    this.voters = voters.map((id) => feeds.get(id)?.acknowledged ?? this.own);
    if (!member.isVoter(this.successor)) this.successor = '';
  }

  receive({ from, body }: Message): void {
    const feed = this.feeds.get(from);
    if (feed === undefined) return;
    const { acknowledged } = feed;
    if (body.type === 'MsgProp') this.propose(body.proposal);
    else if (body.type === 'MsgReadIndex') this.acceptRead(body.read, from);
    else if (body.type === 'MsgAppResp') {
      acknowledged.period = this.period;
      if (body.isRejected) feed.rewind(body.index);
      else this.confirmEntries(from, feed, body.index);
    } else if (body.type === 'MsgHeartbeatResp') {
      acknowledged.period = this.period;
      acknowledged.round = Math.max(acknowledged.round, body.round);
      feed.retry();
      this.answerReads();
    }
  }

  /** Ends the period and any handover. Returns whether a majority responded in that period. */
  renew(): boolean {
    this.member.age = 0;
    this.successor = '';
    return this.reachedByMajority('period') >= this.period++;
  }

  sendHeartbeats(): void {
    for (const feed of this.feeds.values()) feed.sendHeartbeat();
  }

  propose({ data, isConfChange = false }: Proposal): boolean {
    if (this.successor !== '') return false;
    const { log, term, durable } = this.member;
    // Two concurrent membership changes could give disjoint majorities.
    if (isConfChange && this.lastChange > durable.applied) {
      this.member.report(
        `ignoring conf change: possible unapplied conf change at index ${this.lastChange} (applied to ${durable.applied})`,
      );
      return true;
    }
    log.put({ index: log.last.index + 1, term, data, isConfChange });
    if (isConfChange) this.lastChange = log.last.index;
    for (const feed of this.feeds.values()) feed.update();
    return true;
  }

  acceptRead(read: string, by: string): void {
    this.reads.push({ read, by, round: ++this.member.readCount });
    this.sendHeartbeats();
    this.answerReads();
  }

  handOverTo(id: string): void {
    const { member } = this;
    const feed = this.feeds.get(id);
    if (feed === undefined || !member.isVoter(id)) return;
    member.report(`[term ${member.term}] starts to transfer leadership to ${id}`);
    member.age = 0;
    this.successor = id;
    if (feed.isBehind) return feed.update();
    member.send(id, { type: 'MsgTimeoutNow' });
    member.report(`sends MsgTimeoutNow to ${id} immediately as ${id} already has up-to-date log`);
  }

  /** Commits the entries that a majority has on disk. Returns whether there were new ones. */
  raiseCommit(): boolean {
    const { member } = this;
    this.own.index = member.log.stable;
    const index = this.reachedByMajority('index');
    // An entry of an earlier term could still be overwritten: see figure 8 of the Raft paper.
    if (index <= member.commit || member.log.termAt(index) !== member.term) return false;
    member.commit = member.decided = index;
    for (const feed of this.feeds.values()) feed.update();
    this.answerReads();
    return true;
  }

  private confirmEntries(id: string, feed: LogFeed, index: number): void {
    const wasStreaming = feed.isStreaming;
    if (!feed.confirm(index)) return;
    if (!this.raiseCommit() && !wasStreaming) feed.update();
    if (id !== this.successor || feed.isBehind) return;
    this.member.send(id, { type: 'MsgTimeoutNow' });
    this.member.report(`sent MsgTimeoutNow to ${id} after received MsgAppResp`);
  }

  private answerReads(): void {
    const { member, reads } = this;
    const index = member.commit;
    // A leader knows the true commit index only after it has committed an entry of its own.
    if (reads.length === 0 || member.log.termAt(index) !== member.term) return;
    const round = this.reachedByMajority('round');
    while (reads[0] !== undefined && reads[0].round <= round) {
      const { read, by } = reads.shift() as WaitingRead;
      if (by === member.id) member.notices.push({ type: 'read', read, index });
      else member.send(by, { type: 'MsgReadIndexResp', read, index });
    }
  }

  /** Returns the highest value that a majority of the voters has acknowledged. */
  private reachedByMajority(measure: keyof Acknowledged): number {
    const { voters } = this;
    let highest = 0;
    for (const { [measure]: value } of voters) {
      if (value <= highest) continue;
      let count = 0;
      for (const voter of voters) if (voter[measure] >= value) count += 1;
      if (count >= quorumOf(voters.length)) highest = value;
    }
    return highest;
  }
}
