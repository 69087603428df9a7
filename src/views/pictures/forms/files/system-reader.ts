/** Reads a machine's services, packages, settings and static Pods. It runs in the machine's thread. */
import { type Files, type Machine, normalizePath } from '../../../../host/index.ts';
import { loadedProfiles, runtimeProfile } from '../../../../host/kernel-facts/apparmor.ts';
import { forwardingPath } from '../../../../host/kernel-facts/forwarding.ts';
import * as kernel from '../../../../host/kernel-facts/index.ts';
import { runtimeOf } from '../../../../host/runtime/index.ts';
import { type Service, systemdOf } from '../../../../host/systemd/index.ts';
import type { Ms } from '../../../../kernel/index.ts';
import {
  readZones,
  runningZones,
  zoneOf,
  type Zones,
} from '../../../../shell/commands/machine/firewalld.ts';
import { installedPackages } from '../../../../shell/commands/packages/machine/database.ts';
import { readHealth } from '../../../diagnosis/cluster/health-reader.ts';
import { hostnameOf, readManifests } from '../../../diagnosis/cluster/manifest-reader.ts';

export interface SystemQuery {
  readonly type: 'system';
  /** The time of each `before`. */
  readonly since: Ms;
}

const serviceNames = ['containerd', 'kubelet', 'firewalld', 'haproxy'] as const;
export const settingNames = [
  'swap',
  'forwarding',
  'br_netfilter',
  'selinux',
  'ports',
  'apparmor',
  'hostname',
] as const;
export type SettingName = (typeof settingNames)[number];
export type ServiceState = 'running' | 'stopped' | 'crashing' | 'failed';

/** A switch is `on` or `off`. A list has commas. */
type Settings = Readonly<Partial<Record<SettingName, string | undefined>>>;
/** By name. A version has no packaging suffix. */
type Packages = Readonly<Record<string, { readonly version: string; readonly isHeld: boolean }>>;

export interface ServiceReading {
  readonly name: string;
  readonly state: ServiceState;
  readonly before: ServiceState;
  readonly changedAt: Ms;
  readonly isEnabled: boolean;
  readonly error: string | undefined;
}

export interface StaticPodReading {
  readonly file: string;
  readonly name: string;
  readonly state: ServiceState | 'starting';
  readonly startedAt: Ms | undefined;
  readonly error: string | undefined;
  /** The machine's paths that its flags name, or that it mounts. */
  readonly paths: readonly string[];
}

export interface SystemReading {
  readonly isOn: boolean;
  /** Whether its kubelet has been given a cluster. */
  readonly hasCluster: boolean;
  readonly nodeName: string;
  readonly bootedAt: Ms | undefined;
  readonly services: readonly ServiceReading[];
  readonly settings: Readonly<Record<'now' | 'before' | 'atBoot', Settings>>;
  readonly packages: Readonly<Record<'now' | 'before', Packages>>;
  readonly staticPods: readonly StaticPodReading[];
  /** The names of the Pods that have a running container. */
  readonly runningPods: readonly string[];
  /** The repositories of the images that the runtime has. */
  readonly images: readonly string[];
}

export function readSystem(machine: Machine, { since }: SystemQuery): SystemReading {
  const { files, isOn, site } = machine;
  const epoch = site.clock - Math.floor(site.now);
  const start = epoch + Math.ceil(since);
  const earlier = filesAt(files, start);
  const [systemd, runtime] = [systemdOf(machine), runtimeOf(machine)];
  const { downUnits } = readHealth(machine);
  const bootTime = systemd?.bootTimes.at(-1);
  const ports = portsOf(runningZones(machine));
  const services = serviceNames.flatMap((name) => systemd?.services.get(name) ?? []);
  return {
    isOn,
    hasCluster: files.stat('/var/lib/kubelet/config.yaml') !== undefined,
    nodeName: nodeNameOf(machine),
    bootedAt: bootTime && bootTime - epoch,
    services: services.map((service) => ({
      name: service.unit.name,
      state: stateOf(service.state),
      before: stateOf(service.stateAt(start)),
      changedAt: service.changedAt - epoch,
      isEnabled: service.isEnabled,
      error: downUnits.get(service.unit.name)?.error,
    })),
    settings: {
      now: { ...settingsIn(files), ports },
      // The firewall has no history. Its saved rules of that time are the best estimate.
      before: { ...settingsIn(earlier), ports: ports && portsOf(readZones(earlier)) },
      atBoot: settingsAtBoot(files),
    },
    packages: { now: packagesIn(files), before: packagesIn(earlier) },
    staticPods: isOn ? staticPodsOf(machine, epoch) : [],
    runningPods: [...(runtime?.containers.values() ?? [])].flatMap(({ process, sandbox }) =>
      isOn && process?.isRunning === true ? sandbox.config.name : [],
    ),
    images: runtime?.images.images.map(({ repository }) => repository) ?? [],
  };
}

