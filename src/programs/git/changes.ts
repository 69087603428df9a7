/**
 * Compares snapshots, prints the differences, and merges them. The output imitates that of
 * git's diff.c and xdiff/xmerge.c.
 *
 * Simplified (Git and Flux): git detects a rename only if the file's content is unchanged.
 */
import { type Edit, editScript, splitForDiff } from '../../lib/diff/edit-script.ts';
import { hunksOf, hunkText } from '../../lib/diff/unified-diff.ts';
import { type Snapshot, type TrackedFile, blobId, isSameFile, shortId } from './objects.ts';

/** A file that was added, deleted, modified or renamed. `path` is its newer name. */
export interface FileChange {
  readonly path: string;
  readonly before: TrackedFile | undefined;
  readonly after: TrackedFile | undefined;
}

export const isRename = ({ path, before }: FileChange): boolean =>
  before !== undefined && before.path !== path;

export function compareSnapshots(from: Snapshot, to: Snapshot): FileChange[] {
  const deleted = new Set([...from.values()].filter(({ path }) => !to.has(path)));
  const changes = [...to.values()].flatMap((after): FileChange[] => {
    const { path } = after;
    if (isSameFile(from.get(path), after)) return [];
    const before = from.get(path) ?? [...deleted].find((file) => isSameFile(file, after));
    if (before !== undefined) deleted.delete(before);
    return [{ path, before, after }];
  });
  for (const before of deleted) changes.push({ path: before.path, before, after: undefined });
  return changes.sort((a, b) => (a.path < b.path ? -1 : 1));
}

const editsOf = ({ before, after }: FileChange): readonly Edit[] =>
  editScript(splitForDiff(before?.text ?? ''), splitForDiff(after?.text ?? ''));

/** Formats a change as `git diff` does. */
export function patchOf(change: FileChange): string {
  const { path, before, after } = change;
  const head = `diff --git a/${before?.path ?? path} b/${path}\n`;
  if (isRename(change))
    return `${head}similarity index 100%\nrename from ${before?.path}\nrename to ${path}\n`;
  let modes = '';
  if (before === undefined) modes = `new file mode ${after?.mode}\n`;
  else if (after === undefined) modes = `deleted file mode ${before.mode}\n`;
  else if (before.mode !== after.mode) modes = `old mode ${before.mode}\nnew mode ${after.mode}\n`;
  if (before?.text === after?.text) return head + modes;
  const ids = [before, after].map((file) => (file ? shortId(blobId(file.text)) : '0000000'));
  const lines = splitForDiff(before?.text ?? '');
  const hunks = hunksOf(editsOf(change), 3).map((hunk) => {
    // A hunk's header ends with the nearest earlier line that is not indented.
    const title = lines.slice(0, hunk[0]?.before).findLast((line) => /^[a-z_$]/i.test(line));
    return hunkText(hunk).replace('\n', () => `${title ? ` ${title.slice(0, 80)}` : ''}\n`);
  });
  const names = `--- ${before ? `a/${path}` : '/dev/null'}\n+++ ${after ? `b/${path}` : '/dev/null'}\n`;
  const index = `index ${ids.join('..')}${modes === '' ? ` ${after?.mode}` : ''}\n`;
  return head + modes + index + (hunks.length === 0 ? '' : names + hunks.join(''));
}

/** Returns a change's name in a summary: `apps/{web.yaml => site.yaml}` for a rename. */
function labelOf(change: FileChange): string {
  const { path, before } = change;
  if (before === undefined || !isRename(change)) return path;
  let shared = path.slice(0, path.lastIndexOf('/') + 1);
  while (!before.path.startsWith(shared)) shared = shared.replace(/[^/]*\/$/, '');
  const names = `${before.path.slice(shared.length)} => ${path.slice(shared.length)}`;
  return shared === '' ? names : `${shared}{${names}}`;
}

export const plural = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Returns the lines of `--stat`: one for each file, and the totals. */
export function statOf(changes: readonly FileChange[]): { files: string; totals: string } {
  const rows = changes.map((change) => {
    const edits = editsOf(change);
    const count = (wanted: string) => edits.filter(({ sign }) => sign === wanted).length;
    return { label: labelOf(change), added: count('+'), removed: count('-') };
  });
  const width = rows.reduce((most, { label }) => Math.max(most, label.length), 0);
  const most = rows.reduce((max, { added, removed }) => Math.max(max, added + removed), 0);
  const digits = String(most).length;
  const scale = Math.min(1, Math.max(6, 74 - width - digits) / most);
  const files = rows.map(({ label, added, removed }) => {
    const bar = '+'.repeat(Math.ceil(added * scale)) + '-'.repeat(Math.ceil(removed * scale));
    return ` ${label.padEnd(width)} | ${String(added + removed).padStart(digits)}${bar && ` ${bar}`}\n`;
  });
  const added = rows.reduce((sum, row) => sum + row.added, 0);
  const removed = rows.reduce((sum, row) => sum + row.removed, 0);
  const totals =
    ` ${plural(rows.length, 'file')} changed` +
    (added > 0 || removed === 0 ? `, ${plural(added, 'insertion')}(+)` : '') +
    (removed > 0 || added === 0 ? `, ${plural(removed, 'deletion')}(-)` : '');
  return { files: files.join(''), totals: rows.length === 0 ? '' : `${totals}\n` };
}

/** Returns the lines of `--summary`: the files that were created, deleted or renamed. */
export const summaryOf = (changes: readonly FileChange[]): string =>
  changes
    .map((change) => {
      const { path, before, after } = change;
      if (before === undefined) return ` create mode ${after?.mode} ${path}\n`;
      if (after === undefined) return ` delete mode ${before.mode} ${path}\n`;
      if (isRename(change)) return ` rename ${labelOf(change)} (100%)\n`;
      return before.mode === after.mode
        ? ''
        : ` mode change ${before.mode} => ${after.mode} ${path}\n`;
    })
    .join('');

/** New lines that replace those from `start` up to `end`. */
interface Replacement {
  readonly start: number;
  end: number;
  text: string;
}

const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

function replacementsOf(base: readonly string[], text: string): Replacement[] {
  const found: Replacement[] = [];
  for (const { sign, line, before } of editScript(base, linesOf(text))) {
    if (sign === ' ') continue;
    if (found.at(-1)?.end !== before) found.push({ start: before, end: before, text: '' });
    const last = found.at(-1) as Replacement;
    if (sign === '-') last.end += 1;
    else last.text += line;
  }
  return found;
}

/** Combines two changes of a text. Returns undefined if they differ in the same or adjacent lines. */
export function mergeTexts(base: string, ours: string, theirs: string): string | undefined {
  const lines = linesOf(base);
  const all = [...replacementsOf(lines, ours), ...replacementsOf(lines, theirs)];
  let merged = '';
  let last: Replacement | undefined;
  for (const next of all.sort((a, b) => a.start - b.start)) {
    if (JSON.stringify(next) === JSON.stringify(last)) continue;
    if (last !== undefined && next.start <= last.end) return undefined;
    merged += lines.slice(last?.end ?? 0, next.start).join('') + next.text;
    last = next;
  }
  return merged + lines.slice(last?.end ?? 0).join('');
}
