/**
 * `agnhost netexec`: the server that network tests use. It reports on itself and its client over
 * HTTP and UDP and, on request, dials other servers, runs commands or exits. Follows
 * test/images/agnhost/netexec.
 *
 * Simplified (Container images): `agnhost netexec` has no file upload and no SCTP.
 */
import { type Connection, type Daemon, type Process, take } from '../../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { goHeadersOf, pathOf, queryOf, sendResponse, serveHttp } from '../http-server.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { missingPage } from '../described/missing-page.ts';
import { parseOptions } from '../options.ts';
import { agnhostFlags } from '../settings.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { goTime } from '../../host/processes/go-time.ts';
import { dialHttp, dialUdp } from './dial.ts';
import { hostname, log, flagValue } from './options.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

interface RequestContext {
  readonly process: Process;
  readonly request: HttpRequest;
  readonly connection: Connection;
  readonly isEnding: boolean;
}

const plain = { 'Content-Type': 'text/plain; charset=utf-8' };
const text = (body: string, status = 200): HttpResponse => httpResponse(status, body, plain);

/** Handles a path. Returns undefined if it sends its response later, or never. */
type Handler = (context: RequestContext) => HttpResponse | undefined;

const queryParameter = ({ request }: RequestContext, name: string): string =>
  queryOf(request, name) ?? '';

const handlers: Readonly<Record<string, Handler>> = {
  '/clientip': ({ connection: { remote } }) => text(`${remote.ip}:${remote.port}`),
  '/header': header,
  '/dial': (context) => respondLater(context, dial(context)),
  '/echo': (context) =>
    text(queryParameter(context, 'msg'), Number(queryParameter(context, 'code') || '200')),
  '/exit': exit,
  '/shutdown': ({ process }) => endSoon(process, 0, 0),
  '/healthz': () => httpResponse(200, ''),
  '/readyz': ({ isEnding: isShuttingDown }) =>
    isShuttingDown ? text('shutting down', 503) : text('ok'),
  '/hostname': ({ process }) => text(hostname(process)),
  '/hostName': ({ process }) => text(hostname(process)),
  '/redirect': (context) => {
    const location = queryParameter(context, 'location');
    const status = Number(queryParameter(context, 'code') || '302');
    return httpResponse(status, '', { Location: location });
  },
  '/shell': (context) => respondLater(context, shell(context)),
};

const missing: Handler = ({ process, request }) => missingPage(process, 'agnhost', pathOf(request));

/** The paths that the root handler answers in histories without the correction `samplePages`. */
const laterHandlers: Readonly<Record<string, Handler>> = {
  '/serverport': ({ connection }) => text(String(connection.local.port)),
  '/envvar': missing,
  '/upload': missing,
};

/** Go's server routes every unknown path to the root handler. */
const root: Handler = ({ process }) => text(`NOW: ${goTime(process)}`);

export function netexec(process: Process): Daemon {
  const { given, invalid } = parseOptions(process.args.slice(1), { flags: agnhostFlags });
  if (invalid !== undefined) {
    process.printError(`Error: unknown flag: ${invalid.split('=')[0]}\n`);
    process.end(1);
    return {};
  }
  reportNotSimulated(process, agnhostFlags, given);
  const port = Number(flagValue(process, 'http-port', '8080'));
  const delayMs = 1000 * Number(flagValue(process, 'delay-shutdown', '0'));
  const override = flagValue(process, 'http-override', '');
  let isShuttingDown = false;
  const isListening = serveHttp(process, port, (asked, connection) => {
    const request = override === '' ? asked : { ...asked, method: 'GET', path: override };
    const later = hasCorrection(process.machine, 'samplePages') ? laterHandlers : {};
    const page = handlers[pathOf(request)] ?? later[pathOf(request)];
    log(process, `GET ${page === undefined ? '/' : request.path}`);
    return (page ?? root)({ process, request, connection, isEnding: isShuttingDown });
  });
  if (!isListening) return {};
  log(process, `Started HTTP server on port ${port}`);
  serveUdp(process, Number(flagValue(process, 'udp-port', '8081')));
  return {
    signal: (signal) => {
      if (signal !== 'SIGTERM') return false;
      isShuttingDown = true;
      if (delayMs === 0) process.end(0);
      else {
        log(process, `Sleeping ${delayMs / 1000} seconds before terminating...`);
        process.after(delayMs, { code: 0 });
      }
      return true;
    },
    receive: (event: { readonly code: number }) => process.end(event.code),
  };
}

