/** mysqld: its options, its data directory and its sockets. */
import { listenAddress } from '../../host/net/bind.ts';
import { errnoMessage, errnoNumber } from '../../host/files/errno.ts';
import { Inbox, parentOf, type Process, select, sleep, take } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type GivenSetting, settingType } from '../../lib/settings.ts';
import { creationError, StartError, switchUser } from '../entry-point.ts';
import { useServerMemory } from '../server-memory.ts';
import { mysqlMemory } from './mysql-memory.ts';
import { lockFile } from './file-locks.ts';
import { addSystemDatabases, createMysqlServer } from './mysql-dialect.ts';
import {
  defaultOptionFiles,
  defaultSocket,
  readOptionFiles,
  splitOption,
} from './mysql-options.ts';
import { mariadbdOptions, mysqldOptions } from './mysql-settings.ts';
import {
  hasDataDictionary,
  incompatibility,
  lacksOption,
  type MysqlFlavor,
} from './mysql-versions.ts';
import { listenOnSocket, listenOnTcp, type SqlServer } from './sql/server.ts';
import { Databases } from './sql/tables.ts';

/** An error in the log: its code in MySQL 8, and its text. */
type LogEntry = readonly [code: string, text: string];

const longNames: Readonly<Record<string, string>> = { u: 'user', P: 'port', h: 'datadir' };

/** Returns the options on the command line. A value follows `=`, or is the next word. */
function readCommandLine({ args, program }: Process): GivenSetting[] {
  const options: string[] = [];
  for (const word of args.slice(1)) {
    const last = options.at(-1);
    const name = longNames[word[1] ?? ''];
    if (word.startsWith('--')) options.push(word.slice(2));
    else if (word.startsWith('-') && name !== undefined)
      options.push(word.length > 2 ? `${name}=${word.slice(2)}` : name);
    else if (word.startsWith('-'))
      throw new StartError(`${program.name}: ${word} is not simulated in Kubarium`);
    else if (last?.includes('=') === false) options.splice(-1, 1, `${last}=${word}`);
    else throw new StartError(`${program.name}: Too many arguments (first extra is '${word}').`);
  }
  return options.map(splitOption);
}

export class MysqlServer {
  readonly flavor: MysqlFlavor;
  readonly folder: string;
  readonly socket: string;
  private readonly process: Process;
  private readonly given: readonly GivenSetting[];
  private readonly options: ReadonlyMap<string, string>;

  /** Reads the options. Throws a `StartError` if an option file is invalid. */
  constructor(process: Process, flavor: MysqlFlavor) {
    this.process = process;
    this.flavor = flavor;
    const own = readCommandLine(process);
    const file = own.find(([name]) => name === 'defaults-file')?.[1];
    const groups = [
      'mysqld',
      'server',
      ...(flavor.name === 'MariaDB' ? ['mariadb', 'mariadbd'] : []),
    ];
    const paths = file === undefined ? defaultOptionFiles(process) : [file];
    this.given = [...readOptionFiles(process, groups, paths), ...own];
    this.options = new Map([
      ['port', process.env['MYSQL_TCP_PORT'] ?? '3306'],
      ['server-id', '1'],
      ['bind-address', '*'],
      ['datadir', '/var/lib/mysql/'],
      ['socket', defaultSocket],
      ['tmpdir', process.env['TMPDIR'] ?? '/tmp'],
      ...this.given,
    ]);
    this.folder = this.option('datadir').replace(/(.)\/$/, '$1');
    this.socket = this.option('socket');
  }

  get isInitialized(): boolean {
    return this.process.files.list(`${this.folder}/mysql`) !== undefined;
  }

  private option(name: string): string {
    return this.options.get(name) ?? '';
  }

  private get dataFile(): string {
    return `${this.folder}/ibdata1`;
  }

  /** The file that names the release that last used the data. */
  private get versionFile(): string {
    return `${this.folder}/mysql_upgrade_info`;
  }

