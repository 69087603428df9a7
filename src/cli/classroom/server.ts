/**
 * The HTTP server of a class. A learner's requests name no learner: the token alone decides whose
 * data they change, and none of them reads a session. KIND is a `WorkKind`, by default `sessions`.
 *
 *     POST   /class/join                      {name, token?} → {token}
 *     POST   /class/known                     tokens → those of this class
 *     GET    /class/me                        the inventory      (learner's token)
 *     PUT    /class/me                        a report           (learner's token)
 *     PUT    /class/me/[KIND/]KEY             a file             (learner's token)
 *     DELETE /class/me                        deletes their data (learner's token)
 *     GET    /class/board?lesson=ID                              (secret)
 *     GET    /class/learners/ID[/[KIND/]KEY]  details, a file    (secret)
 *     DELETE /class/learners/ID               keeps their data   (secret)
 *     GET    /class/assets                    the page's files
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { buffer, json } from 'node:stream/consumers';
import {
  classLimits,
  type Inventory,
  isToken,
  isWorkKey,
  maxBytesOf,
  readName,
  readReport,
  type WorkKind,
  workKinds,
} from '../../lib/classroom.ts';
import { isObject } from '../../lib/json.ts';
import { answerClientErrors } from '../bridge/client-errors.ts';
import { isOwnHost } from '../bridge/host-names.ts';
import { parseRequestTarget } from '../bridge/http-head.ts';
import { isSameOrigin, isSameToken } from '../bridge/page-guards.ts';
import { describeSystemError } from '../files.ts';
import { boardOf, rowOf } from './board.ts';
import type { PageFiles } from './page-files.ts';
import { RateLimit } from './rate-limit.ts';
import { RefusalError } from './refusal.ts';
import type { ClassStore, Learner } from './store.ts';
import { wrongAddressPage } from './wrong-address.ts';

export interface ClassroomOptions {
  readonly host: string;
  readonly store: ClassStore;
  readonly files: PageFiles;
  readonly joinAddresses: () => readonly string[];
  readonly now: () => number;
  /** Called when the data folder cannot be read or written. */
  readonly warn: (problem: string) => void;
}

/** Without one of these parameters, the page is opened as a learner's. */
const pageModes = ['figure', 'class', 'board', 'handout', 'audience', 'embed'];

