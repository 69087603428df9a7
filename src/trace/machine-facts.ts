/**
 * The state of a machine's software, which the API does not know, as a fold over its trace records.
 */
import type { HistoryRecord, RaftRecord } from './records.ts';
import type { InventoryRecord, KubeadmRecord } from './setup-records.ts';

/** Facts that were never traced are absent. */
export interface MachineFacts {
  /** The number of boots, according to its inventories. */
  readonly boots?: number;
  /** Whether it has traced an inventory since it was last switched off. */
  readonly isUp?: boolean;
  readonly inventory?: InventoryRecord;
  /** The inventory right after the last boot. */
  readonly atBoot?: InventoryRecord;
  /** The state of each of systemd's units. */
  readonly units?: Readonly<Record<string, string>>;
  /** The running daemons, in containers or not, by pid. */
  readonly daemons?: Readonly<Record<number, string>>;
  readonly kubeadm?: KubeadmFacts;
  /** The Raft status of its etcd member, while that runs. */
  readonly raft?: Pick<RaftRecord, 'role' | 'term'> | undefined;
}

/** The latest `init`, `join`, `reset` or `upgrade`. */
export interface KubeadmFacts {
  readonly command?: string;
  /** Absent while it runs. */
  readonly outcome?: string;
  readonly problem?: string;
  readonly waitsFor?: string;
  /** The phases completed since the last reset, by any run. */
  readonly done?: readonly string[];
  /** Whether `join` trusted the cluster's CA without a hash or a discovery file. */
  readonly isUnverified?: boolean;
}

/** Applies a record. Returns the same object if nothing changes. */
export function factsAfter(facts: MachineFacts, record: HistoryRecord): MachineFacts {
  switch (record.type) {
    case 'power':
      if (record.isErased) return {};
      return record.isOn ? facts : { ...facts, units: {}, isUp: false };
    case 'inventory':
      if (facts.isUp === true) return { ...facts, inventory: record };
      return {
        ...facts,
        inventory: record,
        atBoot: record,
        isUp: true,
        boots: (facts.boots ?? 0) + 1,
      };
    case 'unit':
      return { ...facts, units: { ...facts.units, [record.unit]: record.state } };
    case 'daemon': {
      const { pid, name, isRunning } = record;
      const { [pid]: _, ...others } = facts.daemons ?? {};
      if (isRunning) return { ...facts, daemons: { ...others, [pid]: name } };
      return { ...facts, daemons: others, ...(name === 'etcd' && { raft: undefined }) };
    }
    case 'kubeadm':
      return afterKubeadm(facts, record);
    case 'raft':
      return afterRaft(facts, record);
    default:
      return facts;
  }
}

function afterRaft(facts: MachineFacts, { role, term }: RaftRecord): MachineFacts {
  const { raft } = facts;
  return raft?.role === role && raft.term === term ? facts : { ...facts, raft: { role, term } };
}

function afterKubeadm(facts: MachineFacts, record: KubeadmRecord): MachineFacts {
  const { command } = record;
  if (!/^(init|join|reset|upgrade)/.test(command)) return facts;
  const { done = [], isUnverified = false } = facts.kubeadm ?? {};
  const run = (more: KubeadmFacts) => ({
    ...facts,
    kubeadm: { command, done, isUnverified, ...more },
  });
  switch (record.event) {
    case 'done':
      return run(command === 'reset' ? {} : { done: [...new Set([...done, record.phase])] });
    case 'trust':
      // A later discovery does not replace the CA that the kubelet already has.
      return run({
        isUnverified: !record.isPinned || (isUnverified && done.includes('kubelet-start')),
      });
    case 'wait':
      return run({ waitsFor: record.for });
    case 'end': {
      const { outcome, problem = '' } = record;
      const isUndone = command === 'reset' && outcome === 'done';
      return run({ outcome, problem, ...(isUndone && { done: [], isUnverified: false }) });
    }
    default:
      return run({});
  }
}
