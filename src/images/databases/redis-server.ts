/**
 * The Redis server, with the few commands that people type, and replication. A request or reply is
 * one message.
 */
import { bindTcp, listenAddress } from '../../host/net/bind.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import type { Connection, Daemon, Process } from '../../host/index.ts';
import { Inbox, normalizePath, sleep, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type GivenSetting, settingType } from '../../lib/settings.ts';
import { StartError } from '../entry-point.ts';
import { dayFirstTime, localClock } from '../log-times.ts';
import {
  defaultSettings,
  readSettings,
  settingError,
  settingValue,
} from './redis-configuration.ts';
import { RedisPersistence } from './redis-persistence.ts';
import { redisDirectives } from './redis-settings.ts';
import { formatArrayReply, isWrite, notSimulatedReply, RedisStore } from './redis-store.ts';
import { reportChange } from '../../host/processes/command-tracer.ts';

/** A client's command with its arguments. */
interface RedisCommand {
  readonly type: 'redis';
  readonly words: readonly string[];
}

/** A message from a leader to a replica: all data, or the next change. */
type ReplicationMessage =
  | { readonly type: 'redis-all'; readonly entries: ReturnType<RedisStore['copy']> }
  | { readonly type: 'redis-change'; readonly words: readonly string[] };

export class RedisServer {
  readonly process: Process;
  readonly version: string;
  readonly store = new RedisStore(() => this.process.site.clock);
  /** The settings from the configuration and from `CONFIG SET`. */
  private readonly given: Map<string, string>;
  private readonly defaults: ReadonlyMap<string, string>;
  private readonly persistence: RedisPersistence;
  private readonly replicas = new Set<Connection>();
  private readonly authenticated = new WeakSet<Connection>();
  /** The leader's host and port, if this server is a replica. */
  private readonly leader: readonly string[] | undefined;
  private isLinkUp = false;
  private saveDueAt = Infinity;

  /** Reads the settings. Throws a `StartError` if one is invalid. */
  constructor(process: Process, version: string) {
    this.process = process;
    this.version = version;
    this.defaults = new Map(defaultSettings(process));
    this.given = new Map(readSettings(process, version));
    this.persistence = new RedisPersistence(this);
    const leader = this.given.get('replicaof');
    this.leader = leader?.toLowerCase() === 'no one' ? undefined : leader?.split(' ');
  }

  setting(name: string): string {
    return this.given.get(name) ?? this.defaults.get(name) ?? '';
  }

  private get port(): number {
    return Number(this.setting('port'));
  }

  start(): Daemon {
    const { process, version } = this;
    const error = this.writeLog('');
    if (error !== undefined)
      throw new StartError(
        `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\nCan't open the log file: ${errnoMessage(error)}`,
      );
    reportNotSimulated(process, redisDirectives, this.given);
    this.log('oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', '#', 'C');
    this.log(
      `Redis version=${version}, bits=64, commit=00000000, modified=0, pid=1, just started`,
      '#',
      'C',
    );
    if (this.setting('daemonize') === 'yes') {
      process.machine.spawn({
        program: process.program,
        args: [...process.args, '--daemonize', 'no'],
        parent: process,
      });
      throw new StartError('', 0);
    }
    this.listen();
    this.log(`Running mode=standalone, port=${this.port}.`);
    this.log('Server initialized');
    this.persistence.load();
    this.log('Ready to accept connections tcp');
    if (this.leader !== undefined) this.followLeader();
    return {
      receive: () => this.saveIfDue(),
      signal: (signal) => {
        if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
        this.shutDown();
        return true;
      },
    };
  }

  private listen(): void {
    const { process, port } = this;
    // An address that starts with a dash is optional. IPv6 addresses are left out.
    for (const written of port === 0 ? [] : this.setting('bind').split(' ')) {
      const host = written.replace(/^-/, '');
      if (host.includes(':')) continue;
      const ip = listenAddress(process, host);
      const listener =
        ip === undefined
          ? 'Name or service not known'
          : bindTcp(process, { ip, port }, () => ({
              received: (payload, connection) =>
                this.handleCommand(payload as RedisCommand, connection),
              closed: (_reason, connection) => this.replicas.delete(connection),
            }));
      if (typeof listener !== 'string') continue;
      this.log(
        `Warning: Could not create server TCP listening socket ${host}:${port}: bind: ${errnoMessage(listener)}`,
        '#',
      );
      if (written !== host && listener === 'EADDRNOTAVAIL') continue;
      this.log(`Failed listening on port ${port} (tcp), aborting.`, '#');
      throw new StartError('');
    }
  }

