/** Converts the director's `kubectl get` row into name and value pairs. */
import type { Inspection } from '../../../worker/protocol.ts';

type Tables = Inspection['tables'];

export const columnFacts = (tables: Tables): (readonly [name: string, value: string])[] =>
  tables
    .filter(({ title }) => title === 'Columns')
    .flatMap(({ columns, rows }) =>
      columns.map((name, at) => [name.toUpperCase(), rows[0]?.[at] ?? ''] as const),
    )
    .filter(([, value]) => !/^(<none>|<unset>|)$/.test(value));

export const otherTables = (tables: Tables): Tables =>
  tables.filter(({ title }) => title !== 'Columns');
