/** Runs the statements of a MongoDB shell. */
import { formatMicroTime, parseTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { isList, isObject, type Json } from '../../lib/json.ts';
import { type MongoClient, MongoError, replicaSets } from './mongo-client.ts';
import {
  callCollection,
  Cursor,
  Namespace,
  requireDocument,
  unknownMethodError,
} from './mongo-collection.ts';
import { formatValue, stringify } from './mongo-format.ts';
import { type Expression, type Statement, type Step, UnsupportedError } from './mongo-script.ts';
import { replication, roleCommands } from './mongo-server.ts';
import { isMisspelt } from '../../lib/language-subset.ts';

type Value = Json | Cursor | Namespace | undefined;

function requireString(value: Json | undefined): string {
  if (typeof value === 'string' && value !== '') return value;
  throw new MongoError('MongoshInvalidInputError: the argument must be a string that is not empty');
}

export class MongoSession {
  readonly client: MongoClient;
  /** Whether this is the older shell, `mongo`. */
  readonly isLegacy: boolean;
  /** Set by `exit` and `quit()`. */
  exitCode: number | undefined;

  constructor(client: MongoClient) {
    this.client = client;
    this.isLegacy = client.process.program.name === 'mongo';
  }

  /** Returns the text that the shell shows as the statement's result. */
  *run(statement: Statement): Coroutine<string> {
    switch (statement.type) {
      case 'use':
        return this.use(statement.name);
      case 'show':
        return yield* this.show(statement.name);
      case 'assign-db': {
        const value = yield* this.evaluate(statement.value);
        if (!(value instanceof Namespace)) throw new UnsupportedError('a variable');
        this.use(value.db);
        return value.db;
      }
      default:
        return this.format(yield* this.evaluate(statement));
    }
  }

  private use(name: string): string {
    this.client.db = name;
    return `switched to db ${name}`;
  }

  private *show(subject: string): Coroutine<string> {
    if (/^(collections|tables)$/.test(subject))
      return ((yield* this.client.send('listCollections')) as string[]).join('\n');
    if (subject === 'db' || isMisspelt(subject, ['collections', 'databases', 'tables']))
      throw new MongoError(
        `MongoshInvalidInputError: [COMMON-10001] '${subject}' is not a valid argument for "show".`,
      );
    if (!/^(dbs|databases)$/.test(subject)) throw new UnsupportedError(`show ${subject}`);
    const names = (yield* this.client.send('listDatabases')) as string[];
    const width = Math.max(...names.map((name) => name.length));
    return names
      .map((name) => `${name.padEnd(width)}  ${this.isLegacy ? '0.000GB' : '40.00 KiB'}`)
      .join('\n');
  }

  private format(value: Value): string {
    if (value === undefined || typeof value === 'string') return value ?? '';
    if (value instanceof Namespace) return value.db + (value.collection && `.${value.collection}`);
    if (!(value instanceof Cursor)) return formatValue(value, this.isLegacy);
    if (!this.isLegacy && value.documents.length > 0) return formatValue(value.documents, false);
    return value.documents
      .map((one) => formatValue(one, true, value.isPretty ? 80 : Infinity))
      .join('\n');
  }

  private *evaluate(expression: Expression): Coroutine<Value> {
    if (expression.type === 'scalar') return expression.value;
    if (expression.type === 'array') return yield* this.values(expression.items);
    if (expression.type === 'object') {
      const values = yield* this.values(expression.fields.map(([, value]) => value));
      return Object.fromEntries(expression.fields.map(([key], index) => [key, values[index]]));
    }
    const { steps } = expression;
    const head = steps.slice(0, /^(E?JSON|console|process|rs)$/.test(steps[0]?.name ?? '') ? 2 : 1);
    let value = yield* this.global(head.map(({ name }) => name).join('.'), head.at(-1)?.args);
    for (const step of steps.slice(head.length)) value = yield* this.member(value, step);
    return value;
  }

  private *values(expressions: readonly Expression[] = []): Coroutine<Json[]> {
    const values: Json[] = [];
    for (const expression of expressions) {
      const value = yield* this.evaluate(expression);
      if (value instanceof Cursor)
        throw new UnsupportedError('add .toArray(): a cursor as an argument');
      values.push(value instanceof Namespace ? this.format(value) : (value ?? null));
    }
    return values;
  }

  private *global(name: string, expressions: Step['args']): Coroutine<Value> {
    const { client } = this;
    const { process } = client;
    if (name === 'db') return new Namespace(client.db);
    const args = yield* this.values(expressions);
    const [first = null] = args;
    if (name === 'exit' || name === 'quit') {
      this.exitCode = typeof first === 'number' ? first & 255 : 0;
      return undefined;
    }
    const written = expressions === undefined ? name : `${name}()`;
    switch (written) {
      case 'process.env':
        return process.env;
      case 'rs.initiate()': {
        const config = requireDocument(first ?? {});
        if (isList(config['members']) && config['members'].length > 1)
          throw new UnsupportedError(
            `run rs.initiate() without arguments on each server: ${replication}`,
          );
        return yield* client.send('replSetInitiate', { documents: [config] });
      }
      case 'use()':
        return this.use(requireString(first));
      case 'print()':
      case 'printjson()':
      case 'console.log()':
        process.print(`${args.map((one) => this.format(one)).join(' ')}\n`);
        return undefined;
      case 'JSON.stringify()':
        if (args[1]) throw new UnsupportedError('a replacer of JSON.stringify()');
        return stringify(first, typeof args[2] === 'number' ? args[2] : 0);
      case 'ObjectId()':
        if (first === null) return client.newObjectId();
        if (/^[\da-f]{24}$/i.test(requireString(first)))
          return { $oid: requireString(first).toLowerCase() };
        throw new MongoError('BSONError: input must be a 24 character hex string');
      case 'Date()':
      case 'ISODate()': {
        const ms =
          first === null
            ? process.site.clock
            : parseTime(this.format(first).replace(/^[\d-]{10}$/, '$&T00:00:00Z'));
        if (ms === undefined) throw new UnsupportedError('a date in a format other than RFC 3339');
        return { $date: `${formatMicroTime(ms).slice(0, 23)}Z` };
      }
      default:
        throw new UnsupportedError(/^rs\b/.test(name) ? replicaSets : `the name ${written}`);
    }
  }

  private *member(owner: Value, { name, args }: Step): Coroutine<Value> {
    if (owner instanceof Cursor)
      return owner.call(name, name === 'limit' ? yield* this.values(args) : []);
    if (owner instanceof Namespace) {
      const { db, collection } = owner;
      if (args === undefined)
        return new Namespace(db, collection === '' ? name : `${collection}.${name}`);
      const values = yield* this.values(args);
      return collection === ''
        ? yield* this.callDatabase(db, name, values)
        : yield* callCollection(this.client, owner, name, values);
    }
    if (owner === null || owner === undefined)
      throw new MongoError(`TypeError: Cannot read properties of ${owner} (reading '${name}')`);
    if (args !== undefined) throw new UnsupportedError(`${name}()`);
    if (name === 'length' && (isList(owner) || typeof owner === 'string')) return owner.length;
    return isObject(owner) && Object.hasOwn(owner, name) ? owner[name] : undefined;
  }

  private *callDatabase(
    db: string,
    method: string,
    [first, second]: readonly Json[],
  ): Coroutine<Value> {
    const { client } = this;
    if (second !== undefined && method !== 'auth')
      throw new UnsupportedError(`db.${method}() with options`);
    switch (method) {
      case 'getName':
        return db;
      case 'getSiblingDB':
        return new Namespace(requireString(first));
      case 'getCollection':
        return new Namespace(db, requireString(first));
      case 'getCollectionNames':
        return yield* client.send('listCollections', { db });
      case 'stats':
        return yield* client.send('dbStats', { db });
      case 'createCollection':
        return yield* client.send('create', { db, collection: requireString(first) });
      case 'shutdownServer':
      case 'version':
      case 'serverStatus':
      case 'dropDatabase':
        return yield* client.send(method, { db });
      case 'runCommand':
      case 'adminCommand': {
        const command = requireString(isObject(first) ? Object.keys(first)[0] : first);
        if (command === 'ping' || command === 'serverStatus') return yield* client.send(command);
        throw new UnsupportedError(
          command.startsWith('replSet') ? replicaSets : `the command ${command}`,
        );
      }
      case 'auth': {
        const login = { user: requireString(first), password: requireString(second), source: db };
        const reply = yield* client.send('ping', { login });
        client.login = login;
        return this.isLegacy ? 1 : reply;
      }
      case 'createUser': {
        const user = requireDocument(first);
        for (const grant of isList(user['roles']) ? user['roles'] : []) {
          const role = requireString(isObject(grant) ? grant['role'] : grant);
          if (!roleCommands.has(role.replace('AnyDatabase', '')))
            throw new UnsupportedError(`the role ${role}`);
        }
        return yield* client.send(method, { db, documents: [user] });
      }
      default:
        throw unknownMethodError(
          method,
          /^(isMaster|hello)$/.test(method) ? replicaSets : `db.${method}()`,
        );
    }
  }
}
