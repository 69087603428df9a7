/** MongoDB's documents and users. They are one JSON file in the data directory, written at each change. */
import { reportChange } from '../../host/processes/command-tracer.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import type { ConnectionHandler, Process } from '../../host/index.ts';
import { base32Digest } from '../../lib/hashes/sha256.ts';
import { isList, isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { StartError } from '../entry-point.ts';
import { formatValue } from './mongo-format.ts';

export interface Login {
  readonly user: string;
  readonly password: string;
  /** The database in which the user was created. */
  readonly source: string;
}

/** A request travels as a line of JSON, so that a forwarded port can carry it. */
export interface MongoRequest {
  readonly command: string;
  readonly db: string;
  readonly login?: Login | undefined;
  readonly collection?: string;
  readonly filter?: JsonObject;
  /** The documents to insert, the fields to set, or the user to create. */
  readonly documents?: readonly JsonObject[];
  readonly isSingle?: boolean;
}

interface Collection {
  readonly db: string;
  readonly name: string;
  readonly documents: readonly JsonObject[];
}

interface StoredData {
  readonly users: readonly JsonObject[];
  readonly collections: readonly Collection[];
  /** Whether `rs.initiate()` has made this server a primary. */
  readonly isInitiated?: boolean;
}

class CommandError extends Error {}

export const replication = 'a MongoDB replica set with more than one member';

const maxDataLength = 1_000_000;
const reads = 'find dbStats listCollections listDatabases';
const writes = `${reads} insert update delete create drop`;
const administration = 'dbStats listCollections listDatabases create drop dropDatabase';

/** The commands that each built-in role allows. */
export const roleCommands: ReadonlyMap<string, string> = new Map([
  ['read', reads],
  ['readWrite', writes],
  ['dbAdmin', administration],
  ['userAdmin', 'createUser listDatabases'],
  ['dbOwner', `${writes} dropDatabase createUser`],
  ['root', `${writes} dropDatabase createUser serverStatus shutdownServer replSetInitiate`],
]);

export const isDocumentList = (value: unknown): value is readonly JsonObject[] =>
  Array.isArray(value) && value.every(isObject);

/** Parses a JSON object. Returns an empty one for anything else. */
export function parseMessage(text: unknown): JsonObject {
  try {
    const value: unknown = JSON.parse(String(text));
    return isObject(value) ? value : {};
  } catch {
    return {};
  }
}

const isRequest = (message: JsonObject): message is JsonObject & MongoRequest =>
  [message['command'], message['db'], message['collection'] ?? ''].every(
    (one) => typeof one === 'string',
  ) && isDocumentList(message['documents'] ?? []);

const isStoredData = (data: JsonObject): data is JsonObject & StoredData =>
  isDocumentList(data['users']) &&
  isDocumentList(data['collections']) &&
  data['collections'].every((one) => isDocumentList(one['documents']));

const isEqual = (a: Json = null, b: Json = null): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** Whether the field at a path equals a value. An array also matches if one of its items does. */
function hasValue(
  value: Json | undefined,
  path: readonly string[],
  wanted: Json | undefined,
): boolean {
  const [key, ...rest] = path;
  if (isList(value) && value.some((item) => hasValue(item, path, wanted))) return true;
  if (key === undefined) return isEqual(value, wanted);
  if (isList(value)) return /^\d+$/.test(key) && hasValue(value[Number(key)], rest, wanted);
  return hasValue(isObject(value) ? value[key] : undefined, rest, wanted);
}

function statsOf(db: string, collections: readonly Collection[]): JsonObject {
  const own = collections.filter((one) => one.db === db);
  return {
    db,
    collections: own.length,
    objects: own.flatMap((one) => one.documents).length,
    ok: 1,
  };
}

export class MongoServer {
  requiresLogin = false;
  /** The value of `--replSet`. */
  replicaSet: string | undefined;
  /** Whether the data directory was empty at the start. */
  readonly isNew: boolean;
  private readonly process: Process;
  private readonly path: string;
  private readonly version: string;
  private data: StoredData = { users: [], collections: [] };

  constructor(process: Process, folder: string, version: string) {
    this.process = process;
    this.version = version;
    this.path = `${folder}/collections.json`;
    const text = process.files.read(this.path);
    this.isNew = text === undefined;
    if (this.isNew) return;
    const data = parseMessage(text);
    if (!isStoredData(data)) throw new StartError(`${this.path}: the data file is damaged`, 14);
    this.data = data;
  }

  /** Creates the data file, with the root user if there is one. */
  initialize(user: string | undefined, password = ''): void {
    const root = { user, db: 'admin', digest: base32Digest(password), roles: ['root'] };
    const reply = this.reply(() => this.save({ users: user === undefined ? [] : [root] }, true));
    if (typeof reply['error'] === 'string') throw new StartError(reply['error'], 14);
  }

  readonly handler: ConnectionHandler = {
    received: (payload, connection) => {
      const request = parseMessage(payload);
      if (!isRequest(request)) return;
      const reply = this.reply(() => {
        this.authorize(request, connection.remote.ip);
        this.requirePrimary(request);
        return this.run(request);
      });
      if (!this.process.isRunning) return;
      connection.send(`${JSON.stringify(reply)}\n`, 'error' in reply ? 'error' : 'ok');
    },
  };

  private reply(action: () => Json): JsonObject {
    try {
      return { value: action() };
    } catch (problem) {
      if (!(problem instanceof CommandError)) throw problem;
      return { error: problem.message };
    }
  }

  private authorize({ command, db, login }: MongoRequest, ip: string): void {
    const { users } = this.data;
    const user = users.find((one) => one['user'] === login?.user && one['db'] === login?.source);
    if (
      login &&
      (typeof login.password !== 'string' || user?.['digest'] !== base32Digest(login.password))
    )
      throw new CommandError('Authentication failed.');
    if (command === 'shutdownServer' && !this.requiresLogin && ip !== '127.0.0.1')
      throw new CommandError('shutdown must run from localhost when running db without auth');
    // The localhost exception lets an administrator create the first user.
    const isFirstUser =
      /^(createUser|replSetInitiate)$/.test(command) && users.length === 0 && ip === '127.0.0.1';
    if (!this.requiresLogin || isFirstUser || command === 'ping' || command === 'version') return;
    if (user === undefined) throw new CommandError(`Command ${command} requires authentication`);
    const isAllowed = [user['roles']].flat().some((grant) => {
      const { role, db: scope } = isObject(grant) ? grant : { role: grant, db: user['db'] };
      if (typeof role !== 'string') return false;
      const applies =
        scope === db || /^root$|AnyDatabase$/.test(role) || command === 'listDatabases';
      return (
        applies && roleCommands.get(role.replace('AnyDatabase', ''))?.split(' ').includes(command)
      );
    });
    if (!isAllowed) throw new CommandError(`not authorized on ${db} to execute command ${command}`);
  }

  /** A member of a replica set neither reads nor writes until the set is initiated. */
  private requirePrimary({ command }: MongoRequest): void {
    if (this.replicaSet === undefined || this.data.isInitiated) return;
    if (/^(ping|version|serverStatus|shutdownServer|replSetInitiate)$/.test(command)) return;
    const error = reads.split(' ').includes(command)
      ? 'node is not in primary or recovering state'
      : 'not primary';
    const note = formatNote('notSimulated', { what: replication });
    throw new CommandError(
      `${error}\n(${note}; rs.initiate() makes this server a primary with its own data)`,
    );
  }

  private initiate({ _id: name = this.replicaSet }: JsonObject = {}): Json {
    if (this.replicaSet === undefined)
      throw new CommandError('This node was not started with replication enabled.');
    if (this.data.isInitiated) throw new CommandError('already initialized');
    if (name !== this.replicaSet)
      throw new CommandError(
        `the set name differs from that of the command line, ${this.replicaSet}`,
      );
    return this.save({ isInitiated: true }, { ok: 1 });
  }

  private run(request: MongoRequest): Json {
    const { db } = request;
    const { collections, users } = this.data;
    switch (request.command) {
      case 'ping':
        return { ok: 1 };
      case 'shutdownServer':
        if (db !== 'admin')
          throw new CommandError('shutdown may only be run against the admin database.');
        this.process.end(0);
        return null;
      case 'replSetInitiate':
        return this.initiate(request.documents?.[0]);
      case 'version':
        return this.version;
      case 'serverStatus':
        return {
          host: this.process.env['HOSTNAME'],
          version: this.version,
          process: 'mongod',
          ok: 1,
        };
      case 'dbStats':
        return statsOf(db, collections);
      case 'listDatabases':
        return [
          ...new Set(['admin', 'config', 'local', ...collections.map((one) => one.db)]),
        ].toSorted();
      case 'listCollections':
        return collections
          .filter((one) => one.db === db)
          .map(({ name }) => name)
          .toSorted();
      case 'dropDatabase':
        return this.save(
          { collections: collections.filter((one) => one.db !== db) },
          { ok: 1, dropped: db },
        );
      case 'createUser': {
        const { user, pwd, roles } = request.documents?.[0] ?? {};
        if (typeof user !== 'string' || typeof pwd !== 'string' || !isList(roles))
          throw new CommandError('createUser needs the fields user, pwd and roles');
        if (users.some((one) => one['user'] === user && one['db'] === db))
          throw new CommandError(`User "${user}@${db}" already exists`);
        return this.save(
          { users: [...users, { user, db, digest: base32Digest(pwd), roles }] },
          { ok: 1 },
        );
      }
      default:
        return this.runOnCollection(request);
    }
  }

  private runOnCollection(request: MongoRequest): Json {
    const { command, db, collection: name = '' } = request;
    const given = request.documents ?? [];
    const existing = this.data.collections.find((one) => one.db === db && one.name === name);
    const others = this.data.collections.filter((one) => one !== existing);
    const all = existing?.documents ?? [];
    const store = (documents: readonly JsonObject[], result: Json): Json =>
      this.save({ collections: [...others, { db, name, documents }] }, result);
    const conditions = Object.entries(request.filter ?? {});
    const matching = all.filter((one) =>
      conditions.every(([path, value]) => hasValue(one, path.split('.'), value)),
    );
    const found = new Set(request.isSingle ? matching.slice(0, 1) : matching);
    switch (command) {
      case 'find':
        return [...found];
      case 'create':
        return store(all, { ok: 1 });
      case 'drop':
        return this.save({ collections: others }, true);
      case 'delete':
        return (
          found.size &&
          store(
            all.filter((one) => !found.has(one)),
            found.size,
          )
        );
      case 'update': {
        const updated = all.map((one) => (found.has(one) ? { ...one, ...given[0] } : one));
        const modified = updated.filter((one, index) => !isEqual(one, all[index])).length;
        return [found.size, modified && store(updated, modified)];
      }
      case 'insert': {
        const ids = new Set(all.map((one) => JSON.stringify(one['_id'])));
        const duplicate = given.findIndex(
          (one) => ids.size === ids.add(JSON.stringify(one['_id'])).size,
        );
        if (duplicate < 0) return store([...all, ...given], true);
        store([...all, ...given.slice(0, duplicate)], true);
        const key = formatValue({ _id: given[duplicate]?.['_id'] }, false);
        throw new CommandError(
          `E11000 duplicate key error collection: ${db}.${name} index: _id_ dup key: ${key}`,
        );
      }
      default:
        throw new CommandError(`no such command: '${command}'`);
    }
  }

  /** Writes a change to the data file, and returns `result`. */
  private save(change: Partial<StoredData>, result: Json): Json {
    const data = { ...this.data, ...change };
    const text = `${JSON.stringify(data)}\n`;
    if (text.length > maxDataLength)
      throw new CommandError("the data exceeds Kubarium's limit of 1 MB");
    const error = this.process.files.write(this.path, text);
    if (error !== undefined) throw new CommandError(`${this.path}: ${errnoMessage(error)}`);
    reportChange();
    this.data = data;
    return result;
  }
}
