/** The only place that names the worker's script: the bundler builds it again for each module that does. */
import workerUrl from '../../../worker/director.worker.ts?worker&url';

export { workerUrl };

/**
 * Starts the director's worker, or with the name `tasks` a worker for tasks. A director named `figure`
 * only plays forward, in one thread. The worker's first message says that it has loaded.
 */
export const newWorker = (name: '' | 'figure' | 'tasks' = ''): Worker =>
  new Worker(workerUrl, { type: 'module', name });
