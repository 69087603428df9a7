/**
 * The time that a program sees. It advances while the code runs.
 *
 * Simplified (Node.js): JavaScript costs CPU time by the steps that the engine takes. A small server costs about as much
 * as a real one, and a long calculation about a hundred times as much.
 */
import type { Site } from '../../kernel/index.ts';

const stepsPerMs = 60_000;
/** After this many readings in one turn, the program is probably waiting for the clock in a loop. */
const freeReadings = 200;
/** Each further reading takes this much longer than the last, so a wait costs little real time. */
const slowdownMs = 1e-5;

export class ProgramClock {
  private readonly site: Site;
  /** The work of earlier turns that was too small to be worth an event. */
  private unpaidMs = 0;
  private readings = 0;
  private waitedMs = 0;
  private latest = 0;

  constructor(site: Site) {
    this.site = site;
  }

  /** Returns the CPU time that is due after some steps of the current turn. */
  workMs(steps: number): number {
    return this.unpaidMs + steps / stepsPerMs + this.waitedMs;
  }

  /** Returns the world's time after some steps of the current turn. */
  read(steps: number): number {
    this.readings += 1;
    this.waitedMs += Math.max(0, this.readings - freeReadings) * slowdownMs;
    return (this.latest = Math.max(this.latest, this.site.now + this.workMs(steps)));
  }

  endTurn(unpaidMs: number): void {
    this.unpaidMs = unpaidMs;
    this.readings = this.waitedMs = 0;
  }
}
