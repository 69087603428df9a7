/**
 * Channels as messages: exec and attach from channel.k8s.io to v5.channel.k8s.io, and the older form of
 * port-forward. Follows apimachinery pkg/util/httpstream/wsstream, apiserver
 * pkg/util/proxy/websocket.go and kubelet/cri/streaming/{remotecommand,portforward}/websocket.go.
 */
import type { WebSocket } from 'ws';
import type { Status } from '../../../api/status.ts';
import { isTrue } from '../../../k8s/apiserver/paths.ts';
import { type ApiRequest, channels } from '../../../k8s/client/wire.ts';
import type { Carrier } from './spdy.ts';
import { readWebSocket, maxChunkBytes, type Transport, type WorldSide } from './transport.ts';

/** The channel that signals the end of another channel. Only in version 5. */
const closeChannel = 255;

// oxlint-disable-next-line max-params -- both of the client's directions, the world's, and what was asked
export function commandChannels(
  webSocket: WebSocket,
  carrier: Carrier,
  world: WorldSide,
  query: NonNullable<ApiRequest['query']>,
): Transport {
  const { protocol } = webSocket;
  const hasClosing = protocol.startsWith('v5.');
  const messages = codecFor(protocol);
  const take = (message: Buffer) => {
    const channel = messages.channel(message);
    if (channel === undefined) return;
    if (hasClosing && channel === closeChannel) {
      return world.received(message[1] ?? 0, Buffer.alloc(0), true);
    }
    if (message.length > 1) world.received(channel, messages.content(message));
  };
  readWebSocket(webSocket, take, () => world.disconnected());
  const write = (channel: number, bytes: Uint8Array) =>
    sendChunked(carrier, messages, channel, bytes);
  // The server first sends an empty message on the first channel that it writes to.
  const first = ['stdout', 'stderr'].find((name) => isTrue(query[name])) as 'stdout' | undefined;
  carrier.write(messages.message(channels[first ?? 'error'], Buffer.alloc(0)));
  const hasStatus = /^v\d/.test(protocol);
  return {
    send: (channel, bytes) =>
      write(channel, channel === channels.error && !hasStatus ? legacyErrorText(bytes) : bytes),
    endOf: () => undefined,
    close: () => carrier.end(),
  };
}

/**
 * Converts a Status for protocols before version 4: an error is plain text, and success is empty.
 */
function legacyErrorText(bytes: Uint8Array): Uint8Array {
  const { status, message } = JSON.parse(Buffer.from(bytes).toString()) as Status;
  return Buffer.from(status === 'Success' ? '' : (message ?? ''));
}

/** Each port has a data channel and an error channel. Both start with the port number. */
// oxlint-disable-next-line max-params -- both of the client's directions, the world's, and the ports
export function portChannels(
  webSocket: WebSocket,
  carrier: Carrier,
  world: WorldSide,
  ports: readonly number[],
): Transport {
  const messages = codecFor(webSocket.protocol);
  const open = new Set(ports.map((_, i) => 2 * i));
  readWebSocket(
    webSocket,
    (message) => {
      const channel = messages.channel(message);
      if (channel !== undefined && open.has(channel)) {
        world.received(channel, messages.content(message));
      }
    },
    () => world.disconnected(),
  );
  ports.forEach((port, i) => {
    for (const channel of [2 * i, 2 * i + 1]) {
      carrier.write(messages.message(channel, Buffer.from([port & 0xff, port >> 8])));
    }
  });
  return {
    send: (channel, bytes) => sendChunked(carrier, messages, channel, bytes),
    endOf: (channel) => {
      open.delete(channel);
      if (open.size === 0) carrier.end();
    },
    close: () => carrier.end(),
  };
}

/** Encodes and decodes the channel and content of a message. */
interface MessageCodec {
  message(channel: number, bytes: Uint8Array): Buffer | string;
  channel(message: Buffer): number | undefined;
  content(message: Buffer): Buffer;
}

/** The first byte is the channel. */
const binary: MessageCodec = {
  message: (channel, bytes) => Buffer.concat([Buffer.from([channel]), bytes]),
  channel: (message) => message[0],
  content: (message) => message.subarray(1),
};

/** The first character is the channel's digit and the rest is base64, for text-only clients. */
const base64: MessageCodec = {
  message: (channel, bytes) =>
    String.fromCharCode(zero + channel) + Buffer.from(bytes).toString('base64'),
  channel: (message) => (message[0] === undefined ? undefined : message[0] - zero),
  content: (message) => Buffer.from(message.subarray(1).toString('latin1'), 'base64'),
};

const zero = '0'.charCodeAt(0);

const codecFor = (protocol: string): MessageCodec =>
  protocol.includes('base64.') ? base64 : binary;

// oxlint-disable-next-line max-params -- where to, in which form, and what
function sendChunked(
  carrier: Carrier,
  messages: MessageCodec,
  channel: number,
  bytes: Uint8Array,
): void {
  for (let at = 0; at < bytes.length; at += maxChunkBytes) {
    carrier.write(messages.message(channel, bytes.subarray(at, at + maxChunkBytes)));
  }
}
