/** Parses the flags of a subcommand. */
import { parseBool } from '../../lib/go/strconv.ts';
import { flagValueError, invalidFlagValue, scanFlags } from '../../lib/flags/pflag.ts';
import type { DockerCommand, Flags } from './command.ts';
import { type Flavor, NotSimulatedError } from './engine/errors.ts';

export interface FlagDefinition {
  readonly name: string;
  readonly letter: string | undefined;
  /** Undefined for a boolean flag. */
  readonly type: string | undefined;
  readonly help: string;
}

/** A command line that the program does not understand. */
export class FlagError extends Error {}

function parseKey(key: string, help = ''): FlagDefinition {
  const [, letter, name = '', type] = /^(?:(\w),)?([^=]+)(?:=(.*))?$/.exec(key) ?? [];
  return { name, letter, type, help };
}

/** Returns the flags that a command simulates, sorted by name. */
export function flagsOf(command: DockerCommand, flavor: Flavor): FlagDefinition[] {
  const own = flavor === 'docker' ? command.dockerFlags : command.podmanFlags;
  return Object.entries({ ...command.flags, ...own })
    .map(([key, help]) => parseKey(key, help))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the real command's other flags. */
export const refusedFlagsOf = ({ notSimulated = '' }: DockerCommand): FlagDefinition[] =>
  (notSimulated.match(/\S+/g) ?? []).map((key) => parseKey(key));

export interface ParsedArguments {
  readonly flags: Flags;
  readonly args: readonly string[];
  readonly wantsHelp: boolean;
}

/** @param path the command as it was typed, for messages. */
export function parseArguments(
  command: DockerCommand,
  flavor: Flavor,
  path: string,
  words: readonly string[],
): ParsedArguments {
  const known = flagsOf(command, flavor);
  const all = [...known, ...refusedFlagsOf(command), parseKey('h,help')];
  // `--net` is an old name of `--network`.
  const find = (name: string) =>
    all.find((one) => one.name === name.replace(/^net(?=$|-alias$)/, 'network'));
  const flagSet = {
    lookup: (name: string) => find(name) && { bare: find(name)?.type ? undefined : 'true' },
    nameOfShorthand: (letter: string) => all.find((one) => one.letter === letter)?.name,
  };
  let end = words.length;
  if (command.endsFlagsAtArgument === true) {
    const hasArgument = (count: number) =>
      scanFlags(words.slice(0, count), flagSet).some(({ kind }) => kind === 'argument');
    for (end = 0; end < words.length && !hasArgument(end);) end++;
  }
  const values = new Map<string, string[]>();
  const args: string[] = [];
  for (const token of scanFlags(words.slice(0, end), flagSet)) {
    if (token.kind === 'error') throw new FlagError(token.message);
    if (token.kind === 'argument') args.push(token.text);
    const flag = token.kind === 'flag' ? find(token.name) : undefined;
    if (token.kind !== 'flag' || flag === undefined) continue;
    const { name, letter, type } = flag;
    if (name !== 'help' && !known.includes(flag))
      throw new NotSimulatedError(`the option --${name} of ${path}`);
    const error = flagValueError(type ?? 'bool', token.text);
    const shown = `${letter === undefined ? '' : `-${letter}, `}--${name}`;
    if (error !== undefined) throw new FlagError(invalidFlagValue(shown, token.text, error));
    values.set(name, [...(values.get(name) ?? []), token.text]);
  }
  const value = (name: string) => values.get(name)?.at(-1);
  const flags: Flags = {
    has: (name) =>
      values.has(name) && (!!find(name)?.type || parseBool(value(name) ?? '') === true),
    value,
    values: (name) => values.get(name) ?? [],
  };
  return { flags, args: [...args, ...words.slice(end)], wantsHelp: flags.has('help') };
}
