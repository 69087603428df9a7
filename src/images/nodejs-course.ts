/** The small Node.js servers used in courses for the Kubernetes certifications. */
import { type Connection, Inbox, type Process, type Program, take } from '../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { resolve } from '../host/net/resolver.ts';
import type { Coroutine } from '../kernel/index.ts';
import { sendTo } from './described/calls.ts';
import { defineImage } from './define-image.ts';
import { pathOf, sendResponse, serveHttp } from './http-server.ts';
import { connectSql } from './databases/sql/wire.ts';
import { cpuCosts } from './cpu-costs.ts';

/** Handles a request. A string is the uncaught exception with which Node.js exits. */
type Handler = (
  process: Process,
  earlier: readonly number[],
  request: HttpRequest,
) => Coroutine<HttpResponse | string>;

const plain = (status: number, body: string): HttpResponse =>
  httpResponse(status, body, { 'Content-Type': 'text/plain' });

/** The ambassador's rate limit: this many calls per time window. */
const maxCalls = 5;
const windowMs = 15 * 60_000;

const server = (port: number, answer: Handler): Program => ({
  name: 'node',
  onSigterm: 'default',
  *main(process) {
    const visits = new Inbox<[Connection, HttpRequest]>();
    if (!serveHttp(process, port, (request, connection) => void visits.push([connection, request])))
      return 1;
    process.print(
      answer === hello || answer === callAmbassador
        ? `Magic happens on port ${port}\n`
        : `Server running at http://0.0.0.0:${port}/\n`,
    );
    // The times of the last few successful requests.
    let earlier: number[] = [];
    for (;;) {
      const visit = yield* take(visits);
      if (visit === undefined) return 0;
      const response = yield* answer(process, earlier, visit[1]);
      if (typeof response === 'string') {
        process.printError(`${response}\n`);
        return 1;
      }
      if (response.status === 200) earlier = [...earlier, process.site.now].slice(-maxCalls);
      if (visit[0].isOpen) sendResponse(...visit, response);
    }
  },
});

// oxlint-disable require-yield -- an answer is a coroutine, whether or not it has to wait
const hello: Handler = function* () {
  return plain(200, 'Hello World\n');
};

/** Reads a file that an init container should have downloaded. */
const readConfig: Handler = function* ({ files }) {
  const path = '/usr/shared/app/config.json';
  const text = files.read(path);
  if (text === undefined) return `Error: ENOENT: no such file or directory, open '${path}'`;
  let config: Readonly<Record<string, string>> | undefined;
  try {
    config = JSON.parse(text).dbConfig;
  } catch {
    return 'SyntaxError: Unexpected token in JSON';
  }
  if (!config) return "TypeError: Cannot read property 'host' of undefined";
  return plain(200, `Database URL: ${config['host']}:${config['port']}/${config['dbName']}\n`);
};

const callAmbassador: Handler = function* (process, earlier, request) {
  if (pathOf(request) !== '/test') return yield* hello(process, earlier, request);
  const response = yield* sendTo(process, 'http://localhost:8081/test', request);
  return typeof response === 'string' ? plain(500, `Error: ${response}\n`) : response;
};

const limitRate: Handler = function* ({ site }, earlier) {
  if (earlier.filter((at) => site.now - at < windowMs).length >= maxCalls)
    return plain(
      429,
      'Too many requests have been made from this IP, please try again after an hour',
    );
  const host = 'postman-echo.com';
  const echo = { args: { test: '123' }, headers: { host }, url: `https://${host}/get?test=123` };
  return httpResponse(200, JSON.stringify(echo), { 'Content-Type': 'application/json' });
};

const checkDatabase: Handler = function* (process) {
  const problem = yield* loginProblem(process);
  process.print(problem === undefined ? 'Connected!\n' : `Error: ${problem}\n`);
  return problem === undefined
    ? plain(200, 'Successfully connected to database!')
    : plain(500, `Failed to connect to database: ${problem}`);
};

/** Returns the error that npm's `mysql` would report for the login. Its timeout is ten seconds. */
function* loginProblem(process: Process): Coroutine<string | undefined> {
  const {
    DB_HOST: host = 'localhost',
    DB_USER: user = '',
    DB_PASSWORD: password = '',
  } = process.env;
  const ip = yield* resolve(process, host);
  if (ip === undefined) return `getaddrinfo ENOTFOUND ${host}`;
  const line = yield* connectSql(
    process,
    { ip, port: 3306 },
    { type: 'sql-login', user, password, database: '' },
    10_000,
  );
  if (line === 'timeout') return 'connect ETIMEDOUT';
  if (typeof line === 'string')
    return `connect ${line === 'unreachable' ? 'EHOSTUNREACH' : 'ECONNREFUSED'} ${ip}:3306`;
  line.close();
  return line.ready.type === 'sql-refused'
    ? line.ready.text.trim().replace(/^ERROR [^:]*/, 'ER_ACCESS_DENIED_ERROR')
    : undefined;
}

const courseImage = (
  name: string,
  port: number,
  answer: Handler,
  tags: readonly string[] = ['1.0.0'],
) =>
  defineImage({
    repository: `bmuschko/${name}`,
    command: ['node', 'app.js'],
    sizeBytes: 70_000_000,
    layers: 8,
    ports: [port],
    userLand: 'debian-ps',
    memoryBytes: 30_000_000,
    cpu: cpuCosts.nodeJs,
    programs: { '/usr/local/bin/node': server(port, answer) },
    tags: Object.fromEntries([...tags, 'latest'].map((tag) => [tag, {}])),
  });

export const courseServers = [
  courseImage('nodejs-hello-world', 3000, hello),
  courseImage('nodejs-read-config', 8080, readConfig),
  courseImage('nodejs-business-app', 8080, callAmbassador),
  courseImage('nodejs-ambassador', 8081, limitRate),
  courseImage('web-app', 3000, checkDatabase, ['1.0.0', '1.0.1']),
];
