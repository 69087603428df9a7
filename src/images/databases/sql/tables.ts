/**
 * A server's databases and their storage on disk, so that a volume keeps them after the Pod is
 * gone.
 */
import type { Files } from '../../../host/index.ts';
import type { Expression, SqlValue } from './expression.ts';

export interface Column {
  readonly name: string;
  /** As it was declared: `varchar(250)`. */
  readonly type: string;
  readonly isKey: boolean;
  readonly isUnique: boolean;
  readonly isRequired: boolean;
  /** Whether the column auto-increments. */
  readonly isCounted: boolean;
  readonly otherwise: Expression;
}

export interface Table {
  readonly columns: readonly Column[];
  rows: readonly (readonly SqlValue[])[];
  /** The next value of an auto-increment column. */
  next: number;
}

export type Database = Map<string, Table>;

export class Databases {
  readonly all = new Map<string, Database>();
  private readonly files: Files;
  private readonly path: string;

  /** @param path the file that stores all databases. */
  constructor(files: Files, path: string) {
    this.files = files;
    this.path = path;
    const saved = files.read(path);
    if (saved === undefined) return;
    for (const [name, tables] of JSON.parse(saved) as [string, [string, Table][]][]) {
      this.all.set(name, new Map(tables));
    }
  }

  save(): void {
    const all = [...this.all].map(([name, tables]) => [name, [...tables]]);
    this.files.write(this.path, JSON.stringify(all));
  }
}

/** Creates an empty table with text columns. */
export const textTable = (names: readonly string[]): Table => ({
  columns: names.map((name) => ({
    name,
    type: 'char(255)',
    isKey: false,
    isUnique: false,
    isRequired: true,
    isCounted: false,
    otherwise: { type: 'value', value: '' },
  })),
  rows: [],
  next: 1,
});

export const isNumeric = ({ type }: Column): boolean =>
  /^(int|integer|bigint|smallint|tinyint|serial|bigserial|decimal|numeric|float|double|real)/i.test(
    type,
  );
