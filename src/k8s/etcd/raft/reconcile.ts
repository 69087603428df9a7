/** Derives from a leader's data what is due to be committed, sent and answered. */
import { type Leadership, hasMajority } from './leadership.ts';
import type { MemberState } from './member-state.ts';
import { applyTransition, transitions } from './peers.ts';

/** The reason for a run. An `echo` is the reply to a heartbeat, and a `change` is any other event. */
export type Occasion = 'tick' | 'read' | 'echo' | 'change';

/** Does everything that is due. It runs after each event, and so fixes the order of the output. */
export function reconcile(member: MemberState, leadership: Leadership, occasion: Occasion): void {
  const { log } = member;
  const last = log.last.index;
  const commit = committableIndex(member, leadership);
  const hasCommitted = commit > member.commit;
  const hasAdvanced = hasCommitted || last > leadership.reconciledIndex;
  if (hasCommitted) member.commit = member.decided = commit;
  leadership.reconciledIndex = last;

  for (const peer of leadership.peers) {
    const { id, confirmed, assumed: index } = peer;
    if (occasion === 'tick' || occasion === 'read') {
      const round = member.readCount;
      member.send(id, { type: 'MsgHeartbeat', commit: Math.min(confirmed, commit), round });
    }
    if (hasAdvanced) applyTransition(peer, transitions.logAdvanced);
    if (peer.state !== 'probeDue' && peer.state !== 'streamDue') continue;
    const term = log.termAt(index);
    if (term === undefined) member.notices.push({ type: 'snapshot-wanted', by: id });
    else {
      member.send(id, {
        type: 'MsgApp',
        after: { index, term },
        entries: log.after(index),
        commit,
      });
      if (peer.state === 'streamDue') peer.assumed = last;
    }
    applyTransition(
      peer,
      term === undefined ? transitions.snapshotWanted : transitions.entriesSent,
    );
  }

  const { reads, handover } = leadership;
  if (reads.length > 0 && (hasCommitted || occasion === 'read' || occasion === 'echo')) {
    for (const { read, by } of reads.splice(0, countDueReads(member, leadership))) {
      if (by === member.id) member.notices.push({ type: 'read', read, index: commit });
      else member.send(by, { type: 'MsgReadIndexResp', read, index: commit });
    }
  }

  if (handover?.isSent === false && handover.to.confirmed === last) {
    const { id } = handover.to;
    handover.isSent = true;
    member.send(id, { type: 'MsgTimeoutNow' });
    member.report(
      handover.wasUpToDate
        ? `sends MsgTimeoutNow to ${id} immediately as ${id} already has up-to-date log`
        : `sent MsgTimeoutNow to ${id} after received MsgAppResp`,
    );
  }
}

/**
 * Returns the highest index that a majority has, if its entry is of this term, or else the commit
 * index. An older entry could still be overwritten: see figure 8 of the Raft paper.
 */
function committableIndex(member: MemberState, leadership: Leadership): number {
  const { log, commit, term } = member;
  let index = commit;
  while (hasMajority(member, leadership, 'confirmed', { atLeast: index + 1, own: log.stable }))
    index += 1;
  return index > commit && log.termAt(index) === term ? index : commit;
}

/** Counts the reads whose round of heartbeats a majority has answered. */
function countDueReads(member: MemberState, leadership: Leadership): number {
  // A leader knows the true commit index only after it has committed an entry of its own term.
  if (member.log.termAt(member.commit) !== member.term) return 0;
  const firstWaiting = leadership.reads.findIndex(
    ({ round }) => !hasMajority(member, leadership, 'echoed', { atLeast: round }),
  );
  return firstWaiting < 0 ? leadership.reads.length : firstWaiting;
}
