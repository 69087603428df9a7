/**
 * `kubectl proxy`: serves the API on a local port, with the user's credentials. Follows kubectl
 * pkg/cmd/proxy and pkg/proxy/proxy_server.go.
 *
 * Simplified (kubectl port-forward and proxy): Through `kubectl proxy`, a watch arrives only when it
 * ends, unless the client is a Node.js program. The proxy cannot listen on a Unix socket.
 */
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { hasCorrection } from '../../../lib/corrections.ts';
import { bindTcp, listenAddress } from '../../../host/net/bind.ts';
import { errnoMessage } from '../../../host/files/errno.ts';
import type { Json } from '../../../lib/json.ts';
import { type Connection, Inbox, normalizePath, select } from '../../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
  responseFor,
} from '../../../host/net/http.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse, Method, OpenStream, ServerMessage } from '../../../k8s/client/index.ts';
import { bodyEnd, bodyPart, bodyPiece } from '../../../k8s/client/body-stream.ts';
import { parseQuery } from '../../../k8s/client/tls-port.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { command } from '../command.ts';
import type { Stream } from '../connection.ts';
import type { Context } from '../context.ts';
import { ConnectionError, cmdError } from '../errors.ts';
import { proxyHelp } from '../help/proxy.ts';

interface IncomingRequest {
  readonly request: HttpRequest;
  readonly connection: Connection;
}

/** A request whose response is still streaming in. */
interface PendingResponse extends IncomingRequest {
  readonly open: OpenStream;
  readonly head: ApiResponse;
  text: string;
}

interface Filter {
  readonly acceptPaths: readonly RegExp[];
  readonly rejectPaths: readonly RegExp[];
  readonly acceptHosts: readonly RegExp[];
  readonly rejectMethods: readonly RegExp[];
}

interface ProxyOptions {
  readonly apiPrefix: string;
  readonly filter: Filter | undefined;
  readonly www: string;
  readonly wwwPrefix: string;
}

export const proxy = command(proxyHelp, function* (context, _words, flags) {
  const slashed = (prefix: string) => (prefix.endsWith('/') ? prefix : `${prefix}/`);
  if (flags['disable-filter']) {
    context.log(
      'W',
      'proxy.go:191',
      'Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious',
    );
  }
  const config: ProxyOptions = {
    apiPrefix: slashed(flags['api-prefix']),
    wwwPrefix: slashed(flags['www-prefix']),
    www: flags.www,
    filter: flags['disable-filter']
      ? undefined
      : {
          acceptPaths: patterns(flags['accept-paths']),
          rejectPaths: patterns(flags['reject-paths']),
          acceptHosts: patterns(flags['accept-hosts']),
          rejectMethods: patterns(flags['reject-methods']),
        },
  };
  const requests = new Inbox<IncomingRequest>();
  const port = listen(context, flags.address, flags.port, requests);
  context.print(`Starting to serve on ${flags.address}:${port}\n`);
  yield* serve(context, config, requests);
});

const patterns = (text: string): readonly RegExp[] =>
  text === '' ? [] : text.split(',').map((pattern) => linearRegExp(pattern));

// oxlint-disable-next-line max-params -- an address, a port and the request queue
function listen(
  { process }: Context,
  address: string,
  wanted: number,
  requests: Inbox<IncomingRequest>,
): number {
  const ip = listenAddress(process, address);
  if (ip === undefined) throw cmdError(`listen tcp: lookup ${address}: no such host`);
  for (let tries = 1; ; tries += 1) {
    const port = wanted === 0 ? randomPort(process) : wanted;
    const listener = bindTcp(process, { ip, port }, () => ({
      received: (payload, connection) => {
        if (isHttpRequest(payload)) requests.push({ request: payload, connection });
      },
    }));
    if (typeof listener !== 'string') return port;
    if (wanted !== 0 || tries === 100)
      throw cmdError(`listen tcp ${ip}:${wanted}: bind: ${errnoMessage(listener).toLowerCase()}`);
  }
}

/** The port is a recorded choice, because users open it in the browser. */
const randomPort = ({ site, random }: Context['process']): number =>
  Number(site.choices.choose('listen kubectl proxy', String(32_768 + random.below(28_232))));

function* serve(
  context: Context,
  config: ProxyOptions,
  requests: Inbox<IncomingRequest>,
): Coroutine {
  const pending: PendingResponse[] = [];
  for (;;) {
    const found = yield* select([requests, ...pending.map(({ open }) => open.inbox)]);
    if (found === undefined) continue;
    const one = pending[found.index - 1];
    if (one === undefined) {
      const started = yield* handleRequest(context, config, found.value as IncomingRequest);
      if (started !== undefined) pending.push(started);
    } else {
      const pass = one.request.acceptsStream ? relayMessage : bufferMessage;
      if (pass(one, found.value as ServerMessage | undefined)) pending.splice(found.index - 1, 1);
    }
  }
}

/** Buffers a stream message. At the end of the stream, sends the response and returns true. */
function bufferMessage(one: PendingResponse, message: ServerMessage | undefined): boolean {
  if (message?.type === 'event') one.text += `${JSON.stringify(message.event)}\n`;
  else if (message?.type === 'data') one.text += message.text;
  else if (message === undefined || message.type === 'end') {
    send(one, responseOf({ ...one.head, body: one.text }, one.request));
    return true;
  }
  return false;
}

/** Passes a stream message on at once. Returns true if either side has ended the stream. */
function relayMessage(
  { connection, open }: PendingResponse,
  message: ServerMessage | undefined,
): boolean {
  if ((message === undefined && open.failure !== undefined) || !connection.isOpen) {
    open.cancel();
    connection.close();
    return true;
  }
  const text = message && bodyPart(message);
  connection.send(text === undefined ? bodyEnd() : bodyPiece(text));
  return text === undefined;
}

