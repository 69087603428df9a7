/**
 * The page's interface to a session. It turns commands (play, seek, undo, fork) into work for the
 * player and the replayer, answers queries, and publishes updates.
 */
import type { GoalFindings } from '../lesson/goals/finding/finding.ts';
import { timeResolution } from '../kernel/index.ts';
import { editionOf } from '../lesson/results/editions.ts';
import { solvedStepsOf } from '../lesson/results/result.ts';
import type { HomeFile } from '../lib/file-import.ts';
import { explainLastCommand } from '../views/command-help/explain.ts';
import { queryDiagram } from '../views/diagrams/query.ts';
import type { DiagramRequest, DiagramView } from '../views/diagrams/types.ts';
import {
  releaseAt,
  completeAt,
  filesAt,
  homeFilesOf,
  readFileAt,
} from '../views/queries/console-queries.ts';
import { changedEditorSchema, type EditorSchema } from '../views/queries/editor-schema.ts';
import { findYamlProblems } from '../views/yaml/find-problems.ts';
import type { YamlProblem } from '../views/yaml/problem.ts';
import { inspect } from '../views/queries/inspect.ts';
import { diagnose } from '../views/diagnosis/diagnose.ts';
import type { VisitorRequest } from '../lib/visitors.ts';
import { explainRequest } from '../views/failed-request/explain-request.ts';
import { diagnoseAddress } from '../views/diagnosis/diagnose-address.ts';
import type { DirectorEnvironment } from './director-environment.ts';
import type { Engine } from './engine.ts';
import { clusterPreviewOf } from './kept-views/cluster-preview.ts';
import { diffIn } from './manifest-diff.ts';
import {
  hasStartedLesson,
  playMove,
  recordLessonSetup,
  setUpLesson,
} from './playback/lesson-setup.ts';
import { advanceToNextSentence } from './playback/next-sentence.ts';
import { Player } from './playback/player.ts';
import { PreparedLesson } from './playback/prepared-lesson.ts';
import { checkpointsFor } from './playback/replay-checkpoints.ts';
import { replayTimeLimit } from './playback/replay-time-limit.ts';
import { Replayer } from './playback/replayer.ts';
import { requestedTimeline } from './playback/requested-timeline.ts';
import { enterScriptedInputs } from './playback/scripted-inputs.ts';
import { Seek } from './playback/seek.ts';
import { frameMs, quietMs, scrubRestMs } from './playback/time-budgets.ts';
import { seekSlices } from './playback/time-slices.ts';
import type { Timeline } from './playback/timeline.ts';
import { UpdatePublisher } from './playback/update-publisher.ts';
import type {
  Breakpoint,
  BranchComparison,
  RepeatOutcome,
  WhatIfInputs,
  CountedSession,
  CrashReport,
  SessionDifference,
  DiffView,
  Director,
  ClusterPreview,
  IncidentReport,
  Input,
  Lesson,
  LessonMove,
  LessonStart,
  UpdateListener,
  CommandExplanation,
  Completion,
  Inspection,
  InspectorSubject,
  RootCause,
  AddressDiagnosis,
  RequestExplanation,
  RequestOrigin,
  OpenRequest,
  Pace,
  Playback,
  SessionProblem,
  SessionFile,
  UndoneInput,
  ReplayProgress,
  RestoreOutcome,
  RestoreRequest,
  ViewUpdate,
} from './protocol.ts';
import { updateRecord } from './sessions/update-record.ts';
import { EngineHost } from './shards/engine-host.ts';
import { isSingleThreadPace, isSteadyPace } from './shards/handover.ts';
import { runInSlices } from './playback/advance-in-slices.ts';
import { playableBranch, type RunContext } from './what-if/branch-run.ts';
import { compareBranches } from './what-if/compare-branches.ts';
import {
  abandonWhatIf,
  completeWhatIf,
  offerWhatIf,
  startWhatIf,
  whatIfInputs,
} from './what-if/pending-what-if.ts';

/** A seek or a preview shows a kept frame that is at most this many simulated ms before its time. */
const maxFrameLag = 10_000;

interface SeekOptions {
  /** The kept views, if the caller has looked them up. */
  readonly views?: ViewUpdate;
  /** If this returns true, the seek and the branch end early. */
  readonly isFar?: (now: number) => boolean;
  /** The real time for which the replay waits. */
  readonly delayMs?: number;
}

