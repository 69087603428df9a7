/** The layout of a description as data, and the function that writes it. */
import type { DescribeWriter } from './writer.ts';

export type Value = string | number | boolean | null | undefined;

/**
 * A part of a description: a line, some fields, or a list of parts. `false` and `undefined` show
 * nothing. A function writes its own text.
 */
export type Rows =
  | string
  | Fields
  | readonly Rows[]
  | false
  | undefined
  | ((w: DescribeWriter, indent: string) => void);

/** Values by title. A list goes below its title, indented. An undefined value hides its title. */
export interface Fields {
  readonly [title: string]: Value | readonly Rows[];
}

export function writeRows(w: DescribeWriter, rows: Rows, indent = ''): void {
  if (typeof rows === 'string') w.write(0, `${indent}${rows}\n`);
  else if (typeof rows === 'function') rows(w, indent);
  else if (Array.isArray(rows)) for (const row of rows) writeRows(w, row, indent);
  else if (rows) {
    for (const [title, value] of Object.entries(rows)) {
      if (Array.isArray(value)) writeRows(w, [`${title}:`, indented(2, value)], indent);
      else if (value !== undefined) w.field(0, indent + title, value);
    }
  }
}

export const indented =
  (spaces: number, rows: Rows): Rows =>
  (w, indent) =>
    writeRows(w, rows, indent + ' '.repeat(spaces));

/** Turns pairs into fields that show even without a value. */
export const pairRows = (pairs: readonly (readonly [string, Value])[]): Rows[] =>
  pairs.map(([title, value]) => ({ [title]: value ?? '' }));

/** Lays out a table. The dashes are as long as each title, unless `dashes` gives their number. */
export const table = (
  titles: readonly string[],
  cells: readonly (readonly Value[])[],
  { dashes = {}, separator = '\t' }: { dashes?: Record<string, number>; separator?: string } = {},
): Rows[] => [
  titles.join('\t'),
  titles.map((title) => '-'.repeat(dashes[title] ?? title.length)).join('\t'),
  cells.map((row) => row.join(separator)),
];

/** Joins lines into one value, with each below the first. */
export const stacked = (lines: readonly string[] = [], indent = ''): string =>
  lines.length === 0 ? '<none>' : lines.join(`\n${indent}\t`);

/** Returns undefined for an empty list, which hides its field. */
export const nonEmpty = <T>(items: readonly T[] | undefined): readonly T[] | undefined =>
  items?.length ? items : undefined;

/** Formats a value, unless it is undefined. */
export const ifSet = <T, R>(value: T | undefined, format: (value: T) => R): R | undefined =>
  value === undefined ? undefined : format(value);
