/** `proxy_pass`: src/http/modules/ngx_http_proxy_module.c and the upstream module. */
import { isIp } from '../../host/net/address.ts';
import type { CallTarget } from '../../host/net/call-tracer.ts';
import { type HttpRequest, type HttpResponse, isHttpResponse } from '../../host/net/http.ts';
import type { CloseReason, Connection, Endpoint } from '../../host/net/socket.ts';
import { fromTls, overTls } from '../../k8s/client/tls-port.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { memoize } from '../../lib/memoize.ts';
import { type NginxConfig, parseHostPort, findDirectives, directiveArgs } from './configuration.ts';
import { absoluteLocation, buildResponse, defaultStatusPage } from './pages.ts';
import { cacheFileOf, readCache, writeCache } from './proxy-cache.ts';
import {
  logRequestError,
  expandNginxVariables,
  type NginxRequest,
  type RequestTask,
  setCaptures,
  waitFor,
} from './request.ts';
import { orderServers } from './upstream.ts';
import { allDirectives } from './validation.ts';
import { compilePattern, parseTime } from './values.ts';

const target = /^(https?):\/\/([^/:?]+(?::\d+)?)([/?].*)?$/;

/** Returns the host names that must resolve before nginx starts. */
export function upstreamHostsOf({
  http,
  upstreams,
}: NginxConfig): { host: string; place: string }[] {
  return allDirectives(http.directives).flatMap(({ name, args: [first], location: place }) => {
    if (first === undefined || first.includes('$')) return [];
    if (name === 'server') return { host: parseHostPort(first).host, place };
    const host = name === 'proxy_pass' ? target.exec(first)?.[2]?.split(':')[0] : undefined;
    return host === undefined || upstreams.has(host) ? [] : { host, place };
  });
}

export interface ProxyResult {
  readonly response: HttpResponse;
  /** False if no server responded, and the response is nginx's own error page. */
  readonly isFromUpstream: boolean;
}

/** Proxies a request to the upstream's servers in turn, until one responds. */
export function* proxyPass(context: NginxRequest, to: string): RequestTask<ProxyResult> {
  const fail = (status: number) => ({
    response: defaultStatusPage(context, status),
    isFromUpstream: false,
  });
  const url = expandNginxVariables(context, to);
  const [, scheme, authority = '', path] = target.exec(url) ?? [];
  if (scheme === undefined) {
    logRequestError(context, `invalid URL prefix in "${url}"`);
    return fail(500);
  }
  const upstream = context.configuration.upstreams.get(authority);
  const balanced = context.runtime.extension?.balance(context, authority);
  if (balanced?.length === 0) return fail(503);
  const servers = balanced ??
    (upstream && orderServers(context, upstream)) ?? [
      parseHostPort(authority, scheme === 'https' ? 443 : 80),
    ];
  context.variables.set('proxy_host', authority);
  const asked = requestFor(context, path, to.includes('$'));
  const cacheFile = cacheFileOf(context, `${scheme}://${authority}${asked.path}`);
  const cached = cacheFile && readCache(context, cacheFile);
  if (cached) return { response: toClientResponse(context, cached, to), isFromUpstream: true };
  // The cache needs the body, even for HEAD.
  const request = cacheFile && asked.method === 'HEAD' ? { ...asked, method: 'GET' } : asked;
  const tries = Number(directiveArgs(context.scope, 'proxy_next_upstream_tries')?.[0]) || undefined;
  let status = 502;
  for (const { host, port } of servers.slice(0, tries)) {
    const ip = yield* addressOf(context, host, balanced !== undefined);
    if (ip === undefined) continue;
    context.upstream = `${scheme}://${ip}:${port}${request.path}`;
    const outcome = yield* waitFor<Outcome>((resume) =>
      sendUpstream(context, { ip, port, isTls: scheme === 'https' }, request, resume),
    );
    context.variables.set('upstream_status', String(outcome.status));
    if ('type' in outcome) {
      if (cacheFile) writeCache(context, cacheFile, outcome);
      return { response: toClientResponse(context, outcome, to), isFromUpstream: true };
    }
    status = outcome.status;
    // A request that is not idempotent is not sent twice.
    if (outcome.wasSent && /^(POST|PATCH|LOCK)$/.test(request.method)) break;
  }
  return fail(status);
}

