/**
 * The messages between the page and the director (the worker that runs a session). They are plain
 * data. Times are simulated milliseconds since the world's epoch unless a name says otherwise.
 */
import type { Grade } from '../lib/grade.ts';
import type { DeployOffers } from '../lib/deployables/fit.ts';
import type { PictureRequest, PictureView } from '../views/pictures/picture-view.ts';
import type { IncidentReport } from '../views/incident/report.ts';
import type { HelpMessage, HelpRequest } from '../views/help/message.ts';
import type { ProgramException } from '../views/observer/program-exceptions.ts';
import type { YamlProblem } from '../views/yaml/problem.ts';
import type { HomeFile } from '../lib/file-import.ts';
import type { Completion } from '../lib/terminal/tab-completion.ts';
import type { Lesson, LessonMove } from '../lesson/lesson.ts';
import type { SessionProblem, SessionFile } from '../session/session-file.ts';
import type { LessonModule, Solutions } from '../lesson/course.ts';
import type { ExperimentRun, TestedHistory } from './experiments/tested-history.ts';
import type { FileCopy } from './restore/kept-files.ts';
import type {
  BranchComparison,
  PendingWhatIf,
  RepeatOutcome,
  WhatIfInputs,
} from './what-if/comparison.ts';
import type { Input } from '../world/inputs/input.ts';
import type {
  DiagramRequest,
  DiagramView,
  StateBreakpoint,
  StateHit,
} from '../views/diagrams/types.ts';
import type { ContainerUsage, CpuShortage } from '../views/usage/usage-data.ts';
import type { ImageCardView, ImageDraft } from '../views/image-card/card-data.ts';
import type { Inspection, InspectorSubject } from '../views/inspection.ts';
import type { VisitorRequest } from '../lib/traffic/visitors.ts';
import type { RequestExplanation } from '../views/failed-request/explanation.ts';
import type { AddressDiagnosis, RequestOrigin, RootCause } from '../views/diagnosis/diagnosis.ts';
import type { ClusterPreview, ViewUpdate } from '../views/views.ts';
import type { StartingPoint } from '../lib/starting-points.ts';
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
export type { FileCopy, SessionDifference };
export * from '../views/views.ts';
export type { Reason, ReasonArguments } from '../k8s/client/reason.ts';
export type * from '../views/help/message.ts';
export type * from '../views/image-card/card-data.ts';
export type * from '../views/pictures/picture-view.ts';
export type * from '../lesson/lesson.ts';
export type { ResultFile } from '../lesson/results/result.ts';
export type * from '../lesson/words.ts';
export type * from '../views/incident/report.ts';
export type * from '../views/command-help/explanation.ts';
export type * from '../views/diagnosis/diagnosis.ts';
export type * from '../views/failed-request/explanation.ts';
export type * from '../lesson/exams-data.ts';
export type * from '../views/yaml/problem.ts';
export type * from './what-if/comparison.ts';
export type * from './experiments/tested-history.ts';

export type {
  HistoryFingerprint,
  SessionProblem,
  SavedBranch,
  SavedExperiment,
  SessionFile,
  SavedState,
  TimedMove,
} from '../session/session-file.ts';
import type { EditorSchema } from '../views/queries/editor-schema.ts';
import type { MovedWork } from '../session/new-cluster/move-work.ts';
import type { StartRule } from '../lib/corrections.ts';
export type { Fault, Input, TimedInput } from '../world/inputs/input.ts';
/** A proxy for a director behind a WebSocket. */
export { remoteDirector } from './director-calls.ts';
export { depthProblem } from '../session/session-limits.ts';
export { cleanPastedText } from '../api/pasted-text.ts';

// ── Playback ──────────────────────────────────────────────────────────────────────────────────

/** `explain` slows down for interesting events and speeds through idle time. */
export type Pace = 'explain' | number;

/** A branch of the session, described relative to the shown branch. */
export interface Branch {
  readonly id: string;
  /** Only the run of an experiment has a name. */
  readonly name?: string;
  /** Set on the branch that the user has left to look at an experiment. */
  readonly isOwn?: true;
  /** When it diverges from the shown branch. For the shown branch, its latest fork. */
  readonly forkedAt: number;
  /** How far it had been played when it was left. For the shown branch use `Playback.until`. */
  readonly until: number;
  /** Its first few inputs that the shown branch lacks, as typed, oldest first. */
  readonly done: readonly { readonly at: number; readonly what: string }[];
  /** The first input of the shown branch that it lacks. */
  readonly without?: string;
}

