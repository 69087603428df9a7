/** The branches of a session: every history that was played. */
import { Runaways } from './runaways.ts';
import { parseIncidentId } from '../../lib/incident-name.ts';
import { errorDetails } from '../../lib/error-details.ts';
import { type RecordedChoices, timeResolution } from '../../kernel/index.ts';
import { worldByName } from '../../world/index.ts';
import { branchViews, isPrefixOf, divergenceTime } from './branches.ts';
import { describeInput } from '../../world/inputs/input.ts';
import type { EngineOptions } from '../engine.ts';
import type { KeptViews } from '../kept-views/kept-views.ts';
import {
  type TimelineEntry,
  entriesUntilStep,
  inputsOf,
  isMove,
  endsInDemonstration,
  mergeEntries,
  nextInputTime,
  movesOf,
  scriptedTimes,
} from '../../session/timeline-entry.ts';
import type {
  Branch,
  CrashReport,
  Lesson,
  PendingWhatIf,
  Playback,
  SavedExperiment,
  SessionFile,
  SavedState,
  UndoneInput,
} from '../protocol.ts';
import { isRestore, restoreOf } from '../../session/own-work.ts';
import { sessionHeader } from '../../session/session-file.ts';
import { continuesHistory, isRevisionInput, revisionInputs } from '../../session/revision-input.ts';
import { missingStartRules, revisionOf } from '../../lib/corrections.ts';

/** The start time of a new session. It is fixed so that the same seed gives the same world. */
const defaultEpoch = Date.UTC(2026, 0, 5, 8, 0, 0);

export interface BranchState {
  readonly id: string;
  readonly inputs: TimelineEntry[];
  /** How far it has been played. */
  until: number;
  /** The saved state from when the branch was last saved. */
  record?: SavedState | undefined;
  /** The revision and the random choices of the release that created the branch. */
  book?: RecordedChoices | undefined;
  /** Whether it was loaded from a file and this release has not played it yet. */
  needsMigration?: boolean;
  whatIf?: PendingWhatIf | undefined;
  /** Set on the run of an experiment, and on its forks, until the user goes to another branch. */
  experiment?: ShownExperiment | undefined;
}

interface ShownExperiment extends SavedExperiment {
  /** The id of the user's own branch. */
  readonly original: string;
}

export class Timeline {
  readonly world: string;
  readonly seed: number;
  readonly epoch: number;
  /** The session's lesson. Its data is stored separately from the session. */
  lesson: Lesson | undefined;
  /** Set while the session is the one that is shown. Its engines then record their views. */
  keptViews: KeptViews | undefined;
  readonly branches = new Map<string, BranchState>();
  readonly runaways = new Runaways(this);
  current: BranchState;
  private lessonId: string | undefined;
  private createdCount = 0;
  private cachedViews: { readonly key: string; readonly views: readonly Branch[] } | undefined;

  constructor(world: string, seed: number, epoch: number, openAt: number) {
    this.world = world;
    this.seed = seed;
    this.epoch = epoch;
    this.current = this.add([], openAt);
  }

  /** Creates an empty timeline that starts when its world opens. */
  static fresh(world: string, seed: number, openAt: number): Timeline {
    return new Timeline(world, seed, defaultEpoch - openAt, openAt);
  }

  /** Creates a timeline from a saved session, with all its branches. */
  static fromSession(session: SessionFile): Timeline {
    const { world, seed, epoch, until, branches = [], lesson } = session;
    const inputs = mergeEntries(session.inputs, lesson?.moves);
    // A branch extends at least to its last entry.
    const end = (last: TimelineEntry | undefined, least: number) => Math.max(last?.at ?? 0, least);
    const timeline = new Timeline(world, seed, epoch, end(inputs.at(-1), until));
    timeline.lessonId = lesson?.id;
    timeline.current.inputs.push(...inputs);
    Object.assign(timeline.current, asSaved(session));
    for (const saved of branches) {
      const others = mergeEntries(saved.inputs, saved.moves);
      const branch = timeline.add(others, end(others.at(-1), saved.until));
      Object.assign(branch, asSaved(saved));
      if (saved.whatIf)
        timeline.current.whatIf = {
          original: branch.id,
          isRequested: saved.whatIf === 'requested',
        };
      if (saved.leftFor) timeline.current.experiment = { ...saved.leftFor, original: branch.id };
    }
    return timeline;
  }

