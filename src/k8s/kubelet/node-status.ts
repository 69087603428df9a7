/**
 * The Node that a kubelet registers, and its status. Upstream: pkg/kubelet/kubelet_node_status.go,
 * pkg/kubelet/nodestatus/setters.go.
 *
 * Simplified (Nodes): A node never reports memory, disk or PID pressure. All nodes are amd64.
 */
import { kernelRelease } from '../../host/kernel-facts/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { formatQuantity } from '../../api/quantity.ts';
import type { Node, NodeCondition, NodeStatus } from '../../api/types.gen.ts';
import type { Machine } from '../../host/index.ts';
import { hexIdFrom, systemUuidOf, uuidFrom } from '../../host/machine-id.ts';
import { type ContainerRuntime, imageIdOf, referenceOf } from '../../host/runtime/index.ts';
import type { KubeletConfig } from './config.ts';

export interface NodeStatusInputs {
  readonly config: KubeletConfig;
  readonly machine: Machine;
  readonly runtime: ContainerRuntime;
  /** Why the node is not ready, if it is not. */
  readonly problem: string | undefined;
}

const kibi = 1024;

const kibibytes = (bytes: number): string => `${Math.floor(bytes / kibi)}Ki`;

/** The memory and disk capacity that remains after Linux's own overhead. */
const memoryOf = ({ description: { memoryBytes } }: Machine): number =>
  Math.floor((memoryBytes * 0.957) / kibi) * kibi;
const diskOf = ({ description: { diskBytes } }: Machine): number =>
  Math.floor((diskBytes * 0.965) / kibi) * kibi;

/** Returns the resources available to Pods: CPU in millicores, the rest in whole units. */
export const allocatableOf = ({
  machine,
  config,
}: Pick<NodeStatusInputs, 'machine' | 'config'>) => ({
  cpu: machine.description.cpus * 1000,
  memory: memoryOf(machine) - config.evictionHardMemoryBytes,
  pods: config.maxPods,
  'ephemeral-storage': Math.floor(diskOf(machine) * 0.9),
});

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
    spec: taints.length === 0 ? {} : { taints },
    status: nodeStatus(inputs, undefined),
  } as unknown as Node;
}

/** The status now; conditions that did not change keep their times. */
export function nodeStatus(inputs: NodeStatusInputs, old: NodeStatus | undefined): NodeStatus {
  const { config, machine, runtime } = inputs;
  const { cpus } = machine.description;
  const allocatable = allocatableOf(inputs);
  const extended = extendedResources(old?.capacity);
  const huge = { 'hugepages-1Gi': '0', 'hugepages-2Mi': '0' };
  return {
    addresses: [
      { address: config.nodeIp, type: 'InternalIP' },
      { address: config.nodeName, type: 'Hostname' },
    ],
    allocatable: {
      cpu: String(cpus),
      'ephemeral-storage': String(allocatable['ephemeral-storage']),
      ...extended,
      ...huge,
      memory: kibibytes(allocatable.memory),
      pods: String(config.maxPods),
    },
    capacity: {
      cpu: String(cpus),
      'ephemeral-storage': kibibytes(diskOf(machine)),
      ...extended,
      ...huge,
      memory: kibibytes(memoryOf(machine)),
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
      machineID: machineIdOf(machine),
      operatingSystem: 'linux',
      osImage:
        /^PRETTY_NAME="(.*)"/m.exec(machine.files.read('/etc/os-release') ?? '')?.[1] ?? 'Unknown',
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
      names: [imageIdOf(image), referenceOf(image)],
      sizeBytes: image.sizeBytes,
    }));
}

function conditionsOf(
  { machine, problem }: NodeStatusInputs,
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
    make(
      'MemoryPressure',
      'False',
      'KubeletHasSufficientMemory',
      'kubelet has sufficient memory available',
    ),
    make('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    make('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    problem === undefined
      ? make('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status')
      : make('Ready', 'False', 'KubeletNotReady', problem),
  ];
}

/** Returns the machine ID, which is the same after every boot. */
function machineIdOf({ name, description: { mac } }: Machine): string {
  return hexIdFrom(`${name}/${mac}`);
}

/** Returns the boot ID, which changes with every boot. */
export const bootIdOf = ({ name, bootedAt }: Machine): string =>
  uuidFrom(hexIdFrom(`${name}@${bootedAt}`));

/** Formats millicores as a quantity. */
export const cpuText = (millis: number): string =>
  formatQuantity({ nanos: BigInt(millis) * 1_000_000n, format: 'DecimalSI' });
