/** Bidirectional streams to containers, for exec and attach. */
import { screenOf } from '../../host/terminals/terminal.ts';
import type { Status } from '../../api/status.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type Inbox, select } from '../../host/index.ts';
import { type OpenStream, type ServerMessage, channels } from '../../k8s/client/index.ts';
import type { Stream } from './connection.ts';
import type { RequestOptions, Context } from './context.ts';
import { cmdError, ServerError } from './errors.ts';
import { CommandError } from '../../lib/command-error.ts';

export interface StreamTarget {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly hasStdin: boolean;
  readonly isTty: boolean;
}

/** The local input and outputs of a stream. */
export interface IoStreams {
  readonly stdin: Inbox<string>;
  print(text: string): void;
  printError(text: string): void;
}

const consoleStreams = (context: Context): IoStreams => ({
  stdin: context.process.stdin,
  print: (text) => context.print(text),
  printError: (text) => context.printError(text),
});

/** Runs a command in a container (`kubectl exec`). */
// oxlint-disable-next-line max-params -- a target, a command and local streams
export function* execInContainer(
  context: Context,
  target: StreamTarget,
  words: readonly string[],
  io: IoStreams = consoleStreams(context),
): Coroutine {
  yield* streamRemote(context, 'exec', target, { command: words }, io);
}

/** Attaches to a container's main process (`kubectl attach`). */
export function* attachTo(context: Context, target: StreamTarget): Coroutine {
  yield* streamRemote(context, 'attach', target, {}, consoleStreams(context));
}

/**
 * Opens a stream over WebSocket (GET), and falls back to SPDY (POST) if that is refused. So either
 * `get` or `create` permission on the subresource is enough. Follows client-go
 * tools/remotecommand/fallback.go and tools/portforward/fallback_dialer.go.
 */
export function* openUpgradedStream(
  context: Context,
  call: Pick<RequestOptions, 'path' | 'query'>,
  protocol: string,
): Coroutine<Stream> {
  try {
    const headers = { 'sec-websocket-protocol': protocol };
    return yield* context.stream({ ...call, headers });
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
  }
  return yield* context.stream({ ...call, method: 'POST' });
}

// oxlint-disable-next-line max-params -- a verb, its target, its query and local streams
function* streamRemote(
  context: Context,
  verb: 'exec' | 'attach',
  target: StreamTarget,
  extra: Readonly<Record<string, readonly string[]>>,
  io: IoStreams,
): Coroutine {
  const { namespace, pod, container, hasStdin, isTty } = target;
  const query = {
    ...extra,
    container,
    stdout: 'true',
    ...(hasStdin ? { stdin: 'true' } : {}),
    ...(isTty ? { tty: 'true' } : { stderr: 'true' }),
  };
  const call = { path: `/api/v1/namespaces/${namespace}/pods/${pod}/${verb}`, query };
  const { open, response } = yield* openUpgradedStream(context, call, 'v5.channel.k8s.io');
  if (open === undefined) {
    if (typeof response.body === 'string') io.print(response.body);
    return;
  }
  const { columns, rows = 24 } = context.process.tty ?? {};
  if (isTty && columns !== undefined) {
    const size = { Width: columns, Height: rows, Screen: screenOf(context.process) };
    open.stream.send(channels.resize, `${JSON.stringify(size)}\n`);
  }
  const { process } = context;
  if (isTty && process.tty !== undefined) {
    // The terminal is in raw mode, so Ctrl-C is sent as a character.
    process.trap = (signal) => {
      if (signal === 'SIGINT') open.stream.send(channels.stdin, interruption);
      return signal === 'SIGINT';
    };
  }
  try {
    yield* pump(open, io, hasStdin, isTty);
  } finally {
    process.trap = undefined;
  }
}

// oxlint-disable-next-line max-params -- a stream, local streams and the kind of input
function* pump(open: OpenStream, io: IoStreams, hasStdin: boolean, isTty: boolean): Coroutine {
  let isReading = hasStdin;
  for (;;) {
    const found = yield* select(isReading ? [open.inbox, io.stdin] : [open.inbox]);
    if (found?.index === 1) {
      const text = found.value as string | undefined;
      // A terminal's end of file is an empty read. Send Ctrl-D so that the remote terminal does the
      // same.
      isReading = text !== undefined && (isTty || text !== '');
      open.stream.send(channels.stdin, text === '' && isTty ? endOfFile : (text ?? ''), !isReading);
      continue;
    }
    const message = found?.value as ServerMessage | undefined;
    if (message === undefined || message.type === 'end') return;
    if (message.type === 'data') handleMessage(io, message.channel, message.text);
  }
}

const endOfFile = '\u0004';
const interruption = '\u0003';

/** Handles one message. Throws if the error channel carries a failure Status. */
function handleMessage(io: IoStreams, channel: number, text: string): void {
  if (channel === channels.stdout) io.print(text);
  else if (channel === channels.stderr) io.printError(text);
  else if (channel === channels.error && text !== '') {
    const status = JSON.parse(text) as Status;
    if (status.status !== 'Failure') return;
    const code = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
    if ((status.reason as string) === 'NonZeroExitCode' || code !== undefined) {
      throw new CommandError(`command terminated with exit code ${code ?? '1'}`, Number(code ?? 1));
    }
    throw cmdError(status.message ?? '');
  }
}
