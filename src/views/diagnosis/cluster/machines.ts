/** Finds the machines that are off or cut off, or whose services do not run. */
import type { Node } from '../../../api/types.gen.ts';
import { minikubeSshCommand } from '../../../programs/minikube/machines.ts';
import { type MachineFacts, notReadyOf } from '../../observer/machine-view.ts';
import type { Diagnosis, RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination, linkTo } from '../examination.ts';
import { isMinikube, networkPlugins } from '../objects.ts';
import type { DownUnit, MachineHealth } from './health-reader.ts';

export interface ExaminedMachine {
  readonly facts: MachineFacts;
  readonly node: Node | undefined;
  readonly health: MachineHealth;
  /** Its chain is the Node, or the machine if it is no node. */
  readonly problem: Diagnosis | undefined;
}

/** The services of a node. The kubelet needs containerd, so that comes first. */
export const nodeUnits = ['containerd', 'kubelet'];

/** Returns the command line that runs a command on a machine. */
export const onMachine = (machine: string, command: string): string =>
  `${minikubeSshCommand(machine)?.concat(' --') ?? `ssh ${machine}`} sudo ${command}`;

/** Examines the control planes, and the other machines that show a sign of trouble. */
export async function examineMachines(
  examination: Examination,
): Promise<ReadonlyMap<string, ExaminedMachine>> {
  const { observer, world } = examination;
  const examined = new Map<string, ExaminedMachine>();
  if (isMinikubeWorking(examination)) return examined;
  for (const [name, facts] of observer.machines) {
    const node = observer.nodeOn(name);
    if (!needsExamining(facts, node) || isKubeadmRunning(name, examination)) continue;
    const health = (await world.queryMachine(name, { type: 'health' }))?.health;
    if (health === undefined || health.power === 'changing') continue;
    const machine = { facts, node, health, problem: undefined };
    const finding = hardwareProblem(machine) ?? softwareProblem(machine, examination);
    const chain = [node ? linkTo(node) : { kind: 'machine', name }];
    // The workers of a stopped minikube are no further problem.
    if (examined.get('minikube')?.problem?.cause.is === 'minikubeStopped' && !facts.isOn) continue;
    examined.set(name, { ...machine, problem: finding && { ...finding, chain } });
  }
  return examined;
}

/** Whether a command is starting or stopping minikube. */
const isMinikubeWorking = (examination: Examination): boolean =>
  isMinikube(examination) &&
  [...(examination.world.machines.get('laptop')?.processes.values() ?? [])].some(
    ({ program, args }) =>
      program.name === 'minikube' && args.some((word) => /^(start|stop|delete|add)$/.test(word)),
  );

function isKubeadmRunning(machine: string, { cluster }: Examination): boolean {
  const { kubeadm } = cluster.facts.get(machine) ?? {};
  return (
    kubeadm !== undefined &&
    kubeadm.outcome === undefined &&
    cluster.hardware.get(machine)?.isOn === true
  );
}

function needsExamining(
  { description, isCableCut, components }: MachineFacts,
  node: Node | undefined,
): boolean {
  // A control plane has no Node after etcd has lost its data.
  if (node === undefined)
    return (
      description.role === 'load-balancer' ||
      description.isStandalone === true ||
      components.get('etcd')?.isRunning === true
    );
  return (
    description.role === 'control-plane' ||
    isCableCut ||
    notReadyOf(node) !== undefined ||
    nodeUnits.some((unit) => !components.get(unit)?.isRunning)
  );
}

function hardwareProblem({ facts, health }: ExaminedMachine): RuleFinding | undefined {
  const { name, ip } = facts.description;
  const command = `ping -c 1 ${ip}`;
  if (health.power !== 'off')
    return facts.isCableCut ? { cause: { is: 'machineCableCut' }, command } : undefined;
  if (name === 'minikube') return { cause: { is: 'minikubeStopped' }, command: 'minikube status' };
  return { cause: { is: 'machinePoweredOff' }, command };
}

function softwareProblem(
  { facts, node, health }: ExaminedMachine,
  examination: Examination,
): RuleFinding | undefined {
  const { name } = facts.description;
  const { kubeadm } = examination.cluster.facts.get(name) ?? {};
  if (node && kubeadm?.command === 'reset' && health.downUnits.has('kubelet'))
    return { cause: { is: 'nodeWasReset' }, command: onMachine(name, 'ls /etc/kubernetes') };
  for (const unit of node ? nodeUnits : facts.components.keys()) {
    const down = health.downUnits.get(unit);
    if (down !== undefined) return unitProblem(name, unit, down, health);
  }
  if (
    !node ||
    health.hasPodNetwork ||
    notReadyOf(node)?.cause !== 'network' ||
    networkPlugins(examination).length > 0
  )
    return undefined;
  return { cause: { is: 'noNetworkPlugin' }, command: describeCommand(node) };
}

function unitProblem(
  machine: string,
  unit: string,
  { isEnabled, error, mayStart }: DownUnit,
  health: MachineHealth,
): RuleFinding | undefined {
  if (mayStart) return undefined;
  if (!error)
    return {
      cause: { is: 'unitStopped', unit, isEnabled },
      command: onMachine(machine, `systemctl status ${unit}`),
    };
  const command = onMachine(machine, `journalctl -u ${unit} -n 10`);
  if (!error.includes('running with swap on'))
    return { cause: { is: 'unitFails', unit, line: error }, command };
  return health.hasSwap
    ? { cause: { is: 'kubeletRefusesSwap', isInFstab: health.hasSwapAtBoot }, command }
    : undefined;
}
