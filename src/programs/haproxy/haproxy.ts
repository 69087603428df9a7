/**
 * HAProxy, the single address of a cluster with several control planes. It forwards each connection
 * to a healthy server.
 *
 * Simplified (HAProxy; note noEffect): The load balancer always uses `mode tcp`, `balance roundrobin` and `option
 * redispatch`. It never closes idle connections, and has no statistics.
 */
import {
  type Connection,
  type ConnectionHandler,
  type Daemon,
  type Listener,
  type Process,
  type Program,
  type Signal,
  endOnSignal,
  normalizePath,
} from '../../host/index.ts';
import { bindTcp } from '../../host/net/bind.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { isIp } from '../../host/net/address.ts';
import { addressInHosts } from '../../host/net/resolver.ts';
import { exitingDaemon } from '../../k8s/client/start-up.ts';
import {
  type ClientMessage,
  type ServerMessage,
  describeApiMessage,
} from '../../k8s/client/wire.ts';
import { Backend, type CheckEvent, type Server, logLine } from './backend.ts';
import { type Proxy, backendOf, readConfiguration } from './configuration.ts';
import { haproxyDirectives } from './settings.ts';

export const haproxy: Program = {
  name: 'haproxy',
  start(process) {
    const proxies = configurationOf(process);
    if (proxies === undefined) return exitingDaemon(process, 1);
    if (process.args.includes('-c')) {
      process.print('Configuration file is valid\n');
      return exitingDaemon(process, 0);
    }
    const server = new Haproxy(process);
    return server.serve(proxies) ? server : exitingDaemon(process, 1);
  },
};

/** Loads the configuration. On an error, it logs that and returns undefined. */
function configurationOf(process: Process): readonly Proxy[] | undefined {
  const { args, files, cwd } = process;
  const path = args.find((_, i) => args[i - 1] === '-f');
  if (path === undefined) {
    process.printError('Usage : haproxy [-f <cfgfile|cfgdir>]* [ -c ]\n');
    return undefined;
  }
  const text = files.read(normalizePath(path, cwd));
  const read =
    text === undefined
      ? `Cannot open configuration file/directory ${path} : No such file or directory`
      : readConfiguration(path, text, (host) =>
          isIp(host) ? host : addressInHosts(process, host),
        );
  if (typeof read !== 'string') {
    reportNotSimulated(process, haproxyDirectives, read.settings);
    return read.proxies;
  }
  logLine(process, 'ALERT', `config : ${read}`);
  if (text !== undefined)
    logLine(process, 'ALERT', 'config : Fatal errors found in configuration.');
  return undefined;
}

class Haproxy implements Daemon {
  private readonly process: Process;
  private readonly listeners: Listener[] = [];
  private backends = new Map<Proxy, Backend>();

  constructor(process: Process) {
    this.process = process;
  }

  /**
   * Applies a configuration to new connections; old ones continue. Returns false if it cannot
   * bind an address.
   */
  serve(proxies: readonly Proxy[]): boolean {
    const { process } = this;
    for (const listener of this.listeners.splice(0)) listener.close();
    this.backends = new Map(proxies.map((proxy) => [proxy, new Backend(process, proxy)]));
    // HAProxy can bind a port twice (SO_REUSEPORT). Here the last section to bind it gets all
    // traffic.
    for (const proxy of proxies.toReversed()) {
      const backend = this.backends.get(backendOf(proxies, proxy) as Proxy) as Backend;
      for (const local of proxy.binds) {
        const listener = bindTcp(process, local, (client) => new Session(backend, client));
        if (listener === 'EADDRINUSE' && this.listeners.some((one) => one.port === local.port))
          continue;
        if (typeof listener === 'string') {
          const problem = `cannot bind socket (${errnoMessage(listener)}) for [${local.ip}:${local.port}]`;
          logLine(process, 'ALERT', `Binding for frontend ${proxy.name}: ${problem}`);
          return false;
        }
        this.listeners.push(listener);
      }
    }
    logLine(process, 'NOTICE', 'Loading success.');
    return true;
  }

  receive({ backend, server }: CheckEvent): void {
    if (this.backends.has(backend.proxy)) backend.onTimer(server);
  }

  signal(signal: Signal): boolean {
    if (signal !== 'SIGHUP') return endOnSignal(this.process)(signal);
    logLine(this.process, 'NOTICE', 'Reloading HAProxy');
    const proxies = configurationOf(this.process);
    if (proxies !== undefined && !this.serve(proxies)) this.process.end(1);
    return true;
  }
}

/** Forwards a payload unchanged. The note only labels the packet in the trace. */
function forward(payload: unknown, to: Connection): void {
  to.send(payload, describeApiMessage(payload as ClientMessage | ServerMessage));
}

/** A client's connection, and the matching connection to a server. */
class Session implements ConnectionHandler {
  private readonly backend: Backend;
  private readonly client: Connection;
  private server: Server | undefined;
  private onward: Connection | undefined;
  /** The client's data that is buffered until a server connects; undefined after that. */
  private early: unknown[] | undefined = [];

  constructor(backend: Backend, client: Connection) {
    this.backend = backend;
    this.client = client;
  }

  received(payload: unknown): void {
    if (this.early === undefined) return forward(payload, this.onward as Connection);
    this.early.push(payload);
    if (this.onward === undefined) this.dial(this.backend.proxy.retries);
  }

  closed(): void {
    this.end();
  }

  end(): void {
    this.server?.sessions.delete(this);
    this.onward?.close();
    this.client.close();
  }

  private dial(retries: number): void {
    const { process, proxy } = this.backend;
    const server = this.backend.next(this.server);
    if (server === undefined) return this.end();
    this.server = server;
    const handler: ConnectionHandler = {
      opened: (onward) => {
        server.sessions.add(this);
        for (const payload of this.early ?? []) forward(payload, onward);
        this.early = undefined;
      },
      received: (payload) => forward(payload, this.client),
      closed: () => (this.early !== undefined && retries > 0 ? this.dial(retries - 1) : this.end()),
    };
    const options = { detail: 'brief', timeoutMs: proxy.connectMs } as const;
    this.onward = process.net.connect(process, server.endpoint, handler, options);
  }
}
