/** Parses a command line into typed values, for kubectl and kubeadm. `pflag.ts` has the syntax. */
import { CommandError } from '../command-error.ts';
import type { Flag, PositionalArgs } from './flag-types.ts';
import { parseBool } from '../go/strconv.ts';
import { type FlagSet, flagValueError, invalidFlagValue, scanFlags } from './pflag.ts';

export type FlagTable = Readonly<Record<string, Flag>>;

/** A parsed command line. */
export interface Parsed extends PositionalArgs {
  readonly flags: Readonly<Record<string, unknown>> & { readonly changed: ReadonlySet<string> };
  readonly wantsHelp: boolean;
}

/**
 * Parses arguments against a table of flags.
 * @param path the command's name for error messages, such as `kubectl get`.
 */
export function parseFlags(words: readonly string[], table: FlagTable, path: string): Parsed {
  const usageError = (message: string) =>
    new CommandError(`error: ${message}\nSee '${path} --help' for usage.`);
  const values = defaultsOf(table);
  const changed = new Set<string>();
  const args: string[] = [];
  let wantsHelp = false;
  let dash = -1;
  for (const token of scanFlags(words, flagSetOf(table))) {
    if (token.kind === 'error') throw usageError(token.message);
    if (token.kind === 'argument') args.push(token.text);
    else if (token.kind === 'terminator') dash = args.length;
    else if (token.name === 'help') wantsHelp = true;
    else {
      const { name, text } = token;
      const flag = table[name] as Flag;
      const error = valueError(name, flag, text);
      if (error !== undefined) throw usageError(error);
      values[name] = parseValue(flag, text, changed.has(name) ? values[name] : []);
      changed.add(name);
    }
  }
  return { flags: { ...values, changed }, args, dash, wantsHelp };
}

export const defaultsOf = (table: FlagTable): Record<string, unknown> =>
  Object.fromEntries(Object.entries(table).map(([name, flag]) => [name, flag.default]));

/** Returns the name of the flag with this one-letter form. */
export const byLetter = (table: FlagTable, letter: string): string | undefined =>
  Object.keys(table).find((name) => table[name]?.short === letter);

/** Whether a flag takes the next argument as its value. */
export const takesValue = ({ type, bare }: Flag): boolean =>
  type !== 'boolean' && bare === undefined;

const flagSetOf = (table: FlagTable): FlagSet => ({
  lookup(name) {
    const flag = Object.hasOwn(table, name) ? table[name] : undefined;
    return name === 'help' || flag?.type === 'boolean' ? { bare: 'true' } : flag;
  },
  nameOfShorthand: (letter) => byLetter(table, letter) ?? (letter === 'h' ? 'help' : undefined),
});

function valueError(name: string, { type, short }: Flag, text: string): string | undefined {
  const error = flagValueError(type === 'boolean' ? 'bool' : type, text);
  if (error === undefined) return undefined;
  const shown = short === undefined ? `--${name}` : `-${short}, --${name}`;
  // This flag is defined with Go's own flag package, which has a shorter error.
  return invalidFlagValue(shown, text, name === 'log-flush-frequency' ? 'parse error' : error);
}

/** Parses a valid value. A repeated list or array flag appends to its `earlier` value. */
function parseValue({ type }: Flag, text: string, earlier: unknown): unknown {
  if (type === 'boolean') return parseBool(text);
  if (type === 'int') return Number(text);
  if (type !== 'list' && type !== 'array') return text;
  return [...(earlier as readonly string[]), ...(type === 'list' ? splitList(text) : [text])];
}

/** Splits comma-separated values. A comma inside double quotes does not split. */
function splitList(text: string): readonly string[] {
  if (text === '') return [];
  if (!text.includes('"')) return text.split(',');
  const items: string[] = [];
  const item = /(?:"((?:[^"]|"")*)"|([^,]*))(?:,|$)/gy;
  for (let match = item.exec(text); match !== null; match = item.exec(text)) {
    items.push(match[1]?.replaceAll('""', '"') ?? match[2] ?? '');
    if (item.lastIndex >= text.length) break;
  }
  return items;
}
