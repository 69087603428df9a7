/** Limits the time that the replay of one of several result files may take. */
import { runInNewContext } from 'node:vm';
import { maxReplaySeconds } from '../../lesson/results/result-row.ts';
import { UsageError } from '../command.ts';

/** Runs a verification. Throws a UsageError if it takes too long, even inside one event. */
export function withinTimeLimit<Result>(file: string, verify: () => Result): Result {
  try {
    return runInNewContext('verify()', { verify }, { timeout: maxReplaySeconds * 1000 }) as Result;
  } catch (problem) {
    if ((problem as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw problem;
    const advice = 'verify it alone to wait for its end';
    throw new UsageError(
      `${file} was not verified within the limit of ${maxReplaySeconds} s; ${advice}`,
      1,
    );
  }
}
