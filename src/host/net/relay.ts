/** Passes the messages of an accepted connection on to a server, and its answers back. */
import type { Process } from '../processes/process.ts';
import type { Connection, ConnectionHandler, Endpoint } from './socket.ts';

/**
 * Relays a connection to the first of the servers that accepts it. If none does, the client's is closed.
 * @param timeoutMs the time for each handshake.
 */
// oxlint-disable-next-line max-params -- the last one is rare
export function relay(
  proxy: Process,
  client: Connection,
  servers: readonly Endpoint[],
  timeoutMs?: number,
): ConnectionHandler {
  const pending: unknown[] = [];
  let server: Connection | undefined;
  let hasClientLeft = false;
  const connect = ([to, ...others]: readonly Endpoint[]): void => {
    if (to === undefined) return client.close();
    const handler: ConnectionHandler = {
      opened(connection) {
        server = connection;
        for (const payload of pending.splice(0)) connection.send(payload);
        if (hasClientLeft) connection.close();
      },
      received: (payload) => client.send(payload),
      closed: () => connect(server === undefined && !hasClientLeft ? others : []),
    };
    proxy.net.connect(proxy, to, handler, timeoutMs === undefined ? {} : { timeoutMs });
  };
  connect(servers);
  return {
    received: (payload) => (server === undefined ? pending.push(payload) : server.send(payload)),
    closed() {
      hasClientLeft = true;
      server?.close();
    },
  };
}
