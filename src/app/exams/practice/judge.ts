/** Scores a task by replaying its session in a worker of its own. */
import type { Task, TaskScore } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { runTask } from '../../state/run-task.ts';

const JUDGE_LIMIT_MS = 120_000;

/**
 * Rejects if the replay fails or takes too long. Both arguments are copied to the worker, so they
 * must be plain objects (`$state.raw`, not `$state`).
 */
export const judgeTask = (task: Task, session: SessionFile): Promise<TaskScore> =>
  runTask('judge', [session, task], JUDGE_LIMIT_MS);