  /** Rejects unknown options, and reports those that are not simulated. */
  checkOptions(): void {
    const declaration = this.flavor.name === 'MariaDB' ? mariadbdOptions : mysqldOptions;
    for (const [name, value] of this.given) {
      const type = lacksOption(this.flavor, name) ? undefined : settingType(declaration, name);
      if (type === 'int' && !/^\d+$/.test(value))
        throw this.abort(['MY-000077', `Error while setting value '${value}' to '${name}'.`]);
      if (type !== undefined || name.startsWith('loose-')) continue;
      throw this.abort(
        value === ''
          ? ['MY-000068', `unknown option '--${name}'.`]
          : ['MY-000067', `unknown variable '${name}=${value}'.`],
      );
    }
    reportNotSimulated(this.process, declaration, this.given);
  }

  /** Takes the server's memory. Never returns if that causes an OOM kill. */
  *allocate(): Coroutine {
    if (!useServerMemory(this.process, mysqlMemory(this.flavor, this.given))) yield* select([]);
  }

  /** Makes the checks of `mysqld --initialize`. */
  checkNewDirectory(): void {
    const { process, folder, flavor } = this;
    const unusable: LogEntry = [
      'MY-013236',
      `The designated data directory ${folder}/ is unusable. You can remove all files that the server added to it.`,
    ];
    const ignored = hasDataDictionary(flavor)
      ? ['lost+found']
      : this.given.filter(([name]) => name === 'ignore-db-dir').map(([, value]) => value);
    const hasFiles = process.files
      .list(folder)
      ?.some((name) => !name.startsWith('.') && !ignored.includes(name));
    // MariaDB and MySQL 5.6 are initialized by a script that accepts other files.
    if (hasFiles === true && flavor.name === 'MySQL' && !flavor.version.startsWith('5.6'))
      throw this.abort(
        ['MY-010457', '--initialize specified but the data directory has files in it. Aborting.'],
        unusable,
      );
    const error = creationError(process, folder);
    if (error !== undefined && flavor.name === 'MariaDB')
      throw this.abort([
        '',
        `mariadbd: Can't create/write to file '${folder}/aria_log_control' (Errcode: ${errnoNumber(error)} "${errnoMessage(error)}")`,
      ]);
    if (error !== undefined)
      throw this.abort(
        [
          'MY-010460',
          '--initialize specified but the data directory exists and is not writable. Aborting.',
        ],
        unusable,
      );
    this.checkTemporaryDirectory();
  }

  /** Writes a new data directory. */
  initialize(): void {
    const { files } = this.process;
    files.makeDirectory(`${this.folder}/mysql`);
    files.write(this.versionFile, this.flavor.version);
    const databases = new Databases(files, this.dataFile);
    addSystemDatabases(databases);
    databases.save();
  }

  /** Locks and loads the data, and opens the Unix socket. */
  *open(): Coroutine<SqlServer> {
    const { process, flavor, folder } = this;
    const { files } = process;
    if (files.read(this.dataFile) === undefined || !this.isInitialized)
      throw this.abort(['MY-011011', 'Failed to find valid data directory.']);
    if (!files.mayWrite(this.dataFile) || creationError(process, folder) !== undefined)
      throw this.abort(['MY-012271', "The innodb_system data file 'ibdata1' must be writable"]);
    this.checkTemporaryDirectory();
    yield* this.lock();
    const problem = incompatibility(flavor, files.read(this.versionFile) ?? flavor.version);
    if (problem !== undefined) throw this.abort(problem);
    files.write(this.versionFile, flavor.version);
    const server = createMysqlServer(
      process,
      flavor,
      new Databases(files, this.dataFile),
      this.options,
    );
    const error = listenOnSocket(process, server, this.socket);
    if (error === undefined) return server;
    throw flavor.name === 'MariaDB'
      ? this.abort(['', `Can't start server : Bind on unix socket: ${errnoMessage(error)}`])
      : this.abort(
          ['MY-010273', `Could not create unix socket lock file ${this.socket}.lock.`],
          ['MY-010268', 'Unable to setup unix socket lock file.'],
        );
  }

