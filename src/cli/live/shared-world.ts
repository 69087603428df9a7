/**
 * A served world that several pages watch. It keeps its history up to a limit, so that a page can
 * look back.
 */
import { followContext } from '../../views/queries/current-context.ts';
import type { Playback, SessionFile, ViewUpdate, TimedInput } from '../../worker/protocol.ts';
import type { Machine } from '../../host/index.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { ApiResponder } from '../../world/index.ts';
import { InlineEngine, type EngineOptions } from '../../worker/engine.ts';
import type { Simulation } from '../paced-world.ts';
import { type OpenWorldOptions, sessionOf } from '../open-world.ts';

/** A page that follows the present. */
export interface Subscriber {
  /** False while it has unacknowledged updates. It then gets a full update later. */
  isReady(): boolean;
  onUpdate(update: ViewUpdate, playback: Playback): void;
  onEntry?(entry: TraceEntry): void;
}

/** Beyond this many inputs the history is dropped, and the past cannot be shown. */
const maxInputs = 20_000;

const unlimited = { stopsAtInterest: false, isOver: () => false };

export class SharedWorld implements Simulation {
  readonly engine: InlineEngine;
  private readonly opening: OpenWorldOptions;
  private inputs: TimedInput[];
  private hasWholeHistory = true;
  /** The subscribers, and whether each needs a full update. */
  private readonly subscribers = new Map<Subscriber, 'whole' | 'changes'>();
  private lastSentAt = -1;

  /** @param past the saved session that it continues, with the engine that has played it. */
  constructor(
    opening: OpenWorldOptions & {
      readonly sink: (entry: TraceEntry) => void;
      readonly answer: ApiResponder;
    },
    descriptions: EngineOptions['descriptions'],
    past?: { readonly inputs: readonly TimedInput[]; readonly engine: InlineEngine },
  ) {
    this.inputs = [...(past?.inputs ?? [])];
    const { definition, seed, epoch, answer, sink, book } = opening;
    this.opening = opening;
    this.engine =
      past?.engine ??
      new InlineEngine({
        definition,
        seed,
        epoch,
        answer,
        book,
        inputs: this.inputs,
        ...(descriptions === undefined ? {} : { descriptions }),
      });
    this.engine.setInputs(this.inputs);
    this.engine.onEntry = (entry) => {
      sink(entry);
      for (const subscriber of this.subscribers.keys()) subscriber.onEntry?.(entry);
    };
    this.runUntil(definition.openAt);
  }

  get now(): number {
    return this.engine.now;
  }

  get machines(): ReadonlyMap<string, Machine> {
    return this.engine.machines;
  }

  enter(timed: TimedInput): void {
    if (this.inputs.length >= maxInputs) {
      this.hasWholeHistory = false;
      // The engine keeps using this list. A served world has no lesson, so it contains no moves.
      this.inputs = this.engine.dropEnteredInputs() as TimedInput[];
    }
    this.inputs.push(timed);
  }

  runUntil(at: number): void {
    this.engine.advance(at, unlimited);
  }

  /** The session so far; undefined if the history was dropped. */
  get session(): SessionFile | undefined {
    if (!this.hasWholeHistory) return undefined;
    return sessionOf(this.opening, [...this.inputs], this.now);
  }

  subscribe(subscriber: Subscriber): () => void {
    this.subscribers.set(subscriber, 'whole');
    return () => this.subscribers.delete(subscriber);
  }

  /** Forces the next update, because the playback state has changed. */
  touch(): void {
    this.lastSentAt = -1;
  }

  /** Sends an update to all subscribers. Called about thirty times a second. */
  broadcast(playback: Playback): void {
    const { engine, subscribers } = this;
    const isQuiet = engine.now === this.lastSentAt && !engine.observer.hasMore;
    const wanted = [...subscribers].filter(([subscriber]) => subscriber.isReady());
    const newcomers = wanted.filter(([, needs]) => needs === 'whole');
    if (isQuiet && newcomers.length === 0) return;
    this.lastSentAt = engine.now;
    followContext(engine);
    // Collect the changes even without subscribers, so that they do not pile up.
    const changes = engine.observer.update(engine.now, false);
    for (const [subscriber, needs] of subscribers) {
      if (!subscriber.isReady()) subscribers.set(subscriber, 'whole');
      else if (needs === 'changes') subscriber.onUpdate(changes, playback);
    }
    if (newcomers.length === 0) return;
    // A full update consumes the changes that are left over, so the other pages need it too.
    const receivers = engine.observer.hasMore ? wanted : newcomers;
    const everything = engine.observer.update(engine.now, true);
    for (const [subscriber] of receivers) {
      subscribers.set(subscriber, 'changes');
      subscriber.onUpdate(everything, playback);
    }
  }
}
