/** Runs a session (play, pause, seek, undo, fork) and publishes updates. It decides only pacing. */
import { timeResolution } from '../kernel/index.ts';
import { defaultWorld } from '../world/index.ts';
import { requestedTimeline } from './playback/requested-timeline.ts';
import { Queries } from './director-queries.ts';
import { Breakpoints } from './playback/breakpoints.ts';
import { type ShardWorkers, shardWorkersFor } from './shards/shard-workers.ts';
import { diffIn } from './manifest-diff.ts';
import { type Engine, InlineEngine } from './engine.ts';
import { previewAt } from './playback/preview-at.ts';
import { type AdvanceOptions, advanceInSlices } from './playback/advance-in-slices.ts';
import { Handover, isSingleThreadPace, isSteadyPace } from './shards/handover.ts';
import { enterFaults } from './playback/scripted-faults.ts';
import { Seek } from './playback/seek.ts';
import { ConvergenceCheck } from '../views/observer/convergence.ts';
import { hasStartedLesson, playMove, setUpLesson } from './playback/lesson-setup.ts';
import { setupInputs } from '../lesson/setup-inputs.ts';
import { advanceToNextSentence } from './playback/next-sentence.ts';
import { Pacer } from './playback/pacer.ts';
import type {
  Breakpoint,
  CrashReport,
  SessionDifference,
  DiffView,
  Director,
  ClusterPreview,
  Input,
  Lesson,
  LessonMove,
  UpdateListener,
  HistoryMark,
  OpenRequest,
  Pace,
  Playback,
  SessionProblem,
  SessionFile,
  UndoneInput,
  ReplayProgress,
} from './protocol.ts';
import { ParallelEngine } from './shards/parallel-engine.ts';
import { replayTimeLimit } from './playback/replay-time-limit.ts';
import { isReading } from './playback/reading.ts';
import { updateRecord } from './sessions/update-record.ts';
import { BranchMigration } from './sessions/branch-migration.ts';
import { ReplayCheckpoints, checkpointsFor } from './playback/replay-checkpoints.ts';
import { maxPlayedMs } from '../session/session-limits.ts';
import type { DirectorEnvironment } from './director-environment.ts';
import { UpdatePublisher } from './playback/update-publisher.ts';
import type { TimelineEntry } from '../session/timeline-entry.ts';
import { frameMs, quietMs, seekMs, spareMs } from './playback/time-budgets.ts';
import { Timeline } from './playback/timeline.ts';

export class SessionDirector extends Queries implements Director {
  readonly environment: DirectorEnvironment;
  private readonly pacer = new Pacer();
  timeline = Timeline.fresh(defaultWorld, 1, 0);
  private readonly engineOptions = (inputs: readonly TimelineEntry[]) =>
    this.timeline.engineOptions(inputs, this.environment.descriptions);
  checkpoints = new ReplayCheckpoints(0, this.engineOptions);
  private engine: Engine | undefined;
  private crashed: ((crash: CrashReport) => void) | undefined;
  private opening: Promise<unknown> | undefined;
  private isPlaying = true;
  private advancing: Promise<void> | undefined;
  private readonly handover = new Handover();
  private shardWorkers: ShardWorkers;
  private readonly publisher = new UpdatePublisher();
  private lastReal = 0;
  private readonly convergence = new ConvergenceCheck();
  private lastGood = 0;
  private lastSeek = 0;
  private readonly breakpoints = new Breakpoints();
  private isCrashed = false;
  readonly seeking = new Seek();
  private previews = 0;
  private readonly migration = new BranchMigration();

  constructor(environment: DirectorEnvironment) {
    super();
    this.environment = environment;
    this.shardWorkers = shardWorkersFor(environment);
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
    const { environment, timeline: before } = this;
    const { lesson } = opening;
    this.timeline = requested.timeline;
    this.releaseEngine();
    this.shardWorkers.terminate();
    this.shardWorkers = shardWorkersFor(environment);
    const most = checkpointsFor(definition.machines);
    if (this.timeline.hasSameWorld(before) && !this.isCrashed)
      this.checkpoints.resetForSession(lesson);
    else this.checkpoints = new ReplayCheckpoints(most, this.engineOptions);
    this.engine = undefined;
    this.lastGood = 0;
    const { current } = this.timeline;
    const { inputs } = current;
    if (saved === undefined) {
      // Reuse an untouched checkpoint instead of booting the cluster again.
      current.until = Math.max(definition.openAt, this.checkpoints.earliest ?? 0);
      if (lesson !== undefined) inputs.push(...setupInputs(lesson, current.until));
    }
    const isFar = replayTimeLimit(() => environment.now(), inputs);
    await this.goTo(Math.max(saved?.at ?? saved?.until ?? current.until, definition.openAt), isFar);
    if (lesson !== undefined && !hasStartedLesson(inputs, lesson)) await this.beginLesson(lesson);
    // A session that was left in the past opens paused there.
    if (saved?.at === undefined) this.play();
    return undefined;
  }

