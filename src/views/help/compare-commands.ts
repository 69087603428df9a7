/** Compares two command lines by meaning, and names the parts in which they differ. */
import { expandArgument } from '../../lesson/goals/command-meaning.ts';
import { readArguments } from '../command-help/arguments.ts';
import { splitCommands, withoutPrefixes, type Word } from '../command-help/command-line.ts';
import { tableOf } from '../command-help/tool-tables.ts';
import type { CommandDifference } from './message.ts';

/** An argument, a flag with its value, or a redirection. */
interface Part {
  /** The flag's long name, `>` for a redirection, and empty for an argument. */
  readonly name: string;
  readonly value: string;
  /** As it was written. */
  readonly text: string;
}

interface ParsedLine {
  /** The programs and their subcommands. */
  readonly head: string;
  readonly parts: readonly Part[];
}

/** The flags that change where a command acts, or whether it does. */
const redirectingFlags = /^(namespace|context|as|dry-run)$/;

/** Returns `same`, the difference of two lines that nearly match, or undefined for unrelated ones. */
export function compareCommands(
  typed: string,
  wanted: string,
): CommandDifference | 'same' | undefined {
  const [, , quoted] = /(["'])([^"']*(?:[>|;&]|\* )[^"']*)\1/.exec(wanted) ?? [];
  if (
    quoted &&
    typed === wanted.replace(`"${quoted}"`, () => quoted).replace(`'${quoted}'`, () => quoted)
  )
    return { missing: [quoted], extra: [], form: 'unquoted' };
  const [own, other] = [parseLine(typed), parseLine(wanted)];
  if (own.head !== other.head) return undefined;
  const swapped = swappedValues(own.parts, other.parts);
  if (swapped) return { missing: [], extra: swapped, form: 'swapped' };
  const missing = without(other.parts, own.parts);
  const extra = without(own.parts, other.parts);
  if (missing.length === 0 && extra.every(({ name }) => name && !redirectingFlags.test(name)))
    return 'same';
  // Files can be applied one at a time.
  const isOneOfTheFiles =
    extra.length === 0 &&
    own.parts.some(({ name }) => name === 'filename') &&
    missing.every(({ name }) => name === 'filename');
  if (isOneOfTheFiles) return undefined;
  const changes = Math.max(missing.length, extra.length);
  if (changes > (other.parts.length - missing.length >= 3 ? 2 : 1)) return undefined;
  return { missing: textsOf(missing), extra: textsOf(extra) };
}

/** Verbs that often do the same work, or are steps towards each other. */
const exchangeable =
  /^(apply|create|replace|delete|edit|patch|get|describe|cat|status|start|restart|enable)$/;

/** Returns the difference of two lines with the same arguments, whose subcommands differ in one word. */
export function otherVerb(typed: string, wanted: string): CommandDifference | undefined {
  const [own = [], other = []] = [typed, wanted].map((line) =>
    parseLine(line).head.trim().split(' '),
  );
  const at = own.findIndex((word, i) => word !== other[i]);
  const [extra = '', missing = ''] = [own[at], other[at]];
  if (at < 1 || !extra || !missing || exchangeable.test(extra)) return undefined;
  const isSame = compareCommands(typed.replace(` ${extra}`, ` ${missing}`), wanted) === 'same';
  return isSame ? { missing: [missing], extra: [extra], form: 'verb' } : undefined;
}

/** Returns the program and subcommands that were left out, if a line is only the end of another. */
export function missingStart(typed: string, wanted: string): CommandDifference | undefined {
  const start = wanted.endsWith(` ${typed}`) ? wanted.slice(0, -typed.length - 1) : '';
  return /^\w+( \w+)*$/.test(start) ? { missing: [start], extra: [], form: 'verb' } : undefined;
}

const textsOf = (parts: readonly Part[]): string[] => [...new Set(parts.map(({ text }) => text))];

function without(parts: readonly Part[], others: readonly Part[]): Part[] {
  const left = [...others];
  return parts.filter(({ name, value }) => {
    const at = left.findIndex((each) => each.name === name && each.value === value);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** Returns the two values that are in each other's place, if that is the only difference. */
function swappedValues(own: readonly Part[], other: readonly Part[]): string[] | undefined {
  if (own.length !== other.length || own.some(({ name }, i) => name !== other[i]?.name))
    return undefined;
  const places = [...own.keys()].filter((i) => own[i]?.value !== other[i]?.value);
  const [a, b] = places.map((i) => own[i]);
  const [c, d] = places.map((i) => other[i]);
  if (places.length !== 2 || !a || !b || a.value !== d?.value || b.value !== c?.value)
    return undefined;
  // The order of a repeated flag, or of labels and variables, does not matter.
  if (a.name === b.name && (a.name !== '' || [a, b].every(({ value }) => value.includes('='))))
    return undefined;
  return [a, b].map(({ name, value, text }) => (name ? value : text));
}

function parseLine(line: string): ParsedLine {
  const commands = splitCommands(line).map((words) => parseCommand(line, words));
  const target = /(?<![\d&>])(>>?) *([\w./~-]+) *$/.exec(line);
  const redirection = target
    ? [{ name: '>', value: `${target[1]}${target[2]}`, text: target[0] }]
    : [];
  return {
    head: commands.map(({ head }) => head).join('|'),
    parts: [...commands.flatMap(({ parts }) => parts), ...redirection],
  };
}

function parseCommand(line: string, all: readonly Word[]): ParsedLine {
  const [first, ...words] = withoutPrefixes(all);
  const program = first?.text === 'k' ? 'kubectl' : (first?.text ?? line);
  const { verb, args, flags, rest } = readArguments(line, tableOf(program), words);
  const inner = rest.flatMap(({ text }) => text.split(/\s+/)).filter((text) => text !== 'sudo');
  // Any commit message will do.
  const argumentParts = (
    program === 'git' && args[0]?.text === 'commit' ? args.slice(0, 1) : args
  ).flatMap(({ text }) => {
    const pieces = program === 'kubectl' && /^\w+\/[\w.-]+$/.test(text) ? text.split('/') : [text];
    return pieces.map((piece) => ({
      name: '',
      value: program === 'kubectl' ? expandArgument(piece, 0).join() : plainValue(piece),
      text: piece,
    }));
  });
  const flagParts = flags
    .map(({ name, word, value }) => ({
      name,
      value: plainValue(value?.text ?? 'true'),
      text: line.slice(word.from, Math.max(word.to, value?.to ?? 0)),
    }))
    .filter(({ name, value }) => name !== 'namespace' || value !== 'default')
    .sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  return {
    head: `${program} ${verb} ${inner[0] ?? ''}`,
    parts: [
      ...argumentParts,
      ...inner.slice(1).map((text) => ({ name: '', value: plainValue(text), text })),
      ...flagParts,
    ],
  };
}

/** Removes what a path, an address or an image means by default. */
const plainValue = (text: string): string =>
  text.replaceAll(/^([.~]\/|http:\/\/)(?=.)|(?<=.)(\/|:latest)$/g, '');
