/** Replays the open gradebook's files in workers, and stores each mark, so that a reload loses none. */
import { SvelteSet } from 'svelte/reactivity';
import { groupFiles } from '../../../lib/import/listing.ts';
import { problemOfError, type WorkMark } from '../../../worker/for-gradebook.ts';
import type { Exam } from '../../../worker/for-lessons.ts';
import { type Mark, reviewedStepOf } from '../../../worker/for-marks.ts';
import type { LessonModule } from '../../../worker/protocol.ts';
import { tasksOf } from '../../../worker/for-plans.ts';
import { loadSolutions } from '../../learning/library/lessons.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { loadExam } from '../../learning/practice/library.ts';
import { TaskWorker, TimeLimitError } from '../../state/connection/task-worker.ts';
import { ownPlans } from '../plan/own-plans.ts';
import { books } from './books.svelte.ts';
import { markBook, type MarkEntry } from './mark-book.svelte.ts';
import { ownMarks, type StoredMark, stores, verifiedScoreOf } from './store.ts';
import { subjects } from './subjects.svelte.ts';

/** One core is left for the page. */
const maxWorkers = Math.max(1, Math.min(4, navigator.hardwareConcurrency - 1));
/** Claims are quick to read. They are stored in batches of this duration, since each draws the table. */
const batchMs = 700;
/** For so long, the replay of a lesson may keep other files waiting. */
const firstTrySeconds = 60;

const keyOf = ({ record }: MarkEntry): string => `${markBook.id}/${record.digest}`;

/** Returns one entry for each piece of work. */
const distinct = (entries: readonly MarkEntry[]): MarkEntry[] => [
  ...new Map(entries.map((entry) => [entry.record.digest, entry])).values(),
];

/** The work for one gradebook, until it is done or stopped. */
class Run {
  readonly #workers = new Set<TaskWorker>();
  readonly #replaying: Set<string>;
  #isStopped = false;

  constructor(replaying: Set<string>) {
    this.#replaying = replaying;
  }

