/**
 * The proxy subresource of Pods, Services and Nodes: `…/pods/web:8080/proxy/path`. Follows
 * pkg/registry/core/{pod,service,node} (ResourceLocation), apimachinery
 * pkg/util/proxy/upgradeaware.go and transport.go. Connections are not upgraded, and TLS is
 * recognized by its ports.
 */
import { StatusError, badRequest, notFound, serviceUnavailable } from '../../../api/status.ts';
import type {
  EndpointAddress,
  EndpointSubset,
  Endpoints,
  Pod,
  Service,
} from '../../../api/types.gen.ts';
import type { CloseReason, Connection } from '../../../host/index.ts';
import { type HttpResponse, httpRequest, isHttpResponse } from '../../../host/net/http.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Json } from '../../../lib/json.ts';
import { fromTls, overTls, plainHttpResponseError } from '../../client/tls-port.ts';
import type { ApiRequest, ApiResponse } from '../../client/wire.ts';
import { type RequestContext, statusResponse } from '../request-context.ts';
import { rewriteLinks, rewriteUrl } from './html-links.ts';
import { forwardTo, kubeletPort, nodeAddressOf } from './node-proxy.ts';

interface Target {
  readonly scheme: string;
  readonly ip: string;
  readonly port: number;
}

/** The parts of a name such as `https:web:8443`. The port may be a name. */
interface SchemeNamePort {
  readonly scheme: string;
  readonly name: string;
  readonly port: string;
}

const dialTimeoutMs = 30_000;

// oxlint-disable-next-line require-yield -- a handler is a coroutine, whether or not it has to wait
export function* proxy(context: RequestContext): Coroutine<ApiResponse | undefined> {
  const { request, route } = context;
  const proxyPath = splitProxyPath(request.path, route.namespace !== '');
  const target = locate[route.plural]?.(context, splitSchemeNamePort(context));
  const isRead = request.method === 'GET' || request.method === 'HEAD';
  if (proxyPath.path === '' && isRead) return redirect(`${request.path}/${queryOf(request)}`);
  if (target === undefined) {
    forwardToKubelet(context, proxyPath.path);
    return undefined;
  }
  proxyRequest(context, target, proxyPath);
  return undefined;
}

interface ProxyPath {
  /** The request's path up to and including `proxy`. */
  readonly prefix: string;
  /** The rest of the path. It is empty or starts with a slash. */
  readonly path: string;
}

function splitProxyPath(path: string, isNamespaced: boolean): ProxyPath {
  const parts = path.split('/');
  const at = parts.indexOf('proxy', isNamespaced ? 7 : 5) + 1;
  const rest = parts.slice(at);
  return {
    prefix: parts.slice(0, at).join('/'),
    path: rest.length === 0 ? '' : `/${rest.join('/')}`,
  };
}

/** apimachinery pkg/util/net/port_split.go (SplitSchemeNamePort). */
function splitSchemeNamePort({ route }: RequestContext): SchemeNamePort {
  const parts = route.name.split(':');
  const [scheme, name = '', port = ''] =
    parts.length === 3 ? parts : ['', parts[0], parts[1] ?? ''];
  const isValid = parts.length <= 3 && name !== '' && ['', 'http', 'https'].includes(scheme ?? '');
  if (isValid) return { scheme: scheme || 'http', name, port };
  const kind = route.plural.replace(/s$/, '');
  throw new StatusError(badRequest(`invalid ${kind} request ${JSON.stringify(route.name)}`));
}

/** Finds the target for each resource. Undefined means the kubelet. */
const locate: Readonly<
  Record<string, (context: RequestContext, named: SchemeNamePort) => Target | undefined>
> = {
  pods: locatePod,
  services: locateService,
  nodes: locateNode,
};

const cached = <T>(
  { server, route }: RequestContext,
  plural: string,
  name: string,
): T | undefined => {
  const resource = server.registry.named(plural);
  return resource?.cache.get(resource.key(route.namespace, name))?.object as T | undefined;
};