  /** Whether both timelines have the same world, seed and epoch. */
  hasSameWorld({ world, seed, epoch }: Pick<Timeline, 'world' | 'seed' | 'epoch'>): boolean {
    return this.world === world && this.seed === seed && this.epoch === epoch;
  }

  /** Returns the options for an engine of this session with these inputs. */
  engineOptions(
    inputs: readonly TimelineEntry[],
    descriptions: NonNullable<EngineOptions['descriptions']>,
  ): EngineOptions {
    const { world, seed, epoch, lesson, keptViews } = this;
    const definition = worldByName(world);
    if (definition === undefined) throw new Error(`unknown world ${world}`);
    const { book } = this.current;
    const onRunaway = this.runaways.add;
    return { definition, seed, epoch, inputs, lesson, descriptions, book, keptViews, onRunaway };
  }

  /** Starts a new branch at `now` with the inputs up to that time. */
  fork(now: number, inputs = this.current.inputs.filter(({ at }) => at <= now)): void {
    const { current: left } = this;
    this.current = this.add([...inputs], now);
    this.current.book = left.book;
    if (left.needsMigration) this.current.needsMigration = true;
    if (left.whatIf?.isRequested) this.current.whatIf = left.whatIf;
    this.current.experiment = changedExperimentOf(left);
    this.inheritGiveUp(left);
    // Drop the old branch if it is only a prefix of another. Undo creates many of those.
    const others = [...this.branches.values()].filter((branch) => branch !== left);
    if (others.some((other) => isPrefixOf(left, other))) this.branches.delete(left.id);
  }

  /**
   * Appends a new entry, which follows the current revision, and returns its time.
   * @param reached the time that is shown. If it is in the past, this forks a branch.
   */
  record(reached: number, played: (at: number) => TimelineEntry): number {
    const next = nextInputTime(reached);
    // An input that is not due yet does not make the current time the past.
    if (next < this.current.until) this.fork(reached);
    const { current } = this;
    const at = Math.max(next, current.inputs.at(-1)?.at ?? 0);
    const entry = played(at);
    const before = continuesHistory(entry) ? revisionInputs(current) : [];
    current.inputs.push(...before.map((input) => ({ at, input })), entry);
    if (continuesHistory(entry)) current.experiment = changedExperimentOf(current);
    current.until = at;
    return at;
  }

  /** Records that the current branch has been played up to `now`. */
  reach(now: number): void {
    this.current.until = Math.max(this.current.until, now);
  }

  /** The current branch, or the one that the user has left to look at an experiment. */
  get ownBranch(): BranchState {
    return this.branches.get(this.current.experiment?.original ?? '') ?? this.current;
  }

  /** The time at which the lesson's first step began. */
  get begunAt(): number | undefined {
    return this.current.inputs.find((entry) => isMove(entry) && entry.move.do === 'begin')?.at;
  }

  /** The earliest time that can be shown. An incident's setup and the building of a working cluster stay hidden. */
  get earliest(): number {
    const start = parseIncidentId(this.lesson?.id ?? '') && this.begunAt;
    return restoreOf(this.current.inputs)?.at ?? start ?? 0;
  }

  /** Returns the timeline's part of the playback state at `now`. */
  playbackAt(
    now: number,
  ): Pick<
    Playback,
    | 'world'
    | 'openAt'
    | 'until'
    | 'branch'
    | 'branches'
    | 'canUndo'
    | 'runaway'
    | 'whatIf'
    | 'experiment'
    | 'earlierRules'
  > {
    const { until, id, whatIf, experiment, book } = this.current;
    const runaway = this.runaways.latestAt(now);
    const names = missingStartRules(revisionOf(book));
    const openAt = Math.max(worldByName(this.world)?.openAt ?? 0, this.earliest);
    return {
      world: this.world,
      openAt,
      until,
      branch: id,
      branches: this.views,
      canUndo: this.canUndo(now),
      ...(runaway && { runaway }),
      ...(whatIf && this.branches.has(whatIf.original) && { whatIf }),
      ...(experiment && { experiment: { name: experiment.name, isChanged: experiment.isChanged } }),
      ...(names.length > 0 && { earlierRules: { names, sessionId: this.sessionId } }),
    };
  }

