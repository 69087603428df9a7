import { checkLimit, checkListLength } from '../../kernel/limits.ts';
import { BackgroundWriters } from '../../host/processes/background-writers.ts';
import { errnoMessage, isStorageError } from '../../host/files/errno.ts';
import { Inbox, type Process, type OutputSink, normalizePath } from '../../host/index.ts';
import { nullSink } from '../../host/processes/process.ts';
import { assumeDirectory } from '../../host/runtime/stand-in/image-files.ts';
import { parentOf } from '../../host/files/files.ts';
import { standInScopeOf } from '../../host/runtime/stand-in/scope.ts';

/** The open file descriptors of a command. */
export interface Streams {
  readonly stdin: Inbox<string>;
  readonly stdout: OutputSink;
  readonly stderr: OutputSink;
  /** Descriptors above 2 that a script has opened: `exec 3>file`. */
  readonly others?: ReadonlyMap<number, Inbox<string> | OutputSink>;
}

/** A sink that may be the write end of a pipe. */
export interface PipeSink extends OutputSink {
  readonly readEnd?: Inbox<string> | undefined;
}

/** A pipe: text written to `sink` is read from `inbox`. */
export interface Pipe {
  readonly inbox: Inbox<string>;
  readonly sink: PipeSink;
  /** Closes the read end, so that writers get EPIPE. */
  closeReader(): void;
}

/** The capacity of a pipe in Linux. */
const pipeCapacity = 65_536;
const maxSeparateWrites = 256;

/** The unread text of a pipe. */
class PipeBuffer extends Inbox<string> {
  length = 0;

  override push(text: string): void {
    // A writer that never waits, such as a shell's loop, can exceed the capacity.
    checkListLength(this.size);
    this.length = checkLimit(this.length + text.length, maxFileBytes, 'unread bytes in one pipe');
    super.push(text);
  }

  override putBack(text: string): void {
    this.length += text.length;
    super.putBack(text);
  }

  /** Joins a long queue of writes, as read(2) does, so that nc or ssh need not send each alone. */
  override take(): string | undefined {
    const joins = this.size > maxSeparateWrites;
    let text = super.take();
    if (text === undefined) return undefined;
    while (joins && this.size > 0 && text.length < pipeCapacity) text += super.take() ?? '';
    this.length -= text.length;
    return text;
  }
}

export function makePipe(): Pipe {
  const inbox = new PipeBuffer();
  const writers = new BackgroundWriters();
  let isBroken = false;
  return {
    inbox,
    sink: {
      isPipe: true,
      readEnd: inbox,
      writers,
      isFull: () => !isBroken && inbox.length > pipeCapacity,
      write(text) {
        if (isBroken) return false;
        if (text !== '') inbox.push(text);
        return true;
      },
      end: () => writers.whenNone(() => inbox.close()),
    },
    closeReader() {
      isBroken = true;
    },
  };
}

/** A sink that collects its input in a string. */
export class Collector implements OutputSink {
  readonly isPipe = true;
  readonly writers = new BackgroundWriters();
  text = '';
  /** Called with the length that the text is about to have. */
  onGrowth: ((length: number) => void) | undefined;

  write(text: string): boolean {
    const length = this.text.length + text.length;
    this.onGrowth?.(length);
    checkLimit(length, maxFileBytes, "bytes in one command's output");
    this.text += text;
    return true;
  }

  end(): void {
    // The collected text stays readable.
  }
}

/** Wraps a parent's sink so that a child does not close it on exit. */
export const sharedSink = (sink: PipeSink): PipeSink => ({
  readEnd: sink.readEnd,
  write: (text) => sink.write(text),
  file: sink.file,
  failure: sink.failure,
  isPipe: sink.isPipe,
  isNull: sink.isNull,
  isFull: sink.isFull,
  writers: sink.writers,
  end: () => undefined,
});

const pipesOf = new WeakMap<object, Map<string, OutputSink>>();

/** Returns the pipes of `>(…)` on a process's machine, by path. */
export function namedPipes({ machine }: Process): Map<string, OutputSink> {
  const pipes = pipesOf.get(machine) ?? new Map<string, OutputSink>();
  pipesOf.set(machine, pipes);
  return pipes;
}

const maxFileBytes = 256 * 1024 * 1024;

type Outputs = Pick<Process, 'stdout' | 'stderr'>;

/** Resolves a path that names a stream. Hooks write to a container's log through `/proc/1/fd/1`. */
function streamAt(process: Process, path: string, own: Outputs): OutputSink | undefined {
  if (/^\/dev\/(stdout|fd\/1)$/.test(path)) return own.stdout;
  if (/^\/dev\/(stderr|fd\/2)$/.test(path)) return own.stderr;
  if (path === '/dev/tty') return process.stderr;
  const [, pid, fd] = /^\/proc\/(\d+|self)\/fd\/([12])$/.exec(path) ?? [];
  if (pid === undefined) return namedPipes(process).get(path);
  const other = pid === 'self' ? own : process.machine.processByPid(Number(pid), process);
  return fd === '1' ? other?.stdout : other?.stderr;
}

/**
 * Opens a file for writing. Returns a sink, or an error message.
 * @param own the current /dev/stdout and /dev/stderr.
 */
export function fileSink(
  process: Process,
  path: string,
  append: boolean,
  own: Outputs = process,
): OutputSink | string {
  if (path === '/dev/null') return nullSink;
  const at = normalizePath(path, process.cwd);
  const stream = streamAt(process, process.files.follow(at), own);
  if (stream !== undefined) return sharedSink(stream);
  assumeDirectory(standInScopeOf(process), parentOf(at));
  const old = process.files.read(at);
  const mode = old === undefined ? 0o666 & ~process.umask : undefined;
  const error = process.files.write(at, append ? (old ?? '') : '', mode, append ? '' : undefined);
  if (error !== undefined) return errnoMessage(error);
  let size = append ? (old?.length ?? 0) : 0;
  let last: string | undefined;
  return {
    file: at,
    failure: () => (isStorageError(last) ? errnoMessage(last) : undefined),
    write(text) {
      // Other writers may have made the file longer.
      if (text.length > pipeCapacity) size = process.files.read(at)?.length ?? 0;
      size = checkLimit(size + text.length, maxFileBytes, 'bytes in one file');
      last = process.files.append(at, text);
      return last === undefined;
    },
    end: () => undefined,
  };
}

/** Returns an input stream that holds a text. */
export function inboxOf(text: string): Inbox<string> {
  const inbox = new Inbox<string>();
  if (text !== '') inbox.push(text);
  inbox.close();
  return inbox;
}

export { errnoMessage, nullSink };
