/** Scores the tasks that the learner has left, so that the hand-in replays only the open one. */
import type { Task } from '../../../worker/for-lessons.ts';
import { judgeEarly } from '../../learning/practice/judge.ts';
import { loadTaskSession } from './running.ts';
import type { Sitting } from './sitting.svelte.ts';

/** Real ms on a task before the work starts, so that it does not slow down leafing through the exam. */
const DELAY_MS = 5_000;

/** One replay runs at a time. */
let queue = Promise.resolve();

/** Returns a function that stops the work after the current replay. */
export function judgeLeftTasks(sitting: Sitting, shown: Task): () => void {
  let isStopped = false;
  const judgeAll = async (): Promise<void> => {
    for (const task of sitting.exam.tasks.filter((each) => each !== shown)) {
      const session = await loadTaskSession(sitting.attempt, task.id);
      if (isStopped) return;
      if (session !== undefined) await judgeEarly(task, session);
    }
  };
  const timer = setTimeout(() => void (queue = queue.then(judgeAll, judgeAll)), DELAY_MS);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
