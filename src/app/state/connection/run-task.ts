/** Runs a task in a worker, so that no input can freeze the page or its cluster. */
import type { Marker, Sharer, Tasks as FileTasks } from '../../../worker/for-lessons.ts';
import { showWait } from '../../ui/press-feedback.ts';
import { TaskWorker } from './task-worker.ts';

type Tasks = FileTasks & Marker & Sharer;

/** Real ms for which a worker waits for the next task. Starting one takes longer than most tasks. */
const idleMs = 2_000;

const idle = new Map<TaskWorker<Tasks>, ReturnType<typeof setTimeout>>();

function takeWorker(): TaskWorker<Tasks> {
  const [worker = new TaskWorker<Tasks>()] = idle.keys();
  clearTimeout(idle.get(worker));
  idle.delete(worker);
  return worker;
}

function keepWorker(worker: TaskWorker<Tasks>): void {
  const stop = (): void => {
    idle.delete(worker);
    worker.stop();
  };
  idle.set(worker, setTimeout(stop, idleMs));
}

/**
 * Rejects if the task fails, or takes longer than `timeoutMs` after the worker has loaded. A task on the
 * way to a mark must have no time limit.
 */
export async function runTask<Name extends keyof Tasks>(
  name: Name,
  args: Parameters<Tasks[Name]>,
  timeoutMs?: number,
): Promise<ReturnType<Tasks[Name]>> {
  const worker = takeWorker();
  const result = await showWait(
    worker.call(
      (remote) => (remote[name] as unknown as (...given: unknown[]) => Promise<never>)(...args),
      timeoutMs === undefined ? undefined : timeoutMs / 1_000,
    ),
  );
  keepWorker(worker);
  return result;
}
