import type { Work } from '../lib/work.ts';

/** Runs work to its end, and awaits what it yields. */
export async function finishAsync<Result>(work: Work<Result>): Promise<Result> {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
    await value;
  }
}
