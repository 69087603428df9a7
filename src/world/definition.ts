import { type Fleet, fleetPodSubnet, hollowHost } from '../host/fleet/fleet.ts';
import type { MachineDescription } from '../host/index.ts';
import { baseRelease, findRelease, minors } from '../lib/kubernetes/releases.ts';
import { worldAt } from '../lib/kubernetes/world-name.ts';
import { desktopHostIp, desktopNode, desktopNodeIp } from '../programs/docker-desktop/addresses.ts';
import { possibleWorkers } from '../programs/minikube/machines.ts';

/** The definition of a world before it starts: its machines, and how far they are set up. */
export interface WorldDefinition {
  readonly name: string;
  readonly machines: readonly Omit<MachineDescription, 'disk'>[];
  /** The one-way latency between two machines, in ms. It is also the shards' lookahead. */
  readonly latencyMs: number;
  /**
   * The simulated ms at which the page opens: the machines have booted, all nodes are Ready, and
   * the system Pods have settled. A test checks this for every world.
   */
  readonly openAt: number;
  /**
   * `bare`: machines that have an operating system and nothing else. `prepared`: machines that wait for `kubeadm init`, with a container runtime and Kubernetes'
   * packages. `rig`: etcd, the API server and the controller manager run as plain services of the first
   * machine, as upstream's API tests start them; no kubelet, scheduler or add-on. `minikube`: one
   * prepared machine that is off until `minikube start`, and spare ones. Otherwise kubeadm has set the cluster up.
   */
  readonly setup: 'kubeadm' | 'bare' | 'prepared' | 'minikube' | 'rig';
  /** The operating system of bare machines. Defaults to Ubuntu. */
  readonly system?: 'rocky';
  /** The Kubernetes release of the clusters, packages and kubectl that the world starts with. */
  readonly release: string;
  /** The Pod network of a finished cluster, if it needs more than the usual 256 node ranges. */
  readonly podSubnet?: string;
  /** Whether the workers also run a model of a Borglet, and the control plane one of a Borgmaster. */
  readonly hasBorg?: true;
  /** Whether the laptop runs Docker Desktop, which shares its ports and images with the only node. */
  readonly isDesktop?: true;
  /** Whether a provider runs the control plane, the node pool, the disks and the load balancers. */
  readonly isCloud?: true;
  /** The hollow nodes and the zones of `fleet-N`. */
  readonly fleet?: Fleet;
  /** The clusters, if there are several. The first is the laptop's current context. */
  readonly clusters?: readonly ClusterDefinition[];
}

/** One of a world's several clusters. Its machines name it. */
export interface ClusterDefinition {
  /** Also the name of its context. */
  readonly name: string;
  /** Absent if the cluster has no nodes. */
  readonly podSubnet?: string;
  readonly serviceSubnet: string;
}

/** Returns the names of a world's clusters, the default first; empty if it has only one. */
export const clusterNamesOf = ({ clusters = [] }: WorldDefinition): readonly string[] =>
  clusters.map(({ name }) => name);

/** Returns the machines of a cluster. The default is the first cluster, or all machines if there is only one. */
export const machinesOf = (
  { machines, clusters }: WorldDefinition,
  name = clusters?.[0]?.name,
): WorldDefinition['machines'] => machines.filter((machine) => machine.cluster === name);

/** Whether a world starts without a cluster, for the learner to build one. */
export const startsWithoutCluster = ({ setup }: WorldDefinition): boolean =>
  setup === 'prepared' || setup === 'bare' || setup === 'minikube';

/** Whether a machine is, or is meant to become, a node. */
export const isNode = (machine: Pick<MachineDescription, 'role' | 'isStandalone'>): boolean =>
  machine.role === 'worker' || (machine.role === 'control-plane' && !machine.isStandalone);

/** Returns the machine that clients use to reach a cluster's API. */
export function apiEndpointMachine(
  world: WorldDefinition,
  clusterName?: string,
): WorldDefinition['machines'][number] | undefined {
  const machines = machinesOf(world, clusterName);
  return (
    machines.find(({ role }) => role === 'load-balancer') ??
    machines.find(({ role }) => role === 'control-plane')
  );
}

const GiB = 2 ** 30;

const machine = (
  name: string,
  role: MachineDescription['role'],
  host: number,
): Omit<MachineDescription, 'disk'> => ({
  name,
  role,
  ip: `192.168.${56 + Math.floor(host / 250)}.${host % 250}`,
  mac: `08:00:27:00:${(host >> 8).toString(16).padStart(2, '0')}:${(host & 255).toString(16).padStart(2, '0')}`,
  cpus: role === 'workstation' ? 4 : 2,
  memoryBytes: (role === 'workstation' ? 8 : 4) * GiB,
  diskBytes: 40 * GiB,
});

