/**
 * The actions of probes and hooks: run a command in a container, send an HTTP request, or open a
 * TCP connection. Upstream: pkg/probe/{http,tcp,exec}. The error messages are Go's.
 */
import type { Container as ContainerSpec, HTTPGetAction } from '../../api/types.gen.ts';
import type { CloseReason } from '../../host/index.ts';
import { httpRequest, isHttpResponse } from '../../host/net/http.ts';
import type { Container } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { NodeContext } from './context.ts';
import { lookUpHost } from './host-lookup.ts';
import { waitFor } from './task.ts';
import { fromTls, overTls, plainHttpResponseError } from '../client/tls-port.ts';
import { grpcPreface, isServing } from '../../host/net/grpc.ts';
import { minorOf } from '../../lib/kubernetes/releases.ts';
import { resolveUrl } from '../../lib/web/resolve-url.ts';
import { excuseStandInFailure } from '../../host/runtime/stand-in/handlers.ts';

export interface ExecResult {
  readonly code: number;
  /** Standard output and error, mixed. */
  readonly output: string;
  /** The error if the command could not be run or timed out. */
  readonly problem: string | undefined;
}

/** Runs a command in a container. @param timeoutMs undefined waits for ever. */
export function* execIn(
  kubelet: NodeContext,
  container: Container,
  command: readonly string[],
  timeoutMs: number | undefined,
): Coroutine<ExecResult> {
  return yield* waitFor<ExecResult>((done) => {
    let output = '';
    const sink = {
      write: (text: string) => {
        output += text;
        return true;
      },
      end: () => undefined,
    };
    const { namespace, name } = container.sandbox.config;
    const outcome = kubelet.runtime.exec(container.id, {
      command,
      // Only probes have a timeout.
      origin: { kind: timeoutMs === undefined ? 'hook' : 'probe' },
      stdout: sink,
      stderr: sink,
      limitNote: (message) => ['handlerLimit', { pod: `${namespace}/${name}`, message }],
    });
    if (!outcome.ok) {
      done({
        code: -1,
        output,
        problem: `rpc error: code = ${outcome.error.code} desc = ${outcome.error.message}`,
      });
      return;
    }
    const process = outcome.value;
    let isLate = false;
    const alarm =
      timeoutMs === undefined
        ? undefined
        : kubelet.timers.after(timeoutMs, `exec ${command.join(' ')}`, () => {
            isLate = true;
            process.end(137, 'SIGKILL');
          });
    process.onExit(() => {
      kubelet.timers.cancel(alarm);
      const problem = isLate
        ? `command timed out: "${command.join(' ')}" timed out after ${(timeoutMs ?? 0) / 1000}s`
        : undefined;
      const { exitCode = 0 } = process;
      const isExcused = exitCode !== 0 && excuseStandInFailure(process, command);
      done({ code: isExcused ? 0 : exitCode, output, problem });
    });
  });
}

/** Resolves a port number, or the name of one of the container's ports. */
export function portOf(port: number | string, spec: ContainerSpec): number | undefined {
  if (typeof port === 'number') return port;
  if (/^\d+$/.test(port)) return Number(port);
  return spec.ports?.find(({ name }) => name === port)?.containerPort;
}

export interface HttpResult {
  readonly status: number;
  readonly body: string;
  /** The Location header of a redirect. */
  readonly location?: string | undefined;
  /** Go's error message, if there was no response. */
  readonly error: string | undefined;
}

/**
 * Every kubelet probes every few seconds for ever, so probes are traced per packet but not per hop.
 * This makes an idle simulation twice as fast.
 */
const detail = 'brief';

/** A GET request, ready to be sent. */
interface PreparedGet {
  readonly host: string;
  readonly port: number;
  readonly purpose: string;
  readonly release: string;
  readonly url: string;
  readonly note: string;
  readonly payload: unknown;
}

/** The latest request for each action, which a probe sends again unchanged. */
const preparedGets = new WeakMap<HTTPGetAction, PreparedGet>();

function prepareGet(
  action: HTTPGetAction,
  host: string,
  port: number,
  purpose: string,
  release: string,
): PreparedGet {
  const known = preparedGets.get(action);
  if (
    known?.host === host &&
    known.port === port &&
    known.purpose === purpose &&
    known.release === release
  )
    return known;
  const { path = '/', httpHeaders = [], scheme = 'HTTP' } = action;
  const at = path.startsWith('/') ? path : `/${path}`;
  const url = `${scheme.toLowerCase()}://${host}:${port}${at}`;
  const headers: Record<string, string> = {
    host: `${host}:${port}`,
    'user-agent': `kube-${purpose}/${minorOf(release)}`,
    accept: '*/*',
    connection: 'close',
  };
  for (const { name, value } of httpHeaders) headers[name.toLowerCase()] = value;
  // An empty value removes a default header.
  if (headers['accept'] === '') delete headers['accept'];
  if (headers['user-agent'] === '') delete headers['user-agent'];
  const request = httpRequest('GET', at, headers);
  const payload = scheme === 'HTTPS' ? overTls(request) : request;
  const prepared = { host, port, purpose, release, url, note: `GET ${at}`, payload };
  preparedGets.set(action, prepared);
  return prepared;
}

