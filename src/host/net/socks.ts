/** The client's side of SOCKS5 (RFC 1928): one request and its reply precede a connection's own data. */
import type { ConnectionHandler } from './socket.ts';

export type SocksMessage =
  /** The proxy resolves the host's name. */
  | { readonly type: 'socks-connect'; readonly host: string; readonly port: number }
  | { readonly type: 'socks-granted' };

/** Wraps the handler of a connection to a proxy. It opens once the proxy has reached the target. */
export function throughSocks(
  handler: ConnectionHandler,
  host: string,
  port: number,
): ConnectionHandler {
  let isGranted = false;
  return {
    opened: (connection) =>
      connection.send({ type: 'socks-connect', host, port } satisfies SocksMessage, 'SOCKS5'),
    received(payload, connection) {
      if (isGranted) return handler.received(payload, connection);
      isGranted = (payload as SocksMessage).type === 'socks-granted';
      if (isGranted) return handler.opened?.(connection);
      connection.close();
      handler.closed?.('closed', connection);
    },
    closed: (reason, connection) => handler.closed?.(reason, connection),
  };
}
