/** Compares two texts as `diff -u` does, with lines of context around each change. */
import { pushAll } from '../../kernel/lists.ts';
import { type Edit, editScript, splitForDiff } from './edit-script.ts';

/** Returns the hunks, without the two header lines that name the files. */
export function unifiedDiff(before: string, after: string, around = 3): string {
  return hunksOf(editScript(splitForDiff(before), splitForDiff(after)), around)
    .map(hunkText)
    .join('');
}

/** Groups edits into hunks with `around` lines of context. Hunks that touch are merged. */
export function hunksOf(edits: readonly Edit[], around: number): readonly (readonly Edit[])[] {
  const changed = edits.flatMap(({ sign }, i) => (sign === ' ' ? [] : [i]));
  const hunks: Edit[][] = [];
  let end = 0;
  for (const i of changed) {
    const from = Math.max(end, i - around);
    const to = Math.min(edits.length, i + around + 1);
    if (from > end || hunks.length === 0) hunks.push(edits.slice(from, to));
    else pushAll(hunks.at(-1) ?? [], edits.slice(end, to));
    end = Math.max(end, to);
  }
  return hunks;
}

/** Formats one hunk, including its `@@` header. */
export function hunkText(hunk: readonly Edit[]): string {
  const [first] = hunk;
  if (first === undefined) return '';
  const count = (sign: '-' | '+') =>
    hunk.filter((edit) => edit.sign === ' ' || edit.sign === sign).length;
  const range = (start: number, length: number) =>
    length === 1 ? String(start + 1) : `${length === 0 ? start : start + 1},${length}`;
  const head = `@@ -${range(first.before, count('-'))} +${range(first.after, count('+'))} @@\n`;
  return head + hunk.map(({ sign, line }) => `${sign}${line}\n`).join('');
}
