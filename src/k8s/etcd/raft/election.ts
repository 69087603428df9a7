/**
 * Leader election. A pre-vote asks "would you vote for me?" without changing any term, so a member
 * that was partitioned does not disrupt the leader when it returns. Upstream: etcd-io/raft,
 * raft.go.
 */
import { becomeLeader } from './leader.ts';
import type { BodyOf, Message, Position } from './messages.ts';
import { type Raft, becomeRole, quorumOf, logMessage, send } from './state.ts';

type VoteRequest = BodyOf<'MsgPreVote' | 'MsgVote'>;

const formatPosition = ({ term, index }: Position): string => `logterm: ${term}, index: ${index}`;

/**
 * Starts an election if this member is eligible.
 * @param isTransfer the leader requested it.
 */
export function campaign(raft: Raft, isTransfer = false): void {
  if (!raft.configuration.voters.includes(raft.id) || hasUnappliedConfChange(raft)) return;
  logMessage(raft, `is starting a new election at term ${raft.term}`);
  requestVotes(raft, raft.hasPreVote && !isTransfer ? 'MsgPreVote' : 'MsgVote', isTransfer);
}

/** Whether a committed entry that is not yet applied changes the set of voters. */
const hasUnappliedConfChange = ({ log, durable, commit }: Raft): boolean =>
  log.after(durable.applied).some(({ index, isConfChange }) => isConfChange && index <= commit);

function requestVotes(raft: Raft, type: VoteRequest['type'], isTransfer: boolean): void {
  const term = raft.term + 1;
  if (type === 'MsgPreVote') becomeRole(raft, 'pre-candidate', raft.term);
  else {
    becomeRole(raft, 'candidate', term);
    raft.vote = raft.id;
  }
  const last = { index: raft.log.last.index, term: raft.log.last.term };
  poll(raft, raft.id, true);
  for (const id of raft.configuration.voters) {
    if (id === raft.id) continue;
    logMessage(
      raft,
      `[${formatPosition(last)}] sent ${type} request to ${id} at term ${raft.term}`,
    );
    send(raft, id, { type, last, isTransfer }, term);
  }
}

/** Records a vote for this candidate or pre-candidate, and acts if the election is decided. */
export function poll(raft: Raft, from: string, isGranted: boolean): void {
  const { votes, term, configuration } = raft;
  const isPreVote = raft.role === 'pre-candidate';
  const type = isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp';
  logMessage(raft, `received ${type}${isGranted ? '' : ' rejection'} from ${from} at term ${term}`);
  votes.set(from, isGranted);
  const { voters } = configuration;
  const granted = voters.filter((id) => votes.get(id) === true).length;
  const rejected = voters.filter((id) => votes.get(id) === false).length;
  if (from !== raft.id) {
    logMessage(raft, `has received ${granted} ${type} votes and ${rejected} vote rejections`);
  }
  const quorum = quorumOf(voters.length);
  if (voters.length - rejected < quorum) becomeRole(raft, 'follower', term);
  else if (granted >= quorum && isPreVote) requestVotes(raft, 'MsgVote', false);
  else if (granted >= quorum) becomeLeader(raft);
}

/** Grants at most one vote per term, and only to a log at least as up to date as this member's. */
export function handleVoteRequest(raft: Raft, { from, term }: Message, request: VoteRequest): void {
  const { type, last } = request;
  const own = raft.log.last;
  const isFree = raft.vote === from || (raft.vote === '' && raft.leader === '');
  const mayVote = term > raft.term || (term === raft.term && isFree);
  const isUpToDate = last.term > own.term || (last.term === own.term && last.index >= own.index);
  const isRejected = !mayVote || !isUpToDate;
  logMessage(
    raft,
    formatVoteLog(raft, isRejected ? `rejected ${type} from` : `cast ${type} for`, from, last),
  );
  send(raft, from, { type: `${type}Resp`, isRejected }, isRejected ? raft.term : term);
  if (isRejected || type === 'MsgPreVote') return;
  raft.vote = from;
  raft.elapsed = 0;
}

/** Whether to ignore a vote request because this member recently heard from a leader. */
export function ignoresVote(raft: Raft, from: string, request: VoteRequest): boolean {
  const left = raft.electionTicks - raft.elapsed;
  if (request.isTransfer || raft.leader === '' || left <= 0) return false;
  const ignored = formatVoteLog(raft, `ignored ${request.type} from`, from, request.last);
  logMessage(raft, `${ignored}: lease is not expired (remaining ticks: ${left})`);
  return true;
}

const formatVoteLog = (
  { log, vote, term }: Raft,
  what: string,
  who: string,
  last: Position,
): string =>
  `[${formatPosition(log.last)}, vote: ${vote || 0}] ${what} ${who} [${formatPosition(last)}] at term ${term}`;