  /** Sessions have no id, but hardly any two sandboxes of a world have their first input at the same time. */
  private get sessionId(): string {
    const starts = [...this.branches.values()].flatMap(({ inputs }) => {
      const first = inputs.find(continuesHistory);
      return first === undefined || isRevisionInput(first) ? [] : first.at;
    });
    return [this.lessonId ?? this.world, this.seed, this.epoch, Math.min(...starts)].join(' ');
  }

  /** Returns how many entries of the current branch have happened by `now`. */
  entryCountAt(now: number): number {
    const { inputs, until } = this.current;
    return now >= until - timeResolution
      ? inputs.length
      : inputs.filter(({ at }) => at <= now).length;
  }

  /** Whether there is an input up to `now` that can be undone. */
  canUndo(now: number): boolean {
    return this.lastUndoableIndex(now) >= 0;
  }

  /** Returns the input that `undo` would take back at `now`. */
  lastUndoable(now: number): TimelineEntry | undefined {
    return this.current.inputs[this.lastUndoableIndex(now)];
  }

  /** Forks just before the last input up to `now`. Returns that input, if there is one. */
  undo(now: number): UndoneInput | undefined {
    const { current: left } = this;
    const done = this.lastUndoableIndex(now);
    const last = left.inputs[done];
    if (last === undefined || isMove(last)) return undefined;
    const kept = isRevisionInput(left.inputs[done - 1]) ? done - 1 : done;
    this.fork(last.at - timeResolution, left.inputs.slice(0, kept));
    // The old branch may have been dropped as a prefix of another one.
    const others = [...this.branches.values()].filter((branch) => branch !== this.current);
    const home = others.find((other) => other === left || isPrefixOf(left, other));
    return { what: describeInput(last.input), at: last.at, branch: home?.id ?? this.current.id };
  }

  /**
   * Forks right after the start of a lesson step. Returns the time of the fork.
   * @param isShown whether the new branch is a demonstration. The old branch is then always kept.
   */
  restartStep(step: string, now: number, isShown: boolean): number | undefined {
    const { current: left } = this;
    const past = entriesUntilStep(left.inputs, step, now);
    const at = past?.at(-1)?.at;
    if (past === undefined || at === undefined) return undefined;
    if (isShown) {
      this.startBranch([...past, { at, move: { do: 'show' } }], at);
      this.current.book = left.book;
    } else this.fork(at, past);
    this.dropDemonstration(left);
    return at;
  }

  /** Switches to a new branch. The one that is left becomes the last of the others, also when saved. */
  startBranch(inputs: TimelineEntry[], until: number): void {
    const { current: left } = this;
    this.branches.delete(left.id);
    this.branches.set(left.id, left);
    this.switchTo(
      Object.assign(this.add(inputs, until), { experiment: changedExperimentOf(left) }),
    );
    this.inheritGiveUp(left);
  }

  /** A learner who has given up knows the cause, so a new branch earns nothing either. */
  private inheritGiveUp(left: BranchState): void {
    const { inputs, until } = this.current;
    if (left.inputs.some(isGiveUp) && !inputs.some(isGiveUp))
      inputs.push({ at: Math.max(until, inputs.at(-1)?.at ?? 0), move: { do: 'give-up' } });
  }

  switchTo(branch: BranchState): void {
    const { current: left } = this;
    this.current = branch;
    this.dropDemonstration(left);
    if (branch.experiment === undefined) this.dropExperiments();
  }

  /** Deletes the run of an experiment, which repeats all the session's files. The user's changes to it stay. */
  private dropExperiments(): void {
    for (const branch of this.branches.values()) {
      if (branch.experiment?.isChanged === false) this.branches.delete(branch.id);
      branch.experiment = undefined;
    }
  }