export class SessionDirector implements Director {
  private readonly environment: DirectorEnvironment;
  private readonly host: EngineHost;
  private readonly player: Player;
  readonly replayer: Replayer;
  private readonly publisher = new UpdatePublisher();
  private readonly seeking = new Seek();
  private opening: Promise<unknown> | undefined;
  private restoring: Promise<RestoreOutcome> | undefined;
  private prepared: PreparedLesson | undefined;
  private seekTarget = 0;
  private lastReal = 0;
  private crashed: ((crash: CrashReport) => void) | undefined;
  private isCrashed = false;
  private lastGood = 0;
  private worldDifferences: readonly SessionDifference[] = [];

  constructor(environment: DirectorEnvironment) {
    this.environment = environment;
    this.host = new EngineHost(environment, (error) => this.fail(error));
    this.player = new Player(environment);
    this.replayer = new Replayer(environment);
    environment.every(frameMs, () => this.tick());
  }

  open(request: OpenRequest): Promise<SessionProblem | undefined> {
    const opened = this.openSession(request);
    this.opening = opened.catch(() => undefined);
    return opened;
  }

  private async openSession(opening: OpenRequest): Promise<SessionProblem | undefined> {
    const requested = requestedTimeline(opening);
    if (!('timeline' in requested)) return requested;
    const { definition, saved } = requested;
    const { lesson } = opening;
    const prepared = this.prepared?.matches(opening) ? this.prepared : undefined;
    this.prepared = undefined;
    this.releaseEngine();
    this.host.reset();
    this.publisher.kept = undefined;
    const maxCheckpoints = checkpointsFor(definition.machines);
    this.replayer.open(requested.timeline, lesson, maxCheckpoints, this.isCrashed);
    this.worldDifferences = requested.worldDifferences;
    this.lastGood = 0;
    const { current } = this.timeline;
    const { inputs } = current;
    if (saved === undefined && opening.start === undefined) {
      // Reuse an untouched checkpoint instead of booting the cluster again.
      current.until = Math.max(definition.openAt, this.replayer.checkpoints.earliest ?? 0);
      recordLessonSetup(this.timeline, definition);
    }
    const isFar = replayTimeLimit(() => this.environment.now(), inputs);
    const at = Math.max(saved?.at ?? saved?.until ?? current.until, definition.openAt);
    await (prepared ? this.openPrepared(prepared) : this.goTo(at, { isFar }));
    if (this.timeline !== requested.timeline) return undefined;
    // A high speed from the previous session would cost hours of failed requests.
    const isNewIncident = saved === undefined && this.host.engine?.lesson?.isIncident === true;
    if (isNewIncident || this.isStartingIncident) this.player.pacer.pace = 'explain';
    if (lesson !== undefined && !hasStartedLesson(inputs, lesson)) await this.beginLesson(lesson);
    // A session that was left in the past opens paused there.
    if (saved?.at === undefined) this.play();
    return undefined;
  }

  async prepare(start?: LessonStart): Promise<void> {
    if (start && this.prepared?.matches(start)) return;
    this.prepared = start && new PreparedLesson(this.environment, start);
  }

  private openPrepared(prepared: PreparedLesson): Promise<void> {
    return this.runSeek(async () => {
      if (await prepared.moveTo(this.replayer)) await this.goTo(this.timeline.current.until);
    });
  }

  async subscribe(listener: UpdateListener, crashed: (crash: CrashReport) => void): Promise<void> {
    this.crashed = crashed;
    this.publisher.setListener(listener);
  }

  async act(input: Input): Promise<void> {
    // An input before a lesson's setup would start a branch without it.
    await this.opening;
    this.seeking.resume();
    await this.seeking.whenIdle();
    // Wait for the shards, which could otherwise run past the input's time.
    await this.host.advancing;
    const { engine } = this.host;
    if (engine === undefined || engine.lesson?.allows(input) === false) return;
    const { current: left } = this.timeline;
    this.timeline.record(engine.reached, (at) => ({ at, input }));
    offerWhatIf(this.timeline, left);
    engine.setInputs(this.timeline.current.inputs);
    this.play();
    this.player.pacer.resetAfterInput(engine.observer.narrator.newest);
  }

  async play(): Promise<void> {
    this.seeking.resume();
    this.player.play();
    this.publisher.markDirty();
  }

  async pause(): Promise<void> {
    this.player.pause();
    this.publisher.markDirty();
  }

