/**
 * The messages between the page and the director (the worker that runs a session). They are plain
 * data. Times are simulated milliseconds since the world's epoch unless a name says otherwise.
 */
import type { HomeFile } from '../lib/file-import.ts';
import type { Completion } from '../lib/tab-completion.ts';
import type { Lesson, LessonMove, LessonView } from '../lesson/lesson.ts';
import type { SessionProblem, SessionFile } from '../session/session-file.ts';
import type { Input } from '../world/inputs/input.ts';
import type { BrowserView } from './queries/browser-view.ts';
import type { DiagramRequest, DiagramView, StateBreakpoint, StateHit } from './diagrams/types.ts';
import type { Activity } from './activity.ts';
import type { BindingTarget, InCluster, MemberState } from './cluster-views.ts';
import type { Inspection, InspectorSubject } from './inspection.ts';
import type { HollowNodeView, MachineView, Wait } from './machine-views.ts';
import type { SessionDifference } from '../lib/session-difference.ts';

/** Re-exported so that the page's texts use the controller's real value. */
export { nodeMonitorGracePeriodMs } from '../k8s/controllers/node-lifecycle/grace-period.ts';

export type {
  Bilingual,
  CatalogueEntry,
  CheatSheetEntry,
  CheatSheetPart,
  Course,
  LearnerAction,
  LessonModule,
  Solutions,
} from '../lesson/course.ts';
export type { SessionDifference };
export type * from './queries/browser-view.ts';
export type * from './activity.ts';
export type * from './cluster-views.ts';
export type * from './diagrams/types.ts';
export type * from './inspection.ts';
export type { Reason, ReasonArguments } from '../k8s/client/reason.ts';
export * from './machine-views.ts';
export type * from '../lesson/lesson.ts';
export type { ResultFile } from '../lesson/results/result.ts';
export type * from '../lesson/words.ts';
export type * from '../lesson/exams-data.ts';

export type {
  HistoryMark,
  SessionProblem,
  SavedBranch,
  SessionFile,
  SessionRecord,
  TimedMove,
} from '../session/session-file.ts';
export type { Fault, Input, TimedInput } from '../world/inputs/input.ts';
/** A proxy for a director behind a WebSocket. */
export { remoteDirector } from './director-calls.ts';
export { depthProblem } from '../session/session-limits.ts';
export { cleanPastedText } from '../api/pasted-text.ts';

// ── The cluster view ──────────────────────────────────────────────────────────────────────────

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
  /** While it is being deleted: the grace period. */
  readonly grace?: Wait;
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
  readonly machines: readonly MachineView[];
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
  /** The laptop's web browser. Absent when unchanged. */
  readonly browser?: BrowserView;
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
export interface OpenFile {
  readonly machine: string;
  readonly path: string;
  readonly text: string;
}

export interface TerminalText {
  readonly terminal: string;
  readonly text: string;
  /** True while the shell waits for a command. */
  readonly isAtPrompt: boolean;
  /** How many prompts the shell has shown: it grows by one when a command line has finished. */
  readonly prompts?: number;
}

// ── Playback ──────────────────────────────────────────────────────────────────────────────────

/** `explain` slows down for interesting events and speeds through idle time. */
export type Pace = 'explain' | number;

/** A branch of the session, described relative to the shown branch. */
export interface Branch {
  readonly id: string;
  /** When it diverges from the shown branch. For the shown branch, its latest fork. */
  readonly forkedAt: number;
  /** How far it had been played when it was left. For the shown branch use `Playback.until`. */
  readonly until: number;
  /** Its first few inputs that the shown branch lacks, as typed, oldest first. */
  readonly done: readonly { readonly at: number; readonly what: string }[];
  /** The first input of the shown branch that it lacks. */
  readonly without?: string;
}

/** An input that was undone, and the branch that still has it. */
export interface UndoneInput {
  /** The input as typed. Empty if it has no text, as with Ctrl-C. */
  readonly what: string;
  readonly at: number;
  readonly branch: string;
}

/** Sent with each update. */
export interface Playback {
  readonly isPlaying: boolean;
  readonly pace: Pace;
  /** Simulated seconds per real second right now. */
  readonly factor: number;
  /** When the cluster was up and the page opened: the left end of the timeline. */
  readonly openAt: number;
  /** How far this branch has been played: the right end of the timeline. */
  readonly until: number;
  readonly branch: string;
  /** The shown branch comes first. */
  readonly branches: readonly Branch[];
  readonly canUndo: boolean;
  readonly isSeeking: boolean;
  /** The breakpoint that paused playback. */
  readonly stoppedBy?: string;
  /** The details, if that was a breakpoint on a statechart's state. */
  readonly stateHit?: StateHit;
  /** The world is shared with other clients, so it has one branch and no undo. */
  readonly isServed?: true;
}

/** `pod-failed`: stop when a Pod fails or crashes; and so on. */
export type Breakpoint =
  | 'pod-failed'
  | 'pod-ready'
  | 'node-not-ready'
  | 'warning-event'
  | StateBreakpoint;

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

