import { assert } from './assert.ts';
import { type RecordedChoices, Choices } from './choices.ts';
import { countEvent } from './event-limit.ts';
import { type ScheduledEvent, EventQueue } from './queue.ts';
import { Site } from './site.ts';
import type { Ms } from './time.ts';
import type { TraceSink } from './trace.ts';

/** The settings that all shards of a world share. */
export interface ShardPlan {
  readonly seed: number;
  /** The names of all sites in the world. A site's index is its position here. */
  readonly sites: readonly string[];
  /** The minimum latency of a message between two sites, in ms. */
  readonly lookahead: Ms;
  /** The Unix time of simulated time 0, in milliseconds. */
  readonly epoch: number;
  /**
   * The random choices that were recorded when this history was first played, by another release.
   */
  readonly book?: RecordedChoices;
  /** Whether each site draws the values of all `sharedPurposes` from one stream. */
  readonly hasSharedStream?: boolean;
}

/** An event for a site in another shard. It is plain data. */
export type ShardMessage = Readonly<ScheduledEvent>;

/**
 * An event queue, a clock and the sites that they run. Shards interact only through messages, so
 * the same sites produce the same history in one shard or in many.
 */
export class Shard {
  now: Ms = 0;
  /** The number of events processed so far. */
  steps = 0;
  /** Whether statecharts keep and report their transitions. The history does not depend on it. */
  logsTransitions = true;
  readonly plan: ShardPlan;
  readonly sites = new Map<number, Site>();
  readonly queue = new EventQueue();
  readonly choices: Choices;
  /** The same sites by index, because an array is faster than a map. */
  private readonly byIndex: (Site | undefined)[];
  private outbox: ScheduledEvent[] = [];
  private outboxDue = Infinity;

  /** @param isMine whether this shard runs the named site. */
  constructor(plan: ShardPlan, isMine: (name: string) => boolean, sink: TraceSink) {
    this.plan = plan;
    this.choices = new Choices(plan.book);
    this.byIndex = plan.sites.map((name, index) =>
      isMine(name) ? new Site(this, index, name, sink) : undefined,
    );
    for (const site of this.byIndex) if (site !== undefined) this.sites.set(site.index, site);
  }

  site(name: string): Site {
    const site = this.sites.get(this.plan.sites.indexOf(name));
    assert(site, 'this shard must run the site', name);
    return site;
  }

  /** Adds an event to the queue, or to the outbox if its site is in another shard. */
  post(item: ScheduledEvent): void {
    assert(item.at >= this.now, 'an event must not be scheduled in the past:', item.at);
    if (this.byIndex[item.site] !== undefined) {
      this.queue.push(item);
    } else {
      this.outbox.push(item);
      if (item.at < this.outboxDue) this.outboxDue = item.at;
    }
  }

  /** Processes the earliest event if it is before `limit`. Returns whether there was one. */
  step(limit: Ms): boolean {
    const item = this.queue.pop(limit);
    if (item === undefined) return false;
    countEvent();
    this.now = item.at;
    this.steps += 1;
    this.byIndex[item.site]?.deliver(item);
    return true;
  }

  /**
   * Processes all events before `limit`. Stops earlier if a reply to one of its own messages could
   * arrive first, or if `stop` returns true after an event. Returns the messages for other shards.
   */
  run(limit: Ms, stop?: () => boolean): readonly ShardMessage[] {
    const { lookahead } = this.plan;
    while (this.step(Math.min(limit, this.outboxDue + lookahead))) if (stop?.() === true) break;
    const sent = this.outbox;
    this.outbox = [];
    this.outboxDue = Infinity;
    return sent;
  }

  /**
   * Runs up to and including `until`, and sets the clock to it. All sites must be in this shard.
   */
  runUntil(until: Ms): void {
    while (this.queue.nextAt <= until) this.step(Infinity);
    this.now = Math.max(this.now, until);
  }

  /**
   * Drops the sites that other shards, at the same simulated time, take over. Queued events for
   * those sites are dropped too, because the other shards also have them.
   */
  retainSites(isMine: (name: string) => boolean): void {
    for (const [index, { name }] of this.sites) {
      if (isMine(name)) continue;
      this.sites.delete(index);
      this.byIndex[index] = undefined;
    }
    this.queue.retain(({ site }) => this.sites.has(site));
  }

  /** Queues messages from other shards. None may be due before an event that has already run. */
  accept(messages: readonly ShardMessage[]): void {
    for (const message of messages) {
      if (this.sites.has(message.site)) this.queue.push({ ...message });
    }
  }

  /** The history hash of each site in this shard, by name. */
  get hashes(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.sites.values()].map((site) => [site.name, site.hash]));
  }
}
