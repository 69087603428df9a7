/** Traces a member's Raft status as a `RaftRecord`. */
import type { Process } from '../../host/index.ts';
import type { Database } from './database.ts';
import type { Membership } from './membership.ts';
import type { Raft } from './raft/member.ts';
import { parseEndpointUrl } from './urls.ts';

const peersOf = ({ members }: Membership, areLearners: boolean) =>
  members
    .filter(({ isLearner }) => isLearner === areLearners)
    .map(({ id, name, peerUrls }) => ({ id, name, ip: parseEndpointUrl(peerUrls[0] ?? '').host }));

/** Returns a function that traces the status if it has changed since the last call. */
export function raftStatusTracer(
  { site, machine }: Process,
  raft: Raft,
): (database: Database) => void {
  let before = { role: '', term: 0, leader: '', vote: '', last: raft.log.last, applied: 0 };
  let listed: Membership | undefined;
  let voters: readonly object[] = [];
  let learners = voters;
  return ({ clusterId, membership, store }) => {
    const { id, role, term, leader, vote, log, configuration } = raft;
    const { applied } = raft.durable;
    const isSameLog = log.last === before.last && applied === before.applied;
    const isSameTerm = term === before.term && leader === before.leader && vote === before.vote;
    if (isSameLog && isSameTerm && role === before.role) return;
    before = { role, term, leader, vote, last: log.last, applied };
    if (membership !== listed) {
      listed = membership;
      voters = peersOf(membership, false);
      learners = peersOf(membership, true);
    }
    site.trace({
      type: 'raft',
      machine: machine.name,
      cluster: clusterId,
      member: id,
      role: configuration.learners.includes(id) ? 'learner' : role,
      term,
      leader,
      vote,
      lastIndex: log.last.index,
      lastTerm: log.last.term,
      commitIndex: applied,
      commitTerm: log.termAt(applied),
      revision: store.revision,
      voters,
      learners,
    });
  };
}
