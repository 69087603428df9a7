/** Tracks the machine state that only some worlds have: setup progress, Raft and Docker's containers. */
import type { Lease } from '../../../api/types.gen.ts';
import type { TraceEntry } from '../../../kernel/index.ts';
import { type HistoryRecord, recordOf } from '../../../trace/records.ts';
import type { MachineFacts, MachineFactsByName } from '../machine-view.ts';
import { trackLease, RaftLogs } from '../raft-view.ts';
import { trackContainer } from '../standalone-containers.ts';
import { trackSetup } from './track-setup.ts';

const none: readonly MachineFacts[] = [];

export class ClusterSetupTracker {
  private readonly machines: MachineFactsByName;
  /** Setup and Raft are tracked only once the trace has such a record. */
  private isBuiltByHand = false;
  private logs: RaftLogs | undefined;

  constructor(machines: MachineFactsByName) {
    this.machines = machines;
  }

  /** Processes an entry. Returns the machines that it changed. */
  take(entry: TraceEntry): readonly MachineFacts[] {
    const { at } = entry;
    if (entry.record.type === 'standalone-container')
      return trackContainer(entry, this.machines.get(String(entry.record['machine'])));
    const record = recordOf(entry);
    if (record === undefined) return none;
    if (record.type === 'power' && !record.isOn)
      for (const run of this.machines.get(record.machine)?.containerRuns ?? []) run.endedAt ??= at;
    if (record.type === 'unit') {
      this.machines.get(record.machine)?.system.units.set(record.unit, { ...record, at });
    }
    this.isBuiltByHand ||= record.type === 'inventory' || record.type === 'kubeadm';
    if (record.type === 'raft') this.logs ??= new RaftLogs();
    const changed = this.logs && this.followRaft(record, this.logs);
    return changed ?? (this.isBuiltByHand ? trackSetup(at, record, this.machines) : none);
  }

  private followRaft(record: HistoryRecord, logs: RaftLogs): readonly MachineFacts[] | undefined {
    if (record.type === 'write' && record.object.kind === 'Lease') {
      return trackLease(record.object as Lease, this.machines);
    }
    const facts = 'machine' in record ? this.machines.get(record.machine) : undefined;
    if (facts === undefined) return undefined;
    if (record.type === 'raft') {
      facts.raft = logs.viewOf(record, facts.raft);
      return [facts];
    }
    // A member loses its role when its process exits.
    if (record.type === 'daemon' && record.name === 'etcd' && facts.raft !== undefined) {
      if (!record.isRunning) facts.raft = { ...facts.raft, role: 'follower', leader: '' };
    }
    return undefined;
  }
}
