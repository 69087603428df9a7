/** Copies a leader's entries, snapshots and commit index to a follower. */
import type { MemberState } from './member-state.ts';
import type { BodyOf, MessageBody, Snapshot } from './messages.ts';

/** Applies a message from the leader, and returns the reply. */
export function followLeader(
  member: MemberState,
  body: BodyOf<'MsgApp' | 'MsgHeartbeat' | 'MsgSnap'>,
): MessageBody {
  if (body.type === 'MsgHeartbeat') {
    offerCommit(member, body.commit);
    return { type: 'MsgHeartbeatResp', round: body.round };
  }
  const { log, commit } = member;
  const position = body.type === 'MsgSnap' ? body.snapshot : body.after;
  const isStale = position.index < commit;
  const isShared = log.matchTerm(position);
  if (body.type === 'MsgSnap') {
    if (position.index > commit && !isShared) install(member, body.snapshot);
    offerCommit(member, position.index);
    return { type: 'MsgAppResp', index: member.commit, isRejected: false };
  }
  // Committed entries agree everywhere, so the leader can always continue from there.
  if (isStale || !isShared) return { type: 'MsgAppResp', index: commit, isRejected: !isStale };
  for (const entry of body.entries) log.put(entry);
  const index = position.index + body.entries.length;
  offerCommit(member, Math.min(body.commit, index));
  return { type: 'MsgAppResp', index, isRejected: false };
}

/** Raises the commit index. An index beyond the log means that acknowledged entries were lost. */
function offerCommit(member: MemberState, index: number): void {
  const last = member.log.last.index;
  if (index <= last) member.commit = Math.max(member.commit, index);
  else {
    const text = `tocommit(${index}) is out of range [lastIndex(${last})]. Was the raft log corrupted, truncated, or lost?`;
    member.notices.push({ type: 'log', level: 'panic', text });
  }
}

/** Replaces the log with a snapshot, which is on disk at once. */
function install(member: MemberState, snapshot: Snapshot): void {
  const { index, term, configuration } = snapshot;
  member.log.reset(snapshot);
  Object.assign(member.durable, { applied: index, term: member.term, vote: member.vote });
  member.configuration = configuration;
  member.notices.push({ type: 'restore', snapshot });
  member.report(`[commit: ${index}] restored snapshot [index: ${index}, term: ${term}]`);
}
