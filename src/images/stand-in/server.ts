/** The ports of a stand-in. Each TCP port speaks HTTP, HTTPS and gRPC's health check. */
import type { Connection, ConnectionHandler, Process } from '../../host/index.ts';
import { type AssumedRequest, isAssumedRequest } from '../../host/net/assumed-call.ts';
import { answerHealthCheck, grpcPreface } from '../../host/net/grpc.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
} from '../../host/net/http.ts';
import { type CallFailure, describeFailure } from '../../host/runtime/stand-in/caller.ts';
import type { Listener } from '../../host/net/socket.ts';
import type { StandInRun } from '../../host/runtime/stand-in/run.ts';
import { standInNamed } from '../../host/runtime/stand-ins.ts';
import { fromTlsRequest } from '../../k8s/client/tls-port.ts';
import { requestConnection, type RequestHandler } from '../described/connection.ts';
import { standInPage } from './page.ts';
import { Namespace } from '../../host/net/namespace.ts';

type Log = (text: string) => void;

const plainText = { 'Content-Type': 'text/plain; charset=utf-8' };

/** Returns the ports for a container that names none: 80, 8080, and the one in `PORT`. */
function guessPorts({ env }: Process): readonly number[] {
  const port = Number(env['PORT']);
  return [80, 8080, ...(Number.isInteger(port) && port > 0 && port < 65_536 ? [port] : [])];
}

/** Warns if a container that names no port is reached on two, since one of them is probably wrong. */
function warnOfSecondPort(run: StandInRun, port: number): void {
  if (run.plan.tcpPorts.length > 0 || run.options.ports?.length) return;
  const first = (run.firstPort ??= port);
  if (port !== first)
    run.warn('standInSecondPort', {
      image: run.shortName,
      first: String(first),
      port: String(port),
    });
}

const isMissing = ({ options }: StandInRun, { path }: HttpRequest): boolean =>
  options.missingPaths?.includes(path.replace(/\?.*/s, '')) === true;

function answerProbe(run: StandInRun, { path }: HttpRequest): HttpResponse {
  const image = run.shortName;
  // A lesson names its stand-in exactly, and lets the learner predict this result.
  if (path !== '/' && standInNamed(run.machine, run.image) === undefined)
    run.warn('standInProbePasses', { image });
  return httpResponse(200, 'ok\n', plainText);
}

const isProbe = ({ headers }: HttpRequest): boolean =>
  headers['user-agent']?.startsWith('kube-probe/') === true;

const callSucceeded = httpResponse(200, '');

export class StandInServer {
  private readonly process: Process;
  private readonly run: StandInRun;
  private readonly log: Log;
  private readonly listeners: Listener[] = [];
  /** The connections that wait for an answer, or have not sent their first request yet. */
  private readonly busy = new Set<Connection>();
  /** Visitors read only the status, so they all get the same page. */
  private visitorPage: HttpResponse | undefined;
  private onIdle: (() => void) | undefined;

  constructor(process: Process, run: StandInRun, log: Log) {
    this.process = process;
    this.run = run;
    this.log = log;
  }

  /** Listens on the plan's ports and on those of `--port`. A port that is in use is left to its owner. */
  listen(): void {
    const { process, run, log } = this;
    const { tcpPorts, udpPorts, mayGuessPorts } = run.plan;
    const named = [...tcpPorts, ...(run.options.ports ?? [])];
    const isGuessing = mayGuessPorts && named.length + udpPorts.length === 0;
    const report = (isOpen: boolean, port: string) =>
      log(isOpen ? `Listening on port ${port}` : `Port ${port} is in use by another process`);
    for (const port of new Set(isGuessing ? guessPorts(process) : named)) {
      const listener = process.net.listen(process, port, (connection) => this.accept(connection));
      if (listener !== undefined) this.listeners.push(listener);
      report(listener !== undefined, String(port));
    }
    for (const port of new Set(udpPorts)) {
      const socket = process.net.openUdp(process, port, ({ from, payload }) => {
        if (typeof payload === 'string') socket?.send(from, `Stand-in for ${run.image}\n`);
      });
      report(socket !== undefined, `${port}/UDP`);
    }
    this.listenOnOtherPorts();
  }

