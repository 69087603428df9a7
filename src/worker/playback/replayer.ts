/** Provides an engine at any time of a session's current branch, by replaying from a checkpoint. */
import { type Ms, timeResolution } from '../../kernel/index.ts';
import type { TimelineEntry } from '../../session/timeline-entry.ts';
import { defaultWorld } from '../../lib/kubernetes/world-name.ts';
import { worldByName } from '../../world/index.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import type { Engine, InlineEngine } from '../engine.ts';
import type {
  Lesson,
  ReplayProgress,
  RestoreOutcome,
  RestoreRequest,
  SessionDifference,
  ViewUpdate,
} from '../protocol.ts';
import { BranchMigration } from '../sessions/branch-migration.ts';
import { advanceInSlices, runInSlices } from './advance-in-slices.ts';
import { withEarned } from '../../lesson/progress/progress.ts';
import { bookKey, KeptViews, maxOverhang } from '../kept-views/kept-views.ts';
import { ReplayCheckpoints } from './replay-checkpoints.ts';
import { spareMs } from './time-budgets.ts';
import { seekSlices, sliceLimits } from './time-slices.ts';
import { Timeline } from './timeline.ts';
import { EarnedSteps } from '../restore/earned-steps.ts';

interface ReplayOptions {
  readonly isWanted: () => boolean;
  /** If this returns true, the replay and the branch end early. */
  readonly isFar: (now: Ms) => boolean;
  readonly onProgress: (progress: ReplayProgress) => void;
  /** Called right after the last slice, before another seek can start. */
  readonly onArrival: (engine: InlineEngine) => void;
  /** Receives the last time before a simulation error, which is then thrown. */
  readonly onError: (lastGood: Ms) => void;
}

export class Replayer {
  private readonly environment: DirectorEnvironment;
  timeline = Timeline.fresh(defaultWorld, 1, 0);
  private readonly engineOptions = (inputs: readonly TimelineEntry[]) =>
    this.timeline.engineOptions(inputs, this.environment.descriptions);
  checkpoints = new ReplayCheckpoints(0, this.engineOptions);
  /** The real ms that the last complete replay took. */
  lastDuration = 0;
  /** The most events that a shown engine of this session has run. */
  private mostEvents = 0;
  private readonly migration = new BranchMigration();
  private earned = new EarnedSteps();
  /** The replay that is waiting between two slices. */
  private replaying: { readonly engine: InlineEngine } | undefined;

  constructor(environment: DirectorEnvironment) {
    this.environment = environment;
  }

  get differences(): readonly SessionDifference[] {
    return this.migration.differences;
  }

  /** Switches to another session. Checkpoints of the same world are reused, unless it crashed. */
  open(
    timeline: Timeline,
    lesson: Lesson | undefined,
    maxCheckpoints: number,
    isCrashed: boolean,
  ): void {
    const isReusable = timeline.hasSameWorld(this.timeline) && !isCrashed;
    this.keepInterrupted();
    this.timeline = timeline;
    if (!this.environment.isForwardOnly) timeline.keptViews = new KeptViews();
    this.earned = new EarnedSteps();
    this.migration.differences = [];
    this.mostEvents = 0;
    if (isReusable) this.checkpoints.resetForSession(lesson);
    else this.checkpoints = new ReplayCheckpoints(maxCheckpoints, this.engineOptions);
  }

  /** Replays up to a time. A branch from an earlier release is migrated first. */
  async replayTo(wanted: Ms, options: ReplayOptions): Promise<void> {
    const { isWanted, isFar, onProgress, onArrival, onError } = options;
    const { environment, timeline } = this;
    this.keepInterrupted();
    const began = environment.now();
    const { inputs } = timeline.current;
    const slices = seekSlices(environment, isWanted);
    const context = { timeline, checkpoints: this.checkpoints, environment, onProgress };
    const until = await this.migration.migrate(
      context,
      Math.max(wanted, timeline.earliest),
      slices,
    );
    if (until === undefined) return;
    const { lesson } = timeline;
    const { descriptions } = environment;
    const earned =
      lesson && timeline.earliest > 0
        ? await runInSlices(this.earned.verify(inputs, { ...slices, lesson, descriptions }), slices)
        : [];
    if (earned === undefined || !isWanted()) return;
    const engine = this.checkpoints.take(until, inputs);
    try {
      while (!engine.replay(until, slices.limits())) {
        onProgress({ now: engine.now, until });
        const replaying = (this.replaying = { engine });
        await environment.yieldToEvents();
        if (this.replaying !== replaying) return;
        if (!isWanted()) return this.keepInterrupted();
        this.replaying = undefined;
        if (!isFar(engine.now)) continue;
        timeline.current.until = engine.now;
        break;
      }
    } catch (error) {
      onError(Math.max(0, engine.now - timeResolution));
      throw error;
    }
    engine.lesson?.setEarned(earned);
    onArrival(engine);
    this.keepViewsAfter(engine.now);
    this.lastDuration = environment.now() - began;
  }

