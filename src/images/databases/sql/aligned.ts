/** Formats query results as psql does: src/fe_utils/print.c. */
import type { SqlValue } from './expression.ts';
import type { QueryResult } from './query-result.ts';

const formatValue = (value: SqlValue): string =>
  value === null ? '' : typeof value === 'boolean' ? (value ? 't' : 'f') : String(value);

const countOf = (count: number): string => `(${count} row${count === 1 ? '' : 's'})\n`;

/** Formats rows with `|` between the columns, for scripts. */
export function formatUnaligned(
  { columns = [], rows = [] }: QueryResult,
  isTuplesOnly: boolean,
): string {
  const lines = rows.map((row) => `${row.map(formatValue).join('|')}\n`).join('');
  return isTuplesOnly
    ? lines
    : `${columns.map(({ name }) => name).join('|')}\n${lines}${countOf(rows.length)}`;
}

export function formatAligned(
  { columns = [], rows = [], note }: QueryResult,
  { title, isBare: isTuplesOnly }: { readonly title?: string; readonly isBare: boolean },
): string {
  const cells = rows.map((row) => row.map((value) => formatValue(value).split('\n')));
  const widths = columns.map(({ name }, i) =>
    Math.max(
      isTuplesOnly ? 0 : name.length,
      ...cells.flatMap((row) => row[i] ?? []).map((line) => line.length),
    ),
  );
  const lines: string[] = [];
  const whole = widths.reduce((sum, width) => sum + width + 3, -1);
  if (title !== undefined)
    lines.push(`${' '.repeat(Math.max(0, Math.floor((whole - title.length) / 2)))}${title}`);
  if (!isTuplesOnly) {
    lines.push(columns.map(({ name }, i) => ` ${centred(name, widths[i] ?? 0)} `).join('|'));
    lines.push(widths.map((width) => '-'.repeat(width + 2)).join('+'));
  }
  for (const row of cells) {
    const height = Math.max(...row.map((cell) => cell.length));
    for (let line = 0; line < height; line++) {
      lines.push(
        row
          .map((cell, i) => {
            const isLast = i === row.length - 1;
            const text = cell[line] ?? '';
            const width = widths[i] ?? 0;
            if (columns[i]?.isNumeric) return ` ${text.padStart(width)}${isLast ? '' : ' '}`;
            const more = line + 1 < cell.length ? '+' : isLast ? '' : ' ';
            return ` ${isLast && more === '' ? text : text.padEnd(width)}${more}`;
          })
          .join('|'),
      );
    }
  }
  return `${lines.join('\n')}${lines.length === 0 ? '' : '\n'}${isTuplesOnly ? '' : (note ?? countOf(rows.length))}\n`;
}

function centred(text: string, width: number): string {
  const space = width - text.length;
  return `${' '.repeat(Math.floor(space / 2))}${text}${' '.repeat(Math.ceil(space / 2))}`;
}