  async setPace(pace: Pace, allowance = this.player.pacer.allowance): Promise<void> {
    this.player.pacer.allowance = allowance;
    this.player.pacer.pace = pace;
    this.publisher.markDirty();
    const { engine, isParallel } = this.host;
    const { isPlaying } = this.player;
    if (engine === undefined || !isParallel || !isSingleThreadPace(pace)) return;
    await this.goTo(this.now ?? engine.now);
    if (isPlaying) this.play();
  }

  async setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void> {
    this.player.breakpoints.wanted = breakpoints;
  }

  async scrub(at: number): Promise<void> {
    const views = this.keptViewsAt(at);
    if (views === undefined) return void this.seek(at);
    // The last frame is just before the end, where an input would fork a branch.
    const { until } = this.timeline.current;
    void this.goTo(at >= until ? until : views.now, { views, delayMs: scrubRestMs });
  }

  async seek(at: number): Promise<void> {
    if (this.isStartingIncident) return;
    await this.goTo(Math.max(0, Math.min(at, this.timeline.current.until)));
  }

  async step(direction: 1 | -1): Promise<void> {
    if (this.isStartingIncident) return;
    const { kept } = this.publisher;
    const sentence = kept?.now === this.seekTarget ? kept.story?.at(-1) : undefined;
    if (direction === -1 && sentence) return this.goTo(sentence.at - timeResolution);
    this.seeking.resume();
    const engine = await this.loadedEngine();
    if (engine === undefined) return;
    this.player.pauseForSeek();
    engine.halt();
    await this.host.advancing;
    const { now, observer } = engine;
    // Seek to just before the newest sentence.
    if (direction === -1)
      return this.goTo((observer.narrator.newest?.at ?? now + timeResolution) - timeResolution);
    await this.runSeek((isWanted) =>
      advanceToNextSentence(engine, seekSlices(this.environment, isWanted, true)),
    );
    this.afterAdvance();
  }

  async undo(): Promise<UndoneInput | undefined> {
    if (this.isStartingIncident) return undefined;
    const taken = this.timeline.undo(this.now ?? 0);
    if (taken !== undefined) await this.goTo(taken.at - timeResolution);
    return taken;
  }

  async move(move: LessonMove): Promise<void> {
    const engine = await this.loadedEngine();
    await this.host.advancing;
    if (engine?.lesson === undefined) return;
    if (move.do === 'show') return this.restartStep(true);
    // A move takes effect at once, even while paused.
    await this.runSeek((isWanted) =>
      playMove(engine, this.timeline, move, seekSlices(this.environment, isWanted)),
    );
    this.afterAdvance();
    if (move.do !== 'begin') return;
    this.timeline.current.whatIf = undefined;
    this.play();
  }

  async restartStep(isShown = false): Promise<void> {
    const engine = await this.loadedEngine();
    const step = engine?.lesson?.view.step;
    const at = step && this.timeline.restartStep(step, engine?.now ?? 0, isShown);
    if (typeof at !== 'number') return;
    await this.goTo(at);
    this.play();
  }

  restoreStep(request: RestoreRequest): Promise<RestoreOutcome> {
    this.restoring ??= this.restore(request).finally(() => (this.restoring = undefined));
    return this.restoring;
  }

  private async restore(request: RestoreRequest): Promise<RestoreOutcome> {
    const engine = await this.loadedEngine();
    let outcome: RestoreOutcome = { is: 'cancelled' };
    if (engine === undefined) return outcome;
    await this.runSeek(async (isWanted) => {
      await this.host.advancing;
      if (!isWanted()) return;
      await updateRecord(engine, this.timeline.current, () => this.host.markOf(engine));
      outcome = await this.replayer.branchToWorkingCluster(engine, request, {
        isWanted,
        onProgress: (progress) => this.seeking.reportProgress(progress),
      });
      if (outcome.is !== 'ready') return;
      await this.goTo(this.timeline.current.until);
      this.play();
    });
    return outcome;
  }

  async switchBranch(id: string, at = Infinity): Promise<void> {
    const branch = this.timeline.branches.get(id);
    if (branch === undefined) return;
    this.timeline.switchTo(branch);
    await this.goTo(Math.max(0, Math.min(at, branch.until)));
  }

  async whatIfInputs(): Promise<WhatIfInputs> {
    await this.seeking.whenIdle();
    return whatIfInputs(this.timeline);
  }

  async startWhatIf(before: number): Promise<void> {
    await this.seeking.whenIdle();
    // The original branch is saved with the record that it has when it is left.
    await this.export();
    if (startWhatIf(this.timeline, before - timeResolution)) await this.seek(Infinity);
  }