export function classroomServer(options: ClassroomOptions): Server {
  const { host, store, files, now } = options;
  // A whole class may be behind one address.
  const joins = new RateLimit('new learners from this address', 1, 120);
  const requests = new RateLimit('requests', 10, 40);
  const uploads = new RateLimit('sessions', 1, 30);

  async function join(request: IncomingMessage): Promise<object> {
    joins.take(request.socket.remoteAddress ?? '', now());
    const body = await readJson(request, 1024);
    const name = readName(isObject(body) ? body['name'] : undefined);
    if (name === undefined)
      throw new RefusalError('name', `a name has 1 to ${classLimits.nameLength} characters`);
    // A page that chooses the token can repeat its request without joining twice.
    const token = isObject(body) ? body['token'] : undefined;
    if (token !== undefined && !isToken(token))
      throw new RefusalError('invalid', 'a token has 32 hexadecimal digits');
    return { token: await store.add(name, now(), token) };
  }

  async function knownTokens(request: IncomingMessage): Promise<readonly string[]> {
    const tokens = await readJson(request, 32 * 1024);
    if (!Array.isArray(tokens)) throw new RefusalError('invalid', 'this is not a list of tokens');
    return tokens.filter(isToken).filter((token) => store.knows(token));
  }

  async function handleLearner(
    request: IncomingMessage,
    path: readonly string[],
  ): Promise<Inventory | void> {
    if (request.method === 'DELETE' && path.length === 0) return store.erase(tokenOf(request));
    const learner = store.withToken(tokenOf(request));
    requests.take(learner.id, now());
    if (request.method === 'GET' && path.length === 0) return learner.work.inventory;
    if (request.method !== 'PUT') throw notFound();
    if (path.length > 0) return upload(request, learner, path);
    const report = readReport(await readJson(request, classLimits.reportBytes));
    if (report === undefined) throw new RefusalError('invalid', 'this is not a report');
    return store.setReport(learner, report, now());
  }

  async function upload(
    request: IncomingMessage,
    learner: Learner,
    path: readonly string[],
  ): Promise<void> {
    const { kind, key } = parseWorkPath(path);
    uploads.take(learner.id, now());
    checkSize(request, maxBytesOf(kind));
    if (learner.isUploading) throw new RefusalError('too-fast', 'send one session at a time');
    learner.isUploading = true;
    try {
      await store.storeWork(learner, kind, key, await buffer(request));
    } finally {
      learner.isUploading = false;
    }
  }

  /** Returns the response's body: a stored file, a value to send as JSON, or nothing. */
  async function handleApi(url: URL, request: IncomingMessage): Promise<unknown> {
    const [resource, ...path] = url.pathname.split('/').slice(2);
    const route = `${request.method} ${resource}`;
    if (route === 'GET assets') return files.assets;
    if (route === 'POST join') return join(request);
    if (route === 'POST known') return knownTokens(request);
    if (resource === 'me') return handleLearner(request, path);
    if (!isSameToken(tokenOf(request), store.secret))
      throw new RefusalError('unknown', 'open the board address that kubarium classroom printed');
    if (route === 'GET board') {
      const board = boardOf(store.learners, url.searchParams.get('lesson') ?? undefined, now());
      return { ...board, joinAddresses: options.joinAddresses() };
    }
    const learner = store.learners.find(({ id }) => id === path[0]);
    if (learner === undefined) throw notFound();
    if (route === 'DELETE learners' && path.length === 1) return store.remove(learner);
    if (route !== 'GET learners') throw notFound();
    if (path.length === 1) return { ...rowOf(learner, now()), ...learner.work.inventory };
    const { kind, key } = parseWorkPath(path.slice(1));
    const content = await store.readWork(learner, kind, key);
    if (content === undefined) throw notFound();
    return content;
  }

  async function handle(request: IncomingMessage, out: ServerResponse): Promise<void> {
    out.setHeader('x-content-type-options', 'nosniff');
    if (!isOwnHost(request, host) || !isSameOrigin(request))
      throw new RefusalError('forbidden', 'open the address that kubarium classroom printed');
    const url = parseRequestTarget(request.url);
    if (url === undefined) throw new RefusalError('invalid', 'this address cannot be read');
    if (url.pathname.startsWith('/class/')) {
      const body = await handleApi(url, request);
      out
        .writeHead(200, jsonHeaders)
        .end(Buffer.isBuffer(body) ? body : JSON.stringify(body ?? {}));
      return;
    }
    if (request.method !== 'GET' && request.method !== 'HEAD') throw notFound();
    const isPage = url.pathname === '/' || url.pathname === '/index.html';
    if (!isPage || pageModes.some((mode) => url.searchParams.has(mode)))
      return files.send(url, out);
    const location = `/?class${url.search.replace('?', '&')}`;
    out.writeHead(302, { location, 'cache-control': 'no-store' }).end();
  }

  function refuse(problem: unknown, out: ServerResponse): void {
    if (out.headersSent || out.destroyed) return void out.destroy();
    const { status, code, message } =
      problem instanceof RefusalError
        ? problem
        : new RefusalError('storage', `cannot store the data: ${describeSystemError(problem)}`);
    if (code === 'storage') options.warn(message);
    if (code === 'too-fast') out.setHeader('retry-after', '1');
    const { headers, socket } = out.req;
    if (headers.accept?.includes('text/html'))
      out.writeHead(status, htmlHeaders).end(wrongAddressPage(socket));
    else out.writeHead(status, jsonHeaders).end(JSON.stringify({ code, message }));
  }

  const server = createServer(
    { requestTimeout: 60_000, keepAliveTimeout: 20_000 },
    (request, out) => handle(request, out).catch((problem: unknown) => refuse(problem, out)),
  );
  // A browser opens up to six connections.
  server.maxConnections = 8 * classLimits.learners;
  answerClientErrors(server);
  return server;
}

const jsonHeaders = { 'content-type': 'application/json', 'cache-control': 'no-store' };
const htmlHeaders = { ...jsonHeaders, 'content-type': 'text/html; charset=utf-8' };

const notFound = () => new RefusalError('not-found', 'not found');

/** Parses `[KIND/]KEY`. */
function parseWorkPath(path: readonly string[]): { kind: WorkKind; key: string } {
  const folder = path.slice(0, -1).join('/') || 'sessions';
  const kind = workKinds.find((each) => each === folder);
  const key = path.at(-1) ?? '';
  if (kind === undefined) throw notFound();
  if (!isWorkKey(kind, key)) throw new RefusalError('invalid', 'this names no lesson or exam');
  return { kind, key };
}

const tokenOf = ({ headers }: IncomingMessage): string =>
  /^Bearer (.+)$/.exec(headers.authorization ?? '')?.[1] ?? '';

/** Throws if a request's body is too large. Node reads no more than the request has declared. */
function checkSize({ headers }: IncomingMessage, limit: number): void {
  const size = Number(headers['content-length']);
  if (Number.isNaN(size)) throw new RefusalError('invalid', 'Content-Length is required');
  if (size <= limit) return;
  throw new RefusalError('too-large', `the limit for this request is ${limit / 1024} kB`);
}

async function readJson(request: IncomingMessage, limit: number): Promise<unknown> {
  checkSize(request, limit);
  return json(request).catch(() => {
    throw new RefusalError('invalid', 'the body is not JSON');
  });
}
