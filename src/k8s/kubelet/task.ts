/**
 * Coroutines of the kubelet: a Pod's sync reads as upstream's does, one step after the other, though
 * each step takes simulated time. (Upstream: a goroutine a Pod worker, pkg/kubelet/pod_workers.go.)
 */
import {
  blocked,
  type CoroutineRequest,
  type Coroutine,
  CoroutineRunner,
} from '../../kernel/index.ts';

interface Wait extends CoroutineRequest {
  readonly op: 'wait';
  readonly begin: (done: (value: unknown) => void) => void;
}

/** Begins something and waits for what it comes to; `begin` may call `done` at once. */
export function* wait<T>(begin: (done: (value: T) => void) => void): Coroutine<T> {
  const request: Wait = { op: 'wait', begin: begin as Wait['begin'] };
  return (yield request) as T;
}

/** Runs coroutines side by side until all have ended. */
export function* all(coroutines: readonly Coroutine<unknown>[], tasks: Task[] = []): Coroutine {
  if (coroutines.length === 0) return;
  yield* wait<undefined>((done) => {
    let open = coroutines.length;
    for (const coroutine of coroutines) {
      tasks.push(
        runTask(coroutine, () => {
          open -= 1;
          if (open === 0) done(undefined);
        }),
      );
    }
  });
}

/** A coroutine under way. */
export interface Task {
  readonly isDone: boolean;
  /** Ends it where it waits. */
  cancel(): void;
}

/**
 * Runs a coroutine; `ended` gets what it comes to, unless it is cancelled.
 * @param begun gets the task before its first step, since it may end at once.
 */
export function runTask<R>(
  coroutine: Coroutine<R>,
  ended: (result: R) => void,
  begun?: (task: Task) => void,
): Task {
  const runner = new CoroutineRunner(coroutine, answer, ended as (result: unknown) => void);
  const task: Task = {
    get isDone() {
      return runner.done;
    },
    cancel: () => runner.cancel(),
  };
  begun?.(task);
  runner.start();
  return task;
}

function answer(request: CoroutineRequest, runner: CoroutineRunner): unknown {
  let isWaiting = false;
  let early: { readonly value: unknown } | undefined;
  (request as Wait).begin((value) => {
    if (isWaiting) runner.resume(value);
    else early = { value };
  });
  isWaiting = true;
  return early === undefined ? blocked : early.value;
}
