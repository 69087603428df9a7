/**
 * A session of the `mysql` client: it runs statements and the client's commands, and prints the results.
 *
 * Simplified (Container images; note mysqlLatin1): MySQL and its client treat all text as UTF-8. The client has the
 * commands `source`, `status`, `use`, `help`, `clear` and `quit`. `status` shows no character sets and no counters.
 */
import { normalizePath, type Process, sleep, take } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { refuseOption, type ParsedOptions } from '../options.ts';
import { type MysqlItem, splitMysqlInput } from './mysql-input.ts';
import { formatPlain, formatTable, formatVertical } from './mysql-results.ts';
import type { QueryResult } from './sql/query-result.ts';
import type { SqlConnection } from './sql/wire.ts';

const help = `
The commands of this client. A long name must start its line.
help      (\\h) Show this list.
status    (\\s) Show the server, the user and the database of this connection.
use       (\\u) Switch to a database.
source    (\\.) Run the statements of a file.
clear     (\\c) Discard the unfinished statement.
quit      (\\q) Leave the client. So does exit.
End a statement with ; or \\g, or with \\G for one line for each column.

`;

/** The most files that `source` keeps open. */
const maxSourceDepth = 16;

export class MysqlSession {
  private readonly process: Process;
  private readonly options: ParsedOptions;
  private readonly connection: SqlConnection;
  /** How the client has connected, as `status` shows it. */
  private readonly route: string;
  /** The files that `source` is reading. */
  private readonly sources: string[] = [];
  private isInteractive = false;
  private hasCharacterSet: boolean;
  private exitCode: number | undefined;

  constructor(process: Process, options: ParsedOptions, connection: SqlConnection, route: string) {
    this.process = process;
    this.options = options;
    this.connection = connection;
    this.route = route;
    this.hasCharacterSet =
      options.value('default-character-set') !== undefined ||
      /utf-?8/i.test(process.env['LC_ALL'] ?? process.env['LANG'] ?? '');
  }

  /** Runs a whole text, up to the first error. Returns the exit code. */
  *runBatch(text: string): Coroutine<number> {
    yield* this.runText(text);
    return this.exitCode ?? 0;
  }

  *runPrompt(): Coroutine<number> {
    const { process } = this;
    const { ready } = this.connection;
    if (ready.type !== 'sql-ready') return 1;
    this.isInteractive = true;
    process.print(
      'Welcome to the MySQL monitor.  Commands end with ; or \\g.\n' +
        `Your MySQL connection id is ${ready.id}\nServer version: ${ready.version}\n\n` +
        "Type 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n",
    );
    for (let pending = ''; this.exitCode === undefined;) {
      process.print(pending === '' ? 'mysql> ' : '    -> ');
      const typed = yield* take(process.stdin);
      if (typed === undefined || /^\s*(exit|quit)\s*;?\s*$/i.test(typed)) break;
      const { items, rest } = splitMysqlInput(`${pending}${typed.trimEnd()}\n`);
      yield* this.runItems(items);
      pending = rest.text;
    }
    if (!this.exitCode) process.print('Bye\n');
    return this.exitCode ?? 0;
  }

  private *runText(text: string): Coroutine {
    const { items, rest } = splitMysqlInput(text);
    yield* this.runItems(
      rest.text === '' ? items : [...items, { ...rest, text: rest.text.trim() }],
    );
  }

  private *runItems(items: readonly MysqlItem[]): Coroutine {
    for (const item of items) {
      if (this.exitCode !== undefined) return;
      if (item.type === 'command') yield* this.runCommand(item);
      else {
        const result = yield* this.query(item.text, item.line);
        if (result !== undefined) this.process.print(this.format(result, item.isVertical));
      }
    }
  }

