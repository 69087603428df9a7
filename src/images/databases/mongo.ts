/**
 * The image mongo: its entry point, and the start of `mongod`.
 *
 * Simplified (Container images; note podLimit): MongoDB has no replication and no indexes, and reads no
 * configuration file. It keeps up to 1 MB of data, in one JSON file in its data directory.
 */
import { anyAddress, bindTcp } from '../../host/net/bind.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import type { Process } from '../../host/index.ts';
import { noteInConsole, reportNotSimulated } from '../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { defineImage, type TagDefinition } from '../define-image.ts';
import {
  catchStartError,
  creationError,
  isEntryPoint,
  readVariable,
  requireOwner,
  StartError,
  switchUser,
} from '../entry-point.ts';
import { lockFile } from './file-locks.ts';
import { parseOptions } from '../options.ts';
import { tagsMatching } from '../releases.ts';
import { listenOnHosts, serverPrograms } from '../server-programs.ts';
import { mongodFlags } from '../settings.ts';
import { withAccount } from '../user-lands.ts';
import { initFolder, keepOpen, runInitScripts } from './init-scripts.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { MongoServer, replication } from './mongo-server.ts';
import { statusPageConnection } from './mongo-status-page.ts';

const MB = 1_000_000;
const defaultPort = 27_017;

function readRootLogin(process: Process): readonly (string | undefined)[] {
  const names = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
  const [user, password] = names.map((name) =>
    readVariable(
      process,
      name,
      () => `error: both ${name} and ${name}_FILE are set (but are exclusive)`,
    ),
  );
  if ((user === undefined) !== (password === undefined))
    throw new StartError(`error: missing '${names.join("' or '")}'`);
  return [user, password];
}

function lockDataFolder(process: Process, folder: string): void {
  const refusal = (text: string) => new StartError(`DBException in initAndListen: ${text}`, 100);
  if (process.files.list(folder) === undefined)
    throw refusal(`NonExistentPath: Data directory ${folder} not found.`);
  const lock = `${folder}/mongod.lock`;
  if (process.files.write(lock, '1\n') !== undefined)
    throw refusal(
      `IllegalOperation: Attempted to create a lock file on a read-only directory: ${folder}`,
    );
  if (lockFile(process, lock) !== undefined) {
    throw refusal(
      `DBPathInUse: Unable to lock the lock file: ${lock} (Resource temporarily unavailable). ` +
        `Another mongod instance is already running on the ${folder} directory`,
    );
  }
}

/** Runs the init scripts while the server listens only on localhost, and then calls `done`. */
function startInitScripts(process: Process, server: MongoServer, done: () => void): void {
  const listener = bindTcp(process, { ip: '127.0.0.1', port: defaultPort }, () => server.handler);
  if (typeof listener === 'string')
    throw new StartError(`Error setting up listener: ${errnoMessage(listener)}`, 48);
  const shell = process.files.stat('/usr/bin/mongosh') === undefined ? 'mongo' : 'mongosh';
  const database = process.env['MONGO_INITDB_DATABASE'] || 'test';
  const run = function* (child: Process): Coroutine<number> {
    yield* runInitScripts(child, {
      env: { ...process.env, MONGO_INITDB_DATABASE: database },
      extension: '.js',
      client: (path) => [shell, '--quiet', database, path],
      log: (text) => process.print(`${text}\n`),
    });
    listener.close();
    process.print('MongoDB init process complete; ready for start up.\n');
    done();
    return 0;
  };
  process.machine
    .spawn({
      program: {
        name: 'docker-entrypoint.sh',
        main: (child) => catchStartError(child, run(child)),
      },
      args: process.args,
      parent: process,
      stdout: keepOpen(process.stdout),
      stderr: keepOpen(process.stderr),
    })
    .onExit(({ exitCode }) => {
      if (exitCode) process.end(exitCode);
    });
}