/**
 * Returns a host's address. A name that was not resolved at startup needs `resolver`, which does
 * not use the search domains.
 */
function* addressOf(
  context: NginxRequest,
  host: string,
  searches: boolean,
): RequestTask<string | undefined> {
  const known = isIp(host) ? host : context.runtime.addresses.get(host);
  if (known !== undefined) return known;
  if (directiveArgs(context.scope, 'resolver') === undefined) {
    logRequestError(context, `no resolver defined to resolve ${host}`);
    return undefined;
  }
  const name = searches || host.endsWith('.') ? host : `${host}.`;
  const ip = yield* waitFor<string | undefined>((resume) => context.runtime.resolve(name, resume));
  if (ip === undefined)
    logRequestError(context, `${host} could not be resolved (3: Host not found)`);
  return ip;
}

/** @param path the path in `proxy_pass`. It replaces the location's prefix, or the whole URI. */
function requestFor(
  context: NginxRequest,
  path: string | undefined,
  isWhole: boolean,
): HttpRequest {
  const { request, uri, args, prefix, scope } = context;
  const headers: Record<string, string> = Object.assign({}, request.headers);
  headers['host'] = context.variables.get('proxy_host') ?? '';
  headers['connection'] = 'close';
  for (const { args: words } of findDirectives(scope, 'proxy_set_header')) {
    const name = headerNames(words[0] ?? '').lower;
    const text = expandNginxVariables(context, words[1] ?? '');
    if (text === '') delete headers[name];
    else headers[name] = text;
  }
  const query = args === '' ? '' : `?${args}`;
  const rest =
    path === undefined ? uri : path + uri.slice(prefix.startsWith('/') ? prefix.length : 0);
  return {
    type: 'http-request',
    method: directiveArgs(scope, 'proxy_method')?.[0] ?? request.method,
    headers,
    path: isWhole && path !== undefined ? path : rest + query,
    body: directiveArgs(scope, 'proxy_pass_request_body')?.[0] === 'off' ? '' : request.body,
  };
}

const milliseconds = (context: NginxRequest, name: string): number =>
  parseTime(directiveArgs(context.scope, name)?.[0] ?? '') ?? 60_000;

const reading = 'while reading response header from upstream';

const failures: Readonly<Partial<Record<CloseReason, string>>> = {
  refused: 'connect() failed (111: Connection refused) while connecting to upstream',
  unreachable: 'connect() failed (113: Host is unreachable) while connecting to upstream',
  timeout: 'upstream timed out (110: Connection timed out) while connecting to upstream',
  closed: `upstream prematurely closed connection ${reading}`,
  reset: `recv() failed (104: Connection reset by peer) ${reading}`,
};

const handshakeFailure =
  'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream';

type Outcome = HttpResponse | { readonly status: number; readonly wasSent: boolean };

