/** Narrates etcd's elections, quorum and membership changes. */
import type { Lease } from '../../../api/types.gen.ts';
import type { DaemonRecord, RaftRecord } from '../../../trace/records.ts';
import type { ActivityType, RaftView } from '../../views.ts';
import type { MachineFactsByName } from '../machine-view.ts';
import { leaseHolderOf } from '../raft-view.ts';
import { type ActivityDraft, draft, narratedMachine } from './draft.ts';

/** Returns the draft for a member's new Raft status. `machines` still has the old status. */
export function raftActivity(
  at: number,
  record: RaftRecord,
  machines: MachineFactsByName,
): ActivityDraft | undefined {
  const known = machines.get(record.machine)?.raft;
  const was = known?.cluster === record.cluster ? known : undefined;
  const machineAt = (ip = '') =>
    [...machines.values()].find(({ description }) => description.ip === ip);
  const draftFor = (did: ActivityType, otherIp?: string): ActivityDraft => {
    const { term, voters } = record;
    const up = voters.filter(({ ip }) => {
      const facts = machineAt(ip);
      return facts?.components.get('etcd')?.isRunning === true && !facts.isCableCut;
    });
    const other = machineAt(otherIp)?.description.name ?? otherIp ?? '';
    const facts = {
      term,
      other,
      voters: voters.length,
      quorum: Math.floor(voters.length / 2) + 1,
      reachable: machines.get(record.machine)?.isCableCut === true ? 1 : up.length,
    };
    const about = `${record.machine}/${term}/${other}`;
    return draft(at, 'etcd', did, { things: [narratedMachine(record.machine)], facts, about });
  };
  const ipOf = (id: string) => record.voters.find((peer) => peer.id === id)?.ip;
  if (record.role === 'leader') {
    if (was !== undefined && was.role !== 'leader') return draftFor('elected');
    const change = membershipChange(was, record);
    return change && draftFor(...change);
  }
  if (was === undefined) return undefined;
  if (record.role === 'pre-candidate')
    return was.role === record.role ? undefined : draftFor('pre-voting');
  if (record.role === 'candidate')
    return was.term === record.term ? undefined : draftFor('campaigning');
  const hasVoted = record.vote !== '' && (record.vote !== was.vote || record.term !== was.term);
  if (hasVoted) return draftFor('voted', ipOf(record.vote));
  if (was.role === 'leader' && record.term === was.term) return draftFor('stepped-down');
  // Following the member that it voted for needs no sentence.
  const hasNewLeader =
    record.leader !== '' && record.leader !== was.leader && record.leader !== record.vote;
  return hasNewLeader && record.role === 'follower'
    ? draftFor('following', ipOf(record.leader))
    : undefined;
}

function membershipChange(
  was: RaftView | undefined,
  record: RaftRecord,
): readonly [ActivityType, string] | undefined {
  type Peers = RaftRecord['voters'];
  const onlyIn = (peers: Peers, others: Peers) =>
    peers.find(({ id }) => !others.some((other) => other.id === id));
  const learner = onlyIn(record.learners, was?.learners ?? []);
  if (learner !== undefined) return ['learner-added', learner.ip];
  if (was === undefined) return undefined;
  const voter = onlyIn(record.voters, was.voters);
  if (voter !== undefined) return ['voter-added', voter.ip];
  const gone = onlyIn([...was.voters, ...was.learners], [...record.voters, ...record.learners]);
  return gone && ['member-removed', gone.ip];
}

/** Narrates that the scheduler or controller manager of another machine became the leader. */
export function leaseActivity(
  at: number,
  lease: Lease,
  previous: Lease,
  machines: MachineFactsByName,
): ActivityDraft | undefined {
  const holder = leaseHolderOf(lease, machines);
  if (holder?.raft === undefined || holder === leaseHolderOf(previous, machines)) return undefined;
  const things = [narratedMachine(holder.description.name)];
  return draft(at, lease.metadata.name, 'took-over', { things });
}

/** Narrates that a component exited on a machine whose etcd member cannot find a leader. */
export function leaderlessExitActivity(
  at: number,
  { machine, name, isRunning }: DaemonRecord,
): ActivityDraft | undefined {
  if (isRunning || !/^kube-(apiserver|scheduler|controller-manager)$/.test(name)) return undefined;
  return draft(at, name, 'stranded', { things: [narratedMachine(machine)], about: machine });
}
