/** The narration as language-independent data: one Activity for each sentence. */
import type { Reason } from '../k8s/client/reason.ts';
import type { InCluster } from './cluster-views.ts';
import type { ActingProgram } from './acting-program.ts';

/** The kind of event that a sentence describes. The page's dictionaries have a text for each. */
export type ActivityType =
  // Any object
  | 'created'
  | 'changed'
  | 'stopping'
  | 'deleted'
  | 'webhook-called'
  // Pod owners
  | 'scaled'
  | 'renewed'
  | 'complete'
  // Pods
  | 'relabelled'
  | 'released'
  | 'adopted'
  | 'placed'
  | 'unplaced'
  | 'ready'
  | 'unready'
  | 'finished'
  | 'grace-shortened'
  // Services
  | 'joined'
  | 'left'
  // The kubelet
  | 'grounded'
  | 'pulling'
  | 'unpullable'
  | 'started'
  | 'ended'
  | 'backing-off'
  | 'halted'
  // Nodes
  | 'silent'
  | 'lost'
  | 'strayed'
  | 'tainted'
  | 'evicting'
  | 'evicted'
  | 'untainted'
  | 'returned'
  | 'cordoned'
  | 'uncordoned'
  // Visitors
  | 'visitor-rate'
  | 'requests-failing'
  | 'requests-recovered'
  // Machines that come and go, and a provider's disks
  | 'machine-created'
  | 'machine-deleted'
  | 'disk-created'
  | 'disk-attached'
  | 'disk-detached'
  | 'disk-resized'
  | 'disk-deleted'
  // Karmada
  | 'propagated'
  | 'member-lost'
  | 'member-ready'
  // The learner's actions
  | 'powered-off'
  | 'powered-on'
  | 'zone-powered-off'
  | 'zone-powered-on'
  | 'shut-down'
  | 'erased'
  | 'booted'
  | 'cable-cut'
  | 'cable-mended'
  | 'process-killed'
  | 'container-killed'
  | 'pause-killed'
  | 'component-held'
  | 'component-stepped'
  | 'component-released'
  | 'unit-stopped'
  | 'unit-started'
  | 'visited'
  | 'helm-release'
  | SetupActivityType
  | RaftActivityType;

/** Steps in setting up machines as a cluster. */
export type SetupActivityType =
  | 'configured'
  | 'renamed'
  | 'downloading'
  | 'installed'
  | 'uninstalled'
  | 'held'
  | 'crash-looping'
  | 'phase'
  | 'awaiting'
  | 'trusted'
  | 'static-started'
  | 'csr-made'
  | 'csr-approved'
  | 'csr-signed'
  | 'registered'
  | 'unfit'
  | 'kubeadm-done'
  | 'kubeadm-failed';

/** Raft events among etcd members, and leader election among control plane components. */
export type RaftActivityType =
  | 'pre-voting'
  | 'campaigning'
  | 'voted'
  | 'elected'
  | 'following'
  | 'stepped-down'
  | 'learner-added'
  | 'voter-added'
  | 'member-removed'
  | 'stranded'
  | 'took-over';

/** An object or machine that a sentence mentions. */
export interface NarratedObject {
  readonly kind: string;
  readonly name: string;
  /** Its key in the cluster view: a uid, or `machine/worker-1`. */
  readonly key: string;
  /** For a Pod: the node it is bound to. */
  readonly node?: string;
  /** The name has a generated suffix, which distinguishes it from its siblings. */
  readonly isGenerated?: true;
}

/** One sentence of the narration: who did what to which objects, and why. */
export interface Activity extends InCluster {
  /** Increases with each sentence. An id is sent again when its sentence gains more objects. */
  readonly id: number;
  readonly at: number;
  /** The user's name: `system:kube-scheduler`, `kubernetes-admin`. */
  readonly by: string;
  /** Set if a user's program did it. Views then name the program, not the user. */
  readonly program?: ActingProgram | undefined;
  readonly did: ActivityType;
  /** The first few objects; `count` is the total. */
  readonly things: readonly NarratedObject[];
  readonly count: number;
  /** Values from the trace that the sentence's text uses. */
  readonly facts: Readonly<Record<string, string | number>>;
  /** The reason that the client gave for its write, if any. */
  readonly because?: Reason | undefined;
  /** The objects' reasons differ in their values. `because` is that of the first. */
  readonly hasMixedReasons?: true;
  /** A starting point or the restoring of a session did it, with the learner's credentials. */
  readonly isAutomatic?: true;
  /** Its wait ended before it was due. `dueAt` is then the time of that end. */
  readonly isCutShort?: boolean;
  /** When the wait that this activity starts will end, in simulated ms. */
  readonly dueAt?: number;
}
