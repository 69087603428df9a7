/** One request of the browser and its answer, over a connection of its own. */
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
import type { PageProblem, Received } from './record.ts';

export interface Failure {
  readonly url: string;
  readonly problem: PageProblem;
}

/** What a request is noted as, and the end that it leaves from. */
export type Asked = (from: string, note: string) => void;

/** A server that has taken the request has five minutes. */
const answerMs = 300_000;

const headers = {
  connection: 'keep-alive',
  'user-agent':
    'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Safari/537.36',
};

export function* fetched(
  process: Process,
  url: string,
  accept: string,
  asked: Asked = () => undefined,
): Coroutine<Received | Failure> {
  const address = parseUrl(url);
  if (address === undefined) return { url, problem: 'ERR_INVALID_URL' };
  const { host, port, scheme, path } = address;
  if (!/^https?$/.test(scheme)) return { url, problem: 'ERR_UNKNOWN_URL_SCHEME' };
  const outside = yield* fetchOutside(process, address);
  if (outside !== undefined) return received(url, outside);
  const ip = isLoopback(host) ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) return { url, problem: 'ERR_NAME_NOT_RESOLVED' };
  const note = `GET ${path}`;
  const request = requestTo(address, { method: 'GET', headers: { ...headers, accept } });
  const result = yield* exchange(process, { ip, port }, request, {
    note,
    timeoutMs: answerMs,
    opened: (local) => asked(hostPortText(local), note),
  });
  if (result.type === 'failure') return { url, problem: problemOf(result) };
  if (isPlainResponseToTls(address, result.payload))
    return { url, problem: 'ERR_SSL_PROTOCOL_ERROR' };
  if (scheme === 'https' && !process.args.slice(2).includes(host))
    return { url, problem: 'ERR_CERT_AUTHORITY_INVALID' };
  const response = responseOf(result.payload);
  if (response === undefined) return { url, problem: 'ERR_INVALID_HTTP_RESPONSE' };
  return received(url, response);
}

/** Chromium asks nobody for these names. */
const isLoopback = (host: string): boolean => /(^|\.)localhost$/i.test(host);

function received(url: string, response: HttpResponse): Received {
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
