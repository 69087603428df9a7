/** The transport of an upgraded request: byte channels between a client and the world. */
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import type { Carrier } from './spdy.ts';

/** Sends a stream's output to the client. */
export interface Transport {
  send(channel: number, bytes: Uint8Array): void;
  /** Ends one channel. */
  endOf(channel: number): void;
  /** Ends the whole stream. */
  close(): void;
}

/** Passes the client's input to the world. */
export interface WorldSide {
  received(channel: number, bytes: Uint8Array, isEnd?: boolean): void;
  /** Called when the client disconnects. */
  disconnected(): void;
}

/**
 * The buffer limit for one client. It is large because a file from the world arrives in one piece.
 * `SlowClientLimit` limits the total for all clients.
 */
const maxBufferedBytes = 64 * 1024 * 1024;

/** The maximum message size, as with Go's io.Copy. Clients have their own limits. */
export const maxChunkBytes = 32 * 1024;

export const socketCarrier = (socket: Duplex): Carrier => ({
  write: (bytes) => {
    if (!socket.writable) return;
    socket.write(bytes);
    if (socket.writableLength > maxBufferedBytes) socket.destroy();
  },
  end: () => socket.end(),
});

/**
 * Closes the connection right after the last frame, like Go's servers. Otherwise a client that
 * polls its socket would miss frames that TLS has already buffered.
 */
export const webSocketCarrier = (webSocket: WebSocket, socket: Duplex): Carrier => ({
  write: (bytes) => {
    if (webSocket.readyState !== webSocket.OPEN) return;
    webSocket.send(bytes);
    if (webSocket.bufferedAmount > maxBufferedBytes) webSocket.terminate();
  },
  end: () => {
    webSocket.close(1000);
    socket.end();
  },
});

/** Passes a WebSocket's messages to `onMessage`, and calls `onClose` when it closes. */
export function readWebSocket(
  webSocket: WebSocket,
  onMessage: (bytes: Buffer) => void,
  onClose: () => void,
): void {
  webSocket.on('error', () => webSocket.terminate());
  webSocket.on('close', onClose);
  webSocket.on('message', (data) => onMessage(data as Buffer));
}
