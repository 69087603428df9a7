/** Sends one request of the browser over its own connection, and returns the response. */
import type { Process } from '../../host/index.ts';
import { type ExchangeResult, exchange } from '../../host/net/exchange.ts';
import { type HttpResponse } from '../../host/net/http.ts';
import { hostPortText } from '../../host/net/packet.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { fetchOutside } from '../../shell/commands/net/outside.ts';
import {
  responseOf,
  requestTo,
  isPlainResponseToTls,
} from '../../shell/commands/net/http-messages.ts';
import { parseUrl } from '../../shell/commands/net/url.ts';
import type { PageProblem, PageResponse } from './record.ts';

export interface FetchFailure {
  readonly url: string;
  readonly problem: PageProblem;
}

/** Called when the connection is open, with its local address and the packet's note. */
export type OnRequest = (from: string, note: string) => void;

/** The response timeout: five minutes. */
const responseTimeoutMs = 300_000;

const headers = {
  connection: 'keep-alive',
  'user-agent':
    'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Safari/537.36',
};

export function* fetchUrl(
  process: Process,
  url: string,
  accept: string,
  onRequest: OnRequest = () => undefined,
): Coroutine<PageResponse | FetchFailure> {
  const address = parseUrl(url);
  if (address === undefined) return { url, problem: 'ERR_INVALID_URL' };
  const { host, port, scheme, path } = address;
  if (!/^https?$/.test(scheme)) return { url, problem: 'ERR_UNKNOWN_URL_SCHEME' };
  const outside = yield* fetchOutside(process, address);
  if (outside !== undefined) return toPageResponse(url, outside);
  const ip = isLoopback(host) ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) return { url, problem: 'ERR_NAME_NOT_RESOLVED' };
  const note = `GET ${path}`;
  const request = requestTo(address, { method: 'GET', headers: { ...headers, accept } });
  const result = yield* exchange(process, { ip, port }, request, {
    note,
    timeoutMs: responseTimeoutMs,
    opened: (local) => onRequest(hostPortText(local), note),
  });
  if (result.type === 'failure') return { url, problem: problemOf(result) };
  if (isPlainResponseToTls(address, result.payload))
    return { url, problem: 'ERR_SSL_PROTOCOL_ERROR' };
  if (scheme === 'https' && !process.args.slice(2).includes(host))
    return { url, problem: 'ERR_CERT_AUTHORITY_INVALID' };
  const response = responseOf(result.payload);
  if (response === undefined) return { url, problem: 'ERR_INVALID_HTTP_RESPONSE' };
  return toPageResponse(url, response);
}

/** Chromium resolves these names without DNS. */
const isLoopback = (host: string): boolean => /(^|\.)localhost$/i.test(host);

function toPageResponse(url: string, response: HttpResponse): PageResponse {
  const { status, reason, body } = response;
  const lower = Object.entries(response.headers).map(([name, is]) => [name.toLowerCase(), is]);
  return { url, status, reason, headers: Object.fromEntries(lower), body };
}

function problemOf({ phase, reason }: ExchangeResult & { type: 'failure' }): PageProblem {
  if (reason === 'reset') return 'ERR_CONNECTION_RESET';
  if (phase === 'answer') {
    return reason === 'closed' ? 'ERR_EMPTY_RESPONSE' : 'ERR_CONNECTION_TIMED_OUT';
  }
  if (reason === 'refused') return 'ERR_CONNECTION_REFUSED';
  return reason === 'unreachable' ? 'ERR_ADDRESS_UNREACHABLE' : 'ERR_CONNECTION_TIMED_OUT';
}
