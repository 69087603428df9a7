import { type Process, take } from '../host/index.ts';
import type { Coroutine } from '../kernel/index.ts';

/** Reads standard input to its end. */
export function* readAllInput(process: Process): Coroutine<string> {
  let text = '';
  for (;;) {
    const more = yield* take(process.stdin);
    if (more === undefined) return text;
    text += more;
  }
}
