/** The page's view of a machine: its Node, its setup state and its etcd member. */
import type { HoldView } from '../lib/holds.ts';
import type { RaftRecord } from '../trace/records.ts';
import type { KubeadmWaitTarget } from '../trace/setup-records.ts';
import type { CurrentContext, InCluster } from './cluster-views.ts';
import type { PoolMembership, ProviderView } from './provider-views.ts';

export type { KubeadmWaitTarget };

/** Requested and allocatable amounts, in the same unit: millicores or bytes. */
export interface ResourceLevel {
  readonly requested: number;
  readonly allocatable: number;
}

/** A wait with a known end: back-off, grace period or pull. The cluster view draws a ring. */
export interface Wait {
  readonly since: number;
  readonly until: number;
}

/** A daemon on a machine: etcd, kube-apiserver, kubelet, containerd, flanneld… */
export interface ComponentView {
  readonly name: string;
  readonly pid: number | undefined;
  readonly isRunning: boolean;
  /** Set if a person holds it, or one of its controllers. */
  readonly isHeld?: true;
}

/** A running container of Docker or Podman, which belongs to no Pod. */
export interface StandaloneContainerView {
  readonly id: string;
  readonly name: string;
  readonly image: string;
}

export interface MachineView extends InCluster {
  readonly name: string;
  readonly role: 'control-plane' | 'worker' | 'workstation' | 'load-balancer' | 'hollow-host';
  readonly ip: string;
  readonly isOn: boolean;
  readonly isCableCut: boolean;
  /** The STATUS column of `kubectl get nodes`. Absent if the machine has no Node. */
  readonly nodeStatus?: string;
  /** Set only if the Node's name differs from the machine's. */
  readonly nodeName?: string;
  readonly notReady?: NotReadyReason;
  readonly podCIDR?: string;
  readonly cpu?: ResourceLevel;
  readonly memory?: ResourceLevel;
  readonly kubeletVersion?: string;
  /** The Node's labels outside Kubernetes' own prefixes, as `key=value`. */
  readonly customLabels?: readonly string[];
  readonly taints: readonly string[];
  readonly components: readonly ComponentView[];
  /** Set for a control plane that is not a node. systemd runs its components. */
  readonly isStandalone?: true;
  /** Set for a control plane that a provider runs. It refuses logins and faults. */
  readonly provider?: ProviderView;
  /** Set for a provider's workers. */
  readonly zone?: string;
  readonly pool?: PoolMembership;
  /** Set once a server has run such a container. */
  readonly containers?: readonly StandaloneContainerView[];
  /** Set in worlds where the learner builds the cluster. */
  readonly inventory?: InventoryView;
  /** The last kubeadm command that ran phases on this machine. */
  readonly kubeadm?: KubeadmRun;
  /** Set if etcd has, or had, more than one member. */
  readonly raft?: RaftView;
  /** Set for the laptop of a world with several clusters. */
  readonly context?: CurrentContext;
  /** Set for the laptop while any component is held, wherever that runs. */
  readonly holds?: readonly HoldView[];
}

/** A Node of a fleet that has no machine. Its key in the cluster view is that of a machine. */
export interface HollowNodeView {
  readonly name: string;
  readonly zone: string;
  readonly isOn: boolean;
  /** The STATUS column of `kubectl get nodes`. Absent after the Node was deleted. */
  readonly nodeStatus?: string;
}

/** Why a Node is NotReady, according to its Ready condition. */
export interface NotReadyReason {
  readonly cause: 'network' | 'runtime' | 'silent' | 'other';
  readonly message: string;
}

/** An operating system setting that matters to a node. */
export interface SettingView {
  readonly name: 'swap' | 'ip_forward' | 'br_netfilter' | 'SELinux' | 'firewalld';
  readonly isOn: boolean;
  /** Whether the setting has the value that a node needs. */
  readonly isFit: boolean;
}

/** The state of a package that a node needs. */
export interface PackageView {
  readonly name: 'containerd' | 'kubelet' | 'kubeadm' | 'kubectl';
  /** `restarting`: it exits and systemd restarts it. `no-cri`: its CRI plugin is disabled. */
  readonly state:
    | 'absent'
    | 'fetching'
    | 'installed'
    | 'running'
    | 'stopped'
    | 'restarting'
    | 'no-cri';
  /** Empty until it is installed. */
  readonly version: string;
  readonly isHeld: boolean;
  /** The wait for its download or its next restart. */
  readonly wait?: Wait;
  /** While it is restarting: its last log line. */
  readonly problem?: string;
}

/** The settings and packages that a node needs, as they are on a machine. */
export interface InventoryView {
  readonly system: string;
  readonly hostname: string;
  readonly settings: readonly SettingView[];
  readonly packages: readonly PackageView[];
}

/** A kubeadm phase, or one of the five steps of `join`, with what it has created so far. */
export interface KubeadmStep {
  readonly name: string;
  readonly state: 'ahead' | 'running' | 'done' | 'failed';
  readonly files: readonly string[];
  /** For example `ConfigMap/cluster-info`. */
  readonly objects: readonly string[];
  readonly images: readonly string[];
}

/** A kubeadm command on one machine. Phases that are run separately count as one run. */
export interface KubeadmRun {
  readonly command: string;
  readonly pid: number;
  readonly state: 'running' | 'done' | 'failed' | 'interrupted';
  readonly steps: readonly KubeadmStep[];
  /** The name of the step that started last. */
  readonly current: string;
  /** Whether the command runs only a single phase. */
  readonly isPartial: boolean;
  /** When it started or, once finished, when it ended. */
  readonly changedAt: number;
  /** Whether the machine's Node has been Ready since the run ended. */
  readonly isSettled: boolean;
  readonly awaited?: KubeadmWaitTarget | undefined;
  /** kubeadm times out at the end of this wait. */
  readonly wait?: Wait | undefined;
  readonly problem?: string | undefined;
}

/** The Raft status of an etcd member; the last known status if it is down. */
export interface RaftView extends Omit<RaftRecord, 'type' | 'machine'> {
  /** The terms of its last entries, up to `lastIndex`. */
  readonly log: readonly number[];
  /** This machine's components that hold their leader election Lease. */
  readonly leases: readonly string[];
}

/** Whether a machine is, or is meant to become, a node. */
export const isForCluster = (
  machine: Pick<MachineView, 'role'> & { readonly isStandalone?: boolean },
): boolean =>
  (machine.role === 'control-plane' && !machine.isStandalone) || machine.role === 'worker';

/** Whether a namespace holds the cluster's own components rather than the user's objects. */
export const isSystemNamespace = (namespace: string): boolean =>
  /^(kube-|(local-path-storage|metallb-system|calico-system|tigera-operator)$)/.test(namespace);
