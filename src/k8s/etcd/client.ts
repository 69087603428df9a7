/** A client of etcd for commands: etcdctl, kubeadm. Upstream: client/v3 and its retry_interceptor.go. */
import { type Process, sleep } from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { errorAnswer } from './database.ts';
import { Logger } from './logger.ts';
import { type EtcdRequestBody, type EtcdAnswer, type EtcdMessage, etcdErrors } from './protocol.ts';
import { clientHelloFor, type TlsFiles } from './tls.ts';
import { dialError, parseEndpointUrl } from './urls.ts';
import { etcdVersionOf } from './version.ts';

/** The calling process, and its endpoints, timeout and TLS files. */
export interface EtcdClientConfig {
  readonly process: Process;
  /** The request goes to the first endpoint that accepts a connection. */
  readonly endpoints: readonly string[];
  readonly timeoutMs: number;
  readonly tls: TlsFiles;
}

const deadline = 'context deadline exceeded';
const firstRedialMs = 1_000;
const lastRedialMs = 120_000;
/** gRPC dials all endpoints at once, so an unresponsive endpoint does not delay the others. */
const headStartMs = 100;

/** Sends a request, with retries. Also logs errors, as the real client does. */
export function* callEtcd(
  caller: EtcdClientConfig,
  request: EtcdRequestBody,
): Coroutine<EtcdAnswer> {
  const { site } = caller.process;
  const dueAt = site.now + caller.timeoutMs;
  let why = deadline;
  for (
    let redialMs = firstRedialMs;
    site.now < dueAt;
    redialMs = Math.min(Math.round(redialMs * 1.6), lastRedialMs)
  ) {
    for (const endpoint of caller.endpoints) {
      if (site.now >= dueAt) break;
      const answer = yield* attempt(caller, endpoint, request, dueAt);
      if (typeof answer === 'string') why = answer;
      else {
        if (answer.type !== 'error') return answer;
        warn(caller, codeOf(answer.message), answer.message);
        // Only reads fail with this error, and a read is safe to retry.
        if (answer.message !== etcdErrors.leaderChanged) return answer;
      }
    }
    yield* sleep(Math.min(redialMs, dueAt - site.now));
  }
  warn(caller, 'DeadlineExceeded', why);
  return errorAnswer(deadline);
}

/** Tries one endpoint. Returns the response, or an error message if there was none. */
function* attempt(
  { process, endpoints, tls }: EtcdClientConfig,
  endpoint: string,
  request: EtcdRequestBody,
  dueAt: number,
): Coroutine<EtcdAnswer | string> {
  const failed = (text: string) =>
    `latest balancer error: last connection error: connection error: desc = "${text}"`;
  const dialing = (error: string) => failed(`transport: Error while dialing: ${error}`);
  const protocolError = failed('error reading server preface: EOF');
  const { host, port } = parseEndpointUrl(endpoint);
  const ip = yield* resolve(process, host);
  if (ip === undefined) return dialing(dialError(endpoint, undefined));

  const options = {
    note: `etcd ${request.type}`,
    timeoutMs: dueAt === Infinity ? undefined : dueAt - process.site.now,
    connectTimeoutMs: endpoints.length > 1 ? headStartMs : undefined,
  };
  const result = yield* exchange(
    process,
    { ip, port },
    { id: 1, ...request, hello: clientHelloFor(process, endpoint, tls) },
    options,
  );
  if (result.type === 'answer') {
    const message = result.payload as EtcdMessage;
    if (message.type === 'rejected') return failed(message.problem);
    return message.type === 'answer' ? message.answer : protocolError;
  }
  if (result.reason === 'late') return deadline;
  if (result.phase === 'connect') return dialing(dialError(endpoint, result.reason));
  // The server may have executed the request, so do not retry it.
  return errorAnswer('error reading from server: EOF');
}

/** Returns the gRPC status code for an etcd error (api/v3rpc/rpctypes/error.go). */
function codeOf(message: string): string {
  if (message.endsWith('not found')) return 'NotFound';
  if (message === etcdErrors.noSpace) return 'ResourceExhausted';
  if (message.includes('required revision')) return 'OutOfRange';
  const isTransient = /timed out|no leader|leader changed|unhealthy|not supported|EOF/.test(
    message,
  );
  return isTransient ? 'Unavailable' : 'FailedPrecondition';
}

function warn({ process, endpoints }: EtcdClientConfig, code: string, description: string): void {
  const { host, port } = parseEndpointUrl(endpoints[0] ?? '');
  const place = `v3@v${etcdVersionOf(process)}/retry_interceptor.go:63`;
  new Logger(process, 'etcd-client').warn(place, 'retrying of unary invoker failed', {
    target: `etcd-endpoints://0xc0000341e0/${host}:${port}`,
    attempt: 0,
    error: `rpc error: code = ${code} desc = ${description}`,
  });
}