  async subscribe(listener: UpdateListener, crashed: (crash: CrashReport) => void): Promise<void> {
    this.crashed = crashed;
    this.publisher.setListener(listener);
  }

  async act(input: Input): Promise<void> {
    // An input before a lesson's setup would start a branch without it.
    await this.opening;
    await this.seeking.whenIdle();
    // Wait for the shards, which could otherwise run past the input's time.
    await this.advancing;
    const { engine } = this;
    if (engine === undefined) return;
    this.timeline.record(engine.reached, (at) => ({ at, input }));
    engine.setInputs(this.timeline.current.inputs);
    this.play();
    this.pacer.resetAfterInput(engine.observer.narrator.newest);
  }

  async play(): Promise<void> {
    this.isPlaying = true;
    this.breakpoints.stop = undefined;
    this.publisher.markDirty();
  }

  async pause(): Promise<void> {
    this.isPlaying = false;
    this.publisher.markDirty();
  }

  async setPace(pace: Pace, allowance = this.pacer.allowance): Promise<void> {
    this.pacer.allowance = allowance;
    this.pacer.pace = pace;
    this.publisher.markDirty();
    const { engine, isPlaying } = this;
    if (!(engine instanceof ParallelEngine) || !isSingleThreadPace(pace)) return;
    await this.goTo(engine.now);
    if (isPlaying) this.play();
  }

  async setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void> {
    this.breakpoints.wanted = breakpoints;
  }

  async seek(at: number): Promise<void> {
    await this.goTo(Math.max(0, Math.min(at, this.timeline.current.until)));
  }

  async step(direction: 1 | -1): Promise<void> {
    const engine = await this.loadedEngine();
    if (engine === undefined) return;
    this.isPlaying = false;
    this.breakpoints.stop = undefined;
    engine.halt();
    await this.advancing;
    const { now, observer } = engine;
    // Seek to just before the newest sentence.
    if (direction === -1)
      return this.goTo((observer.narrator.newest?.at ?? now + timeResolution) - timeResolution);
    await this.runSeek((isWanted) => advanceToNextSentence(engine, this.slices(isWanted, true)));
    this.afterAdvance();
  }

  async undo(): Promise<UndoneInput | undefined> {
    const taken = this.timeline.undo(this.engine?.now ?? 0);
    if (taken !== undefined) await this.goTo(taken.at - timeResolution);
    return taken;
  }

  async move(move: LessonMove): Promise<void> {
    const engine = await this.loadedEngine();
    await this.advancing;
    if (engine?.lesson === undefined) return;
    if (move.do === 'show') return this.restartStep(true);
    // A move takes effect at once, even while paused.
    await this.runSeek((isWanted) => playMove(engine, this.timeline, move, this.slices(isWanted)));
    this.afterAdvance();
    if (move.do === 'begin') this.play();
  }

  async restartStep(isShown = false): Promise<void> {
    const engine = await this.loadedEngine();
    const step = engine?.lesson?.view.step;
    const at = step && this.timeline.restartStep(step, engine?.now ?? 0, isShown);
    if (typeof at !== 'number') return;
    await this.goTo(at);
    this.play();
  }

  async switchBranch(id: string, at = Infinity): Promise<void> {
    const branch = this.timeline.branches.get(id);
    if (branch === undefined) return;
    this.timeline.switchTo(branch);
    await this.goTo(Math.max(0, Math.min(at, branch.until)));
  }

  async preview(at: number): Promise<ClusterPreview | undefined> {
    const isLatest = this.seeking.currentCheck();
    const previews = (this.previews += 1);
    if (this.engine === undefined || this.seeking.isRunning) return undefined;
    const { inputs, until } = this.timeline.current;
    const options = this.slices(() => isLatest() && this.previews === previews);
    const limits = () => this.limits(spareMs, false);
    return await previewAt(this.checkpoints, Math.min(at, until), inputs, { ...options, limits });
  }

  async diff(manifest: string): Promise<DiffView> {
    const engine = await this.loadedEngine();
    if (engine === undefined) return { objects: [] };
    const { inputs } = this.timeline.current;
    const standby = this.checkpoints.take(engine.now, inputs);
    const options = this.slices(() => true);
    await advanceInSlices(standby, engine.now, options);
    return diffIn(standby, inputs, manifest);
  }

