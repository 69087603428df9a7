/**
 * What plays a history: a world (or all its shards) with its watcher, at some moment. Inputs are
 * given only when their moment has come, so that what lies ahead can still be changed.
 */
import type { Descriptions } from '../api/open-api.ts';
import type { Machine } from '../host/index.ts';
import type { Lesson } from '../lesson/lesson.ts';
import { type Progress, progressIn } from '../lesson/progress.ts';
import { type Ms, type RecordedChoices, type TraceEntry, assert } from '../kernel/index.ts';
import { type Answer, World, type WorldDefinition } from '../world/bare.ts';
import { NarrationBuffer } from './playback/narration-buffer.ts';
import { type Played, isMove, isSame } from './playback/played.ts';
import { interestOf } from './playback/interest.ts';
import { type MachineDetails, type MachineQuery, lookAt } from './queries/machine-query.ts';
import { Observer } from './observer/observer.ts';
import { CommandOutcomes } from './session-migration/command-outcomes.ts';
import type { Mark, TimedMove } from './protocol.ts';

/** Says what stops an advance before its end. */
export interface Limits {
  /** Stop right after what is worth seeing, and before each new sentence of the story. */
  readonly stopsAtInterest: boolean;
  /** Asked now and then: the real time for this is over. */
  isOver(): boolean;
}

/** Nothing stops it. */
export const unlimited: Limits = { stopsAtInterest: false, isOver: () => false };

export interface Engine {
  readonly definition: WorldDefinition;
  readonly epoch: number;
  readonly observer: Observer;
  /** How far the learner has come in the lesson, if it is one. */
  readonly lesson: Progress | undefined;
  readonly outcomes: CommandOutcomes;
  /** The moment that is shown. */
  readonly now: Ms;
  /** The moment that no machine has passed: inputs come after it. */
  readonly reached: Ms;
  /** What has just happened begins a new sentence: it is shown with the next advance. */
  readonly isBeforeNews: boolean;
  /** For how long what was last met is of interest, in simulated ms; undefined: nothing was. */
  readonly noticed: number | undefined;
  /** Machines that are in this thread, by name: always the control plane's and the laptop. */
  readonly machines: ReadonlyMap<string, Machine>;
  readonly figures: Readonly<Record<string, number>>;
  /** Called with each entry of history as it is shown. */
  onEntry: ((entry: TraceEntry) => void) | undefined;
  /**
   * Goes on to a moment, or less far when something stops it. Gives whether it got there: at once,
   * when the world is wholly here.
   */
  advance(until: Ms, limits: Limits): boolean | Promise<boolean>;
  /** Stops the running advance after the entry that is being shown. */
  halt(): void;
  /** From now on these are the inputs; those already given must be the same. */
  follow(inputs: readonly Played[]): void;
  lookAt(machine: string, request: MachineQuery): Promise<MachineDetails | undefined>;
  /** The hash of all that has happened; undefined in the middle of a moment. */
  mark(): Promise<Mark | undefined>;
}

export interface Past {
  readonly definition: WorldDefinition;
  readonly seed: number;
  readonly epoch: number;
  readonly inputs: readonly Played[];
  readonly descriptions?: () => Descriptions | undefined;
  /** For a world that real clients talk to: hears what they are answered. */
  readonly answer?: Answer;
  readonly lesson?: Lesson | undefined;
  /** What this history chose when another program played it. */
  readonly book?: RecordedChoices | undefined;
}

/** Keeps what there is to know of history as it is shown, in one thread or many. */
export class HistoryRecorder {
  readonly observer: Observer;
  lesson: Progress | undefined;
  readonly outcomes = new CommandOutcomes();
  readonly curtain = new NarrationBuffer();
  noticed: number | undefined;
  isHalted = false;
  onEntry: ((entry: TraceEntry) => void) | undefined;

  constructor({ definition, epoch, lesson }: Past) {
    this.observer = new Observer(definition, epoch);
    this.attend(lesson);
  }

  /** From now on history is that of a lesson, or of none. */
  attend(lesson: Lesson | undefined): void {
    this.lesson = lesson === undefined ? undefined : progressIn(lesson, this.observer.cluster);
  }

  /** A new advance begins, with what was held back. */
  begin(stopsAtInterest: boolean): void {
    this.noticed = undefined;
    this.isHalted = false;
    const [first, ...rest] = this.curtain.flush(stopsAtInterest);
    if (first !== undefined) this.show(first);
    for (const entry of rest) this.take(entry);
  }

  isStopped(stopsAtInterest: boolean): boolean {
    const isNoticed = stopsAtInterest && this.noticed !== undefined;
    return this.isHalted || isNoticed || this.curtain.isHolding;
  }

  take(entry: TraceEntry): void {
    if (!this.curtain.hold(entry, this.observer.story)) this.show(entry);
  }

  private show(entry: TraceEntry): void {
    this.lesson?.reach(entry.at);
    this.observer.take(entry);
    this.lesson?.take(entry);
    this.outcomes.take(entry);
    const lasts = interestOf(entry);
    if (lasts !== undefined) this.noticed = Math.max(this.noticed ?? 0, lasts);
    this.onEntry?.(entry);
  }

