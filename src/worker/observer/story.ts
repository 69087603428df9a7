/**
 * The story of the cluster: who did what, and for what reason. More of the same within a moment
 * makes a sentence say more; anything else begins a new one.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { Activity, NarratedObject } from '../protocol.ts';
import { type ActivityDraft, learner } from './activity/draft.ts';
import { ActivityReader } from './activity/activity-reader.ts';

/** So many are kept: the page shows the last ones, and looks further back by seeking. */
const mostSentences = 200;
/** A sentence names so many things; of more it says the number. */
const mostThings = 12;
/** Simulated ms between two activities of one sentence, at most. */
export const togetherMs: Ms = 1_500;

interface Sentence {
  activity: Activity;
  readonly topic: string;
  /** When something was added last. */
  until: Ms;
}

export class Story {
  private sentences: Sentence[] = [];
  private readonly news = new Set<Sentence>();
  private readonly openAt: Ms;
  private readonly activities: ActivityReader;
  private count = 0;

  /** @param more what activities are read with: see there. */
  constructor(openAt: Ms, ...more: ConstructorParameters<typeof ActivityReader>) {
    this.openAt = openAt;
    this.activities = new ActivityReader(...more);
  }

  /** The sentence that was begun last. */
  get newest(): Activity | undefined {
    return this.sentences.at(-1)?.activity;
  }

  /** Whether an entry, which must not have been taken yet, begins a new sentence. */
  isBegunBy(entry: TraceEntry): boolean {
    if (entry.at < this.openAt) return false;
    const draft = this.activities.draftOf(entry);
    return draft !== undefined && this.sentenceFor(draft) === undefined;
  }

  /** Takes an entry before the cluster follows it. */
  take(entry: TraceEntry): void {
    const draft = entry.at < this.openAt ? undefined : this.activities.draftOf(entry);
    this.activities.remember(entry, this.openAt);
    if (draft === undefined) return;
    const sentence = this.sentenceFor(draft);
    if (sentence === undefined) this.begin(draft);
    else this.add(sentence, draft);
  }

  /** Those that were not told yet, or say more now; with `reset`, all that are known. */
  tell(reset: boolean): readonly Activity[] {
    const told = reset ? this.sentences : this.sentences.filter((each) => this.news.has(each));
    this.news.clear();
    return told.map(({ activity }) => activity);
  }

  private begin({ topic, ...rest }: ActivityDraft): void {
    this.count += 1;
    const { things, at } = rest;
    const activity = { id: this.count, ...rest, things: things.slice(0, mostThings) };
    const sentence = { activity: { ...activity, count: things.length }, topic, until: at };
    this.sentences.push(sentence);
    this.news.add(sentence);
    if (this.sentences.length < 2 * mostSentences) return;
    this.sentences = this.sentences.slice(-mostSentences);
  }

  private add(sentence: Sentence, draft: ActivityDraft): void {
    const { activity } = sentence;
    sentence.until = draft.at;
    const fresh = draft.things.filter((thing) => !isNamed(activity, thing));
    if (fresh.length === 0) return;
    const due = Math.max(activity.dueAt ?? 0, draft.dueAt ?? 0);
    sentence.activity = {
      ...activity,
      things: [...activity.things, ...fresh].slice(0, mostThings),
      count: activity.count + fresh.length,
      ...(due === 0 ? {} : { dueAt: due }),
    };
    this.news.add(sentence);
  }

  /** The sentence of the same moment that says such a thing already. */
  private sentenceFor({ at, topic }: ActivityDraft): Sentence | undefined {
    for (let i = this.sentences.length - 1; i >= 0; i -= 1) {
      const sentence = this.sentences[i] as Sentence;
      if (sentence.topic === topic) return at - sentence.until < togetherMs ? sentence : undefined;
      // What the learner does begins a chapter.
      if (sentence.activity.by === learner || at - sentence.activity.at > 4 * togetherMs)
        return undefined;
    }
    return undefined;
  }
}

const isNamed = ({ things }: Activity, { key }: NarratedObject): boolean =>
  things.some((each) => each.key === key);
