import { type Expression, type SqlParser } from './expression.ts';
import { SqlError } from './sql-error.ts';
import type { SqlSession } from './session.ts';
import type { Column } from './tables.ts';
import { commandResult, type QueryResult } from './query-result.ts';

/** Parses and runs the rest of a `CREATE TABLE` statement. */
export function createTable(session: SqlSession, reader: SqlParser): QueryResult {
  const ifNotExists = reader.accept('if', 'not', 'exists');
  const first = reader.name();
  const second = reader.accept('.') ? reader.name() : undefined;
  const database = second === undefined || !session.isMysql ? session.database : first;
  const name = second ?? first;
  if (database !== undefined) session.authorize('CREATE', [database, name]);
  const tables = session.tablesOf(database);
  reader.expect('(');
  const keys: string[] = [];
  const columns: Column[] = [];
  reader.list(() => {
    refuseClauses(reader, ['foreign key', 'constraint', 'unique', 'check', 'fulltext']);
    if (reader.accept('primary', 'key')) keys.push(...namesIn(reader));
    else if (session.isMysql && (reader.accept('key') || reader.accept('index'))) {
      if (reader.next.text !== '(') reader.name();
      namesIn(reader);
    } else columns.push(column(reader));
  });
  reader.expect(')');
  // `ENGINE=InnoDB DEFAULT CHARSET=utf8`
  reader.skipRest();
  if (tables.has(name)) {
    if (ifNotExists) return commandResult('CREATE TABLE');
    throw new SqlError('table-exists', [name]);
  }
  const keyed = columns.map((one) =>
    keys.includes(one.name) ? { ...one, isKey: true, isRequired: true } : one,
  );
  tables.set(name, { columns: keyed, rows: [], next: 1 });
  return commandResult('CREATE TABLE');
}

/** Throws if one of these clauses, which are valid but not simulated, comes next. */
function refuseClauses(reader: SqlParser, clauses: readonly string[]): void {
  const found = clauses.find((clause) => reader.accept(...clause.split(' ')));
  if (found !== undefined) throw new SqlError('unsupported', [found.toUpperCase()]);
}

function namesIn(reader: SqlParser): string[] {
  reader.expect('(');
  const names = reader.list(() => reader.name());
  reader.expect(')');
  return names;
}

function column(reader: SqlParser): Column {
  const name = reader.name();
  const type = typeName(reader);
  let isKey = false;
  let isUnique = false;
  let isRequired = false;
  let isCounted = /serial$/.test(type);
  let otherwise: Expression = { type: 'value', value: null };
  for (;;) {
    refuseClauses(reader, ['check', 'on update']);
    if (reader.accept('primary', 'key')) isKey = true;
    else if (reader.accept('not', 'null')) isRequired = true;
    else if (reader.accept('unique')) isUnique = true;
    else if (reader.accept('auto_increment')) isCounted = true;
    else if (reader.accept('generated')) {
      while (!reader.accept('identity'))
        if (reader.take().kind === 'end') throw reader.syntaxError();
      isCounted = true;
    } else if (reader.accept('default')) otherwise = reader.expression(4);
    else if (
      reader.accept('comment') ||
      reader.accept('collate') ||
      reader.accept('character', 'set')
    )
      reader.take();
    else if (reader.accept('references')) throw new SqlError('unsupported', ['FOREIGN KEY']);
    else if (!reader.accept('null')) break;
  }
  return { name, type, isKey, isUnique, isRequired: isRequired || isKey, isCounted, otherwise };
}

function typeName(reader: SqlParser): string {
  let type = reader.name().toLowerCase();
  if (reader.accept('varying')) type += ' varying';
  if (reader.accept('(')) {
    type += `(${reader.list(() => reader.take().text).join(',')})`;
    reader.expect(')');
  }
  for (const more of ['unsigned', 'precision']) if (reader.accept(more)) type += ` ${more}`;
  return { integer: 'int', serial: 'serial', bool: 'tinyint(1)' }[type] ?? type;
}
