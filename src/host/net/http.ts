/**
 * HTTP inside the simulation: each message is one plain object sent over a connection. nginx, the
 * echo server, probes, curl, wget and health endpoints all use these two types.
 */
import { byteLength } from '../../kernel/bytes.ts';
import type { SendingProgram } from './sending-program.ts';

export interface HttpRequest {
  readonly type: 'http-request';
  readonly method: string;
  /** Path and query, as on the request line: `/healthz?verbose`. */
  readonly path: string;
  /** Lower-case names: host, user-agent, accept… */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Set if a user's program sends it. */
  readonly sentBy?: SendingProgram | undefined;
  /** Whether the client reads a body in pieces. A proxy that does not must leave this out. */
  readonly acceptsStream?: boolean;
}

export interface HttpResponse {
  readonly type: 'http-response';
  readonly status: number;
  /** `OK`, `Not Found`… */
  readonly reason: string;
  /** Names as the server writes them: `Content-Type`. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Whether the body follows in pieces (`k8s/client/body-stream.ts`). */
  readonly isStream?: boolean;
}

/** Creates a request. */
export function httpRequest(
  method: string,
  path: string,
  headers: Readonly<Record<string, string>> = {},
  body = '',
): HttpRequest {
  return { type: 'http-request', method, path, headers, body };
}

/** Creates a response with its reason phrase and Content-Length. */
export function httpResponse(
  status: number,
  body: string,
  headers: Readonly<Record<string, string>> = {},
): HttpResponse {
  const reason = reasons[status] ?? '';
  const all = { 'Content-Length': String(byteLength(body)), ...headers };
  return { type: 'http-response', status, reason, headers: all, body };
}

/** Returns the response to send for a request: for HEAD, the same headers without the body. */
export const responseFor = (request: HttpRequest, response: HttpResponse): HttpResponse =>
  request.method === 'HEAD' ? { ...response, body: '' } : response;

export const isHttpRequest = (payload: unknown): payload is HttpRequest =>
  (payload as { type?: unknown } | null | undefined)?.type === 'http-request';

export const isHttpResponse = (payload: unknown): payload is HttpResponse =>
  (payload as { type?: unknown } | null | undefined)?.type === 'http-response';

/** Reason phrases of RFC 9110. */
export const reasons: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  206: 'Partial Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  408: 'Request Timeout',
  409: 'Conflict',
  410: 'Gone',
  413: 'Request Entity Too Large',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};
