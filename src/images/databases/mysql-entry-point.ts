/** The entry point of the official MySQL and MariaDB images, which initializes the data once. */
import { type Process, type Program } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { sha256 } from '../../lib/hashes/sha256.ts';
import {
  catchStartError,
  changeOwner,
  leaveEntryPoint,
  makeDirectories,
  otherCommand,
  readVariable,
  requireOwner,
  StartError,
  switchUser,
} from '../entry-point.ts';
import { runInitScripts } from './init-scripts.ts';
import { mysqlAccounts } from './mysql-dialect.ts';
import { MysqlServer } from './mysql-server.ts';
import { mysqlVariables } from './mysql-settings.ts';
import type { MysqlFlavor } from './mysql-versions.ts';
import { allPrivileges, grant, grantOption } from './sql/privileges.ts';
import type { Databases } from './sql/tables.ts';
import { zoneNameOf } from '../../host/processes/local-time.ts';
import { compute } from '../../host/cpu/compute.ts';

/** The entry point is a shell script, so SIGTERM has no handler until the server starts. */
export const mysqlProgram = (flavor: MysqlFlavor): Program => ({
  name: flavor.name === 'MariaDB' ? 'mariadbd' : 'mysqld',
  onSigterm: 'handler',
  earlierOnSigterm: { exitCode: 0 },
  becomes: otherCommand('mysqld', 'mariadbd'),
  main: (process) => catchStartError(process, run(process, flavor)),
});

function* run(process: Process, flavor: MysqlFlavor): Coroutine<number> {
  const { name } = process.program;
  const isEntryPoint = leaveEntryPoint(process, name, 'mysqld');
  if (process.args.some((word) => word === '-V' || word === '--version')) {
    process.print(
      `/usr/sbin/${name}  Ver ${flavor.version} for Linux on x86_64 (${flavor.banner})\n`,
    );
    return 0;
  }
  const server = new MysqlServer(process, flavor);
  server.checkOptions();
  if (isEntryPoint) yield* new EntryPoint(process, server).run();
  return yield* server.run();
}

const passwordVariables =
  '    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD';

class EntryPoint {
  private readonly process: Process;
  private readonly server: MysqlServer;
  private readonly isMariadb: boolean;

  constructor(process: Process, server: MysqlServer) {
    this.process = process;
    this.server = server;
    this.isMariadb = server.flavor.name === 'MariaDB';
  }

  *run(): Coroutine {
    const { process, server } = this;
    const { name, version } = server.flavor;
    this.log(`Entrypoint script for ${name} Server ${version} started.`);
    reportNotSimulated(
      process,
      mysqlVariables,
      Object.entries({ TZ: zoneNameOf(process) ?? 'UTC', ...process.env }),
    );
    const resolved = ['ROOT_PASSWORD', 'DATABASE', 'USER', 'PASSWORD'].map(
      (one) => [`MYSQL_${one}`, this.variable(one) ?? ''] as const,
    );
    makeDirectories(process, server.directories);
    if (process.identity.uid === 0) {
      // MariaDB's script continues after an error.
      if (!this.isMariadb) requireOwner(process, 'mysql', server.directories);
      else
        for (const line of changeOwner(process, 'mysql', server.directories))
          process.printError(`${line}\n`);
      this.log("Switching to dedicated user 'mysql'");
      switchUser(process, 'mysql');
    }
    if (server.isInitialized) return yield* compute(process, 1200);
    this.checkVariables();
    this.log('Initializing database files');
    server.checkNewDirectory();
    yield* server.allocate();
    yield* compute(process, 6000);
    // Another server may have started on the same volume.
    server.checkNewDirectory();
    if (server.isInitialized) return;
    server.initialize();
    this.log('Database files initialized');
    this.log('Starting temporary server');
    const { databases } = yield* server.open();
    this.log('Temporary server started.');
    const password = this.createAccounts(databases);
    const client = [this.isMariadb ? 'mariadb' : 'mysql', `--socket=${server.socket}`, '-uroot'];
    yield* runInitScripts(process, {
      env: { ...process.env, ...Object.fromEntries(resolved), MYSQL_PWD: password, MYSQL_HOST: '' },
      client: () => [...client, `--database=${this.variable('DATABASE') ?? ''}`],
      log: (text) => this.log(text),
    });
    this.log('Stopping temporary server');
    this.log('Temporary server stopped');
    this.log(`${name} init process done. Ready for start up.`);
  }

