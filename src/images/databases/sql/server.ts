/** The network side of a database server: handles logins and statements. */
import type { Process } from '../../../host/index.ts';
import { SqlError } from './sql-error.ts';
import { type SqlDialect, SqlSession } from './session.ts';
import type { Databases } from './tables.ts';
import type { SqlAnswer, SqlRequest } from './wire.ts';

export interface SqlServer {
  readonly port: number;
  readonly version: string;
  readonly databases: Databases;
  readonly dialect: SqlDialect;
  /** Returns an error message if the login is rejected. */
  loginError(login: SqlRequest & { type: 'sql-login' }, client: string): string | undefined;
  /** Formats an error as this server does. */
  formatError(problem: SqlError, text: string): string;
}

/** Listens on the server's port. Returns false if the port is in use. */
export function serveSql(process: Process, server: SqlServer): boolean {
  let connections = 7;
  const listener = process.net.listen(process, server.port, () => {
    let session: SqlSession | undefined;
    connections += 1;
    const id = connections;
    return {
      received(payload, connection) {
        const request = payload as SqlRequest;
        const client = connection.remote.ip;
        const send = (answer: SqlAnswer) => connection.send(answer, answer.type);
        if (request.type === 'sql-login') {
          const text = server.loginError(request, client);
          if (text !== undefined) return send({ type: 'sql-refused', text });
          session = new SqlSession(server.databases, server.dialect, { ...request, client });
          return send({ type: 'sql-ready', version: server.version, id });
        }
        if (request.type === 'sql' && session !== undefined)
          send(runStatement(server, session, request.text));
        return undefined;
      },
    };
  });
  return listener !== undefined;
}

/** Runs one statement. */
export function runStatement(server: SqlServer, session: SqlSession, text: string): SqlAnswer {
  try {
    return { type: 'sql-outcome', outcome: session.run(text), database: session.database };
  } catch (problem) {
    if (!(problem instanceof SqlError)) throw problem;
    return { type: 'sql-refused', text: server.formatError(problem, text) };
  }
}
