/**
 * What passes between the page and the director (the worker that runs a session): plain data only.
 * Times are simulated milliseconds since the world's epoch unless a name says otherwise.
 */
import type { Lesson, LessonMove, LessonView } from '../lesson/lesson.ts';
import type { Refusal, SessionFile } from '../world/session-file.ts';
import type { Input } from '../world/input.ts';
import type { BrowserView } from './queries/browser-view.ts';
import type { Activity } from './activity.ts';
import type { MachineView, Wait } from './machine-views.ts';

/** A figure that the page tells: out of the program that keeps to it. */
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
export type * from './queries/browser-view.ts';
export type * from './activity.ts';
export * from './machine-views.ts';
export type * from '../lesson/lesson.ts';
export { solvedStepsOf, resultOf, type ResultFile } from '../lesson/result.ts';
export { isReadOnlyCommand } from '../lesson/read-only-commands.ts';
export { editionOf, stepsOfEdition } from '../lesson/editions.ts';
export type * from '../lesson/words.ts';
export { plainText, sentencesIn, textOfSpan } from '../lesson/plain-text.ts';

export type {
  Mark,
  Refusal,
  SavedBranch,
  SessionFile,
  SessionRecord,
  TimedMove,
} from '../world/session-file.ts';
export type { Fault, Input, TimedInput } from '../world/input.ts';
/** A director at the other end of a line, for the page. */
export { remoteDirector } from './director-calls.ts';
/** The words of a lesson's faults (`power-off worker-1`) as what the hand does. */
export { faultOf } from '../world/fault-words.ts';
export { interruptionIn } from '../world/interruption.ts';
export { asMeant } from '../api/as-meant.ts';

// ── What the stage shows ──────────────────────────────────────────────────────────────────────

/** The looks a Pod or container can have; the words beside them are Kubernetes' own. */
export type Look =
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
  readonly isInit: boolean;
  readonly look: Look;
  /** `Running`, `CrashLoopBackOff`, `ContainerCreating`, `Completed`… */
  readonly status: string;
  readonly isReady: boolean;
  readonly restarts: number;
  readonly wait?: Wait;
}

export interface PodView {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** Machine it is bound to. */
  readonly node?: string;
  readonly ip?: string;
  readonly look: Look;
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
  /** Settings and volumes of its namespace that it uses, as `ConfigMap/web`. */
  readonly uses?: readonly string[];
  readonly createdAt: number;
}

/** Something that owns Pods, directly or not. */
export interface OwnerView {
  readonly uid: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly owner?: string;
  readonly wanted: number;
  readonly actual: number;
  readonly ready: number;
  readonly selector: Readonly<Record<string, string>>;
  /** For a ReplicaSet: its image, which tells revisions apart. */
  readonly note?: string;
  /** Of a Deployment's ReplicaSets the one with the highest is the version that is wanted. */
  readonly revision?: number;
  readonly isTerminating: boolean;
}

export interface ServiceView {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly type: string;
  /** `None` for a headless one. */
  readonly clusterIP: string;
  readonly ports: readonly string[];
  readonly selector: Readonly<Record<string, string>>;
  /** What is ready behind it, as its EndpointSlices say: uids of Pods, addresses of others. */
  readonly endpoints: readonly string[];
}

/** What has no other form on the stage: a ConfigMap, a volume, an Ingress, a Namespace… */
export interface CardView {
  readonly uid: string;
  readonly kind: string;
  /** Empty for what belongs to the whole cluster. */
  readonly namespace: string;
  readonly name: string;
  /** What it says in few words: its keys, its size, its host. */
  readonly note: string;
  /** Objects that it names, as `Service/web`; and the Pods that it is about, by their labels. */
  readonly leadsTo?: readonly string[];
  readonly selector?: Readonly<Record<string, string>>;
  readonly isTerminating: boolean;
}

/** Where a message starts or ends: a component or a Pod on a machine, or the machine's NIC. */
export interface Place {
  readonly machine: string;
  readonly component?: string;
  readonly pod?: string;
}

/** A message on its way. Its position follows from the clock alone. */
export interface Flight {
  readonly id: string;
  readonly from: Place;
  readonly to: Place;
  readonly sentAt: number;
  readonly dueAt: number;
  readonly kind: 'read' | 'write' | 'watch' | 'answer' | 'packet' | 'etcd' | 'heartbeat' | 'vote';
  /** `PATCH deployments/web`, `GET / HTTP/1.1`. */
  readonly what: string;
  readonly because?: string;
  /** A packet inside VXLAN: the inner and the outer addresses. */
  readonly inner?: string;
  readonly outer?: string;
  readonly isDropped?: boolean;
}

/** A moment worth marking on the timeline. */
export interface Tick {
  readonly at: number;
  readonly kind:
    'input' | 'fault' | 'created' | 'ready' | 'deleted' | 'warning' | 'failed' | 'node';
  /** Kubernetes' own words, or the command typed: never translated. */
  readonly what: string;
  readonly uid?: string;
}

