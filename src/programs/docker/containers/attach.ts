/**
 * Connects the client's streams, terminal and signals to a process in a container.
 *
 * Simplified (Docker): The console has no Ctrl-P Ctrl-Q. Press Ctrl-C three times to leave a
 * container that ignores it.
 */
import {
  Inbox,
  interrupt,
  type Process,
  select,
  type Signal,
  type Source,
} from '../../../host/index.ts';
import { isStdinTerminal } from '../../../host/terminals/terminal.ts';
import type { LogStream } from '../../../host/runtime/logs.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import type { CommandContext } from '../command.ts';
import type { ContainerTty, EngineContainer } from '../engine/container.ts';

/** Throws Docker's error for `-it` without a terminal. */
export function checkTerminal({ process, flavor }: CommandContext, isInteractive: boolean): void {
  if (isInteractive && flavor === 'docker' && !isStdinTerminal(process))
    throw new CommandError('the input device is not a TTY');
}

/** The other end of the client's streams. */
export interface AttachedProcess {
  /** Its standard input, if the client forwards its own. */
  readonly stdin: Inbox<string> | undefined;
  /** Whether the end of the client's input closes it. */
  readonly closesStdin: boolean;
  readonly tty: ContainerTty | undefined;
  /** Yields the exit code. */
  readonly exit: Source<number | undefined>;
  /** Gets the client's signals. Without it, they end the client. */
  readonly signal: ((signal: Signal) => void) | undefined;
}

const maxInterrupts = 3;

/** Forwards input and signals until the process has exited. Returns its exit code. */
export function* forwardInput(client: Process, target: AttachedProcess): Coroutine<number> {
  const { stdin, tty, exit, signal: forward, closesStdin } = target;
  const isTerminal = stdin !== undefined && isStdinTerminal(client);
  const terminal = isTerminal ? tty : undefined;
  let interrupts = 0;
  client.trap = (signal) => {
    const isTyped = signal === 'SIGINT' && terminal !== undefined;
    if (!isTyped && (forward === undefined || signal === 'SIGHUP')) return false;
    interrupts = terminal?.isAtPrompt === true ? 0 : interrupts + 1;
    if (interrupts >= maxInterrupts) {
      client.printError(`got ${maxInterrupts} SIGTERM/SIGINTs, forcefully exiting\n`);
      client.end(1);
    } else if (isTyped) interrupt(terminal);
    else forward?.(signal);
    return true;
  };
  terminal?.attach(client.tty);
  // As in raw mode, Ctrl-C reaches only the client, and not a sudo or a script around it.
  const raw = terminal && client.tty;
  const foreground = raw?.foreground ?? [];
  if (raw !== undefined) raw.foreground = [client];
  try {
    for (let isReading = stdin !== undefined; ;) {
      const ready = yield* select(isReading ? [exit, client.stdin] : [exit]);
      if (ready?.index !== 1) return (ready?.value as number | undefined) ?? 0;
      const text = ready.value as string | undefined;
      interrupts = 0;
      // Ctrl-D is an empty text. A container's terminal passes it on, and stays open.
      isReading = text !== undefined && (text !== '' || tty !== undefined);
      if (isReading) stdin?.push(text ?? '');
      else if (closesStdin) stdin?.close();
    }
  } finally {
    client.trap = undefined;
    terminal?.attach(undefined);
    if (raw?.foreground[0] === client) raw.foreground = foreground;
    // Lines that were typed ahead and never read go back to the client's shell.
    const unread = Array.from({ length: isTerminal ? stdin.size : 0 }, () => stdin?.take() ?? '');
    for (const text of unread.toReversed()) if (text !== '') client.stdin.putBack(text);
  }
}

/** Shows a container's output until its run ends, and starts it if it does not run. Returns the exit code. */
export function* attachTo(
  { process, engine }: CommandContext,
  container: EngineContainer,
  forwardsStdin: boolean,
): Coroutine<number> {
  const { spec, endedRuns, watchers, listeners } = container;
  const exit = new Inbox<number>();
  const watcher = (stream: LogStream, text: string) =>
    stream === 'stdout' ? process.print(text) : process.printError(text);
  const listener = () => container.endedRuns > endedRuns && exit.push(container.exitCode);
  watchers.add(watcher);
  listeners.add(listener);
  try {
    yield* engine.start(container);
    return yield* forwardInput(process, {
      stdin: forwardsStdin && spec.hasStdin === true ? container.run?.stdin : undefined,
      closesStdin: spec.isStdinOnce === true,
      tty: spec.hasTty === true ? container.tty : undefined,
      exit,
      signal: (signal) => engine.kill(container, signal),
    });
  } finally {
    watchers.delete(watcher);
    listeners.delete(listener);
  }
}
