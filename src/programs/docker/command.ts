/** The definition of a subcommand of `docker` and `podman`, and what it gets when it runs. */
import type { Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import type { Engine } from './engine/engine.ts';
import { EngineError, type Flavor, NotSimulatedError } from './engine/errors.ts';

/**
 * Flags with their help texts. A key is `[LETTER,]NAME[=TYPE]`, such as `a,all` or `f,filter=list`.
 * A flag without a type is boolean. Values of the types `int` and `duration` are checked.
 */
export type FlagDefinitions = Readonly<Record<string, string>>;

/** The flags of a command line, by their long names. */
export interface Flags {
  /** Whether a boolean flag is true, or another flag was given. */
  has(name: string): boolean;
  /** Returns the last value of a flag. */
  value(name: string): string | undefined;
  values(name: string): readonly string[];
}

export interface CommandContext {
  readonly process: Process;
  readonly flavor: Flavor;
  readonly engine: Engine;
  /** The command as it was typed, such as `docker image ls`. */
  readonly path: string;
  readonly flags: Flags;
  readonly args: readonly string[];
}

export interface DockerCommand {
  /** The command's names, such as `['image ls', 'image list', 'images']`. */
  readonly names: readonly string[];
  /** The usage line after the name, such as `[OPTIONS] IMAGE`. */
  readonly usage: string;
  readonly summary: string;
  /** Set if only one of the programs has the command. */
  readonly only?: Flavor;
  readonly flags?: FlagDefinitions;
  /** Further flags that only one of the programs has. */
  readonly dockerFlags?: FlagDefinitions;
  readonly podmanFlags?: FlagDefinitions;
  /** The real command's other flags, which are refused: `LETTER,NAME` or `NAME`, with spaces between. */
  readonly notSimulated?: string;
  /** The least and the greatest number of arguments. */
  readonly argumentCount: readonly [min: number, max: number];
  /** Whether everything after the first argument is an argument too, as with `run`. */
  readonly endsFlagsAtArgument?: boolean;
  /** The names that Tab completes for its arguments. The default is paths. */
  readonly completes?: 'containers' | 'images' | 'volumes' | 'networks';
  /** Handles a failure to reach the engine, instead of just printing it. Returns the exit code. */
  readonly withoutEngine?: (process: Process, error: CommandError) => number;
  /**
   * Runs the command, and returns its exit code unless it is 0. To fail, throw an `EngineError`, a
   * `NotSimulatedError`, `clientError(…)`, or a `CommandError` with the complete text.
   */
  run(context: CommandContext): Coroutine<number | void> | number | void;
}

/** Returns the exit code with which a program reports its own errors. */
const failureCode = (flavor: Flavor): number => (flavor === 'docker' ? 1 : 125);

/** Returns an error that the client finds by itself. Docker prints it without a prefix. */
export const clientError = (flavor: Flavor, docker: string, podman = docker): CommandError =>
  new CommandError(flavor === 'docker' ? docker : `Error: ${podman}`, failureCode(flavor));

/** Converts an error of a command to its printed form. Throws any other error again. */
export function toCommandError(flavor: Flavor, error: unknown): CommandError {
  if (error instanceof CommandError) return error;
  if (error instanceof EngineError)
    return clientError(flavor, `Error response from daemon: ${error.message}`, error.podmanMessage);
  if (!(error instanceof NotSimulatedError)) throw error;
  const text = `kubarium: ${error.message} is not simulated. ${error.advice}`.trimEnd();
  return new CommandError(text, failureCode(flavor));
}

/** Whether the result of a command or an action is still to be run. */
export const isCoroutine = <R>(result: Coroutine<R> | R): result is Coroutine<R> =>
  typeof result === 'object' && result !== null;

/** Runs an action for each argument, and prints the errors after all of them. Returns the exit code. */
export function* forEachArgument(
  { process, flavor, args }: CommandContext,
  action: (name: string) => Coroutine | void,
): Coroutine<number> {
  const errors: CommandError[] = [];
  for (const name of args) {
    try {
      const result = action(name);
      if (isCoroutine(result)) yield* result;
    } catch (error) {
      errors.push(toCommandError(flavor, error));
    }
  }
  for (const { message } of errors) process.printError(`${message}\n`);
  return errors.at(-1)?.code ?? 0;
}
