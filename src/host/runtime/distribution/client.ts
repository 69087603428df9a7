/** Sends requests to a registry over the simulated network. Errors have the wording of Go's net/http. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Machine } from '../../machine.ts';
import { isIp, isPublic } from '../../net/address.ts';
import { exchange } from '../../net/exchange.ts';
import { type HttpResponse, httpRequest, isHttpResponse } from '../../net/http.ts';
import { resolve } from '../../net/resolver.ts';
import type { Process } from '../../processes/process.ts';
import { type Credentials, basicToken } from './credentials.ts';
import { RegistryError } from './registry-error.ts';

export interface RegistryEndpoint {
  readonly process: Process;
  readonly scheme: string;
  /** The name or address, with the port if there is one. */
  readonly host: string;
  /** The root of the API, normally `/v2`. */
  readonly path: string;
  readonly userAgent: string;
  readonly dialTimeoutMs: number;
  readonly credentials?: Credentials | undefined;
  /** The query of every request, such as `?ns=docker.io` for a mirror. */
  readonly query?: string;
}

export interface RegistryRequest {
  readonly method: string;
  /** The path below the API's root, or a `Location` that the registry returned. */
  readonly path: string;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** The key that a `registry` program publishes when it starts. Until then, no pull sends packets. */
export const registryStartedKey = 'registry/started';

const plainHttpProblem = 'http: server gave HTTP response to HTTPS client';
const responseTimeoutMs = 60_000;

/** Whether a registry's host is this machine or another one in a private network. */
export function isLocalRegistry(machine: Machine, host: string): boolean {
  const [name = ''] = host.split(':');
  const ip = isIp(name) ? name : machine.reach(name).ip;
  return name === 'localhost' || (ip !== undefined && !isPublic(ip));
}

const urlOf = ({ scheme, host, path: root, query = '' }: RegistryEndpoint, path: string): string =>
  /^https?:/.test(path) ? path : `${scheme}://${host}${root}${path}${query}`;

/** Sends one message and returns the first one in response. */
function* transmit(
  endpoint: RegistryEndpoint,
  request: { readonly method: string; readonly url: string },
  payload: unknown,
): Coroutine<unknown> {
  const { process, scheme, host, dialTimeoutMs } = endpoint;
  const fail = (message: string) => new RegistryError('request', message, request);
  const [name = '', port = scheme === 'http' ? '80' : '443'] = host.split(':');
  if (Number(port) > 65_535) throw fail(`dial tcp: address ${port}: invalid port`);
  const ip = yield* resolve(process, name);
  if (ip === undefined) {
    const why = process.machine.reach(name).ip === undefined ? 'no such host' : 'server misbehaving';
    throw fail(`dial tcp: lookup ${name} on 127.0.0.53:53: ${why}`);
  }
  const path = request.url.replace(/^\w+:\/\/[^/]*|\?.*/g, '').replace(/(sha256:\w{12})\w+/, '$1');
  const result = yield* exchange(process, { ip, port: Number(port) }, payload, {
    note: `${request.method} ${path}`,
    connectTimeoutMs: dialTimeoutMs,
    timeoutMs: dialTimeoutMs + responseTimeoutMs,
  });
  if (result.type === 'answer') return result.payload;
  const { phase, reason } = result;
  if (phase === 'answer') {
    if (reason === 'closed' || reason === 'reset') throw fail('EOF');
    throw fail('net/http: timeout awaiting response headers');
  }
  const isRefused = reason === 'refused' || reason === 'reset';
  const why = reason === 'unreachable' ? 'connect: no route to host' : 'i/o timeout';
  throw fail(`dial tcp ${ip}:${port}: ${isRefused ? 'connect: connection refused' : why}`);
}

/** Checks that a registry on the internet can be reached. Its content is read from the replica. */
export function* contactPublicRegistry(
  endpoint: RegistryEndpoint,
  { method, path }: RegistryRequest,
): Coroutine {
  const request = httpRequest('HEAD', '/', { host: endpoint.host });
  yield* transmit(endpoint, { method, url: urlOf(endpoint, path) }, request);
}

/**
 * Sends a request to a registry in the local network. Throws unless the status is one of `expected`.
 *
 * Simplified (Container images): A registry in the local network must speak plain HTTP.
 */
export function* sendRequest(
  endpoint: RegistryEndpoint,
  { method, path, body = '', headers = {} }: RegistryRequest,
  expected: readonly number[],
): Coroutine<HttpResponse> {
  const { scheme, host, userAgent, credentials } = endpoint;
  const request = { method, url: urlOf(endpoint, path) };
  const target = request.url.replace(/^\w+:\/\/[^/]*/, '');
  const basic = credentials && basicToken(credentials);
  const all = {
    host,
    'user-agent': userAgent,
    ...(basic !== undefined && { authorization: `Basic ${basic}` }),
    ...headers,
  };
  if (scheme === 'https') {
    // This is how an API client's first message looks, which stands for the TLS handshake.
    const hello = { type: 'request', id: 1, request: { method, path: target, headers: { host } } };
    const isPlain = isHttpResponse(yield* transmit(endpoint, request, hello));
    const unsupported = 'HTTPS to a registry in the local network is not simulated in Kubarium';
    throw new RegistryError('request', isPlain ? plainHttpProblem : unsupported, request);
  }
  const response = yield* transmit(endpoint, request, httpRequest(method, target, all, body));
  if (!isHttpResponse(response))
    throw new RegistryError('request', 'malformed HTTP response', request);
  if (expected.includes(response.status)) return response;
  const status = `${response.status} ${response.reason}`;
  if (response.status === 401 && credentials === undefined)
    throw new RegistryError('no-credentials', 'no basic auth credentials', request);
  throw new RegistryError(response.status === 404 ? 'not-found' : 'status', status, request);
}
