/** The views that the page draws, as plain data. Times are simulated ms since the world's epoch. */
import type { Assumptions } from '../lib/assumptions.ts';
import type { ExpansionEvent, PagerEvent, PagerOptions } from '../host/terminals/screen-report.ts';
import type { EditorState } from '../host/terminals/editing.ts';
import type { LessonView } from '../lesson/lesson.ts';
import type { Activity } from './activity.ts';
import type { BindingTarget, InCluster, MemberState } from './cluster-views.ts';
import type { HollowNodeView, MachineView, Wait } from './machine-views.ts';
import type { BrowserView } from './queries/browser-view.ts';
import type { BackendView, NamespacedName, PortMapping, Requirement } from './reference-views.ts';
import type { MissingFile } from '../lib/web/downloads.ts';
import type { TrafficUpdate } from '../lib/traffic/visitors.ts';

export type * from './queries/browser-view.ts';
export type * from './activity.ts';
export type * from './cluster-views.ts';
export type * from './diagrams/types.ts';
export type * from './inspection.ts';
export type * from './usage/usage-data.ts';
export * from './machine-views.ts';
export * from './provider-views.ts';
export * from './reference-views.ts';

/** How a Pod or container is drawn. The status text next to it is Kubernetes' own. */
export type DisplayState =
  | 'pending'
  | 'pulling'
  | 'creating'
  | 'running'
  | 'ready'
  | 'backoff'
  | 'terminating'
  | 'unknown'
  | 'succeeded'
  | 'failed';

export interface ContainerView {
  readonly name: string;
  readonly image: string;
  readonly isStandIn?: boolean;
  readonly isInit: boolean;
  readonly look: DisplayState;
  /** `Running`, `CrashLoopBackOff`, `ContainerCreating`, `Completed`… */
  readonly status: string;
  readonly isReady: boolean;
  readonly restarts: number;
  readonly wait?: Wait;
}

export interface PodView extends InCluster {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** The machine that it is bound to. */
  readonly node?: string;
  readonly ip?: string;
  readonly look: DisplayState;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  /** The READY column. */
  readonly ready: string;
  readonly labels: Readonly<Record<string, string>>;
  /** uid of its controller. */
  readonly owner?: string;
  /** The pause process: absent before the sandbox exists and after it died. */
  readonly pausePid?: number;
  readonly hostNetwork: boolean;
  readonly containers: readonly ContainerView[];
  /** The assumptions of its stand-ins, once they have started. */
  readonly assumptions?: readonly Assumptions[];
  /** While it is being deleted: the grace period. */
  readonly grace?: Wait;
  /** The words for its shortage of CPU. The page adds them from a query, since usage is not in the trace. */
  readonly cpuSign?: string;
  /** The CSS colour of its image in the visitors' chart. The page adds it. */
  readonly versionColour?: string;
  /** The ConfigMaps, Secrets, claims and ServiceAccount that it uses, as in `ConfigMap/web`. */
  readonly uses?: readonly string[];
  readonly createdAt: number;
}

export type ActivityChange = Pick<Activity, 'id'> & Partial<Activity>;
export type PodChange = Pick<PodView, 'uid'> & Partial<PodView>;

/** An object that owns Pods, directly or indirectly. */
export interface OwnerView extends InCluster {
  readonly uid: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly owner?: string;
  readonly wanted: number;
  readonly actual: number;
  readonly ready: number;
  readonly selector: Readonly<Record<string, string>>;
  /** For a ReplicaSet: its image, which distinguishes revisions. */
  readonly note?: string;
  /** For a ReplicaSet: its revision. The highest is the Deployment's desired version. */
  readonly revision?: number;
  readonly uses?: PodView['uses'];
  /** The labels of its Pod template. */
  readonly podLabels?: PodView['labels'];
  /** For a StatefulSet: the names of its volume claim templates. */
  readonly claimTemplates?: readonly string[];
  /** The image of the Pod template's first container. */
  readonly image?: string;
  /** Why it creates no Pods: `Suspended`, or the reason of a failure. */
  readonly condition?: string;
  /** For a workload: what the stand-ins in its Pods have reported last. It outlasts the Pods. */
  readonly assumptions?: PodView['assumptions'];
  readonly isTerminating: boolean;
}

