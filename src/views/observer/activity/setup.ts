/** Narrates cluster setup: settings, packages, kubeadm's steps and the kubelet's certificate. */
import type { CertificateSigningRequest } from '../../../api/types.gen.ts';
import type { DaemonRecord } from '../../../trace/records.ts';
import type {
  InventoryRecord,
  KubeadmRecord,
  SetupRecord,
  UnitRecord,
} from '../../../trace/setup-records.ts';
import type { Activity, ActivityType } from '../../views.ts';
import type { MachineFacts, MachineFactsByName } from '../machine-view.ts';
import { lastLogLineOf, nodePackageOf, settingsOf } from '../setup/inventory-view.ts';
import { runAfter } from '../setup/kubeadm-run.ts';
import { csrMachineOf } from '../setup/track-setup.ts';
import { type ActivityDraft, type ObservedWrite, draft, narratedMachine } from './draft.ts';
import { waitOn } from './waits.ts';

/** A sentence about one machine, without its time. */
interface SetupChange {
  readonly by?: string;
  readonly did: ActivityType;
  readonly facts: Activity['facts'];
  readonly dueAt?: number | undefined;
}

/** Returns the draft for a setup record. `machine` is the state before the record. */
export function setupActivity(
  at: number,
  record: SetupRecord | DaemonRecord,
  machine: MachineFacts,
): ActivityDraft | undefined {
  const change = changeOf(at, record, machine);
  if (change === undefined) return undefined;
  const { by = '', did, facts, dueAt } = change;
  const about = [record.machine, ...Object.entries(facts)].join();
  const options = { things: [narratedMachine(record.machine)], facts, about };
  if (dueAt === undefined) return draft(at, by, did, options);
  const isShown = (): boolean =>
    [machine.kubeadm?.wait, ...machine.system.downloads.values()].some(
      (each) => each?.until === dueAt,
    );
  return draft(at, by, did, { ...options, wait: waitOn(record.machine, dueAt, isShown) });
}

function changeOf(
  at: number,
  record: SetupRecord | DaemonRecord,
  machine: MachineFacts,
): SetupChange | undefined {
  switch (record.type) {
    case 'inventory':
      return machine.system.inventory && inventoryChange(machine.system.inventory, record);
    case 'download': {
      const name = nodePackageOf(record.name);
      return name && { did: 'downloading', facts: { name }, dueAt: record.dueAt };
    }
    case 'unit':
      return unitChange(record, machine);
    case 'kubeadm':
      return kubeadmChange(at, record, machine);
    case 'daemon': {
      const { name, isRunning } = record;
      const isStatic = /^(etcd|kube-(apiserver|scheduler|controller-manager))$/.test(name);
      if (!isStatic || !isRunning || machine.components.has(name)) return undefined;
      if (machine.kubeadm?.isSettled !== false) return undefined;
      return { by: `system:node:${record.machine}`, did: 'static-started', facts: { name } };
    }
  }
}

function inventoryChange(was: InventoryRecord, record: InventoryRecord): SetupChange | undefined {
  const onlyIn = (one: InventoryRecord, other: InventoryRecord, field: 'version' | 'isHeld') =>
    one.packages
      .filter((each) => nodePackageOf(each.name) !== undefined && each[field])
      .filter(
        (each) => other.packages.find(({ name }) => name === each.name)?.[field] !== each[field],
      )
      .map(({ name }) => name)
      .join(' ');
  for (const [did, names] of [
    ['installed', onlyIn(record, was, 'version')],
    ['uninstalled', onlyIn(was, record, 'version')],
    ['held', onlyIn(record, was, 'isHeld')],
  ] as const) {
    if (names !== '') return { did, facts: { names } };
  }
  const before = settingsOf(was);
  const changed = settingsOf(record).filter(({ isOn }, i) => isOn !== before[i]?.isOn);
  if (changed.length > 0) {
    const facts = Object.fromEntries(changed.map(({ name, isOn }) => [name, Number(isOn)]));
    return { did: 'configured', facts };
  }
  return was.hostname === record.hostname
    ? undefined
    : { did: 'renamed', facts: { name: record.hostname } };
}

function unitChange(
  record: UnitRecord,
  { system, kubeadm }: MachineFacts,
): SetupChange | undefined {
  const { unit, state } = record;
  if (unit === 'firewalld' && /^(in)?active$/.test(state)) {
    return { did: 'configured', facts: { firewalld: Number(state === 'active') } };
  }
  const problem = lastLogLineOf(record);
  // Narrate a crash loop once per error message. A killed process logs none.
  if (!/\b(failed|error)\b/.test(problem) || problem === system.lastLogLines.get(unit))
    return undefined;
  return { did: 'crash-looping', facts: { unit, problem }, dueAt: kubeadm?.wait?.until };
}

function kubeadmChange(
  at: number,
  record: KubeadmRecord,
  machine: MachineFacts,
): SetupChange | undefined {
  const { command } = record;
  const before = machine.kubeadm;
  const run = runAfter(before, at, record);
  if (run === undefined || run === before) return undefined;
  const by = 'kubeadm';
  const step = run.current;
  switch (record.event) {
    case 'begin': {
      const isNew = before?.state !== 'running' || before.current !== step;
      // wait-control-plane is narrated by its waits; upload-certs does nothing unless requested.
      if (!isNew || /^(wait-control-plane|upload-certs)$/.test(step)) return undefined;
      return { by, did: 'phase', facts: { command, step } };
    }
    case 'object':
      return step === 'upload-certs' ? { by, did: 'phase', facts: { command, step } } : undefined;
    case 'wait':
      // Each image has a sentence of its own.
      if (record.for === 'images') return undefined;
      return { by, did: 'awaiting', facts: { awaited: record.for }, dueAt: record.dueAt };
    case 'trust':
      return {
        by,
        did: 'trusted',
        facts: { server: record.server, isPinned: Number(record.isPinned) },
      };
    case 'end': {
      if (run.state === 'done') {
        return run.isPartial ? undefined : { by, did: 'kubeadm-done', facts: { command } };
      }
      return { by, did: 'kubeadm-failed', facts: { command, step, problem: run.problem ?? '' } };
    }
    default:
      return undefined;
  }
}

/** Narrates a joining kubelet's CertificateSigningRequest. Returns undefined for other requests. */
export function csrActivity(
  write: ObservedWrite,
  machines: MachineFactsByName,
): ActivityDraft | undefined {
  const { at, user, previous } = write;
  const request = write.object as CertificateSigningRequest;
  const name = csrMachineOf(request, machines)?.description.name;
  if (name === undefined) return undefined;
  const options = {
    things: [narratedMachine(name)],
    facts: { name: request.metadata.name },
    about: name,
  };
  if (previous === undefined) return draft(at, `system:node:${name}`, 'csr-made', options);
  const { certificate, conditions = [] } = request.status ?? {};
  if (certificate !== undefined) return draft(at, user, 'csr-signed', options);
  const isApproved = conditions.some(({ type }) => type === 'Approved');
  return isApproved ? draft(at, user, 'csr-approved', options) : undefined;
}