  private *runCommand({ name, argument, line }: MysqlItem & { type: 'command' }): Coroutine {
    if (name === 'quit') this.exitCode = 0;
    else if (name === 'use')
      yield* this.runItems([{ type: 'sql', text: `use ${argument}`, isVertical: false, line }]);
    else if (name === 'source') yield* this.source(argument, line);
    else if (name === 'status') yield* this.printStatus(line);
    else if (name === 'help' && argument === '') this.process.print(help);
    else if (name.startsWith('\\')) this.fail(`ERROR: Unknown command '${name}'.`, line);
    else if (name !== 'clear') {
      refuseOption(this.process, name === 'help' ? 'help on a topic' : `the command ${name}`);
      this.stopBatch();
    }
  }

  private *source(path: string, line: number): Coroutine {
    const { files, cwd } = this.process;
    if (path === '') return this.fail('ERROR: Usage: \\. <filename> | source <filename>', line);
    yield* sleep(1);
    const at = normalizePath(path, cwd);
    const text = files.read(at);
    const isTooDeep = this.sources.length >= maxSourceDepth;
    if (text === undefined || isTooDeep || files.isUnreadable(at)) {
      const errno = isTooDeep ? 24 : files.stat(at) === undefined ? 2 : 13;
      return this.fail(`ERROR: Failed to open file '${path}', error: ${errno}`, line);
    }
    this.sources.push(path);
    yield* this.runText(text);
    this.sources.pop();
  }

  private *printStatus(line: number): Coroutine {
    const { ready } = this.connection;
    const [database, user] =
      (yield* this.query('select database(), user()', line))?.rows?.[0] ?? [];
    if (user === undefined || ready.type !== 'sql-ready') return;
    this.process.print(
      `--------------\nConnection id:\t\t${ready.id}\nCurrent database:\t${database ?? ''}\n` +
        `Current user:\t\t${user}\nUsing delimiter:\t;\nServer version:\t\t${ready.version}\n` +
        `Protocol version:\t10\nConnection:\t\t${this.route}\n--------------\n\n`,
    );
  }

  /** Sends a statement. Prints the error and returns undefined if it fails. */
  private *query(text: string, line: number): Coroutine<QueryResult | undefined> {
    const { process, connection } = this;
    const isMariadb =
      connection.ready.type === 'sql-ready' && /MariaDB/.test(connection.ready.version);
    this.hasCharacterSet ||= isMariadb || /^set names/i.test(text);
    if (!this.hasCharacterSet && /^(insert|update)\b/i.test(text) && /\P{ASCII}/u.test(text))
      showNote(process, 'mysqlLatin1');
    const answer = yield* connection.send({ type: 'sql', text });
    if (answer?.type === 'sql-outcome') return answer.outcome;
    if (answer?.type === 'sql-refused') this.fail(answer.text, line);
    else {
      process.printError('ERROR 2013 (HY000): Lost connection to MySQL server during query\n');
      this.exitCode = 1;
    }
    return undefined;
  }

  private fail(message: string, line: number): void {
    if (this.isInteractive) return void this.process.print(`${message}\n`);
    const file = this.sources.length === 0 ? '' : ` in file: '${this.sources.at(-1)}'`;
    this.process.printError(`${message.replace(':', () => ` at line ${line}${file}:`)}\n`);
    this.stopBatch();
  }

  private stopBatch(): void {
    if (!this.isInteractive && !this.options.has('force')) this.exitCode = 1;
  }

  private format(result: QueryResult, isVertical: boolean): string {
    const { options, isInteractive } = this;
    const isBare = options.has('skip-column-names');
    const isTerminal = this.process.tty !== undefined && !options.has('batch');
    const isTable = isInteractive || options.has('table') || (isTerminal && !options.has('silent'));
    const text =
      isVertical || options.has('vertical')
        ? formatVertical(result, isBare)
        : isTable
          ? formatTable(result)
          : formatPlain(result, isBare);
    if (!isInteractive) return text;
    const { rows, count, tag } = result;
    const counted = `${count} row${count === 1 ? '' : 's'}`;
    if (tag === 'USE') return 'Database changed\n';
    if (rows === undefined) return `Query OK, ${counted} affected (0.01 sec)\n\n`;
    return count === 0 ? 'Empty set (0.00 sec)\n\n' : `${text}${counted} in set (0.00 sec)\n\n`;
  }
}
