/** The only place that names the worker's script: the bundler builds it again for each module that does. */

/** Starts the director's worker, or with the name `tasks` a worker for tasks. */
export function newWorker(name: '' | 'tasks' = ''): Worker {
  // The bundler needs a literal type. The built worker is a classic script, because a module cannot
  // load its chunks synchronously.
  return import.meta.env.DEV
    ? new Worker(new URL('../../worker/director.worker.ts', import.meta.url), {
        type: 'module',
        name,
      })
    : new Worker(new URL('../../worker/director.worker.ts', import.meta.url), { name });
}