  async completeWhatIf(leftOut: readonly number[]): Promise<RepeatOutcome> {
    const outcome = await this.runBranches(async (context) => {
      const completed = await completeWhatIf(leftOut, context);
      if (completed.is === 'done') await this.seek(Infinity);
      return completed;
    });
    return outcome ?? { is: 'cancelled' };
  }

  async abandonWhatIf(): Promise<void> {
    await this.seeking.whenIdle();
    this.publisher.markDirty();
    if (!abandonWhatIf(this.timeline)) return;
    await this.seek(Infinity);
    this.play();
  }

  compareBranches(one: string, other: string): Promise<BranchComparison | undefined> {
    return this.runBranches(async (context) => {
      const [a, b] = [one, other].map((id) => this.timeline.branches.get(id));
      if (a === undefined || b === undefined) return undefined;
      const pair = [await playableBranch(a, context), await playableBranch(b, context)] as const;
      return runInSlices(compareBranches(...pair, context), context);
    });
  }

  /** Runs a task that plays branches in spare engines, as a seek. */
  private async runBranches<Result>(
    task: (context: RunContext) => Promise<Result>,
  ): Promise<Result | undefined> {
    let result: Result | undefined;
    await this.seeking.whenIdle();
    await this.runSeek(async (isWanted) => {
      await this.host.advancing;
      result = await task({
        ...seekSlices(this.environment, isWanted),
        timeline: this.timeline,
        checkpoints: this.replayer.checkpoints,
        descriptions: this.environment.descriptions,
        onProgress: (progress) => this.seeking.reportProgress(progress),
      });
    });
    return result;
  }

  async preview(at: number): Promise<ClusterPreview | undefined> {
    const views = this.keptViewsAt(at);
    return views && at - views.now <= maxFrameLag ? clusterPreviewOf(views) : undefined;
  }

  async diff(manifest: string): Promise<DiffView> {
    const engine = await this.loadedEngine();
    if (engine === undefined) return { objects: [] };
    const { inputs } = this.timeline.current;
    return diffIn(await this.replayer.spareEngineAt(engine.now), inputs, manifest);
  }

  async inspect(subject: InspectorSubject): Promise<Inspection | undefined> {
    const engine = await this.loadedEngine();
    return engine && inspect(engine, subject);
  }

  async diagram(request: DiagramRequest): Promise<DiagramView | undefined> {
    const engine = await this.loadedEngine();
    return engine && queryDiagram(engine, request);
  }

  async diagnose(): Promise<readonly RootCause[] | undefined> {
    const engine = await this.loadedEngine();
    return engine && diagnose(engine);
  }

  async explainRequest(request: VisitorRequest): Promise<RequestExplanation | undefined> {
    const engine = await this.loadedEngine();
    if (engine === undefined || request.endedAt > this.timeline.current.until) return undefined;
    const isThere = engine.now === request.endedAt;
    return explainRequest(
      isThere ? engine : await this.replayer.spareEngineAt(request.endedAt),
      request,
    );
  }

  async diagnoseAddress(url: string, from?: RequestOrigin): Promise<AddressDiagnosis | undefined> {
    const engine = await this.loadedEngine();
    return engine && diagnoseAddress(engine, url, from);
  }

  async complete(terminal: string, line: string, cursor: number): Promise<Completion> {
    return completeAt(await this.loadedEngine(), terminal, line, cursor);
  }

  async explainCommand(
    terminal: string,
    showsCauses: boolean,
  ): Promise<CommandExplanation | undefined> {
    const engine = await this.loadedEngine();
    return engine && explainLastCommand(engine, terminal, showsCauses);
  }

  async refusedIn(line: string): Promise<string | undefined> {
    return (await this.loadedEngine())?.lesson?.forbiddenCommandIn(line);
  }

  async explainGoals(): Promise<GoalFindings> {
    const engine = await this.loadedEngine();
    return engine?.lesson?.explainGoals(() => homeFilesOf(engine).map(({ path }) => path)) ?? {};
  }

  async incidentReport(): Promise<IncidentReport | undefined> {
    const engine = await this.loadedEngine();
    const isGivenUp = engine?.lesson?.view.isGivenUp === true;
    return engine?.observer.incident?.report(engine.now, isGivenUp);
  }

  async files(): Promise<readonly string[]> {
    return filesAt(await this.loadedEngine());
  }