  /** Takes a move in the lesson, between the entries of history. */
  move({ at, move }: TimedMove): void {
    this.lesson?.reach(at);
    this.lesson?.move(at, move);
  }
}

/** A whole world in this thread. */
export class InlineEngine implements Engine {
  readonly world: World;
  readonly epoch: number;
  readonly recorder: HistoryRecorder;
  /** Where the trace goes: a handover redirects it. */
  sink: (entry: TraceEntry) => void;
  private inputs: readonly Played[];
  /** Those of the inputs that the world has been told. */
  private readonly given: Played[] = [];

  constructor(past: Past) {
    const { definition, seed, epoch, inputs, descriptions, answer, book } = past;
    this.epoch = epoch;
    this.inputs = inputs;
    const recorder = new HistoryRecorder(past);
    this.recorder = recorder;
    this.sink = (entry) => recorder.take(entry);
    this.world = new World({
      definition,
      seed,
      epoch,
      sink: (entry) => this.sink(entry),
      ...(descriptions === undefined ? {} : { descriptions }),
      ...(answer === undefined ? {} : { answer }),
      book,
    });
    if (recorder.lesson !== undefined) this.world.watch(recorder.lesson.watch);
  }

  /** From now on its history is that of a lesson, or of none. */
  attend(lesson: Lesson | undefined): void {
    this.recorder.attend(lesson);
    this.world.watch(this.lesson?.watch);
  }

  get seed(): number {
    return this.world.plan.seed;
  }
  get definition(): WorldDefinition {
    return this.world.definition;
  }
  get observer(): Observer {
    return this.recorder.observer;
  }
  get lesson(): Progress | undefined {
    return this.recorder.lesson;
  }
  get outcomes(): CommandOutcomes {
    return this.recorder.outcomes;
  }
  get now(): Ms {
    return this.world.now;
  }
  get reached(): Ms {
    return this.world.now;
  }
  get givenInputs(): number {
    return this.given.length;
  }
  get isBeforeNews(): boolean {
    return this.recorder.curtain.isHolding;
  }
  get noticed(): number | undefined {
    return this.recorder.noticed;
  }
  get machines(): ReadonlyMap<string, Machine> {
    return this.world.machines;
  }
  get figures(): Readonly<Record<string, number>> {
    const { steps, queue } = this.world.shard;
    return { steps, pending: queue.size, shards: 1 };
  }
  get onEntry() {
    return this.recorder.onEntry;
  }
  set onEntry(take: ((entry: TraceEntry) => void) | undefined) {
    this.recorder.onEntry = take;
  }

  advance(until: Ms, { stopsAtInterest, isOver }: Limits): boolean {
    const { recorder } = this;
    const { shard } = this.world;
    recorder.begin(stopsAtInterest);
    for (let steps = 1; !recorder.isStopped(stopsAtInterest); steps++) {
      if (!this.step(until)) {
        shard.now = Math.max(shard.now, until);
        // Machines without a cluster are silent for long, and a goal or a hint may be due meanwhile.
        recorder.lesson?.reach(shard.now);
        return true;
      }
      if (steps % 16 === 0 && isOver()) return false;
    }
    return false;
  }

  halt(): void {
    this.recorder.isHalted = true;
  }

  follow(inputs: readonly Played[]): void {
    const last = this.given.at(-1);
    const isKept = last === undefined || isSame(last, inputs[this.given.length - 1]);
    assert(isKept, 'what has been given to a world stays given, at', last?.at ?? 0);
    this.inputs = inputs;
  }

  /** Lets go of the inputs that the world has been told; gives those that are still to come. */
  forgetGiven(): Played[] {
    const left = this.inputs.slice(this.given.length);
    this.inputs = left;
    this.given.length = 0;
    return left;
  }

  /** Whether nothing has been done in it: then it can be the beginning of anything. */
  get isUntouched(): boolean {
    return this.given.length === 0 && this.isWhole;
  }

  /** Whether this is how a history with these inputs begins. */
  isOf(inputs: readonly Played[]): boolean {
    const { given, now } = this;
    if (!this.isWhole) return false;
    const next = inputs[given.length];
    return (
      (next === undefined || next.at > now) && given.every((played, i) => isSame(played, inputs[i]))
    );
  }

  async lookAt(machine: string, request: MachineQuery): Promise<MachineDetails | undefined> {
    const found = this.machines.get(machine);
    return found === undefined ? undefined : lookAt(found, request);
  }

  async mark(): Promise<Mark | undefined> {
    const { shard, hash, now } = this.world;
    return this.isWhole && shard.queue.nextAt > now ? { at: now, hash } : undefined;
  }

  /** What was handed over is no whole world any more. */
  private get isWhole(): boolean {
    return this.machines.size === this.definition.machines.length;
  }

  /** Takes one event, with the inputs that come before it; false when none is due. */
  private step(until: Ms): boolean {
    const { inputs, given, world } = this;
    const { shard } = world;
    for (let next = inputs[given.length]; next !== undefined; next = inputs[given.length]) {
      if (next.at > until || next.at > shard.queue.nextAt) break;
      given.push(next);
      if (isMove(next)) this.recorder.move(next);
      else world.enter(next);
    }
    return shard.queue.nextAt <= until && shard.step(Infinity);
  }
}
