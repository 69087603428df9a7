/** BusyBox's netcat: connects, listens, or only tests whether a port is open (-z). */
import { bindTcp, listenAddress } from '../../../host/net/bind.ts';
import { errnoMessage } from '../../../host/files/errno.ts';
import {
  type CloseReason,
  type Connection,
  Inbox,
  type Process,
  type Program,
  type SelectResult,
  select,
} from '../../../host/index.ts';
import { RequestReader, ResponseReader, textOfPayload } from '../../../host/net/http-text.ts';
import { type HttpResponse, isHttpRequest, isHttpResponse } from '../../../host/net/http.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, failWith, type ParsedArgs } from '../../command.ts';

const reasons: Readonly<Record<string, string>> = {
  refused: 'Connection refused',
  unreachable: 'Host is unreachable',
  timeout: 'Connection timed out',
};

type ConnectionEvent =
  | { readonly type: 'opened' }
  | { readonly type: 'payload'; readonly payload: unknown }
  | { readonly type: 'closed'; readonly reason: CloseReason };

/** Whether a number is a valid port. */
export const isPort = (port: number): boolean =>
  Number.isInteger(port) && port > 0 && port < 65_536;

/** Simplified (Network tools): `nc -N` cannot close only one direction, so it acts as `-q 1`. */
export const nc: Program = command(
  'nc',
  { simulated: 'd k l N p= q= s= v w= z', noEffect: '4 n', counts: 'p', seconds: 'w' },
  function* (process, words) {
    if (words.has('l')) {
      let status = yield* listen(process, words);
      while (status === 0 && words.has('k')) status = yield* listen(process, words);
      return status;
    }
    const [host, portText] = words.operands;
    const [port = 0, last = port] = (portText ?? '').split('-').map(Number);
    if (host === undefined || !isPort(port) || !isPort(last)) {
      process.printError('Usage: nc [-lzv] [-p PORT] [-w SEC] HOST PORT\n');
      return 1;
    }
    const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
    if (ip === undefined) return failWith(process, `bad address '${host}'`);
    let status = 1;
    for (let each = port; each <= last; each += 1)
      status &= yield* dial(process, words, `${host} (${ip}:${each})`, { ip, port: each });
    return status;
  },
);

/** The settings for relaying standard input to a connection. */
interface InputHandling {
  readonly isIgnored?: boolean;
  /** How long the connection may stay idle after the end of the input. The default is forever. */
  readonly lingerMs?: number | undefined;
}

function inputHandlingOf({ has, value }: ParsedArgs): InputHandling {
  const seconds = Number(value('q') ?? (has('N') ? 1 : has('l') ? undefined : value('w')));
  return { isIgnored: has('d'), lingerMs: seconds >= 0 ? seconds * 1000 : undefined };
}

function* dial(
  process: Process,
  words: ParsedArgs,
  shown: string,
  remote: { ip: string; port: number },
): Coroutine<number> {
  const seconds = words.value('w');
  const line = yield* connectText(
    process,
    remote,
    seconds === undefined ? undefined : Number(seconds) * 1000,
  );
  if (typeof line === 'string') {
    if (words.has('v') || !words.has('z')) failWith(process, `${shown}: ${line}`);
    return 1;
  }
  if (words.has('v')) process.printError(`${shown} open\n`);
  if (!words.has('z')) yield* line.relay(inputHandlingOf(words));
  line.close();
  return 0;
}

/**
 * Opens a connection that can be relayed to standard input and output. Returns an error text on
 * failure.
 */
export function* connectText(
  process: Process,
  remote: { ip: string; port: number },
  timeoutMs?: number,
): Coroutine<{ relay(input: InputHandling): Coroutine; close(): void } | string> {
  const inbox = new Inbox<ConnectionEvent>();
  const connection = process.net.connect(
    process,
    remote,
    {
      opened: () => inbox.push({ type: 'opened' }),
      received: (payload) => inbox.push({ type: 'payload', payload }),
      closed: (reason) => inbox.push({ type: 'closed', reason }),
    },
    timeoutMs === undefined ? {} : { timeoutMs },
  );
  const first = (yield* select([inbox]))?.value as ConnectionEvent | undefined;
  if (first?.type !== 'opened') {
    const reason = first?.type === 'closed' ? first.reason : 'timeout';
    return reasons[reason] ?? reason;
  }
  return {
    relay: (input) => pump(process, inbox, new TextClient(connection), input),
    close: () => connection.close(),
  };
}

