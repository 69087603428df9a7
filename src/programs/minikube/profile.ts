/** minikube's files on the laptop: its profile in `~/.minikube`, and its entries in the kubeconfig. */
import { civilTime, formatTime, monthNames, weekdayNames } from '../../kernel/calendar.ts';
import { CommandError } from '../../lib/command-error.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { saveConfig } from '../kubectl/kubeconfig-file.ts';
import { homeOf, type Kubeconfig, loadConfig, type NamedEntry } from '../kubectl/kubeconfig.ts';
import { findRelease } from '../../lib/kubernetes/releases.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import { type MinikubeCall, MinikubeExitError } from './call.ts';
import { apiPort, machineKey, nodeIp, profileName } from './constants.ts';
import { type MinikubeNode, possibleWorkers, primaryNode } from './machines.ts';

/** Whether each add-on is enabled, by name. */
export type AddonStates = Readonly<Record<string, boolean>>;

export const minikubeHome = ({ process }: MinikubeCall): string => `${homeOf(process)}/.minikube`;
export const profileFolder = (call: MinikubeCall): string =>
  `${minikubeHome(call)}/profiles/${profileName}`;
export const machineFolder = (call: MinikubeCall, node = primaryNode): string =>
  `${minikubeHome(call)}/machines/${node.name}`;
export const keyPath = (call: MinikubeCall): string => `${machineFolder(call)}/id_rsa`;

/** Returns the add-ons of the profile, or undefined if there is no valid profile. */
export function readProfile(call: MinikubeCall): AddonStates | undefined {
  const text = call.process.files.read(`${profileFolder(call)}/config.json`);
  try {
    const profile = JSON.parse(text ?? 'null') as Json;
    return isObject(profile) && isObject(profile['Addons'])
      ? (profile['Addons'] as AddonStates)
      : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Returns the release of Kubernetes in the profile, or else minikube's default. */
export function clusterRelease(call: MinikubeCall): string {
  const text = call.process.files.read(`${profileFolder(call)}/config.json`) ?? '';
  const [, version = ''] = /"KubernetesVersion":\s*"([^"]*)"/.exec(text) ?? [];
  return findRelease(version) ?? releaseOf(call.process);
}

export interface NodeSize {
  readonly cpus: number;
  readonly megabytes: number;
}

/** Returns the size of the node in the profile, or else the default. */
export function nodeSize(call: MinikubeCall): NodeSize {
  const text = call.process.files.read(`${profileFolder(call)}/config.json`) ?? '';
  return {
    cpus: Number(/"CPUs":\s*([1-9]\d?)\b/.exec(text)?.[1] ?? 2),
    megabytes: Number(/"Memory":\s*([1-9]\d{3,4})\b/.exec(text)?.[1] ?? 4096),
  };
}

/** Returns the workers in the profile, in the order of their names. */
export function readWorkers(call: MinikubeCall): readonly MinikubeNode[] {
  const text = call.process.files.read(`${profileFolder(call)}/config.json`) ?? '';
  return possibleWorkers.filter(({ id }) => text.includes(`"${id}"`));
}

export const readNodes = (call: MinikubeCall): readonly MinikubeNode[] => [
  primaryNode,
  ...readWorkers(call),
];

/** Returns the node with a name such as `m02` or `minikube-m02`. Ends the command if there is none. */
export function findNode(
  call: MinikubeCall,
  name: string,
  reason: 'GUEST_NODE_RETRIEVE' | 'GUEST_NODE_DELETE' = 'GUEST_NODE_RETRIEVE',
  action = 'retrieving node',
): MinikubeNode {
  const node = readNodes(call).find((one) => one.id === name || one.name === name);
  if (node !== undefined) return node;
  throw call.exit(reason, `${action}: Could not find node ${name}`);
}

export interface ProfileSettings {
  readonly release?: string;
  readonly size?: NodeSize;
  readonly workers?: readonly MinikubeNode[];
}

export const writeWorkers = (call: MinikubeCall, workers: readonly MinikubeNode[]): void =>
  writeProfile(call, requireProfile(call), { workers });

