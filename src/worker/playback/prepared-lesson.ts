/**
 * Boots and sets up a lesson in idle time, before the learner opens it. It runs the same setup as
 * the director, on a timeline of its own, so it changes only how long the opening takes.
 */
import type { DirectorEnvironment } from '../director-environment.ts';
import { InlineEngine } from '../engine.ts';
import type { LessonStart, OpenRequest } from '../protocol.ts';
import { type AdvanceOptions, advanceInSlices } from './advance-in-slices.ts';
import { playMove, recordLessonSetup, setUpLesson } from './lesson-setup.ts';
import type { Replayer } from './replayer.ts';
import { requestedTimeline } from './requested-timeline.ts';
import { seekMs, spareMs } from './time-budgets.ts';
import type { BranchState } from './timeline.ts';

const keyOf = ({ lesson, world, seed }: OpenRequest): string =>
  JSON.stringify([lesson, world, seed]);

export class PreparedLesson {
  /** Whether the setup has work left. */
  isBusy = true;
  private readonly environment: DirectorEnvironment;
  private readonly key: string;
  private result: { readonly engine: InlineEngine; readonly branch: BranchState } | undefined;
  /** The real time at which the current slice ends. */
  private deadline = 0;
  private resume: (() => void) | undefined;

  constructor(environment: DirectorEnvironment, start: LessonStart) {
    this.environment = environment;
    this.key = keyOf(start);
    // The ordinary opening repeats a setup that fails, and reports its error.
    void this.setUp(start)
      .catch(() => undefined)
      .finally(() => (this.isBusy = false));
  }

  matches(request: OpenRequest): boolean {
    return request.session === undefined && keyOf(request) === this.key;
  }

  /** Lets the setup run for one slice. Without further calls it never continues, and is collected. */
  work(ms = spareMs): void {
    this.deadline = this.environment.now() + ms;
    this.resume?.();
  }

  /**
   * Finishes the setup, and gives its entries and its engine to the replayer's new session.
   * Returns false if another session was opened meanwhile.
   */
  async moveTo(replayer: Replayer): Promise<boolean> {
    const { timeline } = replayer;
    while (this.isBusy) {
      this.work(seekMs);
      await this.environment.yieldToEvents();
      if (replayer.timeline !== timeline) return false;
    }
    if (this.result === undefined) return true;
    const { engine, branch } = this.result;
    timeline.current.inputs.splice(0, Infinity, ...branch.inputs);
    timeline.current.until = engine.now;
    replayer.checkpoints.keep(engine);
    return true;
  }

  private async setUp(start: LessonStart): Promise<void> {
    const isOver = (): boolean => this.environment.now() > this.deadline;
    const slices: AdvanceOptions = {
      limits: () => ({ stopsAtInterest: false, isOver }),
      yieldToEvents: () => new Promise((resolve) => (this.resume = resolve)),
      isWanted: () => true,
    };
    await slices.yieldToEvents();
    const requested = requestedTimeline(start);
    if (!('timeline' in requested)) return;
    const { timeline, definition } = requested;
    recordLessonSetup(timeline, definition);
    const { inputs, until } = timeline.current;
    const engine = new InlineEngine(timeline.engineOptions(inputs, this.environment.descriptions));
    await advanceInSlices({ advance: (to, limits) => engine.replay(to, limits) }, until, slices);
    const [first] = start.lesson.steps;
    if (first !== undefined) {
      await setUpLesson(engine, slices);
      timeline.reach(engine.now);
      await playMove(engine, timeline, { do: 'begin', step: first.id }, slices);
    }
    this.result = { engine, branch: timeline.current };
  }
}
