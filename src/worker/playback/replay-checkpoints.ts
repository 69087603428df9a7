/**
 * Spare engines paused at useful times, so that a seek need not replay from the start. They are
 * created and advanced in idle time, in small slices. They never change the result: an engine whose
 * inputs do not match the wanted branch is discarded.
 */
import { type Ms, timeResolution } from '../../kernel/index.ts';
import { InlineEngine, type EngineOptions } from '../engine.ts';
import { isMove, type TimelineEntry } from '../../session/timeline-entry.ts';
import type { Lesson } from '../protocol.ts';
import { checkpointDelayMs } from './time-budgets.ts';

/** Returns the number of checkpoints that memory allows for a world with these machines. */
export const checkpointsFor = ({ length }: readonly unknown[]): number =>
  length <= 6 ? 6 : length <= 20 ? 3 : 1;

/** The part of a branch that checkpoints need. */
export interface CheckpointBranch {
  readonly inputs: readonly TimelineEntry[];
  readonly openAt: Ms;
  /** How far the branch has been played. */
  readonly until: Ms;
  /** The number of events in it, which decides how long a replay takes. */
  readonly events: number;
}

/** The distance of the last checkpoint from the end. */
const endMargin: Ms = 30_000;
/** The minimum distance between checkpoints. */
const minSpacing: Ms = 20_000;
/** Each checkpoint costs a boot, so there is at most one for this many events: five idle minutes. */
const eventsPerCheckpoint = 10_000;
/** A checkpoint is advanced when it is this far behind its ideal time. */
const maxLag: Ms = 5_000;
/** A history up to this length is quick to replay from the start. */
const shortHistory: Ms = 5 * 60_000;
/** The number of engines that seeks may add to the checkpoints. */
const maxSurplus = 2;

export class ReplayCheckpoints {
  private readonly engineOptions: (inputs: readonly TimelineEntry[]) => EngineOptions;
  private readonly most: number;
  private engines: InlineEngine[] = [];
  /** Whether the last call of `workOn` left work undone. */
  isBusy = false;
  /** The checkpoint that is being built, by replaying from boot. */
  private building: { readonly engine: InlineEngine; readonly to: Ms } | undefined;

  /** @param most the maximum number of checkpoints. Each takes about 15 MB for three nodes. */
  constructor(most: number, engineOptions: (inputs: readonly TimelineEntry[]) => EngineOptions) {
    this.most = most;
    this.engineOptions = engineOptions;
  }

  /** The time of the earliest checkpoint. */
  get earliest(): Ms | undefined {
    return this.engines.length === 0 ? undefined : Math.min(...this.engines.map(({ now }) => now));
  }

  get count(): number {
    return this.engines.length;
  }

  /** Removes and returns the engine that can reach `at` soonest, or creates one. */
  take(at: Ms, inputs: readonly TimelineEntry[]): InlineEngine {
    const all =
      this.building === undefined ? this.engines : [...this.engines, this.building.engine];
    let best: InlineEngine | undefined;
    for (const engine of all) {
      if (engine.now > at || !engine.isPrefixOf(inputs)) continue;
      if (best === undefined || engine.now > best.now) best = engine;
    }
    if (best === undefined) return new InlineEngine(this.engineOptions(inputs));
    this.engines = this.engines.filter((engine) => engine !== best);
    if (this.building?.engine === best) this.building = undefined;
    this.assign(best, inputs);
    return best;
  }

  /** Returns an engine to the pool, at whatever time it is. */
  keep(engine: InlineEngine): void {
    engine.onEntry = undefined;
    if (!this.engines.includes(engine)) this.engines.push(engine);
    if (this.engines.length <= this.most + maxSurplus) return;
    // Seeks in quick succession leave no idle time for `plan`. Drop the engine that saves the least.
    const sorted = this.engines.filter((each) => each !== engine).sort((a, b) => a.now - b.now);
    const savings = sorted.map(({ now }, i) => now - (sorted[i - 1]?.now ?? 0));
    this.engines = [...sorted.toSpliced(savings.indexOf(Math.min(...savings)), 1), engine];
  }

  /** Makes it the next idle work to play this span of a branch. */
  playNext(from: Ms, to: Ms, inputs: readonly TimelineEntry[]): void {
    const engine = this.take(from, inputs);
    if (this.building) this.keep(this.building.engine);
    this.building = { engine, to };
  }

  /** Prepares for a new session of the same world. Keeps only the engines without inputs. */
  resetForSession(lesson: Lesson | undefined): void {
    this.engines = this.engines.filter((engine) => engine.isUntouched);
    for (const engine of this.engines) {
      engine.setLesson(lesson);
      engine.keepViews({});
    }
    this.building = undefined;
  }

