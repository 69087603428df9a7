/**
 * One member of a Raft group, and its changes of role. There is no clock, network or disk here. The
 * algorithm is that of Ongaro's dissertation; the messages and log lines are those of etcd-io/raft.
 *
 * Simplified (etcd): Members are added or removed one at a time (no joint consensus). Raft messages
 * have no size limit.
 */
import type { SeededRandom } from '../../../kernel/index.ts';
import { followLeader } from './following.ts';
import {
  type Leadership,
  createLeadership,
  hasMajority,
  listPeers,
  recordProposal,
  recordReply,
} from './leadership.ts';
import { MemberState } from './member-state.ts';
import type { Configuration, Message, Proposal } from './messages.ts';
import { type Peer, applyTransition, transitions } from './peers.ts';
import { type Occasion, reconcile } from './reconcile.ts';
import type { DiskWrite, RaftRole } from './state.ts';
import { Poll, type RoundKind, ballotText, castBallot, rounds } from './voting.ts';

const inDecimal = (ids: readonly string[]): string => ids.map((id) => BigInt(`0x${id}`)).join(' ');

export class Raft extends MemberState {
  // These three last only as long as the current role.
  private leadership: Leadership | undefined;
  private poll: Poll | undefined;
  /** The age at which to start an election. It is random, so that one member is usually first. */
  private timeout: number | undefined;

  start(): void {
    this.takeRole('follower');
  }

  receive(message: Message): void {
    const { from, term, body } = message;
    switch (body.type) {
      case 'MsgApp':
      case 'MsgHeartbeat':
      case 'MsgSnap':
        if (this.joinTerm(message)) {
          if (this.role !== 'follower') this.takeRole('follower');
          this.leader = from;
          this.age = 0;
          this.send(from, followLeader(this, body));
        } else if (body.type !== 'MsgSnap') {
          // The reply's term tells the sender that it no longer leads.
          this.send(from, { type: 'MsgAppResp', index: 0, isRejected: false });
        }
        return;
      case 'MsgPreVote':
      case 'MsgVote': {
        const lease = this.leader === '' || body.isTransfer ? 0 : this.electionTicks - this.age;
        if (term > this.term && lease > 0) {
          const ballot = ballotText(this, `ignored ${body.type} from ${from}`, body);
          this.report(`${ballot}: lease is not expired (remaining ticks: ${lease})`);
        } else if (body.type === 'MsgPreVote' || this.joinTerm(message))
          castBallot(this, message, body);
        return;
      }
      case 'MsgPreVoteResp':
      case 'MsgVoteResp': {
        // A granted pre-vote carries a term that has not started yet.
        const isForFuture = body.type === 'MsgPreVoteResp' && !body.isRejected && term > this.term;
        const poll = isForFuture || this.joinTerm(message) ? this.poll : undefined;
        if (poll === undefined || rounds[poll.kind].reply !== body.type) return;
        poll.record(from, !body.isRejected);
        return this.actOnOutcome(poll);
      }
      case 'MsgTimeoutNow':
        if (!this.joinTerm(message) || this.role !== 'follower') return;
        this.report(
          `[term ${term}] received MsgTimeoutNow from ${from} and starts an election to get leadership.`,
        );
        return this.startElection('handover');
      case 'MsgReadIndexResp':
        if (this.joinTerm(message))
          this.notices.push({ type: 'read', read: body.read, index: body.index });
        return;
      default: {
        const peer = this.joinTerm(message) ? this.peerOf(from) : undefined;
        if (peer === undefined) return;
        if (body.type === 'MsgProp') this.propose(body.proposal);
        else if (body.type === 'MsgReadIndex') this.requestRead(body.read, from);
        else {
          recordReply(peer, body, this.log.last.index);
          this.reconcile(body.type === 'MsgHeartbeatResp' ? 'echo' : 'change');
        }
      }
    }
  }

  /** Advances the time by one heartbeat interval. */
  tick(random: SeededRandom): void {
    const { leadership, electionTicks } = this;
    this.age += 1;
    if (leadership === undefined) {
      this.timeout ??= electionTicks + random.below(electionTicks);
      if (this.age >= this.timeout) this.startElection();
    } else if (this.age < electionTicks) this.reconcile('tick');
    else if (hasMajority(this, leadership, 'replies', { atLeast: 1 })) {
      this.age = 0;
      leadership.handover = undefined;
      for (const peer of leadership.peers) peer.replies = 0;
      this.reconcile('tick');
    } else {
      this.report('stepped down to follower since quorum is not active', 'warn');
      this.takeRole('follower');
    }
  }

  /** Starts an election, unless this member is no voter or has a membership change to apply. */
  startElection(kind: RoundKind = this.hasPreVote ? 'trial' : 'real'): void {
    const hasChangeToApply = this.log
      .after(this.durable.applied)
      .some(({ index, isConfChange }) => isConfChange && index <= this.commit);
    if (hasChangeToApply || !this.isVoter(this.id)) return;
    this.report(`is starting a new election at term ${this.term}`);
    this.holdRound(kind);
  }

