/**
 * The command-line syntax and error messages of pflag, which all simulated Kubernetes programs and
 * etcdctl share: `--name=value`, `--name value`, combined one-letter flags, `--`, and positional
 * arguments between flags. Follows spf13/pflag flag.go.
 */
import { goDurationProblem, parseGoDuration } from '../go/duration.ts';
import { parseBool, strconvError } from '../go/strconv.ts';

/** The flags that a program accepts. */
export interface FlagSet {
  /** Returns undefined for an unknown flag. A flag with `bare` has that value if none is given. */
  lookup(name: string): { readonly bare?: string | undefined } | undefined;
  /** Returns the name of the flag with this one-letter form. */
  nameOfShorthand(letter: string): string | undefined;
}

export type FlagToken =
  | { readonly kind: 'argument'; readonly text: string }
  | { readonly kind: 'terminator' }
  | { readonly kind: 'flag'; readonly name: string; readonly text: string }
  | { readonly kind: 'error'; readonly message: string; readonly arg: string };

/** Splits arguments into tokens. After an error it continues with the next argument. */
export function scanFlags(args: readonly string[], flags: FlagSet): FlagToken[] {
  const tokens: FlagToken[] = [];
  let index = 0;

  /** Adds a flag with its inline value, its bare value or the next argument, or returns an error. */
  function addFlag(name: string, inline: string | undefined, shown: string): string | undefined {
    const text = inline ?? flags.lookup(name)?.bare ?? args[++index];
    if (text === undefined) return `flag needs an argument: ${shown}`;
    tokens.push({ kind: 'flag', name, text });
    return undefined;
  }

  function scanLong(arg: string): string | undefined {
    const [, typed = '', inline] = /^--([^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
    const name = typed.replaceAll('_', '-');
    if (name === '' || name.startsWith('-')) return `bad flag syntax: ${arg}`;
    if (flags.lookup(name) === undefined) return `unknown flag: --${typed}`;
    return addFlag(name, inline, `--${typed}`);
  }

  function scanShorthands(arg: string): string | undefined {
    for (let at = 1; at < arg.length; at++) {
      const letter = arg.charAt(at);
      const rest = arg.slice(at + 1);
      const shown = `'${letter}' in ${arg}`;
      const name = flags.nameOfShorthand(letter);
      if (name === undefined) return `unknown shorthand flag: ${shown}`;
      if (/^=./s.test(rest)) return addFlag(name, rest.slice(1), shown);
      if (flags.lookup(name)?.bare === undefined) return addFlag(name, rest || undefined, shown);
      addFlag(name, undefined, shown);
      // `-help` asks for help; its other letters are not flags.
      if (name === 'help') break;
    }
    return undefined;
  }

  for (let isTerminated = false; index < args.length; index++) {
    const arg = args[index] as string;
    if (isTerminated || !/^-./s.test(arg)) tokens.push({ kind: 'argument', text: arg });
    else if (arg === '--') {
      isTerminated = true;
      tokens.push({ kind: 'terminator' });
    } else {
      const message = arg.startsWith('--') ? scanLong(arg) : scanShorthands(arg);
      if (message !== undefined) tokens.push({ kind: 'error', message, arg });
    }
  }
  return tokens;
}

/** Returns Go's error for a value that does not have the flag's type. Other types accept any text. */
export function flagValueError(type: string, text: string): string | undefined {
  switch (type) {
    case 'bool':
      return parseBool(text) === undefined ? strconvError('ParseBool', text) : undefined;
    case 'int':
      if (!/^[+-]?\d+$/.test(text)) return strconvError('ParseInt', text);
      return BigInt.asIntN(64, BigInt(text)) === BigInt(text)
        ? undefined
        : strconvError('ParseInt', text, 'value out of range');
    case 'float':
      return text.trim() === '' || Number.isNaN(Number(text))
        ? strconvError('ParseFloat', text)
        : undefined;
    case 'duration':
      return parseGoDuration(text) === undefined ? goDurationProblem(text) : undefined;
    case 'ip':
      return /^(\d{1,3}(\.\d{1,3}){3}|[\da-f:]*:[\da-f:]*)$/i.test(text)
        ? undefined
        : `failed to parse IP: ${JSON.stringify(text)}`;
    default:
      return undefined;
  }
}

/** Formats the error for an invalid value. @param flag `--name` or `-n, --name`. */
export const invalidFlagValue = (flag: string, text: string, error: string): string =>
  `invalid argument ${JSON.stringify(text)} for "${flag}" flag: ${error}`;