function startMongod(process: Process, words: readonly string[], version: string): void {
  const isStrict = hasCorrection(process.machine, 'mongoData');
  const httpFlags = words.filter((word) => isStrict && /^--(rest|httpinterface)$/.test(word));
  if (httpFlags.length > 0 && version >= '3.6')
    throw new StartError(`Error parsing command line: unrecognised option '${httpFlags[0]}'`, 2);
  const otherWords = words.filter((word) => !httpFlags.includes(word));
  const options = parseOptions(otherWords, { flags: mongodFlags, letters: 'f=config' });
  reportNotSimulated(process, mongodFlags, options.given);
  if (isEntryPoint(process) && process.identity.uid === 0) {
    requireOwner(process, 'mongodb', ['/data/configdb', '/data/db']);
    switchUser(process, 'mongodb');
  }
  const initializes = isEntryPoint(process);
  const [user, password] = initializes && isStrict ? readRootLogin(process) : [];
  // Without the entry point, which adds --bind_ip_all, the server listens on localhost since 3.6.
  const isOpen = isEntryPoint(process) || options.has('bind_ip_all') || version < '3.6';
  const hosts = options.value('bind_ip') ?? (isOpen ? anyAddress : 'localhost');
  const port = Number(options.value('port') ?? defaultPort);
  const folder = options.value('dbpath') ?? '/data/db';
  const socketError = creationError(process, '/tmp');
  if (socketError !== undefined) {
    const socket = `/tmp/mongodb-${port}.sock`;
    throw new StartError(`Failed to unlink socket file ${socket} ${errnoMessage(socketError)}`, 14);
  }
  const server = new MongoServer(process, folder, version);
  const open = (): void => {
    let error = listenOnHosts(process, hosts, port, server.handler);
    if (httpFlags.length > 0)
      error ??= listenOnHosts(process, hosts, port + 1000, () =>
        statusPageConnection(process, version),
      );
    if (error !== undefined) throw new StartError(`Error setting up listener: ${error}`, 48);
    lockDataFolder(process, folder);
    server.requiresLogin = user !== undefined || options.has('auth');
    server.replicaSet = options.value('replSet');
    if (server.replicaSet !== undefined) {
      const note = formatNote('notSimulated', { what: replication });
      noteInConsole(process, note);
      process.printError(`${note}\n`);
    }
    process.print(`Listening on ${hosts}\nWaiting for connections on port ${port}\n`);
  };
  const runsScripts = initializes && hasCorrection(process.machine, 'mongoInitScripts');
  if (runsScripts && server.isNew && process.files.list(initFolder)?.length) {
    lockDataFolder(process, folder);
    startInitScripts(process, server, open);
  } else open();
  if (server.isNew) server.initialize(user, password);
}

const release = (version: string): TagDefinition => ({
  programs: serverPrograms('/usr/bin/mongod', (process, words) =>
    startMongod(process, words, version),
  ),
});

const releaseOfTag = tagsMatching(/^([34]\.[0246]|[5-8]\.0|8\.[23])(\.[12]?\d)?$/, release);
/** Defines the tags of 2.6 and of the development releases, which older courses use. */
const oldReleaseOfTag = tagsMatching(/^(2\.6|3\.[1357]|4\.1)(\.1?\d)?$/, (version) => ({
  ...release(version),
  memoryBytes: 35 * MB,
  yieldsToStandIn: true,
}));
const aliases = new Map(
  Object.entries({ 3: '3.6', 4: '4.4', 5: '5.0', 6: '6.0', 7: '7.0', 8: '8.3', latest: '8.3' }),
);
const defineTag = (tag: string): TagDefinition | undefined =>
  releaseOfTag(aliases.get(tag) ?? tag) ?? oldReleaseOfTag(tag);
const listedTags = '3.6 4 4.2 4.2.24 4.4 5 5.0 6 6.0 7 7.0 8 8.0 8.2 8.3 latest'.split(' ');

export const mongo = defineImage({
  repository: 'mongo',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mongod'],
  sizeBytes: 146 * MB,
  layers: 13,
  ports: [defaultPort],
  userLand: 'debian',
  memoryBytes: 60 * MB,
  cpu: { startMs: 900 },
  startMs: 400,
  files: {
    ...withAccount('mongodb', 999),
    '/data/db/': '',
    '/data/configdb/': '',
    [`${initFolder}/`]: '',
  },
  owners: { '/data/db': 999, '/data/configdb': 999 },
  volumes: ['/data/db', '/data/configdb'],
  tags: Object.fromEntries(listedTags.map((tag) => [tag, defineTag(tag) ?? {}])),
  unlistedTag: defineTag,
});
