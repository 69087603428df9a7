/**
 * The guestbook's web tier: Apache and a script that writes to the Redis leader and reads from
 * followers.
 *
 * Simplified (Container images): The guestbook's page is a plain form, because the laptop's browser
 * runs no scripts. It shows the messages after you press a button, not when it loads.
 */
import type { Connection, Process, Program } from '../host/index.ts';
import { Inbox, take } from '../host/index.ts';
import { exchange } from '../host/net/exchange.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { resolve } from '../host/net/resolver.ts';
import type { Coroutine } from '../kernel/index.ts';
import { decodeForm } from '../lib/web/html-form.ts';
import { debianApacheImage, startDebianApache } from './apache/debian.ts';
import { hasCorrection } from '../lib/corrections.ts';
import { missingPage } from './described/missing-page.ts';
import { defineImage } from './define-image.ts';
import { escapeHtml, pathOf, queryOf, sendResponse } from './http-server.ts';
import { commonLogTime } from './log-times.ts';
import { byteLength } from '../kernel/bytes.ts';
import { cpuCosts } from './cpu-costs.ts';

const MB = 1_000_000;

const page = (content = ''): string => `<html>
  <head>
    <title>Guestbook</title>
  </head>
  <body>
    <h2>Guestbook</h2>
    <form method="post">
      <input name="message" placeholder="Messages" aria-label="Message">
      <button>Submit</button> <button name="show" value="true">Show messages</button>
    </form>
    <div id="messages">${content}</div>
  </body>
</html>
`;

/** The names of the two Redis Services, which differ between versions of the image. */
interface RedisServices {
  readonly leader: string;
  readonly follower: string;
}

interface QueuedRequest {
  readonly request: HttpRequest;
  readonly connection: Connection;
}

/** With `GET_HOSTS_FROM=env`, the addresses come from the Services' variables instead of DNS. */
function hostsOf({ env, machine }: Process, tiers: RedisServices): RedisServices {
  if (env['GET_HOSTS_FROM'] !== 'env' || !hasCorrection(machine, 'samplePages')) return tiers;
  const hostOf = (service: string): string =>
    env[`${service.toUpperCase().replace('-', '_')}_SERVICE_HOST`] ?? '';
  return { leader: hostOf(tiers.leader), follower: hostOf(tiers.follower) };
}

const frontend = (tiers: RedisServices): Program => ({
  name: 'apache2',
  onSigterm: 'handler',
  start: (process) => {
    const visits = new Inbox<QueuedRequest>();
    const daemon = startDebianApache(
      process,
      '2.4.38 (Debian) PHP/7.4.3',
      (request, connection) => {
        visits.push({ request, connection });
        return undefined;
      },
    );
    if (!process.isRunning) return daemon;
    process.machine.spawn({
      program: worker(process, hostsOf(process, tiers), visits),
      args: ['apache2', '-DFOREGROUND'],
      parent: process,
      user: 'www-data',
      stdout: process.stdout,
      stderr: process.stderr,
    });
    return daemon;
  },
});

const worker = (master: Process, tiers: RedisServices, visits: Inbox<QueuedRequest>): Program => ({
  name: 'apache2',
  *main(process) {
    for (;;) {
      const visit = yield* take(visits);
      if (visit === undefined) return 0;
      const { request, connection } = visit;
      const response = yield* handleRequest(process, tiers, request);
      sendResponse(connection, request, response);
      master.print(
        `${connection.remote.ip} - - [${commonLogTime(process)}] "${request.method} ` +
          `${request.path} HTTP/1.1" ${response.status} ${byteLength(response.body)} "-" ` +
          `"${request.headers['user-agent'] ?? '-'}"\n`,
      );
    }
  },
});