/** A workload that went past a limit of Kubarium. `undo(inputAt)` goes back to before it started. */
export interface Runaway {
  readonly workload: string;
  readonly foundAt: number;
  /** The time of the input that started it, and that input as a text. */
  readonly inputAt: number;
  readonly what: string;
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
  /** The id of the request that opened the session. */
  readonly requestId?: number;
  /** The name of the session's world. Absent until one is open. */
  readonly world?: string;
  readonly isPlaying: boolean;
  readonly pace: Pace;
  /** Simulated seconds per real second right now. */
  readonly factor: number;
  /** No view has changed for a while, at real speed, so the clock is sent once a second. */
  readonly isResting?: true;
  /** When the cluster was up and the page opened: the left end of the timeline. */
  readonly openAt: number;
  /** How far this branch has been played: the right end of the timeline. */
  readonly until: number;
  readonly branch: string;
  /** The shown branch comes first. */
  readonly branches: readonly Branch[];
  readonly canUndo: boolean;
  /** The latest runaway up to the time that is shown. */
  readonly runaway?: Runaway;
  readonly whatIf?: PendingWhatIf;
  /** Set while this branch is the run of an experiment, or a changed copy of it. */
  readonly experiment?: { readonly name: string; readonly isChanged: boolean };
  /** The rules that this branch's world is too old for. The id stays the same while the session grows. */
  readonly earlierRules?: { readonly names: readonly StartRule[]; readonly sessionId: string };
  readonly isSeeking: boolean;
  /** The views are kept ones, and the world has not reached their time yet. */
  readonly isKept?: true;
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
  /** Comes back in `Playback`, so that the page can tell this session's updates from an earlier one's. */
  readonly requestId?: number;
  readonly session?: SessionFile;
  readonly world?: string;
  readonly seed?: number;
  /** The application that a new session starts with. */
  readonly start?: StartingPoint;
  /** The lesson of the saved session, or the lesson to start in a new session. */
  readonly lesson?: Lesson;
}

/** A request for a new session of a lesson. */
export type LessonStart = Required<Pick<OpenRequest, 'lesson' | 'world' | 'seed'>>;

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
  /** While a working cluster is built, its times are unknown. This many steps have been played. */
  readonly steps?: number;
  /** A workload that makes the replay slow. */
  readonly runaway?: Runaway;
}

export interface RestoreRequest {
  /** The solutions to try for the earlier steps, in order. */
  readonly solutions: Solutions;
  readonly waits: LessonModule['waits'];
  /** Starts a demonstration of the solution with this index. It has only the lesson's files. */
  readonly shown?: number | undefined;
}

export type RestoreOutcome =
  | { readonly is: 'ready'; readonly branch: string; readonly copies: readonly FileCopy[] }
  /** The lesson is on another release now, so its working cluster is a new session, still to be opened. */
  | { readonly is: 'moved'; readonly session: SessionFile; readonly copies: readonly FileCopy[] }
  /** No solution reaches the step, or a seek came first. The session is unchanged. */
  | { readonly is: 'failed' | 'cancelled' };