  async export(isQuick = false): Promise<SessionFile> {
    const engine = isQuick || this.seeking.isRunning || this.isCrashed ? undefined : this.engine;
    if (engine) await updateRecord(engine, this.timeline.current, () => this.markOf(engine));
    return this.timeline.session(this.engine?.now);
  }

  async differences(): Promise<readonly SessionDifference[]> {
    return this.migration.differences;
  }

  async replayProgress(): Promise<ReplayProgress | undefined> {
    return this.seeking.progress;
  }

  async stats(): Promise<Readonly<Record<string, number>>> {
    await this.advancing;
    const { engine, lastSeek: seekMs, checkpoints: kept } = this;
    return { now: engine?.now ?? 0, ...engine?.stats, checkpoints: kept.count, seekMs };
  }

  /** Runs a lesson's setup and starts its first step. */
  private async beginLesson(lesson: Lesson): Promise<void> {
    const { engine } = this;
    const [first] = lesson.steps;
    if (engine === undefined || first === undefined) return;
    await this.runSeek((isWanted) => setUpLesson(engine, this.slices(isWanted)));
    this.afterAdvance();
    if (this.engine === engine) await this.move({ do: 'begin', step: first.id });
  }

  private slices(isWanted: () => boolean, stopsAtInterest = false): AdvanceOptions {
    const limits = () => this.limits(seekMs, stopsAtInterest);
    return { limits, yieldToEvents: () => this.environment.yieldToEvents(), isWanted };
  }

  private limits(ms: number, stopsAtInterest: boolean) {
    const end = this.environment.now() + ms;
    return { stopsAtInterest, isOver: () => this.environment.now() > end };
  }

  /** Seeks to a time and pauses. If `isFar` returns true, the seek and the branch end early. */
  private async goTo(wanted: number, isFar = (_now: number) => false): Promise<void> {
    this.isPlaying = false;
    this.isCrashed = false;
    this.breakpoints.stop = undefined;
    const began = this.environment.now();
    const replay = async (isCurrent: () => boolean): Promise<void> => {
      const { inputs } = this.timeline.current;
      this.releaseEngine();
      const until = await this.migration.migrate(this, wanted, this.slices(isCurrent));
      if (until === undefined) return;
      const engine = this.checkpoints.take(until, inputs);
      try {
        while (!engine.replay(until, this.limits(seekMs, false))) {
          this.seeking.reportProgress({ now: engine.now, until });
          await this.environment.yieldToEvents();
          if (!isCurrent()) return this.checkpoints.keep(engine);
          if (!isFar(engine.now)) continue;
          this.timeline.current.until = engine.now;
          break;
        }
      } catch (error) {
        this.lastGood = Math.max(0, engine.now - timeResolution);
        throw error;
      }
      this.install(engine);
      this.lastSeek = this.environment.now() - began;
    };
    await this.runSeek(replay);
  }

  /** Releases the current engine, and keeps it as a checkpoint if it is still usable. */
  private releaseEngine(): void {
    const { engine } = this;
    if (engine instanceof ParallelEngine) engine.close();
    else if (engine instanceof InlineEngine) this.checkpoints.keep(engine);
  }

  private install(engine: Engine): void {
    this.engine = engine;
    engine.onEntry = (entry) => {
      if (!this.breakpoints.check(entry, engine.definition)) return;
      this.isPlaying = false;
      this.engine?.halt();
    };
    this.timeline.reach(engine.now);
    this.lastGood = engine.now;
    this.pacer.reset(engine.observer.narrator.newest);
    this.publisher.reset();
  }

  /** Runs a long task as a seek, so that a later seek cancels it. */
  private async runSeek(task: (isCurrent: () => boolean) => Promise<void>) {
    const pending = this.seeking.run((isCurrent) => this.guarded(() => task(isCurrent)));
    this.publisher.markDirty();
    await pending;
    this.publisher.markDirty();
  }

  /** Returns the history's mark. Waits for the shards to stop, and keeps them stopped meanwhile. */
  private async markOf(engine: Engine): Promise<HistoryMark | undefined> {
    if (engine instanceof InlineEngine) return engine.mark();
    while (this.advancing !== undefined) await this.advancing;
    const marked = engine.mark();
    this.start(marked.then(() => undefined));
    return marked;
  }

  protected async loadedEngine(): Promise<Engine | undefined> {
    await this.seeking.whenIdle();
    return this.engine;
  }

