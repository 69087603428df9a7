/**
 * The command-line syntax and error messages of pflag, which all simulated Kubernetes programs and
 * etcdctl share: `--name=value`, `--name value`, combined one-letter flags, `--`, and positional
 * arguments between flags.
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
  const unread = [...args].reverse();
  let isTerminated = false;
  for (let arg = unread.pop(); arg !== undefined; arg = unread.pop()) {
    if (isTerminated || arg === '-' || !arg.startsWith('-'))
      tokens.push({ kind: 'argument', text: arg });
    else if (arg === '--') {
      isTerminated = true;
      tokens.push({ kind: 'terminator' });
    } else
      for (const { name, text: own, message } of flagsIn(arg, flags)) {
        const text = name === undefined ? undefined : (own ?? unread.pop());
        tokens.push(
          name === undefined || text === undefined
            ? { kind: 'error', message, arg }
            : { kind: 'flag', name, text },
        );
      }
  }
  return tokens;
}

/** A flag, as far as its own word describes it. */
interface WrittenFlag {
  /** Absent if the program has no such flag. */
  readonly name?: string;
  /** Undefined if the next argument is the value. */
  readonly text?: string | undefined;
  /** The error to report if the flag has no name, or gets no value. */
  readonly message: string;
}

/** Returns the flags in a word that starts with a dash. */
function flagsIn(word: string, flags: FlagSet): WrittenFlag[] {
  if (word.startsWith('--')) {
    const [, typed, text] = /^--([^-_=][^=]*)(?:=(.*))?/s.exec(word) ?? [];
    if (typed === undefined) return [{ message: `bad flag syntax: ${word}` }];
    const name = typed.replaceAll('_', '-');
    const flag = flags.lookup(name);
    return flag === undefined
      ? [{ message: `unknown flag: --${typed}` }]
      : [{ name, text: text ?? flag.bare, message: `flag needs an argument: --${typed}` }];
  }
  const found: WrittenFlag[] = [];
  for (let i = 1; i < word.length; i++) {
    const name = flags.nameOfShorthand(word.charAt(i));
    const place = `'${word[i]}' in ${word}`;
    if (name === undefined) return [...found, { message: `unknown shorthand flag: ${place}` }];
    const rest = word.slice(i + 1);
    const assigned = /^=(.+)/s.exec(rest)?.[1];
    const bare = assigned === undefined ? flags.lookup(name)?.bare : undefined;
    const text = assigned ?? bare ?? (rest || undefined);
    found.push({ name, text, message: `flag needs an argument: ${place}` });
    // Ignoring the letters after `h` makes `-help` work.
    if (bare === undefined || name === 'help') break;
  }
  return found;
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
