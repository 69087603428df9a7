/** Reads and runs source text, and remembers it for error messages. */
import { evalScript } from '../engine.ts';
import { readText } from '../fs/system-calls.ts';

/** Lines and columns start at 1. */
export interface SourcePosition {
  readonly file: string;
  line: number;
  column: number;
}

const sources = new Map<
  string,
  { readonly text: string | undefined; readonly prefixLength: number }
>();

/** Removes a byte order mark and a `#!` line, and escapes NUL, at which the engine would stop reading. */
export function cleanSource(text: string, file: string): string {
  if (/^(\ufffd\ufffd|\udcff\udcfe|\udcfe\udcff|[^]?\0[^]\0)/.test(text.slice(0, 4)))
    throw new SyntaxError(`Invalid or unexpected token: ${file} is in UTF-16. Save it as UTF-8.`);
  const plain = text.startsWith('\ufeff') ? text.slice(1) : text;
  return (plain.startsWith('#!') ? `//${plain.slice(2)}` : plain).replaceAll('\0', '\\x00');
}

export const readSource = (file: string): string => cleanSource(readText(file), file);

/** Returns the text behind a prefix, which has no line break and so keeps the line numbers. */
export function registerSource(text: string, file: string, prefix: string): string {
  const isPackage = file.includes('/node_modules/');
  sources.set(file, { text: isPackage ? undefined : text, prefixLength: prefix.length });
  return prefix + text;
}

export const runSource = (text: string, file: string, prefix = '', suffix = ''): unknown =>
  evalScript(registerSource(text, file, prefix) + suffix, file);

/** Parses a script without running it or declaring its names. */
export function syntaxErrorOf(text: string, file: string): SyntaxError | undefined {
  try {
    // `NaN` cannot be declared, which is found after parsing and before anything else.
    runSource(text, file, 'let NaN;');
  } catch (error) {
    if (error instanceof SyntaxError && !error.message.includes("'NaN'")) return error;
  }
  return undefined;
}

/** Converts a position of QuickJS, which counts the columns of the first line from 0. */
export function locate(file: string, line: number, column: number): SourcePosition {
  const shift = line === 1 && column > 1 ? (sources.get(file)?.prefixLength ?? 0) - 1 : 0;
  return { file, line, column: Math.max(1, column - shift) };
}

/** Returns some lines from a position on. The sources of packages are not kept. */
export const sourceLines = ({ file, line }: SourcePosition, count: number): string[] =>
  sources
    .get(file)
    ?.text?.split('\n', line - 1 + count)
    .slice(line - 1) ?? [];

export const sourceLine = (position: SourcePosition): string | undefined =>
  sourceLines(position, 1)[0]?.trimEnd();