  async start(): Promise<void> {
    await Promise.all(Array.from({ length: maxWorkers }, (_, index) => this.#work(index === 0)));
  }

  stop(): void {
    this.#isStopped = true;
    for (const worker of this.#workers) worker.stop();
  }

  async #work(readsClaims: boolean): Promise<void> {
    const worker = new TaskWorker();
    this.#workers.add(worker);
    while (!this.#isStopped) {
      const unread = distinct(markBook.entries.filter(isUnread));
      const next = books.open.isPaused ? undefined : this.#nextReplay();
      if (unread.length > 0 && readsClaims) await this.#readClaims(unread, worker);
      else if (unread.length === 0 && next !== undefined) await this.#replay(next, worker);
      else if (unread.length === 0 && this.#replaying.size === 0) break;
      else await new Promise((resolve) => setTimeout(resolve, 200));
    }
    worker.stop();
  }

  /** First come the files that decide a total, then the other files, the reviews, and last what was slow or interrupted twice. */
  #nextReplay(): MarkEntry | undefined {
    const deciding = new Map(
      markBook.table.rows.flatMap(({ cells }) =>
        cells.flatMap(({ counted, override, column }) =>
          counted && !override ? [[counted, column.kind === 'required' ? 2 : 1] as const] : [],
        ),
      ),
    );
    const waiting = markBook.entries
      .filter((entry) => needsReplay(entry) && !this.#replaying.has(keyOf(entry)))
      .map((entry) => {
        const starts = stores.marks.all.get(keyOf(entry))?.starts ?? 0;
        const phase = 2 * Math.max(0, starts - 1) + Number(entry.state === 'done');
        return { entry, rank: 3 * phase - (deciding.get(entry) ?? 0) };
      });
    return waiting.toSorted((a, b) => a.rank - b.rank)[0]?.entry;
  }

  async #readClaims(entries: readonly MarkEntry[], worker: TaskWorker): Promise<void> {
    const end = performance.now() + batchMs;
    const claims: [string, StoredMark][] = [];
    for (const entry of entries) {
      const key = keyOf(entry);
      const before = stores.marks.all.get(key);
      const markedBy = subjectOf(entry)?.version ?? '';
      const claim = await markEntry(entry, worker, 'readClaim', () => this.#isStopped);
      if (this.#isStopped || claim === undefined) return;
      const earlierScore = before && verifiedScoreOf(before);
      claims.push([key, { ...claim, markedBy, earlierScore, isDone: claim.problem !== undefined }]);
      if (performance.now() > end) break;
    }
    await save(claims);
  }

  async #replay(entry: MarkEntry, worker: TaskWorker): Promise<void> {
    const key = keyOf(entry);
    const claim = entry.current as StoredMark;
    this.#replaying.add(key);
    await save([[key, { ...claim, starts: (claim.starts ?? 0) + 1 }]]);
    const start = performance.now();
    // A long replay only moves behind the others. There it has no time limit.
    const hasOthers = markBook.entries.some(
      (other) => other.state === 'read' && !this.#replaying.has(keyOf(other)),
    );
    const limit = hasOthers && (claim.starts ?? 0) < 2 && !entry.exam ? firstTrySeconds : undefined;
    const outcome = claim.isDone
      ? await reviewEntry(entry, worker, () => this.#isStopped)
      : await markEntry(entry, worker, 'verify', () => this.#isStopped, limit);
    const seconds = claim.seconds ?? (performance.now() - start) / 1000;
    const next = outcome
      ? { ...claim, ...outcome, isDone: true, starts: 0, seconds }
      : { ...claim, starts: 2 };
    // A new version of the lesson may have come meanwhile.
    if (stores.marks.all.get(key)?.markedBy === claim.markedBy)
      await save([[key, this.#isStopped ? claim : next]]);
    this.#replaying.delete(key);
  }
}

const subjectOf = ({ record }: MarkEntry) =>
  subjects.find(record.lesson ?? '', record.seed !== undefined);

const isUnread = (entry: MarkEntry): boolean =>
  entry.state === 'new' && subjectOf(entry) !== undefined;

/** Whether a mark still needs its verification, or after that its review. */
const needsReplay = (entry: MarkEntry): boolean =>
  entry.state === 'read' || (entry.state === 'done' && !entry.problem && needsReview(entry));

const needsReview = ({ row: { mark }, module }: MarkEntry): boolean =>
  mark !== undefined &&
  module !== undefined &&
  mark.review === undefined &&
  reviewedStepOf(mark, module.lesson) !== undefined;

/** A review that fails leaves the mark as it is, and says so. */
async function reviewEntry(
  entry: MarkEntry,
  worker: TaskWorker,
  isStopped: () => boolean,
): Promise<WorkMark | undefined> {
  const [mark, module] = [entry.row.mark as Mark, entry.module as LessonModule];
  try {
    const [text, solutions] = await Promise.all([
      entry.readText(),
      loadSolutions(module.lesson.id),
    ]);
    if (isStopped()) return undefined;
    const review = await worker.call(
      async (marker) => await marker.reviewResult(text, mark, { module, solutions }),
    );
    return { mark: { ...mark, review: review ?? 'failed' } };
  } catch {
    return { mark: { ...mark, review: 'failed' } };
  }
}

/** Stores marks, except those of files that were removed meanwhile. */
async function save(marks: readonly [string, StoredMark][]): Promise<void> {
  const present = new Set(
    [...stores.files.all].map(([key, { digest }]) => `${key.split('/')[0]}/${digest}`),
  );
  for (const [key, mark] of marks) if (mark.isDone && !mark.problem) ownMarks.set(key, mark);
  await stores.marks.set(marks.filter(([key]) => present.has(key)));
}

/** Returns a file's claim, or the outcome of its replay. Returns undefined if it was stopped. */
async function markEntry(
  entry: MarkEntry,
  worker: TaskWorker,
  method: 'readClaim' | 'verify',
  isStopped: () => boolean,
  limitSeconds?: number,
): Promise<WorkMark | undefined> {
  const { file } = entry.row;
  try {
    const text = await entry.readText();
    const by = entry.module
      ? { lesson: entry.module.lesson }
      : { exam: await examOf(text, worker) };
    if (isStopped()) return undefined;
    return await worker.call((marker) => marker[method](file, text, by), limitSeconds);
  } catch (error) {
    return error instanceof TimeLimitError ? undefined : { problem: problemOfError(file, error) };
  }
}

async function examOf(text: string, worker: TaskWorker): Promise<Exam> {
  const file = await worker.call(async (marker) => await marker.readExam(text));
  if (file === undefined || 'error' in file) throw new Error('the file has changed');
  return loadExam(file.exam, file.seed, file);
}

class Verifier {
  readonly #replaying = new SvelteSet<string>();
  /** Ends when the last run has stored what it had. */
  #ended: Promise<unknown> = Promise.resolve();
  readonly #work = $derived(distinct(markBook.entries.filter(({ record }) => record.digest)));
  readonly #waiting = $derived(this.#work.filter(({ state }) => state !== 'done'));
  readonly #hasWork = $derived(
    this.#work.some((entry) => isUnread(entry) || (needsReplay(entry) && !books.open.isPaused)),
  );
  readonly #isPaused = $derived(books.open.isPaused === true);

  readonly total = $derived(this.#work.length);
  readonly done = $derived(this.total - this.#waiting.length);

  /** How many verified marks still lack their review, which changes no mark. */
  readonly reviewsLeft = $derived(
    this.#work.filter((entry) => entry.state === 'done' && needsReplay(entry)).length,
  );

  /** The replays that failed, as they may if memory is short or a download breaks. */
  readonly failed = $derived(this.#work.filter(({ problem }) => problem?.is === 'failed'));

  /** An estimate from the replays so far, by lesson. Undefined before the first. */
  readonly secondsLeft = $derived.by(() => {
    const timed = this.#work.flatMap((entry) => {
      const { seconds, problem } = stores.marks.all.get(keyOf(entry)) ?? {};
      return seconds === undefined || problem ? [] : { lesson: entry.row.lesson, seconds };
    });
    if (timed.length === 0) return undefined;
    const mean = (all: typeof timed): number =>
      all.reduce((sum, { seconds }) => sum + seconds, 0) / all.length;
    const byLesson = groupFiles(timed, ({ lesson }) => [lesson]);
    const each = this.#waiting.map(({ row }) => mean(byLesson.get(row.lesson) ?? timed));
    return each.reduce((sum, seconds) => sum + seconds, 0) / maxWorkers;
  });

  isReplaying(entry: MarkEntry): boolean {
    return this.#replaying.has(keyOf(entry));
  }

  retryFailed(): void {
    void stores.marks.set(
      this.failed.map((entry) => {
        const key = keyOf(entry);
        const { earlierScore } = stores.marks.all.get(key) ?? {};
        return [key, { markedBy: '', isDone: false, earlierScore }];
      }),
    );
  }

  /** Runs while the gradebook has work. Returns the function that stops it. Call it in an effect. */
  run(): (() => void) | undefined {
    void this.#isPaused;
    if (!this.#hasWork) return undefined;
    const name = `kubarium-verify-${markBook.id}`;
    const run = new Run(this.#replaying);
    const waiting = new AbortController();
    // Only one tab verifies. Plain HTTP has no locks; there, two tabs may replay the same file.
    const start = (): Promise<unknown> =>
      navigator.locks
        ?.request(name, { signal: waiting.signal }, () => run.start())
        // A stopped run returns at once.
        .catch(() => run.start()) ?? run.start();
    this.#ended = this.#ended.then(start);
    return () => {
      run.stop();
      waiting.abort();
    };
  }
}

export const verifier = new Verifier();

// Verification goes on while the teacher looks at other pages.
$effect.root(() => {
  const lessons = $derived(
    JSON.stringify([
      ...new Set([
        ...(markBook.plan ? [...tasksOf(markBook.plan), ...markBook.plan.retired] : []).flatMap(
          (task) => (task.kind === 'exam' || task.kind === 'demo' ? [] : task.lesson),
        ),
        ...markBook.files.flatMap(({ lesson, seed }) =>
          lesson && seed === undefined ? lesson : [],
        ),
      ]),
    ]),
  );
  $effect(() => {
    // A pack or a plan may bring a lesson that was missing, or a new version.
    void [library.packs, ownPlans.all];
    subjects.load(JSON.parse(lessons) as string[], markBook.id, markBook.files);
  });
  $effect(() => verifier.run());
});
