/** `--filter` and `--label`, and the question before a prune. */
import type { Coroutine } from '../../kernel/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { invalidFlagValue } from '../../lib/flags/pflag.ts';
import { readLine } from '../../shell/streams/read-line.ts';
import type { CommandContext } from './command.ts';
import { EngineError, NotSimulatedError } from './engine/errors.ts';
import { FlagError } from './flags.ts';

/** Splits `KEY=VALUE` at the first equals sign. Without one, the value is undefined. */
export function splitPair(text: string): [key: string, value: string | undefined] {
  const at = text.indexOf('=');
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

export const labelsOf = ({ flags }: CommandContext): Record<string, string> =>
  Object.fromEntries(
    flags
      .values('label')
      .map(splitPair)
      .map(([key, value = '']) => [key, value]),
  );

/** Formats labels as the field `Labels` of a list. */
export const labelsText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map((pair) => pair.join('='))
    .join(',');

/** Whether a regular expression matches a part of a name. An invalid one matches nothing. */
export function matchesName(pattern: string, name: string): boolean {
  try {
    return linearRegExp(pattern).test(name);
  } catch (error) {
    if (error instanceof SyntaxError) return false;
    throw error;
  }
}

/**
 * Returns the test that the `--filter` flags make. An item must pass one value of each key, and
 * have all the labels.
 * @param others the real command's other filters.
 */
export function filterOf<T extends { readonly labels: Readonly<Record<string, string>> }>(
  { flags, path }: CommandContext,
  tests: Readonly<Record<string, (item: T, value: string) => boolean>>,
  others: string,
): (item: T) => boolean {
  const given = flags.values('filter').map((text) => {
    const [key, value] = splitPair(text);
    if (value === undefined) {
      const problem = 'bad format of filter (expected name=value)';
      throw new FlagError(invalidFlagValue('-f, --filter', text, problem));
    }
    if (key === 'label' || Object.hasOwn(tests, key)) return { key, value };
    if (others.split(' ').includes(key))
      throw new NotSimulatedError(`the filter ${key} of ${path}`);
    throw new EngineError(`invalid filter '${key}'`, `${key} is an invalid filter`);
  });
  return (item) =>
    given.every(({ key, value }) => {
      if (key !== 'label')
        return given.some((one) => one.key === key && tests[key]?.(item, one.value) === true);
      const [name, wanted] = splitPair(value);
      return (
        Object.hasOwn(item.labels, name) && (wanted ?? item.labels[name]) === item.labels[name]
      );
    });
}

/** Prints a warning and asks whether to continue, unless `--force` is given. */
export function* confirm({ process, flags }: CommandContext, warning: string): Coroutine<boolean> {
  if (flags.has('force')) return true;
  process.print(`WARNING! ${warning}\nAre you sure you want to continue? [y/N] `);
  return (yield* readLine(process.stdin))?.trim().toLowerCase() === 'y';
}

export const pruneFlags = {
  'f,force': 'Do not ask first',
  'filter=filter': 'Delete only what matches, such as label=KEY=value',
};

/** Formats what a prune has deleted. */
export const deletedText = (
  { flavor }: CommandContext,
  kind: string,
  names: readonly string[],
): string => {
  const lines = names.map((name) => `${name}\n`).join('');
  return flavor === 'podman' || lines === '' ? lines : `Deleted ${kind}:\n${lines}\n`;
};
