/** Judges the tasks of a handed-in exam, and stores each score as soon as it is known. */
import {
  type Exam,
  type ExamFile,
  type ExamScore,
  scoreExam,
  type Task,
  unjudgedTasks,
} from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { getResult, keyOfResult, saveResult } from '../sitting/attempts.ts';
import { judgeTask } from '../practice/judge.ts';
import { loadExam } from '../practice/library.ts';
import { announceResult } from './exam-result.ts';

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

  constructor(file: ExamFile) {
    this.file = $state.raw(file);
  }

  /** The tasks without a score, including those that failed. */
  get unjudged(): readonly Task[] {
    return this.exam ? unjudgedTasks(this.file, this.exam) : [];
  }

  /** The tasks that are being judged, or wait for it. */
  get pending(): readonly Task[] {
    return this.unjudged.filter(({ id }) => this.failures[id] === undefined);
  }

  /** The score so far. A task without a score counts as 0. */
  get score(): ExamScore | undefined {
    return this.exam && scoreExam(this.exam, this.file.scores, this.file.answers);
  }

  /** Loads the exam, and judges what has no score, also what failed before. */
  async start(): Promise<void> {
    this.hasLoadFailed = false;
    this.failures = {};
    this.exam ??= await loadExam(this.file.exam, this.file.seed).catch(() => undefined);
    this.hasLoadFailed = this.exam === undefined;
    this.#continue();
  }

  #continue(): void {
    const waiting = this.pending.filter(({ id }) => !this.running.includes(id));
    for (const task of waiting.slice(0, MAX_WORKERS - this.running.length)) void this.#judge(task);
    const { score } = this;
    if (score && this.pending.length === 0) announceResult(this.file, score);
  }

  async #judge(task: Task): Promise<void> {
    const { id } = task;
    this.running = [...this.running, id];
    try {
      const score = await judgeTask(task, this.file.sessions[id] as SessionFile);
      this.file = { ...this.file, scores: { ...this.file.scores, [id]: score } };
      // The learner may have deleted the result meanwhile.
      if (await getResult(keyOfResult(this.file))) this.isUnsaved = !(await saveResult(this.file));
    } catch (problem) {
      const reason = problem instanceof Error ? problem.message : String(problem);
      this.failures = { ...this.failures, [id]: reason.slice(0, 200) };
    }
    this.running = this.running.filter((other) => other !== id);
    this.#continue();
  }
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
