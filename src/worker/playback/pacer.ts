/**
 * How fast time passes. At explain speed the world waits before each new sentence of its story until
 * the last one can have been read, slows down when something worth seeing happens, and hurries
 * through silence. When very much happens, each step gets less: a storm is seen as a storm. It
 * changes pacing, never history.
 */
import type { Activity, Pace } from '../protocol.ts';

/** Real ms to read a sentence of a kind that is new, or what oneself has done. */
const readMs = 2_600;
const ownMs = 1_300;
/** Each time such a sentence is known better; it keeps at least so much. */
const familiarity = 0.62;
const glanceMs = 550;

/** Real ms that one message worth seeing gets. */
const holdMs = 160;
/** Real ms for a vote on its way: a whole election is over in some simulated ms. */
const voteMs = 800;
const voteSpeed = 0.0003;
const electionMs = 50;
/** After so many steps in one go, each gets half of that. */
const patience = 20;
/** Simulated ms per real ms while a message flies. */
const slowest = 0.0008;
const fastest = 12;
/** While it is known for how long there is nothing to see. */
const fastestWait = 25;
const atRest = 1;
/** The speed at which an allowance is played, whatever the pace. */
const allowanceFactor = 100;
/** Per real ms in silence. */
const growth = 1.012;
/** Real ms without news that end a storm. */
const calmMs = 1_500;

/** Real ms over which is measured what play comes to, and after which it was interrupted. */
const measuredMs = 500;
const pausedMs = 250;

export class Pacer {
  pace: Pace = 'explain';
  /** Simulated ms that may still be played. Only browser tests set a limit. */
  allowance = Infinity;
  private measure = { real: -Infinity, now: 0, last: -Infinity, pace: this.pace };
  private kept: number | undefined;
  private explained = 1;
  private heldUntil = 0;
  /** Steps in this storm, and when the last one came. */
  private steps = 0;
  private lastStep = 0;
  /** The sentence that is being read, and until when. */
  private sentence = 0;
  private readUntil = 0;
  /** Until when a wait lasts that the sentence speaks of, and now: simulated ms. */
  private waitsUntil = 0;
  private now = 0;
  /** The sentence, if it tells of an election that is under way. */
  private election: Activity | undefined;
  /** How often each kind of sentence has been read. */
  private readonly known = new Map<string, number>();

  /** Simulated ms per real ms now. */
  get factor(): number {
    if (this.allowance < Infinity) return allowanceFactor;
    return this.pace === 'explain' ? this.explained : this.pace;
  }

  /** What play really comes to: no computer keeps every pace. */
  get shown(): number {
    const { factor, kept, measure, pace } = this;
    const isBehind = pace !== 'explain' && measure.pace === pace && (kept ?? factor) < 0.8 * factor;
    return isBehind ? (kept ?? factor) : factor;
  }

  /** Play has come to a moment. */
  reach(now: number, real: number): void {
    this.now = now;
    const { measure, pace } = this;
    const isAnother = pace !== measure.pace || real - measure.last > pausedMs || now < measure.now;
    measure.last = real;
    if (!isAnother && real - measure.real < measuredMs) return;
    this.kept = isAnother ? undefined : (now - measure.now) / (real - measure.real);
    this.measure = { real, now, last: real, pace };
  }

  get isExplaining(): boolean {
    return this.pace === 'explain' && this.allowance === Infinity;
  }

  /** Whether the last sentence still needs its time. `real` is the real clock in ms. */
  isReading(real: number): boolean {
    return this.isExplaining && real < this.readUntil;
  }

  /** This is the newest sentence now: when it is another one, its time begins. */
  read(newest: Activity | undefined, real: number): void {
    if (newest === undefined || newest.id === this.sentence) return;
    const { id, did, by, things, facts, dueAt = 0 } = newest;
    // Each phase of kubeadm says something else.
    const kind = `${did} ${facts['step'] ?? things[0]?.kind}`;
    const times = this.known.get(kind) ?? 0;
    this.known.set(kind, times + 1);
    const whole = by === 'kubernetes-admin' ? ownMs : readMs;
    this.sentence = id;
    this.waitsUntil = dueAt;
    this.readUntil = real + Math.max(glanceMs, whole * familiarity ** times);
    this.election = /^(pre-voting|campaigning|voted)$/.test(did) ? newest : undefined;
  }

  /** Something worth seeing began: it lasts `lasts` simulated ms. */
  notice(lasts: number, real: number): void {
    if (this.election !== undefined && this.now < this.election.at + electionMs) {
      this.heldUntil = real + voteMs;
      this.explained = voteSpeed;
      return;
    }
    if (real - this.lastStep > calmMs) this.steps = 0;
    this.lastStep = real;
    this.steps += 1;
    const haste = this.steps / patience;
    const hold = holdMs / (1 + haste ** 1.5);
    this.heldUntil = Math.max(this.heldUntil, real + hold);
    const wanted = lasts > 0 ? lasts / hold : slowest * 2;
    const least = slowest * (1 + haste ** 2);
    this.explained = Math.max(least, Math.min(this.explained, wanted));
  }

  /**
   * Real time has passed.
   * @param isConverging whether something is on its way: a cluster at rest is not hurried.
   */
  pass(realMs: number, real: number, isConverging = true): void {
    if (real < this.heldUntil) return;
    const busy = this.now < this.waitsUntil ? fastestWait : fastest;
    const top = isConverging ? busy : atRest;
    const faster = Math.max(this.explained, slowest) * growth ** realMs;
    this.explained = faster <= top ? faster : Math.max(top, this.explained / growth ** realMs);
  }

  /** After an input: a command starts as fast as in life, up to the first thing worth seeing. */
  respond(newest: Activity | undefined): void {
    this.settle(newest);
    this.explained = atRest;
  }

  /**
   * After a seek: at ease, not in a hurry.
   * @param newest what has been read already.
   */
  settle(newest: Activity | undefined): void {
    this.explained = 0.05;
    this.heldUntil = 0;
    this.readUntil = 0;
    this.election = undefined;
    this.steps = 0;
    this.sentence = newest?.id ?? 0;
  }
}
