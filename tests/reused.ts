/** Lets the tests of a suite use one browser or thread, one after another. */
import { afterAll, type TestContext } from 'vitest';

/**
 * Returns a function that lends it to a test. It is started on first use, and again after a test that
 * has crashed it or left it busy.
 */
export function reused<Runner extends { close(): Promise<unknown> }>(start: () => Promise<Runner>) {
  let idle: Runner | undefined;
  /** A start that has failed is not tried again for each test. */
  let starting: Promise<Runner> | undefined;
  afterAll(() => idle?.close());
  return async <Result>(
    { onTestFinished }: TestContext,
    work: (runner: Runner) => Promise<Result>,
  ): Promise<Result> => {
    const runner = idle ?? (await (starting ??= start()));
    starting = undefined;
    idle = undefined;
    onTestFinished(async () => void (idle === runner || (await runner.close())));
    const result = await work(runner);
    idle = runner;
    return result;
  };
}
