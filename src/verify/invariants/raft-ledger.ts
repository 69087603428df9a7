/** What the members of etcd have said so far, to hold their next words against. */
import type { RaftRecord } from '../../trace/records.ts';

export class RaftLedger {
  /** The newest record of each machine. */
  readonly members = new Map<string, RaftRecord>();
  /** Who was the first to lead, by term. */
  readonly leaders = new Map<number, RaftRecord>();
  /** Who was the first to have committed so far, by index. */
  readonly commits = new Map<number, RaftRecord>();
  /** Of those, the one that is furthest. */
  furthest: RaftRecord | undefined;

  /** @returns what the same member said before. */
  take(record: RaftRecord): RaftRecord | undefined {
    const { machine, member, role, term, commitIndex } = record;
    const before = this.members.get(machine);
    this.members.set(machine, record);
    if (role === 'leader' && !this.leaders.has(term)) this.leaders.set(term, record);
    if (!this.commits.has(commitIndex)) this.commits.set(commitIndex, record);
    if (commitIndex > (this.furthest?.commitIndex ?? 0)) this.furthest = record;
    return before?.member === member ? before : undefined;
  }
}