  clear(): void {
    this.engines = [];
    this.building = undefined;
  }

  /**
   * Works until `isOver`. A simulation error only clears the checkpoints; normal play reports it.
   */
  workOn(branch: CheckpointBranch, real: number, isOver: () => boolean): void {
    this.isBusy = false;
    if (real <= checkpointDelayMs && branch.until - branch.openAt <= shortHistory) return;
    try {
      do this.isBusy = this.work(branch, isOver);
      while (this.isBusy && !isOver());
    } catch {
      this.clear();
    }
  }

  /** Does one slice of work. Returns false if there is nothing to do. */
  work(branch: CheckpointBranch, isOver: () => boolean): boolean {
    const limits = { stopsAtInterest: false, isOver };
    const { building } = this;
    if (building !== undefined && !building.engine.isPrefixOf(branch.inputs))
      this.building = undefined;
    else if (building !== undefined) {
      this.assign(building.engine, branch.inputs);
      if (building.engine.replay(building.to, limits)) {
        this.engines.push(building.engine);
        this.building = undefined;
      }
      return true;
    }
    const { move, missing } = this.plan(branch);
    if (move !== undefined) {
      this.assign(move.engine, branch.inputs);
      move.engine.replay(move.to, limits);
      return true;
    }
    if (missing === undefined) return false;
    this.building = { engine: new InlineEngine(this.engineOptions(branch.inputs)), to: missing };
    return true;
  }

  /** Makes an engine continue with a branch of the open session. */
  private assign(engine: InlineEngine, inputs: readonly TimelineEntry[]): void {
    engine.setInputs(inputs);
    engine.keepViews(this.engineOptions(inputs));
  }

  /** Assigns engines to the ideal times, earliest first, because an engine cannot go back. */
  private plan(branch: CheckpointBranch) {
    const free = this.engines
      .filter((engine) => engine.isPrefixOf(branch.inputs))
      .toSorted((a, b) => a.now - b.now);
    const kept: InlineEngine[] = [];
    const moves: { engine: InlineEngine; to: Ms }[] = [];
    const missing: Ms[] = [];
    for (const to of idealCheckpointTimes(branch, this.most)) {
      const at = free.findLastIndex(({ now }) => now <= to);
      if (at < 0) {
        missing.push(to);
        continue;
      }
      const [engine] = free.splice(at, 1) as [InlineEngine];
      kept.push(engine);
      if (to - engine.now > maxLag) moves.push({ engine, to });
    }
    // Keep unassigned engines while there is room, and drop the rest.
    const room = this.most - kept.length - Math.sign(missing.length);
    this.engines = [...kept, ...free.slice(Math.max(0, free.length - room))];
    // Build the opening first, because every time is reachable from it. Then the step's start, then the latest.
    const first = [branch.openAt, stepStartOf(branch)];
    const next = missing.find((at) => first.includes(at)) ?? missing.at(-1);
    return { move: moves[0], missing: next };
  }
}

/** Returns the time just before the latest step of a lesson, to which a restart or "Show me" goes. */
function stepStartOf({ inputs }: CheckpointBranch): Ms | undefined {
  const begin = inputs.findLast((entry) => isMove(entry) && entry.move.do === 'begin');
  return begin && begin.at - timeResolution;
}

/** Returns the ideal checkpoint times. In a lesson, one of them is the start of its step. */
function idealCheckpointTimes(branch: CheckpointBranch, most: number): Ms[] {
  const start = stepStartOf(branch);
  if (start === undefined || most < 3 || start - branch.openAt <= maxLag)
    return evenlySpacedTimes(branch, most);
  const others = evenlySpacedTimes(branch, most - 1).filter(
    (at) => at < start || at >= start + minSpacing,
  );
  return [...others, start].toSorted((a, b) => a - b);
}

/** Returns the opening, and evenly spaced times until just before the end. */
function evenlySpacedTimes({ openAt, until, events }: CheckpointBranch, most: number): Ms[] {
  const last = until - endMargin;
  const useful = Math.min((last - openAt) / minSpacing, events / eventsPerCheckpoint);
  const parts = Math.max(1, Math.min(most - 1, Math.floor(useful)));
  const moments = [openAt];
  for (let i = 1; i <= parts; i++) {
    const moment = openAt + ((last - openAt) * i) / parts;
    if (moment - (moments.at(-1) ?? 0) >= minSpacing) moments.push(moment);
  }
  return moments;
}