  /** Deletes a demonstration branch when the learner leaves it. */
  private dropDemonstration(left: BranchState): void {
    if (left !== this.current && endsInDemonstration(left.inputs)) this.branches.delete(left.id);
  }

  /**
   * Returns the session file.
   * @param at the shown time, if not the end of the current branch.
   */
  session(at = this.current.until): SessionFile {
    const { world, seed, epoch, current } = this;
    const lesson = this.lesson?.id ?? this.lessonId;
    const others = [...this.branches.values()].filter((branch) => branch !== current);
    return {
      ...sessionHeader(world),
      seed,
      epoch,
      inputs: inputsOf(current.inputs),
      until: current.until,
      ...(at < current.until ? { at } : {}),
      ...savedFieldsOf(current),
      ...(others.length === 0
        ? {}
        : {
            branches: others.map((branch) => ({
              id: branch.id,
              forkedAt: divergenceTime(branch, current),
              inputs: inputsOf(branch.inputs),
              until: branch.until,
              ...savedFieldsOf(branch),
              ...(current.whatIf?.original === branch.id && {
                whatIf: current.whatIf.isRequested ? 'requested' : 'offered',
              }),
              ...(current.experiment?.original === branch.id && {
                leftFor: savedExperimentOf(current.experiment),
              }),
              ...(lesson === undefined ? {} : { moves: movesOf(branch.inputs) }),
            })),
          }),
      ...(lesson === undefined ? {} : { lesson: { id: lesson, moves: movesOf(current.inputs) } }),
    };
  }

  /** Returns the crash report for an error that the simulation threw. */
  crashReport(error: unknown, lastGood: number): CrashReport {
    return { message: errorDetails(error), lastGood, session: this.session(lastGood) };
  }

  /** The views of all branches, relative to the current one. */
  get views(): readonly Branch[] {
    const { branches, current, createdCount } = this;
    const key = `${createdCount} ${branches.size} ${current.id} ${current.inputs.length}`;
    if (this.cachedViews?.key !== key) {
      this.cachedViews = { key, views: branchViews(branches.values(), current) };
    }
    return this.cachedViews.views;
  }

  /**
   * Returns the index of the learner's last input up to `now`, or -1. A lesson's setup, its
   * scripted faults and its goals' requests are not the learner's inputs.
   */
  private lastUndoableIndex(now: number): number {
    const { inputs } = this.current;
    const begun = Math.max(inputs.findIndex(isMove), inputs.findLastIndex(isRestore));
    const scripted = scriptedTimes(inputs);
    const done = inputs
      .slice(0, this.entryCountAt(now))
      .findLastIndex(
        (played) =>
          !isMove(played) &&
          played.input.type !== 'goal-request' &&
          !isRevisionInput(played) &&
          !scripted.has(played.at),
      );
    return done > begun ? done : -1;
  }

  private add(inputs: TimelineEntry[], until: number): BranchState {
    this.createdCount += 1;
    const id = `b${this.createdCount}`;
    const branch = { id, inputs, until };
    this.branches.set(id, branch);
    return branch;
  }
}

const changedExperimentOf = ({ experiment }: BranchState): ShownExperiment | undefined =>
  experiment && { ...experiment, isChanged: true };

const savedExperimentOf = ({ original: _, ...saved }: ShownExperiment): SavedExperiment => saved;

const isGiveUp = (entry: TimelineEntry): boolean => isMove(entry) && entry.move.do === 'give-up';

/** Returns the fields that are saved with a branch's inputs. */
const savedFieldsOf = ({
  record: savedState,
  book,
}: BranchState): Pick<SessionFile, 'record' | 'book'> => ({
  ...(savedState === undefined ? {} : { record: savedState }),
  ...(book === undefined ? {} : { book }),
});

const asSaved = ({
  record: savedState,
  book,
}: Pick<SessionFile, 'record' | 'book'>): Partial<BranchState> => ({
  record: savedState,
  book,
  needsMigration: true,
});