  async homeFiles(): Promise<readonly HomeFile[]> {
    return homeFilesOf(await this.loadedEngine());
  }

  async readFile(path: string): Promise<string | undefined> {
    return readFileAt(await this.loadedEngine(), path);
  }

  async schema(knownRelease?: string): Promise<EditorSchema | undefined> {
    return changedEditorSchema(
      this.environment.descriptions(),
      releaseAt(await this.loadedEngine()),
      knownRelease,
    );
  }

  async yamlProblems(text: string, mayBePatch: boolean): Promise<readonly YamlProblem[]> {
    return findYamlProblems(text, mayBePatch, this.host.engine && releaseAt(this.host.engine));
  }

  async export(isQuick = false): Promise<SessionFile> {
    const engine =
      isQuick || this.seeking.isRunning || this.isCrashed ? undefined : this.host.engine;
    if (engine) await updateRecord(engine, this.timeline.current, () => this.host.markOf(engine));
    return this.timeline.session(this.now);
  }

  async exportCounted(isQuick = false): Promise<CountedSession> {
    const before = this.countSteps();
    const { current } = this.timeline;
    await this.export(isQuick);
    // A seek or an undo may have started while the record was made.
    return this.seeking.isRunning || this.timeline.current !== current ? before : this.countSteps();
  }

  private countSteps(): CountedSession {
    const { engine } = this.host;
    const { lesson } = this.timeline;
    const session = this.timeline.session(this.now);
    if (!lesson || !engine?.lesson || this.seeking.isRunning) return { session };
    return { session, reached: solvedStepsOf(engine.lesson.view), edition: editionOf(lesson) };
  }

  async differences(): Promise<readonly SessionDifference[]> {
    return [...this.worldDifferences, ...this.replayer.differences];
  }

  async replayProgress(): Promise<ReplayProgress | undefined> {
    return this.seeking.progress;
  }

  async stats(): Promise<Readonly<Record<string, number>>> {
    await this.host.advancing;
    const { engine } = this.host;
    const { lastDuration: seekMs, checkpoints: kept } = this.replayer;
    const prepared = Number(this.prepared?.isBusy === false);
    return { now: engine?.now ?? 0, ...engine?.stats, prepared, checkpoints: kept.count, seekMs };
  }

  /** Runs a lesson's setup and starts its first step. */
  private async beginLesson(lesson: Lesson): Promise<void> {
    const { engine } = this.host;
    const [first] = lesson.steps;
    if (engine === undefined || first === undefined) return;
    await this.runSeek((isWanted) => setUpLesson(engine, seekSlices(this.environment, isWanted)));
    this.afterAdvance();
    if (this.host.engine === engine) await this.move({ do: 'begin', step: first.id });
  }

  /** Whether an incident's hidden setup is running, which a seek or an undo would break off. */
  private get isStartingIncident(): boolean {
    const lesson = this.host.engine?.lesson;
    return lesson?.isIncident === true && lesson.view.step === undefined;
  }

  private get timeline(): Timeline {
    return this.replayer.timeline;
  }

  /** The time that is shown. Behind kept views, it is the time that the world is going to. */
  private get now(): number | undefined {
    return this.publisher.kept ? this.seekTarget : this.host.engine?.now;
  }

  private keptViewsAt(at: number): ViewUpdate | undefined {
    const isHidden = this.host.engine === undefined || this.isStartingIncident;
    return isHidden ? undefined : this.replayer.keptViewsAt(at);
  }

  /** Pauses, shows the kept views of a time, and takes the world there. */
  private async goTo(wanted: number, options: SeekOptions = {}): Promise<void> {
    const { views = this.keptViewsAt(wanted), isFar = () => false, delayMs } = options;
    const shown = this.publisher.kept?.now ?? this.now ?? 0;
    // A frame is no help if it is long before the time, or if the views that are shown are closer.
    const earliest = Math.max(wanted - maxFrameLag, shown <= wanted ? shown : 0);
    if (views && views.now >= earliest) this.publisher.showKept(views);
    this.seekTarget = Math.max(wanted, this.timeline.earliest);
    this.player.pauseForSeek();
    this.isCrashed = false;
    await this.runSeek(async (isWanted) => {
      this.releaseEngine();
      if (this.publisher.kept) this.publish(this.lastReal);
      if (delayMs !== undefined) await this.seeking.delay(this.environment.now() + delayMs);
      if (!isWanted()) return;
      return this.replayer.replayTo(wanted, {
        isWanted,
        isFar,
        onProgress: (progress) => this.seeking.reportProgress(progress),
        onArrival: (engine) => this.install(engine),
        onError: (lastGood) => (this.lastGood = lastGood),
      });
    });
  }

