/** The connection of MongoDB's shells and tools: the address, the login and the requests. */
import type { Process } from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { resolve } from '../../host/net/resolver.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { decodeForm } from '../../lib/web/html-form.ts';
import { IncompleteScriptError, ScriptSyntaxError, UnsupportedError } from './mongo-script.ts';
import { type Login, type MongoRequest, parseMessage } from './mongo-server.ts';

/** The message is the whole line that the user sees. */
export class MongoError extends Error {}

export const connectionOptions =
  'host= port= u,username= p,password= authenticationDatabase= quiet';

export const replicaSets = 'each MongoDB server runs alone, with its own data: replication';

const addressPattern =
  /^(?:mongodb:\/\/)?(?:([^:@/]*)(?::([^@/]*))?@)?([\w.-]+)(?::([^/?@]*))?(?:\/([\w-]*))?(?:\?(.*))?$/;
/** The parameters that are applied, or that make no difference with one server. */
const knownParameter =
  /^((authSource|serverSelectionTimeoutMS|directConnection|appName|retryWrites|readPreference)=.*|w=(1|majority)|(tls|ssl)=false)$/i;

/** Prints an error of a statement or of the connection, and returns the exit code. Rethrows others. */
export function reportMongoError(process: Process, problem: unknown): number {
  if (problem instanceof UnsupportedError) return refuseNotSimulated(process, problem.message);
  if (problem instanceof IncompleteScriptError)
    process.printError('SyntaxError: Unexpected end of input\n');
  else if (problem instanceof ScriptSyntaxError)
    process.printError(`SyntaxError: ${problem.message}\n`);
  else if (problem instanceof MongoError) process.printError(`${problem.message}\n`);
  else throw problem;
  return 1;
}

function unescape(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new MongoError('MongoParseError: URI malformed');
  }
}

export class MongoClient {
  readonly process: Process;
  readonly host: string;
  readonly port: number;
  db: string;
  login: Login | undefined;
  private readonly timeoutMs: number;

  constructor(process: Process, words: ParsedArgs, address: string) {
    // A word without a dot, a colon or a slash names a database.
    const url = /[.:/]/.test(address)
      ? address
      : (words.value('host') ?? '127.0.0.1') + (address && `/${address}`);
    if (/^mongodb\+srv:|,[^@]*$|[?&]replicaSet=/.test(url)) throw new UnsupportedError(replicaSets);
    const [, name, secret, host, port = words.value('port') ?? '27017', db, query = ''] =
      addressPattern.exec(url) ?? [];
    if (host === undefined)
      throw new MongoError(`MongoParseError: Invalid connection string "${url}"`);
    if (!/^\d+$/.test(port) || Number(port) > 65_535)
      throw new MongoError(`MongoParseError: Invalid port: ${port}`);
    const unknown = query.split('&').find((pair) => pair !== '' && !knownParameter.test(pair));
    if (unknown !== undefined) throw new UnsupportedError(`the connection option ${unknown}`);
    const parameters = new Map(decodeForm(query).map(([key, value]) => [key.toLowerCase(), value]));
    this.process = process;
    this.host = host;
    this.port = Number(port);
    this.db = words.value('d') ?? (db || 'test');
    this.timeoutMs = Number(parameters.get('serverselectiontimeoutms')) || 2000;
    const user = name === undefined ? words.value('u') : unescape(name);
    const password = secret === undefined ? words.value('p') : unescape(secret);
    if (user === undefined) return;
    if (password === undefined) throw new UnsupportedError('pass -p PASSWORD: the password prompt');
    const source =
      words.value('authenticationDatabase') ??
      parameters.get('authsource') ??
      words.value('d') ??
      db;
    this.login = { user, password, source: source || 'admin' };
  }

  /** Sends a command on a new connection. Throws a `MongoError` if it fails. */
  *send(command: string, fields: Partial<MongoRequest> = {}): Coroutine<Json> {
    const { process, host, port, db, login, timeoutMs } = this;
    const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
    if (ip === undefined) throw new MongoError(`MongoNetworkError: getaddrinfo ENOTFOUND ${host}`);
    const request = `${JSON.stringify({ command, db, login, ...fields })}\n`;
    const result = yield* exchange(process, { ip, port }, request, { note: command, timeoutMs });
    if (result.type === 'answer') {
      const { value, error } = parseMessage(result.payload);
      if (typeof error === 'string') throw new MongoError(`MongoServerError: ${error}`);
      if (value !== undefined) return value;
    } else if (result.reason === 'refused')
      throw new MongoError(`MongoNetworkError: connect ECONNREFUSED ${ip}:${port}`);
    else if (result.reason === 'late')
      throw new MongoError(
        `MongoServerSelectionError: Server selection timed out after ${timeoutMs} ms`,
      );
    throw new MongoError(`MongoServerSelectionError: connection to ${ip}:${port} closed`);
  }

  /** Inserts documents, and returns their IDs. */
  *insert(target: Partial<MongoRequest>, given: readonly JsonObject[]): Coroutine<Json[]> {
    const documents = given.map((one) => ({ _id: this.newObjectId(), ...one }));
    yield* this.send('insert', { ...target, documents });
    return documents.map((one) => one['_id']);
  }

  newObjectId(): JsonObject {
    const { clock } = this.process.site;
    const { random } = this.process;
    const parts = [Math.floor(clock / 1000), random.below(2 ** 31), random.below(2 ** 31)];
    return { $oid: parts.map((part) => part.toString(16).padStart(8, '0')).join('') };
  }
}
