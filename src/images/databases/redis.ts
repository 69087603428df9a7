/**
 * Redis, with the few commands that people type, and replication. A request or reply is one
 * message.
 */
import type { Connection, Process, Program } from '../../host/index.ts';
import { Inbox, normalizePath, parentOf, sleep, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { defineImage, type TagDefinition } from '../define-image.ts';
import { dayFirstTime } from '../log-times.ts';
import { RedisStore, isWrite, formatArrayReply } from './redis-store.ts';
import { releaseTags } from '../releases.ts';

const MB = 1_000_000;
const defaultPort = 6379;

/** A client's command with its arguments. */
interface RedisCommand {
  readonly type: 'redis';
  readonly words: readonly string[];
}

/** A message from a leader to a replica: all data, or the next change. */
type ReplicationMessage =
  | { readonly type: 'redis-all'; readonly entries: ReturnType<RedisStore['copy']> }
  | { readonly type: 'redis-change'; readonly words: readonly string[] };

const server = (version: string): Program => ({
  name: 'redis-server',
  start: (process) => {
    if (!/^(-v|--version)$/.test(process.args[1] ?? ''))
      return new RedisServer(process, version).start();
    process.print(`Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64\n`);
    process.end(0);
    return {};
  },
});

class RedisServer {
  private readonly process: Process;
  private readonly version: string;
  private readonly store = new RedisStore();
  private readonly settings: Map<string, string>;
  private readonly replicas = new Set<Connection>();
  private readonly authenticated = new WeakSet<Connection>();
  /** The leader's host and port, if this server is a replica. */
  private readonly leader: readonly [string, string] | undefined;

  constructor(process: Process, version: string) {
    this.process = process;
    this.version = version;
    this.settings = settingsOf(process);
    const { args } = process;
    const at = args.findIndex((word) => word === '--replicaof' || word === '--slaveof');
    this.leader = at < 0 ? undefined : [args[at + 1] ?? '', args[at + 2] ?? ''];
  }

  start() {
    const { process } = this;
    const isListening = process.net.listen(process, this.port, () => ({
      received: (payload, connection) => this.handleCommand(payload as RedisCommand, connection),
      closed: (_reason, connection) => this.replicas.delete(connection),
    }));
    const boot = (text: string) =>
      process.print(`1:C ${dayFirstTime(process.site.clock)} # ${text}\n`);
    boot('oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
    boot(
      `Redis version=${this.version}, bits=64, commit=00000000, modified=0, pid=1, just started`,
    );
    if (isListening === undefined) {
      const why =
        'Could not create server TCP listening socket *:6379: bind: Address already in use';
      this.log(`Warning: ${why}`, '#');
      process.end(1);
      return {};
    }
    this.log(`Running mode=standalone, port=${this.port}.`);
    this.log('Server initialized');
    this.load();
    this.log('Ready to accept connections tcp');
    if (this.leader !== undefined) this.followLeader();
    return {
      signal: (signal: string) => {
        if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
        this.log('User requested shutdown...', this.version < '7' ? '#' : '*');
        if (this.isSaved) {
          this.log('Saving the final RDB snapshot before exiting.');
          this.save();
          this.log('DB saved on disk');
        }
        this.log('Redis is now ready to exit, bye bye...', '#');
        process.end(0);
        return true;
      },
    };
  }

  /** Whether a snapshot is saved at shutdown, which is the case unless `save` is empty. */
  private get isSaved(): boolean {
    return this.settings.get('save') !== '';
  }

  private get port(): number {
    return Number(this.settings.get('port') ?? defaultPort);
  }

  private get isAppending(): boolean {
    return this.settings.get('appendonly') === 'yes';
  }

  private get dumpPath(): string {
    return `${this.settings.get('dir') ?? '/data'}/${this.settings.get('dbfilename') ?? 'dump.rdb'}`;
  }

  private save(): void {
    const { files } = this.process;
    files.makeDirectory(parentOf(this.dumpPath));
    files.write(this.dumpPath, JSON.stringify(this.store.copy()));
  }

  private load(): void {
    const text = this.process.files.read(this.dumpPath);
    if (text === undefined) return;
    this.store.replace(JSON.parse(text) as ReturnType<RedisStore['copy']>);
    this.log(`Loading RDB produced by version ${this.version}`);
    this.log(`Done loading RDB, keys loaded: ${this.store.size}, keys expired: 0.`);
    this.log(`DB loaded from ${this.isAppending ? 'append only file' : 'disk'}: 0.001 seconds`);
  }

  private log(text: string, mark = '*'): void {
    const { process } = this;
    const role = this.leader === undefined ? 'M' : 'S';
    process.print(`1:${role} ${dayFirstTime(process.site.clock)} ${mark} ${text}\n`);
  }

  private handleCommand({ type, words }: RedisCommand, connection: Connection): void {
    if (type !== 'redis') return;
    const name = words[0]?.toLowerCase();
    if (name === 'psync') this.addReplica(connection);
    else connection.send(this.runAuthenticated(name, words, connection), 'reply');
  }

  /** Runs a command. With `requirepass`, only AUTH is allowed until it succeeds. */
  private runAuthenticated(
    name: string | undefined,
    words: readonly string[],
    connection: Connection,
  ): string {
    const wanted = this.settings.get('requirepass') ?? '';
    if (name === 'auth') {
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
    if (wanted !== '' && !this.authenticated.has(connection))
      return '(error) NOAUTH Authentication required.';
    return this.reply(name, words);
  }

  private reply(name: string | undefined, words: readonly string[]): string {
    if (name === 'config') return configure(this.settings, words.slice(1));
    if (name === 'info') return this.info();
    if (name === 'save' || name === 'bgsave') {
      this.save();
      return name === 'save' ? 'OK' : 'Background saving started';
    }
    if (!isWrite(words)) return this.store.run(words);
    if (this.leader !== undefined) {
      return "(error) READONLY You can't write against a read only replica.";
    }
    const change: ReplicationMessage = { type: 'redis-change', words };
    for (const replica of this.replicas) replica.send(change, 'replication');
    const answer = this.store.run(words);
    if (this.isAppending) this.save();
    return answer;
  }

  private info(): string {
    const [host = '', leaderPort = ''] = this.leader ?? [];
    return this.leader === undefined
      ? `# Replication\nrole:master\nconnected_slaves:${this.replicas.size}`
      : `# Replication\nrole:slave\nmaster_host:${host}\nmaster_port:${leaderPort}`;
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
    const [host, leaderPort] = this.leader ?? ['', ''];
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
    this.log(`Connecting to MASTER ${host}:${leaderPort}`);
    const ip = yield* resolve(copier, host);
    if (ip === undefined) return this.log('Unable to connect to MASTER: Invalid argument', '#');
    this.log('MASTER <-> REPLICA sync started');
    const copies = new Inbox<ReplicationMessage>();
    copier.net.connect(
      copier,
      { ip, port: leaderPort },
      {
        opened: (connection) => connection.send({ type: 'redis', words: ['psync'] }, 'psync'),
        received: (payload) => copies.push(payload as ReplicationMessage),
        closed: () => copies.close(),
      },
      { timeoutMs: 5_000 },
    );
    for (;;) {
      const copy = yield* take(copies);
      if (copy === undefined) return this.log('Connection with master lost.', '#');
      if (copy.type === 'redis-change') this.store.run(copy.words);
      else {
        this.store.replace(copy.entries);
        this.log('MASTER <-> REPLICA sync: Finished with success');
      }
    }
  }
}

/** Returns the settings: the defaults, overridden by the configuration file and the arguments. */
function settingsOf({ args, files, cwd }: Process): Map<string, string> {
  const settings = new Map([
    ['appendonly', 'no'],
    ['bind', '* -::*'],
    ['dir', '/data'],
    ['maxclients', '10000'],
    ['maxmemory', '0'],
    ['maxmemory-policy', 'noeviction'],
    ['port', String(defaultPort)],
    ['save', '3600 1 300 100 60 10000'],
  ]);
  const path = args[1]?.startsWith('-') === false ? args[1] : undefined;
  const text = path === undefined ? '' : (files.read(normalizePath(path, cwd)) ?? '');
  const given = args
    .join('\n')
    .split(/\n--/)
    .slice(1)
    .map((option) => option.replaceAll('\n', ' '));
  for (const line of [...text.split('\n'), ...given]) {
    const [, name, value] = /^\s*([a-z-]+)(?:\s+(.*?))?\s*$/.exec(line) ?? [];
    if (name !== undefined) settings.set(name, settingOf(name, (value ?? '').replaceAll('"', '')));
  }
  return settings;
}

const sizes: Readonly<Record<string, number>> = {
  k: 1000,
  kb: 1024,
  m: 1000 ** 2,
  mb: 1024 ** 2,
  g: 1000 ** 3,
  gb: 1024 ** 3,
};

/** Sizes are kept in bytes. */
function settingOf(name: string, value: string): string {
  const [, count, unit = ''] = /^(\d+)([kmg]b?)$/i.exec(value) ?? [];
  if (name !== 'maxmemory' || count === undefined) return value;
  return String(Number(count) * (sizes[unit.toLowerCase()] ?? 1));
}

function configure(settings: Map<string, string>, words: readonly string[]): string {
  const [verb = '', name = '', value] = words;
  if (verb.toLowerCase() === 'get') {
    const all = [...settings].filter(([key]) => name === '*' || key === name.toLowerCase());
    return formatArrayReply(all.flat());
  }
  if (verb.toLowerCase() !== 'set' || value === undefined)
    return "(error) ERR wrong number of arguments for 'config' command";
  settings.set(name.toLowerCase(), settingOf(name.toLowerCase(), value));
  return 'OK';
}

export const redisCli: Program = {
  name: 'redis-cli',
  *main(process: Process) {
    const words = process.args.slice(1);
    let host = '127.0.0.1';
    let port = defaultPort;
    let password = process.env['REDISCLI_AUTH'];
    while (/^-[hpan]$/.test(words[0] ?? '')) {
      const [option, value = ''] = words.splice(0, 2);
      if (option === '-h') host = value;
      if (option === '-p') port = Number(value);
      if (option === '-a') password = value;
      if (option === '-a') {
        process.printError(
          "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
        );
      }
    }
    const ip = yield* resolve(process, host);
    if (ip === undefined) {
      process.printError(
        `Could not connect to Redis at ${host}:${port}: Name or service not known\n`,
      );
      return 1;
    }
    const replies = new Inbox<string>();
    let send = (_: readonly string[]): void => undefined;
    process.net.connect(
      process,
      { ip, port },
      {
        opened: (connection) => {
          send = (words) => connection.send({ type: 'redis', words }, words.join(' '));
          if (password !== undefined) send(['auth', password]);
          if (words.length > 0) send(words);
          else if (password === undefined) replies.push('');
        },
        received: (payload) => replies.push(String(payload)),
        closed: () => replies.close(),
      },
      { timeoutMs: 5_000 },
    );
    const reply = yield* take(replies);
    yield* sleep(0);
    if (reply === undefined) {
      process.printError(`Could not connect to Redis at ${host}:${port}: Connection refused\n`);
      return 1;
    }
    if (password !== undefined && reply !== 'OK')
      process.printError(`${reply.replace('(error) ', 'AUTH failed: ')}\n`);
    if (words.length === 0)
      return yield* runInteractive(process, `${host}:${port}> `, replies, send);
    const answer = password === undefined ? reply : ((yield* take(replies)) ?? '');
    process.print(`${process.tty === undefined ? rawOf(answer) : answer}\n`);
    return answer.startsWith('(error)') && process.tty === undefined ? 1 : 0;
  },
};

/** Formats a reply for output that is not a terminal: values without their type markers. */
const rawOf = (reply: string): string =>
  reply
    .split('\n')
    .map((line) =>
      line
        .replace(/^\d+\) /, '')
        .replace(/^"(.*)"$/, '$1')
        .replace(/^\((integer|error)\) /, '')
        .replace(/^\((nil|empty array)\)$/, ''),
    )
    .join('\n');

/** The interactive prompt, used when no command is given. */
function* runInteractive(
  process: Process,
  prompt: string,
  replies: Inbox<string>,
  send: (words: readonly string[]) => void,
): Coroutine<number> {
  for (;;) {
    if (process.tty !== undefined) process.print(prompt);
    const line = yield* take(process.stdin);
    if (line === undefined || line === '') return 0;
    const words = (line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) =>
      word.replace(/^(["'])(.*)\1$/, '$2'),
    );
    if (words.length === 0) continue;
    if (['exit', 'quit'].includes(words[0]?.toLowerCase() ?? '')) return 0;
    send(words);
    const reply = yield* take(replies);
    if (reply === undefined) return 1;
    process.print(`${reply}\n`);
  }
}

/** Runs redis-server if there are only options. */
const entryPoint: Program = {
  name: 'docker-entrypoint.sh',
  becomes: ([, ...words]) =>
    words[0]?.startsWith('-') === false ? words : ['redis-server', ...words],
};

const tag = (version: string, sizeBytes: number): TagDefinition => ({
  sizeBytes,
  env: { REDIS_VERSION: version },
  programs: {
    '/usr/local/bin/docker-entrypoint.sh': entryPoint,
    '/usr/local/bin/redis-server': server(version),
    '/usr/local/bin/redis-cli': redisCli,
  },
});

/** Compressed megabytes by major version: on Debian, on Alpine. */
const megabytes: Readonly<Record<string, readonly [number, number]>> = {
  3: [35, 9],
  4: [35, 10],
  5: [37, 11],
  6: [43.1, 12],
  7: [48, 17.3],
  8: [50.2, 29.5],
};

function release(version: string, ending: string): TagDefinition {
  const [plain, small] = megabytes[version[0] ?? ''] ?? [0, 0];
  return ending === '-alpine'
    ? { ...tag(version, small * MB), userLand: 'alpine' }
    : tag(version, plain * MB);
}

export const redis = defineImage({
  repository: 'redis',
  layers: 7,
  entrypoint: ['docker-entrypoint.sh'],
  command: ['redis-server'],
  workingDir: '/data',
  ports: [defaultPort],
  userLand: 'debian-slim',
  startMs: 50,
  memoryBytes: 9 * MB,
  tags: {
    ...releaseTags(
      {
        '3.2': 12,
        '4.0': 14,
        '5.0': 14,
        '6.0': 20,
        '6.2': 18,
        '7.0': 15,
        '7.2': 8,
        '7.4': 3,
        '8.0': 2,
      },
      release,
      ['', '-alpine'],
    ),
    alpine: release('8.0.2', '-alpine'),
    latest: tag('8.0.2', 50.2 * MB),
  },
});

/** The guestbook's followers: servers that copy from `redis-leader`. */
export const guestbookFollower = defineImage({
  repository: 'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower',
  command: ['redis-server', '--replicaof', 'redis-leader', '6379'],
  ports: [defaultPort],
  userLand: 'debian-slim',
  memoryBytes: 9 * MB,
  tags: { v2: tag('6.0.5', 38.6 * MB) },
});
