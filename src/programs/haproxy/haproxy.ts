/**
 * HAProxy: the one address of a cluster that has several control planes. It hands each connection
 * to a server that is well. Simplified: always `mode tcp`, `balance roundrobin` and `option
 * redispatch`; idle connections stay; no statistics.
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
import { isIp } from '../../host/net/address.ts';
import { addressInHosts } from '../../host/net/resolver.ts';
import { exitingDaemon } from '../../k8s/client/start-up.ts';
import {
  type ClientMessage,
  type ServerMessage,
  describeApiMessage,
} from '../../k8s/client/wire.ts';
import { Backend, type CheckEvent, type Server, tell } from './backend.ts';
import { type Proxy, backendOf, readConfiguration } from './configuration.ts';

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

/** Undefined when there is none to run with, which has then been said. */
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
  if (typeof read !== 'string') return read;
  tell(process, 'ALERT', `config : ${read}`);
  if (text !== undefined) tell(process, 'ALERT', 'config : Fatal errors found in configuration.');
  return undefined;
}

class Haproxy implements Daemon {
  private readonly process: Process;
  private readonly listeners: Listener[] = [];
  private backends = new Map<Proxy, Backend>();

  constructor(process: Process) {
    this.process = process;
  }

  /** New connections go by this configuration; the old ones go on. False when a port is taken. */
  serve(proxies: readonly Proxy[]): boolean {
    const { process } = this;
    for (const listener of this.listeners.splice(0)) listener.close();
    this.backends = new Map(proxies.map((proxy) => [proxy, new Backend(process, proxy)]));
    // It shares its ports with itself (SO_REUSEPORT); here the last who binds one gets all.
    for (const proxy of proxies.toReversed()) {
      const backend = this.backends.get(backendOf(proxies, proxy) as Proxy) as Backend;
      for (const port of proxy.ports) {
        if (this.listeners.some((one) => one.port === port)) continue;
        const listener = process.net.listen(
          process,
          port,
          (client) => new Session(backend, client),
        );
        if (listener === undefined) {
          const problem = `cannot bind socket (Address already in use) for [0.0.0.0:${port}]`;
          tell(process, 'ALERT', `Binding for frontend ${proxy.name}: ${problem}`);
          return false;
        }
        this.listeners.push(listener);
      }
    }
    tell(process, 'NOTICE', 'Loading success.');
    return true;
  }

  receive({ backend, server }: CheckEvent): void {
    if (this.backends.has(backend.proxy)) backend.due(server);
  }

  signal(signal: Signal): boolean {
    if (signal !== 'SIGHUP') return endOnSignal(this.process)(signal);
    tell(this.process, 'NOTICE', 'Reloading HAProxy');
    const proxies = configurationOf(this.process);
    if (proxies !== undefined && !this.serve(proxies)) this.process.end(1);
    return true;
  }
}

/** HAProxy does not look into what it passes on; the note is for whoever watches the wire. */
function pass(payload: unknown, to: Connection): void {
  to.send(payload, describeApiMessage(payload as ClientMessage | ServerMessage));
}

/** A client's connection, and the one to a server that goes with it. */
class Session implements ConnectionHandler {
  private readonly backend: Backend;
  private readonly client: Connection;
  private server: Server | undefined;
  private onward: Connection | undefined;
  /** What the client has said while no server had answered; undefined once one has. */
  private early: unknown[] | undefined = [];

  constructor(backend: Backend, client: Connection) {
    this.backend = backend;
    this.client = client;
  }

  received(payload: unknown): void {
    if (this.early === undefined) return pass(payload, this.onward as Connection);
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
        for (const payload of this.early ?? []) pass(payload, onward);
        this.early = undefined;
      },
      received: (payload) => pass(payload, this.client),
      closed: () => (this.early !== undefined && retries > 0 ? this.dial(retries - 1) : this.end()),
    };
    const options = { detail: 'brief', timeoutMs: proxy.connectMs } as const;
    this.onward = process.net.connect(process, server.endpoint, handler, options);
  }
}
