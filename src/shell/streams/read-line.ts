import { type Inbox, select } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';

/** The text read, and why reading stopped: delimiter or length, end of input, or timeout. */
interface ReadResult {
  readonly text: string;
  readonly end: 'whole' | 'input' | 'time';
}

/** Reads up to a delimiter or `maxLength` characters. The rest stays for the next reader. */
export function* readUntil(
  stdin: Inbox<string>,
  delimiter: string,
  maxLength = Infinity,
  timeoutMs?: number,
): Coroutine<ReadResult> {
  let text = '';
  for (;;) {
    const found = stdin.isReady ? { value: stdin.take() } : yield* select([stdin], timeoutMs);
    if (found === undefined) return { text, end: 'time' };
    const chunk = found.value as string | undefined;
    if (chunk === undefined || chunk === '') return { text, end: 'input' };
    text += chunk;
    const at = text.indexOf(delimiter);
    if (at < 0 && text.length < maxLength) continue;
    const [length, next] = at >= 0 && at < maxLength ? [at, at + 1] : [maxLength, maxLength];
    if (next < text.length) stdin.putBack(text.slice(next));
    return { text: text.slice(0, length), end: 'whole' };
  }
}

/** Reads one line. Returns undefined at the end of the input. */
export function* readLine(stdin: Inbox<string>): Coroutine<string | undefined> {
  const { text, end } = yield* readUntil(stdin, '\n');
  return end === 'input' && text === '' ? undefined : text;
}
