/** The PostgreSQL server: its data directory, its lock file and its sockets. */
import { anyAddress, listenAddress } from '../../host/net/bind.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import { Inbox, type Process, sleep, take } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { StartError } from '../entry-point.ts';
import { locateFile, lockFile } from './file-locks.ts';
import { fatal, formatLog, readHbaRules, readParameters } from './postgres-configuration.ts';
import { createPostgresServer, describeBuild } from './postgres-dialect.ts';
import { listenOnSocket, listenOnTcp, type SqlServer } from './sql/server.ts';

/** Returns `16` for 16.9, and `9.6` for 9.6.24. */
export const majorVersion = (build: string): string => /^(9\.)?\d+/.exec(build)?.[0] ?? '';

const lockCheckMs = 60_000;

export class PostgresServer {
  readonly build: string;
  private readonly process: Process;
  private parameters: ReadonlyMap<string, string> = new Map();
  private hasLockFile = false;

  constructor(process: Process, build: string) {
    this.process = process;
    this.build = build;
    process.trap = (signal) => {
      if (!['SIGTERM', 'SIGINT', 'SIGQUIT'].includes(signal)) return false;
      this.log(`LOG:  received ${signal === 'SIGTERM' ? 'smart' : 'fast'} shutdown request`);
      this.removeLockFile();
      this.log('LOG:  database system is shut down');
      process.end(0);
      return true;
    };
  }

  private parameter(name: string): string {
    return this.parameters.get(name) ?? '';
  }

  private get lockPath(): string {
    return `${this.parameter('data_directory')}/postmaster.pid`;
  }

  /** Starts without TCP, for the entry point's first statements. */
  startTemporary(): SqlServer {
    const server = this.open();
    this.listenOnSockets(server);
    return server;
  }

  /** Serves until a signal ends the process, or its lock file is removed. */
  *run(): Coroutine<number> {
    const server = this.open();
    const wasInterrupted = this.createLockFile();
    this.log(`LOG:  starting ${describeBuild(this.build)}`);
    try {
      this.listenOnAddresses(server);
      for (const path of this.listenOnSockets(server))
        this.log(`LOG:  listening on Unix socket "${path}"`);
    } catch (problem) {
      this.removeLockFile();
      throw problem;
    }
    if (wasInterrupted)
      this.log('LOG:  database system was not properly shut down; automatic recovery in progress');
    this.log('LOG:  database system is ready to accept connections');
    yield* this.waitForLossOfLockFile();
    this.log(
      'LOG:  could not open file "postmaster.pid": No such file or directory',
      'LOG:  performing immediate shutdown because data directory lock file is invalid',
      'LOG:  received immediate shutdown request',
      'LOG:  database system is shut down',
    );
    return 0;
  }

  /** Reads the configuration, checks the data directory and loads the data. */
  private open(): SqlServer {
    const { process, build } = this;
    if (process.identity.uid === 0) {
      throw new StartError(
        '"root" execution of the PostgreSQL server is not permitted.\n' +
          'Start it as a user without root privileges, such as postgres.',
      );
    }
    this.parameters = readParameters(process);
    const folder = this.parameter('data_directory');
    this.checkDataDirectory(folder);
    const rules = readHbaRules(process, this.parameter('hba_file'));
    return createPostgresServer(process, { build, folder, rules, parameters: this.parameters });
  }

  private checkDataDirectory(folder: string): void {
    const { process, build } = this;
    const entry = process.files.stat(folder);
    const fail = (text: string, ...more: string[]) => fatal(process, `FATAL:  ${text}`, ...more);
    if (entry?.type !== 'directory') throw fail(`data directory "${folder}" does not exist`);
    if ((entry.owner ?? 0) !== process.identity.uid) {
      throw fail(
        `data directory "${folder}" has wrong ownership`,
        'HINT:  The server must be started by the user that owns the data directory.',
      );
    }
    if ((entry.mode & 0o027) !== 0) {
      throw fail(
        `data directory "${folder}" has invalid permissions`,
        'DETAIL:  Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).',
      );
    }
    const stored = process.files.read(`${folder}/PG_VERSION`)?.trim();
    if (stored === undefined) throw fail(`"${folder}" is not a valid data directory`);
    if (stored === majorVersion(build)) return;
    throw fail(
      'database files are incompatible with server',
      `DETAIL:  The data directory was initialized by PostgreSQL version ${stored}, which is not compatible with this version ${build}.`,
    );
  }

