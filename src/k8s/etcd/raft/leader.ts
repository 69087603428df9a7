/**
 * The leader: replicates its log and commits entries. Upstream: etcd-io/raft, raft.go (stepLeader).
 */
import type { BodyOf, Message, Proposal } from './messages.ts';
import {
  type Progress,
  type Raft,
  becomeRole,
  hasQuorum,
  quorumOf,
  logMessage,
  send,
} from './state.ts';

/**
 * Makes this member the leader and appends an empty entry for its term. Committing that entry also
 * commits the entries of earlier terms.
 */
export function becomeLeader(raft: Raft): void {
  becomeRole(raft, 'leader', raft.term, raft.id);
  raft.pendingConfIndex = raft.log.last.index;
  trackMembers(raft);
  appendEntry(raft, { data: undefined });
}

/** Keeps exactly one `Progress` for each other member. */
export function trackMembers(raft: Raft): void {
  const { configuration, progress, log } = raft;
  const members = [...configuration.voters, ...configuration.learners];
  for (const id of progress.keys()) if (!members.includes(id)) progress.delete(id);
  for (const id of members) {
    if (id === raft.id || progress.has(id)) continue;
    const next = log.last.index + 1;
    progress.set(id, {
      match: 0,
      next,
      isProbing: true,
      isPaused: false,
      isActive: true,
      round: 0,
    });
  }
}

/** Appends a proposal to the log and sends it to the followers. */
export function appendEntry(raft: Raft, { data, isConfChange = false }: Proposal): void {
  const { log, term, durable } = raft;
  const index = log.last.index + 1;
  if (isConfChange) {
    // Two concurrent changes could create two quorums with no member in common.
    if (raft.pendingConfIndex > durable.applied) {
      const where = `at index ${raft.pendingConfIndex} (applied to ${durable.applied})`;
      return logMessage(raft, `ignoring conf change: possible unapplied conf change ${where}`);
    }
    raft.pendingConfIndex = index;
  }
  log.put({ index, term, data, isConfChange });
  for (const [id, follower] of raft.progress) sendAppend(raft, id, follower);
}

function sendAppend(raft: Raft, to: string, follower: Progress): void {
  if (follower.isPaused) return;
  const { log, commit } = raft;
  const index = follower.next - 1;
  const term = log.termAt(index);
  follower.isProbing ||= term === undefined;
  follower.isPaused = follower.isProbing;
  if (term === undefined) {
    raft.notices.push({ type: 'snapshot-wanted', by: to });
    return;
  }
  send(raft, to, { type: 'MsgApp', after: { index, term }, entries: log.after(index), commit });
  if (!follower.isProbing) follower.next = log.last.index + 1;
}

/**
 * Responds to a `snapshot-wanted` notice.
 * @param data the state at the applied index.
 */
export function sendSnapshot(raft: Raft, to: string, data: unknown): void {
  const follower = raft.progress.get(to);
  if (follower === undefined) return;
  const { configuration, durable, log } = raft;
  const index = durable.applied;
  const snapshot = { index, term: log.termAt(index) as number, configuration, data };
  follower.next = index + 1;
  send(raft, to, { type: 'MsgSnap', snapshot });
}

/** Commits the entries that a quorum has on disk. Returns true if the commit index advanced. */
export function maybeCommit(raft: Raft): boolean {
  const { log, progress } = raft;
  const matches = raft.configuration.voters.map((id) => progress.get(id)?.match ?? log.stable);
  const index = matches.sort((a, b) => b - a)[quorumOf(matches.length) - 1] ?? 0;
  // An entry of an earlier term can be on a quorum and still be overwritten (Raft paper, figure 8).
  if (index <= raft.commit || log.termAt(index) !== raft.term) return false;
  raft.commit = index;
  raft.decided = index;
  for (const [id, follower] of progress) sendAppend(raft, id, follower);
  if (raft.reads.length > 0) confirmReads(raft);
  return true;
}

function bcastHeartbeat(raft: Raft): void {
  const { round, commit } = raft;
  for (const [id, { match }] of raft.progress) {
    send(raft, id, { type: 'MsgHeartbeat', commit: Math.min(match, commit), round });
  }
}