  /** Answers on every free TCP port, with a warning if the container names other ports. */
  listenOnOtherPorts(): void {
    const { process, run } = this;
    const { runsCommands, foreignPorts, tcpPorts } = run.plan;
    if (!runsCommands || foreignPorts === 'all' || !(process.net instanceof Namespace)) return;
    const named = [...new Set([...tcpPorts, ...(run.options.ports ?? [])])];
    const listener = process.net.listenAsFallback(process, foreignPorts, (connection) => {
      const { port } = connection.local;
      if (named.length > 0 && !named.includes(port))
        run.report(
          `Answering on port ${port}, which the container does not declare`,
          'standInPort',
          {
            image: run.shortName,
            port: String(port),
            declared: named.join(', '),
          },
        );
      return this.accept(connection);
    });
    this.listeners.push(listener);
  }

  /** Stops listening, and calls back when the open requests have their answers. */
  shutDown(done: () => void): void {
    for (const listener of this.listeners.splice(0)) listener.close();
    const wait = (): void => {
      this.onIdle = done;
      if (this.busy.size === 0) done();
    };
    if (this.process.cgroup === undefined) wait();
    else this.process.cgroup.requests.afterCurrent(wait);
  }

  private accept(connection: Connection): ConnectionHandler {
    warnOfSecondPort(this.run, connection.local.port);
    this.busy.add(connection);
    return this.handler;
  }

  private release(connection: Connection): void {
    if (this.busy.delete(connection) && this.busy.size === 0) this.onIdle?.();
  }

  private readonly handler: ConnectionHandler = {
    takesAssumedCalls: true,
    workMsFor: (payload) => {
      const { requestCpuMs } = this.run.options;
      if (requestCpuMs === undefined || isAssumedRequest(payload)) return requestCpuMs;
      const request = isHttpRequest(payload) ? payload : fromTlsRequest(payload)?.request;
      return request === undefined || isProbe(request) ? undefined : requestCpuMs;
    },
    received: (payload, connection) => {
      this.busy.add(connection);
      if (isAssumedRequest(payload)) return this.serveCall(payload, connection);
      if (payload === grpcPreface) answerHealthCheck(payload, connection);
      else if (isHttpRequest(payload)) return this.plain.received(payload, connection);
      else if (fromTlsRequest(payload) !== undefined)
        return this.secure.received(payload, connection);
      else this.plain.received(payload, connection);
      this.release(connection);
    },
    closed: (_reason, connection) => this.release(connection),
  };

  private readonly serve: RequestHandler = (request, connection, send) => {
    const { process, run } = this;
    const answer = (response: HttpResponse): void => {
      send(response);
      this.release(connection);
    };
    if (isMissing(run, request))
      return answer(httpResponse(404, 'not found (missingPaths)\n', plainText));
    if (isProbe(request)) return answer(answerProbe(run, request));
    this.log(`${request.method} ${request.path} from ${connection.remote.ip}`);
    const page = process.machine.calls.current
      ? (this.visitorPage ??= standInPage(process, run, request))
      : standInPage(process, run, request);
    const { caller } = run;
    if (caller === undefined) answer(page);
    else caller.callAll((failure) => answer(failure ? this.fail(failure) : page));
  };

  private readonly plain = requestConnection(false, this.serve);
  private readonly secure = requestConnection(true, this.serve, 'a stand-in has no certificate');

  /** Answers another stand-in. */
  private serveCall(request: AssumedRequest, connection: Connection): void {
    const answer = (failure?: CallFailure): void => {
      const response = failure ? this.fail(failure) : callSucceeded;
      connection.send(response, response.reason);
      this.release(connection);
    };
    const { caller } = this.run;
    if (caller === undefined) answer();
    else caller.passOn(request, answer);
  }

  /** Reports a failed required call, and returns the response for it. */
  private fail(failure: CallFailure): HttpResponse {
    const { run } = this;
    const { service, source } = failure.call;
    const line = describeFailure(failure);
    const origin = source.in === 'description' ? 'standin -f' : source.name;
    this.log(`Answering 503: ${line}`);
    run.warn('standInCallFailed', { image: run.shortName, service, source: origin });
    const reason =
      source.in === 'description'
        ? 'its description says so'
        : `its container names the Service in ${source.name}`;
    const body = `${line}\n\nThis is a stand-in for ${run.shortName}. It makes this call because ${reason}.\n`;
    return httpResponse(503, body, { ...plainText, Server: 'stand-in' });
  }
}
