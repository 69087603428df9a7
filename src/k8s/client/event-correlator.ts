/**
 * Keeps Events from flooding the cluster: a repeated Event only increments a count, many similar
 * Events are combined, and an object may cause 25 Events and then one every five minutes. Upstream:
 * client-go/tools/record/events_cache.go. The cache holds 4,096 entries, as upstream's does, and
 * evicts the oldest.
 */
import { BoundedMap } from './bounded-map.ts';
import { TokenBucket } from './token-bucket.ts';

const entriesMax = 4_096;
const aggregateAt = 10;
const aggregateWithinMs = 600_000;
const spamBurst = 25;
const spamQps = 1 / 300;

/** The fields of an Event that the correlator uses. */
export interface EventKeyFields {
  /** Source, involved object and type: the key of the spam filter. */
  readonly subject: string;
  readonly fieldPath: string;
  readonly reason: string;
  readonly message: string;
}

/** An Event that was already sent. */
export interface KnownEvent {
  readonly name: string;
  readonly firstTimestamp: string;
  count: number;
}

/** The decision to create a new Event or to update an earlier one. */
export interface Correlation {
  readonly message: string;
  /** The Event whose count to increment; undefined to create a new one. */
  readonly known: KnownEvent | undefined;
  /** The key under which to `remember` a new Event. */
  readonly key: string;
}

export class EventCorrelator {
  private readonly similar = new BoundedMap<{ messages: Set<string>; lastAt: number }>(entriesMax);
  private readonly observed = new BoundedMap<KnownEvent>(entriesMax);
  private readonly spam = new BoundedMap<TokenBucket>(entriesMax);

  /**
   * Returns undefined if the Event is spam.
   * @param nowMs the time on any clock.
   */
  correlate(fields: EventKeyFields, nowMs: number): Correlation | undefined {
    const aggregateKey = `${fields.subject}|${fields.reason}`;
    const isMany = this.countSimilar(aggregateKey, fields.message, nowMs) >= aggregateAt;
    const key = isMany ? aggregateKey : `${aggregateKey}|${fields.fieldPath}|${fields.message}`;
    const known = this.observed.get(key);
    if (known !== undefined) known.count += 1;
    // Kubarium's mark must not be lost among the Events of the failed pulls before it.
    if (fields.reason !== 'StandIn' && !this.accepts(fields.subject, nowMs)) {
      if (known === undefined) this.observed.delete(key);
      return undefined;
    }
    const message = isMany ? `(combined from similar events): ${fields.message}` : fields.message;
    return { message, known, key };
  }

  remember(key: string, event: KnownEvent): void {
    this.observed.set(key, event);
  }

  /** Forgets an Event that no longer exists on the server. */
  forget(key: string): void {
    this.observed.delete(key);
  }

  private countSimilar(key: string, message: string, nowMs: number): number {
    let record = this.similar.get(key);
    if (record === undefined || nowMs - record.lastAt > aggregateWithinMs) {
      record = { messages: new Set(), lastAt: nowMs };
      this.similar.set(key, record);
    }
    record.messages.add(message);
    record.lastAt = nowMs;
    const count = record.messages.size;
    if (count >= aggregateAt) record.messages.delete(message);
    return count;
  }

  private accepts(subject: string, nowMs: number): boolean {
    let bucket = this.spam.get(subject);
    if (bucket === undefined) {
      bucket = new TokenBucket(spamQps, spamBurst);
      this.spam.set(subject, bucket);
    }
    return bucket.tryAccept(nowMs);
  }
}
