import type { SqlValue } from './expression.ts';

/** The result of an SQL statement. */
export interface QueryResult {
  /** PostgreSQL's command tag, such as `INSERT 0 1`. */
  readonly tag: string;
  readonly count: number;
  readonly columns?: readonly { readonly name: string; readonly isNumeric: boolean }[];
  readonly rows?: readonly (readonly SqlValue[])[];
  /** A footer to print instead of the row count. */
  readonly note?: string;
  /** A message that psql prints before the result. */
  readonly notice?: string;
}

export const commandResult = (tag: string, count = 0): QueryResult => ({ tag, count });

export const singleColumnResult = (name: string, values: readonly string[]): QueryResult => ({
  tag: 'SHOW',
  count: values.length,
  columns: [{ name, isNumeric: false }],
  rows: values.map((value) => [value]),
});
