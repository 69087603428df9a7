/** A leader's data, and the functions that record events in it. `reconcile.ts` acts on the data. */
import type { MemberState } from './member-state.ts';
import type { BodyOf, Proposal } from './messages.ts';
import { type Peer, applyTransition, transitions } from './peers.ts';
import { quorumOf } from './state.ts';

export interface Leadership {
  /** The other members, in the order in which they get messages. */
  peers: readonly Peer[];
  /** The unanswered reads, oldest first. */
  readonly reads: { readonly read: string; readonly by: string; readonly round: number }[];
  handover: { readonly to: Peer; readonly wasUpToDate: boolean; isSent: boolean } | undefined;
  /** The last index that may hold a membership change. */
  changeIndex: number;
  /** The last index of the log when the reconciler last ran. */
  reconciledIndex: number;
}

export function createLeadership(member: MemberState): Leadership {
  const { index } = member.log.last;
  const peers = listPeers(member, []);
  return { peers, reads: [], handover: undefined, changeIndex: index, reconciledIndex: index };
}

/** Returns the peers of the current configuration. Known ones keep their data and their order. */
export function listPeers(member: MemberState, known: readonly Peer[]): Peer[] {
  const { voters, learners } = member.configuration;
  const unlisted = new Set([...voters, ...learners].filter((id) => id !== member.id));
  const peers = known.filter(({ id }) => unlisted.delete(id));
  const assumed = member.log.last.index;
  for (const id of unlisted)
    peers.push({
      id,
      isVoter: false,
      state: 'unsure',
      confirmed: 0,
      assumed,
      echoed: 0,
      replies: 1,
    });
  for (const peer of peers) peer.isVoter = member.isVoter(peer.id);
  return peers;
}

/** Whether a counter has reached a value on a majority of the voters. `own` is the leader's count. */
export function hasMajority(
  member: MemberState,
  { peers }: Leadership,
  counter: 'confirmed' | 'echoed' | 'replies',
  { atLeast, own = atLeast }: { readonly atLeast: number; readonly own?: number },
): boolean {
  let count = own >= atLeast && member.isVoter(member.id) ? 1 : 0;
  for (const peer of peers) if (peer.isVoter && peer[counter] >= atLeast) count += 1;
  return count >= quorumOf(member.configuration.voters.length);
}

/** Adds an entry. Drops a second membership change, since two could give disjoint majorities. */
export function recordProposal(
  member: MemberState,
  leadership: Leadership,
  { data, isConfChange = false }: Proposal,
): void {
  const { log, term, durable } = member;
  if (isConfChange && leadership.changeIndex > durable.applied) {
    return member.report(
      `ignoring conf change: possible unapplied conf change at index ${leadership.changeIndex} (applied to ${durable.applied})`,
    );
  }
  const index = log.last.index + 1;
  log.put({ index, term, data, isConfChange });
  if (isConfChange) leadership.changeIndex = index;
}

/** Records a peer's reply. An outdated one only shows that the peer is alive. */
export function recordReply(
  peer: Peer,
  reply: BodyOf<'MsgAppResp' | 'MsgHeartbeatResp'>,
  lastIndex: number,
): void {
  const { confirmed, assumed } = peer;
  peer.replies += 1;
  if (reply.type === 'MsgHeartbeatResp') {
    peer.echoed = Math.max(peer.echoed, reply.round);
    applyTransition(
      peer,
      confirmed < lastIndex ? transitions.foundBehind : transitions.foundUpToDate,
    );
    return;
  }
  const index = Math.max(reply.index, confirmed);
  if (reply.isRejected) peer.assumed = Math.min(assumed, index);
  else if (index <= lastIndex) peer.confirmed = index;
  if (peer.assumed < assumed) applyTransition(peer, transitions.rejected);
  if (peer.confirmed > confirmed) {
    peer.assumed = Math.max(assumed, index);
    applyTransition(peer, transitions.confirmed);
  }
}