  /** Releases the current engine, and keeps it as a checkpoint if it is still usable. */
  private releaseEngine(): void {
    const engine = this.host.release();
    if (engine !== undefined) this.replayer.checkpoints.keep(engine);
  }

  private install(engine: Engine): void {
    this.host.install(engine);
    this.player.attach(engine, () => this.host.engine?.halt());
    this.timeline.reach(engine.now);
    this.lastGood = engine.now;
    this.publisher.showEngine();
  }

  /** Runs a long task as a seek, so that a later seek cancels it. */
  private async runSeek(task: (isCurrent: () => boolean) => Promise<void>) {
    this.publisher.markDirty();
    await this.seeking.run((isCurrent) => this.guarded(() => task(isCurrent)));
    if (!this.seeking.isRunning) this.publisher.markDirty();
  }

  /** Returns the engine once any seek has finished. */
  private async loadedEngine(): Promise<Engine | undefined> {
    await this.seeking.whenIdle();
    return this.host.engine;
  }

  /** Plays and publishes one frame. Returns true if the next one can wait. */
  private tick(): boolean {
    const real = this.environment.now();
    const passed = Math.min(150, real - this.lastReal);
    this.lastReal = real;
    if (!this.seeking.isRunning && this.host.advancing === undefined && !this.isCrashed)
      this.advance(passed, real);
    this.seeking.resume(real);
    this.publish(real);
    if (this.prepared?.isBusy && !this.player.isHeld) return false;
    return (
      this.publisher.isQuiet(real) && !this.replayer.checkpoints.isBusy && !this.seeking.isRunning
    );
  }

  private publish(real: number): void {
    const { engine } = this.host;
    void this.guarded(
      async () => engine && this.publisher.publish(engine, () => this.playback, real),
    );
  }

  /** Plays a frame, and uses the time that is left for the next lesson or for checkpoints. */
  private advance(passed: number, real: number): void {
    const { host, player } = this;
    const { engine } = host;
    if (
      engine !== undefined &&
      player.isPlaying &&
      !host.isHolding &&
      !this.publisher.hasPendingJump
    ) {
      const isCurrent = (): boolean => host.engine === engine;
      const onAdvanced = (): void => this.afterFrame(engine);
      host.track(player.playFrame(engine, { real, passed, isCurrent, onAdvanced }));
    }
    const isLatest = this.seeking.currentCheck();
    void host.considerShards(passed, player.isPlaying && isSteadyPace(player.pacer.pace), {
      isWanted: () => isLatest() && !this.isCrashed,
      inputs: () => this.timeline.current.inputs,
    });
    if (this.environment.now() - real >= quietMs || engine === undefined || player.isHeld) return;
    if (this.prepared?.isBusy) this.prepared.work();
    else this.replayer.workOnCheckpoints(engine.definition.openAt, real);
  }

  private afterFrame(engine: Engine): void {
    this.afterAdvance();
    enterScriptedInputs(engine, this.timeline);
    const { stop } = this.player.breakpoints;
    if (!this.host.isParallel || stop?.stateHit === undefined) return;
    // The shards have run ahead, and their charts must show the time of the pause.
    void this.goTo(engine.now);
    this.player.breakpoints.stop = stop;
  }

  private afterAdvance(): void {
    this.lastGood = this.host.engine?.now ?? 0;
    this.timeline.reach(this.lastGood);
    this.publisher.markDirty(!this.player.isPlaying || this.player.isHeld);
    this.player.pacer.reach(this.lastGood, this.environment.now());
  }

  private get playback(): Playback {
    return {
      ...this.player.status,
      ...this.timeline.playbackAt(this.now ?? 0),
      isSeeking: this.seeking.isRunning,
      ...(this.publisher.kept && { isSeeking: !this.isCrashed, isKept: true }),
      ...this.player.breakpoints.stop,
    };
  }

  private async guarded(run: () => Promise<void>): Promise<void> {
    try {
      await run();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Reports a simulation error, which is our bug, together with the learner's whole session. */
  private fail(error: unknown): void {
    if (this.isCrashed) return;
    this.isCrashed = true;
    void this.pause();
    this.host.terminateShards();
    this.crashed?.(this.timeline.crashReport(error, this.lastGood));
  }
}
