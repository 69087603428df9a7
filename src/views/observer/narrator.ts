/**
 * Builds the narration: who did what, and why. Similar activities close together in time are merged
 * into one sentence; any other activity starts a new one.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { VisitorRequest } from '../../lib/visitors.ts';
import type { Activity, NarratedObject } from '../views.ts';
import { type ActivityDraft, learner } from './activity/draft.ts';
import { ActivityReader } from './activity/activity-reader.ts';
import { VisitorActivities } from './activity/visitors.ts';

/** The number of sentences kept. The page shows the latest and seeks for older ones. */
const maxSentences = 200;
/** The maximum number of objects that a sentence names. The rest are only counted. */
const maxNamedObjects = 12;
/** The maximum gap between two activities of one sentence, in simulated ms. */
export const mergeWindowMs: Ms = 1_500;

interface Sentence {
  activity: Activity;
  readonly topic: string;
  /** When the last activity was merged into it. */
  until: Ms;
}

export class Narrator {
  readonly visitors: VisitorActivities;
  /** Called when a sentence is started or extended. */
  onChange: (() => void) | undefined;
  private sentences: Sentence[] = [];
  private readonly changed = new Set<Sentence>();
  private readonly openAt: Ms;
  private readonly sources: ConstructorParameters<typeof ActivityReader>;
  /** One reader for each cluster, and one for the entries of no cluster. */
  private readonly readers = new Map<unknown, ActivityReader>();
  private count = 0;

  /** @param more the arguments for `ActivityReader`. */
  constructor(openAt: Ms, ...more: ConstructorParameters<typeof ActivityReader>) {
    this.openAt = openAt;
    this.sources = more;
    this.visitors = new VisitorActivities(more[0]);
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

  private startSentence({ topic, ...rest }: ActivityDraft): void {
    this.count += 1;
    const { things, at } = rest;
    const activity = { id: this.count, ...rest, things: things.slice(0, maxNamedObjects) };
    const sentence = { activity: { ...activity, count: things.length }, topic, until: at };
    this.sentences.push(sentence);
    this.changed.add(sentence);
    this.onChange?.();
    if (this.sentences.length < 2 * maxSentences) return;
    this.sentences = this.sentences.slice(-maxSentences);
  }

  private add(sentence: Sentence, draft: ActivityDraft): void {
    const { activity } = sentence;
    sentence.until = draft.at;
    const fresh = draft.things.filter((thing) => !isNamed(activity, thing));
    if (fresh.length === 0) return;
    const due = Math.max(activity.dueAt ?? 0, draft.dueAt ?? 0);
    sentence.activity = {
      ...activity,
      things: [...activity.things, ...fresh].slice(0, maxNamedObjects),
      count: activity.count + fresh.length,
      ...(due === 0 ? {} : { dueAt: due }),
    };
    this.changed.add(sentence);
    this.onChange?.();
  }

  /** Returns the recent sentence with the same topic, if there is one. */
  private sentenceFor({ at, topic }: ActivityDraft): Sentence | undefined {
    for (let i = this.sentences.length - 1; i >= 0; i -= 1) {
      const sentence = this.sentences[i] as Sentence;
      if (sentence.topic === topic)
        return at - sentence.until < mergeWindowMs ? sentence : undefined;
      // Never merge across an action of the learner.
      if (sentence.activity.by === learner || at - sentence.activity.at > 4 * mergeWindowMs)
        return undefined;
    }
    return undefined;
  }
}

const isNamed = ({ things }: Activity, { key }: NarratedObject): boolean =>
  things.some((each) => each.key === key);
