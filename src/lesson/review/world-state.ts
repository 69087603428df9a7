/** A copy of what a review compares: the objects, and each machine's configuration and services. */
import type { Files, Machine } from '../../host/index.ts';
import { saveTable } from '../../host/net/iptables-save.ts';
import { stackOf } from '../../host/net/stack.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { World } from '../../world/index.ts';
import type { SideEffect } from './review.ts';

export interface MachineSetup {
  readonly isReachable: boolean;
  readonly activeUnits: readonly string[];
  readonly enabledUnits: readonly string[];
  /** The configuration by path. The firewall's rules are under `iptables`. */
  readonly files: ReadonlyMap<string, string>;
}

export interface WorldState {
  readonly cluster: ClusterState;
  readonly machines: ReadonlyMap<string, MachineSetup>;
}

export interface ComparedStates {
  readonly start: WorldState;
  readonly end: WorldState;
  readonly healthy: WorldState;
}

const configurationPaths = [
  '/etc',
  '/usr/lib/systemd/system',
  '/var/lib/kubelet/config.yaml',
  '/var/lib/kubelet/kubeadm-flags.env',
  '/proc/swaps',
  '/sys/kernel/security/apparmor/profiles',
  '/proc/sys/net/ipv4/ip_forward',
  '/proc/sys/net/bridge/bridge-nf-call-iptables',
];
/** kubeadm's backups have the time in their names. */
const backups = '/etc/kubernetes/tmp';
const enabledFolder = '/etc/systemd/system/multi-user.target.wants';

export function captureWorld(world: World, cluster: ClusterState): WorldState {
  const machines = [...world.machines].map(
    ([name, each]) => [name, setupOf(each, cluster)] as const,
  );
  return { cluster: cluster.copyOf(/./), machines: new Map(machines) };
}

function setupOf(machine: Machine, cluster: ClusterState): MachineSetup {
  const { name, isOn } = machine;
  const files = new Map(configurationPaths.flatMap((path) => filesBelow(machine.files, path)));
  if (isOn) files.set('iptables', ownFirewallRules(machine));
  const { units = {} } = cluster.facts.get(name) ?? {};
  return {
    isReachable: isOn && cluster.hardware.get(name)?.isCableCut !== true,
    activeUnits: Object.keys(units).filter((unit) => units[unit] === 'active'),
    enabledUnits: machine.files.list(enabledFolder) ?? [],
    files,
  };
}

function filesBelow(files: Files, path: string): [string, string][] {
  if (path === backups || path === enabledFolder) return [];
  const entry = files.entry(path);
  if (entry?.type === 'file') return [[path, entry.text]];
  if (entry?.type !== 'directory') return [];
  return (files.list(path) ?? []).flatMap((name) => filesBelow(files, `${path}/${name}`));
}

/** Returns the rules that no component of the cluster maintains. */
function ownFirewallRules(machine: Machine): string {
  const { tables } = stackOf({ machine }).filter;
  return (['filter', 'nat'] as const)
    .flatMap((table) => saveTable(tables, table).split('\n'))
    .filter((line) => /^-A| DROP /.test(line) && !/KUBE-|KNP-|FLANNEL|CNI-|DOCKER|cali/i.test(line))
    .join('\n');
}

/** Returns the running machines whose configuration differs from that in an earlier state, except the laptop. */
export function changedMachines(world: World, before: WorldState, after: WorldState): string[] {
  const textOf = (setup: MachineSetup | undefined): string =>
    JSON.stringify([setup?.activeUnits.toSorted(), setup?.enabledUnits, [...(setup?.files ?? [])]]);
  return [...after.machines].flatMap(([name, setup]) => {
    const isLaptop = world.machines.get(name)?.description.role === 'workstation';
    const isChanged = textOf(setup) !== textOf(before.machines.get(name));
    return isChanged && setup.isReachable && !isLaptop ? name : [];
  });
}

/** Returns the ways in which the machines are worse than in another state. */
export function machineEffects(before: WorldState, after: WorldState): SideEffect[] {
  return [...before.machines].flatMap(([subject, earlier]): SideEffect[] => {
    const now = after.machines.get(subject) ?? earlier;
    if (earlier.isReachable && !now.isReachable)
      return [{ rule: 'unreachable', subject, detail: '' }];
    const lost = (rule: SideEffect['rule'], list: 'activeUnits' | 'enabledUnits'): SideEffect[] =>
      earlier[list].flatMap((detail) =>
        now[list].includes(detail) ? [] : { rule, subject, detail },
      );
    return [...lost('stopped', 'activeUnits'), ...lost('disabled', 'enabledUnits')];
  });
}
