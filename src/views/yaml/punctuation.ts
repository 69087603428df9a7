/** Finds the mistakes that one line shows by itself, in a document that is known to have an error. */
import { fieldsOf, type Schema } from '../../api/schema.ts';
import { parse } from './check.ts';
import {
  BLOCK_HEADER,
  indentOf,
  linesToClose,
  type OutlineLine,
  QUOTED,
  readLine,
  readOutline,
  schemaAtPath,
} from './lines.ts';
import type { LineEdit, YamlCause, YamlProblem } from './problem.ts';

/** A cause, with the corrected line if it is certain. null deletes the line. */
type Correction = readonly [cause: YamlCause, text?: string | null];

const SHELL_LINE = /^(\S*\$ |\[?\S+@.*?[$#] |(kubectl|cat|sudo|vim?|nano) [^:]*$|EOF\s*$)/;
const CLOSERS: Readonly<Record<string, string>> = { '[': ']', '{': '}' };

/** Returns the lines that were copied from around a manifest. Their common fix removes all. */
export function findPastedLines(lines: readonly string[]): YamlProblem[] {
  const found = lines.flatMap((text, index) => {
    const correction = pastedIn(text);
    return correction
      ? [{ line: index + 1, cause: correction[0], text: correction[1] ?? null }]
      : [];
  });
  const fix = found.map(({ line, text }) => ({ line, text }));
  return found.map(({ line, cause }) => ({ line, cause, fix }));
}

function pastedIn(text: string): Correction | undefined {
  if (/^(```|~~~)\w*\s*$/.test(text)) return [{ key: 'codeFence' }, null];
  if (/^(> (?!EOF)|\$ \w+:)/.test(text))
    return [{ key: 'prompt', found: text.charAt(0) }, text.slice(2)];
  return !text.startsWith('#') && SHELL_LINE.test(text.replace(/^> /, ''))
    ? [{ key: 'shellLine' }, null]
    : undefined;
}

/**
 * Returns the lines that are indented with tabs.
 * @param costOf rates a fix, to choose how many spaces a tab stands for.
 */
export function findTabs(
  lines: readonly string[],
  costOf: (fix: readonly LineEdit[]) => number,
): YamlProblem[] {
  const tabbed: OutlineLine[] = [];
  readOutline(lines, (line) => {
    if (line.text.slice(0, line.column).includes('\t')) tabbed.push(line);
    return line.text;
  });
  if (tabbed.length === 0) return [];
  const [best] = [2, 4, 8, 6]
    .map((width) =>
      tabbed.map(({ line, text, column }) => {
        const start = text.slice(0, column).replaceAll('-\t', '- ');
        return { line, text: start.replaceAll('\t', ' '.repeat(width)) + text.slice(column) };
      }),
    )
    .map((fix) => ({ fix, cost: costOf(fix) }))
    .toSorted((a, b) => a.cost - b.cost);
  return tabbed.map(({ line }) => ({ line, cause: { key: 'tab' }, fix: best?.fix }));
}

/** Returns the lines with a wrong or missing colon, space, quote or bracket. */
export function findPunctuationProblems(lines: readonly string[], root?: Schema): YamlProblem[] {
  const problems: YamlProblem[] = [];
  readOutline(lines, (line, previous) => {
    const schema = schemaAtPath(root, line.path);
    const after = lines.slice(line.line, line.line + 20).find((text) => !/^\s*(#|$)/.test(text));
    const next = readLine(after ?? '', 0);
    const [cause, text] =
      checkBlockText(line, previous) ??
      checkDash(line, next, schema) ??
      (mustBeField(line, previous, next, schema) ? checkColon(line, next, schema) : undefined) ??
      checkValue(line, next, lines, schema) ??
      [];
    const fix = text === undefined ? undefined : [{ line: line.line, text }];
    if (cause) problems.push({ line: line.line, cause, fix });
    return text ?? line.text;
  });
  // The lines after such a text's first line are not YAML.
  return problems.slice(
    0,
    problems.findIndex(({ cause }) => cause.key === 'blockText') + 1 || undefined,
  );
}

function checkBlockText(line: OutlineLine, previous?: OutlineLine): Correction | undefined {
  if (previous?.key === undefined || !BLOCK_HEADER.test(previous.value)) return undefined;
  if (line.key !== undefined || line.line !== previous.line + 1) return undefined;
  return [{ key: 'blockText', field: previous.key, wanted: previous.column + 2 }];
}

function checkDash(line: OutlineLine, next: OutlineLine, schema?: Schema): Correction | undefined {
  if (/^--+\s*$|^---/.test(line.text.trim()) && schema?.type !== 'list')
    return /^[-\s]+$/.test(line.text)
      ? [{ key: 'badSeparator' }, '---']
      : [{ key: 'badSeparator' }];
  if (!/^ *-[^\s-]/.test(line.text) || schema?.type === 'string') return undefined;
  // An argument such as `-c` lacks a dash of its own, not a space.
  const isFlag = line.key === undefined && /^-\w$/.test(line.value) && next.hasDash;
  const text = line.text.replace('-', isFlag ? '- -' : '- ');
  return [{ key: 'spaceAfterDash', wanted: text.trim() }, text];
}

/** Whether a line without a key stands where only a field can. */
function mustBeField(
  line: OutlineLine,
  previous: OutlineLine | undefined,
  next: OutlineLine,
  schema?: Schema,
): boolean {
  if (line.key !== undefined || /^($|["'[{&*!|>?:])/.test(line.value)) return false;
  if (schema?.type === 'object' || schema?.type === 'map') return true;
  if (schema !== undefined) return false;
  if (next.key !== undefined && next.indent >= line.column) return true;
  return !line.hasDash && previous?.key !== undefined && previous.column >= line.column;
}

function checkColon(line: OutlineLine, next: OutlineLine, schema?: Schema): Correction | undefined {
  const [, key = '', sign = '', value = ''] =
    /^([\w./-]+)(?: *([:=;]) *| +|$)(.*)$/.exec(line.value) ?? [];
  const isKnown = schema !== undefined && fieldsOf(schema).has(key);
  // In `env`, `- MODE=test` needs other fields, which the schema's check names.
  if (line.hasDash && schema?.type === 'object' && !isKnown) return undefined;
  const wanted = `${key}: ${value}`.trim();
  const text = withValue(line, wanted);
  if (sign === ':') return [{ key: 'spaceAfterColon', wanted }, text];
  if (sign !== '') return [{ key: 'notColon', found: sign, wanted }, text];
  const looksLikeField = value === '' ? next.column > line.column : !value.includes(' ');
  if (isKnown || (key !== '' && schema?.type !== 'object' && looksLikeField))
    return [{ key: 'missingColon', wanted }, text];
  return [{ key: 'notField', found: line.value }];
}

function checkValue(
  line: OutlineLine,
  next: OutlineLine,
  lines: readonly string[],
  schema?: Schema,
): Correction | undefined {
  const { key, value } = line;
  const first = value.charAt(0);
  if (value === '[*]')
    return [{ key: 'needsQuotes', found: '*', wanted: '["*"]' }, withValue(line, '["*"]')];
  if (/^["'[{]/.test(value)) {
    const more = linesToClose(line, lines);
    const quote = /(?<!\w)'|"/.exec(value.replace(QUOTED, ''))?.[0];
    const isOpenInBrackets = quote !== undefined && /^[[{].*[\]}]$/.test(value);
    if (more !== undefined && !isOpenInBrackets) return undefined;
    const found = quote ?? first;
    return [{ key: 'unclosed', found, wanted: CLOSERS[found] ?? found }];
  }
  if (/^([@`%]|\*(?![\w-]+$))/.test(value)) {
    const wanted = JSON.stringify(value);
    return [{ key: 'needsQuotes', found: first, wanted }, withValue(line, wanted)];
  }
  if (key === undefined || /^($|[&!|>*])/.test(value)) return undefined;
  if (/:( |$)/.test(value) && parse([`a: ${value}`]).error)
    return [{ key: 'secondColon', field: key }];
  const field = schemaAtPath(schema, [key]);
  const isNested = field?.definition !== undefined || field?.item !== undefined;
  return isNested && indentOf(next.text) > line.column
    ? [{ key: 'valueAndFields', field: key, found: value }]
    : undefined;
}

const withValue = ({ text, value, valueColumn }: OutlineLine, next: string): string =>
  text.slice(0, valueColumn) + next + text.slice(valueColumn + value.length);