/** A laptop, a control plane, and workers. */
const cluster = (name: string, workers: number): WorldDefinition => ({
  name,
  machines: [
    machine('laptop', 'workstation', 2),
    machine('control-plane', 'control-plane', 10),
    ...Array.from({ length: workers }, (_, i) => machine(`worker-${i + 1}`, 'worker', 11 + i)),
  ],
  latencyMs: 0.25,
  openAt: 120_000,
  setup: 'kubeadm',
  release: baseRelease,
  // The usual /16 has 256 node ranges, one of them for the control plane.
  ...(workers > 255 && { podSubnet: '10.244.0.0/14' }),
});

/** A cluster with two real workers, and a machine that hosts the others as hollow nodes. */
function fleet(name: string, workers: number, hasWorkerNames = false): WorldDefinition {
  const real = cluster(name, Math.min(workers, 2));
  const realWorkers = real.machines.filter(({ role }) => role === 'worker').map((one) => one.name);
  const host = machine(hollowHost, 'hollow-host', 100);
  return {
    ...real,
    machines: [...real.machines, host],
    podSubnet: fleetPodSubnet,
    fleet: {
      realWorkers,
      ...(hasWorkerNames && { hasWorkerNames }),
      hostIp: host.ip,
      hollowNodes: workers - realWorkers.length,
      zones: workers > 600 ? ['zone-a', 'zone-b', 'zone-c'] : ['zone-a', 'zone-b'],
    },
  };
}

/** Three control planes behind one address, and two workers. */
const highlyAvailable = (name: string): WorldDefinition => ({
  ...cluster(name, 0),
  machines: [
    machine('laptop', 'workstation', 2),
    machine('load-balancer', 'load-balancer', 5),
    ...[1, 2, 3].map((n) => machine(`control-plane-${n}`, 'control-plane', 10 * n)),
    ...[1, 2].map((n) => machine(`worker-${n}`, 'worker', 10 + n)),
  ],
});

/** A laptop and minikube's machines, with the addresses of minikube's Docker network. */
const minikube = (name: string): WorldDefinition => ({
  ...cluster(name, 0),
  machines: [
    { ...machine('laptop', 'workstation', 2), ip: '192.168.49.1' },
    { ...machine('minikube', 'control-plane', 10), ip: '192.168.49.2' },
    ...possibleWorkers.map(({ name: worker, ip }, i) => ({
      ...machine(worker, 'worker', 11 + i),
      ip,
      isSpare: true,
    })),
  ],
  setup: 'minikube',
  openAt: 30_000,
});

/** A laptop and Docker Desktop's machine, with the addresses of its network. */
const desktop = (name: string): WorldDefinition => ({
  ...cluster(name, 0),
  machines: [
    { ...machine('laptop', 'workstation', 2), ip: desktopHostIp, cpus: 8, memoryBytes: 16 * GiB },
    {
      ...machine(desktopNode, 'control-plane', 10),
      ip: desktopNodeIp,
      cpus: 8,
      memoryBytes: 8 * GiB,
    },
  ],
  isDesktop: true,
});

const cloudZones = ['zone-a', 'zone-b', 'zone-c'];

/** A provider's control plane, a worker in each zone, and three spare workers for each zone. */
const cloud = (name: string): WorldDefinition => ({
  ...cluster(name, 0),
  machines: [
    machine('laptop', 'workstation', 2),
    { ...machine('control-plane', 'control-plane', 10), isStandalone: true, isManaged: true },
    ...Array.from({ length: 4 * cloudZones.length }, (_, i) => ({
      ...machine(`worker-${i + 1}`, 'worker', 11 + i),
      zone: cloudZones[i % cloudZones.length] as string,
      ...(i >= cloudZones.length && { isSpare: true }),
    })),
  ],
  isCloud: true,
});

