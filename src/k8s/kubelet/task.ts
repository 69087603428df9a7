/**
 * The kubelet's coroutines. They let a Pod's sync read sequentially, like upstream's, although each
 * step takes simulated time. Upstream uses one goroutine per Pod worker
 * (pkg/kubelet/pod_workers.go).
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

/** Starts an operation and waits for its result. `begin` may call `done` at once. */
export function* waitFor<T>(begin: (done: (value: T) => void) => void): Coroutine<T> {
  const request: Wait = { op: 'wait', begin: begin as Wait['begin'] };
  return (yield request) as T;
}

/** Waits for the first call of `proceed`, and ignores later ones. */
export function* waitForFirst(begin: (proceed: () => void) => void): Coroutine {
  let calls = 0;
  yield* waitFor<void>((done) =>
    begin(() => {
      if (++calls === 1) done();
    }),
  );
}

/** Runs coroutines concurrently until all have finished. */
export function* runAll(coroutines: readonly Coroutine<unknown>[], tasks: Task[] = []): Coroutine {
  if (coroutines.length === 0) return;
  yield* waitFor<undefined>((done) => {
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

/** A running coroutine. */
export interface Task {
  readonly done: boolean;
  /** Ends the coroutine at the point where it waits. */
  cancel(): void;
}

/**
 * Runs a coroutine and passes its result to `ended`, unless it is cancelled.
 *
 * @param begun receives the task before its first step, because it may finish at once.
 */
export function runTask<R>(
  coroutine: Coroutine<R>,
  ended: (result: R) => void,
  begun?: (task: Task) => void,
): Task {
  const runner = new CoroutineRunner(coroutine, handleWait, ended as (result: unknown) => void);
  begun?.(runner);
  runner.start();
  return runner;
}

function handleWait(request: CoroutineRequest, runner: CoroutineRunner): unknown {
  let isWaiting = false;
  let early: { readonly value: unknown } | undefined;
  (request as Wait).begin((value) => {
    if (isWaiting) runner.resume(value);
    else early = { value };
  });
  isWaiting = true;
  return early === undefined ? blocked : early.value;
}
