/** Parses a program's command line against the declaration of its flags. */
import type { Process } from '../host/index.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import {
  type GivenSetting,
  type SettingsDeclaration,
  describeNotSimulated,
  settingType,
} from '../lib/settings.ts';

export interface OptionSyntax {
  readonly flags: SettingsDeclaration;
  /**
   * The one-letter forms, such as `h=host`. With `p?password`, the value is optional and attached.
   * Without this field, one dash starts a long name too, as in Go.
   */
  readonly letters?: string;
  readonly stopsAtOperand?: boolean;
}

export interface ParsedOptions {
  /** The options in their order, by long name. An option without a value has `true`. */
  readonly given: readonly GivenSetting[];
  readonly operands: readonly string[];
  /** The first option that the real program does not have, or that lacks its value. */
  readonly invalid: string | undefined;
  /** The first valid option that is not simulated, as the user wrote it. */
  readonly notSimulated: string | undefined;
  /** Returns the last value of an option. */
  value(name: string): string | undefined;
  has(name: string): boolean;
}

/** Returns `letters` for a program whose options have no long names. */
export const ownLetters = (letters: string): string =>
  [...letters].map((letter) => `${letter}=${letter}`).join(' ');

export function parseOptions(words: readonly string[], syntax: OptionSyntax): ParsedOptions {
  const { flags, letters, stopsAtOperand = false } = syntax;
  const rest = [...words];
  const given: GivenSetting[] = [];
  const operands: string[] = [];
  let invalid: string | undefined;
  let notSimulated: string | undefined;
  const add = (written: string, name: string, attached: string | undefined) => {
    const type = name === '' ? undefined : settingType(flags, name);
    const value = attached ?? (type === 'bool' ? 'true' : rest.shift());
    if (type === undefined || value === undefined) return void (invalid ??= written);
    given.push([name, value]);
    if (describeNotSimulated(flags, [[name, value]]).length > 0) notSimulated ??= written;
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') operands.push(...rest.splice(0));
    else if (!/^-./.test(word)) operands.push(word, ...(stopsAtOperand ? rest.splice(0) : []));
    else if (word.startsWith('--') || letters === undefined) {
      const [name = '', value] = word.replace(/^--?/, '').split(/=(.*)/s);
      add(word, name, value);
    } else {
      const form = letters.split(/\s+/).find((one) => one[0] === word[1]) ?? '';
      const [name, tail] = [form.slice(2), word.slice(2)];
      const isBundle = tail !== '' && form[1] === '=' && settingType(flags, name) === 'bool';
      add(word.slice(0, 2), name, isBundle || tail === '' ? undefined : tail);
      if (isBundle) rest.unshift(`-${tail}`);
    }
  }
  const value = (name: string) => given.findLast(([other]) => other === name)?.[1];
  return {
    given,
    operands,
    invalid,
    notSimulated,
    value,
    has: (name) => value(name) !== undefined,
  };
}

/** Prints the error of a short-lived command for an option that is not simulated. Returns 1. */
export function refuseOption(process: Process, option: string): number {
  process.printError(`${process.program.name}: ${option} is not simulated in Kubarium\n`);
  return 1;
}

/** Reads the flags of a server written in Go. For an unknown flag, exits and returns undefined. */
export function readGoFlags(
  process: Process,
  flags: SettingsDeclaration,
): ParsedOptions | undefined {
  const options = parseOptions(process.args.slice(1), { flags });
  if (options.invalid === undefined) {
    reportNotSimulated(process, flags, options.given);
    return options;
  }
  const name = options.invalid.replace(/^--?|=.*/gs, '');
  const isKnown = settingType(flags, name) !== undefined;
  process.printError(
    `flag ${isKnown ? 'needs an argument' : 'provided but not defined'}: -${name}\n` +
      `Usage of ${process.args[0]}:\n`,
  );
  process.end(2);
  return undefined;
}
