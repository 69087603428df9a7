/** Builds the views of etcd members: the Raft status of each, and the end of its log. */
import type { Lease } from '../../api/types.gen.ts';
import type { RaftRecord } from '../../trace/records.ts';
import type { RaftView } from '../views.ts';
import type { MachineFacts, MachineFactsByName } from './machine-view.ts';

/** The number of entries shown from the end of a log. */
const maxEntries = 16;

/** The index of a term's first entry, and the term of the entry before it (0 if unknown). */
interface TermStart {
  readonly index: number;
  readonly before: number;
}

/**
 * Reconstructs logs from records, which name only a log's last entry. That is enough: logs with the
 * same last entry are identical (Raft's Log Matching), and a term's first entry appears on its
 * leader first.
 */
export class RaftLogs {
  /** By cluster and term. */
  private readonly starts = new Map<string, TermStart>();

  /** Returns a member's view after a record. */
  viewOf(record: RaftRecord, previous: RaftView | undefined): RaftView {
    const { type: _type, machine: _machine, ...status } = record;
    const { cluster, lastIndex, lastTerm } = record;
    // Terms start again from the beginning after a restore.
    if ((this.starts.get(`${cluster}/${lastTerm}`)?.index ?? Infinity) > lastIndex) {
      const isNext =
        previous?.cluster === cluster &&
        previous.lastIndex < lastIndex &&
        previous.lastTerm < lastTerm;
      const start = isNext
        ? { index: previous.lastIndex + 1, before: previous.lastTerm }
        : { index: lastIndex, before: 0 };
      this.starts.set(`${cluster}/${lastTerm}`, start);
    }
    const isSame = previous?.lastIndex === lastIndex && previous.lastTerm === lastTerm;
    const log = isSame ? previous.log : this.logOf(record);
    return { ...status, log, leases: previous?.leases ?? [] };
  }

  private logOf({ cluster, lastIndex, lastTerm }: RaftRecord): number[] {
    const log: number[] = [];
    for (let term = lastTerm; term > 0 && log.length < maxEntries;) {
      const { index, before } = this.starts.get(`${cluster}/${term}`) as TermStart;
      while (lastIndex - log.length >= index && log.length < maxEntries) log.unshift(term);
      term = before;
    }
    return log;
  }
}

/** Returns the machine that holds a leader election Lease. Its identity is `HOSTNAME_uuid`. */
export function leaseHolderOf(
  { metadata, spec }: Lease,
  machines: MachineFactsByName,
): MachineFacts | undefined {
  if (!/^kube-(scheduler|controller-manager)$/.test(metadata.name)) return undefined;
  const [host] = (spec?.holderIdentity ?? '').split('_');
  return [...machines.values()].find(
    ({ description, system }) => (system.inventory?.hostname ?? description.name) === host,
  );
}

/** Records which machine holds a Lease. Returns the machines whose state changed. */
export function trackLease(lease: Lease, machines: MachineFactsByName): readonly MachineFacts[] {
  const { name } = lease.metadata;
  const holder = leaseHolderOf(lease, machines);
  const changed: MachineFacts[] = [];
  for (const facts of machines.values()) {
    const { raft } = facts;
    if (raft === undefined || raft.leases.includes(name) === (facts === holder)) continue;
    const others = raft.leases.filter((each) => each !== name);
    facts.raft = { ...raft, leases: facts === holder ? [...others, name] : others };
    changed.push(facts);
  }
  return changed;
}
