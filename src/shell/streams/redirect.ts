/** Applies the redirections of a command. Follows POSIX.1-2017, 2.7. */
import { type Inbox, normalizePath, type Process, type OutputSink } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { asEndlessInput, endlessDevice, zeroInputs } from './devices.ts';
import { expandText, type Expansion } from '../expansion/expand.ts';
import type { PipeFiles } from './pipe-files.ts';
import type { ShellState } from '../state.ts';
import { errnoMessage, fileSink, inboxOf, nullSink, type Streams } from './streams.ts';
import type { Redirection } from '../syntax/syntax.ts';
import { openTcp, TcpFile } from './tcp-file.ts';
import { unsimulatedFileNote } from '../../host/notes/unsimulated-files.ts';

/** The part of the interpreter that redirections use. */
interface Shell {
  readonly process: Process;
  readonly state: ShellState;
  readonly streams: Streams;
  readonly pipeFiles: PipeFiles;
  readonly expansion: Expansion;
  printError(message: string, stderr: OutputSink): void;
}

type Stream = Inbox<string> | OutputSink;

/** The number of bytes that `<` reads from an endless device. */
const endlessBytes = 65_536;

/**
 * Returns the redirected streams. If a file cannot be opened, prints an error and returns
 * undefined.
 */
export function* redirect(
  shell: Shell,
  redirections: readonly Redirection[],
): Coroutine<Streams | undefined> {
  let { streams } = shell;
  for (const redirection of redirections) {
    const text = yield* expandText(redirection.target, shell.expansion);
    const isFile = redirection.operator === '>&' && !/^(\d+|-)$/.test(text);
    const operator = isFile ? '&>' : redirection.operator;
    const isClosing = text === '-' && operator.endsWith('&');
    const fd = descriptorOf(shell, streams, redirection, isClosing);
    const stream = isClosing ? undefined : yield* openTarget(shell, streams, operator, text);
    if (Array.isArray(stream)) {
      // Earlier redirections already apply: `cat 2>/dev/null <missing` prints nothing.
      for (const problem of stream) shell.printError(problem, streams.stderr);
      return undefined;
    }
    const closed = isClosing ? streams.others?.get(fd) : undefined;
    if (closed instanceof TcpFile) closed.disconnect();
    streams = withStream(streams, fd, stream);
    if (operator.startsWith('&')) streams = withStream(streams, 2, stream);
  }
  return streams;
}

/**
 * Returns the descriptor to redirect. `{name}>file` allocates one and stores it in the variable.
 */
function descriptorOf(
  { state }: Shell,
  { others }: Streams,
  { fd, variable }: Redirection,
  isClosing: boolean,
): number {
  if (variable === undefined) return fd;
  if (isClosing) return Number(state.variables.get(variable));
  let free = 10;
  while (others?.has(free) === true) free += 1;
  state.set(variable, String(free));
  return free;
}

/**
 * Sets a descriptor, or closes it if `stream` is undefined. A stream of the wrong direction acts as
 * /dev/null.
 */
function withStream(streams: Streams, fd: number, stream: Stream | undefined): Streams {
  if (fd === 0) return { ...streams, stdin: stream && 'take' in stream ? stream : inboxOf('') };
  const sink = stream && 'write' in stream ? stream : nullSink;
  if (fd <= 2) return { ...streams, [fd === 1 ? 'stdout' : 'stderr']: sink };
  const others = new Map(streams.others);
  if (stream === undefined) others.delete(fd);
  else others.set(fd, stream);
  return { ...streams, others };
}

/** Opens the target of a redirection. Returns the stream, or error messages. */
function* openTarget(
  shell: Shell,
  streams: Streams,
  operator: Redirection['operator'],
  text: string,
): Coroutine<Stream | string[]> {
  const { process, state } = shell;
  const { stdin, stdout, stderr, others } = streams;
  if (operator === '<<') return inboxOf(text);
  if (operator === '<<<') return inboxOf(`${text}\n`);
  if (operator === '>&' || operator === '<&') {
    const known = [stdin, stdout, stderr][Number(text)] ?? others?.get(Number(text));
    return known ?? [`${text}: Bad file descriptor`];
  }
  const tcp = state.isBash ? yield* openTcp(process, text) : undefined;
  if (tcp instanceof TcpFile) shell.pipeFiles.closeLater(() => tcp.disconnect());
  if (tcp !== undefined) return tcp instanceof TcpFile ? tcp : [...tcp];
  const at = normalizePath(text, process.cwd);
  const content = process.files.read(at);
  if (operator === '<' || (operator === '<>' && content !== undefined)) {
    if (/^\/dev\/(stdin|tty)$/.test(text)) return stdin;
    if (process.files.isUnreadable(at)) return [`${text}: ${errnoMessage('EACCES')}`];
    const device = text === '-' ? undefined : endlessDevice(process, text);
    if (device !== undefined) {
      const input = asEndlessInput(inboxOf(device(endlessBytes)));
      if (at === '/dev/zero') zeroInputs.add(input);
      return input;
    }
    const read = text === '/dev/null' ? '' : content;
    if (read !== undefined) return inboxOf(read);
    return [`${text}: ${errnoMessage(process.files.stat(at) === undefined ? 'ENOENT' : 'EISDIR')}`];
  }
  const isProtected = operator === '>' && state.options.has('noclobber') && content !== undefined;
  const sink = isProtected
    ? 'cannot overwrite existing file'
    : fileSink(process, text, operator.includes('>>'), { stdout, stderr });
  if (typeof sink !== 'string') return sink;
  const note = sink === errnoMessage('ENOENT') ? unsimulatedFileNote(process, text) : undefined;
  return [`${text}: ${sink}${note === undefined ? '' : `\n${note}`}`];
}