/** Returns a view for reading the files of an earlier time. */
function filesAt(files: Files, time: number): Files {
  const entry = (path: string) => files.entryAt(normalizePath(path), time);
  const list = (path: string): string[] =>
    [...new Set([...(files.list(path) ?? []), ...files.changedNames(path)])]
      .filter((name) => entry(`${path}/${name}`))
      .toSorted();
  return Object.create(files, { entry: { value: entry }, list: { value: list } }) as Files;
}

const states: Readonly<Record<Service['state'], ServiceState>> = {
  active: 'running',
  inactive: 'stopped',
  deactivating: 'stopped',
  activating: 'crashing',
  failed: 'failed',
};
const stateOf = (state: Service['state']): ServiceState => states[state];

const onOrOff = (isOn: boolean): string => (isOn ? 'on' : 'off');

function settingsIn(files: Files): Settings {
  const enforces = files.read(kernel.enforcePath)?.trim();
  return {
    swap: onOrOff(kernel.swapsOf(files).length > 0),
    forwarding: onOrOff(files.read(forwardingPath)?.trim() === '1'),
    br_netfilter: onOrOff(kernel.loadedModules(files).includes('br_netfilter')),
    selinux: enforces === undefined ? 'disabled' : enforces === '1' ? 'enforcing' : 'permissive',
    // Every node has the runtime's default profile.
    apparmor: loadedProfiles(files)
      .filter((name) => name !== runtimeProfile)
      .join(', '),
    hostname: files.read('/etc/hostname')?.trim() ?? '',
  };
}

function settingsAtBoot(files: Files): Settings {
  const forwarding = kernel
    .parameterFiles(files)
    .flatMap((path) => kernel.readParameters(files.read(path) ?? ''))
    .findLast(([name]) => name === 'net.ipv4.ip_forward');
  return {
    swap: onOrOff(kernel.swapsAtBoot(files).length > 0),
    forwarding: onOrOff(forwarding?.[1] === '1'),
    br_netfilter: onOrOff(kernel.listedModules(files).includes('br_netfilter')),
    selinux: kernel.configuredSelinux(files),
    ports: portsOf(readZones(files)),
  };
}

const portsOf = (zones: Zones | undefined): string | undefined =>
  zones && (zoneOf(zones, 'eth0')?.items.port ?? []).join(', ').replaceAll('/tcp', '');

const packagesIn = (files: Files): Packages =>
  Object.fromEntries(
    [...installedPackages(files)].map(([name, { version, isHeld }]) => [
      name.replace(/\.io$/, ''),
      { version: version.replace(/^\d+:|[-~].*/g, ''), isHeld },
    ]),
  );

const nodeNameOf = (machine: Machine): string =>
  /--hostname-override=([\w.-]+)/.exec(
    machine.files.read('/var/lib/kubelet/kubeadm-flags.env') ?? '',
  )?.[1] ?? hostnameOf(machine);

const staticPodsOf = (machine: Machine, epoch: number): StaticPodReading[] =>
  (readManifests(machine, nodeNameOf(machine))?.pods ?? []).map(
    ({ file, pod, isRunning, attemptedAt, error }) => {
      const { name } = pod.metadata;
      const words = pod.spec.containers.flatMap(({ command = [], args = [] }) => [
        ...command,
        ...args,
      ]);
      return {
        file,
        name,
        state: isRunning ? 'running' : attemptedAt === undefined ? 'starting' : 'crashing',
        startedAt: attemptedAt && attemptedAt - epoch,
        error,
        paths: [
          ...words.flatMap((word) => /=(\/\S+)$/.exec(word)?.[1] ?? []),
          ...(pod.spec.volumes ?? []).flatMap(({ hostPath }) => hostPath?.path ?? []),
        ],
      };
    },
  );
