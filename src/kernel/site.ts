import { assert } from './assert.ts';
import type { SeededRandom } from './random.ts';
import { RandomStreams } from './random-streams.ts';
import type { ChartLogs } from './chart-log.ts';
import type { Choices } from './choices.ts';
import { RunningHash } from './hash.ts';
import { Holds } from './holds.ts';
import { type ScheduledEvent, cancelled } from './queue.ts';
import type { Shard } from './shard.ts';
import { type Ms, roundTime } from './time.ts';
import type { TraceRecord, TraceSink } from './trace.ts';

/** An object that receives events on a site. Events are plain data. */
export interface EventReceiver {
  receive(event: never): void;
}

/** Identifies a scheduled event, so that it can be cancelled. */
export type TimerHandle = ScheduledEvent;

/**
 * One simulated computer, on which events happen in sequence. Sites share no state. They exchange
 * messages, which take at least the plan's lookahead.
 */
export class Site {
  readonly index: number;
  readonly name: string;
  /** The logs of the statecharts that run outside a group, by the chart's id. */
  readonly chartLogs = new Map<string, ChartLogs>();
  /** The queues that a person has stopped. */
  readonly holds: Holds = new Holds(this);
  /** Records random values that users may read and type again: names, addresses, ports. */
  choices: Choices;
  chartInstanceCount = 0;
  private readonly shard: Shard;
  private readonly sink: TraceSink;
  private readonly streams: RandomStreams;
  private readonly receivers = new Map<number, EventReceiver>();
  private readonly running = new RunningHash();
  private count = 0;
  private lastReceiver = 0;

  constructor(shard: Shard, index: number, name: string, sink: TraceSink) {
    this.shard = shard;
    this.index = index;
    this.name = name;
    this.sink = sink;
    this.choices = shard.choices;
    this.streams = new RandomStreams(shard.plan.seed, name, shard.plan.hasSharedStream === true);
  }

  get now(): Ms {
    return this.shard.now;
  }

  get logsTransitions(): boolean {
    return this.shard.logsTransitions;
  }

  /** The simulated Unix time in milliseconds, for timestamps. */
  get clock(): number {
    return this.shard.plan.epoch + Math.floor(this.shard.now);
  }

  /**
   * Returns the generator for one purpose. Draws for other purposes and subjects do not affect it.
   * @param purpose a fixed text, such as `node port`.
   * @param subject what gets the value, such as `default/web`.
   */
  randomFor(purpose: string, subject = ''): SeededRandom {
    return this.streams.get(purpose, subject, this.shard.now);
  }

  /** Registers a receiver and returns its address on this site. Addresses are never reused. */
  register(receiver: EventReceiver): number {
    this.lastReceiver += 1;
    this.receivers.set(this.lastReceiver, receiver);
    return this.lastReceiver;
  }

  /** Removes a receiver. Events still scheduled for it are dropped when they are due. */
  unregister(address: number): void {
    this.receivers.delete(address);
  }

  /** All registered receivers, oldest first. The cluster view inspects them. */
  get activeReceivers(): Iterable<EventReceiver> {
    return this.receivers.values();
  }

  /** Schedules an event on this site, `delay` ms from now. */
  after(delay: Ms, to: number, event: unknown): TimerHandle {
    return this.schedule(this.index, delay, to, event);
  }

  cancel(timer: TimerHandle): void {
    timer.to = cancelled;
  }

  /** Sends plain data to a receiver on another site (or on this one). */
  send(site: number, delay: Ms, to: number, event: unknown): void {
    assert(
      site === this.index || delay >= this.shard.plan.lookahead,
      'a delay between sites must be at least the lookahead, not',
      delay,
    );
    this.schedule(site, delay, to, event);
  }

  /** Sends plain data to the receiver with this address on every other site. */
  broadcast(to: number, event: unknown): void {
    const { sites, lookahead } = this.shard.plan;
    for (const site of sites.keys()) if (site !== this.index) this.send(site, lookahead, to, event);
  }

  /** Called by the shard when an event is due. */
  deliver(item: ScheduledEvent): void {
    this.receivers.get(item.to)?.receive(item.event as never);
  }

  /** Appends a record to the trace and adds its scalar fields to the history hash. */
  trace(record: TraceRecord): void {
    const running = this.beginRecord();
    for (const field in record) {
      const value = record[field];
      if (typeof value === 'string') running.text(value);
      else if (typeof value === 'number') running.number(value);
      else if (typeof value === 'boolean') running.boolean(value);
    }
    this.sink({ at: this.shard.now, site: this.index, record });
  }

  /**
   * Starts to hash a very frequent record, whose texts the caller has hashed before. The caller adds
   * the scalar fields in order, as `trace` would, and then passes the record to `report`.
   */
  beginRecord(): RunningHash {
    this.running.number(this.shard.now);
    return this.running;
  }

  /** Passes a record to the trace's readers without hashing it. */
  report(record: TraceRecord): void {
    this.sink({ at: this.shard.now, site: this.index, record });
  }

  get hash(): string {
    return this.running.digest;
  }

  private schedule(site: number, delay: Ms, to: number, event: unknown): TimerHandle {
    assert(delay >= 0, 'a delay must not be negative:', delay);
    this.count += 1;
    const at = this.shard.now + roundTime(delay);
    const item: ScheduledEvent = { at, origin: this.index, seq: this.count, site, to, event };
    this.shard.post(item);
    return item;
  }
}
