/** The command line of `kubarium`: usage, parsed arguments and usage errors. */
import { type ParseArgsConfig, parseArgs } from 'node:util';

/** The usage text and the flags of a `kubarium` command. */
export interface Usage {
  /** `run [FILE|-] [--world W]` */
  readonly usage: string;
  /** One sentence for the list of commands. */
  readonly about: string;
  /** More text for the command's own `--help`. */
  readonly details?: string;
  /** Flags by name: `true` for a switch, otherwise a description of the value. */
  readonly flags: Readonly<Record<string, string | true>>;
}

/** The module that implements a command. */
export interface CliCommand {
  /** @returns the exit code. */
  run(args: ParsedArguments): Promise<number>;
  /** Called instead of `run` if the flags cannot be parsed. The error is printed afterwards. */
  reportBadFlags?(error: UsageError, argv: readonly string[]): void;
}

/** A parsed command line. */
export interface ParsedArguments {
  readonly positional: readonly string[];
  /** The arguments after `--`. */
  readonly rest: readonly string[];
  readonly flags: Readonly<Record<string, string | true>>;
  /** Every value of a flag that was given more than once, in order. */
  readonly values: Readonly<Record<string, readonly string[]>>;
}

/** An error in the user's input. It is printed without a stack trace; the default exit code is 2. */
export class UsageError extends Error {
  readonly code: number;
  constructor(message: string, code = 2) {
    super(message);
    this.code = code;
  }
}

/**
 * Parses flags (`--name value`, `--name=value`, `--switch`, `-i`) and arguments.
 * @throws UsageError for an unknown flag or a missing value.
 */
export function parseArguments(
  { usage, flags: known }: Usage,
  argv: readonly string[],
): ParsedArguments {
  const options: ParseArgsConfig['options'] = {};
  for (const [name, kind] of Object.entries(known)) {
    options[name] = { type: kind === true ? 'boolean' : 'string' };
  }
  // Strict mode rejects values that start with a dash, and its errors do not show the usage.
  const { tokens } = parseArgs({ args: [...argv], options, strict: false, tokens: true });

  const positional: string[] = [];
  const flags: Record<string, string | true> = {};
  const values: Record<string, string[]> = {};
  for (const token of tokens) {
    if (token.kind === 'option-terminator') {
      return { positional, flags, values, rest: argv.slice(token.index + 1) };
    }
    if (token.kind === 'positional') {
      positional.push(token.value);
      continue;
    }
    const { name, index, value } = token;
    if (!Object.hasOwn(known, name)) {
      throw new UsageError(`unknown flag ${argv[index]}\nusage: kubarium ${usage}`);
    }
    if (known[name] === true) {
      flags[name] = true;
      continue;
    }
    if (value === undefined) throw new UsageError(`--${name} needs a value: ${known[name]}`);
    flags[name] = value;
    (values[name] ??= []).push(value);
  }
  return { positional, flags, values, rest: [] };
}

/** Returns a flag's value as a number that is not negative, or `otherwise` if it is absent. */
export function numberFlag(args: ParsedArguments, name: string, otherwise: number): number {
  const given = args.flags[name];
  if (given === undefined) return otherwise;
  const value = Number(given);
  if (given === true || given === '' || !Number.isFinite(value) || value < 0) {
    throw new UsageError(`--${name} must be a number, not ${JSON.stringify(given)}`);
  }
  return value;
}

export function textFlag(args: ParsedArguments, name: string): string | undefined {
  const given = args.flags[name];
  return given === true ? undefined : given;
}
