/** The listening sockets of a running nginx, and the handling of incoming requests. */
import type { Connection, Listener, Process } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  isHttpRequest,
} from '../../host/net/http.ts';
import type { ApiRequest, ClientMessage } from '../../k8s/client/wire.ts';
import type { NginxConfig, ListenPort } from './configuration.ts';
import { serverFor } from './locate.ts';
import { logAccess } from './logging.ts';
import { httpToHttpsError, defaultStatusPage } from './pages.ts';
import { proxyPass, type ProxyRuntime } from './proxy.ts';
import { errorPage, processRequest } from './request-phases.ts';
import type { NginxRequest } from './request.ts';

export class NginxListener {
  hasWorkers = true;
  private configuration: NginxConfig;
  private readonly process: Process;
  private readonly version: string;
  private readonly peers: ProxyRuntime;
  private readonly listeners = new Map<number, Listener>();
  private connections = 0;

  constructor(process: Process, version: string, configuration: NginxConfig, peers: ProxyRuntime) {
    this.process = process;
    this.version = version;
    this.configuration = configuration;
    this.peers = peers;
  }

  /**
   * Applies a configuration: opens new ports and closes unused ones. Returns a port that is in use,
   * if any.
   */
  applyConfiguration(configuration: NginxConfig): number | undefined {
    this.configuration = configuration;
    const wanted = new Set(configuration.ports.map(({ number }) => number));
    for (const [port, listener] of this.listeners) {
      if (wanted.has(port)) continue;
      listener.close();
      this.listeners.delete(port);
    }
    for (const port of wanted) {
      if (this.listeners.has(port)) continue;
      const listener = this.listen(port);
      if (listener === undefined) return port;
      this.listeners.set(port, listener);
    }
    return undefined;
  }

  private listen(number: number): Listener | undefined {
    return this.process.net.listen(this.process, number, () => {
      const connection = (this.connections += 1);
      return { received: (payload, from) => this.received(payload, from, number, connection) };
    });
  }

  private received(payload: unknown, connection: Connection, at: number, number: number): void {
    const port = this.configuration.ports.find((one) => one.number === at);
    if (port === undefined || !this.hasWorkers) return;
    const tls = fromTlsRequest(payload);
    const request = tls?.request ?? (isHttpRequest(payload) ? payload : undefined);
    if (request === undefined) return;
    const context = this.createRequest(request, connection, port, number);
    const send = (response: HttpResponse) => {
      logAccess(context, response);
      connection.send(
        tls === undefined || !port.isTls ? response : toTlsResponse(tls.id, response),
        `${response.status} ${response.reason}`,
      );
    };
    // Reject plain HTTP on a TLS port, and TLS on a plain port.
    if (port.isTls && tls === undefined)
      return send(defaultStatusPage(context, 400, {}, httpToHttpsError));
    if (!port.isTls && tls !== undefined) return send(defaultStatusPage(context, 400));
    this.handleRequest(context, send);
  }

  private handleRequest(context: NginxRequest, send: (response: HttpResponse) => void): void {
    const reply = processRequest(context);
    if (reply === undefined) return context.connection.close();
    if (reply.type === 'http-response') return send(reply);
    proxyPass(context, reply.to, this.configuration, this.peers, (response) => {
      const page =
        response.headers['Server'] === undefined || response.status < 500
          ? response
          : errorPage(context, response);
      if (page?.type === 'http-response') send(page);
    });
  }

  private createRequest(
    request: HttpRequest,
    connection: Connection,
    port: ListenPort,
    number: number,
  ): NginxRequest {
    const { process, version } = this;
    const server = serverFor(port, request.headers['host'] ?? '');
    const [path = '/', args = ''] = request.path.split(/\?(.*)/s);
    return {
      process,
      main: this.configuration.main,
      request,
      connection,
      port,
      server,
      version,
      number,
      startedAt: process.site.now,
      uri: unescaped(path),
      args,
      scope: server.scope,
      prefix: '',
      file: '',
      upstream: '',
      redirects: 0,
      variables: new Map(),
    };
  }
}

function unescaped(path: string): string {
  try {
    return decodeURIComponent(path).replaceAll(/\/{2,}/g, '/');
  } catch {
    return path;
  }
}

/** Converts an HTTPS request, which is simulated with the API client's messages. */
function fromTlsRequest(payload: unknown): { id: number; request: HttpRequest } | undefined {
  const message = payload as ClientMessage;
  if (message.type !== 'request') return undefined;
  const { method, path, query = {}, headers = {}, body } = message.request;
  const search = queryText(query);
  const text = typeof body === 'string' ? body : body === undefined ? '' : JSON.stringify(body);
  return { id: message.id, request: httpRequest(method, path + search, headers, text) };
}

function queryText(query: NonNullable<ApiRequest['query']>): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    [value].flat().map((one) => `${encodeURIComponent(name)}=${encodeURIComponent(one)}`),
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

const toTlsResponse = (id: number, { status, headers, body }: HttpResponse) => ({
  type: 'response',
  id,
  response: { status, headers, body },
});
