/** Runs a task in a new worker, so that no input can freeze the page or its cluster. */
import { wrap } from 'comlink';
import type { ClassListTasks } from '../../../worker/for-gradebook.ts';
import type { Marker, Sharer, Tasks as FileTasks } from '../../../worker/for-lessons.ts';
import { showWait } from '../../ui/press-feedback.ts';
import { newWorker } from './new-worker.ts';

type Tasks = FileTasks & Marker & ClassListTasks & Sharer;

/**
 * Rejects if the task fails, or takes longer than `timeoutMs` after the worker has loaded. A task on the
 * way to a mark must have no time limit.
 */
export async function runTask<Name extends keyof Tasks>(
  name: Name,
  args: Parameters<Tasks[Name]>,
  timeoutMs?: number,
  worker = newWorker('tasks'),
): Promise<ReturnType<Tasks[Name]>> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    const result = new Promise<ReturnType<Tasks[Name]>>((resolve, reject) => {
      worker.addEventListener('error', () => reject(new Error('the worker could not be loaded')));
      const start = (): void => {
        if (timeoutMs !== undefined)
          timer = setTimeout(
            () => reject(new Error(`stopped after ${timeoutMs / 1_000} s`)),
            timeoutMs,
          );
        const task = wrap<Tasks>(worker)[name] as unknown as (
          ...given: unknown[]
        ) => Promise<never>;
        task(...args).then(resolve, reject);
      };
      worker.addEventListener('message', start, { once: true });
    });
    return await showWait(result);
  } finally {
    clearTimeout(timer);
    worker.terminate();
  }
}
