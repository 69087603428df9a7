/** Tracks machine setup: the operating system, kubeadm, and the kubelet's part in `join`. */
import type { CertificateSigningRequest, Node } from '../../../api/types.gen.ts';
import { csrSubjectOf } from '../../../k8s/controllers/certificates/request.ts';
import type { HistoryRecord, WriteRecord } from '../../../trace/records.ts';
import { isResetDone } from '../../../trace/setup-records.ts';
import {
  type MachineFacts,
  type MachineFactsByName,
  machineOfNode,
  notReadyOf,
} from '../machine-view.ts';
import { lastLogLineOf, nodePackageOf } from './inventory-view.ts';
import { startStep, finishStep, addOutput, runAfter, stepStateOf } from './kubeadm-run.ts';

/** Applies a record to the machines' state. Returns the machines that changed. */
export function trackSetup(
  at: number,
  record: HistoryRecord,
  machines: MachineFactsByName,
): readonly MachineFacts[] {
  if (record.type === 'write') return followWrite(record, machines);
  if (record.type === 'prompt') {
    // After a command that succeeded, a download that goes on belongs to another terminal.
    const hasSucceeded = record.last.status === 0 && !record.isClosed;
    return record.isAtPrompt ? forgetDownloads(machines, hasSucceeded ? at : Infinity) : [];
  }
  const facts = 'machine' in record ? machines.get(record.machine) : undefined;
  if (facts === undefined) return [];
  const { system, kubeadm } = facts;
  switch (record.type) {
    case 'inventory':
      system.inventory = record;
      for (const { name } of record.packages) system.downloads.delete(nodePackageOf(name) ?? name);
      break;
    case 'download': {
      const name = nodePackageOf(record.name) ?? record.name;
      system.downloads.set(name, { since: at, until: record.dueAt });
      break;
    }
    case 'unit':
      if (record.dueAt !== undefined) system.lastLogLines.set(record.unit, lastLogLineOf(record));
      else if (record.state === 'inactive') system.lastLogLines.delete(record.unit);
      break;
    case 'kubeadm':
      facts.kubeadm = runAfter(kubeadm, at, record);
      if (isResetDone(record)) {
        facts.raft = undefined;
        for (const { name, isRunning } of facts.components.values()) {
          if (!isRunning) facts.components.delete(name);
        }
      }
      break;
    case 'power':
      if (record.isOn && !record.isErased) return [];
      system.downloads.clear();
      if (kubeadm?.wait) facts.kubeadm = { ...kubeadm, awaited: undefined, wait: undefined };
      if (!record.isErased) break;
      facts.kubeadm = undefined;
      facts.raft = undefined;
      break;
    case 'pull':
      if (kubeadm?.awaited !== 'images' || record.state !== 'done') return [];
      facts.kubeadm = addOutput(kubeadm, 'images', record.image);
      break;
    default:
      return [];
  }
  return [facts];
}

/** Clears the downloads that an interrupted installation left behind. */
function forgetDownloads(machines: MachineFactsByName, dueBy: number): readonly MachineFacts[] {
  const busy = [...machines.values()].filter(
    ({ system: { downloads } }) =>
      downloads.size > 0 && [...downloads.values()].every(({ until }) => until <= dueBy),
  );
  for (const { system } of busy) system.downloads.clear();
  return busy;
}

/** Returns the joining machine whose kubelet made this CertificateSigningRequest. */
export function csrMachineOf(
  request: CertificateSigningRequest,
  machines: MachineFactsByName,
): MachineFacts | undefined {
  if (request.spec.username?.startsWith('system:bootstrap:') !== true) return undefined;
  const subject = csrSubjectOf(request)?.commonName;
  const joining = [...machines.values()].filter(
    ({ kubeadm }) => kubeadm?.command === 'join' && kubeadm.state === 'running',
  );
  // With --node-name the name is arbitrary, so the machine is unknown if several join at once.
  return joining.find(
    ({ description, system }) =>
      joining.length === 1 ||
      subject === `system:node:${system.inventory?.hostname ?? description.name}`,
  );
}

function followWrite(
  { object, user }: WriteRecord,
  machines: MachineFactsByName,
): readonly MachineFacts[] {
  const { kind, metadata } = object;
  if (kind === 'CertificateSigningRequest') {
    const request = object as CertificateSigningRequest;
    const facts = csrMachineOf(request, machines);
    if (facts?.kubeadm === undefined) return [];
    const asking = startStep(facts.kubeadm, 'tls-bootstrap');
    const run = addOutput(asking, 'objects', `${kind}/${metadata.name}`, 'tls-bootstrap');
    facts.kubeadm = request.status?.certificate === undefined ? run : startStep(run, 'register');
    return [facts];
  }
  const facts = kind === 'Node' ? machineOfNode(object as Node, machines) : undefined;
  const run = facts?.kubeadm;
  if (facts === undefined || run === undefined) return [];
  if (stepStateOf(run, 'register') === 'running' && user.startsWith('system:node:')) {
    facts.kubeadm = finishStep(
      addOutput(run, 'objects', `Node/${metadata.name}`, 'register'),
      'register',
    );
  } else if (run.state !== 'running' && notReadyOf(object as Node) === undefined) {
    facts.kubeadm = { ...run, isSettled: true };
  }
  return [facts];
}
