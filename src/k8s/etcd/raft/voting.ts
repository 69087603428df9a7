/** The two sides of an election: collecting ballots, and casting one. */
import type { MemberState } from './member-state.ts';
import type { BodyOf, Message, Position } from './messages.ts';
import { quorumOf } from './state.ts';

const realRound = { role: 'candidate', request: 'MsgVote', reply: 'MsgVoteResp' } as const;

/**
 * The kinds of round. A trial changes nobody's term or vote, so a member that was cut off does not
 * disturb the leader when it returns. A handover is a real round that the leader asked for.
 */
export const rounds = {
  trial: { role: 'pre-candidate', request: 'MsgPreVote', reply: 'MsgPreVoteResp' },
  real: realRound,
  handover: realRound,
} as const;

export type RoundKind = keyof typeof rounds;
type VoteRequest = BodyOf<'MsgPreVote' | 'MsgVote'>;

const positionText = ({ term, index }: Position): string => `logterm: ${term}, index: ${index}`;

/** The ballots of one round in which this member is the candidate. */
export class Poll {
  readonly kind: RoundKind;
  private readonly member: MemberState;
  /** Each sender's latest ballot: true if it grants the vote. */
  private readonly ballots = new Map<string, boolean>();

  constructor(member: MemberState, kind: RoundKind) {
    this.member = member;
    this.kind = kind;
  }

  get outcome(): 'won' | 'lost' | 'open' {
    const voters = this.member.configuration.voters.length;
    if (this.count(true) >= quorumOf(voters)) return 'won';
    return voters - this.count(false) < quorumOf(voters) ? 'lost' : 'open';
  }

  /** Records the member's own ballot, and asks the other voters for theirs. */
  open(forTerm: number): void {
    const { member, kind } = this;
    const type = rounds[kind].request;
    const last = { index: member.log.last.index, term: member.log.last.term };
    this.record(member.id, true);
    for (const id of member.configuration.voters.filter((voter) => voter !== member.id)) {
      member.report(`[${positionText(last)}] sent ${type} request to ${id} at term ${member.term}`);
      member.send(id, { type, last, isTransfer: kind === 'handover' }, forTerm);
    }
  }

  record(from: string, isGranted: boolean): void {
    const { member } = this;
    const { reply } = rounds[this.kind];
    this.ballots.set(from, isGranted);
    member.report(
      `received ${reply}${isGranted ? '' : ' rejection'} from ${from} at term ${member.term}`,
    );
    if (from === member.id) return;
    member.report(
      `has received ${this.count(true)} ${reply} votes and ${this.count(false)} vote rejections`,
    );
  }

  private count(ballot: boolean): number {
    return this.member.configuration.voters.filter((id) => this.ballots.get(id) === ballot).length;
  }
}

/** Returns the log line for a decision about a request. */
export const ballotText = (
  { log, vote, term }: MemberState,
  decision: string,
  { last }: VoteRequest,
): string =>
  `[${positionText(log.last)}, vote: ${vote || 0}] ${decision} [${positionText(last)}] at term ${term}`;

/** Answers a candidate. A member has one vote a term, and only for a log as recent as its own. */
export function castBallot(
  member: MemberState,
  { from, term }: Message,
  request: VoteRequest,
): void {
  const { type, last } = request;
  const { log, vote, leader } = member;
  const isFreeToVote =
    term === member.term ? (vote === '' ? leader === '' : vote === from) : term > member.term;
  const isRejected =
    !isFreeToVote || (last.term - log.last.term || last.index - log.last.index) < 0;
  const decision = isRejected ? `rejected ${type} from ${from}` : `cast ${type} for ${from}`;
  member.report(ballotText(member, decision, request));
  member.send(from, { type: `${type}Resp`, isRejected }, isRejected ? member.term : term);
  if (isRejected || type === 'MsgPreVote') return;
  member.vote = from;
  member.age = 0;
}
