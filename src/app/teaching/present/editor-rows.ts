/** Draws an editor's text as terminal rows, since the audience window has no editor. */
import type { EditorView } from '../../workspace/console/terminal.svelte.ts';

const textRows = 9;

const reversed = (text: string): string => `\x1b[7m${text}\x1b[27m`;
const printable = (text: string): string => text.replaceAll(/[^\P{Cc}\t]/gu, '?');

/** Returns the lines around the cursor, and the status below them. */
export function editorRows({ lines, line, column, status }: EditorView): string[] {
  const top = Math.max(0, Math.min(line - Math.floor(textRows / 2), lines.length - textRows));
  const rows = Array.from({ length: textRows }, (_, index) => {
    const text = printable(lines[top + index] ?? '');
    if (top + index !== line) return text;
    const [cursor = ' '] = text.slice(column);
    return text.slice(0, column) + reversed(cursor) + text.slice(column + cursor.length);
  });
  return [...rows, reversed(printable(status.replaceAll(/\s+/g, ' ')))];
}
