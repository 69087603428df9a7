/** The Node and the Lease of a hollow node. Its resources are those of a real worker. */
import type { Lease, Node, NodeCondition, NodeStatus } from '../../api/types.gen.ts';
import { freeze } from '../../api/freeze.ts';
import { type HollowNodeDescription, hollowNodeKey, zoneLabel } from '../../host/fleet/fleet.ts';
import { releaseOf } from '../../k8s/client/index.ts';
import { ttlAnnotation, ttlFor } from '../../k8s/controllers/ttl.ts';
import { formatMicroTime, formatTime } from '../../kernel/calendar.ts';
import type { HollowContext } from './context.ts';

export const kubeletPort = 10_250;
export const leaseDurationSeconds = 120;

/** The amounts that Pods may request: CPU in millicores, the rest in bytes. */
export const allocatableAmounts = {
  cpu: 2_000,
  'ephemeral-storage': 36 * 2 ** 30,
  memory: 3_900 * 2 ** 20,
  pods: 110,
} as const;

/** The part of the status that is the same for all nodes, which share these objects. */
const constantStatus = freeze({
  allocatable: { cpu: '2', 'ephemeral-storage': '36Gi', memory: '3900Mi', pods: '110' },
  capacity: { cpu: '2', 'ephemeral-storage': '40Gi', memory: '4Gi', pods: '110' },
  daemonEndpoints: { kubeletEndpoint: { Port: kubeletPort } },
  nodeInfo: {
    architecture: 'amd64',
    bootID: '',
    containerRuntimeVersion: 'hollow://none',
    kernelVersion: 'none',
    kubeProxyVersion: '',
    kubeletVersion: '',
    machineID: '',
    operatingSystem: 'linux',
    osImage: 'none (hollow node)',
    systemUUID: '',
  },
});

const healthyConditions = [
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'a hollow node uses no memory'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'a hollow node has no disk'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'a hollow node has no processes'],
  ['Ready', 'True', 'KubeletReady', 'hollow node: no machine, and its Pods run no containers'],
] as const;

/** Returns the conditions of a node that has just become healthy. */
export function newConditions(clock: number): NodeCondition[] {
  const now = formatTime(clock);
  return healthyConditions.map(([type, status, reason, message]) => ({
    lastHeartbeatTime: now,
    lastTransitionTime: now,
    message,
    reason,
    status,
    type,
  }));
}

/** Returns the Node to register. It has its Pod range and its TTL, which saves two patches. */
export function newNode(
  { process, fleet }: HollowContext,
  { name, zone, podCidr }: HollowNodeDescription,
): Node {
  const status: NodeStatus = {
    addresses: [
      { address: process.machine.description.ip, type: 'InternalIP' },
      { address: name, type: 'Hostname' },
    ],
    conditions: newConditions(process.site.clock),
    ...constantStatus,
    nodeInfo: { ...constantStatus.nodeInfo, kubeletVersion: releaseOf(process) },
  };
  const ttl = ttlFor(1 + fleet.realWorkers.length + fleet.hollowNodes);
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        [hollowNodeKey]: 'true',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': name,
        'kubernetes.io/os': 'linux',
        [zoneLabel]: zone,
      },
      annotations: { [hollowNodeKey]: 'true', [ttlAnnotation]: String(ttl) },
    },
    spec: { podCIDR: podCidr, podCIDRs: [podCidr] },
    status,
  } as unknown as Node;
}

/** Returns a Node's Lease, renewed now. */
export function renewedLease({ metadata: { name, uid } }: Node, clock: number, old?: Lease): Lease {
  const ownerReferences = old ? undefined : [{ apiVersion: 'v1', kind: 'Node', name, uid }];
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: old?.metadata ?? { name, namespace: 'kube-node-lease', ownerReferences },
    spec: { holderIdentity: name, leaseDurationSeconds, renewTime: formatMicroTime(clock) },
  } as unknown as Lease;
}
