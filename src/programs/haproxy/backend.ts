/**
 * A backend's servers: their health checks, and round-robin selection. The log lines imitate those
 * of HAProxy's src/check.c.
 */
import type { CloseReason, Connection, Process } from '../../host/index.ts';
import { httpRequest, type HttpResponse } from '../../host/net/http.ts';
import type { TimerHandle } from '../../kernel/index.ts';
import type { Proxy, ServerConfiguration } from './configuration.ts';
import { fromTls, overTls } from '../../k8s/client/tls-port.ts';

export interface Server extends ServerConfiguration {
  readonly sessions: Set<{ end(): void }>;
  isUp: boolean;
  /** The number of consecutive checks that contradict `isUp`. */
  contraryChecks: number;
  check:
    | { readonly connection: Connection; readonly at: number; readonly limit: TimerHandle }
    | undefined;
}

/** A timer event: a server's next check is due, or its running check has timed out. */
export interface CheckEvent {
  readonly backend: Backend;
  readonly server: Server;
}

/** Writes a line to HAProxy's log. */
export function logLine(
  process: Process,
  level: 'NOTICE' | 'WARNING' | 'ALERT',
  text: string,
): void {
  process.printError(`${`[${level}]`.padEnd(10)} (${process.pid}) : ${text}\n`);
}

export class Backend {
  readonly process: Process;
  readonly proxy: Proxy;
  private readonly servers: readonly Server[];
  private turn = 0;

  constructor(process: Process, proxy: Proxy) {
    this.process = process;
    this.proxy = proxy;
    // A server starts as up, but its first failed check takes it down.
    this.servers = proxy.servers.map((server) => {
      return {
        ...server,
        sessions: new Set(),
        isUp: true,
        contraryChecks: server.fall - 1,
        check: undefined,
      };
    });
    for (const [i, server] of this.servers.entries()) {
      if (server.isChecked)
        this.schedule(server, (i * server.downIntervalMs) / this.servers.length);
    }
  }

  /** Returns the next server in turn, avoiding the one that just failed if possible. */
  next(failed?: Server): Server | undefined {
    const up = this.servers.filter(({ isUp }) => isUp);
    const choice = up.length > 1 ? up.filter((server) => server !== failed) : up;
    this.turn += 1;
    return choice[this.turn % choice.length];
  }

  onTimer(server: Server): void {
    if (server.check === undefined) this.check(server);
    else this.finishCheck(server, false, `Layer${server.check.connection.isOpen ? 7 : 4} timeout`);
  }

  private schedule(server: Server, ms: number): TimerHandle {
    return this.process.after(ms, { backend: this, server } satisfies CheckEvent);
  }

  private check(server: Server): void {
    const { process } = this;
    const { checkPath: path, checkMs = server.intervalMs, connectMs } = this.proxy;
    const isSecure = server.isCheckedOverTls || this.proxy.checksOverTls === true;
    const handler = {
      opened: (opened: Connection) => {
        if (path === undefined) return this.finishCheck(server, true, 'Layer4 check passed');
        const request = httpRequest('GET', path);
        opened.send(isSecure ? overTls(request) : request, `GET ${path}`);
      },
      received: (payload: unknown) => {
        const { status, reason } = fromTls(payload) ?? (payload as HttpResponse);
        if (status < 400) this.finishCheck(server, true, `Layer7 check passed, code: ${status}`);
        else
          this.finishCheck(
            server,
            false,
            `Layer7 wrong status, code: ${status}, info: "${reason}"`,
          );
      },
      closed: (reason: CloseReason) => this.finishCheck(server, false, failureText(reason)),
    };
    const options = { detail: 'brief', timeoutMs: connectMs } as const;
    const connection = process.net.connect(process, server.endpoint, handler, options);
    server.check = { connection, at: process.site.now, limit: this.schedule(server, checkMs) };
  }

  private finishCheck(server: Server, isHealthy: boolean, reason: string): void {
    const { process } = this;
    const { check } = server;
    if (check === undefined) return;
    server.check = undefined;
    check.connection.close();
    process.cancel(check.limit);
    server.contraryChecks = isHealthy === server.isUp ? 0 : server.contraryChecks + 1;
    const isTransitioning =
      server.contraryChecks > 0 && server.contraryChecks < (isHealthy ? server.rise : server.fall);
    const regularMs = isHealthy ? server.intervalMs : server.downIntervalMs;
    this.schedule(server, isTransitioning ? server.fastIntervalMs : regularMs);
    if (isTransitioning || isHealthy === server.isUp) return;
    server.isUp = isHealthy;
    server.contraryChecks = 0;
    this.announce(
      server,
      `${reason}, check duration: ${Math.round(process.site.now - check.at)}ms`,
    );
    if (!isHealthy && server.shutsSessionsDown)
      for (const session of server.sessions) session.end();
  }

  private announce({ name, isUp, sessions }: Server, reason: string): void {
    const { process, proxy } = this;
    const active = this.servers.filter((server) => server.isUp).length;
    const message = `Server ${proxy.name}/${name} is ${isUp ? 'UP' : 'DOWN'}, reason: ${reason}`;
    const rest = isUp
      ? 'online. 0 sessions requeued, 0 total in queue.'
      : `left. ${sessions.size} sessions active, 0 requeued, 0 remaining in queue.`;
    logLine(process, 'WARNING', `${message}. ${active} active and 0 backup servers ${rest}`);
    if (active === 0) logLine(process, 'ALERT', `backend '${proxy.name}' has no server available!`);
  }
}

function failureText(reason: CloseReason): string {
  if (reason === 'timeout') return 'Layer4 timeout';
  if (reason === 'closed' || reason === 'reset') return 'Layer7 invalid response';
  const info = reason === 'refused' ? 'Connection refused' : 'No route to host';
  return `Layer4 connection problem, info: "${info}"`;
}
