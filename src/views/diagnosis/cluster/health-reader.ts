/** Reads the state of a machine's services and static Pods, in the machine's thread. */
import type { Machine } from '../../../host/index.ts';
import { swapsInFstab, swapsOf } from '../../../host/kernel-facts/index.ts';
import { stackOf } from '../../../host/net/index.ts';
import { runtimeOf } from '../../../host/runtime/index.ts';
import { type Service, systemdOf } from '../../../host/systemd/index.ts';
import { errorLine, haveFilesChanged } from '../error-line.ts';
import type { ClusterCauses } from './causes.ts';
import { readManifests, type StaticManifests } from './manifest-reader.ts';

/** A systemd service that does not run. */
export interface DownUnit {
  readonly isEnabled: boolean;
  /** Why it exited. Absent if it was stopped. */
  readonly error?: string;
  /** Whether it was stopped just now, or its files have changed since it failed. */
  readonly mayStart: boolean;
}

export interface MachineHealth {
  /** A machine is `changing` while it boots or shuts down. */
  readonly power: 'on' | 'off' | 'changing';
  readonly downUnits: ReadonlyMap<string, DownUnit>;
  readonly hasSwap: boolean;
  readonly hasSwapAtBoot: boolean;
  readonly hasPodNetwork: boolean;
  /** Whether an iptables rule drops or rejects some of the machine's own traffic. */
  readonly blocksTraffic: boolean;
  readonly ignoredFlags: ClusterCauses['kubeletFlagsIgnored'] | undefined;
  /** In ms since 1970. Absent if the kubelet does not run. */
  readonly kubeletStartedAt: number | undefined;
  /** The Pods that have a sandbox. */
  readonly podUids: ReadonlySet<string>;
  /** Read only on a control plane. */
  readonly manifests: StaticManifests | undefined;
}

/** A service that is stopped for less than this many simulated ms may be part of a restart. */
const restartMs = 2_000;
const kubeletFiles = [
  '/var/lib/kubelet/config.yaml',
  '/var/lib/kubelet/kubeadm-flags.env',
  '/etc/default/kubelet',
  '/etc/kubernetes/kubelet.conf',
];

export function readHealth(machine: Machine): MachineHealth {
  const { files, isOn, description } = machine;
  const systemd = systemdOf(machine);
  const kubelet = systemd?.services.get('kubelet');
  const isChanging = isOn ? systemd?.isShuttingDown : machine.hasPower;
  const down = [...(systemd?.services.values() ?? [])].filter(({ state }) => state !== 'active');
  return {
    power: isChanging ? 'changing' : isOn ? 'on' : 'off',
    downUnits: new Map(down.map((service) => [service.unit.name, readUnit(service, machine)])),
    hasSwap: swapsOf(files).length > 0,
    hasSwapAtBoot: swapsInFstab(files).length > 0,
    hasPodNetwork: isOn && runtimeOf(machine)?.networks.problem === undefined,
    blocksTraffic: isOn && blocksTraffic(machine),
    ignoredFlags: readIgnoredFlags(machine),
    kubeletStartedAt: kubelet?.state === 'active' ? kubelet.changedAt : undefined,
    podUids: new Set(
      [...(runtimeOf(machine)?.sandboxes.values() ?? [])].map(({ config }) => config.uid),
    ),
    manifests: isOn && description.role === 'control-plane' ? readManifests(machine) : undefined,
  };
}

function blocksTraffic(machine: Machine): boolean {
  const chains = stackOf({ machine }).filter.tables.table('filter');
  return ['INPUT', 'OUTPUT']
    .flatMap((name) => chains.get(name)?.rules ?? [])
    .some(({ target }) => ['DROP', 'REJECT'].includes(target.type));
}

/** Finds a line of the kubelet's environment file whose flags are in no variable that its unit uses. */
function readIgnoredFlags({ files }: Machine): MachineHealth['ignoredFlags'] {
  for (const file of ['/etc/default/kubelet', '/etc/sysconfig/kubelet']) {
    const line = (files.read(file) ?? '')
      .replaceAll('\\\n', '')
      .split('\n')
      .map((text) => text.trim())
      .find((text) => /(^|[\s="'])--\w/.test(text) && !/^([#;]|KUBELET_\w+_ARGS\s*=)/.test(text));
    if (line !== undefined) return { file, line: errorLine([line]) };
  }
  return undefined;
}

function readUnit(service: Service, machine: Machine): DownUnit {
  const { isEnabled, state, changedAt, journal, lastPid, process, unit } = service;
  if (state === 'inactive')
    return { isEnabled, mayStart: machine.site.clock - changedAt < restartMs };
  if (state === 'deactivating' || process?.endedBy)
    return { isEnabled, mayStart: state !== 'failed' };
  const lines = journal.filter(({ pid }) => pid === lastPid).map(({ text }) => text);
  const error = errorLine(lines);
  const paths = unit.name === 'kubelet' ? kubeletFiles : [];
  const hasRuntimeReturned =
    error.includes('/run/containerd/containerd.sock') &&
    runtimeOf(machine)?.isUp === true &&
    error.includes('dial');
  return {
    isEnabled,
    error,
    mayStart: hasRuntimeReturned || haveFilesChanged(machine.files, error, changedAt, paths),
  };
}