export interface ServiceView extends InCluster {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly type: string;
  /** `None` for a headless Service. */
  readonly clusterIP: string;
  /** The address that a load balancer has given it. */
  readonly externalIP?: string;
  readonly ports: readonly string[];
  /** Absent in a picture that an earlier release stored. */
  readonly mappings?: readonly PortMapping[];
  readonly externalName?: string;
  readonly selector: Readonly<Record<string, string>>;
  /** The ready endpoints from its EndpointSlices: uids of Pods, or addresses for other targets. */
  readonly endpoints: readonly string[];
}

/** An object without its own shape in the cluster view: a ConfigMap, a volume, an Ingress… */
export interface CardView extends InCluster {
  readonly uid: string;
  readonly kind: string;
  /** Empty for cluster-scoped objects. */
  readonly namespace: string;
  readonly name: string;
  /** A short summary, such as its keys, size or host. */
  readonly note: string;
  /** The objects that it refers to, as in `Service/web`, and the labels of the Pods it selects. */
  readonly leadsTo?: readonly string[];
  readonly selector?: Readonly<Record<string, string>>;
  /** Set if the selector also has expressions, so that it may match fewer Pods than `selector`. */
  readonly hasExpressions?: true;
  /** An autoscaler's current and target values, as in `cpu: 80%/50%`. */
  readonly metrics?: readonly string[];
  /** Further lines, such as a Role's rules or a quota's usage. */
  readonly details?: readonly string[];
  /** For an Ingress, a Gateway or a route: its Services, parent Gateways and TLS Secrets. */
  readonly backends?: readonly BackendView[];
  readonly gateways?: readonly NamespacedName[];
  readonly needs?: readonly Requirement[];
  /** Set for Karmada's Cluster. */
  readonly member?: MemberState;
  /** Set for Karmada's ResourceBinding. */
  readonly targets?: readonly BindingTarget[];
  readonly isTerminating: boolean;
}

/** Where a message starts or ends: a component or a Pod on a machine, or the machine's NIC. */
export interface FlightEndpoint {
  readonly machine: string;
  readonly component?: string;
  readonly pod?: string;
}

/** A message in flight. Its position is computed from the time alone. */
export interface Flight {
  readonly id: string;
  readonly from: FlightEndpoint;
  readonly to: FlightEndpoint;
  readonly sentAt: number;
  readonly dueAt: number;
  readonly kind: 'read' | 'write' | 'watch' | 'answer' | 'packet' | 'etcd' | 'heartbeat' | 'vote';
  /** `PATCH deployments/web`, `GET / HTTP/1.1`. */
  readonly what: string;
  /** A packet inside VXLAN: the inner and the outer addresses. */
  readonly inner?: string;
  readonly outer?: string;
  readonly isDropped?: boolean;
}

/** An event that is marked on the timeline. */
export interface Tick {
  readonly at: number;
  readonly kind:
    | 'input'
    | 'fault'
    | 'created'
    | 'ready'
    | 'deleted'
    | 'warning'
    | 'failed'
    | 'node';
  /** Kubernetes' own terms, or the typed command. Never translated. */
  readonly what: string;
  readonly uid?: string;
}