/** Changes since the last update. `reset` says: forget all that came before. */
export interface StageUpdate {
  readonly now: number;
  readonly reset: boolean;
  readonly machines: readonly MachineView[];
  readonly pods: readonly PodView[];
  readonly owners: readonly OwnerView[];
  readonly services: readonly ServiceView[];
  /** Absent when there are none. */
  readonly cards?: readonly CardView[];
  /** uids of objects that are gone. */
  readonly removed: readonly string[];
  readonly flights: readonly Flight[];
  readonly ticks: readonly Tick[];
  /** Sentences that are new or say more now; absent when there are none. */
  readonly story?: readonly Activity[];
  /** New text on terminals; with `reset`, the whole of it. */
  readonly terminals: readonly TerminalText[];
  /** All files that are open in an editor; absent when that has not changed. */
  readonly openFiles?: readonly OpenFile[];
  /** The web browser of the learner's machine; absent when it shows what it showed. */
  readonly browser?: BrowserView;
  /** Absent when it has not changed; with `reset`, also when there is no lesson. */
  readonly lesson?: LessonView;
}

/** A file that a program has given to an editor and waits for. */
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

/** `explain` slows down where something is worth seeing, and hurries through silence. */
export type Pace = 'explain' | number;

/** A history of the session, as it is seen from the one that is shown. */
export interface Branch {
  readonly id: string;
  /** Where it parts from the shown one; for that one itself, where it parted last. */
  readonly forkedAt: number;
  /** How far it was played when one left it; of the shown one `Playback.until` is newer. */
  readonly until: number;
  /** What was done there and not here, oldest first: as it was typed. Not all, when it is much. */
  readonly done: readonly { readonly at: number; readonly what: string }[];
  /** The first thing that was done here and not there. */
  readonly without?: string;
}

/** An input that was taken back, and the branch on which it is not. */
export interface TakenBack {
  /** As it was typed; empty for what has no words, as Ctrl-C. */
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
  /** The shown one first. */
  readonly branches: readonly Branch[];
  readonly canUndo: boolean;
  readonly isSeeking: boolean;
  /** Why it stopped by itself: the breakpoint that was met. */
  readonly stoppedBy?: string;
  /** The world is served to others, too: it has one history, and nobody takes that back. */
  readonly isServed?: true;
}

/** `pod-failed`: stop when a Pod fails or crashes; and so on. */
export type Breakpoint = 'pod-failed' | 'pod-ready' | 'node-not-ready' | 'warning-event';

/** What was at some moment of the shown history, in few words: for a look without going there. */
export interface Glimpse {
  readonly at: number;
  /** The cluster's machines, with the looks of the learner's own Pods on them. */
  readonly machines: readonly {
    readonly name: string;
    readonly isOn: boolean;
    readonly pods: readonly Look[];
  }[];
  /** Pods without a node. */
  readonly waiting: readonly Look[];
  /** What nothing else owns. */
  readonly owners: readonly Pick<OwnerView, 'kind' | 'name' | 'ready' | 'wanted'>[];
}

// ── Inspecting ────────────────────────────────────────────────────────────────────────────────

/** What was clicked: an object by uid, a machine, or a component of one. */
export type Subject =
  | { readonly type: 'object'; readonly uid: string }
  | { readonly type: 'machine'; readonly name: string }
  | { readonly type: 'component'; readonly machine: string; readonly name: string };

export interface EventLine {
  readonly type: string;
  readonly reason: string;
  readonly age: string;
  readonly from: string;
  readonly message: string;
  readonly count: number;
}

/** A statechart as data, with where it is now. */
export interface ChartView {
  /** `container`, `podWorker`, `nodeLease`… */
  readonly id: string;
  readonly subject: string;
  readonly value: string;
  readonly states: readonly { readonly path: string; readonly isFinal: boolean }[];
  readonly arrows: readonly {
    readonly from: string;
    readonly to: string;
    readonly on: string;
    /** Present on arrows that a running timer will take. */
    readonly dueAt?: number;
  }[];
}

/** One link of the chain of causes, newest first. */
export interface Cause {
  readonly at: number;
  /** Who wrote: `deployment-controller`, `kubelet worker-1`, `kubectl`. */
  readonly by: string;
  readonly what: string;
  readonly because: string;
}

export interface Inspection {
  readonly subject: Subject;
  readonly title: string;
  readonly kind: string;
  readonly yaml: string;
  readonly events: readonly EventLine[];
  readonly charts: readonly ChartView[];
  readonly why: readonly Cause[];
  /** Facts in a table: processes of a machine, routes, filter and score of a decision. */
  readonly tables: readonly {
    readonly title: string;
    readonly columns: readonly string[];
    readonly rows: readonly (readonly string[])[];
  }[];
}

