/** Builds the view of a machine and of the Node that its kubelet registered. */
import { type Amounts, amountOf } from '../../api/kinds/pod/queries.ts';
import type { Node } from '../../api/types.gen.ts';
import type { MachineDescription } from '../../host/index.ts';
import type {
  ComponentView,
  CurrentContext,
  KubeadmRun,
  MachineView,
  NotReadyReason,
  RaftView,
} from '../views.ts';
import type { ProviderObserver } from './provider.ts';
import { inventoryView, type SystemFacts } from './setup/inventory-view.ts';
import type { ContainerRunFacts } from './standalone-containers.ts';

/** The observed state of a machine, apart from its Node. */
export interface MachineFacts {
  readonly description: Omit<MachineDescription, 'disk'>;
  /** Absent if the world started with it. */
  readonly createdAt?: number;
  isOn: boolean;
  isCableCut: boolean;
  readonly components: Map<string, ComponentView>;
  /** Sum of the requests of the Pods bound to it. */
  requested: Amounts;
  readonly system: SystemFacts;
  kubeadm?: KubeadmRun | undefined;
  raft?: RaftView | undefined;
  containers?: MachineView['containers'];
  /** The last run of each of those containers, also after it has ended. */
  containerRuns?: ContainerRunFacts[];
  context?: CurrentContext | undefined;
}

/** The observed machines, by name. */
export type MachineFactsByName = ReadonlyMap<string, MachineFacts>;

/** Returns a Node's machine. Matches by IP first, because the host name may have been changed. */
export function machineOfNode(node: Node, machines: MachineFactsByName): MachineFacts | undefined {
  const named = machines.get(node.metadata.name);
  const ip = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (named?.description.ip === ip) return named;
  return [...machines.values()].find(({ description }) => description.ip === ip) ?? named;
}

/** Returns why a Node is NotReady, or undefined if it is Ready. */
export function notReadyOf({ status }: Node): NotReadyReason | undefined {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready === undefined || ready.status === 'True') return undefined;
  const { message = '' } = ready;
  if (ready.status === 'Unknown') return { cause: 'silent', message };
  if (message.includes('runtime is down')) return { cause: 'runtime', message };
  return { cause: message.includes('NetworkReady=false') ? 'network' : 'other', message };
}

export const providerComponents = ['cluster-autoscaler', 'cloud-controller-manager'];

/** Daemons that are shown as a machine's components, in this order. */
export const shownComponents = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  ...providerComponents,
  'containerd',
  'kubelet',
  'kube-proxy',
  'flanneld',
  'haproxy',
  'karmada-controller-manager',
  'karmada-scheduler',
  'swarm-manager',
  'swarm-agent',
  'borgmaster',
  'borglet',
] as const;

/** Whether a Node's label is the user's own, and not that of Kubernetes or of the provider. */
export const isCustomLabel = (key: string): boolean =>
  !/((kubernetes|k8s)\.io|\.kubarium\.dev)\//.test(key);

export function machineView(
  facts: MachineFacts,
  node: Node | undefined,
  provider?: ProviderObserver,
): MachineView {
  const { description, isOn, isCableCut, components, requested, system, kubeadm, raft } = facts;
  const notReady = node && notReadyOf(node);
  const kubeletVersion = node?.status?.nodeInfo?.kubeletVersion;
  const customLabels = Object.entries(node?.metadata.labels ?? {})
    .filter(([key]) => isCustomLabel(key))
    .map(([key, value]) => `${key}=${value}`);
  const pool = provider?.membershipOf(description.name);
  const allocatable = node?.status?.allocatable ?? {};
  const level = (name: string) => ({
    requested: requested[name] ?? 0,
    allocatable: amountOf(name, String(allocatable[name] ?? '0')),
  });
  return {
    name: description.name,
    role: description.role,
    ip: description.ip,
    isOn,
    isCableCut,
    ...(node === undefined
      ? {}
      : {
          nodeStatus: nodeStatus(node),
          ...(node.metadata.name === description.name ? {} : { nodeName: node.metadata.name }),
          ...(notReady && { notReady }),
          cpu: level('cpu'),
          memory: level('memory'),
          ...(node.spec?.podCIDR === undefined ? {} : { podCIDR: node.spec.podCIDR }),
        }),
    ...(kubeletVersion ? { kubeletVersion } : {}),
    ...(customLabels.length > 0 && { customLabels }),
    taints: (node?.spec?.taints ?? []).map(
      ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
    ),
    components: shownComponents.flatMap((name) => components.get(name) ?? []),
    ...(system.inventory && { inventory: inventoryView(system.inventory, system) }),
    ...(kubeadm && { kubeadm }),
    ...(raft && { raft }),
    ...(description.cluster && { cluster: description.cluster }),
    ...(description.isStandalone && { isStandalone: true }),
    ...(description.zone && { zone: description.zone }),
    ...(pool && { pool }),
    ...(provider?.machine === description.name && { provider: provider.view }),
    ...(facts.containers && { containers: facts.containers }),
    ...(facts.context && { context: facts.context }),
  };
}

/** The STATUS column of `kubectl get nodes`. */
export function nodeStatus(node: Node): string {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  const status = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return node.spec?.unschedulable === true ? `${status},SchedulingDisabled` : status;
}

/** Whether the Node's Ready condition is Unknown, so that its Pods' states are unknown too. */
export const isNodeUnknown = (node: Node | undefined): boolean =>
  node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'Unknown';
