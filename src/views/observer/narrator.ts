/**
 * Builds the narration: who did what, and why. Similar activities close together in time are merged
 * into one sentence; any other activity starts a new one.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { VisitorRequest } from '../../lib/traffic/visitors.ts';
import { recordOf } from '../../trace/records.ts';
import type { TrafficObserver } from '../traffic/traffic-observer.ts';
import type { Activity, NarratedObject } from '../views.ts';
import { type ActivityDraft, learner } from './activity/draft.ts';
import { ActivityReader } from './activity/activity-reader.ts';
import { VisitorActivities } from './activity/visitors.ts';
import type { ConditionalWait } from './activity/waits.ts';

/** The number of sentences kept. The page shows the latest and seeks for older ones. */
const maxSentences = 200;
/** The maximum number of objects that a sentence names. The rest are only counted. */
const maxNamedObjects = 12;
/** The maximum gap between two activities of one sentence, in simulated ms. */
export const mergeWindowMs: Ms = 1_500;

interface Sentence {
  activity: Activity;
  readonly topic: string;
  /** The keys of all its objects, including those that it only counts. */
  readonly keys: Set<string>;
  /** When the last activity was merged into it. */
  until: Ms;
}

export class Narrator {
  readonly visitors: VisitorActivities;
  /** Called when a sentence is started or changed. */
  onChange: (() => void) | undefined;
  private sentences: Sentence[] = [];
  private readonly changed = new Set<Sentence>();
  /** The waits that are still running. A sentence has one for each of its objects. */
  private readonly waits = new Map<Sentence, readonly ConditionalWait[]>();
  private readonly openAt: Ms;
  private readonly sources: ConstructorParameters<typeof ActivityReader>;
  /** One reader for each cluster, and one for the entries of no cluster. */
  private readonly readers = new Map<unknown, ActivityReader>();
  private count = 0;

  /** @param more the arguments for `ActivityReader`. */
  constructor(
    openAt: Ms,
    traffic: TrafficObserver,
    ...more: ConstructorParameters<typeof ActivityReader>
  ) {
    this.openAt = openAt;
    this.sources = more;
    this.visitors = new VisitorActivities(more[0], traffic);
  }

  get all(): readonly Activity[] {
    return this.sentences.map(({ activity }) => activity);
  }

  /** The latest sentence. */
  get newest(): Activity | undefined {
    return this.sentences.at(-1)?.activity;
  }

  /** Whether an entry would start a new sentence. Call it before `take`. */
  startsSentence(entry: TraceEntry): boolean {
    if (entry.at < this.openAt) return false;
    if (entry.record.type === 'visitor') return this.visitors.draftOf(entry) !== undefined;
    const draft = this.draftOf(entry);
    return draft !== undefined && this.sentenceFor(draft) === undefined;
  }

  /** Processes an entry. Call it before the entry is applied to the cluster. */
  take(entry: TraceEntry): void {
    const draft = entry.at < this.openAt ? undefined : this.draftOf(entry);
    this.readerOf(entry).remember(entry, this.openAt);
    if (draft === undefined) return;
    const sentence = this.sentenceFor(draft);
    if (sentence === undefined) this.startSentence(draft);
    else this.add(sentence, draft);
  }

  /** Ends the waits whose cause is gone. Call it after the entry is applied to the cluster. */
  checkWaits(entry: TraceEntry): void {
    const record = this.waits.size === 0 ? undefined : recordOf(entry);
    if (record === undefined) return;
    const { at } = entry;
    for (const [sentence, waits] of this.waits) {
      const left = waits.filter(({ dueAt, holds }) => at < dueAt && holds(record));
      if (left.length === waits.length) continue;
      if (left.length === 0) this.waits.delete(sentence);
      else this.waits.set(sentence, left);
      const dueAt = Math.max(at, ...left.map((wait) => wait.dueAt));
      if (dueAt < (sentence.activity.dueAt ?? 0))
        this.change(sentence, { dueAt, isCutShort: left.length === 0 });
    }
  }

  /** Processes a `visitor` record, with the request that it ends. */
  takeVisitor(entry: TraceEntry, request: VisitorRequest | undefined): void {
    const draft = this.visitors.draftOf(entry);
    this.visitors.remember(entry, request);
    if (draft !== undefined) this.startSentence(draft);
  }

