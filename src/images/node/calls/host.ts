/** The contract between the event loop and the calls that src/node-api makes. */
import type { Process } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ExceptionReporter } from '../exception-reporter.ts';

export interface NodeHost {
  readonly process: Process;
  readonly exceptions: ExceptionReporter;
  /** Queues an event for the program. The arguments become JSON. */
  emit(name: string, ...args: readonly unknown[]): void;
  /** Runs an effect, such as sending, once the code before it has had its CPU time. */
  defer(effect: () => void): void;
  /** Like `defer`, for a coroutine. It ends with the process. */
  start(task: Coroutine<unknown>): void;
  /** Counts more work for a call that is slow to simulate. A step is a few real nanoseconds. */
  spend(steps: number): void;
}

/** Functions by name. A program can forge any JSON as their arguments, so they check each one. */
export type HostCalls = Readonly<Record<string, (...args: readonly unknown[]) => unknown>>;

/** Becomes an exception in the program. */
export class HostCallError extends Error {
  readonly code: string;

  /** @param code Node's own, such as `ENOENT`. */
  constructor(code: string, message = code) {
    super(message);
    this.code = code;
  }
}

function refuse(type: string): never {
  throw new HostCallError('ERR_INVALID_ARG_TYPE', `The argument must be of type ${type}`);
}

export const stringArgument = (value: unknown): string =>
  typeof value === 'string' ? value : refuse('string');

export const numberArgument = (value: unknown): number =>
  typeof value === 'number' ? value : refuse('number');
