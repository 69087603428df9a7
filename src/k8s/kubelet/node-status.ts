/**
 * The Node that a kubelet registers, and its status. Upstream: pkg/kubelet/kubelet_node_status.go,
 * pkg/kubelet/nodestatus/setters.go.
 *
 * Simplified (Nodes): All nodes are amd64. A Node has no `status.features`.
 */
import { kernelRelease } from '../../host/kernel-facts/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Node, NodeCondition, NodeStatus } from '../../api/types.gen.ts';
import type { Machine } from '../../host/index.ts';
import {
  hexIdFrom,
  machineIdOf,
  systemUuidOf,
  uuidFrom,
} from '../../host/kernel-facts/machine-id.ts';
import { type ContainerRuntime, imageIdOf, referenceOf } from '../../host/runtime/index.ts';
import type { Namespace } from '../../host/net/namespace.ts';
import type { KubeletConfig } from './config.ts';
import { allocatableOf, capacityOf, formatBytes, formatMillicores } from './node-resources.ts';
import { swapBytesOf } from '../../host/kernel-facts/swap.ts';

export interface NodeStatusInputs {
  readonly config: KubeletConfig;
  readonly machine: Machine;
  readonly runtime: ContainerRuntime;
  /** Why the node is not ready, if it is not. */
  readonly problem: string | undefined;
  /** The pressure conditions that are true. */
  readonly pressures: readonly string[];
}

/** Whether one of a machine's network interfaces has this address. */
export const hasAddress = (machine: Machine, address: string): boolean =>
  [...(machine.net as Namespace).devices.values()].some(({ addresses }) =>
    addresses.some(({ ip }) => ip === address),
  );

/** Returns an error message if the node cannot have the address of `--node-ip`. */
export function nodeIpProblem({
  config: { nodeIp },
  machine,
}: Pick<NodeStatusInputs, 'machine' | 'config'>): string | undefined {
  if (nodeIp === machine.description.ip) return undefined;
  if (/^127\.|^::1$/.test(nodeIp)) return "nodeIP can't be loopback address";
  return hasAddress(machine, nodeIp)
    ? undefined
    : `node IP: "${nodeIp}" not found in the host's network interfaces`;
}

/** Returns the address that the node's Pods have as their host IP. */
export const hostIpOf = (node: Pick<NodeStatusInputs, 'machine' | 'config'>): string =>
  nodeIpProblem(node) === undefined ? node.config.nodeIp : node.machine.description.ip;

/** Returns the extended resources, such as `example.com/dongle`. The kubelet only counts them. */
export const extendedResources = (amounts: NodeStatus['capacity'] = {}): Record<string, string> =>
  Object.fromEntries(Object.entries(amounts).filter(([name]) => name.includes('/')));

/** Labels that every Node has. */
export const nodeLabels = ({
  nodeName,
  nodeLabels: own,
}: KubeletConfig): Record<string, string> => ({
  'beta.kubernetes.io/arch': 'amd64',
  'beta.kubernetes.io/os': 'linux',
  'kubernetes.io/arch': 'amd64',
  'kubernetes.io/hostname': nodeName,
  'kubernetes.io/os': 'linux',
  ...own,
});

/** The Node as it is first registered. */
export function newNode(inputs: NodeStatusInputs): Node {
  const { config } = inputs;
  const taints = config.registerWithTaints;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: config.nodeName,
      labels: nodeLabels(config),
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      ...(config.providerId === undefined ? {} : { providerID: config.providerId }),
      ...(taints.length === 0 ? {} : { taints }),
    },
    status: nodeStatus(inputs, undefined),
  } as unknown as Node;
}

/**
 * Returns everything that can change while a kubelet runs and that `nodeStatus` reads, apart from the
 * time. While these stay identical, so does the status.
 */
export function statusSources(inputs: NodeStatusInputs, old: NodeStatus | undefined): unknown[] {
  const { config, machine, runtime, problem, pressures } = inputs;
  const sources: unknown[] = [
    old,
    config,
    problem,
    pressures.join(),
    nodeIpProblem(inputs),
    machine.description,
    machine.files.read('/etc/os-release'),
    kernelRelease(machine.files),
    runtime.release,
    runtime.config,
  ];
  runtime.images.byName.forEach((image, name) => sources.push(name, image));
  return sources;
}

