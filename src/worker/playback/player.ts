/** Plays an engine frame by frame at the chosen pace, until it is paused or hits a breakpoint. */
import { maxPlayedMs } from '../../session/session-limits.ts';
import { ConvergenceCheck } from '../../views/observer/convergence.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import type { Engine } from '../engine.ts';
import type { Playback } from '../protocol.ts';
import { Breakpoints } from './breakpoints.ts';
import { Pacer } from './pacer.ts';
import { isReading } from './reading.ts';
import { sliceLimits } from './time-slices.ts';
import { trafficSpeedLimit } from './traffic-speed.ts';

interface Frame {
  /** The real time, and the real ms since the previous frame. */
  readonly real: number;
  readonly passed: number;
  /** Whether the engine is still the one that is shown. */
  readonly isCurrent: () => boolean;
  /** Called if the engine has advanced. In one thread, this happens before `playFrame` returns. */
  readonly onAdvanced: () => void;
}

export class Player {
  isPlaying = true;
  readonly pacer = new Pacer();
  readonly breakpoints = new Breakpoints();
  private readonly convergence = new ConvergenceCheck();
  private readonly environment: DirectorEnvironment;

  constructor(environment: DirectorEnvironment) {
    this.environment = environment;
  }

  /** Whether the clock may advance only by a given allowance. */
  get isHeld(): boolean {
    return this.pacer.allowance < Infinity;
  }

  get status(): Pick<Playback, 'isPlaying' | 'pace' | 'factor'> {
    const { isPlaying, pacer } = this;
    const factor = isPlaying && pacer.allowance > 0 ? pacer.displayedFactor : 0;
    return { isPlaying, pace: pacer.pace, factor };
  }

  play(): void {
    this.isPlaying = true;
    this.breakpoints.stop = undefined;
  }

  pause(): void {
    this.isPlaying = false;
  }

  /** Pauses, and forgets the breakpoint that was hit. */
  pauseForSeek(): void {
    this.pause();
    this.breakpoints.stop = undefined;
  }

  /** Continues with another engine. At a breakpoint, pauses and calls `halt`. */
  attach(engine: Engine, halt: () => void): void {
    engine.onEntry = (entry) => {
      if (!this.breakpoints.check(entry, engine.definition)) return;
      this.pause();
      halt();
    };
    this.pacer.isRealTime = engine.lesson?.isIncident === true;
    this.pacer.inputAt = engine.now;
    this.pacer.reset(engine.observer.narrator.newest);
  }

  private speedLimit({ now, observer, lesson }: Engine): number {
    const { visitors } = observer.narrator;
    if (!visitors.isActive) return Infinity;
    const starts = lesson?.view.steps.map(({ begunAt = 0 }) => begunAt) ?? [];
    return trafficSpeedLimit(
      now - Math.max(this.pacer.inputAt, ...starts),
      now - visitors.outageSince,
    );
  }

  async playFrame(engine: Engine, { real, passed, isCurrent, onAdvanced }: Frame): Promise<void> {
    const { pacer } = this;
    if (pacer.allowance <= 0) return;
    // Wait until the current sentence has been read.
    const isWaiting = (): boolean => engine.isBeforeSentence && pacer.isReading(real);
    if (isWaiting()) return;
    const isHurried = !isReading(engine.lesson?.view, engine.now);
    pacer.elapse(
      passed,
      real,
      isHurried && this.convergence.isConverging(real, engine.observer),
      this.speedLimit(engine),
    );
    const end = engine.now + pacer.allowance;
    let until = Math.min(end, engine.now + passed * pacer.factor, maxPlayedMs);
    const limits = sliceLimits(this.environment, pacer.budgetMs, pacer.isExplaining);
    for (;;) {
      const pending = engine.advance(until, limits);
      const hasArrived = typeof pending === 'boolean' ? pending : await pending;
      if (!isCurrent()) return;
      pacer.read(engine.observer.narrator.newest, real);
      if (hasArrived || !this.isPlaying || limits.isOver() || isWaiting()) break;
      if (engine.interestMs === undefined && !engine.isBeforeSentence) break;
      if (engine.interestMs !== undefined) pacer.slowDown(engine.interestMs, real);
      until = Math.min(until, engine.now + passed * pacer.factor);
    }
    if (pacer.allowance < Infinity && end < Infinity) pacer.allowance = end - engine.now;
    onAdvanced();
  }
}