function getCached<T>(context: RequestContext, plural: string, name: string): T {
  const object = cached<T>(context, plural, name);
  if (object !== undefined) return object;
  throw new StatusError(notFound({ group: '', plural }, name));
}

function locatePod(context: RequestContext, { scheme, name, port }: SchemeNamePort): Target {
  const { spec, status } = getCached<Pod>(context, 'pods', name);
  const declared = spec?.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort;
  const ip = status?.podIP ?? '';
  if (ip === '') throw new StatusError(badRequest('address not allowed'));
  const fallback = declared ?? (scheme === 'https' ? 443 : 80);
  return { scheme, ip, port: port === '' ? fallback : Number(port) };
}

function locateService(context: RequestContext, { scheme, name, port }: SchemeNamePort): Target {
  const portName = /^[+-]?\d+$/.test(port) ? portNameOf(context, name, Number(port)) : port;
  const { subsets = [] } = getCached<Endpoints>(context, 'endpoints', name);
  for (const { address, port } of endpointsOn(context, subsets, portName)) {
    if (isPodAddress(context, address)) return { scheme, ip: address.ip, port };
  }
  throw unavailable('no endpoints available', subsets.length === 0 ? name : context.route.name);
}

const unavailable = (problem: string, service: string): StatusError =>
  new StatusError(serviceUnavailable(`${problem} for service ${JSON.stringify(service)}`));

function portNameOf(context: RequestContext, service: string, number: number): string {
  const { spec } = getCached<Service>(context, 'services', service);
  const found = spec?.ports?.find(({ port }) => port === number);
  if (found === undefined) throw unavailable(`no service port ${number} found`, service);
  return found.name ?? '';
}

/** Yields the endpoints of a port in random order. Draws only for the subsets that it reaches. */
function* endpointsOn(
  context: RequestContext,
  subsets: readonly EndpointSubset[],
  portName: string,
): Generator<{ address: EndpointAddress; port: number }> {
  for (const { addresses = [], ports } of rotateRandomly(context, subsets)) {
    const port = ports?.find(({ name = '' }) => name === portName)?.port;
    if (port === undefined) continue;
    yield* rotateRandomly(context, addresses).map((address) => ({ address, port }));
  }
}

function rotateRandomly<T>({ server, route }: RequestContext, list: readonly T[]): T[] {
  const start =
    list.length === 0 ? 0 : server.site.randomFor('proxy endpoint', route.name).below(list.length);
  return [...list.slice(start), ...list.slice(0, start)];
}

/** Whether a Pod of the namespace has the address. Nothing else may be proxied to. */
const isPodAddress = (context: RequestContext, { ip, targetRef }: EndpointAddress): boolean =>
  targetRef?.namespace === context.route.namespace &&
  (cached<Pod>(context, 'pods', targetRef.name ?? '')?.status?.podIPs ?? []).some(
    (one) => one.ip === ip,
  );

function locateNode(
  context: RequestContext,
  { scheme, name, port }: SchemeNamePort,
): Target | undefined {
  getCached(context, 'nodes', name);
  const ip = nodeAddressOf(context, name);
  return port === '' || Number(port) === kubeletPort
    ? undefined
    : { scheme, ip, port: Number(port) };
}

function forwardToKubelet(context: RequestContext, path: string): void {
  // The client's trust is about the API server's certificate, not the kubelet's.
  const { trust: _, hello: _hello, ...request } = context.request;
  const { name } = splitSchemeNamePort(context);
  forwardTo(context, name, {
    ...request,
    path,
    credential: {
      type: 'certificate',
      commonName: 'kube-apiserver-kubelet-client',
      organizations: ['system:masters'],
    },
  });
}

const redirect = (location: string): ApiResponse => ({
  status: 301,
  headers: { location },
  body: '',
});

