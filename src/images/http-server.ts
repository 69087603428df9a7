import type { Connection, Process } from '../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
} from '../host/net/http.ts';

/**
 * Serves HTTP on a port. Returns false if the port is in use. If `answer` returns undefined, no
 * response is sent.
 */
export function serveHttp(
  process: Process,
  port: number,
  answer: (request: HttpRequest, connection: Connection) => HttpResponse | undefined,
): boolean {
  if (!isPort(process, port)) return false;
  const listener = process.net.listen(process, port, () => ({
    received: (payload, connection) => {
      const response = isHttpRequest(payload) ? answer(payload, connection) : badRequest;
      if (response === undefined) return;
      connection.send(response, `${response.status} ${response.reason}`);
    },
  }));
  return listener !== undefined;
}

/** Validates a user-supplied port. If it is invalid, prints Go's error and exits. */
function isPort(process: Process, port: number): boolean {
  if (Number.isInteger(port) && port >= 0 && port < 65_536) return true;
  process.printError(`listen tcp: address :${port}: invalid port\n`);
  process.end(1);
  return false;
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