  /** Plays and publishes one frame. Returns true if the next one can wait. */
  private tick(): boolean {
    const real = this.environment.now();
    const passed = Math.min(150, real - this.lastReal);
    this.lastReal = real;
    if (!this.seeking.isRunning && this.advancing === undefined && !this.isCrashed) {
      if (this.isPlaying && !this.handover.isHolding) this.start(this.advance(passed, real));
      void this.considerShards(passed);
      if (this.environment.now() - real < quietMs) this.workOnCheckpoints(real);
    }
    void this.guarded(async () => {
      if (this.engine === undefined) return;
      this.publisher.publish(this.engine, () => this.playback, real);
    });
    return this.publisher.isQuiet(real) && !this.checkpoints.isBusy && !this.seeking.isRunning;
  }

  private start(task: Promise<void>): void {
    const advancing = this.guarded(() => task).finally(() => {
      if (this.advancing === advancing) this.advancing = undefined;
    });
    if (this.engine instanceof ParallelEngine) this.advancing = advancing;
  }

  /** Hands the nodes over to shard workers when playback is steady. */
  private async considerShards(passed: number): Promise<void> {
    const { engine, pacer, isPlaying } = this;
    const isLatest = this.seeking.currentCheck();
    const isSteady = engine instanceof InlineEngine && isPlaying && isSteadyPace(pacer.pace);
    const candidate = isSteady ? engine : undefined;
    const taken = await this.handover.consider(passed, this.shardWorkers, candidate, {
      isWanted: () => isLatest() && this.engine === engine && !this.isCrashed,
      now: () => this.environment.now(),
      inputs: () => this.timeline.current.inputs,
    });
    if (taken === undefined) return;
    if (isLatest() && this.engine === engine) this.engine = taken;
    else taken.close();
  }

  private async advance(passed: number, real: number): Promise<void> {
    const { engine, pacer } = this;
    if (engine === undefined || pacer.allowance <= 0) return;
    // Wait until the current sentence has been read.
    const isWaiting = (): boolean => engine.isBeforeSentence && pacer.isReading(real);
    if (isWaiting()) return;
    const isHurried = !isReading(engine.lesson?.view, engine.now);
    pacer.elapse(passed, real, isHurried && this.convergence.isConverging(real, engine.observer));
    const end = engine.now + pacer.allowance;
    let until = Math.min(end, engine.now + passed * pacer.factor, maxPlayedMs);
    const limits = this.limits(pacer.budgetMs, pacer.isExplaining);
    for (;;) {
      const pending = engine.advance(until, limits);
      const hasArrived = typeof pending === 'boolean' ? pending : await pending;
      if (this.engine !== engine) return;
      pacer.read(engine.observer.narrator.newest, real);
      if (hasArrived || !this.isPlaying || limits.isOver() || isWaiting()) break;
      if (engine.interestMs === undefined && !engine.isBeforeSentence) break;
      if (engine.interestMs !== undefined) pacer.slowDown(engine.interestMs, real);
      until = Math.min(until, engine.now + passed * pacer.factor);
    }
    if (pacer.allowance < Infinity && end < Infinity) pacer.allowance = end - engine.now;
    this.afterAdvance();
    enterFaults(engine, this.timeline);
    const { stop } = this.breakpoints;
    if (!(engine instanceof ParallelEngine) || stop?.stateHit === undefined) return;
    // The shards have run ahead, and their charts must show the time of the pause.
    void this.goTo(engine.now);
    this.breakpoints.stop = stop;
  }

  private afterAdvance(): void {
    this.lastGood = this.engine?.now ?? 0;
    this.timeline.reach(this.lastGood);
    this.publisher.markDirty(!this.isPlaying || this.pacer.allowance < Infinity);
    this.pacer.reach(this.lastGood, this.environment.now());
  }

  private workOnCheckpoints(real: number): void {
    if (this.engine === undefined || this.pacer.allowance < Infinity) return;
    const branch = { ...this.timeline.current, openAt: this.engine.definition.openAt };
    this.checkpoints.workOn(branch, real, this.limits(spareMs, false).isOver);
  }

  private get playback(): Playback {
    const { timeline, isPlaying, pacer, engine } = this;
    return {
      isPlaying,
      pace: pacer.pace,
      factor: isPlaying && pacer.allowance > 0 ? pacer.displayedFactor : 0,
      ...timeline.playbackAt(engine?.now ?? 0),
      isSeeking: this.seeking.isRunning,
      ...this.breakpoints.stop,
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
    if (this.engine instanceof ParallelEngine) this.shardWorkers.terminate();
    this.crashed?.(this.timeline.crashReport(error, this.lastGood));
  }
}