function serveUdp(process: Process, port: number): void {
  if (port < 0) return;
  const socket = process.net.openUdp(process, port, ({ from, payload }) => {
    const received = String(payload).trim().toLowerCase();
    const answer = received.startsWith('echo ')
      ? received.slice(5)
      : { hostname: hostname(process), clientip: `${from.ip}:${from.port}` }[received];
    if (answer !== undefined) socket?.send(from, answer);
  });
  log(process, `Started UDP server on port  ${port}`);
}

/** Returns one request header, or all of them in Go's canonical form. */
function header(context: RequestContext): HttpResponse {
  const key = queryParameter(context, 'key').toLowerCase();
  const { headers } = context.request;
  if (key !== '') return text(key === 'host' ? '' : (headers[key] ?? ''));
  return text(JSON.stringify(goHeadersOf(context.request)));
}

/** `/exit`. Without a timeout the process exits before it responds. */
function exit(context: RequestContext): HttpResponse | undefined {
  const code = Number(queryParameter(context, 'code') || '0');
  const duration = (name: string) => parseGoDuration(queryParameter(context, name) || '0s') ?? 0;
  const waitMs = duration('wait');
  const isGraceful = duration('timeout') > 0;
  if (!isGraceful) return endSoon(context.process, waitMs, code);
  endSoon(context.process, waitMs + 1, code);
  return httpResponse(200, '');
}

function endSoon(process: Process, ms: number, code: number): undefined {
  process.after(ms, { code });
}

/**
 * Runs a coroutine alongside the server, like a goroutine, and sends its result as the response.
 */
function respondLater(
  { process, connection, request }: RequestContext,
  coroutine: (self: Process) => Coroutine<HttpResponse>,
): undefined {
  process.machine.spawn({
    program: {
      name: 'agnhost',
      *main(self) {
        const response = yield* coroutine(self);
        sendResponse(connection, request, response);
        return 0;
      },
    },
    args: process.args,
    parent: process,
  });
}

const dial = (context: RequestContext) =>
  function* (self: Process): Coroutine<HttpResponse> {
    const [host, port, request, protocol] = ['host', 'port', 'request', 'protocol'].map((name) =>
      queryParameter(context, name),
    ) as [string, string, string, string];
    if (request === '') return text('request parameter not specified. <nil>\n', 400);
    const call = { '': dialHttp, http: dialHttp, udp: dialUdp }[protocol.toLowerCase()];
    if (call === undefined) return text(`unsupported protocol. ${protocol}\n`, 400);
    const ip = yield* resolve(self, host);
    if (ip === undefined) {
      return text(`host and/or port param are invalid. lookup ${host}: no such host\n`, 400);
    }
    const responses: string[] = [];
    const errors: string[] = [];
    for (let tries = Number(queryParameter(context, 'tries') || '1'); tries > 0; tries--) {
      const result = yield* call(self, { ip, port: Number(port) }, request);
      if ('text' in result) responses.push(result.text);
      else errors.push(result.error);
    }
    const output = {
      ...(errors.length === 0 ? {} : { errors }),
      ...(responses.length === 0 ? {} : { responses }),
    };
    return text(JSON.stringify(output));
  };

const shell = (context: RequestContext) =>
  function* (self: Process): Coroutine<HttpResponse> {
    const command = queryParameter(context, 'shellCommand') || queryParameter(context, 'cmd');
    const program = self.programs?.['/bin/sh'];
    if (program === undefined) {
      return text('{"error":"fork/exec /bin/sh: no such file or directory"}');
    }
    let output = '';
    const sink = { write: (piece: string) => ((output += piece), true), end: () => undefined };
    const args = ['/bin/sh', '-c', command];
    const child = self.machine.spawn({ program, args, parent: self, stdout: sink, stderr: sink });
    const code = yield* take(child.exit);
    const error = code === 0 ? {} : { error: `exit status ${code}` };
    return text(JSON.stringify({ ...error, ...(output === '' ? {} : { output }) }));
  };
