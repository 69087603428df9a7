/** A running Envoy: its admin port and its listeners. */
import type { Connection, Daemon, Process, Signal } from '../../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';
import { TaskGroup } from '../../host/processes/task-group.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { sendTo } from '../described/calls.ts';
import { type RequestHandler, requestConnection } from '../described/connection.ts';
import { listenOrExit, pathOf } from '../http-server.ts';
import type { EnvoyConfig, Listener, Port } from './configuration.ts';

const timeOf = ({ site }: Process): string => formatMicroTime(site.clock).slice(0, 23);

export const logLine = (process: Process, level: string, text: string): string =>
  `[${timeOf(process).replace('T', ' ')}][${process.visiblePid}][${level}][main] ${text}`;

/** Appends to an access log. Returns the error, if there is one. */
export function appendLog(process: Process, path: string, text: string): string | undefined {
  if (path === '/dev/stdout') process.print(text);
  else if (path === '/dev/stderr') process.printError(text);
  else if (path !== '/dev/null') return process.files.append(path, text);
  return undefined;
}

const respond = (status: number, body: string, type = 'text/plain'): HttpResponse =>
  httpResponse(status, body, { 'Content-Type': type, Server: 'envoy' });

const adminActions = ['/healthcheck/fail', '/healthcheck/ok', '/quitquitquit'];

const adminPage = (status: number): string => `<title>Envoy Admin</title>
<h1>Envoy Admin</h1>
<p><a href="/ready">/ready</a> has status ${status}.</p>
${adminActions.map((path) => `<form method="post" action="${path}"><p><button>${path.slice(1)}</button></p></form>\n`).join('')}`;

export class EnvoyServer implements Daemon {
  private readonly process: Process;
  private readonly clusters: EnvoyConfig['clusters'];
  /** The number of requests that each cluster has had, for round robin. */
  private readonly turns = new Map<string, number>();
  private isDraining = false;

  constructor(process: Process, { admin, listeners, clusters }: EnvoyConfig) {
    this.process = process;
    this.clusters = clusters;
    const tasks = new TaskGroup(process);
    if (admin !== undefined) {
      this.log('info', `admin address: ${admin.address}`);
      this.listen(admin, false, (request, _connection, send) => {
        send(this.administer(request));
        if (request.method === 'POST' && pathOf(request) === '/quitquitquit') process.end(0);
      });
    }
    for (const listener of listeners)
      this.listen(listener, listener.keyPairs.length > 0, (request, _connection, send) =>
        tasks.start(this.proxy(listener, request, send)),
      );
    if (process.isRunning) this.log('info', 'starting main dispatch loop');
  }

  signal(signal: Signal): boolean {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
    this.log('warning', `caught ${signal === 'SIGTERM' ? 'ENVOY_SIGTERM' : signal}`);
    this.process.end(0);
    return true;
  }

  private log(level: string, text: string): void {
    this.process.printError(`${logLine(this.process, level, text)}\n`);
  }

  private listen({ address, logs }: Port, isTls: boolean, serve: RequestHandler): void {
    const { process } = this;
    const handler = requestConnection(isTls, (request, connection, send) =>
      serve(request, connection, (response) => {
        for (const path of logs)
          appendLog(process, path, this.accessLine(request, response, connection));
        send(response);
      }),
    );
    if (process.isRunning) listenOrExit(process, address, () => handler);
  }

  private accessLine(
    request: HttpRequest,
    { status }: HttpResponse,
    { remote }: Connection,
  ): string {
    const { method, path, headers } = request;
    return `[${timeOf(this.process)}Z] "${method} ${path} HTTP/1.1" ${status} "${remote.ip}" "${headers['user-agent'] ?? '-'}"\n`;
  }

  private administer(request: HttpRequest): HttpResponse {
    const path = pathOf(request);
    const ready = this.isDraining ? respond(503, 'DRAINING\n') : respond(200, 'LIVE\n');
    if (path === '/ready') return ready;
    if (path === '/') return respond(200, adminPage(ready.status), 'text/html');
    if (!adminActions.includes(path))
      return respond(404, `404: ${formatNote('notSimulated', { what: path.slice(0, 100) })}\n`);
    if (request.method !== 'POST')
      return respond(405, `Method ${request.method} not allowed, POST required.\n`);
    this.isDraining = path !== '/healthcheck/ok';
    return respond(200, 'OK\n');
  }

  private *proxy(
    { routes }: Listener,
    request: HttpRequest,
    send: (response: HttpResponse) => void,
  ): Coroutine {
    const cluster = routes.find(({ path, isPrefix }) =>
      isPrefix ? request.path.startsWith(path) : pathOf(request) === path,
    )?.cluster;
    if (cluster === undefined) return send(respond(404, ''));
    const endpoints = this.clusters.get(cluster) ?? [];
    if (endpoints.length === 0) return send(respond(503, 'no healthy upstream'));
    const turn = this.turns.get(cluster) ?? 0;
    this.turns.set(cluster, turn + 1);
    const url = `http://${endpoints[turn % endpoints.length]}${request.path}`;
    const result = yield* sendTo(this.process, url, request);
    const failure = 'upstream connect error or disconnect/reset before headers. reset reason:';
    send(typeof result === 'string' ? respond(503, `${failure} ${result}\n`) : result);
  }
}