/** Two clusters on one network, each with a control plane and a worker. */
const twoClusters = (name: string): WorldDefinition => ({
  ...cluster(name, 0),
  machines: [
    machine('laptop', 'workstation', 2),
    ...[1, 2].flatMap((n) =>
      (['control-plane', 'worker'] as const).map((role, i) => ({
        ...machine(`member${n}-${role}`, role, 10 * n + i),
        cluster: `member${n}`,
      })),
    ),
  ],
  clusters: [
    { name: 'member1', podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/16' },
    { name: 'member2', podSubnet: '10.245.0.0/16', serviceSubnet: '10.97.0.0/16' },
  ],
});

/** Two clusters, and Karmada's control plane, which has no nodes. */
function federation(name: string): WorldDefinition {
  const members = twoClusters(name);
  const own = { name: 'karmada-apiserver', serviceSubnet: '10.98.0.0/16' };
  const host = { ...machine('karmada', 'control-plane', 5), cluster: own.name, isStandalone: true };
  return {
    ...members,
    machines: members.machines.toSpliced(1, 0, host),
    clusters: [own, ...(members.clusters ?? [])],
  };
}

let last: WorldDefinition | undefined;

/**
 * Returns a world by its stored name; a user's name needs `resolveWorldName` first. `nodes-N` has N
 * workers, and `NAME@VERSION` selects a release. The definition's own name is what a session stores.
 * The last definition is cached, so that replays also reuse its disks (disks.ts).
 */
export function worldByName(name: string): WorldDefinition | undefined {
  if (last?.name === name) return last;
  const world = name.includes('@') ? defineAtVersion(name) : define(name);
  if (last?.name !== world?.name) last = world;
  return last;
}

/** For `NAME@ANYTHING`, returns NAME at each minor release; empty unless NAME is a world. */
export function versionedWorldNames(name: string): readonly string[] {
  const [base = '', version] = name.split('@');
  if (version === undefined || define(base) === undefined) return [];
  return [...minors, 'latest'].map((each) => `${base}@${each}`);
}

function defineAtVersion(name: string): WorldDefinition | undefined {
  const at = name.indexOf('@');
  const world = define(name.slice(0, at));
  const release = findRelease(name.slice(at + 1));
  if (world === undefined || release === undefined) return undefined;
  return { ...world, name: worldAt(world.name, release), release };
}

function define(name: string): WorldDefinition | undefined {
  if (name === 'three-nodes') return cluster(name, 2);
  if (name === 'one-node') return cluster(name, 0);
  if (name === 'cloud') return cloud(name);
  if (name === 'desktop') return desktop(name);
  if (name === 'minikube') return minikube(name);
  if (name === 'ha') return highlyAvailable(name);
  if (name === 'two-clusters') return twoClusters(name);
  if (name === 'federation') return federation(name);
  if (name === 'bare-ha') return { ...highlyAvailable(name), setup: 'bare', openAt: 30_000 };
  if (name === 'prepared') return { ...cluster(name, 2), setup: 'prepared', openAt: 30_000 };
  if (name === 'bare') return { ...cluster(name, 2), setup: 'bare', openAt: 30_000 };
  if (name === 'bare-rocky')
    return { ...cluster(name, 2), setup: 'bare', system: 'rocky', openAt: 30_000 };
  if (name === 'borg-cell') return { ...cluster(name, 10), hasBorg: true };
  if (name === 'rig') return { ...cluster(name, 0), setup: 'rig' };
  const stored = Number(/^nodes-([1-9]\d{2,3})-hollow$/.exec(name)?.[1]);
  if (stored > maxWorkers) return fleet(name, Math.min(stored, maxFleetWorkers), true);
  const [, kind, workers] = /^(nodes|fleet)-([1-9]\d*)$/.exec(name) ?? [];
  if (kind === undefined || isWorldTooLarge(name)) return undefined;
  return (kind === 'fleet' ? fleet : cluster)(name, Number(workers));
}

/**
 * The largest N of `nodes-N`.
 *
 * Simplified (Nodes): `nodes-N` has at most 500 workers, because each is a whole simulated machine.
 * `fleet-N` has up to 5,000.
 */
export const maxWorkers = 500;

/** The largest N of `fleet-N`: the number of nodes that Kubernetes supports. */
export const maxFleetWorkers = 5_000;

/** Whether a name is `nodes-N` or `fleet-N`, at any version, with more workers than allowed. */
export function isWorldTooLarge(name: string): boolean {
  const [, kind, workers] = /^(nodes|fleet)-([1-9]\d*)(@|$)/.exec(name) ?? [];
  return Number(workers) > (kind === 'fleet' ? maxFleetWorkers : maxWorkers);
}

/**
 * Returns the world in which a stored session opens. Early releases accepted up to `nodes-9999`. Above
 * `maxWorkers`, the workers become hollow nodes that keep their names.
 */
export const worldOfStoredSession = (name: string): string =>
  /^nodes-\d{3,4}$/.test(name) && isWorldTooLarge(name) ? `${name}-hollow` : name;

/** The names shown in menus and error messages. */
const worldNames = [
  'three-nodes',
  'one-node',
  'cloud',
  'desktop',
  'minikube',
  `nodes-N (N from 1 to ${maxWorkers})`,
  `fleet-N (N from 1 to ${maxFleetWorkers})`,
  'ha',
  'two-clusters',
  'federation',
  'borg-cell',
  'prepared',
  'bare',
  'bare-rocky',
  'bare-ha',
  'rig',
] as const;

/** Returns the names to suggest for an unknown world: its versions if only the version is wrong, or all. */
export function suggestWorldNames(name: string): readonly string[] {
  const versions = versionedWorldNames(name);
  return versions.length > 0 ? versions : worldNames;
}

/** The default start time of a world's clock, chosen so that its page opens at noon. */
export const defaultEpoch = 1_767_268_680_000;