  /**
   * Writes postmaster.pid, and returns whether there was one already. The file only names a PID. So
   * a server in another container takes it for a leftover, and both run on the same data.
   */
  private createLockFile(): boolean {
    const { process, lockPath } = this;
    const folder = this.parameter('data_directory');
    const holder = lockFile(process, lockPath);
    if (holder !== undefined && holder.pidNamespace === process.pidNamespace) {
      throw fatal(
        process,
        'FATAL:  lock file "postmaster.pid" already exists',
        `HINT:  Is another postmaster (PID ${holder.visiblePid}) running in data directory "${folder}"?`,
      );
    }
    const existed = process.files.read(lockPath) !== undefined;
    const error = process.files.write(lockPath, `${process.visiblePid}\n${folder}\n`, 0o600);
    if (error !== undefined)
      throw fatal(
        process,
        `FATAL:  could not create lock file "postmaster.pid": ${errnoMessage(error)}`,
      );
    this.hasLockFile = true;
    return existed;
  }

  private removeLockFile(): void {
    if (this.hasLockFile) this.process.files.remove(this.lockPath);
  }

  /** The real server looks at the file once a minute. This one waits for a change first. */
  private *waitForLossOfLockFile(): Coroutine {
    const { process, lockPath } = this;
    const { files, path } = locateFile(process, lockPath);
    const changes = new Inbox<string>();
    process.onExit(files.watch((changed) => changed === path && changes.push(changed)));
    const startedAt = process.site.now;
    while (process.files.read(lockPath) !== undefined) {
      yield* take(changes);
      yield* sleep(lockCheckMs - ((process.site.now - startedAt) % lockCheckMs));
    }
  }

  private listenOnAddresses(server: SqlServer): void {
    const { process } = this;
    const port = Number(this.parameter('port'));
    const hosts = this.list('listen_addresses');
    const bound = hosts.filter((host) => {
      const ip = listenAddress(process, host);
      const error = ip === undefined ? undefined : listenOnTcp(process, server, { ip, port });
      if (ip !== undefined && error === undefined) {
        this.log(`LOG:  listening on IPv4 address "${ip}", port ${port}`);
        if (ip === anyAddress && host === '*')
          this.log(`LOG:  listening on IPv6 address "::", port ${port}`);
        return true;
      }
      this.log(
        error === undefined
          ? `LOG:  could not translate host name "${host}", service "${port}" to address: Name or service not known`
          : `LOG:  could not bind IPv4 address "${ip}": ${errnoMessage(error)}`,
        `WARNING:  could not create listen socket for "${host}"`,
      );
      return false;
    });
    if (hosts.length > 0 && bound.length === 0)
      throw fatal(process, 'FATAL:  could not create any TCP/IP sockets');
  }

  /** Returns the paths of the sockets. */
  private listenOnSockets(server: SqlServer): string[] {
    return this.list('unix_socket_directories').map((folder) => {
      const path = `${folder}/.s.PGSQL.${this.parameter('port')}`;
      const error = listenOnSocket(this.process, server, path);
      if (error === undefined) return path;
      throw fatal(
        this.process,
        `FATAL:  could not create lock file "${path}.lock": ${errnoMessage(error)}`,
      );
    });
  }

  private list(name: string): string[] {
    return this.parameter(name)
      .split(/\s*,\s*/)
      .filter((item) => item !== '');
  }

  private log(...lines: readonly string[]): void {
    this.process.printError(`${formatLog(this.process, lines)}\n`);
  }
}