  /** Returns the sentences that are new or extended; with `reset`, all of them. */
  update(reset: boolean): readonly Activity[] {
    const sentences = reset
      ? this.sentences
      : this.sentences.filter((each) => this.changed.has(each));
    this.changed.clear();
    return sentences.map(({ activity }) => activity);
  }

  private readerOf({ record }: TraceEntry): ActivityReader {
    const name = record['clusterName'] as string | undefined;
    let reader = this.readers.get(name);
    if (reader === undefined) {
      const [state, ...more] = this.sources;
      this.readers.set(name, (reader = new ActivityReader(state.forCluster(name), ...more)));
    }
    return reader;
  }

  /** Returns an entry's draft. Those of different clusters are never merged. */
  private draftOf(entry: TraceEntry): ActivityDraft | undefined {
    const draft = this.readerOf(entry).draftOf(entry);
    if (draft === undefined) return undefined;
    // A visit happens on the laptop, and belongs to the cluster of the Pod that responded.
    const machine = this.sources[1].get(draft.things[0]?.node ?? '')?.description;
    const cluster = (entry.record['clusterName'] as string | undefined) ?? machine?.cluster;
    return cluster ? { ...draft, cluster, topic: `${cluster}/${draft.topic}` } : draft;
  }

  private startSentence({ topic, wait, ...rest }: ActivityDraft): void {
    this.count += 1;
    const { things, at } = rest;
    const activity = { id: this.count, ...rest, things: things.slice(0, maxNamedObjects) };
    const keys = new Set(things.map(({ key }) => key));
    const sentence = { activity: { ...activity, count: things.length }, topic, keys, until: at };
    this.sentences.push(sentence);
    this.change(sentence, this.addWait(sentence, wait));
    if (this.sentences.length < 2 * maxSentences) return;
    this.sentences = this.sentences.slice(-maxSentences);
  }

  private add(sentence: Sentence, draft: ActivityDraft): void {
    const { activity, keys } = sentence;
    sentence.until = draft.at;
    const fresh = draft.things.filter(({ key }) => !keys.has(key));
    if (fresh.length === 0) return;
    for (const { key } of fresh) keys.add(key);
    this.change(sentence, {
      things: namedOf([...activity.things, ...fresh]),
      count: keys.size,
      ...(String(draft.because) !== String(activity.because) && { hasMixedReasons: true }),
      ...this.addWait(sentence, draft.wait),
    });
  }

  /** Starts a wait, and returns the fields of the sentence that it changes. */
  private addWait(sentence: Sentence, wait: ConditionalWait | undefined): Partial<Activity> {
    if (wait === undefined) return {};
    this.waits.set(sentence, [...(this.waits.get(sentence) ?? []), wait]);
    return { dueAt: Math.max(sentence.activity.dueAt ?? 0, wait.dueAt), isCutShort: false };
  }

  private change(sentence: Sentence, fields: Partial<Activity>): void {
    sentence.activity = { ...sentence.activity, ...fields };
    // The page would take a sentence that it has already dropped for a new one.
    if (sentence.activity.id > this.count - maxSentences) this.changed.add(sentence);
    this.onChange?.();
  }

  /** Returns the recent sentence with the same topic, if there is one. */
  private sentenceFor({ at, topic, things }: ActivityDraft): Sentence | undefined {
    for (let i = this.sentences.length - 1; i >= 0; i -= 1) {
      const sentence = this.sentences[i] as Sentence;
      if (sentence.topic === topic) {
        // An object's events stay in order, except in a sentence that only counts its objects.
        const isInOrder =
          sentence.keys.size >= maxNamedObjects ||
          !this.sentences.slice(i + 1).some(({ keys }) => things.some(({ key }) => keys.has(key)));
        return isInOrder && at - sentence.until < mergeWindowMs ? sentence : undefined;
      }
      // Never merge across an action of the learner.
      if (sentence.activity.by === learner || at - sentence.until > 4 * mergeWindowMs)
        return undefined;
    }
    return undefined;
  }
}

/** Returns the objects that a sentence names. They are on one node only if all objects are. */
function namedOf(things: readonly NarratedObject[]): readonly NarratedObject[] {
  const named = things.slice(0, maxNamedObjects);
  const elsewhere = things.find(({ node }) => node !== things[0]?.node);
  return !elsewhere || named.includes(elsewhere) ? named : [...named.slice(0, -1), elsewhere];
}
