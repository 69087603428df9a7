/** `crictl logs` and `crictl exec`. */
import { Inbox, type Process, select, take } from '../../host/index.ts';
import { type ContainerRuntime, LogTail, rpcText } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { findByIdPrefix, notFoundMessage, CrictlError } from './errors.ts';

/** `crictl logs [-f] [--tail N] ID`. */
export function* showLogs(
  process: Process,
  runtime: ContainerRuntime,
  words: readonly string[],
): Coroutine<number> {
  const tailText = words.find((_, i) => words[i - 1] === '--tail');
  const tail = tailText === undefined ? undefined : Number(tailText);
  const id = words.find((word, i) => !word.startsWith('-') && words[i - 1] !== '--tail') ?? '';
  const container = findByIdPrefix(runtime.containers, id);
  if (container === undefined) throw new CrictlError(notFoundMessage('container', id));
  const reader = new LogTail(container.log, tail);
  process.print(reader.read());
  if (!words.includes('-f') && !words.includes('--follow')) return 0;
  const updates = new Inbox<true>();
  const stop = container.log.follow(() => updates.push(true));
  try {
    while (!container.log.isEnded) {
      yield* select([updates]);
      process.print(reader.read());
    }
  } finally {
    stop();
  }
  return 0;
}

/** `crictl exec [-it] ID COMMAND…`. */
export function* exec(
  process: Process,
  runtime: ContainerRuntime,
  words: readonly string[],
): Coroutine<number> {
  const from = words.findIndex((word) => !word.startsWith('-'));
  const id = words[from] ?? '';
  const container = findByIdPrefix(runtime.containers, id);
  if (container === undefined) throw new CrictlError(notFoundMessage('container', id));
  const { stdout, stderr, stdin, tty } = process;
  const keep = (sink: typeof stdout) => ({
    write: (text: string) => sink.write(text),
    end: () => undefined,
  });
  const hasInput = words.slice(0, from).some((word) => /^-\w*i/.test(word));
  const started = runtime.exec(container.id, {
    command: words.slice(from + 1),
    stdout: keep(stdout),
    stderr: keep(stderr),
    ...(hasInput ? { stdin } : {}),
    ...(tty === undefined ? {} : { tty }),
  });
  if (!started.ok) throw new CrictlError(`execing command in container: ${rpcText(started.error)}`);
  return (yield* take(started.value.exit)) ?? 0;
}