  /** Builds a working cluster and makes it the current branch. Only the outcome `ready` changes the session. */
  async branchToWorkingCluster(
    engine: Engine,
    request: RestoreRequest,
    { isWanted, onProgress }: Pick<ReplayOptions, 'isWanted' | 'onProgress'>,
  ): Promise<RestoreOutcome> {
    const { timeline, earned, environment } = this;
    const { lesson } = timeline;
    if (lesson === undefined) return { is: 'failed' };
    const { buildWorkingCluster } = await import('../restore/working-cluster.ts');
    const slices = seekSlices(environment, isWanted);
    const work = buildWorkingCluster({ timeline, engine, earned }, request, {
      lesson,
      descriptions: environment.descriptions,
      limits: slices.limits,
      onProgress: (steps) => onProgress({ now: 0, until: 0, steps }),
    });
    const built = await runInSlices(work, slices);
    if (!isWanted()) return { is: 'cancelled' };
    if (built === undefined) return { is: 'failed' };
    const { player, copies } = built;
    if (!player.timeline.hasSameWorld(timeline))
      return { is: 'moved', session: player.timeline.session(), copies };
    const { inputs, until, book } = player.timeline.current;
    timeline.startBranch(inputs, until);
    timeline.current.book = book;
    this.checkpoints.keep(player.engine);
    return { is: 'ready', branch: timeline.current.id, copies };
  }

  /** Returns an engine for an experiment. It is not used again afterwards. */
  async spareEngineAt(at: Ms): Promise<InlineEngine> {
    const engine = this.checkpoints.take(at, this.timeline.current.inputs);
    engine.keepViews({});
    const slices = seekSlices(this.environment, () => true);
    await advanceInSlices(engine, at, slices);
    return engine;
  }

  /** Returns the kept views of the current branch at a time, or at the latest kept time before it. */
  keptViewsAt(wanted: Ms): ViewUpdate | undefined {
    const { keptViews, earliest, current } = this.timeline;
    const { inputs, book, until, needsMigration } = current;
    const earned = this.earned.verified(inputs);
    if (needsMigration === true || earned === undefined) return undefined;
    const at = Math.max(earliest, Math.min(wanted, until));
    const views = keptViews?.viewsAt({ inputs, book: bookKey(book) }, at);
    if (views === undefined || views.now < earliest) return undefined;
    return views.lesson ? { ...views, lesson: withEarned(views.lesson, earned) } : views;
  }

  /** Records the rest of the branch in idle time, if no engine has played it, as after a reload. */
  private keepViewsAfter(at: Ms): void {
    const { keptViews, current, world } = this.timeline;
    const { inputs, book, until } = current;
    const from = Math.max(at, worldByName(world)?.openAt ?? 0);
    const missing = keptViews?.firstMissing({ inputs, book: bookKey(book) }, from) ?? until;
    if (until - missing > maxOverhang) this.checkpoints.playNext(missing, until, inputs);
  }

  /** Makes the engine of a cancelled replay a checkpoint, from which the next one can continue. */
  private keepInterrupted(): void {
    if (this.replaying) this.checkpoints.keep(this.replaying.engine);
    this.replaying = undefined;
  }

  workOnCheckpoints({ definition: { openAt }, stats }: Engine, real: number): void {
    if (this.environment.isForwardOnly) return;
    const { isOver } = sliceLimits(this.environment, spareMs);
    const events = (this.mostEvents = Math.max(this.mostEvents, stats['steps'] ?? 0));
    this.checkpoints.workOn({ ...this.timeline.current, openAt, events }, real, isOver);
  }
}