  /** Passes a proposal to the leader. Returns false if there is none, or if it is handing over. */
  propose(proposal: Proposal): boolean {
    const { leader, leadership } = this;
    if (leader === '' || leadership?.handover !== undefined) return false;
    if (leadership === undefined) this.send(leader, { type: 'MsgProp', proposal });
    else recordProposal(this, leadership, proposal);
    this.reconcile('change');
    return true;
  }

  /** Asks for the index that a linearizable read must see. A `read` notice gives the answer. */
  requestRead(read: string, by = this.id): void {
    if (this.leadership !== undefined) {
      this.leadership.reads.push({ read, by, round: ++this.readCount });
      this.reconcile('read');
    } else if (this.leader !== '') this.send(this.leader, { type: 'MsgReadIndex', read });
  }

  handOverTo(id: string): void {
    const to = this.peerOf(id);
    if (this.leadership === undefined || !to?.isVoter) return;
    this.report(`[term ${this.term}] starts to transfer leadership to ${id}`);
    this.age = 0;
    const wasUpToDate = to.confirmed === this.log.last.index;
    this.leadership.handover = { to, wasUpToDate, isSent: false };
    if (!wasUpToDate) applyTransition(to, transitions.neededForHandover);
    this.reconcile('change');
  }

  setConfiguration(configuration: Configuration): void {
    const { voters, learners } = configuration;
    const others = learners.length > 0 ? ` learners=(${inDecimal(learners)})` : '';
    this.report(`switched to configuration voters=(${inDecimal(voters)})${others}`);
    this.configuration = configuration;
    if (this.isVoter(this.leader)) {
      const { leadership } = this;
      if (leadership === undefined) return;
      leadership.peers = listPeers(this, leadership.peers);
      if (!this.isVoter(leadership.handover?.to.id ?? '')) leadership.handover = undefined;
      this.reconcile('change');
    } else if (this.role === 'leader') this.takeRole('follower');
    // Proposals to a removed leader would be lost.
    else this.leader = '';
  }

  /** Answers a `snapshot-wanted` notice with the state at the applied index. */
  provideSnapshot(to: string, data: unknown): void {
    const peer = this.peerOf(to);
    if (peer === undefined) return;
    const { configuration, durable, log } = this;
    const index = durable.applied;
    const snapshot = { index, term: log.termAt(index) ?? 0, configuration, data };
    peer.assumed = index;
    this.send(to, { type: 'MsgSnap', snapshot });
  }

  /** Records that a write from `takeOutput` is on disk. */
  confirmWrite({ term, vote }: DiskWrite): void {
    const { durable, log } = this;
    // A snapshot may have stored a later term during the write.
    if (term >= durable.term) {
      durable.term = term;
      durable.vote = vote;
    }
    log.stable = log.written;
    this.reconcile('change');
  }

  /** Returns the last index that another member has confirmed. Only a leader knows it. */
  replicatedIndexOf(id: string): number | undefined {
    return this.peerOf(id)?.confirmed;
  }

  private peerOf(id: string): Peer | undefined {
    return this.leadership?.peers.find((peer) => peer.id === id);
  }

  private reconcile(occasion: Occasion): void {
    if (this.leadership !== undefined) reconcile(this, this.leadership, occasion);
  }

  /** Moves on to a message's term. Returns false if that term is over. */
  private joinTerm({ from, term, body }: Message): boolean {
    if (term > this.term) {
      this.report(
        `[term: ${this.term}] received a ${body.type} message with higher term from ${from} [term: ${term}]`,
      );
      this.term = term;
      this.vote = '';
      this.takeRole('follower');
    }
    return term === this.term;
  }

  private holdRound(kind: RoundKind): void {
    const nextTerm = this.term + 1;
    if (kind !== 'trial') {
      this.term = nextTerm;
      this.vote = this.id;
    }
    this.takeRole(rounds[kind].role);
    this.poll = new Poll(this, kind);
    this.poll.open(nextTerm);
    this.actOnOutcome(this.poll);
  }

  private actOnOutcome({ kind, outcome }: Poll): void {
    if (outcome === 'won' && kind === 'trial') this.holdRound('real');
    else if (outcome !== 'open') this.takeRole(outcome === 'won' ? 'leader' : 'follower');
  }

  private takeRole(role: RaftRole): void {
    this.role = role;
    this.age = 0;
    this.poll = this.timeout = undefined;
    this.leader = role === 'leader' ? this.id : '';
    this.leadership = role === 'leader' ? createLeadership(this) : undefined;
    this.notices.push({ type: 'role', role });
    this.report(`became ${role} at term ${this.term}`);
    // The commit of this empty entry also commits those of earlier terms.
    if (role === 'leader') this.propose({ data: undefined });
  }
}
