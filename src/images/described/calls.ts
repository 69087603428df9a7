/** A described program's requests to other servers. */
import { Inbox, type Process } from '../../host/index.ts';
import { type ConnectionEvent, exchange, nextEvent } from '../../host/net/exchange.ts';
import { goRequestError } from '../../host/net/go-errors.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  httpResponse,
  isHttpResponse,
} from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Endpoint } from '../../host/net/socket.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { parseUrl } from '../../lib/web/url.ts';

const timeoutMs = 10_000;
/** The most servers in one chain of requests. It ends a cycle. */
const maxForwards = 8;
/** The error that ends every request of a cycle, which could otherwise branch at each server. */
export const loopError = 'the calls form a loop';

/** Sends a request to a URL. Returns the response, which is empty for `tcp://`, or an error message. */
export function* sendTo(
  process: Process,
  url: string,
  request: HttpRequest,
): Coroutine<HttpResponse | string> {
  const address = parseUrl(url);
  if (address === undefined || address.port === 0) return 'invalid URL';
  const { scheme, host, port, path, authority } = address;
  if (scheme !== 'http' && scheme !== 'tcp') {
    process.printError(`${formatNote('notSimulated', { what: `${scheme}:// in this image` })}\n`);
    return 'unsupported protocol scheme';
  }
  const forwards = Math.min(maxForwards, Number(request.headers['max-forwards'] ?? maxForwards));
  if (!(forwards > 0)) return loopError;
  const ip = yield* resolve(process, host, process.site.now + timeoutMs);
  const parentCall = process.machine.calls.current;
  const target = { host, port };
  if (ip === undefined) {
    process.machine.calls.fail(parentCall, target, 'unresolved');
    return `lookup ${host}: no such host`;
  }
  if (scheme === 'tcp')
    return (yield* connectionError(process, { ip, port })) ?? httpResponse(200, '');
  const headers = { host: authority, ...request.headers, 'max-forwards': String(forwards - 1) };
  const options = {
    note: `${request.method} ${path}`,
    timeoutMs,
    detail: 'brief',
    parentCall,
    target,
  } as const;
  const sent = httpRequest(request.method, path, headers, request.body);
  const result = yield* exchange(process, { ip, port }, sent, options);
  if (result.type === 'failure') return goRequestError({ ip, port }, result);
  const { payload } = result;
  if (!isHttpResponse(payload)) return 'malformed HTTP response';
  return payload.status === 500 && payload.body.endsWith(`${loopError}\n`) ? loopError : payload;
}

function* connectionError(process: Process, remote: Endpoint): Coroutine<string | undefined> {
  const events = new Inbox<ConnectionEvent>();
  const connection = process.net.connect(
    process,
    remote,
    {
      opened: () => events.push({ type: 'opened' }),
      received: () => undefined,
      closed: (reason) => events.push({ type: 'closed', reason }),
    },
    { detail: 'brief' },
  );
  const event = yield* nextEvent(process, events, timeoutMs);
  connection.close();
  if (event !== undefined && event.type !== 'closed') return undefined;
  return goRequestError(remote, { phase: 'connect', reason: event?.reason ?? 'late' });
}
