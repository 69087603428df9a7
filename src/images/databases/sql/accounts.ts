/**
 * The statements that create a user and change a password.
 *
 * Simplified (Container images): In MySQL, MariaDB and PostgreSQL, every user who can log in may do
 * everything. `GRANT` is accepted and changes nothing.
 */
import type { SqlParser } from './expression.ts';
import { commandResult, type QueryResult } from './query-result.ts';
import { SqlError } from './sql-error.ts';

/** A server's users. PostgreSQL ignores the host. */
export interface Accounts {
  has(name: string, host: string): boolean;
  setPassword(name: string, host: string, password: string): void;
}

/** Runs the rest of `CREATE USER` or `ALTER USER`, in the syntax of either server. */
export function changeAccount(
  accounts: Accounts,
  reader: SqlParser,
  verb: 'CREATE' | 'ALTER',
): QueryResult {
  const isOptional = reader.accept('if', 'not', 'exists');
  const name = reader.take().text;
  // Without quotes, `@localhost` is one token.
  const hasHost = reader.accept('@') || reader.next.kind === 'variable';
  const host = hasHost ? reader.take().text.replace(/^@/, '') : '%';
  let password: string | undefined;
  while (reader.next.kind !== 'end') {
    if (reader.accept('by') || reader.accept('password')) password = reader.take().text;
    else reader.take();
  }
  const exists = accounts.has(name, host);
  if (exists && isOptional) return commandResult('CREATE ROLE');
  if (exists === (verb === 'CREATE')) throw new SqlError('account', [name, host, verb]);
  if (verb === 'ALTER' && password === undefined)
    throw new SqlError('unsupported', ['ALTER USER without a password']);
  accounts.setPassword(name, host, password ?? '');
  return commandResult(`${verb} ROLE`);
}
