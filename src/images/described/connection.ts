/** The connections of a server that answers in the same way over HTTP and HTTPS. */
import type { Connection, ConnectionHandler } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  responseFor,
} from '../../host/net/http.ts';
import { fromTlsRequest, rejectPlainHttp, toTlsResponse } from '../../k8s/client/tls-port.ts';
import { httpConnection, sendResponse } from '../http-server.ts';

export type RequestHandler = (
  request: HttpRequest,
  connection: Connection,
  send: (response: HttpResponse) => void,
) => void;

/** Returns the handler of a connection. With TLS, it serves only clients that do not verify. */
export function requestConnection(
  isTls: boolean,
  serve: RequestHandler,
  unverified = 'the certificate of this image is not simulated',
): ConnectionHandler {
  if (!isTls)
    return httpConnection((request, connection) => {
      serve(request, connection, (response) => sendResponse(connection, request, response));
      return undefined;
    });
  return {
    received(payload, connection) {
      if (rejectPlainHttp(payload, connection)) return;
      const tls = fromTlsRequest(payload);
      if (tls === undefined) return connection.close();
      const { id, request, trust } = tls;
      const send = (response: HttpResponse): void =>
        connection.send(
          toTlsResponse(id, responseFor(request, response)),
          `${response.status} ${response.reason}`,
        );
      if (trust === undefined) serve(request, connection, send);
      else send(httpResponse(0, `tls: failed to verify certificate: ${unverified}`));
    },
  };
}
