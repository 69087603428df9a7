/**
 * MySQL's privileges, and the statements GRANT, REVOKE and SHOW GRANTS.
 *
 * Simplified (Container images): In MySQL and MariaDB, privileges belong to a user name, whatever
 * its host, and there are no roles. In PostgreSQL, every role that can log in may do everything.
 */
import { readAccount } from './accounts.ts';
import type { SqlParser } from './expression.ts';
import { commandResult, type QueryResult, singleColumnResult } from './query-result.ts';
import type { SqlSession } from './session.ts';
import { SqlError } from './sql-error.ts';
import { type Databases, type Table, textTable } from './tables.ts';

/** A database and a table. `*` stands for all of them. */
export type PrivilegeLevel = readonly [database: string, table: string];

export const allPrivileges = 'ALL PRIVILEGES';
export const grantOption = 'GRANT OPTION';

/** Returns the table that holds the privileges of every level, one in each row. */
function privilegeTable({ all }: Databases): Table {
  const tables = all.get('mysql');
  const table = tables?.get('tables_priv') ?? textTable(['User', 'Db', 'Table_name', 'Table_priv']);
  tables?.set('tables_priv', table);
  return table;
}

const grantsOf = (databases: Databases, user: string) =>
  privilegeTable(databases)
    .rows.filter(([name]) => name === user)
    .map((row) => ({ database: String(row[1]), table: String(row[2]), privilege: String(row[3]) }));

export function grant(
  databases: Databases,
  user: string,
  privileges: readonly string[],
  level: PrivilegeLevel,
): void {
  const table = privilegeTable(databases);
  const rows = [...table.rows, ...privileges.map((privilege) => [user, ...level, privilege])];
  table.rows = [...new Map(rows.map((row) => [JSON.stringify(row), row])).values()];
}

export function hasPrivilege(
  { databases, user }: SqlSession,
  wanted: string,
  level: PrivilegeLevel,
): boolean {
  return grantsOf(databases, user).some(
    ({ database, table, privilege }) =>
      (database === '*' || database === level[0]) &&
      (table === '*' || table === level[1]) &&
      (privilege === wanted || (privilege === allPrivileges && wanted !== grantOption)),
  );
}

/** Whether a user may see and select a database. */
export const mayUseDatabase = (databases: Databases, user: string, name: string): boolean =>
  name.endsWith('_schema') ||
  grantsOf(databases, user).some(({ database }) => database === '*' || database === name);

/** Runs the rest of `GRANT` or `REVOKE`. */
export function changePrivileges(
  session: SqlSession,
  reader: SqlParser,
  verb: 'GRANT' | 'REVOKE',
): QueryResult {
  const { databases } = session;
  const privileges = reader.list(() => readPrivilege(reader));
  if (!reader.accept('on')) throw new SqlError('unsupported', [`this form of ${verb}`]);
  const level = readLevel(session, reader);
  reader.expect(verb === 'GRANT' ? 'to' : 'from');
  const [user, host] = readAccount(reader);
  const accounts = session.dialect.accounts;
  // MySQL 8 no longer lets GRANT create a user.
  const hasPassword = accounts?.grantCreates === true && reader.accept('identified', 'by');
  const password = hasPassword ? reader.take().text : undefined;
  if (reader.accept('with', 'grant', 'option')) privileges.push(grantOption);
  reader.expectEnd();
  session.authorize(grantOption, level);
  if (password !== undefined) accounts?.setPassword(user, host, password);
  if (accounts?.has(user, host) !== true)
    throw new SqlError(verb === 'GRANT' ? 'no-grantee' : 'no-grant', [user, host]);
  if (verb === 'GRANT') {
    grant(
      databases,
      user,
      privileges.filter((one) => one !== 'USAGE'),
      level,
    );
    return commandResult(verb);
  }
  const table = privilegeTable(databases);
  const own = table.rows.filter(
    (row) => row[0] === user && row[1] === level[0] && row[2] === level[1],
  );
  if (own.length === 0 && level[0] !== '*') throw new SqlError('no-grant', [user, host]);
  const isAll = privileges.includes(allPrivileges);
  if (!isAll && own.some((row) => row[3] === allPrivileges))
    throw new SqlError('unsupported', [`revoking a part of ${allPrivileges}`]);
  const revoked = own.filter((row) => isAll || privileges.includes(String(row[3])));
  table.rows = table.rows.filter((row) => !revoked.includes(row));
  return commandResult(verb);
}

function readPrivilege(reader: SqlParser): string {
  const words = [reader.name()];
  while (reader.next.kind === 'word' && !/^(on|to|from)$/i.test(reader.next.text))
    words.push(reader.name());
  const privilege = words.join(' ').toUpperCase();
  return privilege === 'ALL' ? allPrivileges : privilege;
}

function readLevel(session: SqlSession, reader: SqlParser): PrivilegeLevel {
  const readPart = () => (reader.accept('*') ? '*' : reader.name());
  const first = readPart();
  if (reader.accept('.')) return [first, readPart()];
  if (session.database === undefined) throw new SqlError('no-database-selected');
  return [session.database, first];
}

/** Runs the rest of `SHOW GRANTS`. */
export function showGrants(session: SqlSession, reader: SqlParser): QueryResult {
  const isOwn = !reader.accept('for') || reader.accept('current_user');
  if (isOwn) reader.accept('(', ')');
  const [user, host] = isOwn ? [session.user, session.accountHost] : readAccount(reader);
  if (session.dialect.accounts?.has(user, host) !== true)
    throw new SqlError('no-grant', [user, host]);
  const quote = (name: string) => (name === '*' ? name : `\`${name}\``);
  const levels = new Map<string, string[]>([['*.*', []]]);
  for (const { database, table, privilege } of grantsOf(session.databases, user)) {
    const level = `${quote(database)}.${quote(table)}`;
    levels.set(level, [...(levels.get(level) ?? []), privilege]);
  }
  const lines = [...levels].map(([level, privileges]) => {
    const list = privileges.filter((one) => one !== grantOption).join(', ') || 'USAGE';
    const option = privileges.includes(grantOption) ? ' WITH GRANT OPTION' : '';
    return `GRANT ${list} ON ${level} TO ${quote(user)}@${quote(host)}${option}`;
  });
  return singleColumnResult(`Grants for ${user}@${host}`, lines);
}