function streamHead(response: ApiResponse, request: HttpRequest): HttpResponse {
  const whole = responseOf({ ...response, body: null }, request);
  const { 'Content-Length': _length, ...headers } = whole.headers;
  return { ...whole, headers, body: '', isStream: true };
}

const streamNote =
  'kubarium: kubectl proxy passes a watch or a followed log on only when it ends. ' +
  'kubectl get --raw prints it as it arrives.\n';

function* handleRequest(
  context: Context,
  config: ProxyOptions,
  incoming: IncomingRequest,
): Coroutine<PendingResponse | undefined> {
  const { request } = incoming;
  const [requestPath = '/'] = request.path.split('?');
  if (config.www !== '' && requestPath.startsWith(config.wwwPrefix)) {
    send(incoming, fileOf(context, config, requestPath));
    return undefined;
  }
  if (!requestPath.startsWith(config.apiPrefix)) {
    send(incoming, plain(404, '404 page not found\n'));
    return undefined;
  }
  if (config.filter !== undefined && !isAccepted(config.filter, request, requestPath)) {
    send(incoming, plain(403, 'Forbidden\n'));
    return undefined;
  }
  const keepsPrefix = config.apiPrefix.startsWith('/api') || config.apiPrefix === '/';
  const path = keepsPrefix ? request.path : `/${request.path.slice(config.apiPrefix.length)}`;
  try {
    const { response, open } = yield* forward(context, incoming, path);
    const passesWatch = hasCorrection(context.process.machine, 'nodeRunsCode');
    if (open !== undefined && (passesWatch || response.body === null)) {
      if (request.acceptsStream) incoming.connection.send(streamHead(response, request), '200 OK');
      else context.printError(streamNote);
      return { ...incoming, open, head: response, text: '' };
    }
    send(incoming, responseOf(response, request));
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    context.log('E', 'proxy_server.go:147', `Error while proxying request: ${error.message}`);
    send(incoming, plain(500, `${error.message}\n`));
  }
  return undefined;
}

/** Headers that belong to the connection to the proxy, and are not passed on. */
const connectionHeaders = /^(?:connection|content-length|host|keep-alive|upgrade|authorization)$/;

function* forward(
  context: Context,
  { connection, request }: IncomingRequest,
  path: string,
): Coroutine<Stream> {
  const [base = '/', search = ''] = path.split(/\?(.*)/s);
  const type = request.headers['content-type'];
  return yield* context.connection.open({
    method: request.method as Method,
    path: base,
    query: parseQuery(search),
    headers: {
      accept: '*/*',
      ...Object.fromEntries(
        Object.entries(request.headers).filter(([name]) => !connectionHeaders.test(name)),
      ),
      'x-forwarded-for': [request.headers['x-forwarded-for'] ?? [], connection.remote.ip]
        .flat()
        .join(', '),
    },
    ...(request.body === '' ? {} : { body: bodyOf(request.body, type ?? '') }),
    because: ['{}', context.commandLine],
    sentBy: request.sentBy,
  });
}

function bodyOf(text: string, type: string): Json {
  if (type.includes('yaml')) return text;
  try {
    return parseJsonWithinDepth(text);
  } catch {
    return text;
  }
}

const matches = (text: string, expressions: readonly RegExp[]): boolean =>
  expressions.some((expression) => expression.test(text));

function isAccepted(filter: Filter, { method, headers }: HttpRequest, path: string): boolean {
  const host = (headers['host'] ?? 'localhost').replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return (
    !matches(path, filter.rejectPaths) &&
    !matches(method, filter.rejectMethods) &&
    matches(path, filter.acceptPaths) &&
    matches(host, filter.acceptHosts)
  );
}

function fileOf(
  { process }: Context,
  { www, wwwPrefix }: ProxyOptions,
  requestPath: string,
): HttpResponse {
  const path = normalizePath(
    `${normalizePath(www, process.cwd)}/${requestPath.slice(wwwPrefix.length)}`,
  );
  const text = process.files.read(path) ?? process.files.read(`${path}/index.html`);
  return text === undefined ? plain(404, '404 page not found\n') : plain(200, text);
}

const plain = (status: number, text: string): HttpResponse =>
  httpResponse(status, text, { 'Content-Type': 'text/plain; charset=utf-8' });

/**
 * Builds the HTTP response. JSON is indented for curl, wget and browsers (apiserver:
 * isPrettyPrint).
 */
function responseOf(response: ApiResponse, request: HttpRequest): HttpResponse {
  const { status, body } = response;
  // Go capitalizes the names, so that they also replace the defaults below.
  const headers = Object.fromEntries(
    Object.entries(response.headers ?? {}).map(([name, value]) => [
      name.replaceAll(/\b[a-z]/g, (letter) => letter.toUpperCase()),
      value,
    ]),
  );
  if (typeof body === 'string') {
    return httpResponse(status, body, { 'Content-Type': 'text/plain', ...headers });
  }
  const agent = request.headers['user-agent'] ?? 'curl';
  const isPretty = /^(?:curl|Wget|Mozilla)/.test(agent);
  const text = isPretty ? JSON.stringify(body, undefined, 2) : `${JSON.stringify(body)}\n`;
  return httpResponse(status, text, { 'Content-Type': 'application/json', ...headers });
}

function send({ connection, request }: IncomingRequest, response: HttpResponse): void {
  connection.send(responseFor(request, response), `${response.status} ${response.reason}`);
  if (request.headers['connection'] === 'close') connection.close();
}
