/** Responds to malformed HTTP and TLS with the messages of Go's net/http. */
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/** Go sends this as HTTP/1.0, without headers. */
const wantsTls =
  'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n';

/** Makes a server respond to requests that it cannot parse. */
export function answerClientErrors(server: Server): void {
  // Plain HTTP on a TLS port can be answered only on the underlying TCP socket.
  const tcpSockets = new Map<string, Socket>();
  server.on('connection', (socket: Duplex) => {
    const name = nameOf(socket);
    tcpSockets.set(name, socket as Socket);
    socket.once('close', () => tcpSockets.delete(name));
  });
  server.on('clientError', (problem: NodeJS.ErrnoException, socket) => {
    if (problem.code !== 'ERR_SSL_HTTP_REQUEST') return unreadable(problem, socket);
    tcpSockets.get(nameOf(socket))?.end(wantsTls);
  });
}

function nameOf(socket: Duplex): string {
  const { remoteAddress, remotePort } = socket as Socket;
  return `${remoteAddress} ${remotePort}`;
}

function unreadable(problem: NodeJS.ErrnoException, socket: Duplex): void {
  const isTimeout = problem.code === 'ERR_HTTP_REQUEST_TIMEOUT' || problem.code === 'ECONNRESET';
  if (!socket.writable || isTimeout) return void socket.destroy();
  const isLarge = problem.code === 'HPE_HEADER_OVERFLOW';
  const text = isLarge ? '431 Request Header Fields Too Large' : '400 Bad Request';
  socket.end(
    `HTTP/1.1 ${text}\r\ncontent-type: text/plain; charset=utf-8\r\nconnection: close\r\n\r\n${text}`,
  );
}
