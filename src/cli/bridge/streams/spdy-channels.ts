/**
 * Channels as SPDY streams. exec and attach: a stream for each channel, named by its `streamtype`.
 * port-forward: a pair of streams for each connection, named by `requestid`. Follows
 * kubelet/cri/streaming/remotecommand/httpstream.go and …/portforward/httpstream.go.
 */
import { type ApiRequest, channels } from '../../../k8s/client/wire.ts';
import { type Carrier, SpdyConnection, type SpdyStream, type StreamHandler } from './spdy.ts';
import type { Transport, WorldSide } from './transport.ts';

/** A transport that is fed the client's bytes. */
export interface SpdyTransport extends Transport {
  take(bytes: Buffer): void;
}

type Query = NonNullable<ApiRequest['query']>;

export function spdyCommand(carrier: Carrier, world: WorldSide, query: Query): SpdyTransport {
  const streams = new Map<number, SpdyStream>();
  const awaited = new Set(expectedChannels(query));
  /** Output that is queued until the client has opened all its streams. */
  let early: (() => void)[] | undefined = [];
  const begin = () => {
    const waiting = early ?? [];
    early = undefined;
    for (const action of waiting) action();
  };
  const connection = new SpdyConnection(carrier, (stream) => {
    const type = stream.headers['streamtype'] ?? '';
    const channel = Object.hasOwn(channels, type) ? channels[type as keyof typeof channels] : -1;
    if (channel < 0 || streams.has(channel)) return undefined;
    streams.set(channel, stream);
    // Deferred, so that the stream's reply is sent before any data.
    if (awaited.delete(channel) && awaited.size === 0) queueMicrotask(begin);
    return {
      data: (bytes) => world.received(channel, bytes),
      ended: () => {
        if (channel === channels.stdin) world.received(channel, Buffer.alloc(0), true);
      },
      wasReset: () => undefined,
    };
  });
  const close = () => {
    for (const stream of streams.values()) stream.end();
    connection.close();
  };
  const send = (channel: number, bytes: Uint8Array) => streams.get(channel)?.write(bytes);
  return {
    take: (bytes) => connection.received(bytes),
    send: (channel, bytes) => {
      if (early === undefined) send(channel, bytes);
      else early.push(() => send(channel, bytes));
    },
    endOf: () => undefined,
    close: () => {
      if (early === undefined) close();
      else early.push(close);
    },
  };
}

/** Returns the streams that the client will open for this query. */
function expectedChannels(query: Query): number[] {
  const has = (name: string) => /^(?:1|t|true)$/i.test(String(query[name] ?? ''));
  const { stdin, stdout, stderr, error, resize } = channels;
  return [
    error,
    ...(has('stdin') ? [stdin] : []),
    ...(has('stdout') ? [stdout] : []),
    ...(has('stderr') && !has('tty') ? [stderr] : []),
    ...(has('tty') ? [resize] : []),
  ];
}

interface Pair {
  readonly id: number;
  data?: SpdyStream;
  error?: SpdyStream;
}

export function spdyPorts(carrier: Carrier, world: WorldSide): SpdyTransport {
  const byRequest = new Map<string, Pair>();
  const byId = new Map<number, Pair>();
  let lastId = -1;
  const pairOf = (stream: SpdyStream): Pair => {
    const name = stream.headers['requestid'] ?? legacyRequestId(stream);
    const known = byRequest.get(name);
    if (known !== undefined) return known;
    const pair: Pair = { id: (lastId += 1) };
    byRequest.set(name, pair);
    byId.set(pair.id, pair);
    return pair;
  };
  const opened = (stream: SpdyStream): StreamHandler | undefined => {
    const { streamtype: type, port = '' } = stream.headers;
    if (!isPort(port) || (type !== 'data' && type !== 'error')) return undefined;
    const pair = pairOf(stream);
    if (pair[type] !== undefined) return undefined;
    pair[type] = stream;
    // Connect to the Pod once both streams are open.
    if (pair.data !== undefined && pair.error !== undefined) {
      world.received(2 * pair.id + 1, Buffer.from(port));
    }
    if (type === 'error') return ignored;
    const end = () => world.received(2 * pair.id, Buffer.alloc(0), true);
    const data = (bytes: Buffer) => world.received(2 * pair.id, bytes);
    return { data, ended: end, wasReset: end };
  };
  const connection = new SpdyConnection(carrier, opened);
  const streamOf = (channel: number) =>
    byId.get(channel >> 1)?.[channel % 2 === 0 ? 'data' : 'error'];
  return {
    take: (bytes) => connection.received(bytes),
    send: (channel, bytes) => streamOf(channel)?.write(bytes),
    endOf: (channel) => {
      const pair = byId.get(channel >> 1);
      streamOf(channel)?.end();
      if (pair === undefined || channel % 2 === 1) return;
      byId.delete(pair.id);
      for (const [name, other] of byRequest) if (other === pair) byRequest.delete(name);
    },
    close: () => connection.close(),
  };
}

const ignored: StreamHandler = {
  data: () => undefined,
  ended: () => undefined,
  wasReset: () => undefined,
};

/** Clients before Kubernetes 1.2 send no request id: the data stream follows its error stream. */
const legacyRequestId = ({ id, headers }: SpdyStream): string =>
  String(headers['streamtype'] === 'data' ? id - 2 : id);

const isPort = (text: string): boolean =>
  /^\d{1,5}$/.test(text) && Number(text) > 0 && Number(text) < 65_536;
