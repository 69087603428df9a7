/** What the page is told of a machine: its Node, how it is being set up, and its member of etcd. */
import type { RaftRecord } from '../world/records.ts';
import type { Awaited } from '../world/setup-records.ts';

export type { Awaited };

/** Used and available, in the same unit: millicores, or bytes. */
export interface Level {
  readonly requested: number;
  readonly allocatable: number;
}

/** A wait with a known end: back-off, grace, pull. The stage draws it as a ring. */
export interface Wait {
  readonly since: number;
  readonly until: number;
}

/** A daemon on a machine: etcd, kube-apiserver, kubelet, containerd, flanneld… */
export interface ComponentView {
  readonly name: string;
  readonly pid: number | undefined;
  readonly isRunning: boolean;
}

export interface MachineView {
  readonly name: string;
  readonly role: 'control-plane' | 'worker' | 'workstation' | 'load-balancer';
  readonly ip: string;
  readonly isOn: boolean;
  readonly isCableCut: boolean;
  /** What `kubectl get nodes` says: Ready, NotReady, `Ready,SchedulingDisabled`; absent: no node. */
  readonly nodeStatus?: string;
  /** Only where its Node is called otherwise than the machine. */
  readonly nodeName?: string;
  readonly notReady?: NotReady;
  readonly podCIDR?: string;
  readonly cpu?: Level;
  readonly memory?: Level;
  readonly taints: readonly string[];
  readonly components: readonly ComponentView[];
  /** In worlds whose cluster is still to be built. */
  readonly inventory?: InventoryView;
  /** The last command of kubeadm that went through phases here. */
  readonly kubeadm?: KubeadmRun;
  /** Where etcd has, or had, more than one member. */
  readonly raft?: RaftView;
}

/** Why a Node is NotReady, by its condition Ready. */
export interface NotReady {
  readonly cause: 'network' | 'runtime' | 'silent' | 'other';
  readonly message: string;
}

/** A setting of the operating system that matters to a node. */
export interface SettingView {
  readonly name: 'swap' | 'ip_forward' | 'br_netfilter' | 'SELinux' | 'firewalld';
  readonly isOn: boolean;
  /** It is as a node wants it. */
  readonly isFit: boolean;
}

/** The place of a package that a node needs. */
export interface PackageView {
  readonly name: 'containerd' | 'kubelet' | 'kubeadm' | 'kubectl';
  /** `restarting`: it ends, and systemd starts it again. `no-cri`: it is set to answer no kubelet. */
  readonly state:
    'absent' | 'fetching' | 'installed' | 'running' | 'stopped' | 'restarting' | 'no-cri';
  /** Empty until it is installed. */
  readonly version: string;
  readonly isHeld: boolean;
  /** For its download, or its next start. */
  readonly wait?: Wait;
  /** While it is restarting: what it has said last. */
  readonly problem?: string;
}

/** What a machine has of all that a node needs. */
export interface InventoryView {
  readonly system: string;
  readonly hostname: string;
  readonly settings: readonly SettingView[];
  readonly packages: readonly PackageView[];
}

/** A phase of kubeadm, or one of the five steps of `join`, with what it has made so far. */
export interface KubeadmStep {
  readonly name: string;
  readonly state: 'ahead' | 'running' | 'done' | 'failed';
  readonly files: readonly string[];
  /** `ConfigMap/cluster-info`. */
  readonly objects: readonly string[];
  readonly images: readonly string[];
}

/** A command of kubeadm on one machine. Phases that are run one by one add up to one run. */
export interface KubeadmRun {
  readonly command: string;
  readonly pid: number;
  readonly state: 'running' | 'done' | 'failed' | 'interrupted';
  readonly steps: readonly KubeadmStep[];
  /** The name of the step that was begun last. */
  readonly current: string;
  /** A single phase was asked for. */
  readonly isPartial: boolean;
  /** When it began or, once it has, ended. */
  readonly changedAt: number;
  /** The machine's Node has been Ready since its end. */
  readonly isSettled: boolean;
  readonly awaited?: Awaited | undefined;
  /** At its end kubeadm gives up. */
  readonly wait?: Wait | undefined;
  readonly problem?: string | undefined;
}

/** What a member of etcd believes; of one that is down, what it believed last. */
export interface RaftView extends Omit<RaftRecord, 'type' | 'machine'> {
  /** The terms of its last entries, up to `lastIndex`. */
  readonly log: readonly number[];
  /** Components of this machine that hold their Lease: the others of their kind stand by. */
  readonly leases: readonly string[];
}

/** Whether a machine is, or is meant to become, a node. */
export const isForCluster = ({ role }: Pick<MachineView, 'role'>): boolean =>
  role === 'control-plane' || role === 'worker';

/** Whether a namespace holds the cluster's own components rather than the user's objects. */
export const isSystemNamespace = (namespace: string): boolean =>
  namespace.startsWith('kube-') || namespace === 'local-path-storage';
