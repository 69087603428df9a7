/** The calls for a program's HTTP servers. */
import { bindTcp, listenAddress } from '../../../../host/net/bind.ts';
import type { Connection, ConnectionHandler, Endpoint, Listener } from '../../../../host/index.ts';
import { HostCallError, type HostCalls, type NodeHost, stringArgument } from '../host.ts';
import { headArgument, hostArgument, pemArgument, portArgument } from './arguments.ts';
import { BodyBudget, maxSockets, stepsPerConnection, stepsPerMessage } from './limits.ts';
import { ServerConnection, type ServerContext } from './server-connection.ts';
import { loadKeyPair } from './tls.ts';

interface OpenServer extends ServerContext {
  /** Undefined while the server waits for its last connections. */
  listener: Listener | undefined;
  connectionCount: number;
}

const maxServers = 64;

class HttpServers {
  readonly servers = new Map<unknown, OpenServer>();
  readonly connections = new Map<unknown, ServerConnection>();
  private readonly host: NodeHost;
  private readonly budget: BodyBudget;
  private lastId = 0;

  constructor(host: NodeHost) {
    this.host = host;
    this.budget = new BodyBudget(host.process);
  }

  listen(name: string, port: number): Endpoint & { readonly id: number } {
    const { host, budget } = this;
    host.spend(stepsPerConnection);
    const ip = listenAddress(host.process, name);
    if (ip === undefined) throw new HostCallError('ENOTFOUND', `getaddrinfo ENOTFOUND ${name}`);
    if (this.servers.size >= maxServers) throw new HostCallError('EMFILE');
    const server: OpenServer = {
      id: (this.lastId += 1),
      host,
      budget,
      tls: undefined,
      listener: undefined,
      connectionCount: 0,
      forget: (id) => {
        if (this.connections.delete(id)) server.connectionCount -= 1;
        this.finishClosing(server);
      },
    };
    server.listener = this.bind(server, { ip, port });
    this.servers.set(server.id, server);
    return { id: server.id, ip, port: server.listener.port };
  }

  close(id: unknown): void {
    const server = this.servers.get(id);
    if (server?.listener === undefined) return;
    server.listener.close();
    server.listener = undefined;
    this.finishClosing(server);
  }

  /** Closes the connections that have sent no request, which the program does not know. */
  closeSilent(id: unknown): void {
    for (const connection of this.connections.values())
      if (connection.server.id === id && !connection.isAnnounced) connection.close();
  }

  private bind(server: OpenServer, { ip, port }: Endpoint): Listener {
    const { process } = this.host;
    for (let tries = 1; ; tries += 1) {
      const local = { ip, port: port || 32_768 + process.random.below(28_232) };
      const result = bindTcp(process, local, (connection) => this.accept(server, connection));
      if (typeof result !== 'string') return result;
      if (port !== 0 || tries === 10) throw new HostCallError(result);
    }
  }

  private accept(server: OpenServer, connection: Connection): ConnectionHandler {
    // As with a full backlog, the client waits until it gives up.
    if (this.connections.size >= maxSockets) return { received: () => undefined };
    const accepted = new ServerConnection(server, (this.lastId += 1), connection);
    this.connections.set(this.lastId, accepted);
    server.connectionCount += 1;
    return accepted;
  }

  private finishClosing({ id, listener, connectionCount }: OpenServer): void {
    if (listener === undefined && connectionCount === 0 && this.servers.delete(id))
      this.host.emit('serverClosed', id);
  }
}

export function serverCalls(host: NodeHost): HostCalls {
  const all = new HttpServers(host);
  return {
    listen: (name, port) => all.listen(hostArgument(name), portArgument(port)),
    /** Checks a key pair. A server that listens uses it from now on. */
    setKeyPair(id, cert, key) {
      host.spend(stepsPerConnection);
      const certificate = loadKeyPair(pemArgument(cert), pemArgument(key));
      const server = all.servers.get(id);
      if (server) server.tls = { certificate };
    },
    closeServer: (id) => all.close(id),
    closeSilentConnections(id) {
      host.spend(stepsPerMessage);
      all.closeSilent(id);
    },
    closeConnection(id) {
      const connection = all.connections.get(id);
      if (connection) host.defer(() => connection.close());
    },
    respond(...[id, givenHead, body, isEnd]) {
      const connection = all.connections.get(id);
      const head = givenHead === null ? undefined : headArgument(givenHead);
      const text = stringArgument(body);
      host.spend(stepsPerMessage);
      if (connection) host.defer(() => connection.respond(head, text, isEnd === true));
    },
  };
}
