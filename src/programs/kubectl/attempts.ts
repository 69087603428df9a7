/** Requests that may fail or need repeating. */
import { sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { Context, RequestOptions } from './context.ts';
import { ServerError, isConflict } from './errors.ts';

/** Runs `work`. Returns an error of the given class instead of throwing it. */
export function* attempt<T, E extends Error>(
  work: Coroutine<T>,
  expected: new (...args: never[]) => E,
): Coroutine<T | E> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof expected) return error;
    throw error;
  }
}

/** Sends a request. Returns the response's body, or the server's error. */
export const tryRequest = (
  context: Context,
  request: RequestOptions,
): Coroutine<JsonObject | ServerError> => attempt(context.request(request), ServerError);

/** Calls `write` until it returns no conflict, with pauses of a second. Returns its last result. */
export function* retryOnConflict<T>(maxTries: number, write: () => Coroutine<T>): Coroutine<T> {
  for (let tries = 1; ; tries += 1) {
    const result = yield* write();
    if (!isConflict(result) || tries === maxTries) return result;
    yield* sleep(1000);
  }
}

/** Starts a timeout, where 0 means none. The returned function says whether it has expired. */
export function startTimeout({ process: { site } }: Context, ms: number): () => boolean {
  const deadline = ms === 0 ? Infinity : site.now + ms;
  return () => site.now >= deadline;
}
