/** Handles the leader's messages on a follower. Upstream: etcd-io/raft, raft.go (stepFollower). */
import type { BodyOf, Snapshot } from './messages.ts';
import { type Raft, becomeRole, logMessage, send } from './state.ts';

/** Handles a message that only the leader of the current term can have sent. */
export function stepFollower(
  raft: Raft,
  from: string,
  body: BodyOf<'MsgApp' | 'MsgHeartbeat' | 'MsgSnap'>,
): void {
  if (raft.role !== 'follower') becomeRole(raft, 'follower', raft.term);
  raft.leader = from;
  raft.elapsed = 0;
  if (body.type === 'MsgApp') return handleAppendEntries(raft, body);
  if (body.type === 'MsgSnap') return handleSnapshot(raft, body.snapshot);
  commitTo(raft, body.commit);
  send(raft, from, { type: 'MsgHeartbeatResp', round: body.round });
}

function handleAppendEntries(raft: Raft, { after, entries, commit }: BodyOf<'MsgApp'>): void {
  const { log } = raft;
  if (after.index < raft.commit) return acknowledge(raft, raft.commit);
  if (!log.matchTerm(after)) {
    // Committed entries match on all members, so the leader need not probe further back.
    return send(raft, raft.leader, { type: 'MsgAppResp', index: raft.commit, isRejected: true });
  }
  for (const entry of entries) log.put(entry);
  const matched = after.index + entries.length;
  commitTo(raft, Math.min(commit, matched));
  acknowledge(raft, matched);
}

function handleSnapshot(raft: Raft, snapshot: Snapshot): void {
  const { index, term } = snapshot;
  const { durable, log } = raft;
  if (index > raft.commit && !log.matchTerm(snapshot)) {
    // A snapshot file is synced when it is received, so it needs no further write.
    log.reset(snapshot);
    durable.applied = index;
    durable.term = raft.term;
    durable.vote = raft.vote;
    raft.configuration = snapshot.configuration;
    raft.notices.push({ type: 'restore', snapshot });
    logMessage(raft, `[commit: ${index}] restored snapshot [index: ${index}, term: ${term}]`);
  }
  commitTo(raft, index);
  acknowledge(raft, raft.commit);
}

function acknowledge(raft: Raft, index: number): void {
  send(raft, raft.leader, { type: 'MsgAppResp', index, isRejected: false });
}

/** Advances the commit index. Panics if the member has lost entries that it had acknowledged. */
function commitTo(raft: Raft, index: number): void {
  const last = raft.log.last.index;
  if (index <= last) raft.commit = Math.max(raft.commit, index);
  else {
    const text =
      `tocommit(${index}) is out of range [lastIndex(${last})]. ` +
      'Was the raft log corrupted, truncated, or lost?';
    raft.notices.push({ type: 'log', level: 'panic', text });
  }
}