  /** Returns `MYSQL_name`. In MariaDB, `MARIADB_name` takes precedence. */
  private variable(name: string, mariadbName = name): string | undefined {
    const read = (full: string) =>
      readVariable(this.process, full, () =>
        this.format('ERROR', `Both ${full} and ${full}_FILE are set (but are exclusive)`),
      );
    return (this.isMariadb ? read(`MARIADB_${mariadbName}`) : undefined) ?? read(`MYSQL_${name}`);
  }

  private checkVariables(): void {
    const choice =
      this.variable('ROOT_PASSWORD') ??
      this.variable('ALLOW_EMPTY_PASSWORD', 'ALLOW_EMPTY_ROOT_PASSWORD') ??
      this.variable('RANDOM_ROOT_PASSWORD');
    const fail = (text: string) => new StartError(this.format('ERROR', text));
    if (choice === undefined) {
      throw fail(
        'Database is uninitialized and password option is not specified\n' +
          (this.isMariadb
            ? '\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, ' +
              'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD'
            : `    You need to specify one of the following as an environment variable:\n${passwordVariables}`),
      );
    }
    if (this.isMariadb) return;
    const [user, password] = [this.variable('USER'), this.variable('PASSWORD')];
    if (user === 'root') {
      throw fail(
        'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user\n' +
          `    Remove MYSQL_USER="root" and use one of the following to control the root user password:\n${passwordVariables}`,
      );
    }
    if (user !== undefined && password === undefined)
      this.log(
        'MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created',
        'Warn',
      );
    if (user === undefined && password !== undefined)
      this.log(
        'MYSQL_PASSWORD specified, but missing MYSQL_USER; MYSQL_PASSWORD will be ignored',
        'Warn',
      );
  }

  /** Creates the users and the database that the variables name. Returns root's password. */
  private createAccounts(databases: Databases): string {
    const { site, env } = this.process;
    const accounts = mysqlAccounts(databases);
    let rootPassword = this.variable('ROOT_PASSWORD') ?? '';
    if (this.variable('RANDOM_ROOT_PASSWORD') !== undefined) {
      const parts = [...sha256(`${env['HOSTNAME']} ${site.clock}`)];
      rootPassword = parts
        .map((part) => part.toString(36))
        .join('')
        .slice(0, 32);
      this.log(`GENERATED ROOT PASSWORD: ${rootPassword}`);
    }
    for (const host of [this.variable('ROOT_HOST') ?? '%', 'localhost'])
      accounts.setPassword('root', host, rootPassword);
    grant(databases, 'root', [allPrivileges, grantOption], ['*', '*']);
    const [database, user, password] = ['DATABASE', 'USER', 'PASSWORD'].map((name) =>
      this.variable(name),
    );
    if (database !== undefined) {
      this.log(`Creating database ${database}`);
      if (!databases.all.has(database)) databases.all.set(database, new Map());
    }
    databases.save();
    if (user !== undefined && password !== undefined) {
      this.log(`Creating user ${user}`);
      if (accounts.has(user, '%'))
        throw new StartError(
          `ERROR 1396 (HY000) at line 1: Operation CREATE USER failed for '${user}'@'%'`,
        );
      accounts.setPassword(user, '%', password);
      if (database !== undefined) grant(databases, user, [allPrivileges], [database, '*']);
      databases.save();
    }
    return rootPassword;
  }

  private format(level: string, text: string): string {
    const at = formatTime(this.process.site.clock).replace('T', ' ').replace('Z', '+00:00');
    return `${at} [${level}] [Entrypoint]: ${text}`;
  }

  private log(text: string, level = 'Note'): void {
    this.process.print(`${this.format(level, text)}\n`);
  }
}
