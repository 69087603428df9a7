/** Plays a copy of a branch in a spare engine, so that the session does not change. */
import { type Ms, timeResolution } from '../../kernel/index.ts';
import { mayDiffer } from '../../session/migration/migrate-history.ts';
import type { Input } from '../../world/inputs/input.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import { type AdvanceLimits, InlineEngine } from '../engine.ts';
import type { AdvanceOptions } from '../playback/advance-in-slices.ts';
import { pollInterval } from '../playback/lesson-setup.ts';
import type { ReplayCheckpoints } from '../playback/replay-checkpoints.ts';
import { enterScriptedInputs } from '../playback/scripted-inputs.ts';
import { type BranchState, Timeline } from '../playback/timeline.ts';
import type { ReplayProgress } from '../protocol.ts';
import { migrateBranch } from '../sessions/migrate-branch.ts';
import { CommandLog } from './command-log.ts';
import type { Work } from '../../lib/work.ts';

export interface RunContext extends AdvanceOptions {
  readonly timeline: Timeline;
  readonly checkpoints: ReplayCheckpoints;
  readonly descriptions: DirectorEnvironment['descriptions'];
  readonly onProgress: (progress: ReplayProgress) => void;
}

/** Returns a branch as this release plays it. A saved branch is migrated as a copy. */
export async function playableBranch(
  branch: BranchState,
  context: RunContext,
): Promise<BranchState> {
  if (branch.needsMigration !== true || !mayDiffer(branch)) return branch;
  const copy = { ...branch, inputs: [...branch.inputs] };
  const options = context.timeline.engineOptions(copy.inputs, context.descriptions);
  await migrateBranch(copy, { ...options, book: copy.book }, context, () => undefined);
  return copy;
}

export class BranchRun {
  /** Has only the copy, with the inputs that `enter` has added. */
  readonly timeline: Timeline;
  readonly engine: InlineEngine;
  readonly commands: CommandLog;
  /** The time at which the run is expected to end, for the progress. */
  expectedEnd: Ms;
  private readonly startedAt: Ms;
  private readonly context: RunContext;
  private slice: AdvanceLimits;

  /** @param from the engine starts at this time or earlier. */
  constructor(branch: BranchState, from: Ms, context: RunContext) {
    const { timeline, checkpoints, descriptions } = context;
    this.context = context;
    this.slice = context.limits();
    this.timeline = new Timeline(timeline.world, timeline.seed, timeline.epoch, branch.until);
    this.timeline.lesson = timeline.lesson;
    this.timeline.current.book = branch.book;
    const { inputs } = this.timeline.current;
    inputs.push(...branch.inputs);
    this.engine =
      branch.book === timeline.current.book
        ? checkpoints.take(from, inputs)
        : new InlineEngine({ ...timeline.engineOptions(inputs, descriptions), book: branch.book });
    this.commands = new CommandLog(this.engine.observer.cluster);
    this.engine.onEntry = (entry) => {
      if (entry.at >= from) this.commands.handleEntry(entry);
    };
    this.startedAt = this.expectedEnd = this.engine.now;
  }

  /** The simulated time that it has played, and that it will have played at the end. */
  get progress(): ReplayProgress {
    const { engine, startedAt, expectedEnd } = this;
    return { now: engine.now - startedAt, until: Math.max(engine.now, expectedEnd) - startedAt };
  }

  /** A terminal that is not open counts too, since it opens at a prompt. */
  isAtPrompt(terminal: string): boolean {
    return this.engine.observer.terminals.find(terminal)?.isAtPrompt ?? true;
  }

  /** Plays the recorded inputs up to a time. */
  *advanceTo(at: Ms): Work {
    while (!this.engine.replay(at, this.slice)) {
      yield;
      this.slice = this.context.limits();
    }
    this.timeline.reach(at);
  }

  *advanceToBefore(at: Ms): Work {
    yield* this.advanceTo(at - timeResolution);
  }

  /** Extends the branch until a time or a condition. A lesson enters its own inputs meanwhile. */
  *playUntil(end: Ms, condition = (): boolean => false): Work<boolean> {
    const { engine, timeline } = this;
    while (!condition()) {
      if (engine.now >= end) return false;
      enterScriptedInputs(engine, timeline);
      yield* this.advanceTo(Math.min(engine.now + pollInterval, end));
    }
    return true;
  }

  /** Appends an input, which runs with the next advance. */
  enter(input: Input): void {
    this.timeline.record(this.engine.now, (at) => ({ at, input }));
  }
}

/** Reports the joint progress of runs after each slice of their work. */
export function* withProgress<Result>(
  work: Work<Result>,
  runs: readonly [BranchRun, BranchRun],
  { onProgress }: RunContext,
): Work<Result> {
  for (let step = work.next(); ; step = work.next()) {
    if (step.done === true) return step.value;
    const [one, other] = [runs[0].progress, runs[1].progress];
    onProgress({ now: one.now + other.now, until: one.until + other.until });
    yield;
  }
}
