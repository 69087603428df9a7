/**
 * Raft as pure steps. Each takes a member's state and one event, and records in that state what to
 * send, save and report. There is no clock, network or disk here. Modelled on etcd-io/raft.
 *
 * Simplified (etcd): Members are added or removed one at a time (no joint consensus). Raft messages
 * have no size limit.
 */
import type { SeededRandom } from '../../../kernel/index.ts';
import { handleVoteRequest, campaign, poll, ignoresVote } from './election.ts';
import { stepFollower } from './follower.ts';
import {
  maybeCommit,
  appendEntry,
  startReadIndex,
  stepLeader,
  tickHeartbeat,
  trackMembers,
} from './leader.ts';
import type { Configuration, Message, Proposal } from './messages.ts';
import { type Raft, becomeRole, logMessage, send } from './state.ts';

/** Handles an incoming message. */
export function step(raft: Raft, message: Message): void {
  const { from, term, body } = message;
  if (term < raft.term) return handleStaleTerm(raft, message);
  if (term > raft.term && !handleHigherTerm(raft, message)) return;
  switch (body.type) {
    case 'MsgPreVote':
    case 'MsgVote':
      return handleVoteRequest(raft, message, body);
    case 'MsgPreVoteResp':
      if (raft.role === 'pre-candidate') poll(raft, from, !body.isRejected);
      return;
    case 'MsgVoteResp':
      if (raft.role === 'candidate') poll(raft, from, !body.isRejected);
      return;
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      return stepFollower(raft, from, body);
    case 'MsgReadIndexResp':
      raft.notices.push({ type: 'read', read: body.read, index: body.index });
      return;
    case 'MsgTimeoutNow':
      if (raft.role !== 'follower') return;
      logMessage(
        raft,
        `[term ${term}] received MsgTimeoutNow from ${from} and starts an election to get leadership.`,
      );
      return campaign(raft, true);
    default:
      if (raft.role === 'leader') stepLeader(raft, message);
  }
}

/** Responds to a message from an earlier term, so that the sender learns the current term. */
function handleStaleTerm(raft: Raft, message: Message): void {
  const { from, body } = message;
  if (body.type === 'MsgPreVote') handleVoteRequest(raft, message, body);
  else if (body.type === 'MsgApp' || body.type === 'MsgHeartbeat') {
    send(raft, from, { type: 'MsgAppResp', index: 0, isRejected: false });
  }
}

/** Steps down for a message with a higher term. Returns false if the message must be ignored. */
function handleHigherTerm(raft: Raft, { from, term, body }: Message): boolean {
  const { type } = body;
  if ((type === 'MsgPreVote' || type === 'MsgVote') && ignoresVote(raft, from, body)) return false;
  // Pre-vote messages refer to a future term, so they do not change the current one.
  if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !body.isRejected)) return true;
  const what = `a ${type} message with higher term from ${from} [term: ${term}]`;
  logMessage(raft, `[term: ${raft.term}] received ${what}`);
  becomeRole(raft, 'follower', term);
  return true;
}

/** Advances the member's logical clock by one heartbeat interval. */
export function tick(raft: Raft, random: SeededRandom): void {
  raft.elapsed += 1;
  if (raft.role === 'leader') return tickHeartbeat(raft);
  // The timeout is random, so that one member usually campaigns first.
  raft.timeout ||= raft.electionTicks + random.below(raft.electionTicks);
  if (raft.elapsed >= raft.timeout) campaign(raft);
}

/** Sends a proposal to the leader; it may be lost. Returns false if no leader can accept it. */
export function propose(raft: Raft, proposal: Proposal): boolean {
  if (raft.leader === '' || raft.transferee !== '') return false;
  if (raft.role === 'leader') appendEntry(raft, proposal);
  else send(raft, raft.leader, { type: 'MsgProp', proposal });
  return true;
}

/** Requests the current commit index. The result, if any, arrives as a `read` notice. */
export function readIndex(raft: Raft, read: string): void {
  if (raft.role === 'leader') startReadIndex(raft, raft.id, read);
  else if (raft.leader !== '') send(raft, raft.leader, { type: 'MsgReadIndex', read });
}

/** Switches to a new configuration after a membership change was applied. */
export function switchToConfig(raft: Raft, configuration: Configuration): void {
  raft.configuration = configuration;
  const { voters, learners } = configuration;
  const listed = (ids: readonly string[]) => `(${ids.map((id) => BigInt(`0x${id}`)).join(' ')})`;
  const others = learners.length === 0 ? '' : ` learners=${listed(learners)}`;
  logMessage(raft, `switched to configuration voters=${listed(voters)}${others}`);
  // Forget a removed leader: proposals sent to it would be lost.
  if (!voters.includes(raft.leader)) raft.leader = '';
  if (raft.role !== 'leader') return;
  if (!voters.includes(raft.id)) return becomeRole(raft, 'follower', raft.term);
  trackMembers(raft);
  maybeCommit(raft);
  if (!voters.includes(raft.transferee)) raft.transferee = '';
}
