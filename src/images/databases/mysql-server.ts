/**
 * The MySQL server as its official image starts it: the entry point initializes the databases once.
 */
import { type Daemon, type Process, type Program, parentOf } from '../../host/index.ts';
import { sha256 } from '../../lib/sha256.ts';
import { formatMicroTime, formatTime } from '../../kernel/calendar.ts';
import type { SqlErrorKind, SqlError } from './sql/sql-error.ts';
import { runStatement, serveSql, type SqlServer } from './sql/server.ts';
import { type SqlDialect, SqlSession } from './sql/session.ts';
import { Databases, type Table } from './sql/tables.ts';
import { splitStatements } from './sql/tokens.ts';

const dataFolder = '/var/lib/mysql';
const dataFile = `${dataFolder}/ibdata1`;
const scripts = '/docker-entrypoint-initdb.d';

export interface MysqlFlavor {
  readonly name: 'MySQL' | 'MariaDB';
  /** `8.0.42`. */
  readonly version: string;
  /** The product name that the server reports to clients. */
  readonly banner: string;
}

interface Settings {
  readonly password: string | undefined;
  readonly database: string | undefined;
  readonly user: string | undefined;
  readonly userPassword: string | undefined;
}

/**
 * Reads the settings from environment variables, or from the files that `…_FILE` variables name.
 */
function settingsOf(process: Process, flavour: MysqlFlavor): Settings {
  const { env, files } = process;
  const setting = (name: string): string | undefined => {
    const names =
      flavour.name === 'MariaDB' ? [`MARIADB_${name}`, `MYSQL_${name}`] : [`MYSQL_${name}`];
    for (const one of names) {
      const path = env[`${one}_FILE`];
      const value = env[one] ?? (path === undefined ? undefined : files.read(path)?.trimEnd());
      if (value !== undefined && value !== '') return value;
    }
    return undefined;
  };
  const mayBeEmpty = setting('ALLOW_EMPTY_PASSWORD') ?? setting('RANDOM_ROOT_PASSWORD');
  return {
    password: setting('ROOT_PASSWORD') ?? (mayBeEmpty === undefined ? undefined : ''),
    database: setting('DATABASE'),
    user: setting('USER'),
    userPassword: setting('PASSWORD'),
  };
}

export const mysqlServer = (flavour: MysqlFlavor): Program => ({
  name: 'mysqld',
  becomes: (args) => {
    const [, first = 'mysqld'] = args;
    return first.startsWith('-') || /^(mysqld|mariadbd)$/.test(first) ? undefined : args.slice(1);
  },
  start: (process) => new MysqlServer(process, flavour).start(),
});

type Step = { readonly step: 'initialize' | 'serve' };

class MysqlServer {
  private readonly process: Process;
  private readonly flavour: MysqlFlavor;
  private readonly settings: Settings;

  constructor(process: Process, flavour: MysqlFlavor) {
    this.process = process;
    this.flavour = flavour;
    this.settings = settingsOf(process, flavour);
  }

  start(): Daemon {
    const { process } = this;
    this.note(`Entrypoint script for ${this.flavour.name} Server ${this.flavour.version} started.`);
    const isNew = process.files.read(dataFile) === undefined;
    if (isNew && this.settings.password === undefined) return this.failWithoutPassword();
    if (isNew) this.note('Initializing database files');
    // Initializing a new data directory takes longer.
    process.after(isNew ? 6000 : 1200, { step: isNew ? 'initialize' : 'serve' } satisfies Step);
    return {
      receive: ({ step }: Step) => {
        if (step === 'initialize' && !this.initialize()) process.end(1);
        else this.serve();
      },
      signal: (signal) => {
        if (signal !== 'SIGTERM') return false;
        this.log(
          'MY-013172',
          `Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: ${this.flavour.version}).`,
        );
        this.log(
          'MY-010910',
          `/usr/sbin/mysqld: Shutdown complete (mysqld ${this.flavour.version})  ${this.flavour.banner}.`,
        );
        process.end(0);
        return true;
      },
    };
  }

