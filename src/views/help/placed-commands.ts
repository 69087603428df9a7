/** Splits command lines into commands, each with the place where it acts. */
import { flagOf, readArguments } from '../command-help/arguments.ts';
import { removeWord, splitCommands, withoutPrefixes } from '../command-help/command-line.ts';
import { tableOf } from '../command-help/tool-tables.ts';
import type { CommandPlace } from './message.ts';

export interface PlacedCommand {
  readonly place: CommandPlace;
  /** The command without `ssh HOST`, `kubectl exec POD --` or `--context`. */
  readonly text: string;
}

export const laptop: CommandPlace = { is: 'laptop', name: '' };

const simpleCommand = /(?:[^;&#'"\n]|(?<=>)&|'[^']*'|"[^"]*")+/g;

export const commandsOf = (line: string): string[] =>
  (line.match(simpleCommand) ?? []).map((each) => each.trim());

const withSubstitutions = (text: string): string[] => [
  ...(text.match(/(?<=\$\()ssh [^()]+(?=\))/g) ?? []),
  text,
];

/** Follows lines that are typed one after another, into the shells that `ssh` opens and out again. */
export function placeCommands(lines: readonly string[], start: CommandPlace): PlacedCommand[] {
  const shells: CommandPlace[] = [];
  return lines
    .flatMap(commandsOf)
    .flatMap(withSubstitutions)
    .flatMap((text) => {
      const inner = unwrap(text);
      if (/^(exit|logout)$/.test(text)) shells.pop();
      else if (inner === undefined) return { place: shells.at(-1) ?? start, text };
      else if (/^((\/bin\/)?(ba)?sh)?$/.test(inner.text)) shells.push(inner.place);
      else return placeCommands([inner.text], inner.place);
      return [];
    });
}

/** Returns undefined for a command that names no place. */
function unwrap(line: string): PlacedCommand | undefined {
  const [first, ...words] = withoutPrefixes(splitCommands(line)[0] ?? []);
  const program = first?.text === 'k' ? 'kubectl' : first?.text;
  if (program !== 'ssh' && program !== 'kubectl') return undefined;
  const parsed = readArguments(line, tableOf(program), words);
  const name = parsed.args[0]?.text.split('@').at(-1);
  const text = line.slice(parsed.rest[0]?.from ?? line.length).replace(quotedScript, '$2');
  if (name && program === 'ssh') return { place: { is: 'machine', name }, text };
  if (name && text && parsed.verb === 'exec') return { place: { is: 'pod', name }, text };
  const { word, value } = flagOf(parsed, 'context') ?? {};
  if (!word || !value) return undefined;
  return {
    place: { is: 'context', name: value.text },
    text: removeWord(line, { from: word.from, to: Math.max(word.to, value.to) }),
  };
}

const quotedScript = /^(?:(?:ba)?sh -c )?(["'])(.*)\1$/;

/** Pods count as one place, because a shell in a Pod and `deployment/web` do not give its name. */
export const isSamePlace = (a: CommandPlace, b: CommandPlace): boolean =>
  a.is === b.is && (a.is === 'pod' || a.name === b.name);
