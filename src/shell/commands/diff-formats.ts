/** The output formats of `diff` other than unified: normal, context and side by side. */
import type { Edit } from '../../lib/diff/edit-script.ts';

/** Groups edits into runs of unchanged lines and runs of changed lines. */
function runsOf(edits: readonly Edit[]): readonly (readonly Edit[])[] {
  const runs: Edit[][] = [];
  for (const edit of edits) {
    const last = runs.at(-1);
    if (last && (last[0]?.sign === ' ') === (edit.sign === ' ')) last.push(edit);
    else runs.push([edit]);
  }
  return runs;
}

const signed = (edits: readonly Edit[], wanted: Edit['sign']) =>
  edits.filter(({ sign }) => sign === wanted);
const marked = (edits: readonly Edit[], mark: string) =>
  edits.map(({ line }) => `${mark} ${line}\n`).join('');
const range = (start: number, count: number) =>
  count <= 1 ? `${start + count}` : `${start + 1},${start + count}`;

/** The normal format, which has no context lines. */
export const formatNormal = (edits: readonly Edit[]): string =>
  runsOf(edits).map(changeText).join('');

function changeText(run: readonly Edit[]): string {
  const [first] = run;
  if (first === undefined || first.sign === ' ') return '';
  const [removed, added] = [signed(run, '-'), signed(run, '+')];
  const letter = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c';
  return (
    `${range(first.before, removed.length)}${letter}${range(first.after, added.length)}\n` +
    marked(removed, '<') +
    (letter === 'c' ? '---\n' : '') +
    marked(added, '>')
  );
}

/** `-c`: formats a hunk in the context format. */
export function formatContext(hunk: readonly Edit[]): string {
  const side = (sign: '-' | '+', start: number, edge: string) => {
    const changes = signed(hunk, sign).length;
    const head = `${edge.repeat(3)} ${range(start, signed(hunk, ' ').length + changes)} ${edge.repeat(4)}\n`;
    const lines = runsOf(hunk).map((run) => {
      const own = signed(run, sign);
      return marked(signed(run, ' '), ' ') + marked(own, own.length < run.length ? '!' : sign);
    });
    return changes === 0 ? head : head + lines.join('');
  };
  return `***************\n${side('-', hunk[0]?.before ?? 0, '*')}${side('+', hunk[0]?.after ?? 0, '-')}`;
}

/** `-y`: two columns, the second starting at a tab stop. */
export function formatSideBySide(
  edits: readonly Edit[],
  width: number,
  showsCommon: boolean,
): string {
  const second = Math.floor((width + 11) / 16) * 8;
  const half = Math.max(0, Math.min(second - 3, width - second));
  const gutter = Math.floor((half + second - 1) / 2);
  const cell = (edit?: Edit) => edit?.line.split('\n')[0]?.slice(0, half) ?? '';
  const row = (left: string, mark: string, right: string) => {
    const start = mark === '' ? left : left + gap(left.length, gutter) + mark;
    return right === ''
      ? `${start}\n`
      : `${start}${gap(mark === '' ? left.length : gutter + 1, second)}${right}\n`;
  };
  return runsOf(edits)
    .flatMap((run) => {
      if (run[0]?.sign === ' ')
        return showsCommon ? run.map((edit) => row(cell(edit), '', cell(edit))) : [];
      const [removed, added] = [signed(run, '-'), signed(run, '+')];
      return (removed.length > added.length ? removed : added).map((_, i) =>
        row(
          cell(removed[i]),
          removed[i] && added[i] ? '|' : removed[i] ? '<' : '>',
          cell(added[i]),
        ),
      );
    })
    .join('');
}

/** Returns the padding between two columns, using tabs where possible. */
function gap(from: number, to: number): string {
  const tabs = Math.floor(to / 8) - Math.floor(from / 8);
  return tabs > 0 ? '\t'.repeat(tabs) + ' '.repeat(to % 8) : ' '.repeat(Math.max(0, to - from));
}
