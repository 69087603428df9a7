/** The global `fetch`. */
import type { OutgoingRequest } from '../../images/node/calls/network/protocol.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { notSimulated } from '../errors.ts';
import { BodyContent } from './body.ts';
import { readBody, Request, type RequestInit, Response } from './fetch-messages.ts';
import { type FetchUrl, parseFetchUrl } from './fetch-url.ts';
import type { Headers } from './headers.ts';
import { clientTls } from './tls-options.ts';
import { Transfer } from './transfer.ts';

/** One request in a chain of redirects. */
interface Hop {
  readonly url: FetchUrl;
  readonly method: string;
  readonly headers: Headers;
  readonly body: string;
}

const maxRedirects = 20;
const redirectStatuses = new Set([301, 302, 303, 307, 308]);
const emptyStatuses = new Set([204, 205, 304]);

/** `accept-encoding` is left out, because compressed bodies are not decoded. */
const defaultHeaders = Object.entries({
  connection: 'keep-alive',
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
});

export async function fetch(input: unknown, init?: RequestInit): Promise<Response> {
  // It is created before the first wait, so that its stack has the caller's line.
  const failure = new TypeError('fetch failed', { cause: undefined });
  const request = new Request(input, init);
  const body = await readBody(request);
  try {
    return await followRedirects(request, body);
  } catch (cause) {
    request.signal.throwIfAborted();
    throw Object.assign(failure, { cause });
  }
}

async function followRedirects(
  { url, method, headers, redirect, signal }: Request,
  body: string,
): Promise<Response> {
  let hop: Hop = { url: parseFetchUrl(url), method, headers, body };
  for (let count = 0; count <= maxRedirects; count++) {
    signal.throwIfAborted();
    const response = await send(outgoingRequest(hop), signal);
    const location = response.headers.get('location');
    if (!redirectStatuses.has(response.status) || location === null || redirect === 'manual')
      return Object.assign(response, { type: 'basic', url: hop.url.href, redirected: count > 0 });
    await response.body?.cancel();
    if (redirect === 'error') throw new Error('unexpected redirect');
    hop = nextHop(hop, response.status, parseFetchUrl(location, hop.url.href));
  }
  throw new Error('redirect count exceeded');
}

function nextHop(hop: Hop, status: number, url: FetchUrl): Hop {
  const { method, headers } = hop;
  if (url.host !== hop.url.host || url.protocol !== hop.url.protocol)
    for (const name of ['authorization', 'proxy-authorization', 'cookie']) headers.delete(name);
  const becomesGet = status === 303 ? method !== 'HEAD' : status < 303 && method === 'POST';
  if (!becomesGet) return { ...hop, url };
  headers.delete('content-type');
  return { url, method: 'GET', headers, body: '' };
}

function outgoingRequest({ url, method, headers: given, body }: Hop): OutgoingRequest {
  const { protocol, host, hostname, port, path } = url;
  if (protocol === 'data:') throw notSimulated('Fetching a data: URL');
  if (protocol !== 'http:' && protocol !== 'https:') throw new Error('unknown scheme');
  given.delete('host');
  given.delete('content-length');
  const headers: [string, string][] = [
    ['host', host],
    ...given,
    ...defaultHeaders.filter(([name]) => !given.has(name)),
  ];
  if (body !== '' || method.startsWith('P'))
    headers.push(['content-length', String(byteLength(body))]);
  const tls = protocol === 'https:' ? clientTls(hostname) : undefined;
  return { host: hostname, port, method, path, headers, body, tls, isFetch: true };
}

/** Resolves when the head of the response has arrived. */
const send = (request: OutgoingRequest, signal: AbortSignal): Promise<Response> =>
  new Promise((resolve, reject) => {
    const stop = (): void => {
      transfer.close();
      signal.removeEventListener('abort', abort);
    };
    const abort = (): void => {
      stop();
      reject(signal.reason);
      content.end({ error: signal.reason });
    };
    const content = new BodyContent(stop);
    const transfer = new Transfer(request, {
      head({ status, reason, headers }) {
        const isEmpty = request.method === 'HEAD' || emptyStatuses.has(status);
        const response = new Response(isEmpty ? null : content, { statusText: reason, headers });
        resolve(Object.assign(response, { status }));
      },
      piece: (text) => content.push(text),
      end(cause) {
        stop();
        if (cause) reject(cause);
        content.end(cause && { error: new TypeError('terminated', { cause }) });
      },
    });
    signal.addEventListener('abort', abort);
  });