export interface Completion {
  /** Where the word that is completed starts. */
  readonly from: number;
  readonly candidates: readonly string[];
}

/** What an apply would change, as the server says (dry run): per object, both as YAML. */
export interface DiffView {
  readonly error?: string;
  readonly objects: readonly {
    readonly name: string;
    readonly before: string;
    readonly after: string;
  }[];
}

/** A worker threw: the message, the session up to the last good moment, and that moment. */
export interface Crash {
  readonly message: string;
  readonly lastGood: number;
  readonly session: SessionFile;
}

// ── The director's doors (through Comlink) ────────────────────────────────────────────────────

export interface Opening {
  readonly session?: SessionFile;
  readonly world?: string;
  readonly seed?: number;
  /** The lesson that the session is of, or that a new session is to be of. */
  readonly lesson?: Lesson;
}

export type Listener = (update: StageUpdate, playback: Playback) => void;

/** What a listener has been told at one moment. */
export interface Report {
  readonly update: StageUpdate;
  readonly playback: Playback;
}

/** How far a replay has come, and where it goes: simulated ms. */
export interface ReplayProgress {
  readonly now: number;
  readonly until: number;
}

/** Something of the user's that does not get on. */
export interface Stuck {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The cluster's word for it, such as `ImagePullBackOff`; ours are `NoPods`, `NoAddress`, `Finalizers`. */
  readonly reason: string;
  /** The cluster's own sentence; may be empty. */
  readonly message: string;
}

/** How a saved history that another program has begun differs when this one plays it. */
export type Difference =
  /** A command that worked. */
  | { readonly what: 'fails'; readonly command: string }
  /** A name that was typed, and that no object has. */
  | { readonly what: 'unassigned'; readonly word: string }
  /** `Deployment default/web` is not there, is other than it was, is there although it was not. */
  | { readonly what: 'missing' | 'changed' | 'extra'; readonly object: string }
  /** A file whose text is another one, by its path. */
  | { readonly what: 'file'; readonly object: string };

export interface Director {
  /** Opens a world or a session; plays on from where it was saved, unless that was in the past. */
  open(opening: Opening): Promise<Refusal | undefined>;
  /** Of the session that is open, to what it was when it was saved. */
  differences(): Promise<readonly Difference[]>;
  /** At most 60 calls a second, only when something changed or time moves. */
  subscribe(listener: Listener, crashed: (crash: Crash) => void): Promise<void>;
  /** Acting in the past forks. Acting while paused plays on. */
  act(input: Input): Promise<void>;
  /** The command of a line that the lesson's step does not allow. */
  refusedIn(line: string): Promise<string | undefined>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /** @param allowance simulated ms after which the clock stops, until more is allowed. For tests. */
  setPace(pace: Pace, allowance?: number): Promise<void>;
  setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void>;
  /** To a moment of this branch. */
  seek(at: number): Promise<void>;
  /** To the next (or previous) moment at which something was written, and pauses. */
  step(direction: 1 | -1): Promise<void>;
  /** Goes back to before the last input that is seen, and stays there, on a new branch. */
  undo(): Promise<TakenBack | undefined>;
  /** Begins a step of the lesson, or answers a question of it. */
  move(move: LessonMove): Promise<void>;
  /** Plays on from where the present step of the lesson began, without what came after. */
  beginStepAgain(): Promise<void>;
  /** @param at where to; its end when absent. */
  switchBranch(id: string, at?: number): Promise<void>;
  /** Undefined when something else was asked for meanwhile. */
  glimpse(at: number): Promise<Glimpse | undefined>;
  inspect(subject: Subject): Promise<Inspection | undefined>;
  /** What of the user's does not get on, if anything. */
  stuck(): Promise<Stuck | undefined>;
  complete(terminal: string, line: string, cursor: number): Promise<Completion>;
  /** Files on the console's machine: paths below the home directory. */
  files(): Promise<readonly string[]>;
  readFile(path: string): Promise<string | undefined>;
  diff(manifest: string): Promise<DiffView>;
  /** JSON Schema of all kinds of this world, for the editor. */
  schema(): Promise<unknown>;
  export(): Promise<SessionFile>;
  /** Undefined when nothing is being replayed. */
  replayProgress(): Promise<ReplayProgress | undefined>;
  /** Frame-by-frame script time and such, for the benchmark. */
  figures(): Promise<Readonly<Record<string, number>>>;
}

// ── The same doors over a WebSocket, to a world that is being served ──────────────────────────

/** From the page: a call of a door, or that the last update was taken in. */
export type PageMessage =
  | {
      readonly id: number;
      readonly call: Exclude<keyof Director, 'subscribe'>;
      readonly with: readonly unknown[];
    }
  | { readonly heard: number };

/** To the page. */
export type ServedMessage =
  | { readonly id: number; readonly value?: unknown; readonly failed?: string }
  | { readonly update: StageUpdate; readonly playback: Playback; readonly count: number };