/** Sends one GET request on a new connection. */
export function* httpGet(
  kubelet: NodeContext,
  action: HTTPGetAction,
  host: string,
  port: number,
  timeoutMs: number,
  purpose: string,
): Coroutine<HttpResult> {
  const {
    url,
    note,
    payload: request,
  } = prepareGet(action, host, port, purpose, kubelet.config.version);
  const failed = (error: string): HttpResult => ({
    status: 0,
    body: '',
    error: `Get "${url}": ${error}`,
  });
  const isSecure = action.scheme === 'HTTPS';
  const ip = yield* lookUpHost(kubelet, host, timeoutMs);
  if (typeof ip !== 'string') return failed(ip.error);
  return yield* waitFor<HttpResult>((done) => {
    const finish = withTimeout(
      kubelet,
      timeoutMs,
      url,
      (late) => {
        connection.close();
        done(late);
      },
      failed('context deadline exceeded (Client.Timeout exceeded while awaiting headers)'),
      done,
    );
    const connection = kubelet.process.net.connect(
      kubelet.process,
      { ip, port },
      {
        opened: (open) => open.send(request, note),
        received: (payload, open) => {
          const response = isHttpResponse(payload) ? payload : fromTls(payload);
          if (response === undefined) return;
          open.close();
          const { status, body } = response;
          // Status 0 means that the TLS handshake failed.
          if (status === 0) return finish(failed(body));
          finish(
            isSecure && response === payload
              ? failed(plainHttpResponseError)
              : { status, body, location: response.headers['Location'], error: undefined },
          );
        },
        closed: (reason) =>
          finish(failed(reason === 'closed' ? 'EOF' : dialError(ip, port, reason))),
      },
      { timeoutMs, detail },
    );
  });
}

/** Sends a probe's request, and follows redirects that stay on the same host. */
export function* httpProbe(
  kubelet: NodeContext,
  first: HTTPGetAction,
  host: string,
  firstPort: number,
  timeoutMs: number,
): Coroutine<HttpResult> {
  let [action, port] = [first, firstPort];
  for (let requests = 1; ; requests += 1) {
    const result = yield* httpGet(kubelet, action, host, port, timeoutMs, 'probe');
    const { status, location } = result;
    if (location === undefined || ![301, 302, 303, 307, 308].includes(status)) return result;
    const { url } = prepareGet(action, host, port, 'probe', kubelet.config.version);
    const [, scheme = '', other, otherPort, path = ''] =
      /^(https?):\/\/([^/:?]+)(?::(\d+))?(.*)$/s.exec(resolveUrl(location, url)) ?? [];
    if (other !== host) return result;
    if (requests === 10)
      return { ...result, error: `Get "${location}": stopped after 10 redirects` };
    action = { ...action, path, scheme: scheme.toUpperCase() };
    port = Number(otherPort ?? (scheme === 'https' ? 443 : 80));
  }
}

/**
 * Connects to a port. Returns Go's error message, or undefined on success.
 *
 * @param protocol with `grpc`, the server must also report that it is serving.
 */
export function* tcpConnect(
  kubelet: NodeContext,
  host: string,
  port: number,
  timeoutMs: number,
  protocol: 'tcp' | 'grpc',
): Coroutine<string | undefined> {
  const ip = yield* lookUpHost(kubelet, host, timeoutMs);
  if (typeof ip !== 'string') return ip.error;
  return yield* waitFor<string | undefined>((done) => {
    const late = dialError(ip, port, 'timeout');
    const finish = withTimeout<string | undefined>(
      kubelet,
      timeoutMs,
      `${host}:${port}`,
      (text) => {
        connection.close();
        done(text);
      },
      late,
      done,
    );
    const connection = kubelet.process.net.connect(
      kubelet.process,
      { ip, port },
      {
        opened: (open) => {
          if (protocol === 'grpc') return open.send(grpcPreface, 'Health/Check');
          open.close();
          finish(undefined);
        },
        received: (payload, open) => {
          if (!isServing(payload)) return;
          open.close();
          finish(undefined);
        },
        closed: (reason) => finish(dialError(ip, port, reason)),
      },
      { timeoutMs, detail },
    );
  });
}

/** Returns a callback that races a timeout: only the first of the two takes effect. */
function withTimeout<T>(
  kubelet: NodeContext,
  timeoutMs: number,
  what: string,
  onLate: (value: T) => void,
  late: T,
  done: (value: T) => void,
): (value: T) => void {
  let isOver = false;
  const alarm = kubelet.timers.after(timeoutMs, what, () => {
    if (isOver) return;
    isOver = true;
    onLate(late);
  });
  return (value) => {
    if (isOver) return;
    isOver = true;
    kubelet.timers.cancel(alarm);
    done(value);
  };
}

const errnos: Readonly<Record<string, string>> = {
  refused: 'connect: connection refused',
  timeout: 'i/o timeout',
  unreachable: 'connect: no route to host',
  reset: 'read: connection reset by peer',
};

const dialError = (host: string, port: number, reason: CloseReason): string =>
  `dial tcp ${host}:${port}: ${errnos[reason] ?? reason}`;