  /** Serves until a signal ends the process. */
  *run(): Coroutine<number> {
    const { process } = this;
    const { version, banner } = this.flavor;
    const path = `/usr/sbin/${process.program.name}`;
    process.trap = (signal) => {
      // The server ignores Ctrl-C.
      if (signal !== 'SIGTERM') return signal === 'SIGINT';
      this.log('System', [
        'MY-013172',
        `Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: ${version}).`,
      ]);
      this.log('System', [
        'MY-010910',
        `${path}: Shutdown complete (mysqld ${version})  ${banner}.`,
      ]);
      process.end(0);
      return true;
    };
    this.log('System', ['MY-010116', `${path} (mysqld ${version}) starting as process 1`]);
    if (process.identity.uid === 0) {
      const user = this.option('user');
      if (user === '')
        throw this.abort([
          'MY-010123',
          'Fatal error: Please read "Security" section of the manual to find out how to run mysqld as root!',
        ]);
      if (user !== 'root') switchUser(process, user);
    }
    yield* this.allocate();
    const port = this.listen(yield* this.open());
    this.log('System', [
      'MY-010931',
      `${path}: ready for connections. Version: '${version}'  socket: '${this.socket}'  port: ${port}  ${banner}.`,
    ]);
    return (yield* take(new Inbox<number>())) ?? 0;
  }

  /** The directories that the entry point creates. */
  get directories(): string[] {
    return [this.folder, parentOf(this.socket)];
  }

  /** Opens the TCP sockets. Returns their port, or 0 if there are none. */
  private listen(server: SqlServer): number {
    if (!/^(0|off|false)$/i.test(this.options.get('skip-networking') ?? '0')) return 0;
    const port = Number(this.option('port'));
    for (const host of this.option('bind-address').split(',')) {
      const ip = listenAddress(this.process, host);
      if (ip === undefined)
        throw this.abort(['MY-010255', "Can't start server: cannot resolve hostname!"]);
      const error = listenOnTcp(this.process, server, { ip, port });
      if (error === undefined) continue;
      throw this.abort(
        ['MY-010262', `Can't start server: Bind on TCP/IP port: ${errnoMessage(error)}`],
        ['MY-010257', `Do you already have another mysqld server running on port: ${port} ?`],
      );
    }
    return port;
  }

  /** Waits for the lock on the data files, which another server holds until it exits. */
  private *lock(): Coroutine {
    const isMariadb = this.flavor.name === 'MariaDB';
    const control = `${this.folder}/aria_log_control`;
    for (let tries = 0; lockFile(this.process, this.dataFile) !== undefined; tries += 1) {
      if (isMariadb && tries === 30)
        throw this.abort([
          '',
          `mariadbd: Got error 'Could not get an exclusive lock; file is probably in use by another process' when trying to use aria control file '${control}'`,
        ]);
      if (tries === 100) {
        throw this.abort(
          ['MY-012596', "Error number 11 means 'Resource temporarily unavailable'"],
          ['MY-012215', "Cannot open datafile './ibdata1'"],
        );
      }
      if (!isMariadb) this.log('ERROR', ['MY-012574', 'Unable to lock ./ibdata1 error: 11']);
      else if (tries === 0)
        this.log('ERROR', [
          '',
          `mariadbd: Can't lock aria control file '${control}' for exclusive use, error: 11. Will retry for 30 seconds`,
        ]);
      yield* sleep(1000);
    }
  }

  private checkTemporaryDirectory(): void {
    const folder = this.option('tmpdir');
    const error = creationError(this.process, folder);
    if (error === undefined) return;
    const number = errnoNumber(error);
    this.process.printError(
      `${this.process.program.name}: Can't create/write to file '${folder}/ibXXXXXX' (OS errno ${number} - ${errnoMessage(error)})\n`,
    );
    throw this.abort([
      'MY-012576',
      `Unable to create temporary file inside "${folder}"; errno: ${number}`,
    ]);
  }

  private format(level: string, [code, text]: LogEntry): string {
    const at = formatMicroTime(this.process.site.clock);
    // InnoDB's codes are between these two.
    const subsystem = code > 'MY-011800' && code < 'MY-013000' ? 'InnoDB' : 'Server';
    if (hasDataDictionary(this.flavor))
      return `${at} 0 [${level}] [${code}] [${subsystem}] ${text}`;
    return `${at} 0 [${level === 'System' ? 'Note' : level}] ${subsystem === 'InnoDB' ? 'InnoDB: ' : ''}${text}`;
  }

  private log(level: string, entry: LogEntry): void {
    this.process.printError(`${this.format(level, entry)}\n`);
  }

  private abort(...entries: readonly LogEntry[]): StartError {
    const all: LogEntry[] = [...entries, ['MY-010119', 'Aborting']];
    return new StartError(all.map((entry) => this.format('ERROR', entry)).join('\n'));
  }
}
