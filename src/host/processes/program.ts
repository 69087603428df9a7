import type { CoroutineRequest, Coroutine } from '../../kernel/index.ts';
import type { Source } from './inbox.ts';
import type { Process } from './process.ts';
import type { OptionSpec } from '../../lib/flags/getopt.ts';

export type Signal =
  | 'SIGTERM'
  | 'SIGKILL'
  | 'SIGINT'
  | 'SIGHUP'
  | 'SIGQUIT'
  | 'SIGPIPE'
  | 'SIGUSR1';

/** The numbers that exit codes (128 + n) and `kill -n` use. */
export const signalNumbers: Readonly<Record<Signal, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGKILL: 9,
  SIGUSR1: 10,
  SIGPIPE: 13,
  SIGTERM: 15,
};

/** Parses a signal given as `KILL`, `SIGKILL` or `9`. */
export const parseSignal = (word = ''): Signal | undefined =>
  (Object.keys(signalNumbers) as Signal[]).find(
    (name) => name === word || name === `SIG${word}` || String(signalNumbers[name]) === word,
  );

/** Whether Linux has this signal, given by name or number, and the simulation does not. */
export const isUnsimulatedSignal = (word: string): boolean =>
  parseSignal(word) === undefined &&
  /^(SIG)?(ILL|TRAP|ABRT|BUS|FPE|SEGV|USR2|ALRM|STKFLT|CHLD|CONT|STOP|TSTP|TTIN|TTOU|URG|XCPU|XFSZ|VTALRM|PROF|WINCH|IO|PWR|SYS|[1-9]|[1-5]\d|6[0-4])$/.test(
    word,
  );

/** A program's reaction to SIGTERM, and to the signals that it treats alike. */
export type SigtermAction =
  /** No handler, as in Node.js or Python: the signal kills the process, unless that is PID 1. */
  | 'default'
  /** Go without a handler: the signal kills the process. As PID 1, it exits with code 2. */
  | 'go'
  /** The JVM exits with 128 plus the signal's number, also as PID 1. */
  | 'jvm'
  /** The program has its own shutdown, in `Daemon.signal` or `Process.trap`. */
  | 'handler'
  /** The program exits at once. The default signals are SIGTERM and SIGINT. */
  | { readonly exitCode: number; readonly signals?: readonly Signal[] };

/**
 * The code that a process runs. A program with `main` runs a coroutine and exits with its return
 * value. A program with `start` is a daemon, driven by events until it exits or is killed.
 */
export interface Program {
  /** The name that `ps` shows. */
  readonly name: string;
  /** The program's release, if it is not the newest. */
  readonly release?: string;
  /**
   * The CPU time to start a large program. Controllers do their work meanwhile; without it, a
   * script's next command would run before they have reacted.
   */
  readonly startMs?: number;
  /** The capabilities that setcap has put on its file. Any user gets those that the container allows. */
  readonly fileCapabilities?: readonly string[];
  /** The options that a console command accepts. It refuses all others (see options.ts). */
  readonly options?: OptionSpec;
  /** Applies unless a handler takes the signal. Every server of an image must state it. */
  readonly onSigterm?: SigtermAction;
  /** Replaces `onSigterm` in histories without the correction `sigtermActions`. */
  readonly earlierOnSigterm?: SigtermAction;
  readonly main?: (process: Process) => Coroutine<number>;
  readonly start?: (process: Process) => Daemon;
  /**
   * For an image's entry point: returns the arguments with which it would `exec` another program.
   */
  readonly becomes?: (args: readonly string[]) => readonly string[] | undefined;
}

/** Programs by their keys (see executable.ts). */
export type ProgramTable = Pick<
  ReadonlyMap<string, Program>,
  'get' | 'has' | typeof Symbol.iterator
>;

/** A long-lived, event-driven program: etcd, a kubelet, nginx. */
export interface Daemon {
  /** Handles an event that the daemon scheduled with `process.after`. */
  receive?(event: never): void;
  /** Returns true if the daemon handled the signal. Otherwise `Program.onSigterm` applies. */
  signal?(signal: Signal): boolean;
  /** Called after the process has exited. The host closes its sockets and timers. */
  ended?(): void;
}

/** Returns a signal handler that exits on SIGTERM and SIGINT. Prefer `Program.onSigterm`. */
export const endOnSignal =
  (process: { end(code: number): void }, code = 0) =>
  (signal: Signal): boolean => {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
    process.end(code);
    return true;
  };

/** The requests that a coroutine can yield to its process. */
export type HostRequest =
  | { readonly op: 'sleep'; readonly ms: number }
  | { readonly op: 'select'; readonly sources: readonly Source[]; readonly timeoutMs?: number };

const hostRequest = (request: HostRequest): CoroutineRequest => request;

/** Waits for `ms` of simulated time. */
export function* sleep(ms: number): Coroutine {
  yield hostRequest({ op: 'sleep', ms });
}

/** The result of `select`: the index of the first ready source, and its value. */
export interface SelectResult {
  readonly index: number;
  readonly value: unknown;
}

/** Waits for the first source that is ready. Returns undefined on timeout. */
export function* select(
  sources: readonly Source[],
  timeoutMs?: number,
): Coroutine<SelectResult | undefined> {
  return (yield hostRequest({
    op: 'select',
    sources,
    ...(timeoutMs === undefined ? {} : { timeoutMs }),
  })) as SelectResult | undefined;
}

/** Waits for one source. */
export function* take<T>(source: Source<T>): Coroutine<T> {
  if (source.isReady) return source.take();
  const selected = yield* select([source]);
  return selected?.value as T;
}
