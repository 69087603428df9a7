/** The ports of a stand-in. Each TCP port speaks HTTP, HTTPS and gRPC's health check. */
import type { ConnectionHandler, Process } from '../../host/index.ts';
import { answerHealthCheck, grpcPreface } from '../../host/net/grpc.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  responseFor,
} from '../../host/net/http.ts';
import { type StandInRun, summarize } from '../../host/runtime/stand-in/run.ts';
import { standInNamed } from '../../host/runtime/stand-ins.ts';
import { fromTlsRequest, toTlsResponse } from '../../k8s/client/tls-port.ts';
import { isMissingOnPurpose } from '../../lib/missing-on-purpose.ts';
import { httpConnection } from '../http-server.ts';
import { standInPage } from './page.ts';
import { Namespace } from '../../host/net/namespace.ts';

type Log = (text: string) => void;

/** Returns the ports for a container that names none: 80, 8080, and the one in `PORT`. */
function guessPorts({ env }: Process): readonly number[] {
  const port = Number(env['PORT']);
  return [80, 8080, ...(Number.isInteger(port) && port > 0 && port < 65_536 ? [port] : [])];
}

/** Listens on the plan's ports and on those of `--port`. A port that is in use is left to its owner. */
export function listenOnPorts(process: Process, run: StandInRun, log: Log): void {
  const { tcpPorts, udpPorts, mayGuessPorts } = run.plan;
  const named = [...tcpPorts, ...(run.options.ports ?? [])];
  const isGuessing = mayGuessPorts && named.length + udpPorts.length === 0;
  const report = (isOpen: boolean, port: string) =>
    log(isOpen ? `Listening on port ${port}` : `Port ${port} is in use by another process`);
  for (const port of new Set(isGuessing ? guessPorts(process) : named)) {
    const listener = process.net.listen(process, port, () => connection(process, run, log, port));
    report(listener !== undefined, String(port));
  }
  for (const port of new Set(udpPorts)) {
    const socket = process.net.openUdp(process, port, ({ from, payload }) => {
      if (typeof payload === 'string') socket?.send(from, `Stand-in for ${run.image}\n`);
    });
    report(socket !== undefined, `${port}/UDP`);
  }
  listenOnOtherPorts(process, run, log);
}

/** Answers on every free TCP port, with a warning if the container names other ports. */
export function listenOnOtherPorts(process: Process, run: StandInRun, log: Log): void {
  const { runsCommands, foreignPorts, tcpPorts } = run.plan;
  if (!runsCommands || foreignPorts === 'all' || !(process.net instanceof Namespace)) return;
  const named = [...new Set([...tcpPorts, ...(run.options.ports ?? [])])];
  process.net.listenAsFallback(process, foreignPorts, ({ local: { port } }) => {
    if (named.length > 0 && !named.includes(port))
      run.report(`Answering on port ${port}, which the container does not declare`, 'standInPort', {
        image: run.shortName,
        port: String(port),
        declared: named.join(', '),
      });
    return connection(process, run, log, port);
  });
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

/** Passes an HTTP probe, unless its path says that it does not exist. */
function answerProbe(run: StandInRun, { path }: HttpRequest): HttpResponse {
  const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
  const image = run.shortName;
  if (run.plan.runsCommands && isMissingOnPurpose(path)) {
    run.warn('standInProbeFails', { image, path: summarize([path]) });
    return httpResponse(404, 'not found\n', headers);
  }
  // A lesson names its stand-in exactly, and lets the learner predict this result.
  if (path !== '/' && standInNamed(run.machine, run.image) === undefined)
    run.warn('standInProbePasses', { image });
  return httpResponse(200, 'ok\n', headers);
}

function connection(process: Process, run: StandInRun, log: Log, port: number): ConnectionHandler {
  warnOfSecondPort(run, port);
  const answer = (request: HttpRequest, from: string) => {
    if (request.headers['user-agent']?.startsWith('kube-probe/') === true)
      return answerProbe(run, request);
    log(`${request.method} ${request.path} from ${from}`);
    return standInPage(process, run, request);
  };
  const http = httpConnection((request, { remote }) => answer(request, remote.ip));
  return {
    received(payload, open) {
      if (payload === grpcPreface) return answerHealthCheck(payload, open);
      const tls = fromTlsRequest(payload);
      if (tls === undefined) return http.received(payload, open);
      const response =
        tls.trust === undefined
          ? responseFor(tls.request, answer(tls.request, open.remote.ip))
          : httpResponse(0, 'tls: failed to verify certificate: a stand-in has no certificate');
      open.send(toTlsResponse(tls.id, response), `${response.status} ${response.reason}`);
    },
  };
}