  /** Exits, unless the last snapshot cannot be written. */
  private shutDown(): void {
    this.log('User requested shutdown...', this.version < '7' ? '#' : '*');
    if (this.setting('save') !== '') {
      this.log('Saving the final RDB snapshot before exiting.');
      if (!this.persistence.save())
        return this.log("Error trying to save the DB, can't exit.", '#');
    }
    this.log('Redis is now ready to exit, bye bye...', '#');
    this.process.end(0);
  }

  private recordChange(): void {
    reportChange();
    this.persistence.recordChange();
    this.scheduleSave();
  }

  private scheduleSave(): void {
    const { nextSaveAt } = this.persistence;
    if (nextSaveAt >= this.saveDueAt) return;
    this.saveDueAt = nextSaveAt;
    this.process.after(nextSaveAt - this.process.site.now, {});
  }

  private saveIfDue(): void {
    this.saveDueAt = Infinity;
    if (this.persistence.nextSaveAt <= this.process.site.now + 1) this.saveInBackground();
    this.scheduleSave();
  }

  private saveInBackground(): void {
    this.persistence.hasFailed = !this.persistence.save();
    if (this.persistence.hasFailed) this.log('Background saving error', '#');
  }

  log(text: string, mark = '*', role = this.leader === undefined ? 'M' : 'S'): void {
    this.writeLog(`1:${role} ${dayFirstTime(localClock(this.process))} ${mark} ${text}\n`);
  }

  /** Returns the error if the log file cannot be written. */
  private writeLog(text: string): string | undefined {
    const { process } = this;
    const path = this.setting('logfile');
    if (path !== '' && path !== '/dev/stdout')
      return process.files.append(normalizePath(path, this.setting('dir')), text);
    if (text !== '') process.print(text);
    return undefined;
  }

  private handleCommand({ type, words }: RedisCommand, connection: Connection): void {
    if (type !== 'redis') return;
    const name = words[0]?.toLowerCase();
    const refusal = this.authenticate(name, words, connection);
    if (refusal === undefined && name === 'psync') this.addReplica(connection);
    else connection.send(refusal ?? this.reply(name, words), 'reply');
  }

  /** Returns the reply to AUTH, or to any command of a client that may not run commands. */
  private authenticate(
    name: string | undefined,
    words: readonly string[],
    connection: Connection,
  ): string | undefined {
    const wanted = this.setting('requirepass');
    // Before Redis 7, any `bind` directive turned protected mode off.
    const isProtected =
      this.setting('protected-mode') === 'yes' && (this.version >= '7' || !this.given.has('bind'));
    if (isProtected && wanted === '' && !connection.remote.ip.startsWith('127.')) {
      return (
        '(error) DENIED Redis is running in protected mode because protected mode is enabled and no password ' +
        'is set for the default user. Only clients on localhost can connect.'
      );
    }
    if (name !== 'auth') {
      const isAllowed = wanted === '' || this.authenticated.has(connection);
      return isAllowed ? undefined : '(error) NOAUTH Authentication required.';
    }
    if (wanted === '') {
      return (
        '(error) ERR AUTH <password> called without any password configured for the default user. ' +
        'Are you sure your configuration is correct?'
      );
    }
    if (words.at(-1) !== wanted)
      return '(error) WRONGPASS invalid username-password pair or user is disabled.';
    this.authenticated.add(connection);
    return 'OK';
  }

  private reply(name: string | undefined, words: readonly string[]): string {
    if (name === 'config') return this.configure(words.slice(1));
    if (name === 'info') return this.info(words[1]?.toLowerCase());
    if (name === 'save') return this.persistence.save() ? 'OK' : '(error) ERR';
    if (name === 'bgsave') {
      this.saveInBackground();
      return 'Background saving started';
    }
    const appendError = isWrite(words) ? this.persistence.catchUp() : undefined;
    if (appendError !== undefined)
      return `(error) MISCONF Errors writing to the AOF file: ${errnoMessage(appendError)}`;
    const stopsWrites =
      this.setting('stop-writes-on-bgsave-error') === 'yes' && this.setting('save') !== '';
    if (this.persistence.hasFailed && stopsWrites && (isWrite(words) || name === 'ping')) {
      return (
        "(error) MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. " +
        'Writes are refused while stop-writes-on-bgsave-error is on. The log of Redis names the cause.'
      );
    }
    if (!isWrite(words)) return this.store.run(words);
    if (this.leader !== undefined)
      return "(error) READONLY You can't write against a read only replica.";
    const change: ReplicationMessage = { type: 'redis-change', words };
    for (const replica of this.replicas) replica.send(change, 'replication');
    const answer = this.store.run(words);
    this.recordChange();
    return answer;
  }