/** Writes the profile, and the key with which minikube logs in. Settings that are not given stay. */
export function writeProfile(
  call: MinikubeCall,
  addons: AddonStates,
  {
    release = clusterRelease(call),
    size = nodeSize(call),
    workers = readWorkers(call),
  }: ProfileSettings = {},
): void {
  const { files } = call.process;
  const profile = {
    Name: profileName,
    Memory: size.megabytes,
    CPUs: size.cpus,
    Driver: 'docker',
    KubernetesConfig: { KubernetesVersion: release, ContainerRuntime: 'containerd' },
    Nodes: [
      { Name: '', IP: nodeIp, Port: apiPort, ControlPlane: true, Worker: true },
      ...workers.map(({ id, ip }) => ({
        Name: id,
        IP: ip,
        Port: 0,
        ControlPlane: false,
        Worker: true,
      })),
    ],
    Addons: addons,
  };
  files.makeDirectory(profileFolder(call));
  for (const node of [primaryNode, ...workers]) files.makeDirectory(machineFolder(call, node));
  files.write(`${profileFolder(call)}/config.json`, JSON.stringify(profile, undefined, 4), 0o600);
  files.write(keyPath(call), 'The private key of the machine minikube\n', 0o600);
  files.write(`${keyPath(call)}.pub`, machineKey);
}

/** Prints why the cluster cannot be used and how to start it. Returns the exception with `code`. */
export function exitWithTip(call: MinikubeCall, problem: string, code: number): MinikubeExitError {
  call.say('shrug', problem);
  call.say('workaround', 'To start a cluster, run: "minikube start"');
  return new MinikubeExitError(code);
}

/** Returns the add-ons of the profile. Ends the command if there is no profile. */
export function requireProfile(call: MinikubeCall): AddonStates {
  const addons = readProfile(call);
  if (addons !== undefined) return addons;
  const problem = `Profile "${profileName}" not found. Run "minikube profile list" to view all profiles.`;
  throw exitWithTip(call, problem, 85);
}

export const serverUrl = `https://${nodeIp}:${apiPort}`;

/** Returns the user's merged kubeconfig. Ends the command if it is invalid. */
export function readKubeconfig(call: MinikubeCall): Kubeconfig {
  try {
    return loadConfig(call.process, '');
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw call.exit('HOST_KUBECONFIG_UPDATE', error.message.replace(/^error: /, ''));
  }
}

function formatRfc1123(epochMs: number): string {
  const { weekday, month, year } = civilTime(epochMs);
  const text = formatTime(epochMs);
  return `${weekdayNames[weekday]}, ${text.slice(8, 10)} ${monthNames[month - 1]} ${year} ${text.slice(11, 19)} UTC`;
}

const withoutProfile = (entries: readonly NamedEntry[]): readonly NamedEntry[] =>
  entries.filter(({ name }) => name !== profileName);

/** Adds the cluster, the user and the context to the kubeconfig, and keeps its other entries. */
export function addContext(call: MinikubeCall, makesCurrent: boolean): void {
  const before = readKubeconfig(call);
  const extension = {
    'last-update': formatRfc1123(call.process.site.clock),
    provider: 'minikube.sigs.k8s.io',
    version: call.build.version,
  };
  const add = (entries: readonly NamedEntry[], value: JsonObject) => [
    ...withoutProfile(entries),
    { name: profileName, value },
  ];
  const after = {
    clusters: add(before.clusters, {
      server: serverUrl,
      'certificate-authority': `${minikubeHome(call)}/ca.crt`,
      extensions: [{ name: 'cluster_info', extension }],
    }),
    users: add(before.users, {
      'client-certificate': `${profileFolder(call)}/client.crt`,
      'client-key': `${profileFolder(call)}/client.key`,
    }),
    contexts: add(before.contexts, {
      cluster: profileName,
      user: profileName,
      namespace: call.value('namespace') ?? 'default',
      extensions: [{ name: 'context_info', extension }],
    }),
    currentContext: makesCurrent ? profileName : before.currentContext,
  };
  saveConfig(call.process, '', { before, after });
}

/** Removes what `addContext` added. */
export function removeContext(call: MinikubeCall): void {
  const before = readKubeconfig(call);
  const after = {
    clusters: withoutProfile(before.clusters),
    users: withoutProfile(before.users),
    contexts: withoutProfile(before.contexts),
    currentContext: before.currentContext === profileName ? '' : before.currentContext,
  };
  saveConfig(call.process, '', { before, after });
}
