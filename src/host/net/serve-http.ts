import type { Process } from '../processes/process.ts';
import type { Connection, Listener } from './socket.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
  responseFor,
} from './http.ts';

/** Serves HTTP on a port until the process exits. Returns undefined if the port is in use. */
export function serveHttp(
  process: Process,
  port: number,
  handle: (request: HttpRequest, connection: Connection) => HttpResponse,
  ip?: string,
): Listener | undefined {
  return process.net.listen(
    process,
    port,
    () => ({
      received: (payload, connection) => {
        // Anything that is not a request, such as a TLS handshake, gets a 400.
        const response = isHttpRequest(payload)
          ? responseFor(payload, handle(payload, connection))
          : httpResponse(400, '400 Bad Request', { Connection: 'close' });
        connection.send(response, `${response.status} ${response.reason}`);
        if (!isHttpRequest(payload) || payload.headers['connection'] === 'close')
          connection.close();
      },
    }),
    ip === undefined ? {} : { ip },
  );
}
