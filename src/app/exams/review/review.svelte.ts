/**
 * Judges the tasks of a handed-in exam, and stores each score as soon as it is known. A score from a
 * file or from another release is kept, and compared with a new replay.
 */
import { currentRelease } from '../../../lib/release.ts';
import {
  type Exam,
  type ExamFile,
  type ExamMark,
  type ExamScore,
  examMarkOf,
  type MarkComparison,
  markStatusOf,
  releaseOfScore,
  scoreExam,
  type Task,
  type TaskScore,
  unjudgedTasks,
  withTotal,
} from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { getResult, keyOfResult, saveResult } from '../sitting/attempts.ts';
import { shownScores } from '../sitting/result-summary.ts';
import { judgeTask } from '../../learning/practice/judge.ts';
import { loadExam } from '../../learning/practice/library.ts';
import { announceResult } from './exam-result.ts';
import { type Advice, applyAdvice, loadAdvice } from './follow-up.ts';

/** One core is left for the page. */
const MAX_WORKERS = Math.max(1, Math.min(4, navigator.hardwareConcurrency - 1));

export class Review {
  file: ExamFile;
  exam = $state.raw<Exam | undefined>();
  hasLoadFailed = $state(false);
  /** Whether the browser refused to store the latest score. */
  isUnsaved = $state(false);
  /** The reason, by task, why it could not be judged. */
  failures = $state.raw<Readonly<Record<string, string>>>({});
  /** The ids of the tasks that are being replayed. */
  running = $state.raw<readonly string[]>([]);
  /** Undefined until the judging has ended. */
  advice = $state.raw<Advice | undefined>();
  #isAnnounced = false;

  constructor(file: ExamFile) {
    this.file = $state.raw(file);
  }

  get scores(): ExamFile['scores'] {
    return shownScores(this.file);
  }

  /** Undefined until every task has a score. */
  get #mark(): ExamMark | undefined {
    const { file, exam } = this;
    if (exam === undefined || this.unjudged.length > 0) return undefined;
    const replays = Object.entries(file.replays ?? {}).filter(
      ([, { release }]) => release === currentRelease,
    );
    return examMarkOf(file, exam, { ...this.scores, ...Object.fromEntries(replays) });
  }

  get comparison(): MarkComparison | undefined {
    const mark = this.#mark;
    return mark && { ...mark.comparison, hasReplayFailed: Object.keys(this.failures).length > 0 };
  }

  get isUnverified(): boolean {
    const { comparison } = this;
    return comparison !== undefined && markStatusOf(comparison) === 'unverified';
  }

  /** The tasks without a score, including those that failed. */
  get unjudged(): readonly Task[] {
    return this.exam ? unjudgedTasks({ ...this.file, scores: this.scores }, this.exam) : [];
  }

  /** The tasks that are being judged, or wait for it. */
  get pending(): readonly Task[] {
    return this.unjudged.filter(({ id }) => this.failures[id] === undefined);
  }

  /** The score so far. A task without a score counts as 0. */
  get score(): ExamScore | undefined {
    return this.exam && scoreExam(this.exam, this.scores, this.file.answers);
  }

  /** The same, but an imported mark that is not verified is shown as it was stored. */
  get shownScore(): ExamScore | undefined {
    return this.file.isImported && this.isUnverified ? this.#mark : this.score;
  }

  /** Loads the exam, and judges what has no score, also what failed before. */
  async start(): Promise<void> {
    this.hasLoadFailed = false;
    this.failures = {};
    this.#isAnnounced = false;
    this.exam ??= await loadExam(this.file.exam, this.file.seed, this.file).catch(() => undefined);
    this.hasLoadFailed = this.exam === undefined;
    this.#continue();
  }

  #continue(): void {
    const outdated = this.exam?.tasks.filter(({ id }) => isOutdated(this.file, id)) ?? [];
    const waiting = [...new Set([...this.pending, ...outdated])].filter(
      ({ id }) => !this.running.includes(id) && this.failures[id] === undefined,
    );
    for (const task of waiting.slice(0, MAX_WORKERS - this.running.length)) void this.#judge(task);
    const { score } = this;
    if (score === undefined || this.pending.length > 0 || this.#isAnnounced) return;
    this.#isAnnounced = true;
    if (this.exam) void announceResult(this.file, this.exam, score);
    void this.#advise(this.exam as Exam);
  }

  async #advise(exam: Exam): Promise<void> {
    const advice = await loadAdvice(this.file, exam);
    this.advice = advice;
    if (this.file.followUp !== 'due') return;
    this.file = { ...this.file, followUp: applyAdvice(advice) };
    this.isUnsaved = !(await saveResult(this.file));
  }

  async #judge(task: Task): Promise<void> {
    const { id } = task;
    this.running = [...this.running, id];
    try {
      const score = await judgeTask(task, this.file.sessions[id] as SessionFile);
      // Meanwhile another tab may have stored scores, or the learner may have deleted the result.
      const stored = await getResult(keyOfResult(this.file));
      const merged = {
        ...stored,
        ...this.file,
        scores: { ...this.file.scores, ...stored?.scores },
      };
      this.file = withTotal(
        withScore(merged, id, { ...score, release: currentRelease }),
        this.exam as Exam,
      );
      if (stored) this.isUnsaved = !(await saveResult(this.file));
    } catch (problem) {
      const reason = problem instanceof Error ? problem.message : String(problem);
      this.failures = { ...this.failures, [id]: reason.slice(0, 200) };
    }
    this.running = this.running.filter((other) => other !== id);
    this.#continue();
  }
}

/** Whether a task was last replayed by another release. */
const isOutdated = (file: ExamFile, task: string): boolean =>
  file.sessions[task] !== undefined &&
  (file.replays?.[task]?.release ?? releaseOfScore(file, task)) !== currentRelease;

/** Adds a replay's score to a file. It never replaces the task's first score. A first score renews the advice. */
function withScore(file: ExamFile, task: string, score: TaskScore): ExamFile {
  const scores = { [task]: score, ...file.scores };
  if (scores[task] === score && !file.isImported) return { ...file, scores, followUp: 'due' };
  return { ...file, scores, replays: { ...file.replays, [task]: score } };
}

/** A review goes on judging while the learner looks at something else. */
const unfinished = new Set<Review>();

/** Returns the review of a result, and starts it. */
export function startReview(file: ExamFile): Review {
  for (const other of unfinished) {
    if (other.exam && other.running.length === 0) unfinished.delete(other);
  }
  const key = keyOfResult(file);
  const review = [...unfinished].find((one) => keyOfResult(one.file) === key) ?? new Review(file);
  unfinished.add(review);
  void review.start();
  return review;
}
