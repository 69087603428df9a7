/** The Raft statuses that etcd's members have reported so far, to check new ones against. */
import type { RaftRecord } from '../../trace/records.ts';

export class RaftLedger {
  /** The newest record of each machine. */
  readonly members = new Map<string, RaftRecord>();
  /** The first leader's record of each term. */
  readonly leaders = new Map<number, RaftRecord>();
  /** The first record with each commit index. */
  readonly commits = new Map<number, RaftRecord>();
  /** The record with the highest commit index. */
  furthest: RaftRecord | undefined;

  /** Adds a record. Returns the same member's previous one. */
  add(record: RaftRecord): RaftRecord | undefined {
    const { machine, member, role, term, commitIndex } = record;
    const before = this.members.get(machine);
    this.members.set(machine, record);
    if (role === 'leader' && !this.leaders.has(term)) this.leaders.set(term, record);
    if (!this.commits.has(commitIndex)) this.commits.set(commitIndex, record);
    if (commitIndex > (this.furthest?.commitIndex ?? 0)) this.furthest = record;
    return before?.member === member ? before : undefined;
  }
}