export interface Director {
  /** Opens a world or a session. Resumes playing, unless it was saved while showing the past. */
  open(opening: OpenRequest): Promise<SessionProblem | undefined>;
  /** Sets a lesson up in idle time, for an `open` with the same request. Drops the previous one. */
  prepare(start?: LessonStart): Promise<void>;
  /** Returns how the branches that were opened so far differ from their saved state. */
  differences(): Promise<readonly SessionDifference[]>;
  /** Returns a new session with this branch's files and objects; undefined if a seek interrupts. */
  moveWork(world?: string): Promise<MovedWork | undefined>;
  /** Calls the listener at most 60 times a second, when the state or the time has changed. */
  subscribe(listener: UpdateListener, crashed: (crash: CrashReport) => void): Promise<void>;
  /** Enters an input. In the past this forks a branch; while paused it resumes playback. */
  act(input: Input): Promise<void>;
  /** Returns the command in a line that the lesson's step does not allow, if any. */
  refusedIn(line: string): Promise<string | undefined>;
  /** Returns the course of an incident up to the shown time, once it is solved or given up. */
  incidentReport(): Promise<IncidentReport | undefined>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /** @param allowance simulated ms after which the clock stops, until more is allowed. For tests. */
  setPace(pace: Pace, allowance?: number): Promise<void>;
  setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void>;
  /** Pauses and shows the kept views of a time. The world follows once the calls stop. */
  scrub(at: number): Promise<void>;
  /** Shows the kept views of a time on the current branch, and resolves when the world is there. */
  seek(at: number): Promise<void>;
  /** Plays up to a later time at once, as to the end of a timer. Only where components may be held. */
  skipTo(at: number): Promise<void>;
  /** Moves to the next (or previous) write, and pauses. */
  step(direction: 1 | -1): Promise<void>;
  /** Forks a new branch just before the last input up to `at` or the time that is shown, and pauses there. */
  undo(at?: number): Promise<UndoneInput | undefined>;
  /** Starts a lesson step, or answers a lesson's question. */
  move(move: LessonMove): Promise<void>;
  /** Restarts the current lesson step, without the inputs made since it started. */
  restartStep(): Promise<void>;
  /** Starts the current lesson step from a working cluster, on a new branch. */
  restoreStep(request: RestoreRequest): Promise<RestoreOutcome>;
  /** @param at the time to show. Defaults to the end of the branch. */
  switchBranch(id: string, at?: number): Promise<void>;
  whatIfInputs(): Promise<WhatIfInputs>;
  /** Forks a branch just before a time, on which the learner makes a change, and pauses there. */
  startWhatIf(before: number): Promise<void>;
  /** Repeats the original branch's later inputs, except those with these indexes. A seek cancels it. */
  completeWhatIf(leftOut: readonly number[]): Promise<RepeatOutcome>;
  /** Returns to the original branch, or only dismisses an offer. */
  abandonWhatIf(): Promise<void>;
  /** Returns undefined if a branch does not exist, or a seek cancels the comparison. */
  compareBranches(one: string, other: string): Promise<BranchComparison | undefined>;
  /** Returns the current branch up to the shown time, for a test. Undefined in a lesson. */
  testedHistory(): Promise<TestedHistory | undefined>;
  /** Makes a test's run the current branch, and pauses at its end. Returns its id, or undefined for another session's. */
  showExperiment(
    history: TestedHistory,
    run: ExperimentRun,
    name: string,
  ): Promise<string | undefined>;
  /** Returns to the user's own branch, as it was left. The run is deleted, unless the user has changed it. */
  leaveExperiment(): Promise<void>;
  /** Summarizes the kept views of a time. Returns undefined if there are none. */
  preview(at: number): Promise<ClusterPreview | undefined>;
  inspect(subject: InspectorSubject): Promise<Inspection | undefined>;
  podUsage(uid: string): Promise<readonly ContainerUsage[] | undefined>;
  imageCard(image: string, draft: ImageDraft): Promise<ImageCardView | undefined>;
  /** Returns the new text of `kubarium-images.yaml`, with an image's unsaved changes. */
  descriptionsFile(image: string, draft: ImageDraft): Promise<string | undefined>;
  /** Returns the Pods that are short of CPU, by uid. */
  cpuShortages(): Promise<Readonly<Record<string, CpuShortage>> | undefined>;
  picture(request: PictureRequest): Promise<PictureView | undefined>;
  diagram(request: DiagramRequest): Promise<DiagramView | undefined>;
  /** Returns the causes of what does not work now, the most important first. */
  diagnose(): Promise<readonly RootCause[] | undefined>;
  /** Returns why a request to an address would fail now; for '', the addresses that work. */
  diagnoseAddress(url: string, from?: RequestOrigin): Promise<AddressDiagnosis | undefined>;
  /** Returns the path and the cause of a failed request of this branch. Seek to its end first. */
  explainRequest(request: VisitorRequest): Promise<RequestExplanation | undefined>;
  complete(terminal: string, line: string, cursor: number): Promise<Completion>;
  /** Returns the one message that helps with the last action or the lesson's step, if there is any. */
  help(request: HelpRequest): Promise<HelpMessage | undefined>;
  /** Files on the console's machine: paths below the home directory. */
  files(): Promise<readonly string[]>;
  homeFiles(): Promise<readonly HomeFile[]>;
  /** Returns what can be deployed from the files that were added last, or from all. */
  deployOffers(scope: 'latest' | 'all'): Promise<DeployOffers | undefined>;
  readFile(path: string): Promise<string | undefined>;
  canWrite(path: string): Promise<boolean>;
  /** The last exception of the program in a file, with its line in this text. */
  exceptionIn(path: string, text: string): Promise<ProgramException | undefined>;
  diff(manifest: string): Promise<DiffView>;
  /** The editor's JSON Schema for the cluster's release. Undefined if that is `knownRelease`. */
  schema(knownRelease?: string): Promise<EditorSchema | undefined>;
  /** The causes of the errors in a YAML text. A patch may leave out required fields. */
  yamlProblems(text: string, mayBePatch: boolean): Promise<readonly YamlProblem[]>;
  /** @param isQuick whether to leave the session's saved state as it is, and answer at once. */
  export(isQuick?: boolean): Promise<SessionFile>;
  /** Exports the session together with the steps that it has solved at the time that is shown. */
  exportCounted(isQuick?: boolean): Promise<CountedSession>;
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

/** A session, and the steps that its replay solves. */
export interface CountedSession {
  readonly session: SessionFile;
  /** The ids of the steps. Undefined without a lesson, and during a seek. */
  readonly reached?: readonly string[] | undefined;
  /** Set with `reached` for an assignment. */
  readonly grade?: Grade | undefined;
  /** The lesson's edition. */
  readonly edition?: number | undefined;
  /** The number of steps of each edition, if one has inserted or retired a step. */
  readonly stepCounts?: readonly number[] | undefined;
  /** The release that counted the steps. The page sets it when it stores them. */
  readonly release?: string | undefined;
}

export type { ActingProgram } from '../views/acting-program.ts';