// oxlint-disable-next-line max-params -- a request, its destination and its callback
function sendUpstream(
  context: NginxRequest,
  remote: Endpoint & { readonly isTls: boolean },
  request: HttpRequest,
  done: (outcome: Outcome) => void,
): void {
  const { process, runtime, variables } = context;
  const { ip, port, isTls } = remote;
  const startedAt = process.site.now;
  let isOver = false;
  let stopTimer: (() => void) | undefined;
  const end = (result: HttpResponse | string, status = 502) => {
    if (isOver) return;
    isOver = true;
    stopTimer?.();
    const isFailure = typeof result === 'string';
    variables.set('upstream_response_length', String(isFailure ? 0 : byteLength(result.body)));
    variables.set('upstream_response_time', ((process.site.now - startedAt) / 1000).toFixed(3));
    if (isFailure) logRequestError(context, result);
    done(isFailure ? { status, wasSent: stopTimer !== undefined } : result);
  };
  const connection: Connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: (open) => {
        open.send(isTls ? overTls(request) : request, `${request.method} ${request.path}`);
        stopTimer = runtime.setTimer(milliseconds(context, 'proxy_read_timeout'), () => {
          connection.close();
          end(`upstream timed out (110: Connection timed out) ${reading}`, 504);
        });
      },
      received: (payload, open) => {
        open.close();
        if (isTls) end(fromTls(payload) ?? handshakeFailure);
        else if (isHttpResponse(payload)) end(payload);
        else end(`upstream sent no valid HTTP/1.0 header ${reading}`);
      },
      closed: (reason) => end(failures[reason] ?? '', reason === 'timeout' ? 504 : 502),
    },
    {
      timeoutMs: milliseconds(context, 'proxy_connect_timeout'),
      parentCall: context.connection.call,
      target: { host: ip, port, service: backendService(context) },
    },
  );
}

/** Returns the Service that ingress-nginx has chosen for a request. */
export function backendService({ variables }: NginxRequest): CallTarget['service'] {
  const [namespace, name] = [variables.get('namespace'), variables.get('service_name')];
  return namespace && name ? { namespace, name } : undefined;
}

const ownHeaders =
  /^(server|date|connection|content-length|content-type|keep-alive|transfer-encoding|x-accel-.*)$/i;

const headerNames = memoize((name) => {
  const lower = name.toLowerCase();
  return {
    lower,
    variable: `upstream_http_${lower.replaceAll('-', '_')}`,
    isOwn: ownHeaders.test(name),
  };
}, 200);

/** Returns the upstream's response with nginx's own headers replacing the upstream's. */
function toClientResponse(context: NginxRequest, response: HttpResponse, to: string): HttpResponse {
  const { status, reason, body } = response;
  const { scope, variables, request } = context;
  const hidden = findDirectives(scope, 'proxy_hide_header').map(({ args }) =>
    args[0]?.toLowerCase(),
  );
  const passed: Record<string, string> = {};
  for (const [name, value] of Object.entries(response.headers)) {
    const { lower, variable, isOwn } = headerNames(name);
    variables.set(variable, value);
    if (isOwn || hidden.includes(lower)) continue;
    passed[name] = lower === 'location' ? rewriteLocation(context, value, to) : value;
  }
  const type = response.headers['Content-Type'] ?? response.headers['content-type'];
  const own = buildResponse(context, status, body, type ?? 'text/plain');
  const length = request.method === 'HEAD' ? response.headers['Content-Length'] : undefined;
  if (length !== undefined) passed['Content-Length'] = length;
  return {
    type: own.type,
    status,
    reason,
    headers: Object.assign(own.headers, passed),
    body: own.body,
  };
}

/** `proxy_redirect`. By default, it replaces the URL of `proxy_pass` by the location's prefix. */
function rewriteLocation(context: NginxRequest, location: string, to: string): string {
  const rules = findDirectives(context.scope, 'proxy_redirect').map(({ args }) => args);
  const usual = target.exec(to)?.[3] === undefined ? [`${to}/`, '/'] : [to, context.prefix];
  for (const rule of rules.length === 0 ? [['default']] : rules) {
    const [from = '', replacement] = rule[0] === 'default' ? usual : rule;
    if (replacement === undefined) break;
    const found = from.startsWith('~')
      ? compilePattern(from.replace(/^~\*?/, ''), from[1] === '*').exec(location)
      : undefined;
    setCaptures(context, found);
    const start = expandNginxVariables(context, from);
    const rest = found ? '' : location.startsWith(start) ? location.slice(start.length) : undefined;
    if (rest !== undefined)
      return absoluteLocation(context, expandNginxVariables(context, replacement) + rest);
  }
  return location;
}