function* handleRequest(
  process: Process,
  tiers: RedisServices,
  request: HttpRequest,
): Coroutine<HttpResponse> {
  const html = { Server: 'Apache/2.4.38 (Debian)', 'Content-Type': 'text/html; charset=UTF-8' };
  const path = pathOf(request);
  if (path === '/' || path === '/index.html') {
    if (request.method !== 'POST') return httpResponse(200, page(), html);
    const messages = yield* submitForm(process, tiers, request.body);
    if (messages === undefined)
      return httpResponse(500, page("The request to Redis failed. See this Pod's log."), html);
    const lines = messages.split(',').filter((message) => message !== '');
    return httpResponse(200, page(lines.map(escapeHtml).join('<br>')), html);
  }
  if (path === '/controllers.js') return missingPage(process, 'gb-frontend', path);
  if (path !== '/guestbook.php') return httpResponse(404, '404 Not Found\n', html);
  const json = { ...html, 'Content-Type': 'application/json' };
  const command = queryOf(request, 'cmd');
  const key = queryOf(request, 'key') ?? '';
  if (command === undefined) return httpResponse(200, 'PHP Version 7.4.3\n', html);
  const words = command === 'set' ? ['set', key, queryOf(request, 'value') ?? ''] : ['get', key];
  const reply = yield* callRedis(process, command === 'set' ? tiers.leader : tiers.follower, words);
  if (reply === undefined) return httpResponse(500, '', html);
  if (command === 'set') return httpResponse(200, '{"message": "Updated"}', json);
  return httpResponse(200, `{"data": "${valueOf(reply)}"}`, json);
}

const valueOf = (reply: string): string =>
  reply === '(nil)' ? '' : reply.replace(/^"(.*)"$/, '$1');

/** Stores the form's message. Returns all messages with commas, or undefined if Redis fails. */
function* submitForm(
  process: Process,
  tiers: RedisServices,
  body: string,
): Coroutine<string | undefined> {
  const fields = new Map(decodeForm(body));
  const reply = yield* callRedis(process, tiers.follower, ['get', 'messages']);
  if (reply === undefined) return undefined;
  const message = fields.get('message') ?? '';
  if (message === '' || fields.has('show')) return valueOf(reply);
  const messages = `${valueOf(reply)},${message}`;
  const result = yield* callRedis(process, tiers.leader, ['set', 'messages', messages]);
  if (result === 'OK') return messages;
  if (result !== undefined) process.printError(`PHP Fatal error:  ${result}\n`);
  return undefined;
}

function* callRedis(
  process: Process,
  host: string,
  words: readonly string[],
): Coroutine<string | undefined> {
  const ip = yield* resolve(process, host);
  if (ip === undefined) {
    process.printError(
      'PHP Fatal error:  Uncaught Predis\\Connection\\ConnectionException: php_network_getaddresses: ' +
        `getaddrinfo failed: Name or service not known [tcp://${host}:6379]\n`,
    );
    return undefined;
  }
  const endpoint = { ip, port: 6379 };
  const options = { note: words.join(' '), timeoutMs: 5_000 };
  const result = yield* exchange(process, endpoint, { type: 'redis', words }, options);
  if (result.type === 'answer') return String(result.payload);
  process.printError(
    'PHP Fatal error:  Uncaught Predis\\Connection\\ConnectionException: ' +
      `Connection refused [tcp://${host}:6379]\n`,
  );
  return undefined;
}

const web = (tiers: RedisServices) => ({
  programs: { '/usr/local/bin/apache2-foreground': frontend(tiers) },
});

const frontendIn = (repository: string, tag: string, tiers: RedisServices) =>
  defineImage({
    repository,
    ...debianApacheImage(tag === 'v5' ? 0o1777 : 0o755),
    command: ['apache2-foreground'],
    sizeBytes: 173 * MB,
    layers: 16,
    ports: [80],
    userLand: 'debian',
    memoryBytes: 12 * MB,
    cpu: cpuCosts.php,
    tags: { [tag]: web(tiers) },
  });

export const guestbookFrontend = frontendIn(
  'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend',
  'v5',
  { leader: 'redis-leader', follower: 'redis-follower' },
);
/** The older Service names, for the images in the documentation's ReplicaSet page. */
const old = { leader: 'redis-master', follower: 'redis-slave' };
export const oldFrontend = frontendIn('gcr.io/google_samples/gb-frontend', 'v3', old);
export const olderFrontend = frontendIn('gcr.io/google-samples/gb-frontend', 'v4', old);
