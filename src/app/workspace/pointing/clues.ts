/** Reads from the text around a name which kind, namespace and cluster it has. */
import { commandStart, isTableHeader } from '../console/output.ts';
import type { KindReader } from './kinds.ts';

/** A line of the console, or a sentence or command of a lesson. */
export interface Passage {
  readonly line: string;
  /** The lines before it. Those before its command are ignored. */
  readonly above?: readonly string[];
}

/** The parts of a passage that are the same for all of its names. */
export interface Context {
  readonly line: string;
  /** The command that printed the line, or the line itself. */
  readonly command: string;
  /** The command's earlier output. */
  readonly output: readonly string[];
  /** The header of the table that the line is in. */
  readonly header: string;
}

export interface Clues {
  /** The object must have these. */
  readonly kind: string | undefined;
  readonly namespace: string | undefined;
  /** These choose among several objects, the best clue first. */
  readonly likelyKinds: readonly (string | undefined)[];
  readonly likelyNamespaces: readonly (string | undefined)[];
  readonly likelyCluster: string | undefined;
}

/** The commands that take a name without its kind. */
const IMPLIED_KINDS: readonly (readonly [RegExp, string])[] = [
  [/:\/\/|\b(?:curl|wget|nslookup|dig|ping|nc) /, 'service'],
  [/\b(?:run|logs|exec|attach|cp|debug|port-forward) /, 'pod'],
];

export function contextOf({ line, above = [] }: Passage): Context {
  if (commandStart(line) !== undefined) return { line, command: line, output: [], header: '' };
  const at = above.findLastIndex((each) => commandStart(each) !== undefined);
  const output = above.slice(at + 1);
  const header = output.findLast((each) => each.trim() === '' || isTableHeader(each)) ?? '';
  return { line, command: above[at] ?? line, output, header };
}

/** Returns the title of the table's column at an offset. */
export const columnAt = ({ header }: Context, offset: number): string | undefined =>
  [...header.matchAll(/\S+(?: \S+)*/g)].findLast(({ index }) => index <= offset)?.[0];

const wordsOf = (text: string): string[] => text.match(/(?<![\w-])\w(?:[\w.-]*\w)?/g) ?? [];

/** Returns the last value of a field in YAML or in the output of `kubectl describe`. */
const lastField = (lines: readonly string[], field: RegExp): string | undefined =>
  lines.findLast((line) => field.test(line))?.match(field)?.[1];

function namespaceOf({ line, command, header }: Context): string | undefined {
  if (header.startsWith('NAMESPACE')) return wordsOf(line)[0];
  return /\s(?:-n|--namespace)[ =]+([a-z][\w-]*)/.exec(
    /kubectl[^|]*/.exec(command)?.[0] ?? '',
  )?.[1];
}

/** Returns the clues to the name between two offsets of the line. */
export function cluesAt(context: Context, start: number, end: number, kindOf: KindReader): Clues {
  const { line, command, output } = context;
  const before = line.slice(Math.max(0, start - 200), start);
  const after = line.slice(end, end + 200);
  const column = columnAt(context, start);
  const commandKind = wordsOf(command).map(kindOf).find(Boolean);
  const previous = /([\w.-]+)(?:[/=]|"?:\s+| )["']?$/.exec(before)?.[1];
  // In a manifest, the line above says what `name` names.
  const parent = previous === 'name' ? /\b(\w+):$|kind: (\w+)/.exec(output.at(-1) ?? '') : null;
  return {
    kind:
      kindOf(previous) ??
      kindOf(parent?.[1] ?? parent?.[2]) ??
      (column === 'NAME' ? commandKind : kindOf(column)),
    namespace: namespaceOf(context),
    likelyKinds: [
      kindOf(/^[\s\p{Script=Han}]{1,4}(\w+)/u.exec(after)?.[1]),
      IMPLIED_KINDS.find(([pattern]) => pattern.test(before))?.[1],
      /^:\d/.test(after) ? 'service' : undefined,
      ...wordsOf(before).map(kindOf).toReversed(),
      kindOf(lastField(output, /^ {0,2}kind: (\w+)/)),
      commandKind,
    ],
    likelyNamespaces: [
      ...wordsOf(before).slice(-1),
      ...wordsOf(after),
      ...wordsOf(before).toReversed(),
      lastField(output, /^\s*namespace:\s+(\S+)/i),
      'default',
    ],
    likelyCluster: /--context[ =](\S+)/.exec(command)?.[1],
  };
}
