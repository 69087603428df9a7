/** Finds the commands, their output and the tables in the console's text. */

/** Returns a line's text by its index. */
export type LineReader = (index: number) => string;

/** The default prompts. bash's may follow output that has no final line break. */
const PROMPT = /\w@[\w.-]+:[~/][^\s$#]*[$#] |^(?:\[\S+@\S+ \S+\]|bash-[\d.]+|[~/]\S* )[$#] /;

// oxlint-disable-next-line no-control-regex
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]|\x1b[()][A-Z0-9]|\x1b[78=>]|\r/g;

export const withoutEscapes = (text: string): string => text.replaceAll(ESCAPES, '');

/** Returns where a line's command starts, or undefined if the line has no prompt. */
export function commandStart(line: string, ownPrompt = ''): number | undefined {
  const found = PROMPT.exec(line);
  if (found) return found.index + found[0].length;
  const isOwn = ownPrompt !== '' && ownPrompt !== '> ' && line.startsWith(ownPrompt);
  return isOwn ? ownPrompt.length : undefined;
}

/**
 * Returns the index of the first line that the last command before `end` printed. It is 0 if that
 * command is no longer kept.
 * @param ownPrompt the shell's current prompt, which may be none of the default ones.
 */
export function outputStart(read: LineReader, end: number, ownPrompt = ''): number {
  const hasCommand = (line: string): boolean =>
    line.slice(commandStart(line, ownPrompt) ?? line.length).trim() !== '';
  let start = end;
  while (start > 0 && !hasCommand(read(start - 1))) start -= 1;
  // The further lines of a command, such as a here-document, are not output.
  if (start > 0 && /<<|['"]|[\\|]$/.test(read(start - 1))) {
    while (start < end && read(start).startsWith('> ')) start += 1;
  }
  return start;
}

/** Returns the last `count` lines of a text. */
export function lastLines(text: string, count: number): string {
  let start = text.length;
  for (let i = 0; i < count; i += 1) {
    start = start > 0 ? text.lastIndexOf('\n', start - 1) : -1;
    if (start === -1) break;
  }
  return text.slice(start + 1);
}

/** Whether a line is a table's header, such as `NAME   READY`. */
export const isTableHeader = (line: string): boolean =>
  /^\s*[A-Z][A-Z -]*[A-Z](?: {2}| ?\t)\s*[A-Z%]{2}/.test(line);

/** Returns for each line whether it is a row of a table, whose columns must stay aligned. */
export function markTableRows(lines: readonly string[]): boolean[] {
  const gaps = lines.map((line) =>
    commandStart(line) === undefined ? line.trim().split(/\s{2,}|\t/).length - 1 : 0,
  );
  let isRow = false;
  return gaps.map((count, index) => {
    const starts = isTableHeader(lines[index] ?? '') || Math.min(count, gaps[index + 1] ?? 0) > 1;
    isRow = count > 0 && (isRow || starts);
    return isRow;
  });
}

/** The part of the output that a console shows. */
export interface ScrollPosition {
  /** The number of rows of the last command's output that are above the visible ones. */
  readonly above: number;
  readonly isAtEnd: boolean;
}

export type ScrollTarget = 'start' | 'prompt';

/** Returns where Alt+Up and Alt+Down scroll to. */
export function scrollTargetOf({ key, altKey }: KeyboardEvent): ScrollTarget | undefined {
  if (altKey && key === 'ArrowUp') return 'start';
  return altKey && key === 'ArrowDown' ? 'prompt' : undefined;
}

/** Returns the first three lines of the form `NAME: value` whose name is one of `words`, and occurs only once. */
export function namedLines(lines: readonly string[], words: readonly string[]): string[] {
  const named = lines.flatMap((line) => {
    const [, name = '', value] = /^\s*([^:]+):\s+(\S.*)/.exec(line) ?? [];
    return words.includes(name) ? { name, text: `${name}: ${value}` } : [];
  });
  return named
    .filter(({ name }) => named.filter((other) => other.name === name).length === 1)
    .slice(0, 3)
    .map(({ text }) => text);
}
