/** Resource arguments followed by `KEY=VALUE` and `KEY-` pairs (cmdutil.GetResourcesAndPairs). */
import { cmdError } from './errors.ts';
import { CommandError } from '../../lib/command-error.ts';

export interface ResourcesAndPairs {
  readonly resources: readonly string[];
  readonly pairs: readonly string[];
}

/** @param what the kind of pair, for error messages: `label`. */
export function splitPairs(args: readonly string[], what: string): ResourcesAndPairs {
  const isPair = (word: string) =>
    (word.includes('=') && !word.startsWith('=')) || (word.endsWith('-') && word !== '-');
  const first = args.findIndex(isPair);
  if (first < 0) return { resources: args, pairs: [] };
  const pairs = args.slice(first);
  const stray = pairs.find((word) => !isPair(word));
  if (stray !== undefined) {
    throw cmdError(`all resources must be specified before ${what} changes: ${stray}`);
  }
  return { resources: args.slice(0, first), pairs };
}

/** Creates an error followed by a pointer to the command's help (cmdutil.UsageErrorf). */
export const usageError = (message: string, path: string): CommandError =>
  new CommandError(`error: ${message}\nSee 'kubectl ${path} -h' for help and examples`);

/** Returns the only argument, NAME. Throws if there is not exactly one. */
export function nameFromArgs(args: readonly string[], path: string): string {
  const [name] = args;
  if (args.length === 1 && name !== undefined) return name;
  throw usageError(`exactly one NAME is required, got ${args.length}`, path);
}

/** Throws if a required flag is missing (cobra's MarkFlagRequired). */
export function requireFlags(
  flags: { readonly changed: ReadonlySet<string> },
  ...names: readonly string[]
): void {
  const missing = names.filter((name) => !flags.changed.has(name));
  if (missing.length === 0) return;
  throw cmdError(`required flag(s) ${missing.map((name) => `"${name}"`).join(', ')} not set`);
}
