/**
 * HTTP at a port with TLS, which is spoken in the messages of the API's clients. Whoever speaks plain
 * HTTP there, or TLS at a plain port, is not understood.
 */
import type { Json } from '../../lib/json.ts';
import type { Connection } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
} from '../../host/net/http.ts';
import type { ClientMessage, Method, ServerMessage } from './wire.ts';

/** What Go's clients say of an answer without TLS. */
export const plainAnswer = 'http: server gave HTTP response to HTTPS client';

/** Answers a plain request as Go's servers do; false for all else, which is left alone. */
export function refusePlain(payload: unknown, connection: Connection): boolean {
  if (!isHttpRequest(payload)) return false;
  const refusal = httpResponse(400, 'Client sent an HTTP request to an HTTPS server.\n');
  connection.send(refusal, '400 Bad Request');
  connection.close();
  return true;
}

/** A request under TLS, of a client that believes any server. */
export function overTls({
  method,
  path: target,
  headers,
  body,
}: HttpRequest): ClientMessage & { type: 'request' } {
  const [path = '/', search = ''] = target.split(/\?(.*)/s);
  const pairs = search.split('&').filter((pair) => pair !== '');
  const query = Object.fromEntries(
    pairs.map((pair) => {
      const [name = '', value = ''] = pair.split(/=(.*)/s);
      return [decoded(name), decoded(value)];
    }),
  );
  const token = /^bearer\s+(.+)$/i.exec(headers['authorization'] ?? '')?.[1];
  return {
    type: 'request',
    id: 1,
    request: {
      method: method as Method,
      path,
      query,
      headers,
      ...(token === undefined ? {} : { credential: { type: 'token', token } }),
      ...(body === '' ? {} : { body }),
    },
  };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** An answer that came under TLS; undefined for any other. */
export function fromTls(
  payload: unknown,
  text: (body: Json) => string = JSON.stringify,
): HttpResponse | undefined {
  const message = payload as ServerMessage | undefined;
  if (message?.type !== 'response') return undefined;
  const { status, body, headers } = message.response;
  const type = typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json';
  return httpResponse(status, typeof body === 'string' ? body : text(body), {
    'Content-Type': type,
    ...headers,
  });
}
