/**
 * A kubectl command: one literal with its name, help texts, flags and run function. The parser,
 * `--help` and completion all read that literal.
 */
import type { Coroutine } from '../../kernel/index.ts';
import type { Context } from './context.ts';
import type { FlagType, FlagValue, PositionalArgs } from '../../lib/flags/flag-types.ts';
import type { globalFlags } from './help/flags.ts';
import type { Help } from './help/types.ts';

export type { Help };

/** The values of a command's own flags and of the global ones, typed from the literals. */
export type FlagsOf<F> = {
  readonly [K in keyof F]: F[K] extends { readonly type: infer T extends FlagType }
    ? FlagValue<T>
    : never;
} & GlobalFlags & { readonly changed: ReadonlySet<string> };

/** Flag values whose command is not known to the type checker. */
export type AnyFlags = FlagsOf<Readonly<Record<string, never>>> & Readonly<Record<string, unknown>>;

export interface Command {
  readonly help: Help;
  readonly run?: (context: Context, words: PositionalArgs, flags: never) => Coroutine<void>;
  readonly children?: readonly Command[];
}

/** Defines a runnable command. */
export const command = <H extends Help>(
  help: H,
  run: (context: Context, words: PositionalArgs, flags: FlagsOf<H['flags']>) => Coroutine<void>,
  children: readonly Command[] = [],
): Command => ({ help, run: run as NonNullable<Command['run']>, children });

/** Defines a command that only has subcommands. */
export const commandGroup = (help: Help, children: readonly Command[]): Command => ({
  help,
  children,
});

export type GlobalFlags = {
  readonly [K in keyof typeof globalFlags]: FlagValue<(typeof globalFlags)[K]['type']>;
};
