/**
 * Runs deeply nested coroutines on a list instead of the JavaScript stack. Resuming a chain of
 * `yield*` takes one stack frame for each link, and the size of the stack differs between engines.
 */
import type { Coroutine, CoroutineRequest } from './coroutine.ts';

interface CallRequest extends CoroutineRequest {
  readonly op: 'call';
  readonly coroutine: Coroutine<unknown>;
}

type Resume = (coroutine: Coroutine<unknown>) => IteratorResult<CoroutineRequest, unknown>;

/** Like `yield* coroutine`, but starts a new chain. It must run inside `trampoline`. */
export function* callOnTrampoline<Result>(coroutine: Coroutine<Result>): Coroutine<Result> {
  const request: CallRequest = { op: 'call', coroutine };
  return (yield request) as Result;
}

/** Runs a coroutine and those that it starts with `callOnTrampoline`. Passes other requests on. */
export function* trampoline<Result>(root: Coroutine<Result>): Coroutine<Result> {
  const stack: Coroutine<unknown>[] = [root];
  let resume: Resume = (top) => top.next();
  try {
    for (;;) {
      const top = stack.at(-1) as Coroutine<unknown>;
      let isWaiting = false;
      try {
        const { done, value } = resume(top);
        let answer: unknown;
        if (done === true) {
          if (stack.pop() === root) return value as Result;
          answer = value;
        } else if (value.op === 'call') stack.push((value as CallRequest).coroutine);
        else {
          isWaiting = true;
          answer = yield value;
        }
        resume = (next) => next.next(answer);
      } catch (problem) {
        // The runner's error goes to the coroutine that waits, and a coroutine's to its caller.
        if (!isWaiting && stack.pop() === root) throw problem;
        resume = (next) => next.throw(problem);
      }
    }
  } finally {
    for (const coroutine of stack.toReversed()) coroutine.return(undefined);
  }
}