  private failWithoutPassword(): Daemon {
    this.process.printError(
      `${this.stamp()} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n` +
        '    You need to specify one of the following as an environment variable:\n' +
        '    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD\n',
    );
    this.process.end(1);
    return {};
  }

  private stamp(): string {
    return formatTime(this.process.site.clock).replace('T', ' ').replace('Z', '+00:00');
  }

  private note(text: string): void {
    this.process.print(`${this.stamp()} [Note] [Entrypoint]: ${text}\n`);
  }

  private log(code: string, text: string): void {
    const at = formatMicroTime(this.process.site.clock);
    this.process.printError(`${at} 0 [System] [${code}] [Server] ${text}\n`);
  }

  /** Initializes an empty data directory, as the entry point does. Returns false on failure. */
  private initialize(): boolean {
    const { process, settings } = this;
    process.files.makeDirectory(dataFolder);
    const databases = new Databases(process.files, dataFile);
    for (const name of ['information_schema', 'mysql', 'performance_schema', 'sys']) {
      databases.all.set(name, new Map());
    }
    const users = [
      ['%', 'root', digest(settings.password ?? '')],
      ['localhost', 'root', digest(settings.password ?? '')],
    ];
    this.note('Database files initialized');
    this.note('Starting temporary server');
    this.note('Temporary server started.');
    if (settings.database !== undefined) {
      this.note(`Creating database ${settings.database}`);
      databases.all.set(settings.database, new Map());
    }
    if (settings.user !== undefined) {
      this.note(`Creating user ${settings.user}`);
      users.push(['%', settings.user, digest(settings.userPassword ?? '')]);
    }
    databases.all.get('mysql')?.set('user', userTable(users));
    databases.save();
    if (!this.runScripts(databases)) return false;
    this.note('Stopping temporary server');
    this.note('Temporary server stopped');
    this.note(`${this.flavour.name} init process done. Ready for start up.`);
    return true;
  }

  /** Runs the SQL files in /docker-entrypoint-initdb.d. */
  private runScripts(databases: Databases): boolean {
    const { process, settings } = this;
    for (const name of process.files.list(scripts) ?? []) {
      const path = `${scripts}/${name}`;
      const text = process.files.read(path);
      if (text === undefined || !name.endsWith('.sql')) continue;
      this.note(`/usr/local/bin/docker-entrypoint.sh: running ${path}`);
      const server = this.server(databases);
      const session = new SqlSession(databases, server.dialect, {
        user: 'root',
        client: 'localhost',
        database: settings.database ?? '',
      });
      const { whole, rest } = splitStatements(text);
      for (const statement of rest.trim() === '' ? whole : [...whole, rest]) {
        const result = runStatement(server, session, statement);
        if (result.type !== 'sql-refused') continue;
        process.printError(`${result.text.replace('):', ') at line 1:')}\n`);
        return false;
      }
    }
    return true;
  }

  private serve(): void {
    const { process, flavour } = this;
    const { version, banner } = flavour;
    this.log('MY-010116', `/usr/sbin/mysqld (mysqld ${version}) starting as process 1`);
    if (!serveSql(process, this.server(new Databases(process.files, dataFile)))) {
      this.log('MY-010262', "Can't start server: Bind on TCP/IP port: Address already in use");
      process.end(1);
      return;
    }
    const socket = '/var/run/mysqld/mysqld.sock';
    process.files.makeDirectory(parentOf(socket));
    this.log(
      'MY-010931',
      `/usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '${socket}'  port: 3306  ${banner}.`,
    );
  }

