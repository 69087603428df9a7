/**
 * A worker that reads files or replays sessions. It serves many calls, because later ones in it are
 * faster. When a call fails or takes too long, it is ended and replaced.
 */
import { type Remote, wrap } from 'comlink';
import type { Marker, Tester } from '../../../worker/for-lessons.ts';
import { newWorker } from './new-worker.ts';

export class TimeLimitError extends Error {}

interface StartedWorker<Service> {
  readonly worker: Worker;
  /** Resolves when the worker's script has loaded. */
  readonly loaded: Promise<unknown>;
  readonly failed: Promise<never>;
  readonly remote: Remote<Service>;
}

export class TaskWorker<Service = Marker & Tester> {
  readonly #create: () => Worker;
  #started: StartedWorker<Service> | undefined;
  #cancel: () => void = () => undefined;

  constructor(create = (): Worker => newWorker('tasks')) {
    this.#create = create;
  }

  /** Runs one call at a time. A call on the way to a mark must have no time limit. */
  async call<Result>(
    run: (remote: Remote<Service>) => Promise<Result>,
    limitSeconds?: number,
  ): Promise<Result> {
    const { loaded, failed, remote } = (this.#started ??= start(this.#create()));
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stopped = new Promise<never>((_, reject) => {
      // The worker's download does not count.
      void loaded.then(() => {
        if (limitSeconds === undefined) return;
        const stop = (): void => reject(new TimeLimitError(`stopped after ${limitSeconds} s`));
        timer = setTimeout(stop, limitSeconds * 1000);
      });
      this.#cancel = () => reject(new Error('cancelled'));
    });
    try {
      return await Promise.race([loaded.then(() => run(remote)), failed, stopped]);
    } catch (problem) {
      this.stop();
      throw problem;
    } finally {
      clearTimeout(timer);
    }
  }

  stop(): void {
    this.#cancel();
    this.#started?.worker.terminate();
    this.#started = undefined;
  }
}

function start<Service>(worker: Worker): StartedWorker<Service> {
  return {
    worker,
    loaded: new Promise((resolve) => worker.addEventListener('message', resolve, { once: true })),
    failed: new Promise((_, reject) =>
      worker.addEventListener('error', ({ message }) =>
        reject(new Error(message || 'the worker could not be loaded')),
      ),
    ),
    remote: wrap<Service>(worker),
  };
}
