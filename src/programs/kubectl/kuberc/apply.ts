/** Rewrites a command line with a kuberc file's aliases and defaults. Follows kubectl pkg/kuberc. */
import type { Process } from '../../../host/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { type FlagTable, parseFlags } from '../../../lib/flags/flags.ts';
import { bareMessage, cmdError } from '../errors.ts';
import { findCommand } from '../find-command.ts';
import { globalFlags } from '../help/flags.ts';
import { acceptedFlags, differencesOf } from '../release.ts';
import {
  type Alias,
  type CommandDefaults,
  type Preference,
  decodeKuberc,
  readKuberc,
} from './file.ts';

/** Returns kubectl's arguments with an alias expanded, or with the command's default flags. */
export function applyKuberc(process: Process, words: readonly string[]): readonly string[] {
  if (words.length === 0 || !differencesOf(process)('kubercFile')) return words;
  try {
    const preference = loadPreference(process, words);
    if (preference === undefined) return words;
    validate(preference);
    const { aliases = [], defaults = [] } = preference;
    const line = lookUp(process, words);
    if (line !== undefined) return applyDefaults(process, line, defaults) ?? words;
    const at = words.findIndex((word) => !word.startsWith('-'));
    const alias = aliases.find(({ name }) => name === words[at]);
    return alias === undefined ? words : expandAlias(process, alias, words.toSpliced(at, 1));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw new CommandError(`error occurred while applying preferences ${bareMessage(error)}`);
  }
}

/** Returns the value of `--kuberc`, which is needed before the flags can be parsed. */
function explicitPath(words: readonly string[]): string {
  const at = words.findIndex((word) => word === '--' || /^--kuberc(=|$)/.test(word));
  const word = words[at] ?? '--';
  if (word === '--') return '';
  const path = word === '--kuberc' ? words[at + 1] : word.slice('--kuberc='.length);
  if (!path) throw cmdError('kuberc file is not found');
  return path;
}

/** Reads the preferences. A problem with the default file is only a warning. */
function loadPreference(process: Process, words: readonly string[]): Preference | undefined {
  const file = readKuberc(process, explicitPath(words));
  if (file?.text === undefined) {
    if (!file?.isExplicit) return undefined;
    throw cmdError(`kuberc error kuberc: open ${file.path}: no such file or directory`);
  }
  const { preference, error } = decodeKuberc(process, file);
  if (error === undefined) return preference;
  if (preference === undefined && file.isExplicit) throw cmdError(`kuberc error kuberc: ${error}`);
  const outcome =
    preference === undefined ? 'no preferences loaded from' : 'ignoring strict decoding error in';
  process.printError(`kuberc: ${outcome} ${file.path}: ${error}\n`);
  return preference;
}

function validate({ aliases = [], defaults = [] }: Preference): void {
  const names = new Set<string>();
  for (const { name } of aliases) {
    if (!/^[a-z]+$/i.test(name))
      throw cmdError('invalid alias name, can only include alphabetical characters');
    if (names.has(name)) throw cmdError(`duplicate alias name ${name}`);
    names.add(name);
  }
  for (const { name } of [...aliases, ...defaults].flatMap(({ options = [] }) => options)) {
    if (name.startsWith('-'))
      throw cmdError(`flag name ${name} should be in long form without dashes`);
  }
}

interface CommandLine {
  /** `kubectl rollout status`. */
  readonly path: string;
  readonly table: FlagTable;
  readonly rest: readonly string[];
}

/** Finds a built-in command, or returns undefined. */
function lookUp(process: Process, words: readonly string[]): CommandLine | undefined {
  const has = differencesOf(process);
  const found = attempt(() => findCommand(words, has));
  if (found instanceof CommandError || found.command === undefined) return undefined;
  return { ...found, table: acceptedFlags({ ...globalFlags, ...found.command.help.flags }, has) };
}

function attempt<T>(action: () => T): T | CommandError {
  try {
    return action();
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

const wordsOf = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Returns the line with its default flags, or undefined if it gets none. */
function applyDefaults(
  process: Process,
  line: CommandLine,
  defaults: readonly CommandDefaults[],
): readonly string[] | undefined {
  const flags = defaults.flatMap((entry) => {
    const path = lookUp(process, wordsOf(entry.command))?.path;
    if (path === undefined)
      process.printError(
        `Warning: command ${JSON.stringify(entry.command)} not found to set kuberc override\n`,
      );
    return path === line.path ? missingFlags(line, entry) : [];
  });
  return flags.length === 0 ? undefined : [...wordsOf(line.path).slice(1), ...flags, ...line.rest];
}

function expandAlias(process: Process, alias: Alias, rest: readonly string[]): readonly string[] {
  const { name, command, prependArgs = [], appendArgs = [] } = alias;
  const line = lookUp(process, wordsOf(command));
  if (line === undefined)
    throw cmdError(
      `command ${JSON.stringify(command)} not found to set alias "${name}": [${command}]`,
    );
  const flags = missingFlags({ ...line, rest }, alias);
  return [...wordsOf(line.path).slice(1), ...flags, ...prependArgs, ...rest, ...appendArgs];
}

/** Returns an entry's options as flags, apart from those that the line sets itself. */
function missingFlags(
  { path, table, rest }: CommandLine,
  entry: CommandDefaults | Alias,
): readonly string[] {
  const typed = attempt(() => parseFlags(rest, table, path));
  const isAlias = 'name' in entry;
  // The real kubectl prints its own name in place of the alias.
  const owner = isAlias ? 'alias kubectl' : `command ${entry.command}`;
  return (entry.options ?? []).flatMap(({ name, default: value }) => {
    if (!Object.hasOwn(table, name))
      throw cmdError(
        isAlias ? `invalid alias flag ${name} in ${owner}` : `invalid flag ${name} for ${owner}`,
      );
    if (!(typed instanceof CommandError) && typed.flags.changed.has(name)) return [];
    const flag = `--${name}=${value}`;
    const parsed = attempt(() => parseFlags([flag], table, path));
    if (!(parsed instanceof CommandError)) return [flag];
    const [cause = ''] = bareMessage(parsed).split('\n');
    throw cmdError(
      `could not apply ${isAlias ? '' : 'override '}value ${value} to flag ${name} in ${owner} err: ${cause}`,
    );
  });
}
