/** The PostgreSQL server as its official image starts it: the entry point runs initdb once. */
import { type Daemon, type Process, type Program } from '../../host/index.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import type { SqlErrorKind, SqlError } from './sql/sql-error.ts';
import { runStatement, serveSql, type SqlServer } from './sql/server.ts';
import { type SqlDialect, SqlSession } from './sql/session.ts';
import { Databases } from './sql/tables.ts';
import { splitStatements } from './sql/tokens.ts';

const scripts = '/docker-entrypoint-initdb.d';

const uninitialized = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`;

interface Owner {
  readonly user: string;
  readonly password: string;
  readonly isTrusting: boolean;
}

/** @param build `16.9 (Debian 16.9-1.pgdg120+1)`. */
export const postgresServer = (build: string): Program => ({
  name: 'postgres',
  becomes: (args) => {
    const [, first = 'postgres'] = args;
    return first.startsWith('-') || first === 'postgres' ? undefined : args.slice(1);
  },
  start: (process) => new PostgresServer(process, build).start(),
});

type Step = { readonly step: 'initialize' | 'serve' };

class PostgresServer {
  private readonly process: Process;
  private readonly build: string;
  private readonly folder: string;

  constructor(process: Process, build: string) {
    this.process = process;
    this.build = build;
    this.folder = process.env['PGDATA'] ?? '/var/lib/postgresql/data';
  }

  private get dataFile(): string {
    return `${this.folder}/base/databases`;
  }

  start(): Daemon {
    const { process, folder } = this;
    const { files } = process;
    const isNew = files.read(`${folder}/PG_VERSION`) === undefined;
    if (isNew && !this.mayInitialize()) return {};
    if (!isNew) {
      process.print(
        '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
      );
    }
    process.after(isNew ? 2500 : 150, { step: isNew ? 'initialize' : 'serve' } satisfies Step);
    return {
      receive: ({ step }: Step) => {
        if (step === 'initialize' && !this.initialize()) process.end(3);
        else this.serve();
      },
      signal: (signal) => {
        if (!['SIGTERM', 'SIGINT', 'SIGQUIT'].includes(signal)) return false;
        this.log(`received ${signal === 'SIGTERM' ? 'smart' : 'fast'} shutdown request`);
        this.log('database system is shut down');
        process.end(0);
        return true;
      },
    };
  }

  private mayInitialize(): boolean {
    const { process, folder } = this;
    const { env, files } = process;
    if (this.password() === '' && env['POSTGRES_HOST_AUTH_METHOD'] !== 'trust') {
      process.printError(uninitialized);
      process.end(1);
      return false;
    }
    if ((files.list(folder) ?? []).length === 0) return true;
    process.printError(
      `initdb: error: directory "${folder}" exists but is not empty\n` +
        `initdb: hint: If you want to create a new database system, either remove or empty the directory "${folder}" ` +
        `or run initdb with an argument other than "${folder}".\n`,
    );
    process.end(1);
    return false;
  }

  private password(): string {
    const { env, files } = this.process;
    const path = env['POSTGRES_PASSWORD_FILE'];
    return (
      env['POSTGRES_PASSWORD'] ?? (path === undefined ? '' : (files.read(path)?.trimEnd() ?? ''))
    );
  }

  private log(text: string): void {
    const at = formatMicroTime(this.process.site.clock)
      .replace('T', ' ')
      .replace(/\d{3}Z$/, ' UTC');
    this.process.printError(`${at} [1] LOG:  ${text}\n`);
  }

  private initialize(): boolean {
    const { process, folder } = this;
    const { files, env } = process;
    const user = env['POSTGRES_USER'] ?? 'postgres';
    const own = env['POSTGRES_DB'] ?? user;
    const owner: Owner = {
      user,
      password: this.password(),
      isTrusting: env['POSTGRES_HOST_AUTH_METHOD'] === 'trust',
    };
    for (const name of ['base', 'global', 'pg_wal']) files.makeDirectory(`${folder}/${name}`);
    files.write(`${folder}/PG_VERSION`, `${Number.parseInt(this.build, 10)}\n`);
    files.write(
      `${folder}/postgresql.conf`,
      "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n",
    );
    files.write(
      `${folder}/pg_hba.conf`,
      'local all all trust\nhost all all 127.0.0.1/32 trust\nhost all all all scram-sha-256\n',
    );
    files.write(`${folder}/global/pg_authid`, JSON.stringify(owner), 0o600);
    const databases = new Databases(files, this.dataFile);
    for (const name of ['postgres', 'template0', 'template1', own])
      databases.all.set(name, new Map());
    databases.save();
    process.print(
      `The files belonging to this database system will be owned by user "postgres".\n` +
        'This user must also own the server process.\n\n' +
        `fixing permissions on existing directory ${folder} ... ok\ncreating subdirectories ... ok\n` +
        'selecting default max_connections ... 100\nselecting default shared_buffers ... 128MB\n' +
        'creating configuration files ... ok\nrunning bootstrap script ... ok\n' +
        'performing post-bootstrap initialization ... ok\nsyncing data to disk ... ok\n\n\n' +
        `Success. You can now start the database server using:\n\n    pg_ctl -D ${folder} -l logfile start\n\n` +
        `${own === 'postgres' ? '' : 'CREATE DATABASE\n\n\n'}`,
    );
    if (!this.runScripts(databases, owner.user, own)) return false;
    process.print('\nPostgreSQL init process complete; ready for start up.\n\n');
    return true;
  }

  /** Runs the SQL files in /docker-entrypoint-initdb.d. */
  private runScripts(databases: Databases, user: string, database: string): boolean {
    const { process } = this;
    const entryPoint = '/usr/local/bin/docker-entrypoint.sh';
    const names = (process.files.list(scripts) ?? []).filter((name) => name.endsWith('.sql'));
    if (names.length === 0) process.print(`${entryPoint}: ignoring ${scripts}/*\n`);
    const server = this.server(databases);
    for (const name of names) {
      const path = `${scripts}/${name}`;
      process.print(`${entryPoint}: running ${path}\n`);
      const session = new SqlSession(databases, server.dialect, {
        user,
        client: 'local',
        database,
      });
      for (const statement of splitStatements(process.files.read(path) ?? '').whole) {
        const result = runStatement(server, session, `${statement};`);
        if (result.type === 'sql-refused') {
          process.printError(`psql:${path}:1: ${result.text}\n`);
          return false;
        }
        if (result.type === 'sql-outcome') process.print(`${result.outcome.tag}\n`);
      }
    }
    return true;
  }

  private serve(): void {
    const { process, build } = this;
    this.log(
      `starting PostgreSQL ${build} on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14) 12.2.0, 64-bit`,
    );
    if (!serveSql(process, this.server(new Databases(process.files, this.dataFile)))) {
      this.log('could not bind IPv4 address "0.0.0.0": Address already in use');
      process.end(1);
      return;
    }
    this.log('listening on IPv4 address "0.0.0.0", port 5432');
    this.log('listening on IPv6 address "::", port 5432');
    this.log('listening on Unix socket "/var/run/postgresql/.s.PGSQL.5432"');
    this.log('database system is ready to accept connections');
  }

  private server(databases: Databases): SqlServer {
    const { process, build, folder } = this;
    const owner = JSON.parse(process.files.read(`${folder}/global/pg_authid`) ?? '{}') as Owner;
    const now = () => formatMicroTime(process.site.clock).replace('T', ' ').replace('Z', '+00');
    const dialect: SqlDialect = {
      name: 'postgresql',
      facts: {
        now,
        current_timestamp: now,
        current_date: () => now().slice(0, 10),
        version: () =>
          `PostgreSQL ${build} on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14) 12.2.0, 64-bit`,
        current_user: ({ user }) => user,
        session_user: ({ user }) => user,
        current_database: ({ database }) => database ?? null,
        pg_is_in_recovery: () => false,
      },
    };
    return {
      port: 5432,
      version: build,
      databases,
      dialect,
      loginError: ({ user, password, database }, client) => {
        const isLocal = client === '127.0.0.1';
        if (!isLocal && !owner.isTrusting && (user !== owner.user || password !== owner.password)) {
          return password === ''
            ? 'fe_sendauth: no password supplied'
            : `FATAL:  password authentication failed for user "${user}"`;
        }
        if (user !== owner.user) return `FATAL:  role "${user}" does not exist`;
        return databases.all.has(database)
          ? undefined
          : `FATAL:  database "${database}" does not exist`;
      },
      formatError: formatPostgresError,
    };
  }
}

const errorMessages: Readonly<Record<SqlErrorKind, (names: readonly string[]) => string>> = {
  syntax: ([rest = '']) => {
    const word = /^('[^']*'|\w+|\S)/.exec(rest)?.[0];
    return word === undefined
      ? 'syntax error at end of input'
      : `syntax error at or near "${word}"`;
  },
  'no-database-selected': () => 'no database selected',
  'no-database': ([name]) => `database "${name}" does not exist`,
  'database-exists': ([name]) => `database "${name}" already exists`,
  'no-table': ([name, , isDrop]) =>
    `${isDrop === undefined ? 'relation' : 'table'} "${name}" does not exist`,
  'table-exists': ([name]) => `relation "${name}" already exists`,
  'no-column': ([name]) => `column "${name}" does not exist`,
  'column-count': () => 'INSERT has more expressions than target columns',
  duplicate: ([value, column]) =>
    `duplicate key value violates unique constraint\nDETAIL:  Key (${column})=(${value}) already exists.`,
  'no-value': ([name]) => `null value in column "${name}" violates not-null constraint`,
  unsupported: ([what]) => `${what} is not supported`,
  'no-function': ([name]) => `function ${name}() does not exist`,
};

function formatPostgresError({ kind, names, at }: SqlError, text: string): string {
  const message = `ERROR:  ${errorMessages[kind](names)}`;
  if (at === undefined) return message;
  const before = text.slice(0, at).split('\n');
  const line = text.split('\n')[before.length - 1] ?? '';
  const head = `LINE ${before.length}: `;
  return `${message}\n${head}${line}\n${' '.repeat(head.length + (before.at(-1)?.length ?? 0))}^`;
}
