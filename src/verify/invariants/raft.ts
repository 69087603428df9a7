/**
 * Raft's guarantees (Ongaro and Ousterhout, 2014, figure 3), and their effect on several control
 * planes. They do not account for a restore from a snapshot, which starts a new log.
 */
import type { Endpoints } from '../../api/types.gen.ts';
import type { RaftRecord } from '../../trace/records.ts';
import type { LivenessInvariant, SafetyInvariant } from './invariant.ts';
import type { RaftLedger } from './raft-ledger.ts';

/**
 * @param wrong returns a message if a member's newest record violates the invariant, or else false.
 */
const raftInvariant = (
  name: string,
  wrong: (now: RaftRecord, ledger: RaftLedger, before: RaftRecord) => string | false,
): SafetyInvariant => ({
  holds: 'always',
  name,
  check(view, change) {
    if (change.type !== 'raft') return [];
    const what = wrong(change.record, view.raft, change.before ?? change.record);
    return what === false ? [] : [`${change.record.machine} ${what}`];
  },
});

export const oneLeader = raftInvariant('each term has at most one leader', (now, { leaders }) => {
  const first = leaders.get(now.term) ?? now;
  const isRival = now.role === 'leader' && first.member !== now.member;
  return isRival && `and ${first.machine} are both leaders in term ${now.term}`;
});

export const leadersComplete = raftInvariant(
  'the leader has all committed entries',
  (now, ledger) => {
    const { term, commitIndex } = ledger.furthest ?? now;
    // The leader's last entry may be the empty one that starts its term.
    const lacks = now.role === 'leader' && now.term > term && now.lastIndex <= commitIndex;
    return lacks && `is the leader but lacks entry ${commitIndex}`;
  },
);

export const commitsAgree = raftInvariant('members commit the same entries', (now, { commits }) => {
  const first = commits.get(now.commitIndex) ?? now;
  const differs = first.commitTerm !== now.commitTerm || first.revision !== now.revision;
  return differs && `differs from ${first.machine} at entry ${now.commitIndex}`;
});

export const commitsStay = raftInvariant(
  'committed entries are never lost',
  (now, _, { commitIndex }) => now.commitIndex < commitIndex && `has lost entry ${commitIndex}`,
);

export const leaderFound: LivenessInvariant = {
  holds: 'settles',
  name: 'all etcd members follow the same leader',
  withinMs: 15_000,
  check({ raft: { members, furthest } }) {
    return [...members.values()]
      .filter(({ leader, term }) => leader === '' || term !== furthest?.term)
      .map(({ machine }) => `${machine} does not follow the current leader`);
  },
};

export const serversListed: LivenessInvariant = {
  holds: 'settles',
  name: 'the kubernetes Service lists all API servers',
  withinMs: 45_000,
  check(view) {
    const [subset] = view.find<Endpoints>('Endpoints', 'kubernetes', 'default')?.subsets ?? [];
    const listed = new Set<string | undefined>(subset?.addresses?.map(({ ip }) => ip));
    return [...view.raft.members.keys()]
      .filter((name) => !listed.has(view.machines.get(name)?.description.ip))
      .map((name) => `the API server on ${name} is missing`);
  },
};
