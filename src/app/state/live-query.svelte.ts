/** The one way for the page to keep asking the director a question. It drops stale answers. */
import { untrack } from 'svelte';
import { errorDetails } from '../../lib/error-details.ts';
import type { Director, ReplayProgress } from '../../worker/protocol.ts';
import { can } from '../route/capabilities.ts';
import { pageOptions } from '../route/page-options.ts';
import { offerBugReport } from './sharing/bug-report.ts';
import { lifecycle } from './lifecycle.svelte.ts';
import { world } from './world.svelte.ts';

export interface QueryOptions<Subject, Answer> {
  /** Returns the question's subject as plain data, or false to ask nothing. It is reactive. */
  readonly about: () => Subject | false;
  readonly ask: (director: Director, subject: Subject) => Promise<Answer | undefined>;
  /**
   * The answer can change with simulated `time` (the default), with the cluster's `objects`, with the
   * real `clock`, or with `nothing`. The first two wait for the world, and a seek makes them stale.
   */
  readonly follows?: 'time' | 'objects' | 'clock' | 'nothing';
  /** Real ms before the first question about a subject, and between two later ones. */
  readonly delayMs?: number;
  readonly intervalMs?: number;
}

/** A slow question waits this many times its duration, to leave time for the simulation. */
const REST_FACTOR = 3;
const MAX_REST_MS = 2_000;

/** Create it in a component or an effect root. It stops when that is destroyed. */
export class LiveQuery<Subject, Answer> {
  readonly #options: QueryOptions<Subject, Answer>;
  readonly #isAboutWorld: boolean;
  #last = $state.raw<Answer>();
  #lastJson: string | undefined;
  /** Names the subject and the moment. Undefined while there is nothing to ask. */
  readonly #key = $derived.by(() => {
    const subject = this.#options.about();
    const moment = this.#isAboutWorld ? shownMoment() : 0;
    return subject === false || moment === undefined || !can.query
      ? undefined
      : JSON.stringify([subject, moment]);
  });
  #answeredKey = $state<string>();
  /** Counts the answers, each of which allows the next question. */
  #answers = $state(0);
  /** The state of the world at the last question, and how long that took. */
  #askedAt: unknown;
  #tookMs = 0;
  #isClosed = false;
  /** The number of the answer that is out of date, or 0. In a constructor, Svelte would not track private state. */
  readonly #outdated = $derived.by(() => {
    const answers = this.isStale ? 0 : this.#answers;
    return answers > 0 && (this.#options.follows === 'clock' || this.#stamp() !== this.#askedAt)
      ? answers
      : 0;
  });

  constructor(options: QueryOptions<Subject, Answer>) {
    const { follows = 'time', delayMs = 0, intervalMs = 400 } = options;
    this.#options = options;
    this.#isAboutWorld = follows === 'time' || follows === 'objects';
    $effect(() => () => (this.#isClosed = true));
    $effect(() => {
      this.#answeredKey = undefined;
      if (this.#key === undefined) return undefined;
      const timer = setTimeout(() => void this.refresh(), delayMs);
      return () => clearTimeout(timer);
    });
    $effect(() => {
      if (this.#outdated === 0) return undefined;
      const rest = Math.min(REST_FACTOR * this.#tookMs, MAX_REST_MS);
      const timer = setTimeout(() => void this.refresh(), Math.max(intervalMs, rest));
      return () => clearTimeout(timer);
    });
  }

  /** Whether there is no answer yet for the subject and the moment that are shown. */
  get isStale(): boolean {
    return this.#key === undefined || this.#answeredKey !== this.#key;
  }

  get current(): Answer | undefined {
    return this.isStale ? undefined : this.#last;
  }

  /** The last answer, even if it is stale, for a view that should not flicker. */
  get last(): Answer | undefined {
    return this.#last;
  }

  /** Asks now. Returns undefined if the answer was stale when it came. */
  async refresh(): Promise<Answer | undefined> {
    const { director } = world;
    if (this.#isClosed || director === undefined) return undefined;
    const [key, subject, stamp] = untrack(
      () => [this.#key, this.#options.about(), this.#stamp()] as const,
    );
    if (key === undefined || subject === false) return undefined;
    const start = performance.now();
    const answer = await this.#options.ask(director, subject).catch((error: unknown) => {
      // A served page reports its lost connection elsewhere.
      if (!pageOptions.isServed) offerBugReport(world, errorDetails(error));
      return this.#isClosed ? undefined : this.current;
    });
    if (this.#isClosed || key !== this.#key) return undefined;
    // An equal answer keeps its identity, so that nothing is drawn again.
    const json = JSON.stringify(answer);
    if (json !== this.#lastJson) this.#last = answer;
    this.#lastJson = json;
    this.#tookMs = performance.now() - start;
    this.#askedAt = stamp;
    this.#answeredKey = key;
    this.#answers += 1;
    return answer;
  }

  #stamp(): unknown {
    if (!this.#isAboutWorld) return undefined;
    return this.#options.follows === 'objects' ? world.version : `${world.version} ${world.now}`;
  }
}

/** Names the stretch of time since the last seek. Undefined while the world cannot answer for it. */
export function shownMoment(): number | undefined {
  const { isOpen, isPreviewing } = lifecycle;
  const { resets } = world;
  return isOpen && !isPreviewing ? resets : undefined;
}

/** Follows the progress of a replay. */
export const replayProgressQuery = (about: () => unknown): LiveQuery<unknown, ReplayProgress> =>
  new LiveQuery({
    about,
    ask: (director) => director.replayProgress(),
    follows: 'clock',
    intervalMs: 200,
  });
