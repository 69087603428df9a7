/** A Helm command: one literal with its name, help texts, flags and run function. */
import type { Coroutine } from '../../kernel/index.ts';
import type { HelmContext } from './context.ts';
import type { FlagTable, FlagValues } from './flags.ts';

export interface CommandHelp<F extends FlagTable = FlagTable> {
  /** The name, followed by the arguments: `status RELEASE_NAME`. */
  readonly use: string;
  readonly aliases?: readonly string[];
  /** One line for the list of commands. */
  readonly short: string;
  /** The text of `--help`. The default is `short`. */
  readonly long?: string;
  /** The least and the greatest number of arguments. The default is any number. */
  readonly args?: readonly [min: number, max: number];
  readonly flags?: F;
}

/** Runs a command. One that never waits need not be a generator. */
type Run<V> = (helm: HelmContext, args: readonly string[], flags: V) => Coroutine | void;

export interface Command extends CommandHelp {
  readonly run?: Run<never>;
  readonly children?: readonly Command[];
}

/** Defines a runnable command. */
export const command = <F extends FlagTable>(
  help: CommandHelp<F>,
  run: Run<FlagValues<F>>,
): Command => ({ ...help, run });

/** Defines a command that only has subcommands. */
export const commandGroup = (help: CommandHelp, children: readonly Command[]): Command => ({
  ...help,
  children,
});

export const nameOf = ({ use }: CommandHelp): string => use.split(' ')[0] ?? '';
