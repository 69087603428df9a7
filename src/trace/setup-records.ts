/** The trace records of building a cluster: each machine's prerequisites, and kubeadm's steps. */

/** An installed package. */
export interface InventoryPackage {
  readonly name: string;
  readonly version: string;
  readonly isHeld: boolean;
}

/** A machine's state regarding a node's prerequisites. Traced after boot and on every change. */
export interface InventoryRecord {
  readonly type: 'inventory';
  readonly machine: string;
  /** `Ubuntu 24.04.2 LTS`. */
  readonly system: string;
  readonly hostname: string;
  readonly hasSwap: boolean;
  /** Whether /etc/fstab lists swap. */
  readonly hasSwapAtBoot: boolean;
  readonly isForwarding: boolean;
  /** Absent if the kernel has no SELinux. */
  readonly selinux?: 'enforcing' | 'permissive';
  /** Whether containerd's config.toml leaves the CRI plugin enabled. */
  readonly hasCri: boolean;
  readonly modules: readonly string[];
  readonly packages: readonly InventoryPackage[];
}

/** A package manager fetches a package. */
export interface DownloadRecord {
  readonly type: 'download';
  readonly machine: string;
  readonly name: string;
  readonly dueAt: number;
}

/** A systemd unit has changed state. */
export interface UnitRecord {
  readonly type: 'unit';
  readonly machine: string;
  /** `kubelet`. */
  readonly unit: string;
  readonly state: string;
  /** When it will be restarted, after it has exited. */
  readonly dueAt?: number;
  /** Set with `dueAt`: the last line that it wrote to the journal. */
  readonly lastLine?: { readonly text: string };
}

/** The things that kubeadm waits for. */
export type KubeadmWaitTarget =
  | 'images'
  | 'kubelet'
  | 'control-plane'
  | 'cluster-info'
  | 'certificate'
  | 'etcd';

/** One step of a run of kubeadm. */
export type KubeadmEvent =
  /** The top-level phases that it is going to run. */
  | { readonly event: 'plan'; readonly phases: readonly string[] }
  /** A phase is named by its path: `certs`, `certs/ca`. */
  | { readonly event: 'begin' | 'done'; readonly phase: string }
  | { readonly event: 'file'; readonly path: string }
  | { readonly event: 'object'; readonly kind: string; readonly name: string; readonly uid: string }
  /** The wait lasts until the next event, and times out at `dueAt`. */
  | { readonly event: 'wait'; readonly for: KubeadmWaitTarget; readonly dueAt?: number }
  /** Discovery is over. `isPinned`: the CA was compared with a hash. */
  | { readonly event: 'trust'; readonly server: string; readonly isPinned: boolean }
  | {
      readonly event: 'end';
      readonly outcome: 'done' | 'failed' | 'interrupted';
      /** The error, as it was printed. */
      readonly problem?: string;
    };

/** An event, with the machine and process that it belongs to. */
export type KubeadmRecord = KubeadmEvent & {
  readonly type: 'kubeadm';
  readonly machine: string;
  readonly pid: number;
  /** `init`, `join`, `reset`, `token`. */
  readonly command: string;
};

export type SetupRecord = InventoryRecord | DownloadRecord | UnitRecord | KubeadmRecord;

/** Whether a record ends a phase of `kubeadm reset`; by default the last phase. */
export const isResetDone = (record: KubeadmRecord, phase = 'cleanup-node'): boolean =>
  record.command === 'reset' && record.event === 'done' && record.phase === phase;
