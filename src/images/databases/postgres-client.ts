/** `psql` and `pg_isready`. */
import { type Process, type Program, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { readAllInput } from './mysql-client.ts';
import { formatAligned, formatUnaligned } from './sql/aligned.ts';
import { splitStatements } from './sql/tokens.ts';
import { connectSql, type SqlConnection } from './sql/wire.ts';
import type { QueryResult } from './sql/query-result.ts';

interface Options {
  host: string;
  port: number;
  user: string;
  database: string | undefined;
  readonly statements: string[];
  file: string | undefined;
  isPlain: boolean;
  isBare: boolean;
}

const long: Readonly<Record<string, string>> = {
  host: 'h',
  port: 'p',
  username: 'U',
  dbname: 'd',
  command: 'c',
  file: 'f',
  'tuples-only': 't',
  'no-align': 'A',
};

function optionsOf({ args, env, user }: Process): Options {
  const options: Options = {
    host: env['PGHOST'] ?? '',
    port: Number(env['PGPORT'] ?? 5432),
    user: env['PGUSER'] ?? user,
    database: env['PGDATABASE'],
    statements: [],
    file: undefined,
    isPlain: false,
    isBare: false,
  };
  const words: string[] = [];
  const rest = args.slice(1);
  while (rest.length > 0) {
    const word = rest.shift() as string;
    const [, name, given] = /^--([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name !== undefined) set(options, long[name] ?? '', () => given ?? rest.shift() ?? '');
    else if (!word.startsWith('-')) words.push(word);
    else {
      // Flags without a value can be bundled: -tAc 'select 1'.
      const [, letters = '', last = '', value = ''] = /^-([tAqXw]*)(\w?)(.*)$/s.exec(word) ?? [];
      for (const letter of letters) set(options, letter, () => '');
      if (last !== '') set(options, last, () => value || (rest.shift() ?? ''));
    }
  }
  options.database ??= words[0];
  if (words[1] !== undefined) options.user = words[1];
  return options;
}

function set(options: Options, letter: string, value: () => string): void {
  if (letter === 'h') options.host = value();
  else if (letter === 'p') options.port = Number(value());
  else if (letter === 'U') options.user = value();
  else if (letter === 'd') options.database = value();
  else if (letter === 'c') options.statements.push(value());
  else if (letter === 'f') options.file = value();
  else if (letter === 't') options.isBare = true;
  else if (letter === 'A') options.isPlain = true;
}

const connectionUrl =
  /^postgres(?:ql)?:\/\/(?:([^:@/]+)(?::([^@/]*))?@)?([^:/]+)(?::(\d+))?(?:\/(\w+))?/;

function* login(process: Process, options: Options): Coroutine<SqlConnection | string> {
  const [, user, secret, host, port, database] = connectionUrl.exec(options.database ?? '') ?? [];
  if (host !== undefined) {
    Object.assign(options, {
      user: user ?? options.user,
      host,
      port: Number(port ?? 5432),
      database,
    });
  }
  const isLocal = options.host === '';
  const at = isLocal
    ? `on socket "/var/run/postgresql/.s.PGSQL.${options.port}"`
    : `at "${options.host}" (%), port ${options.port}`;
  const ip =
    isLocal || options.host === 'localhost' ? '127.0.0.1' : yield* resolve(process, options.host);
  if (ip === undefined) {
    return `could not translate host name "${options.host}" to address: Name or service not known`;
  }
  const place = `connection to server ${at.replace('%', ip)} failed:`;
  const name = options.database ?? options.user;
  let password = secret ?? process.env['PGPASSWORD'] ?? '';
  for (;;) {
    const request = { type: 'sql-login', user: options.user, password, database: name } as const;
    const line = yield* connectSql(process, { ip, port: options.port }, request);
    if (typeof line === 'string') {
      const why =
        { refused: 'Connection refused', timeout: 'Connection timed out' }[line as string] ??
        'No route to host';
      return isLocal
        ? `${place} No such file or directory\n\tIs the server running locally and accepting connections on that socket?`
        : `${place} ${why}\n\tIs the server running on that host and accepting TCP/IP connections?`;
    }
    if (line.ready.type !== 'sql-refused') return line;
    if (!line.ready.text.startsWith('fe_sendauth') || process.tty === undefined)
      return `${place} ${line.ready.text}`;
    process.print(`Password for user ${options.user}: `);
    password = ((yield* take(process.stdin)) ?? '').trimEnd() || ' ';
  }
}

export const psql: Program = {
  name: 'psql',
  *main(process) {
    const options = optionsOf(process);
    const line = yield* login(process, options);
    if (typeof line === 'string') {
      process.printError(`psql: error: ${line}\n`);
      return 2;
    }
    const session: PsqlSession = { line, options };
    if (
      options.statements.length === 0 &&
      options.file === undefined &&
      process.tty !== undefined
    ) {
      return yield* runInteractive(process, session);
    }
    const given = options.file === undefined ? undefined : process.files.read(options.file);
    const text = given ?? (options.statements.length > 0 ? '' : yield* readAllInput(process));
    const { whole, rest } = splitStatements(text);
    const pieces = [
      ...options.statements,
      ...whole.map((one) => `${one};`),
      ...(rest.trim() === '' ? [] : [rest.trim()]),
    ];
    let isOk = true;
    for (const piece of pieces) isOk = yield* run(process, session, piece);
    return isOk || options.statements.length === 0 ? 0 : 1;
  },
};

interface PsqlSession {
  line: SqlConnection;
  readonly options: Options;
}

/** Runs one statement or backslash command. Returns false if it failed. */
function* run(process: Process, session: PsqlSession, text: string): Coroutine<boolean> {
  if (text.trim().startsWith('\\'))
    return yield* runBackslashCommand(process, session, text.trim());
  const several = splitStatements(text);
  for (const one of several.whole.length > 1 ? several.whole.map((each) => `${each};`) : [text]) {
    const answer = yield* session.line.send({ type: 'sql', text: one });
    if (answer?.type === 'sql-refused') {
      process.printError(`${answer.text}\n`);
      return false;
    }
    if (answer?.type !== 'sql-outcome') {
      process.printError('server closed the connection unexpectedly\n');
      return false;
    }
    process.print(formatResult(answer.outcome, session.options));
  }
  return true;
}

const formatResult = (outcome: QueryResult, { isPlain, isBare }: Options): string =>
  outcome.rows === undefined
    ? `${outcome.tag}\n`
    : isPlain
      ? formatUnaligned(outcome, isBare)
      : formatAligned(outcome, { isBare });

const unknown = (text: string): string =>
  `invalid command ${text.split(' ')[0]}\nTry \\? for help.\n`;

function* runBackslashCommand(
  process: Process,
  session: PsqlSession,
  text: string,
): Coroutine<boolean> {
  const [command = '', name] = text.replace(/;$/, '').split(/\s+/);
  const { options } = session;
  if (command === '\\c' || command === '\\connect') {
    const next = yield* login(process, { ...options, database: name ?? options.database });
    if (typeof next === 'string') {
      process.printError(`${next}\nPrevious connection kept\n`);
      return false;
    }
    session.line.close();
    Object.assign(session, { line: next });
    options.database = name ?? options.database;
    process.print(
      `You are now connected to database "${options.database}" as user "${options.user}".\n`,
    );
    return true;
  }
  const answer = yield* session.line.send({ type: 'sql', text });
  if (answer?.type !== 'sql-outcome') {
    process.printError(answer?.type === 'sql-refused' ? `${answer.text}\n` : unknown(text));
    return false;
  }
  const { outcome } = answer;
  const none =
    name === undefined
      ? 'Did not find any relations.\n'
      : `Did not find any relation named "${name}".\n`;
  process.print(
    outcome.rows?.length === 0
      ? none
      : formatAligned(outcome, { title: outcome.tag, isBare: false }),
  );
  return true;
}

function* runInteractive(process: Process, session: PsqlSession): Coroutine<number> {
  const { options } = session;
  const { ready } = session.line;
  if (ready.type !== 'sql-ready') return 2;
  process.print(`psql (${ready.version})\nType "help" for help.\n\n`);
  let text = '';
  for (;;) {
    process.print(`${options.database ?? options.user}${text.trim() === '' ? '=' : '-'}# `);
    const typed = yield* take(process.stdin);
    if (typed === undefined || (text.trim() === '' && /^\s*(\\q|exit|quit)\s*;?\s*$/.test(typed))) {
      if (typed === undefined) process.print('\\q\n');
      return 0;
    }
    if (text.trim() === '' && typed.trim().startsWith('\\')) {
      yield* run(process, session, typed.trim());
      continue;
    }
    text += `${typed.trimEnd()}\n`;
    const { whole, rest } = splitStatements(text);
    for (const statement of whole) yield* run(process, session, `${statement};`);
    text = rest.trim() === '' ? '' : rest;
  }
}

export const pgIsReady: Program = {
  name: 'pg_isready',
  *main(process) {
    const { host, port } = optionsOf(process);
    const at = `${host === '' ? '/var/run/postgresql' : host}:${port}`;
    const ip = host === '' || host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
    const login = { type: 'sql-login', user: '', password: '', database: '' } as const;
    const line = ip === undefined ? 'refused' : yield* connectSql(process, { ip, port }, login);
    const isReady = typeof line !== 'string';
    process.print(`${at} - ${isReady ? 'accepting connections' : 'no response'}\n`);
    return isReady ? 0 : 2;
  },
};
