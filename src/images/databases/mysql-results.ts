/** The three ways in which the `mysql` client prints rows. */
import type { SqlValue } from './sql/expression.ts';
import type { QueryResult } from './sql/query-result.ts';

const formatValue = (value: SqlValue): string =>
  value === null ? 'NULL' : typeof value === 'boolean' ? (value ? '1' : '0') : String(value);

export function formatPlain({ columns = [], rows }: QueryResult, isBare: boolean): string {
  if (rows === undefined || rows.length === 0) return '';
  const lines = rows.map((row) => row.map(formatValue).join('\t'));
  return `${(isBare ? lines : [columns.map(({ name }) => name).join('\t'), ...lines]).join('\n')}\n`;
}

export function formatTable({ columns = [], rows }: QueryResult): string {
  if (rows === undefined || rows.length === 0) return '';
  const cells = rows.map((row) => row.map(formatValue));
  const widths = columns.map(({ name }, i) =>
    Math.max(name.length, ...cells.map((row) => row[i]?.length ?? 0)),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const head = `|${columns.map(({ name }, i) => ` ${name.padEnd(widths[i] ?? 0)} `).join('|')}|`;
  const body = cells.map(
    (row) =>
      `|${row.map((cell, i) => ` ${columns[i]?.isNumeric ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)} `).join('|')}|`,
  );
  return `${[rule, head, rule, ...body, rule].join('\n')}\n`;
}

/** Formats each column on a line of its own, as for `\G`. */
export function formatVertical({ columns = [], rows = [] }: QueryResult, isBare: boolean): string {
  const width = Math.max(0, ...columns.map(({ name }) => name.length));
  const stars = '*'.repeat(27);
  return rows
    .flatMap((row, at) => [
      `${stars} ${at + 1}. row ${stars}\n`,
      ...columns.map(
        ({ name }, i) =>
          `${isBare ? '' : `${name.padStart(width)}: `}${formatValue(row[i] ?? null)}\n`,
      ),
    ])
    .join('');
}
