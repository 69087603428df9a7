import { assert } from './assert.ts';

/**
 * A coroutine: a generator that yields requests to its runner and is resumed with their results.
 * `R` is its return value.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- each request knows its own answer's type
export type Coroutine<R = void> = Generator<CoroutineRequest, R, any>;

/** A request that a coroutine yields, as plain data. Each runner defines its own union of these. */
export interface CoroutineRequest {
  readonly op: string;
}

/** Returned by a request handler that has no result yet and will call `resume` later. */
export const blocked: unique symbol = Symbol('blocked');

/** Returns the result of a request at once, or returns `blocked` and resumes the runner later. */
export type CoroutineRequestHandler = (
  request: CoroutineRequest,
  runner: CoroutineRunner,
) => unknown;

/** Runs one coroutine to completion, passing each of its requests to a handler. */
export class CoroutineRunner {
  done = false;
  private readonly coroutine: Coroutine<unknown>;
  private readonly handleRequest: CoroutineRequestHandler;
  private readonly onDone: (result: unknown) => void;
  /** Whether the coroutine's own code is on the stack. */
  isRunning = false;

  constructor(
    coroutine: Coroutine<unknown>,
    handleRequest: CoroutineRequestHandler,
    onDone: (result: unknown) => void,
  ) {
    this.coroutine = coroutine;
    this.handleRequest = handleRequest;
    this.onDone = onDone;
  }

  start(): void {
    this.advance(undefined, false);
  }

  /** Resumes the coroutine with the result of its pending request. */
  resume(answer: unknown): void {
    this.advance(answer, false);
  }

  /** Throws an error into the coroutine at its pending request. The coroutine may catch it. */
  fail(error: unknown): void {
    this.advance(error, true);
  }

  /** Stops the coroutine at its pending request. Its `finally` blocks run, but cannot yield. */
  cancel(): void {
    if (this.done) return;
    this.done = true;
    if (!this.isRunning) this.coroutine.return(undefined);
  }

  private advance(value: unknown, isError: boolean): void {
    if (this.done) return;
    assert(!this.isRunning, 'a running coroutine must not be resumed');
    let step = this.step(value, isError);
    while (!step.done) {
      if (this.done) {
        this.coroutine.return(undefined);
        return;
      }
      const answer = this.handleRequest(step.value, this);
      if (answer === blocked) return;
      step = this.step(answer, false);
    }
    if (this.done) return;
    this.done = true;
    this.onDone(step.value);
  }

  private step(value: unknown, isError: boolean): IteratorResult<CoroutineRequest, unknown> {
    this.isRunning = true;
    try {
      return isError ? this.coroutine.throw(value) : this.coroutine.next(value);
    } finally {
      this.isRunning = false;
    }
  }
}
