/** Scores a task by replaying its session in a worker, if possible before the score is asked for. */
import type { Task, TaskScore } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';

/** Real ms for which an idle worker waits for another task, which it replays faster than a new one. */
const IDLE_MS = 10_000;

const idleWorkers: TaskWorker[] = [];
let idleTimer: ReturnType<typeof setTimeout> | undefined;
let keepers = 0;

/** One score for each task, only in memory. It is undefined if the replay failed. */
const earlyScores = new Map<string, { key: string; score: Promise<TaskScore | undefined> }>();

const keyOf = (task: Task, session: SessionFile): string => JSON.stringify([task, session]);

/**
 * Rejects if the replay fails. Both arguments are copied to the worker, so they
 * must be plain objects (`$state.raw`, not `$state`).
 */
export async function judgeTask(task: Task, session: SessionFile): Promise<TaskScore> {
  const early = earlyScores.get(task.id);
  earlyScores.delete(task.id);
  const score = early?.key === keyOf(task, session) ? await early.score : undefined;
  return score ?? replay(task, session);
}

/** Computes the score that `judgeTask` will return for exactly this task and session. */
export async function judgeEarly(task: Task, session: SessionFile): Promise<void> {
  const key = keyOf(task, session);
  if (earlyScores.get(task.id)?.key !== key)
    earlyScores.set(task.id, { key, score: replay(task, session).catch(() => undefined) });
  await earlyScores.get(task.id)?.score;
}

/** Keeps one idle worker until the returned function is called. */
export function keepJudgeWorker(): () => void {
  keepers += 1;
  return () => {
    keepers -= 1;
    stopIdleWorkersSoon();
  };
}

async function replay(task: Task, session: SessionFile): Promise<TaskScore> {
  const worker = idleWorkers.pop() ?? new TaskWorker();
  const score = await worker.call((marker) => marker.judge(session, task));
  idleWorkers.push(worker);
  stopIdleWorkersSoon();
  return score;
}

function stopIdleWorkersSoon(): void {
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => {
    for (const worker of idleWorkers.splice(keepers > 0 ? 1 : 0)) worker.stop();
  }, IDLE_MS);
}