function queryOf({ query = {} }: ApiRequest): string {
  const pairs = Object.entries(query).flatMap(([key, value]) =>
    [value].flat().map((one) => `${encodeURIComponent(key)}=${encodeURIComponent(one)}`),
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Proxies one request over a new connection, and rewrites the links in its response. */
function proxyRequest(context: RequestContext, target: Target, proxyPath: ProxyPath): void {
  const { process } = context.server;
  const isSecure = target.scheme === 'https';
  let isOver = false;
  const finish = (response: ApiResponse | undefined) => {
    if (isOver) return;
    isOver = true;
    if (response !== undefined) context.stream.respond(response);
    connection.close();
  };
  const fail = (problem: string) => finish(statusResponse(context, backendUnreachable(problem)));
  const connection: Connection = process.net.connect(
    process,
    { ip: target.ip, port: target.port },
    {
      opened: (opened) => {
        const path = `${proxyPath.path}${queryOf(context.request)}`;
        const request = requestOf(context, path, proxyPath);
        opened.send(isSecure ? overTls(request) : request, `${context.request.method} ${path}`);
      },
      received: (payload) => {
        const response = isHttpResponse(payload) ? payload : fromTls(payload);
        if (isSecure && isHttpResponse(payload)) fail(plainHttpResponseError);
        else if (response !== undefined)
          finish(rewriteResponse(context, response, target, proxyPath));
        else fail('net/http: HTTP/1.x transport connection broken: malformed HTTP response');
      },
      closed: (reason) => fail(problemOf(reason, target)),
    },
    { timeoutMs: dialTimeoutMs },
  );
  context.stream.ended = () => finish(undefined);
}

const backendUnreachable = (problem: string) =>
  serviceUnavailable(`error trying to reach service: ${problem}`);

const dialProblems: Partial<Record<CloseReason, string>> = {
  refused: 'connect: connection refused',
  unreachable: 'connect: no route to host',
  timeout: 'i/o timeout',
};

function problemOf(reason: CloseReason, { ip, port }: Target): string {
  const problem = dialProblems[reason];
  return problem === undefined ? 'EOF' : `dial tcp ${ip}:${port}: ${problem}`;
}

const ownHeaders = new Set(['authorization', 'connection', 'content-length', 'host', 'upgrade']);

function requestOf(context: RequestContext, path: string, proxyPath: ProxyPath) {
  const { request, server } = context;
  const { advertiseAddress, securePort } = server.options;
  const headers = Object.fromEntries(
    Object.entries(request.headers ?? {}).filter(([name]) => !ownHeaders.has(name)),
  );
  const body = request.body ?? '';
  return httpRequest(
    request.method,
    path === '' ? '/' : path,
    {
      host: request.headers?.['host'] ?? `${advertiseAddress}:${securePort}`,
      ...headers,
      'x-forwarded-uri': `${proxyPath.prefix}${proxyPath.path}`,
    },
    typeof body === 'string' ? body : JSON.stringify(body),
  );
}

function rewriteResponse(
  context: RequestContext,
  { status, headers, body }: HttpResponse,
  { scheme, ip, port }: Target,
  proxyPath: ProxyPath,
): ApiResponse {
  const rewrite = (url: string) =>
    rewriteUrl(url, { prefix: proxyPath.prefix, hosts: [`${ip}:${port}`, ip], scheme });
  const given = Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const isPage = (given['content-type'] ?? '').startsWith('text/html');
  // The length of a page is computed again after its links are rewritten, even for HEAD.
  if (isPage || context.request.method !== 'HEAD') delete given['content-length'];
  if (given['location'] !== undefined) {
    return { status, headers: { ...given, location: rewrite(given['location']) }, body };
  }
  const text: Json =
    context.request.method === 'HEAD' ? '' : isPage ? rewriteLinks(body, rewrite) : body;
  return { status, headers: given, body: text };
}