/** Sends heartbeats and, once per election timeout, steps down unless a quorum is active. */
export function tickHeartbeat(raft: Raft): void {
  if (raft.elapsed >= raft.electionTicks) {
    if (!hasQuorum(raft, ({ isActive }) => isActive)) {
      logMessage(raft, 'stepped down to follower since quorum is not active', 'warn');
      return becomeRole(raft, 'follower', raft.term);
    }
    raft.elapsed = 0;
    raft.transferee = '';
    for (const follower of raft.progress.values()) follower.isActive = false;
  }
  bcastHeartbeat(raft);
}

/** Starts a linearizable read: a round of heartbeats confirms that this member still leads. */
export function startReadIndex(raft: Raft, from: string, read: string): void {
  raft.round += 1;
  raft.reads.push({ from, read, round: raft.round });
  bcastHeartbeat(raft);
  confirmReads(raft);
}

function confirmReads(raft: Raft): void {
  const index = raft.commit;
  // A leader does not know the true commit index until it commits an entry of its own term.
  if (raft.log.termAt(index) !== raft.term) return;
  for (let first = raft.reads[0]; first !== undefined; first = raft.reads[0]) {
    const { from, read, round } = first;
    if (!hasQuorum(raft, (follower) => follower.round >= round)) return;
    raft.reads.shift();
    if (from === raft.id) raft.notices.push({ type: 'read', read, index });
    else send(raft, from, { type: 'MsgReadIndexResp', read, index });
  }
}

/** Transfers leadership to a voter as soon as that voter has the whole log. */
export function transferLeadership(raft: Raft, to: string): void {
  const follower = raft.progress.get(to);
  if (follower === undefined || !raft.configuration.voters.includes(to)) return;
  logMessage(raft, `[term ${raft.term}] starts to transfer leadership to ${to}`);
  raft.transferee = to;
  raft.elapsed = 0;
  if (follower.match < raft.log.last.index) return sendAppend(raft, to, follower);
  logMessage(raft, `sends MsgTimeoutNow to ${to} immediately as ${to} already has up-to-date log`);
  send(raft, to, { type: 'MsgTimeoutNow' });
}

/** Handles a message of the leader's own term. */
export function stepLeader(raft: Raft, { from, body }: Message): void {
  const follower = raft.progress.get(from);
  if (follower === undefined) return;
  switch (body.type) {
    case 'MsgProp':
      if (raft.transferee === '') appendEntry(raft, body.proposal);
      return;
    case 'MsgReadIndex':
      return startReadIndex(raft, from, body.read);
    case 'MsgAppResp':
      follower.isActive = true;
      return handleAppendResponse(raft, from, follower, body);
    case 'MsgHeartbeatResp':
      follower.isActive = true;
      follower.isPaused = false;
      follower.round = Math.max(follower.round, body.round);
      if (follower.match < raft.log.last.index) sendAppend(raft, from, follower);
      return confirmReads(raft);
    default:
  }
}

function handleAppendResponse(
  raft: Raft,
  from: string,
  follower: Progress,
  answer: BodyOf<'MsgAppResp'>,
): void {
  const { index, isRejected } = answer;
  if (isRejected) {
    const next = Math.max(index, follower.match) + 1;
    if (next >= follower.next) return;
    follower.next = next;
    follower.isProbing = true;
    follower.isPaused = false;
    return sendAppend(raft, from, follower);
  }
  const last = raft.log.last.index;
  if (index <= follower.match || index > last) return;
  const wasProbing = follower.isProbing;
  follower.match = index;
  follower.next = Math.max(follower.next, index + 1);
  follower.isProbing = false;
  follower.isPaused = false;
  if (!maybeCommit(raft) && wasProbing) sendAppend(raft, from, follower);
  if (from !== raft.transferee || index < last) return;
  logMessage(raft, `sent MsgTimeoutNow to ${from} after received MsgAppResp`);
  send(raft, from, { type: 'MsgTimeoutNow' });
}
