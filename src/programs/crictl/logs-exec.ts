/** `crictl logs` and `crictl exec`. */
import { Inbox, type Process, select, take } from '../../host/index.ts';
import {
  type Container,
  type ContainerRuntime,
  type LogLine,
  LogTail,
  nanoTime,
  rpcText,
} from '../../host/runtime/index.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { findByIdPrefix, notFoundMessage, CrictlError } from './errors.ts';

function findContainer(runtime: ContainerRuntime, id = ''): Container {
  if (id === '') throw new CrictlError('ID cannot be empty');
  const container = findByIdPrefix(runtime.containers, id);
  if (container === undefined) throw new CrictlError(notFoundMessage('container', id));
  return container;
}

/** Returns the run of a container before this one. */
function previousOf(runtime: ContainerRuntime, { config, sandbox }: Container): Container {
  const previous = runtime
    .recordsOf(sandbox.config.uid)
    .containers.find(
      (one) => one.config.name === config.name && one.config.attempt === config.attempt - 1,
    );
  if (previous !== undefined) return previous;
  throw new CrictlError(`previous terminated container ${config.name} not found`);
}

/** Returns the time that `--since` names, as a duration before `now` or as a timestamp. */
function parseSince(text: string, now: number): number {
  const ago = parseGoDuration(text);
  const time = ago === undefined ? parseTime(text) : now - ago;
  if (time === undefined)
    throw new CrictlError(`failed to parse value as time or duration: "${text}"`);
  return time;
}

/** `crictl logs ID`. Unlike `kubectl logs`, it keeps the container's stdout and stderr apart. */
export function* showLogs(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<number> {
  const named = findContainer(runtime, words.operands[0]);
  const container = words.has('previous') ? previousOf(runtime, named) : named;
  const tail = Number(words.value('tail') ?? -1);
  const since = words.has('since') ? parseSince(words.value('since') ?? '', process.site.clock) : 0;
  const format = ({ time, text }: LogLine): string =>
    time < since ? '' : `${words.has('timestamps') ? `${nanoTime(time)} ` : ''}${text}\n`;
  const reader = new LogTail(container.log, tail < 0 ? undefined : tail);
  const printNewLines = (): void => {
    const lines = reader.read();
    let text = '';
    for (const [i, line] of lines.entries()) {
      text += format(line);
      if (lines[i + 1]?.stream === line.stream) continue;
      if (line.stream === 'stderr') process.printError(text);
      else process.print(text);
      text = '';
    }
  };
  printNewLines();
  if (!words.has('follow')) return 0;
  const updates = new Inbox<true>();
  const stop = container.log.follow(() => updates.push(true));
  try {
    while (!container.log.isEnded) {
      yield* select([updates]);
      printNewLines();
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
  words: UrfaveArgs,
): Coroutine<number> {
  const [id, ...command] = words.operands;
  const container = findContainer(runtime, id);
  if (command.length === 0) throw new CrictlError('a command is required after the ID');
  const { stdout, stderr, stdin, tty } = process;
  const keep = (sink: typeof stdout) => ({
    write: (text: string) => sink.write(text),
    end: () => undefined,
  });
  const started = runtime.exec(container.id, {
    command,
    stdout: keep(stdout),
    stderr: keep(stderr),
    ...(words.has('interactive') ? { stdin } : {}),
    ...(tty === undefined ? {} : { tty }),
  });
  if (!started.ok) throw new CrictlError(`execing command in container: ${rpcText(started.error)}`);
  return (yield* take(started.value.exit)) ?? 0;
}