  private server(databases: Databases): SqlServer {
    const { process, flavour } = this;
    const now = () => formatTime(process.site.clock).replace('T', ' ').replace('Z', '');
    const dialect: SqlDialect = {
      name: 'mysql',
      facts: {
        now,
        current_timestamp: now,
        curdate: () => now().slice(0, 10),
        version: () => flavour.version,
        '@@version': () => flavour.version,
        '@@hostname': () => process.env['HOSTNAME'] ?? '',
        '@@server_id': () => 1,
        '@@port': () => 3306,
        '@@datadir': () => `${dataFolder}/`,
        '@@read_only': () => 0,
        connection_id: () => 8,
        database: ({ database }) => database ?? null,
        user: ({ user, client }) => `${user}@${client === '127.0.0.1' ? 'localhost' : client}`,
        current_user: ({ user }) => `${user}@%`,
      },
      addUser: (name, host, password) => {
        const users = databases.all.get('mysql')?.get('user');
        if (users !== undefined) users.rows = [...users.rows, [host, name, digest(password)]];
      },
    };
    return {
      port: 3306,
      version: `${flavour.version} ${flavour.banner}`,
      databases,
      dialect,
      loginError: ({ user, password, database }, client) => {
        const rows = databases.all.get('mysql')?.get('user')?.rows ?? [];
        if (!rows.some(([, name, secret]) => name === user && secret === digest(password))) {
          const from = client === '127.0.0.1' ? 'localhost' : client;
          return `ERROR 1045 (28000): Access denied for user '${user}'@'${from}' (using password: ${password === '' ? 'NO' : 'YES'})`;
        }
        if (database !== '' && !databases.all.has(database))
          return `ERROR 1049 (42000): Unknown database '${database}'`;
        return undefined;
      },
      formatError: formatMysqlError,
    };
  }
}

/** Hashes a password for storage. */
const digest = (password: string): string =>
  password === ''
    ? ''
    : `*${[...sha256(password)]
        .map((part) => part.toString(16).padStart(8, '0'))
        .join('')
        .slice(0, 40)
        .toUpperCase()}`;

function userTable(rows: Table['rows']): Table {
  const column = (name: string, isKey: boolean) => ({
    name,
    type: 'char(255)',
    isKey,
    isUnique: false,
    isRequired: true,
    isCounted: false,
    otherwise: { type: 'value', value: '' } as const,
  });
  return {
    columns: [column('Host', false), column('User', false), column('authentication_string', false)],
    rows,
    next: 1,
  };
}

const syntaxHelp =
  'You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for ' +
  'the right syntax to use near';

const errorMessages: Readonly<Record<SqlErrorKind, (names: readonly string[]) => string>> = {
  syntax: ([rest = '']) => `1064 (42000): ${syntaxHelp} '${rest.slice(0, 80)}' at line 1`,
  'no-database-selected': () => '1046 (3D000): No database selected',
  'no-database': ([name, , isDrop]) =>
    isDrop === undefined
      ? `1049 (42000): Unknown database '${name}'`
      : `1008 (HY000): Can't drop database '${name}'; database doesn't exist`,
  'database-exists': ([name]) => `1007 (HY000): Can't create database '${name}'; database exists`,
  'no-table': ([name, database, isDrop]) =>
    isDrop === undefined
      ? `1146 (42S02): Table '${database}.${name}' doesn't exist`
      : `1051 (42S02): Unknown table '${database}.${name}'`,
  'table-exists': ([name]) => `1050 (42S01): Table '${name}' already exists`,
  'no-column': ([name, place]) => `1054 (42S22): Unknown column '${name}' in '${place}'`,
  'column-count': () => "1136 (21S01): Column count doesn't match value count at row 1",
  duplicate: ([value, column, kind]) =>
    `1062 (23000): Duplicate entry '${value}' for key '${kind === 'key' ? 'PRIMARY' : column}'`,
  'no-value': ([name]) => `1364 (HY000): Field '${name}' doesn't have a default value`,
  unsupported: ([what]) => `1235 (42000): This version of MySQL doesn't yet support '${what}'`,
  'no-function': ([name]) => `1305 (42000): FUNCTION ${name} does not exist`,
};

const formatMysqlError = ({ kind, names }: SqlError): string =>
  `ERROR ${errorMessages[kind](names)}`;
