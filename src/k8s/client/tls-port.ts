/**
 * HTTPS, which is simulated with the API client's messages. Plain HTTP on a TLS port fails, and so
 * does TLS on a plain port.
 */
import { canonicalHeaderName } from '../../lib/go/header-name.ts';
import type { Json } from '../../lib/json.ts';
import type { Connection } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  httpResponse,
  isHttpRequest,
} from '../../host/net/http.ts';
import type { ApiRequest, ClientMessage, Method, ServerMessage } from './wire.ts';

/** The error of a Go client that gets a plain HTTP response to an HTTPS request. */
export const plainHttpResponseError = 'http: server gave HTTP response to HTTPS client';

/** The error of a client that asks for a host name that the server does not serve. */
export const unrecognizedNameError = 'remote error: tls: unrecognized name';

/** Rejects a plain HTTP request as Go's servers do. Returns false for any other payload. */
export function rejectPlainHttp(payload: unknown, connection: Connection): boolean {
  if (!isHttpRequest(payload)) return false;
  const refusal = httpResponse(400, 'Client sent an HTTP request to an HTTPS server.\n');
  connection.send(refusal, '400 Bad Request');
  connection.close();
  return true;
}

/** Converts a request to HTTPS, for a client that does not verify the server. */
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

/** Parses a query as Go does: `+` is a space, and a repeated key has a list of values. */
export function parseQuery(search: string): NonNullable<ApiRequest['query']> {
  const query = new Map<string, string | string[]>();
  for (const pair of search.split('&').filter((text) => text !== '')) {
    const [name = '', value = ''] = pair.replaceAll('+', ' ').split(/=(.*)/s).map(decoded);
    const known = query.get(name);
    if (Array.isArray(known)) known.push(value);
    else query.set(name, known === undefined ? value : [known, value]);
  }
  return Object.fromEntries(query);
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Converts an HTTPS response. Returns undefined for any other payload. */
export function fromTls(
  payload: unknown,
  text: (body: Json) => string = JSON.stringify,
): HttpResponse | undefined {
  const message = payload as ServerMessage | undefined;
  if (message?.type !== 'response') return undefined;
  const { status, body, headers = {} } = message.response;
  const type = typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json';
  return httpResponse(status, typeof body === 'string' ? body : text(body), {
    'Content-Type': type,
    ...Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [canonicalHeaderName(name), value]),
    ),
  });
}

export interface TlsRequest extends Pick<ApiRequest, 'trust' | 'hello'> {
  readonly id: number;
  readonly request: HttpRequest;
}

/** Converts an HTTPS request. Returns undefined for any other payload. */
export function fromTlsRequest(payload: unknown): TlsRequest | undefined {
  const message = payload as ClientMessage;
  if (message.type !== 'request') return undefined;
  const { method, path, query = {}, headers = {}, body, trust, hello } = message.request;
  const search = queryText(query);
  const text = typeof body === 'string' ? body : body === undefined ? '' : JSON.stringify(body);
  const request = httpRequest(method, path + search, headers, text);
  return { id: message.id, request, ...(trust && { trust }), ...(hello && { hello }) };
}

function queryText(query: NonNullable<ApiRequest['query']>): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    [value].flat().map((one) => `${encodeURIComponent(name)}=${encodeURIComponent(one)}`),
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Converts a response to HTTPS. */
export const toTlsResponse = (id: number, { status, headers, body }: HttpResponse) => ({
  type: 'response',
  id,
  response: { status, headers, body },
});