/** `nc -l`: accepts one connection, then stops listening. */
function* listen(process: Process, words: ParsedArgs): Coroutine<number> {
  const port = Number(words.value('p') ?? words.operands.at(-1) ?? 0);
  const host = words.value('s') ?? (words.has('p') ? undefined : words.operands.at(-2)) ?? '';
  const ip = listenAddress(process, host);
  if (ip === undefined) return failWith(process, `bad address '${host}'`);
  const inbox = new Inbox<ConnectionEvent>();
  let peer: Connection | undefined;
  const listener = bindTcp(process, { ip, port }, (connection) => {
    if (typeof listener !== 'string') listener.close();
    peer = connection;
    inbox.push({ type: 'opened' });
    return {
      received: (payload) => inbox.push({ type: 'payload', payload }),
      closed: (reason) => inbox.push({ type: 'closed', reason }),
    };
  });
  if (typeof listener === 'string') return failWith(process, `bind: ${errnoMessage(listener)}`);
  yield* select([inbox]);
  if (peer === undefined) return 1;
  yield* pump(process, inbox, new TextServer(peer), inputHandlingOf(words));
  (peer as Connection).close();
  return 0;
}

/**
 * One end of a connection. Converts text to payloads, since the simulated network sends each HTTP
 * message as one object.
 */
interface TextPeer {
  /** Sends text from standard input. */
  write(text: string): void;
  /** Called at the end of standard input. */
  endInput(): void;
  receive(payload: unknown): void;
  /** Whether the exchange is complete. */
  readonly isDone: boolean;
}

/** The end that opened the connection. */
export class TextClient implements TextPeer {
  isDone = false;
  private readonly reader = new RequestReader();
  private readonly connection: Connection;
  private isLast = false;
  private waitsFor = 0;

  constructor(connection: Connection) {
    this.connection = connection;
  }

  write(text: string): void {
    // HTTP/1.0 allows one request per connection.
    if (/ HTTP\/1\.0\r?\n|^connection: *close\r?$/im.test(text)) this.isLast = true;
    for (const payload of this.reader.read(text)) {
      if (typeof payload !== 'string') this.waitsFor += 1;
      this.connection.send(payload, typeof payload === 'string' ? 'text' : payload.path);
    }
  }

  endInput(): void {
    // The server may still send more.
  }

  receive(payload: unknown): void {
    if (isHttpResponse(payload)) this.waitsFor -= 1;
    // The server closes the connection after the last response.
    this.isDone = this.isLast && this.waitsFor === 0;
  }
}

class TextServer implements TextPeer {
  private readonly reader = new ResponseReader();
  private readonly connection: Connection;
  private isSilent = false;
  private hasAnswered = false;
  private wasAsked = false;

  constructor(connection: Connection) {
    this.connection = connection;
  }

  write(text: string): void {
    for (const payload of this.reader.read(text)) this.send(payload);
  }

  endInput(): void {
    const rest = this.reader.rest();
    if (rest !== undefined) this.send(rest);
    this.isSilent = true;
  }

  receive(payload: unknown): void {
    if (isHttpRequest(payload)) this.wasAsked = true;
  }

  get isDone(): boolean {
    return this.isSilent && this.hasAnswered && this.wasAsked;
  }

  private send(payload: HttpResponse | string): void {
    if (typeof payload !== 'string') this.hasAnswered = true;
    this.connection.send(payload, typeof payload === 'string' ? 'text' : `${payload.status}`);
  }
}

/** Relays between the connection and standard input and output until it closes. */
function* pump(
  process: Process,
  inbox: Inbox<ConnectionEvent>,
  endpoint: TextPeer,
  { isIgnored = false, lingerMs }: InputHandling,
): Coroutine {
  let isInputOpen = !isIgnored;
  while (!endpoint.isDone) {
    const selected: SelectResult | undefined = yield* select(
      isInputOpen ? [inbox, process.stdin] : [inbox],
      isInputOpen ? undefined : lingerMs,
    );
    if (selected === undefined) return;
    if (selected.index === 1) {
      isInputOpen = selected.value !== undefined;
      if (selected.value === undefined && lingerMs === 0) return;
      if (selected.value === undefined) endpoint.endInput();
      else endpoint.write(selected.value as string);
      continue;
    }
    const event = selected.value as ConnectionEvent | undefined;
    if (event === undefined || event.type === 'closed') return;
    if (event.type !== 'payload') continue;
    process.print(payloadToText(event.payload));
    endpoint.receive(event.payload);
  }
}

/** Returns a received payload as text. */
export const payloadToText = (payload: unknown): string =>
  textOfPayload(payload) ?? `${JSON.stringify(payload)}\n`;
