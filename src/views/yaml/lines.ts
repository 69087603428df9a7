/** Reads the outline of a YAML document from its indentation, so that it also works on invalid text. */
import { childOf, type Schema } from '../../api/schema.ts';
import type { FieldParent, LineEdit } from './problem.ts';

/** Field names and list indexes, from the top of a document. */
export type FieldPath = readonly (string | number)[];

/** A line that starts a field or a list item, or stands where one should. */
export interface OutlineLine {
  readonly line: number;
  readonly text: string;
  readonly indent: number;
  /** The column after the indentation and the dashes. */
  readonly column: number;
  readonly hasDash: boolean;
  readonly key: string | undefined;
  /** The text after the key, without a comment. */
  readonly value: string;
  readonly valueColumn: number;
  readonly parent: OutlineLine | undefined;
  /** The path of the map or item that the line is in. Every index is 0. */
  readonly path: FieldPath;
}

const KEY = /^("[^"]*"|'[^']*'|[^\s"'[{#](?:(?! #).)*?) *:(?:[ \t]+|$)/;
export const QUOTED = /"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*'/g;
const STARTS_QUOTED = new RegExp(`^(?:${QUOTED.source})`);
export const BLOCK_HEADER = /^(?:[&!]\S* +)*[|>][-+\d]*$/;

export const indentOf = (text: string): number => text.length - text.trimStart().length;

function withoutComment(value: string): string {
  const masked = /^["'[{]/.test(value)
    ? value.replace(QUOTED, (text) => '_'.repeat(text.length))
    : value;
  const at = masked.search(/(^|[ \t])#/);
  return (at < 0 ? value : value.slice(0, at)).replace(/[ \t]+$/, '');
}

/** Returns how many more lines a quoted or bracketed value takes, or undefined if it never ends. */
export function linesToClose(start: OutlineLine, lines: readonly string[]): number | undefined {
  const rest = [start.value, ...lines.slice(start.line)].join('\n');
  const linesBefore = (end: number): number => rest.slice(0, end).split('\n').length - 1;
  if (/^["']/.test(rest)) {
    const end = STARTS_QUOTED.exec(rest)?.[0].length;
    if (end === undefined) return undefined;
    // A quote that text follows on a later line opens another value.
    const count = linesBefore(end);
    return count === 0 || /^[ \t]*(#|\n|$)/.test(rest.slice(end)) ? count : undefined;
  }
  let depth = 0;
  for (const found of rest.matchAll(new RegExp(`(?<!\\w)(?:${QUOTED.source})|[[\\]{}]`, 'g'))) {
    if (found[0].length === 1) depth += '[{'.includes(found[0]) ? 1 : -1;
    if (depth === 0) return linesBefore(found.index);
  }
  return undefined;
}

/** Reads one line, given the outline's line before it. */
export function readLine(text: string, line: number, previous?: OutlineLine): OutlineLine {
  const indent = indentOf(text);
  const column = /^\s*(?:-(?:\s+|$))*/.exec(text)?.[0].length ?? 0;
  const hasDash = column > indent;
  const [head = '', key] = KEY.exec(text.slice(column)) ?? [];
  const valueColumn = column + head.length;
  const value = withoutComment(text.slice(valueColumn));
  const holds = (other: OutlineLine): boolean =>
    other.indent < indent ||
    (hasDash && !other.hasDash && other.indent === indent && other.value === '');
  let parent = previous;
  while (parent !== undefined && !holds(parent)) parent = parent.parent;
  const path = [...(parent?.path ?? [])];
  if (parent?.key !== undefined && indent + Number(hasDash) > parent.column) path.push(parent.key);
  if (hasDash) path.push(0);
  return { line, text, indent, column, hasDash, key, value, valueColumn, parent, path };
}

/**
 * Returns the outline. It leaves out comments, and the further lines of a long value.
 * @param correct returns a corrected text for a line, with which the reading continues.
 */
export function readOutline(
  lines: readonly string[],
  correct?: (line: OutlineLine, previous: OutlineLine | undefined) => string,
): OutlineLine[] {
  const outline: OutlineLine[] = [];
  for (let index = 0; index < lines.length; index++) {
    const text = lines[index] ?? '';
    if (/^ *(#|$)|^(%|\.\.\.\s*$)/.test(text)) continue;
    const previous = outline.at(-1);
    let line = readLine(text, index + 1, previous);
    if (previous !== undefined && continues(previous, line)) continue;
    if (correct) line = readLine(correct(line, previous), line.line, previous);
    if (/^\s*(#|$)/.test(line.text)) continue;
    outline.push(line);
    if (/^["'[{]/.test(line.value)) index += linesToClose(line, lines) ?? 0;
  }
  return outline;
}

function continues(previous: OutlineLine, line: OutlineLine): boolean {
  const { key, value, hasDash, indent, column } = previous;
  const owner = key !== undefined ? column : hasDash ? indent : (previous.parent?.column ?? 0);
  if (line.indent <= owner) return false;
  return BLOCK_HEADER.test(value) || (/^[^&!]/.test(value) && line.key === undefined);
}

/** Returns the schema at a path, or undefined if the path does not fit the schema. */
export const schemaAtPath = (root: Schema | undefined, path: FieldPath): Schema | undefined =>
  path.reduce<Schema | undefined>((schema, part) => {
    if (typeof part === 'string') return childOf(schema, part);
    return schema?.type === 'list' ? schema.item : undefined;
  }, root);

export function parentAt(path: FieldPath): FieldParent {
  const names = path.filter((part) => typeof part === 'string');
  // A manifest has several of these, so they are named with their own parent: `template.spec`.
  const count = /^(spec|metadata)$/.test(names.at(-1) ?? '') ? 2 : 1;
  return { field: names.slice(-count).join('.'), isItem: typeof path.at(-1) === 'number' };
}

export function applyEdits(lines: readonly string[], edits: readonly LineEdit[]): string[] {
  const edited: (string | null)[] = [...lines];
  for (const { line, text } of edits) edited[line - 1] = text;
  return edited.filter((text) => text !== null);
}
