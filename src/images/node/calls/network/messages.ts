/** Converts between a program's requests and responses and the network's messages. */
import { canonicalHeaderName } from '../../../../lib/go/header-name.ts';
import { inServerFieldOrder } from '../../../../api/field-order.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  isHttpResponse,
} from '../../../../host/net/http.ts';
import { fromTls, overTls, parseQuery } from '../../../../k8s/client/tls-port.ts';
import { byteLength, bytesOf, isUtf8, textOf } from '../../../../kernel/bytes.ts';
import type { HeaderList, OutgoingRequest, ResponseHead } from './protocol.ts';
import type { Handshake } from './tls.ts';

/** Further fields of a message between two programs, with the details that its usual form loses. */
export interface ExactMessage {
  readonly exactRequest?: HttpRequest;
  readonly exactHead?: ResponseHead;
  readonly isStream?: boolean;
}

/** Decodes the characters that were split between two pieces. */
const rejoined = (body: string): string => (isUtf8(body) ? body : textOf(bytesOf(body)));

/** Joins repeated headers. The network's bodies are never in chunks, so that header is left out. */
function headerRecord(
  headers: HeaderList,
  spell: (name: string) => string,
): Record<string, string> {
  const joined = new Map<string, string>();
  for (const [written, value] of headers) {
    if (/^(transfer-encoding|__proto__)$/i.test(written)) continue;
    const name = spell(written);
    const separator = name === 'cookie' ? '; ' : ', ';
    joined.set(name, joined.has(name) ? `${joined.get(name)}${separator}${value}` : value);
  }
  return Object.fromEntries(joined);
}

export function requestMessage(
  { method, path, headers, body }: OutgoingRequest,
  handshake: Handshake | undefined,
): unknown {
  const fields = headerRecord(headers, (name) => name.toLowerCase());
  const plain = { ...httpRequest(method, path, fields, rejoined(body)), acceptsStream: true };
  if (handshake === undefined) return plain;
  const message = overTls(plain);
  const query = parseQuery(path.split(/\?(.*)/s)[1] ?? '');
  return { ...message, request: { ...message.request, query, ...handshake }, exactRequest: plain };
}

/** The simulated clients look for these headers in their usual spelling. */
const interpretedHeaders = /^(content-(type|length|encoding)|location|connection|cache-control)$/i;

/** Cookies cannot be joined, so each one gets a header with another mix of upper and lower case. */
function cookieHeader(index: number): string {
  let bit = 0;
  const spell = (letter: string): string =>
    ((index - 1) >> bit++) & 1 ? letter.toUpperCase() : letter;
  return index === 0 ? 'Set-Cookie' : `s${'et-cookie'.replaceAll(/\w/g, spell)}`;
}

const isCookie = (name: string): boolean => name.toLowerCase() === 'set-cookie';

export function responseMessage(
  { status, reason, headers }: ResponseHead,
  body: string,
): HttpResponse {
  let cookies = 0;
  const fields = headerRecord(headers, (name) => {
    if (isCookie(name)) return cookieHeader(cookies++);
    return interpretedHeaders.test(name) ? canonicalHeaderName(name.toLowerCase()) : name;
  });
  fields['Content-Length'] ??= String(byteLength(body));
  return { type: 'http-response', status, reason, headers: fields, body: rejoined(body) };
}

export interface ReceivedResponse {
  readonly head: ResponseHead;
  readonly body: string;
  readonly isStream: boolean;
}

/** Returns undefined if the payload is not HTTP. */
export function readResponse(payload: unknown): ReceivedResponse | undefined {
  const response = isHttpResponse(payload)
    ? payload
    : fromTls(payload, (body) =>
        body === null ? '' : `${JSON.stringify(inServerFieldOrder(body))}\n`,
      );
  if (response === undefined) return undefined;
  const { exactHead, isStream = false } = payload as ExactMessage;
  const { status, reason, body } = response;
  // A server's own header replaces a default in another spelling.
  const headers = new Map(
    Object.entries(response.headers).map((pair) => [
      isCookie(pair[0]) ? pair[0] : pair[0].toLowerCase(),
      pair,
    ]),
  );
  if (isStream) headers.set('content-length', ['Transfer-Encoding', 'chunked']);
  return { head: exactHead ?? { status, reason, headers: [...headers.values()] }, body, isStream };
}
