/** Calls to others: `/dial`'s, and the command `connect`. */
import {
  type CloseReason,
  type Endpoint,
  Inbox,
  type Process,
  type Program,
  select,
} from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { httpRequest, isHttpResponse } from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { option } from './options.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

const limitMs = 5000;
const linuxLimitMs = 127_000;

/** What came back, or why nothing did. */
export type Dialled = { readonly text: string } | { readonly error: string };

/** One request over HTTP. */
export function* dialHttp(process: Process, to: Endpoint, request: string): Coroutine<Dialled> {
  const place = `${to.ip}:${to.port}`;
  const message = httpRequest('GET', `/${request}`, {
    host: place,
    'user-agent': 'Go-http-client/1.1',
  });
  const result = yield* exchange(process, to, message, {
    note: `GET /${request}`,
    timeoutMs: limitMs,
  });
  if (result.type === 'answer' && isHttpResponse(result.payload))
    return { text: result.payload.body };
  const problem =
    result.type === 'failure' && result.reason === 'refused'
      ? `dial tcp ${place}: connect: connection refused`
      : result.type === 'failure' && result.reason === 'closed'
        ? 'EOF'
        : 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  return { error: `Get "http://${place}/${request}": ${problem}` };
}

/** One datagram, and the one that comes back. */
export function* dialUdp(process: Process, to: Endpoint, request: string): Coroutine<Dialled> {
  const inbox = new Inbox<string>();
  const socket = process.net.openUdp(process, 0, ({ payload }) => inbox.push(String(payload)));
  if (socket === undefined) return { error: 'udp dial failed. err:no free port' };
  socket.send(to, request, request);
  const selected = yield* select([inbox], limitMs);
  const { local } = socket;
  socket.close();
  if (selected !== undefined) return { text: String(selected.value) };
  const way = `${process.net.ip ?? local.ip}:${local.port}->${to.ip}:${to.port}`;
  return { error: `reading from udp connection failed. err:'read udp ${way}: i/o timeout'` };
}

/** `connect HOST:PORT`: says in one word why it could not. */
export const connect: Program = {
  name: 'agnhost',
  *main(process) {
    const refuse = (text: string) => {
      process.printError(`${text}\n`);
      return 1;
    };
    const target = process.args.slice(2).find((word) => !word.startsWith('-')) ?? '';
    const [, host = '', port = ''] = /^(.*):(\d+)$/.exec(target) ?? [];
    if (host === '') return refuse(`UNKNOWN: address ${target}: missing port in address`);
    const ip = yield* resolve(process, host);
    if (ip === undefined) return refuse(`DNS: lookup ${host}: no such host`);
    const inbox = new Inbox<CloseReason | 'opened'>();
    const connection = process.net.connect(
      process,
      { ip, port: Number(port) },
      {
        opened: () => inbox.push('opened'),
        received: () => undefined,
        closed: (reason) => inbox.push(reason),
      },
    );
    const limit = parseGoDuration(option(process, 'timeout', '0s')) || linuxLimitMs;
    const outcome = (yield* select([inbox], limit))?.value;
    connection.close();
    if (outcome === 'opened') return 0;
    if (outcome === 'refused') return refuse('REFUSED');
    return refuse(outcome === 'unreachable' ? 'OTHER: no route to host' : 'TIMEOUT');
  },
};
