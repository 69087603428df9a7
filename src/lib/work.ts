/** Long work as a generator, so that its caller decides whether to pause at each `yield`. */
export type Work<Result = void> = Generator<unknown, Result>;

/** Runs work to its end without a pause. */
export function finish<Result>(work: Work<Result>): Result {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}
