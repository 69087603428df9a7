/**
 * Controls playback speed. At explain speed it waits before each new sentence until the previous
 * one can have been read, slows down for interesting events, and speeds through idle time. In a
 * burst of events each gets less time. Pacing never changes the simulation's history.
 */
import type { Activity, Pace } from '../protocol.ts';
import { budgetMs } from './time-budgets.ts';

/** Real ms to read a new type of sentence, and a sentence about the learner's own action. */
const readMs = 2_600;
const ownMs = 1_300;
/** The factor by which reading time shrinks with each repetition, and its minimum. */
const repeatFactor = 0.62;
const minReadMs = 550;

/** Real ms for which one interesting message is shown. */
const holdMs = 160;
/** Real ms for which a vote is shown. A whole election takes only a few simulated ms. */
const voteMs = 800;
const voteSpeed = 0.0003;
const electionMs = 50;
/** After this many events in a burst, each gets half of its time. */
const burstHalfLength = 20;
/** The range of explain speed, in simulated ms per real ms. */
const slowest = 0.0008;
const fastest = 12;
/** The top speed during a wait with a known end. */
const fastestWait = 25;
const atRest = 1;
/** The speed at which an allowance is played, whatever the pace. */
const allowanceFactor = 1_000;
/** Real ms between two updates of an allowance. A test needs only the last one. */
const allowanceBudgetMs = 200;
/** The factor by which the speed grows per idle real ms. */
const growth = 1.012;
/** Real ms without an interesting event that end a burst. */
const burstGapMs = 1_500;

/** Real ms over which the actual speed is measured, and the gap that counts as a pause. */
const measuredMs = 500;
const pausedMs = 250;

export class Pacer {
  pace: Pace = 'explain';
  /** Simulated ms that may still be played. Only browser tests set a limit. */
  allowance = Infinity;
  /** Makes explain speed the real speed. In an incident, every second costs failed requests. */
  isRealTime = false;
  private measure = { real: -Infinity, now: 0, last: -Infinity, pace: this.pace };
  private measuredFactor: number | undefined;
  /** The simulated time of the learner's last input or seek. */
  inputAt = 0;
  private explainFactor = 1;
  private heldUntil = 0;
  /** The number of events in this burst, and the real time of the last one. */
  private steps = 0;
  private lastStep = 0;
  /** The sentence that is being read, and until when. */
  private sentence = 0;
  private readUntil = 0;
  /** The end of the current sentence's wait, and the current time, in simulated ms. */
  private waitsUntil = 0;
  private now = 0;
  /** The current sentence, if it is about an election in progress. */
  private election: Activity | undefined;
  /** How often each kind of sentence has been read. */
  private readonly readCounts = new Map<string, number>();

  /** Simulated ms per real ms now. */
  get factor(): number {
    if (this.allowance < Infinity) return allowanceFactor;
    if (this.pace !== 'explain') return this.pace;
    return this.isRealTime ? atRest : this.explainFactor;
  }

  /** Real ms for which the simulation may run before the next update. */
  get budgetMs(): number {
    return this.allowance < Infinity ? allowanceBudgetMs : budgetMs;
  }

  /** The speed to display: the measured one if the computer cannot keep up. */
  get displayedFactor(): number {
    const { factor, measuredFactor, measure, pace } = this;
    const isBehind =
      pace !== 'explain' && measure.pace === pace && (measuredFactor ?? factor) < 0.8 * factor;
    return isBehind ? (measuredFactor ?? factor) : factor;
  }

  /** Records that playback has reached a time, to measure the actual speed. */
  reach(now: number, real: number): void {
    this.now = now;
    const { measure, pace } = this;
    const isAnother = pace !== measure.pace || real - measure.last > pausedMs || now < measure.now;
    measure.last = real;
    if (!isAnother && real - measure.real < measuredMs) return;
    this.measuredFactor = isAnother ? undefined : (now - measure.now) / (real - measure.real);
    this.measure = { real, now, last: real, pace };
  }

  get isExplaining(): boolean {
    return this.pace === 'explain' && this.allowance === Infinity && !this.isRealTime;
  }

  /** Whether the last sentence's reading time is still running. `real` is the real clock in ms. */
  isReading(real: number): boolean {
    return this.isExplaining && real < this.readUntil;
  }

  /** Starts the reading time of the newest sentence, if it is a new one. */
  read(newest: Activity | undefined, real: number): void {
    if (newest === undefined || newest.id === this.sentence) return;
    const { id, did, by, things, facts, dueAt = 0 } = newest;
    // Each kubeadm phase has a different text.
    const kind = `${did} ${facts['step'] ?? things[0]?.kind}`;
    const times = this.readCounts.get(kind) ?? 0;
    this.readCounts.set(kind, times + 1);
    const whole = by === 'kubernetes-admin' ? ownMs : readMs;
    this.sentence = id;
    // The visitors' news does not end the wait that the cluster is in.
    if (by !== 'visitors') this.waitsUntil = dueAt;
    this.readUntil = real + Math.max(minReadMs, whole * repeatFactor ** times);
    this.election = /^(pre-voting|campaigning|voted)$/.test(did) ? newest : undefined;
  }

  /** Slows down for an interesting event that lasts `lasts` simulated ms. */
  slowDown(lasts: number, real: number): void {
    if (this.election !== undefined && this.now < this.election.at + electionMs) {
      this.heldUntil = real + voteMs;
      this.explainFactor = voteSpeed;
      return;
    }
    if (real - this.lastStep > burstGapMs) this.steps = 0;
    this.lastStep = real;
    this.steps += 1;
    const burstLevel = this.steps / burstHalfLength;
    const hold = holdMs / (1 + burstLevel ** 1.5);
    this.heldUntil = Math.max(this.heldUntil, real + hold);
    const wanted = lasts > 0 ? lasts / hold : slowest * 2;
    const least = slowest * (1 + burstLevel ** 2);
    this.explainFactor = Math.max(least, Math.min(this.explainFactor, wanted));
  }

  /**
   * Speeds up as idle real time passes.
   * @param isConverging false if the cluster is at rest, which is played at real speed.
   * @param limit a lower top speed.
   */
  elapse(realMs: number, real: number, isConverging = true, limit = Infinity): void {
    if (real < this.heldUntil) return;
    const busy = this.now < this.waitsUntil ? fastestWait : fastest;
    const top = isConverging ? Math.min(busy, limit) : atRest;
    const faster = Math.max(this.explainFactor, slowest) * growth ** realMs;
    this.explainFactor =
      faster <= top ? faster : Math.max(top, this.explainFactor / growth ** realMs);
  }

  /** After an input, plays at real speed until the first interesting event. */
  resetAfterInput(newest: Activity | undefined): void {
    this.reset(newest);
    this.explainFactor = atRest;
    this.inputAt = this.now;
  }

  /**
   * After a seek, resets to a slow speed.
   * @param newest the sentence that counts as read.
   */
  reset(newest: Activity | undefined): void {
    this.explainFactor = 0.05;
    this.heldUntil = 0;
    this.readUntil = 0;
    this.election = undefined;
    this.steps = 0;
    this.sentence = newest?.id ?? 0;
  }
}