// ── Inspecting ────────────────────────────────────────────────────────────────────────────────

export type { Completion };

/** The result of a server-side dry run of `apply`: each object's YAML before and after. */
export interface DiffView {
  readonly error?: string;
  readonly objects: readonly {
    readonly name: string;
    readonly before: string;
    readonly after: string;
  }[];
}

/** An error thrown in a worker, with the last good time and the session up to that time. */
export interface CrashReport {
  readonly message: string;
  readonly lastGood: number;
  readonly session: SessionFile;
}

// ── The director's API (through Comlink) ──────────────────────────────────────────────────────

export interface OpenRequest {
  readonly session?: SessionFile;
  readonly world?: string;
  readonly seed?: number;
  /** The lesson of the saved session, or the lesson to start in a new session. */
  readonly lesson?: Lesson;
}

export type UpdateListener = (update: ViewUpdate, playback: Playback) => void;

/** The arguments of one call to an update listener. */
export interface UpdateMessage {
  readonly update: ViewUpdate;
  readonly playback: Playback;
}

/** The current and the target time of a replay, in simulated ms. */
export interface ReplayProgress {
  readonly now: number;
  readonly until: number;
}

/** One of the user's objects that is not making progress. */
export interface StuckObject extends InCluster {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** Kubernetes' reason, such as `ImagePullBackOff`, or our `NoPods`, `NoAddress`, `Finalizers`. */
  readonly reason: string;
  /** Kubernetes' message. May be empty. */
  readonly message: string;
  /** For an image that cannot be pulled: the command that creates the missing stand-ins. */
  readonly standInCommand?: string;
}

export interface Director {
  /** Opens a world or a session. Resumes playing, unless it was saved while showing the past. */
  open(opening: OpenRequest): Promise<SessionProblem | undefined>;
  /** Returns how the open session differs from its saved state. */
  differences(): Promise<readonly SessionDifference[]>;
  /** Calls the listener at most 60 times a second, when the state or the time has changed. */
  subscribe(listener: UpdateListener, crashed: (crash: CrashReport) => void): Promise<void>;
  /** Enters an input. In the past this forks a branch; while paused it resumes playback. */
  act(input: Input): Promise<void>;
  /** Returns the command in a line that the lesson's step does not allow, if any. */
  refusedIn(line: string): Promise<string | undefined>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /** @param allowance simulated ms after which the clock stops, until more is allowed. For tests. */
  setPace(pace: Pace, allowance?: number): Promise<void>;
  setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void>;
  /** Seeks to a time on the current branch. */
  seek(at: number): Promise<void>;
  /** Moves to the next (or previous) write, and pauses. */
  step(direction: 1 | -1): Promise<void>;
  /** Forks a new branch just before the last visible input, and pauses there. */
  undo(): Promise<UndoneInput | undefined>;
  /** Starts a lesson step, or answers a lesson's question. */
  move(move: LessonMove): Promise<void>;
  /** Restarts the current lesson step, without the inputs made since it started. */
  restartStep(): Promise<void>;
  /** @param at the time to show. Defaults to the end of the branch. */
  switchBranch(id: string, at?: number): Promise<void>;
  /** Returns a preview of another time, or undefined if a newer request replaced this one. */
  preview(at: number): Promise<ClusterPreview | undefined>;
  inspect(subject: InspectorSubject): Promise<Inspection | undefined>;
  diagram(request: DiagramRequest): Promise<DiagramView | undefined>;
  /** Returns one of the user's objects that is stuck, if any. */
  stuck(): Promise<StuckObject | undefined>;
  complete(terminal: string, line: string, cursor: number): Promise<Completion>;
  /** Files on the console's machine: paths below the home directory. */
  files(): Promise<readonly string[]>;
  homeFiles(): Promise<readonly HomeFile[]>;
  readFile(path: string): Promise<string | undefined>;
  diff(manifest: string): Promise<DiffView>;
  /** JSON Schema of all kinds of this world, for the editor. */
  schema(): Promise<unknown>;
  /** @param isQuick whether to leave the session's record as it is, and answer at once. */
  export(isQuick?: boolean): Promise<SessionFile>;
  /** Returns undefined if no replay is running. */
  replayProgress(): Promise<ReplayProgress | undefined>;
  /** Returns performance counters. It waits for the shards, so an answer shows that all are alive. */
  stats(): Promise<Readonly<Record<string, number>>>;
}

// ── The same API over a WebSocket, for a served world ─────────────────────────────────────────

/** A message from the page: a method call, or an acknowledgement of the last update. */
export type PageMessage =
  | {
      readonly id: number;
      readonly call: Exclude<keyof Director, 'subscribe'>;
      readonly with: readonly unknown[];
    }
  | { readonly heard: number };

/** A message to the page: a call's result, or an update. */
export type ServedMessage =
  | { readonly id: number; readonly value?: unknown; readonly failed?: string }
  | { readonly update: ViewUpdate; readonly playback: Playback; readonly count: number };
