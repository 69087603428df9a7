import { canonicalHeaderName } from '../lib/go/header-name.ts';
import { bindTcp, listenAddress, splitHostPort } from '../host/net/bind.ts';
import { errnoMessage, errnoNumber } from '../host/files/errno.ts';
import type { Connection, ConnectionHandler, Process } from '../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
  responseFor,
} from '../host/net/http.ts';

/** Returns the response to a request, or undefined to send it later with `sendResponse`. */
export type HttpHandler = (
  request: HttpRequest,
  connection: Connection,
) => HttpResponse | undefined;

/** Serves HTTP on a port or on `host:port`. If it cannot, the process exits and it returns false. */
export const serveHttp = (
  process: Process,
  address: number | string,
  answer: HttpHandler,
): boolean => listenOrExit(process, address, () => httpConnection(answer));

/** Returns the handler of one HTTP connection. */
export const httpConnection = (answer: HttpHandler): ConnectionHandler => ({
  received: (payload, connection) => {
    if (!isHttpRequest(payload)) return connection.send(badRequest, '400 Bad Request');
    const response = answer(payload, connection);
    if (response !== undefined) sendResponse(connection, payload, response);
  },
});

export function sendResponse(
  connection: Connection,
  request: HttpRequest,
  response: HttpResponse,
): void {
  connection.send(responseFor(request, response), `${response.status} ${response.reason}`);
}

/** Listens on a port or on `host:port`. If it cannot, the process exits and it returns false. */
export function listenOrExit(
  process: Process,
  address: number | string,
  accept: (connection: Connection) => ConnectionHandler,
): boolean {
  const problem = listen(process, typeof address === 'number' ? `:${address}` : address, accept);
  if (problem === undefined) return true;
  process.printError(`${problem}\n`);
  process.end(1);
  return false;
}

/** Returns the error message on failure. */
function listen(
  process: Process,
  address: string,
  accept: (connection: Connection) => ConnectionHandler,
): string | undefined {
  if (!address.includes(':')) return `listen tcp: address ${address}: missing port in address`;
  const [host, portText] = splitHostPort(address);
  const port = Number(portText);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    return `listen tcp: address :${portText}: invalid port`;
  const ip = listenAddress(process, host);
  if (ip === undefined) return `listen tcp: lookup ${host}: no such host`;
  const listener = bindTcp(process, { ip, port }, accept);
  return typeof listener === 'string' ? describeBindError(process, listener, address) : undefined;
}

/** Formats an error in the words of the server's language. The default is Go. */
function describeBindError({ program }: Process, error: string, address: string): string {
  const [number, text] = [errnoNumber(error), errnoMessage(error)];
  if (program.name === 'node') return `Error: listen ${error}: ${text.toLowerCase()} ::${address}`;
  if (program.name.startsWith('python'))
    return `${error === 'EACCES' ? 'Permission' : 'OS'}Error: [Errno ${number}] ${text}`;
  if (program.name === 'java') return `java.net.BindException: ${text}`;
  if (program.name === 'sh') return `httpd: bind: ${text}`;
  if (program.name === 'nginx')
    return `nginx: [emerg] bind() to 0.0.0.0${address} failed (${number}: ${text})`;
  return `listen tcp ${address}: bind: ${text.toLowerCase()}`;
}

/** The response to data that is not an HTTP request, such as a TLS hello. */
const badRequest = httpResponse(400, '400 Bad Request', {
  'Content-Type': 'text/plain; charset=utf-8',
  Connection: 'close',
});

/** The path without its query. */
export const pathOf = (request: HttpRequest): string => request.path.split('?')[0] ?? '/';

/** One value of the query, decoded. */
export function queryOf(request: HttpRequest, name: string): string | undefined {
  const query = request.path.split('?')[1] ?? '';
  for (const pair of query.split('&')) {
    const [key, value = ''] = pair.split('=');
    if (key === name) return unescapeQuery(value);
  }
  return undefined;
}

function unescapeQuery(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}

/** Returns a request's headers as Go's `http.Header` has them, in sorted order. */
export const goHeadersOf = ({ headers }: HttpRequest): Record<string, readonly string[]> =>
  Object.fromEntries(
    Object.keys(headers)
      .filter((name) => name !== 'host')
      .toSorted()
      .map((name) => [canonicalHeaderName(name), [headers[name] ?? '']]),
  );

export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
