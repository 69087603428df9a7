/** `mysql` and `mysqladmin`. */
import { type Process, type Program, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { catchStartError, StartError } from '../entry-point.ts';
import { parseOptions, type ParsedOptions, refuseOption } from '../options.ts';
import { readAllInput } from '../standard-input.ts';
import { defaultOptionFiles, defaultSocket, readOptionFiles } from './mysql-options.ts';
import { mysqlClientFlags } from './mysql-settings.ts';
import { MysqlSession } from './mysql-session.ts';
import { connectSocket, connectSql, type SqlConnection } from './sql/wire.ts';

const letters = `h=host P=port u=user p?password D=database e=execute S=socket t=table B=batch s=silent
  N=skip-column-names f=force V=version A=no-auto-rehash ?=help I=help c=comments C=compress E=vertical
  H=html X=xml G=named-commands i=ignore-spaces b=no-beep L=skip-line-numbers n=unbuffered
  o=one-database q=quick r=raw U=safe-updates v=verbose w=wait`;

/** Creates a client that has read its options. They come from the files, then the command line. */
const client = (
  name: string,
  version: string,
  main: (process: Process, options: ParsedOptions) => Coroutine<number>,
): Program => ({
  name,
  main: (process) => {
    function* run(): Coroutine<number> {
      const options = readOptions(process, version);
      if (!options.has('version')) return yield* main(process, options);
      process.print(`${name}  Ver ${version} for Linux on x86_64\n`);
      return 0;
    }
    return catchStartError(process, run());
  },
});

function readOptions(process: Process, version: string): ParsedOptions {
  const { name } = process.program;
  const words = process.args
    .slice(1)
    .map((word) => word.replace(/^--[\w-]+/, (one) => one.replaceAll('_', '-')));
  const own = parseOptions(words, { flags: mysqlClientFlags, letters });
  const { invalid, notSimulated } = own;
  if (invalid?.includes('=') === true)
    throw new StartError(`${name}: [ERROR] unknown variable '${invalid.slice(2)}'.`, 7);
  if (invalid !== undefined)
    throw new StartError(`${name}: [ERROR] unknown option '${invalid}'.`, 2);
  if (notSimulated !== undefined) throw new StartError('', refuseOption(process, notSimulated));
  if (!version.includes('MariaDB') && words.some((word) => /^(-p.|--password=)/.test(word)))
    process.printError(
      `${name}: [Warning] Using a password on the command line interface can be insecure.\n`,
    );
  const only = own.value('defaults-file');
  const usual = [...defaultOptionFiles(process), own.value('defaults-extra-file') ?? '/'];
  const paths = own.has('no-defaults') ? [] : only === undefined ? usual : [only];
  const stored = new Map(readOptionFiles(process, ['client', name], paths));
  return { ...own, value: (option) => own.value(option) ?? stored.get(option) };
}

/** Returns where the client connects. `localhost` means the Unix socket, unless TCP is asked for. */
function targetOf({ env }: Process, options: ParsedOptions) {
  const host = options.value('host') || env['MYSQL_HOST'] || 'localhost';
  const isSocket = host === 'localhost' && options.value('protocol')?.toLowerCase() !== 'tcp';
  const port = Number(options.value('port') ?? env['MYSQL_TCP_PORT'] ?? 3306);
  return { host, port, socket: isSocket ? (options.value('socket') ?? defaultSocket) : undefined };
}

/** Connects and logs in. Returns the connection, or an error message. */
function* login(
  process: Process,
  options: ParsedOptions,
  database = '',
): Coroutine<SqlConnection | string> {
  const { host, port, socket } = targetOf(process, options);
  let password = options.value('password') ?? process.env['MYSQL_PWD'] ?? '';
  if (process.args.some((word) => word === '-p' || word === '--password')) {
    process.print('Enter password: ');
    password = ((yield* take(process.stdin)) ?? '').trimEnd();
  }
  const request = {
    type: 'sql-login',
    user: options.value('user') ?? 'root',
    password,
    database,
  } as const;
  const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) return `ERROR 2005 (HY000): Unknown MySQL server host '${host}' (-2)`;
  const timeoutMs = 1000 * Number(options.value('connect-timeout')) || undefined;
  const connection = yield* socket === undefined
    ? connectSql(process, { ip, port }, request, timeoutMs)
    : connectSocket(process, socket, request);
  if (typeof connection === 'string') {
    const why = { refused: 111, timeout: 110, unreachable: 113 }[connection as string] ?? 111;
    return socket === undefined
      ? `ERROR 2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${why})`
      : `ERROR 2002 (HY000): Can't connect to local MySQL server through socket '${socket}' (2)`;
  }
  return connection.ready.type === 'sql-refused' ? connection.ready.text : connection;
}

export const mysqlClient = (version: string): Program =>
  client('mysql', version, function* (process, options) {
    const connection = yield* login(
      process,
      options,
      options.operands[0] ?? options.value('database'),
    );
    if (typeof connection === 'string') throw new StartError(connection);
    const { host, socket } = targetOf(process, options);
    const route = socket === undefined ? `${host} via TCP/IP` : 'Localhost via UNIX socket';
    const session = new MysqlSession(process, options, connection, route);
    const statement = options.value('execute');
    if (statement === undefined && process.tty !== undefined && !options.has('batch'))
      return yield* session.runPrompt();
    return yield* session.runBatch(statement ?? (yield* readAllInput(process)));
  });

const adminCommands =
  /^(create|debug|drop|extended-status|flush-.*|kill|password|processlist|refresh|reload|shutdown|st(art|op)-.*|status|variables|version)$/;

export const mysqlAdmin = (version: string): Program =>
  client('mysqladmin', version, function* (process, options) {
    const [command = ''] = options.operands;
    const connection = yield* login(process, options);
    if (typeof connection === 'string') {
      const isRunning = !/^ERROR 200\d/.test(connection);
      if (isRunning || !options.has('silent')) {
        process.printError(
          `mysqladmin: connect to server at '${targetOf(process, options).host}' failed\n` +
            `error: '${connection.replace(/^ERROR \d+ \(\w+\): /, '')}'\n`,
        );
      }
      // A server that refuses the login is alive, so a probe with a wrong password succeeds.
      return isRunning && command === 'ping' ? 0 : 1;
    }
    if (adminCommands.test(command)) return refuseOption(process, command);
    if (command !== 'ping') throw new StartError(`mysqladmin: Unknown command: '${command}'`);
    if (!options.has('silent')) process.print('mysqld is alive\n');
    return 0;
  });

/** MariaDB's `healthcheck.sh`. The server opens its TCP port only when InnoDB is initialized. */
export const mariadbHealthCheck: Program = {
  name: 'healthcheck.sh',
  *main(process) {
    const tests = process.args.slice(1);
    const other = tests.find((test) => !/^--(connect|innodb_initialized|su-mysql)$/.test(test));
    if (other !== undefined) return refuseOption(process, other);
    const port = new Map(
      readOptionFiles(process, ['mysqld', 'mariadb', 'mariadbd'], defaultOptionFiles(process)),
    ).get('port');
    const request = { type: 'sql-login', user: 'healthcheck', password: '', database: '' } as const;
    const connection = yield* connectSql(
      process,
      { ip: '127.0.0.1', port: Number(port ?? 3306) },
      request,
    );
    if (typeof connection !== 'string') return 0;
    process.printError('healthcheck connect failed\n');
    return 1;
  },
};
