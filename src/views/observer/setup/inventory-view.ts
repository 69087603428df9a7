/** Compares a machine's inventory with the requirements for a node. */
import type { InventoryRecord, UnitRecord } from '../../../trace/setup-records.ts';
import type { InventoryView, PackageView, SettingView, Wait } from '../../views.ts';

/** The observed state of a machine's operating system. */
export interface SystemFacts {
  inventory?: InventoryRecord;
  /** The systemd units by name, each with the time of its last change. */
  readonly units: Map<string, UnitRecord & { readonly at: number }>;
  /** The downloads of the running install command, by package. */
  readonly downloads: Map<string, Wait>;
  /** The last log line of each unit that exited, by name. */
  readonly lastLogLines: Map<string, string>;
}

/** Returns the node package with this name, if any. Docker's containerd is `containerd.io`. */
export const nodePackageOf = (name: string): PackageView['name'] | undefined =>
  /^(containerd|kubelet|kubeadm|kubectl)(\.io)?$/.exec(name)?.[1] as PackageView['name'];

/** Returns the kernel settings that matter to a node. */
export function settingsOf(inventory: InventoryRecord): SettingView[] {
  const { hasSwap, isForwarding, modules, selinux } = inventory;
  const hasFilter = modules.includes('br_netfilter');
  const settings: SettingView[] = [
    { name: 'swap', isOn: hasSwap, isFit: !hasSwap },
    { name: 'ip_forward', isOn: isForwarding, isFit: isForwarding },
    { name: 'br_netfilter', isOn: hasFilter, isFit: hasFilter },
  ];
  const isOn = selinux === 'enforcing';
  return selinux === undefined ? settings : [...settings, { name: 'SELinux', isOn, isFit: !isOn }];
}

/** Returns the view of a machine that is being set up. */
export function inventoryView(inventory: InventoryRecord, facts: SystemFacts): InventoryView {
  const settings = settingsOf(inventory);
  const firewall = facts.units.get('firewalld')?.state;
  if (firewall !== undefined) {
    settings.push({ name: 'firewalld', isOn: firewall === 'active', isFit: firewall !== 'active' });
  }
  const names = ['containerd', 'kubelet', 'kubeadm', 'kubectl'] as const;
  const packages = names.map((name) => packageView(name, inventory, facts));
  return { system: inventory.system, hostname: inventory.hostname, settings, packages };
}

function packageView(
  name: PackageView['name'],
  { packages, hasCri }: InventoryRecord,
  { units, downloads, lastLogLines }: SystemFacts,
): PackageView {
  const installed = packages.find((each) => nodePackageOf(each.name) === name);
  const known = { name, version: installed?.version ?? '', isHeld: installed?.isHeld ?? false };
  const wait = downloads.get(name);
  if (wait !== undefined) return { ...known, state: 'fetching', wait };
  if (installed === undefined) return { ...known, state: 'absent' };
  if (name === 'kubeadm' || name === 'kubectl') return { ...known, state: 'installed' };
  const unit = units.get(name);
  if (unit?.dueAt !== undefined) {
    const problem = lastLogLines.get(name) ?? '';
    return { ...known, state: 'restarting', wait: { since: unit.at, until: unit.dueAt }, problem };
  }
  if (unit?.state !== 'active') return { ...known, state: 'stopped' };
  return { ...known, state: name === 'containerd' && !hasCri ? 'no-cri' : 'running' };
}

/** Returns a unit's last log line without the klog header, which differs every time. */
export const lastLogLineOf = ({ lastLine }: UnitRecord): string =>
  (lastLine?.text ?? '').replace(/^.*? err="(.*)"$/, '$1').replace(/^time="[^"]*" /, '');
