/** One command of a line, with everything that the rules can read about it. */
import { nearMiss } from '../../lib/near-miss.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { Arguments } from './arguments.ts';
import { replaceSpan, type Word } from './command-line.ts';
import type { CommandNoun, CommandProblem } from './explanation.ts';
import type { LastCommand } from './last-command.ts';
import type { PathFacts, ShellAddress, ShellFacts } from './shell-reader.ts';

export interface Invocation extends Arguments {
  readonly world: ObservedWorld;
  readonly last: LastCommand;
  /** The whole line, with the corrections so far. */
  readonly line: string;
  readonly program: string;
  readonly programWord: Word;
  /** The words after the program. */
  readonly words: readonly Word[];
  /** The words before the program, such as `sudo`. */
  readonly prefixes: readonly Word[];
  readonly address: ShellAddress;
  readonly shell: ShellFacts;
  /** The `ssh` or `kubectl exec` that runs this command. */
  readonly outer: Invocation | undefined;
  /** Whether a typo stopped the command, so that its output cannot show further problems. */
  readonly isCorrected: boolean;
}

export interface CommandFinding {
  readonly problem: CommandProblem;
  readonly corrected?: string | undefined;
  readonly next?: string | undefined;
  /** Whether it gives away something that a task may ask the learner to find. */
  readonly revealsState?: boolean;
  /** Whether the corrected line is not checked again, because the command has run in part. */
  readonly isFinal?: boolean;
}

export type CommandRule = (
  invocation: Invocation,
) => CommandFinding | undefined | Promise<CommandFinding | undefined>;

/** Whether the output confirms a problem that a rule sees in the line, or had no chance to. */
export function isConfirmed(
  { last, isCorrected }: Invocation,
  sign: RegExp | string = '',
): boolean {
  if (isCorrected) return true;
  return (
    last.hasFailed &&
    (typeof sign === 'string' ? last.output.includes(sign) : sign.test(last.output))
  );
}

/** Returns the groups of an error message, if the command printed it and is still as it was typed. */
export const errorOf = (
  { last, isCorrected }: Invocation,
  pattern: RegExp,
): readonly (string | undefined)[] | undefined =>
  last.hasFailed && !isCorrected ? pattern.exec(last.output)?.slice(1) : undefined;

/** Whether a wrong guess in this command would destroy something. */
export const isDestructive = ({ program, verb }: Invocation): boolean =>
  /\b(delete|drain|replace|uninstall|rm[ip]?|rmdir|remove|mv|kill|stop|reset)\b/.test(
    `${program} ${verb}`,
  );

export const commandName = ({ program, verb }: Invocation): string => `${program} ${verb}`.trim();

/** Returns the line with flags or arguments added to this command, before any `--`. */
export function withWords({ line, dash, words, programWord }: Invocation, text: string): string {
  const { to } = words.findLast(({ from }) => from < (dash?.from ?? Infinity)) ?? programWord;
  return replaceSpan(line, { from: to, to }, ` ${text}`);
}

export const spellingProblem = (noun: CommandNoun, typed: string, meant: string): CommandProblem =>
  typed.toLowerCase() === meant.toLowerCase()
    ? { is: 'wrongCase', typed, meant }
    : { is: 'misspelt', noun, typed, meant };

export const respell = (
  { line }: Invocation,
  noun: CommandNoun,
  word: Word,
  meant: string,
): CommandFinding => ({
  problem: spellingProblem(noun, word.text, meant),
  corrected: replaceSpan(line, word, meant),
});

/** The most names that a note lists. */
const maxListed = 6;

export const unknownWord = (
  noun: CommandNoun,
  typed: string,
  names: readonly string[],
): CommandProblem => ({
  is: 'unknownWord',
  noun,
  typed,
  known: names.length <= maxListed ? names : [],
});

/** Checks that a word is one of some names. @param next a command that lists them. */
export function checkWord(
  invocation: Invocation,
  noun: CommandNoun,
  word: Word | undefined,
  names: readonly string[],
  next?: string,
): CommandFinding | undefined {
  if (!word?.isLiteral || names.includes(word.text)) return undefined;
  const meant = nearMiss(word.text, names, isDestructive(invocation));
  return meant === undefined
    ? { problem: unknownWord(noun, word.text, names), next }
    : respell(invocation, noun, word, meant);
}

export const readPath = async (
  { world, address }: Invocation,
  path: string,
): Promise<PathFacts | undefined> =>
  (await world.queryMachine(address.machine, { type: 'path', address, path }))?.path;
