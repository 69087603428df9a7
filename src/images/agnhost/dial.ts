/** Outgoing connections, for netexec's `/dial` and the `connect` command. */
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
import { flagValue } from './options.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

const dialTimeoutMs = 5000;
const linuxConnectTimeoutMs = 127_000;

/** The response text, or an error message. */
export type DialResult = { readonly text: string } | { readonly error: string };

/** Sends one HTTP request. */
export function* dialHttp(process: Process, to: Endpoint, request: string): Coroutine<DialResult> {
  const address = `${to.ip}:${to.port}`;
  const message = httpRequest('GET', `/${request}`, {
    host: address,
    'user-agent': 'Go-http-client/1.1',
  });
  const result = yield* exchange(process, to, message, {
    note: `GET /${request}`,
    timeoutMs: dialTimeoutMs,
  });
  if (result.type === 'answer' && isHttpResponse(result.payload))
    return { text: result.payload.body };
  const problem =
    result.type === 'failure' && result.reason === 'refused'
      ? `dial tcp ${address}: connect: connection refused`
      : result.type === 'failure' && result.reason === 'closed'
        ? 'EOF'
        : 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  return { error: `Get "http://${address}/${request}": ${problem}` };
}

/** Sends one datagram and waits for the response. */
export function* dialUdp(process: Process, to: Endpoint, request: string): Coroutine<DialResult> {
  const inbox = new Inbox<string>();
  const socket = process.net.openUdp(process, 0, ({ payload }) => inbox.push(String(payload)));
  if (socket === undefined) return { error: 'udp dial failed. err:no free port' };
  socket.send(to, request, request);
  const selected = yield* select([inbox], dialTimeoutMs);
  const { local } = socket;
  socket.close();
  if (selected !== undefined) return { text: String(selected.value) };
  const route = `${process.net.ip ?? local.ip}:${local.port}->${to.ip}:${to.port}`;
  return { error: `reading from udp connection failed. err:'read udp ${route}: i/o timeout'` };
}

/** `connect HOST:PORT`: on failure, prints a one-word reason. */
export const connect: Program = {
  name: 'agnhost',
  *main(process) {
    const fail = (text: string) => {
      process.printError(`${text}\n`);
      return 1;
    };
    const target = process.args.slice(2).find((word) => !word.startsWith('-')) ?? '';
    const [, host = '', port = ''] = /^(.*):(\d+)$/.exec(target) ?? [];
    if (host === '') return fail(`UNKNOWN: address ${target}: missing port in address`);
    const ip = yield* resolve(process, host);
    if (ip === undefined) return fail(`DNS: lookup ${host}: no such host`);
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
    const limit = parseGoDuration(flagValue(process, 'timeout', '0s')) || linuxConnectTimeoutMs;
    const outcome = (yield* select([inbox], limit))?.value;
    connection.close();
    if (outcome === 'opened') return 0;
    if (outcome === 'refused') return fail('REFUSED');
    return fail(outcome === 'unreachable' ? 'OTHER: no route to host' : 'TIMEOUT');
  },
};
