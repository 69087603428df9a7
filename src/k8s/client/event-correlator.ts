/**
 * Keeps Events from flooding the cluster: a repeated Event only increments a count, many similar
 * Events are combined, and an object may cause 25 Events and then one every five minutes. The
 * limits are those of client-go/tools/record/events_cache.go. Each cache holds 4,096 entries, as
 * upstream's does, and evicts the oldest.
 */
import { BoundedMap } from './bounded-map.ts';
import { TokenBucket } from './token-bucket.ts';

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

/** A run of Events with the same subject and reason, without a long pause. */
interface Episode {
  lastAtMs: number;
  /** The first different messages, which get an Event each. All others share one. */
  readonly separate: string[];
}

const entriesMax = 4_096;
const pauseMsMax = 600_000;
const separateMax = 9;

export class EventCorrelator {
  private readonly episodes = new BoundedMap<Episode>(entriesMax);
  private readonly sent = new BoundedMap<KnownEvent>(entriesMax);
  private readonly budgets = new BoundedMap<TokenBucket>(entriesMax);

  /** Counts an Event. Returns how to write it, or undefined if its subject has caused too many. */
  correlate(
    { subject, reason, fieldPath, message }: EventKeyFields,
    nowMs: number,
  ): Correlation | undefined {
    const group = `${subject}\0${reason}`;
    const { separate } = this.extendEpisode(group, nowMs);
    if (separate.length < separateMax && !separate.includes(message)) separate.push(message);
    const isSeparate = separate.includes(message);
    const key = isSeparate ? `${group}\0${fieldPath}\0${message}` : group;
    const known = this.sent.get(key);
    if (known !== undefined) known.count += 1;
    // Kubarium's mark of a stand-in must not be lost among the failed pulls before it.
    if (reason !== 'StandIn' && !this.budgetOf(subject).tryAccept(nowMs)) return undefined;
    const prefix = isSeparate ? '' : '(combined from similar events): ';
    return { message: prefix + message, known, key };
  }

  remember(key: string, event: KnownEvent): void {
    this.sent.set(key, event);
  }

  forget(key: string): void {
    this.sent.delete(key);
  }

  private extendEpisode(group: string, nowMs: number): Episode {
    let episode = this.episodes.get(group);
    if (episode !== undefined && nowMs - episode.lastAtMs <= pauseMsMax) episode.lastAtMs = nowMs;
    else this.episodes.set(group, (episode = { lastAtMs: nowMs, separate: [] }));
    return episode;
  }

  private budgetOf(subject: string): TokenBucket {
    let budget = this.budgets.get(subject);
    if (budget === undefined) this.budgets.set(subject, (budget = new TokenBucket(1 / 300, 25)));
    return budget;
  }
}
