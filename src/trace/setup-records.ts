/** History's records of how machines are made a cluster: what they have, and what kubeadm does. */

/** An installed package. */
export interface InventoryPackage {
  readonly name: string;
  readonly version: string;
  readonly isHeld: boolean;
}

/** What a machine has of all that a node needs. Told after its boot, and whenever it changes. */
export interface InventoryRecord {
  readonly type: 'inventory';
  readonly machine: string;
  /** `Ubuntu 24.04.2 LTS`. */
  readonly system: string;
  readonly hostname: string;
  readonly hasSwap: boolean;
  /** /etc/fstab names swap. */
  readonly hasSwapAtBoot: boolean;
  readonly isForwarding: boolean;
  /** Absent where the kernel has no SELinux. */
  readonly selinux?: 'enforcing' | 'permissive';
  /** containerd's config.toml leaves the plugin on that answers kubelets. */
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

/** A unit of systemd has come into another state. */
export interface UnitRecord {
  readonly type: 'unit';
  readonly machine: string;
  /** `kubelet`. */
  readonly unit: string;
  readonly state: string;
  /** When it is started again, after it has ended. */
  readonly dueAt?: number;
  /** Then, too: the last line that it has written to the journal. */
  readonly lastLine?: { readonly text: string };
}

/** What kubeadm may have to wait for. */
export type Awaited =
  'images' | 'kubelet' | 'control-plane' | 'cluster-info' | 'certificate' | 'etcd';

/** One step of a run of kubeadm. */
export type KubeadmEvent =
  /** The phases that it is going to run, without those below them. */
  | { readonly event: 'plan'; readonly phases: readonly string[] }
  /** A phase is named by its path: `certs`, `certs/ca`. */
  | { readonly event: 'begin' | 'done'; readonly phase: string }
  | { readonly event: 'file'; readonly path: string }
  | { readonly event: 'object'; readonly kind: string; readonly name: string; readonly uid: string }
  /** Lasts until the next step; at `dueAt` it gives up. */
  | { readonly event: 'wait'; readonly for: Awaited; readonly dueAt?: number }
  /** Discovery is over. `isPinned`: the CA was compared with a hash. */
  | { readonly event: 'trust'; readonly server: string; readonly isPinned: boolean }
  | {
      readonly event: 'end';
      readonly outcome: 'done' | 'failed' | 'interrupted';
      /** As it was printed. */
      readonly problem?: string;
    };

/** A step, and whose it is. */
export type KubeadmRecord = KubeadmEvent & {
  readonly type: 'kubeadm';
  readonly machine: string;
  readonly pid: number;
  /** `init`, `join`, `reset`, `token`. */
  readonly command: string;
};

export type SetupRecord = InventoryRecord | DownloadRecord | UnitRecord | KubeadmRecord;

/** Whether a phase of `kubeadm reset` has come to its end: the last one, if none is named. */
export const isResetDone = (record: KubeadmRecord, phase = 'cleanup-node'): boolean =>
  record.command === 'reset' && record.event === 'done' && record.phase === phase;