/** The status now; conditions that did not change keep their times. */
export function nodeStatus(inputs: NodeStatusInputs, old: NodeStatus | undefined): NodeStatus {
  const { config, machine, runtime } = inputs;
  const capacity = capacityOf(machine);
  const allocatable = allocatableOf(inputs);
  const extended = extendedResources(old?.capacity);
  const huge = {
    'hugepages-1Gi': formatBytes(allocatable['hugepages-1Gi']),
    'hugepages-2Mi': formatBytes(allocatable['hugepages-2Mi']),
  };
  const addresses =
    nodeIpProblem(inputs) === undefined
      ? [
          { address: config.nodeIp, type: 'InternalIP' },
          { address: config.nodeName, type: 'Hostname' },
        ]
      : old?.addresses;
  return {
    ...(addresses && { addresses }),
    allocatable: {
      cpu: formatMillicores(allocatable.cpu),
      'ephemeral-storage': String(allocatable['ephemeral-storage']),
      ...extended,
      ...huge,
      memory: formatBytes(allocatable.memory),
      pods: String(config.maxPods),
    },
    capacity: {
      cpu: formatMillicores(capacity.cpu),
      'ephemeral-storage': formatBytes(capacity['ephemeral-storage']),
      ...extended,
      ...huge,
      memory: formatBytes(capacity.memory),
      pods: String(config.maxPods),
    },
    conditions: conditionsOf(inputs, old?.conditions),
    daemonEndpoints: { kubeletEndpoint: { Port: config.port } },
    images: imagesOf(runtime),
    nodeInfo: {
      architecture: 'amd64',
      bootID: bootIdOf(machine),
      containerRuntimeVersion: `containerd://${runtime.release}`,
      kernelVersion: kernelRelease(machine.files),
      kubeProxyVersion: '',
      kubeletVersion: config.version,
      machineID: machineIdOf(machine.description),
      operatingSystem: 'linux',
      osImage:
        /^PRETTY_NAME="(.*)"/m.exec(machine.files.read('/etc/os-release') ?? '')?.[1] ?? 'Unknown',
      ...(swapBytesOf(machine.files) > 0 && { swap: { capacity: swapBytesOf(machine.files) } }),
      systemUUID: systemUuidOf(machine.description),
    },
    runtimeHandlers: ['', ...(runtime.config?.runtimes.keys() ?? [])].map((name) => ({
      features: { recursiveReadOnlyMounts: true, userNamespaces: true },
      name,
    })),
  };
}

/** Returns the fifty largest images, as upstream's nodeStatusMaxImages allows. */
function imagesOf(runtime: ContainerRuntime): NonNullable<NodeStatus['images']> {
  return [...runtime.localImages]
    .sort((a, b) => b.sizeBytes - a.sizeBytes || (referenceOf(a) < referenceOf(b) ? -1 : 1))
    .slice(0, 50)
    .map((image) => ({
      // An image loses its tag when another one is pulled under it.
      names:
        runtime.findImage(referenceOf(image))?.digest === image.digest
          ? [imageIdOf(image), referenceOf(image)]
          : [imageIdOf(image)],
      sizeBytes: image.sizeBytes,
    }));
}

function conditionsOf(
  { machine, problem, pressures }: NodeStatusInputs,
  old: readonly NodeCondition[] | undefined,
): readonly NodeCondition[] {
  const now = formatTime(machine.site.clock);
  const make = (type: string, status: string, reason: string, message: string): NodeCondition => {
    const before = old?.find((condition) => condition.type === type);
    const lastTransitionTime = before?.status === status ? before.lastTransitionTime : undefined;
    return {
      lastHeartbeatTime: now,
      lastTransitionTime: lastTransitionTime ?? now,
      message,
      reason,
      status,
      type,
    };
  };
  return [
    pressures.includes('MemoryPressure')
      ? make(
          'MemoryPressure',
          'True',
          'KubeletHasInsufficientMemory',
          'kubelet has insufficient memory available',
        )
      : make(
          'MemoryPressure',
          'False',
          'KubeletHasSufficientMemory',
          'kubelet has sufficient memory available',
        ),
    pressures.includes('DiskPressure')
      ? make('DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure')
      : make('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    make('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    problem === undefined
      ? make('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status')
      : make('Ready', 'False', 'KubeletNotReady', problem),
  ];
}

/** Returns the boot ID, which changes with every boot. */
const bootIdOf = ({ name, bootedAt }: Machine): string =>
  uuidFrom(hexIdFrom(`${name}@${bootedAt}`));
