/**
 * The kubelet's own server on port 10250: logs, exec, attach, port-forward, health. It speaks the
 * messages of client/wire.ts. Upstream: pkg/kubelet/server/server.go; the streams (streaming/) are
 * containerd's there. Simplified: whoever shows any certificate or token may do everything.
 */
import { badRequest, notFound } from '../../api/status.ts';
import type { Connection } from '../../host/index.ts';
import { healthResponse } from '../client/component.ts';
import { type ApiRequest, channels, type ClientMessage } from '../client/wire.ts';
import type { NodeContext } from './context.ts';
import { loggedContainer, logOptions, LogReader } from './log-reader.ts';
import { nodePage, type PagesContext } from './node-pages.ts';
import type { PodWorker } from './pod-worker.ts';
import { ResourceMetrics } from './resource-metrics.ts';
import { attach, exec } from './streaming/commands.ts';
import { portForward } from './streaming/port-forward.ts';
import { Reply, type Session } from './streaming/reply.ts';
import { refusePlain } from '../client/tls-port.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';

/** What goes on with a namespace and a Pod's name. */
const onPods = new Set(['containerLogs', 'exec', 'attach', 'portForward']);

interface ServerContext extends NodeContext, PagesContext {
  readonly workers: ReadonlyMap<string, PodWorker>;
  /** The Pod of that name, as its source has it. */
  findPod(namespace: string, name: string): PodWorker | undefined;
}

export class KubeletServer {
  private readonly kubelet: ServerContext;
  private metrics: ResourceMetrics | undefined;

  constructor(kubelet: ServerContext) {
    this.kubelet = kubelet;
  }

  start(): void {
    const { process, config } = this.kubelet;
    // Plain HTTP, for who is on the machine: `curl -sSL http://localhost:10248/healthz`.
    const answer = ({ path }: HttpRequest) => {
      const { status, body } = healthResponse(path);
      return httpResponse(status, body, { 'Content-Type': 'text/plain; charset=utf-8' });
    };
    serveHttp(process, config.healthzPort, answer, '127.0.0.1');
    if (config.readOnlyPort !== undefined)
      serveHttp(process, config.readOnlyPort, (request) => this.readOnly(request));
    process.net.listen(process, config.port, (connection) => {
      const sessions = new Map<number, Session>();
      return {
        received: (payload) => {
          if (!refusePlain(payload, connection))
            this.take(payload as ClientMessage, connection, sessions);
        },
        closed: () => {
          for (const session of sessions.values()) session.ended?.();
        },
      };
    });
  }

  private readOnly({ path }: HttpRequest): HttpResponse {
    const page = path === '/configz' ? undefined : nodePage(this.kubelet, path);
    const { status, body } =
      page === undefined
        ? healthResponse(path)
        : { status: 200, body: `${JSON.stringify(page)}\n` };
    return httpResponse(status, body);
  }

  /** What is said to who shows nothing, unless anybody may do anything. */
  private refusalOf({ credential, path }: ApiRequest): readonly [number, string] | undefined {
    const { isAnonymousAllowed, authorizationMode } = this.kubelet.config;
    if (credential !== undefined) return undefined;
    if (!isAnonymousAllowed) return [401, 'Unauthorized'];
    if (authorizationMode === 'AlwaysAllow') return undefined;
    const [own] = /^(pods|healthz|configz)\b/.exec(path.slice(1)) ?? [];
    const parts = path.startsWith('/metrics') ? 'metrics' : `${own ?? ''} proxy`.trim();
    return [
      403,
      `Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[${parts}])\n`,
    ];
  }

  private take(
    message: ClientMessage,
    connection: Connection,
    sessions: Map<number, Session>,
  ): void {
    const { id } = message;
    if (message.type === 'request') {
      const session = this.serve(message.request, new Reply(connection, id));
      if (session !== undefined) sessions.set(id, session);
    } else if (message.type === 'cancel') {
      sessions.get(id)?.ended?.();
      sessions.delete(id);
    } else {
      sessions.get(id)?.data?.(message.channel, message.text, message.isEnd ?? false);
    }
  }

  private serve(request: ApiRequest, reply: Reply): Session | undefined {
    const [, what = '', namespace = '', name = '', container = ''] = request.path.split('/');
    const refusal = this.refusalOf(request);
    if (refusal !== undefined) return void reply.whole(...refusal);
    if (request.path === '/metrics/resource') {
      this.metrics ??= new ResourceMetrics(this.kubelet);
      reply.whole(200, this.metrics.page());
      return undefined;
    }
    if (what === 'healthz') {
      reply.whole(200, 'ok');
      return undefined;
    }
    const page = nodePage(this.kubelet, request.path);
    if (page !== undefined || !onPods.has(what)) {
      reply.whole(page === undefined ? 404 : 200, page ?? '404 page not found\n');
      return undefined;
    }
    const worker = this.kubelet.findPod(namespace, name);
    if (worker === undefined) {
      if (what === 'containerLogs') reply.status(notFound({ group: '', plural: 'pods' }, name));
      else reply.whole(404, 'pod does not exist');
      return undefined;
    }
    switch (what) {
      case 'containerLogs':
        return this.logs(worker, container, request, reply);
      case 'exec':
        return exec(this.kubelet, { worker, name: container, request }, reply);
      case 'attach':
        return attach(this.kubelet, { worker, name: container, request }, reply);
      default:
        return portForward(this.kubelet, { worker, name: container, request }, reply);
    }
  }

  private logs(
    worker: PodWorker,
    name: string,
    { query }: ApiRequest,
    reply: Reply,
  ): Session | undefined {
    const options = logOptions(query, this.kubelet.machine.site.clock);
    const status = this.kubelet.statuses.get(worker.uid) ?? worker.pod.status;
    const chosen = loggedContainer(worker.pod.metadata.name, name, status, options.isPrevious);
    const { runtime } = this.kubelet;
    const container =
      'id' in chosen && runtime.isUp ? runtime.containers.get(chosen.id) : undefined;
    if (container === undefined) {
      const problem =
        'problem' in chosen
          ? chosen.problem
          : `unable to retrieve container logs for containerd://${chosen.id}`;
      reply.status(badRequest(problem));
      return undefined;
    }
    const reader = new LogReader(container.log, options);
    if (!options.follows) {
      reply.whole(200, reader.read());
      return undefined;
    }
    reply.begin(200);
    const pump = () => {
      const text = reader.read();
      if (text !== '') reply.data(channels.stdout, text);
      if (!reader.isOver) return;
      stop();
      reply.end();
    };
    const stop = container.log.follow(pump);
    pump();
    return { ended: stop };
  }
}