/** The changes since the last update. With `reset`, they replace all earlier state. */
export interface ViewUpdate {
  readonly now: number;
  readonly reset: boolean;
  /**
   * Set if a seek has led here. Machines, objects and ticks are changes as usual, and whatever is
   * absent is unchanged. `flights`, `story`, `traffic` and each listed terminal are whole.
   */
  readonly isJump?: true;
  /** In a jump that brings objects back: the uids of all objects, in the order of a reset. */
  readonly order?: readonly string[];
  readonly machines: readonly MachineView[];
  /** The names of machines that no longer exist. Absent when there are none. */
  readonly removedMachines?: readonly string[];
  /** Absent when there are none. */
  readonly hollowNodes?: readonly HollowNodeView[];
  readonly pods: readonly PodView[];
  /** The changed fields of Pods that the page already has. */
  readonly podChanges?: readonly PodChange[];
  /** Set if objects were written, but their views stayed the same and are left out. */
  readonly hasOtherWrites?: true;
  readonly owners: readonly OwnerView[];
  readonly services: readonly ServiceView[];
  /** Absent when there are none. */
  readonly cards?: readonly CardView[];
  /** uids of objects that are gone. */
  readonly removed: readonly string[];
  readonly flights: readonly Flight[];
  readonly ticks: readonly Tick[];
  /** Narration sentences that are new or extended. Absent when there are none. */
  readonly story?: readonly Activity[];
  /** The changed fields of sentences that the page already has. */
  readonly storyChanges?: readonly ActivityChange[];
  /** New text on terminals; with `reset`, the whole of it. */
  readonly terminals: readonly TerminalText[];
  /** All files that are open in an editor; absent when that has not changed. */
  readonly openFiles?: readonly OpenFile[];
  /** Absent when unchanged; with `reset`, also when there are none. */
  readonly notSimulated?: readonly NotSimulatedView[];
  /** The files that commands have just asked for, and that Kubarium lacks. */
  readonly missingFiles?: readonly MissingFile[];
  /** The details of an internal error that ended a program or a request since the last update. */
  readonly panic?: string;
  /** The laptop's web browser. Absent when unchanged. */
  readonly browser?: BrowserView;
  /** Absent when unchanged; with `reset`, also when there has been none. */
  readonly traffic?: TrafficUpdate;
  /** Absent when it has not changed; with `reset`, also when there is no lesson. */
  readonly lesson?: LessonView;
}

/** Valid settings of a running program that have no effect in the simulation. */
export interface NotSimulatedView {
  readonly program: string;
  /** The object that has the settings, such as `Ingress default/web`; may be empty. */
  readonly subject: string;
  readonly settings: readonly string[];
}

/** A file that a program has opened in the editor and is waiting for. */
export interface OpenFile extends EditorState {
  readonly machine: string;
  readonly path: string;
}

export type { PagerOptions };

/** Output, or an event. `pager-output` is output that a pager has already got as text. */
export type TerminalPart =
  | ExpansionEvent
  | PagerEvent
  | { readonly is: 'output' | 'pager-output'; readonly text: string };

export interface TerminalText {
  readonly terminal: string;
  readonly text: string;
  /** True while the shell waits for a command. */
  readonly isAtPrompt: boolean;
  /** How many prompts the shell has shown: it grows by one when a command line has finished. */
  readonly prompts?: number;
  /** The exit status at the last prompt, unless it was 0. */
  readonly status?: number | undefined;
  /** At a prompt: the shell's folder, unless it is the home folder. */
  readonly directory?: string | undefined;
  /** At a prompt: whether the shell is another user's, or a container's. */
  readonly isOtherShell?: true | undefined;
  /** The last line that was entered at the prompt. */
  readonly command?: string;
  /** Set when the terminal has closed. Its text is gone with it. */
  readonly isClosed?: true;
  /** The new text again, in order with the events. Absent if there were none. */
  readonly parts?: readonly TerminalPart[];
}

/**
 * A short summary of the cluster at some time of the shown branch, for a preview without seeking.
 */
export interface ClusterPreview {
  readonly at: number;
  /** The cluster's machines, with the display states of the learner's Pods on them. */
  readonly machines: readonly {
    readonly name: string;
    readonly isOn: boolean;
    readonly pods: readonly DisplayState[];
  }[];
  /** Pods without a node. */
  readonly waiting: readonly DisplayState[];
  /** The top-level Pod owners. */
  readonly owners: readonly Pick<OwnerView, 'kind' | 'name' | 'ready' | 'wanted'>[];
}
