/**
 * MongoDB's clients: `mongosh`, the older shell `mongo`, and `mongoimport`.
 *
 * Simplified (Container images; note podLimit): MongoDB's shells read calls with literal values, and no other
 * JavaScript. Filters test only for equality, updates have only `$set`, and `show dbs` prints fixed sizes.
 * `db.stats()` has only the numbers of collections and documents.
 */
import { normalizePath, type Process, type Program, take } from '../../host/index.ts';
import { programWithOptions, refuseNotSimulated } from '../../host/processes/options.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { checkLimit } from '../../kernel/limits.ts';
import type { OptionSpec, ParsedArgs } from '../../lib/flags/getopt.ts';
import { readAllInput } from '../standard-input.ts';
import { connectionOptions, MongoClient, MongoError, reportMongoError } from './mongo-client.ts';
import {
  IncompleteScriptError,
  ScriptParser,
  ScriptSyntaxError,
  type Statement,
  UnsupportedError,
} from './mongo-script.ts';
import { isDocumentList, parseMessage } from './mongo-server.ts';
import { MongoSession } from './mongo-session.ts';
import { hasCorrection } from '../../lib/corrections.ts';

const checkLength = (text: string): number =>
  checkLimit(text.length, 1_000_000, 'characters of input');

function* readFile(process: Process, name: string): Coroutine<string> {
  const path = normalizePath(name, process.cwd);
  if (process.files.isUnreadable(path))
    throw new MongoError(`Error: EACCES: permission denied, open '${path}'`);
  const text = path === '/dev/stdin' ? yield* readAllInput(process) : process.files.read(path);
  if (text === undefined)
    throw new MongoError(`Error: ENOENT: no such file or directory, open '${path}'`);
  checkLength(text);
  return text;
}

/** Runs statements up to the first error, and returns the last result. */
function* runScript(session: MongoSession, text: string): Coroutine<string> {
  const parser = new ScriptParser(text);
  const statements: Statement[] = [];
  for (let next = parser.next(); next !== undefined; next = parser.next()) statements.push(next);
  let result = '';
  for (const statement of statements)
    if (session.exitCode === undefined) result = yield* session.run(statement);
  return result;
}

/** Runs the complete statements of a text, and returns the unfinished rest. */
function* runInput(process: Process, session: MongoSession, text: string): Coroutine<string> {
  const parser = new ScriptParser(text);
  while (session.exitCode === undefined) {
    try {
      const statement = parser.next();
      if (statement === undefined) break;
      const result = yield* session.run(statement);
      if (result !== '') process.print(`${result}\n`);
    } catch (problem) {
      if (problem instanceof IncompleteScriptError) return parser.rest;
      reportMongoError(process, problem);
      if (!(problem instanceof UnsupportedError || problem instanceof ScriptSyntaxError)) continue;
      // The later statements may depend on the one that was left out.
      if (process.tty === undefined) session.exitCode = 1;
      break;
    }
  }
  return '';
}

function* runPrompt(process: Process, session: MongoSession): Coroutine<number> {
  let pending = '';
  while (session.exitCode === undefined) {
    if (process.tty !== undefined)
      process.print(pending === '' ? `${session.isLegacy ? '' : session.client.db}> ` : '... ');
    const text = yield* take(process.stdin);
    pending += text || '\n';
    checkLength(pending);
    if (pending.endsWith('\n')) pending = yield* runInput(process, session, pending);
    if (text) continue;
    if (pending !== '') throw new IncompleteScriptError();
    break;
  }
  return session.exitCode ?? 0;
}

function* runShell(process: Process, words: ParsedArgs): Coroutine<number> {
  const operands = [...words.operands];
  const address = operands[0]?.endsWith('.js') ? '' : (operands.shift() ?? '');
  const files = [...operands, ...words.values('f')];
  const client = new MongoClient(process, words, address);
  const session = new MongoSession(client);
  const isScript = words.has('eval') || files.length > 0;
  if (!isScript && !words.has('quiet'))
    process.print(
      `${session.isLegacy ? 'connecting to: ' : 'Connecting to:\t\t'}mongodb://${client.host}:${client.port}/\n`,
    );
  yield* client.send('ping');
  if (!isScript) return yield* runPrompt(process, session);
  const script = words.values('eval').join('\n');
  const result = yield* runScript(session, script);
  if (result !== '') process.print(`${result}\n`);
  for (const file of files) yield* runScript(session, yield* readFile(process, file));
  return session.exitCode ?? 0;
}

function* runImport(process: Process, words: ParsedArgs): Coroutine<number> {
  const uri = words.value('uri') ?? words.operands.find((word) => word.includes('://')) ?? '';
  const file = words.value('file') ?? words.operands.find((word) => word !== uri);
  const client = new MongoClient(process, words, uri);
  const collection = words.value('c') ?? file?.replace(/^.*\/|\.\w+$/g, '');
  if (!collection) throw new MongoError('error validating settings: no collection specified');
  const text = (yield* readFile(process, file ?? '/dev/stdin')).trim();
  // Outside strings, `}{` occurs only between two documents.
  const list = words.has('jsonArray')
    ? text
    : `[${text.replaceAll(/"(?:[^"\\]|\\.)*"?|\}(?=\s*\{)/g, (found) => (found === '}' ? '},' : found))}]`;
  const { documents } = parseMessage(`{"documents":${list}}`);
  if (!isDocumentList(documents))
    throw new MongoError(
      'Failed: the input must be JSON documents, or with --jsonArray one array of them',
    );
  if (words.has('drop')) yield* client.send('drop', { collection });
  yield* client.insert({ collection }, documents);
  if (!words.has('quiet'))
    process.printError(
      `${documents.length} document(s) imported successfully. 0 document(s) failed to import.\n`,
    );
  return 0;
}

const clientProgram = (name: string, options: OptionSpec, run: typeof runShell): Program =>
  programWithOptions(name, options, function* (process, words) {
    const isPing = name === 'mongosh' && (words.value('eval') ?? 'ping').includes('ping');
    if (!isPing && !hasCorrection(process.machine, 'mongoData'))
      return refuseNotSimulated(process, "in a session of an earlier release, MongoDB's data", 1);
    try {
      return yield* run(process, words);
    } catch (problem) {
      return reportMongoError(process, problem);
    }
  });

export const mongosh: Program = clientProgram(
  'mongosh',
  { simulated: `${connectionOptions} eval= f,file=`, noEffect: 'norc' },
  runShell,
);

export const mongoClients: readonly Program[] = [
  mongosh,
  clientProgram('mongo', { simulated: `${connectionOptions} eval=`, noEffect: 'norc' }, runShell),
  clientProgram(
    'mongoimport',
    {
      simulated: `${connectionOptions.replace('host', 'host,h')} uri= d,db= c,collection= file= type=json jsonArray drop`,
    },
    runImport,
  ),
];
