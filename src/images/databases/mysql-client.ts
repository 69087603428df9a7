/** `mysql` and `mysqladmin`. */
import { type Process, type Program, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { SqlValue } from './sql/expression.ts';
import { splitStatements } from './sql/tokens.ts';
import { connectSql, type SqlAnswer, type SqlConnection } from './sql/wire.ts';
import type { QueryResult } from './sql/query-result.ts';

interface Options {
  host: string;
  port: number;
  user: string;
  /** Undefined if the client must prompt for it. */
  password: string | undefined;
  database: string;
  statement: string | undefined;
  isTable: boolean;
  isBare: boolean;
  readonly words: string[];
}

const long: Readonly<Record<string, string>> = {
  host: 'h',
  port: 'P',
  user: 'u',
  password: 'p',
  database: 'D',
  execute: 'e',
  table: 't',
  'skip-column-names': 'N',
  silent: 's',
};

function optionsOf({ args, env }: Process): Options {
  const options: Options = {
    host: '',
    port: 3306,
    user: 'root',
    password: env['MYSQL_PWD'] ?? '',
    database: '',
    statement: undefined,
    isTable: false,
    isBare: false,
    words: [],
  };
  const rest = args.slice(1);
  while (rest.length > 0) {
    const word = rest.shift() as string;
    const [, name, given] = /^--([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const letter =
      name === undefined ? (word.startsWith('-') ? word[1] : undefined) : (long[name] ?? '');
    if (letter === undefined) options.words.push(word);
    else if (letter === 'p')
      options.password = name === undefined ? word.slice(2) || undefined : given;
    else
      set(
        options,
        letter,
        () =>
          given ?? (name === undefined && word.length > 2 ? word.slice(2) : (rest.shift() ?? '')),
      );
  }
  return options;
}

function set(options: Options, letter: string, value: () => string): void {
  if (letter === 'h') options.host = value();
  else if (letter === 'P') options.port = Number(value());
  else if (letter === 'u') options.user = value();
  else if (letter === 'D') options.database = value();
  else if (letter === 'e') options.statement = value();
  else if (letter === 't') options.isTable = true;
  else if (letter === 'N') options.isBare = true;
}

const warning = '[Warning] Using a password on the command line interface can be insecure.\n';

/** Connects and logs in. Returns the connection, or an error message. */
function* login(process: Process, options: Options): Coroutine<SqlConnection | string> {
  const { host, port, user, database } = options;
  let { password } = options;
  if (password === undefined) {
    process.print('Enter password: ');
    password = ((yield* take(process.stdin)) ?? '').trimEnd();
  }
  const ip = host === '' || host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) return `ERROR 2005 (HY000): Unknown MySQL server host '${host}' (-2)`;
  const connection = yield* connectSql(
    process,
    { ip, port },
    { type: 'sql-login', user, password, database },
  );
  if (typeof connection === 'string') {
    const why = { refused: 111, timeout: 110, unreachable: 113 }[connection as string] ?? 111;
    return host === '' || host === 'localhost'
      ? "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)"
      : `ERROR 2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${why})`;
  }
  if (connection.ready.type === 'sql-refused') return connection.ready.text;
  return connection;
}

export const mysql: Program = {
  name: 'mysql',
  *main(process) {
    const options = optionsOf(process);
    options.database ||= options.words[0] ?? '';
    if (process.args.some((word) => /^(-p.|--password=)/.test(word)))
      process.printError(`mysql: ${warning}`);
    const connection = yield* login(process, options);
    if (typeof connection === 'string') {
      process.printError(`${connection}\n`);
      return 1;
    }
    const { statement } = options;
    if (statement === undefined && process.tty !== undefined)
      return yield* runInteractive(process, connection);
    const text = statement ?? (yield* readAllInput(process));
    const { whole, rest } = splitStatements(text);
    for (const one of rest.trim() === '' ? whole : [...whole, rest]) {
      const answer = yield* connection.send({ type: 'sql', text: one.trim() });
      if (answer?.type === 'sql-refused') {
        process.printError(`${answer.text.replace('):', `) at line ${lineOf(text, one)}:`)}\n`);
        return 1;
      }
      if (answer?.type !== 'sql-outcome') return connectionLost(process);
      const isTable = options.isTable || (process.tty !== undefined && statement !== undefined);
      process.print(isTable ? table(answer.outcome) : plain(answer.outcome, options.isBare));
    }
    return 0;
  },
};

const lineOf = (text: string, statement: string): number =>
  text.slice(0, Math.max(0, text.indexOf(statement.trim()))).split('\n').length;

function connectionLost(process: Process): number {
  process.printError('ERROR 2013 (HY000): Lost connection to MySQL server during query\n');
  return 1;
}

/** Reads standard input to its end. */
export function* readAllInput(process: Process): Coroutine<string> {
  let text = '';
  for (;;) {
    const more = yield* take(process.stdin);
    if (more === undefined) return text;
    text += more;
  }
}

function* runInteractive(process: Process, connection: SqlConnection): Coroutine<number> {
  const { ready } = connection;
  if (ready.type !== 'sql-ready') return 1;
  process.print(
    'Welcome to the MySQL monitor.  Commands end with ; or \\g.\n' +
      `Your MySQL connection id is ${ready.id}\nServer version: ${ready.version}\n\n` +
      "Type 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n",
  );
  let text = '';
  for (;;) {
    process.print(text.trim() === '' ? 'mysql> ' : '    -> ');
    const typed = yield* take(process.stdin);
    if (typed === undefined || /^\s*(exit|quit|\\q)\s*;?\s*$/i.test(typed)) {
      process.print('Bye\n');
      return 0;
    }
    text += `${typed.trimEnd()}\n`;
    // `use` also works without a semicolon.
    if (/^\s*use \w+\s*$/i.test(text)) text += ';';
    const { whole, rest } = splitStatements(text.replaceAll(/\\[gG]/g, ';'));
    for (const statement of whole) {
      const answer = yield* connection.send({ type: 'sql', text: statement });
      if (answer === undefined) return connectionLost(process);
      process.print(formatAnswer(answer));
    }
    text = rest;
  }
}

function formatAnswer(answer: SqlAnswer): string {
  if (answer.type === 'sql-refused') return `${answer.text}\n`;
  if (answer.type !== 'sql-outcome') return '';
  const { outcome } = answer;
  const { rows, count, tag } = outcome;
  if (tag === 'USE') return 'Database changed\n';
  if (rows === undefined)
    return `Query OK, ${count} row${count === 1 ? '' : 's'} affected (0.01 sec)\n\n`;
  if (count === 0) return 'Empty set (0.00 sec)\n\n';
  return `${table(outcome)}${count} row${count === 1 ? '' : 's'} in set (0.00 sec)\n\n`;
}

const formatValue = (value: SqlValue): string =>
  value === null ? 'NULL' : typeof value === 'boolean' ? (value ? '1' : '0') : String(value);

function plain({ columns = [], rows }: QueryResult, isBare: boolean): string {
  if (rows === undefined || rows.length === 0) return '';
  const lines = rows.map((row) => row.map(formatValue).join('\t'));
  return `${(isBare ? lines : [columns.map(({ name }) => name).join('\t'), ...lines]).join('\n')}\n`;
}

function table({ columns = [], rows }: QueryResult): string {
  if (rows === undefined || rows.length === 0) return '';
  const cells = rows.map((row) => row.map(formatValue));
  const widths = columns.map(({ name }, i) =>
    Math.max(name.length, ...cells.map((row) => row[i]?.length ?? 0)),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const head = `|${columns.map(({ name }, i) => ` ${name.padEnd(widths[i] ?? 0)} `).join('|')}|`;
  const body = cells.map(
    (row) =>
      `|${row.map((cell, i) => ` ${columns[i]?.isNumeric ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)} `).join('|')}|`,
  );
  return `${[rule, head, rule, ...body, rule].join('\n')}\n`;
}

export const mysqladmin: Program = {
  name: 'mysqladmin',
  *main(process) {
    const options = optionsOf(process);
    if (process.args.some((word) => /^(-p.|--password=)/.test(word)))
      process.printError(`mysqladmin: ${warning}`);
    const connection = yield* login(process, options);
    const isAlive = typeof connection !== 'string' || connection.includes('Access denied');
    if (options.words[0] === 'ping' && isAlive) {
      process.print('mysqld is alive\n');
      return 0;
    }
    if (typeof connection === 'string') {
      const text = connection.replace(/^ERROR \d+ \(\w+\): /, '');
      process.printError(
        `mysqladmin: connect to server at '${options.host || 'localhost'}' failed\nerror: '${text}'\n`,
      );
      return 1;
    }
    process.printError(`mysqladmin: Unknown command: '${options.words[0] ?? ''}'\n`);
    return 1;
  },
};