  private configure([verb = '', written = '', value]: readonly string[]): string {
    const name = written.toLowerCase();
    const isKnown = settingType(redisDirectives, name) !== undefined;
    if (verb.toLowerCase() === 'get') {
      const all: GivenSetting[] = [...new Map([...this.defaults, ...this.given])];
      const found = all.filter(([key]) =>
        name.endsWith('*') ? key.startsWith(name.slice(0, -1)) : key === name,
      );
      return found.length === 0 && isKnown
        ? notSimulatedReply(`the default of ${name}`)
        : formatArrayReply(found.flat());
    }
    if (/^(rewrite|resetstat)$/i.test(verb))
      return notSimulatedReply(`CONFIG ${verb.toUpperCase()}`);
    if (verb.toLowerCase() !== 'set' || value === undefined)
      return "(error) ERR wrong number of arguments for 'config' command";
    if (!isKnown)
      return `(error) ERR Unknown option or number of arguments for CONFIG SET - '${name}'`;
    if (/^(bind|port|replicaof|slaveof|daemonize|include)$/.test(name))
      return notSimulatedReply(`changing ${name}`);
    const problem = settingError(this.process, name, [value]);
    if (problem !== undefined)
      return `(error) ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}`;
    this.given.set(name, settingValue(name, [value]));
    reportNotSimulated(this.process, redisDirectives, this.given);
    this.persistence.append();
    this.scheduleSave();
    return 'OK';
  }

  private info(section = 'default'): string {
    const sections = new Map([
      [
        'server',
        `# Server\nredis_version:${this.version}\nredis_mode:standalone\ntcp_port:${this.port}`,
      ],
      ['replication', this.replicationInfo()],
    ]);
    if (/^(default|all|everything)$/.test(section)) return [...sections.values()].join('\n\n');
    return sections.get(section) ?? notSimulatedReply(`INFO ${section}`);
  }

  private replicationInfo(): string {
    const [host = '', leaderPort = ''] = this.leader ?? [];
    return this.leader === undefined
      ? `# Replication\nrole:master\nconnected_slaves:${this.replicas.size}`
      : `# Replication\nrole:slave\nmaster_host:${host}\nmaster_port:${leaderPort}\n` +
          `master_link_status:${this.isLinkUp ? 'up' : 'down'}`;
  }

  private addReplica(connection: Connection): void {
    const { ip } = connection.remote;
    this.log(`Replica ${ip}:${this.port} asks for synchronization`);
    this.replicas.add(connection);
    const all: ReplicationMessage = { type: 'redis-all', entries: this.store.copy() };
    connection.send(all, 'replication');
    this.log(`Synchronization with replica ${ip}:${this.port} succeeded`);
  }

  /** Replicates for as long as the server runs, and reconnects a second after each failure. */
  private followLeader(): void {
    const { process } = this;
    const [host = '', leaderPort] = this.leader ?? [];
    const follow = (copier: Process) => this.copyFrom(copier, host, Number(leaderPort));
    process.machine.spawn({
      program: {
        name: 'redis-server',
        *main(copier) {
          for (;;) {
            yield* follow(copier);
            yield* sleep(1000);
          }
        },
      },
      args: ['redis-server', `*:${this.port}`],
      parent: process,
      stdout: process.stdout,
      stderr: process.stderr,
    });
  }

  private *copyFrom(copier: Process, host: string, leaderPort: number): Coroutine {
    this.isLinkUp = false;
    this.log(`Connecting to MASTER ${host}:${leaderPort}`);
    const ip = yield* resolve(copier, host);
    if (ip === undefined) return this.log('Unable to connect to MASTER: Invalid argument', '#');
    this.log('MASTER <-> REPLICA sync started');
    const copies = new Inbox<ReplicationMessage | string>();
    const link = copier.net.connect(
      copier,
      { ip, port: leaderPort },
      {
        opened: (connection) => {
          const password = this.setting('masterauth');
          if (password !== '')
            connection.send({ type: 'redis', words: ['auth', password] }, 'auth');
          connection.send({ type: 'redis', words: ['psync'] }, 'psync');
        },
        received: (payload) => copies.push(payload as ReplicationMessage | string),
        closed: () => copies.close(),
      },
      { timeoutMs: 5_000 },
    );
    for (;;) {
      const copy = yield* take(copies);
      if (copy === undefined) return this.log('Connection with master lost.', '#');
      if (copy === 'OK') continue;
      if (typeof copy === 'string') {
        link.close();
        return this.log(
          `Unexpected reply to PSYNC from master: -${copy.replace('(error) ', '')}`,
          '#',
        );
      }
      if (copy.type === 'redis-change') {
        this.store.run(copy.words);
        this.recordChange();
      } else {
        this.store.replace(copy.entries);
        this.isLinkUp = true;
        this.persistence.append();
        this.log('MASTER <-> REPLICA sync: Finished with success');
      }
    }
  }
}
