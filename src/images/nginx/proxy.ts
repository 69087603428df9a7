/** `proxy_pass`: src/http/modules/ngx_http_proxy_module.c and the upstream module. Plain HTTP only. */
import { type HttpRequest, type HttpResponse, isHttpResponse } from '../../host/net/http.ts';
import type { CloseReason, Connection, Endpoint } from '../../host/socket.ts';
import { type NginxConfig, parseHostPort, findDirectives, directiveArgs } from './configuration.ts';
import { addedHeaders, buildResponse, defaultStatusPage } from './pages.ts';
import { logRequestError, expandNginxVariables, type NginxRequest } from './request.ts';
import { byteLength } from '../../kernel/bytes.ts';

/**
 * The services that proxying needs from the master: resolved addresses, round robin, and timers.
 */
export interface ProxyRuntime {
  addressOf(host: string): string | undefined;
  /** Returns the next value of an upstream's round-robin counter. */
  nextIndex(upstream: string): number;
  /** Calls back after `ms`. Returns a function that cancels the timer. */
  setTimer(ms: number, call: () => void): () => void;
}

const target = /^https?:\/\/([^/:]+(?::\d+)?)(\/.*)?$/;

/** Returns the host names that must resolve before nginx starts. */
export function upstreamHostsOf({
  http,
  upstreams,
}: NginxConfig): { host: string; place: string }[] {
  const found: { host: string; place: string }[] = [];
  const walk = (directives: NginxConfig['main']) => {
    for (const {
      name,
      args: [first = ''],
      block,
      location: place,
    } of directives) {
      if (name === 'upstream') {
        for (const { name: inner, args, location: at } of block ?? [])
          if (inner === 'server')
            found.push({ host: parseHostPort(args[0] ?? '').host, place: at });
      } else if (block !== undefined) walk(block);
      const host =
        name === 'proxy_pass' && !first.includes('$')
          ? target.exec(first)?.[1]?.split(':')[0]
          : undefined;
      if (host !== undefined && !upstreams.has(host)) found.push({ host, place });
    }
  };
  walk(http.directives);
  return found;
}

/** Proxies a request to the upstream's servers in turn, until one responds. */
export function proxyPass(
  context: NginxRequest,
  to: string,
  { upstreams }: NginxConfig,
  peers: ProxyRuntime,
  done: (response: HttpResponse) => void,
): void {
  const [, authority = '', path] = target.exec(expandNginxVariables(context, to)) ?? [];
  const servers = upstreams.get(authority)?.servers ?? [parseHostPort(authority)];
  const request = requestFor(context, authority, path);
  const first = peers.nextIndex(authority);
  const attempt = (round: number, status: number): void => {
    if (round >= servers.length) return done(defaultStatusPage(context, status));
    const { host, port } = servers[(first + round) % servers.length] as {
      host: string;
      port: number;
    };
    const ip = peers.addressOf(host);
    if (ip === undefined) {
      logRequestError(context, `no resolver defined to resolve ${host}`);
      return attempt(round + 1, 502);
    }
    context.upstream = `http://${ip}:${port}${request.path}`;
    sendUpstream(context, { ip, port }, request, peers, (response, failure) =>
      response === undefined
        ? attempt(round + 1, failure)
        : done(toClientResponse(context, response)),
    );
  };
  attempt(0, 502);
}

function requestFor(
  context: NginxRequest,
  authority: string,
  path: string | undefined,
): HttpRequest {
  const { request, uri, args, prefix, scope } = context;
  const query = args === '' ? '' : `?${args}`;
  const headers: Record<string, string> = {
    ...request.headers,
    host: authority,
    connection: 'close',
  };
  for (const {
    args: [name = '', value = ''],
  } of findDirectives(scope, 'proxy_set_header')) {
    const text = expandNginxVariables(context, value.replaceAll('$proxy_host', authority));
    if (text === '') delete headers[name.toLowerCase()];
    else headers[name.toLowerCase()] = text;
  }
  const rest =
    path === undefined ? uri : path + uri.slice(prefix.startsWith('/') ? prefix.length : 0);
  return { ...request, headers, path: rest + query };
}

const milliseconds = (context: NginxRequest, name: string): number => {
  const [, count = '60', unit = 's'] =
    /^(\d+)(ms|s|m)?$/.exec(directiveArgs(context.scope, name)?.[0] ?? '60s') ?? [];
  return Number(count) * ({ ms: 1, s: 1000, m: 60_000 }[unit] ?? 1000);
};

const failures: Readonly<Partial<Record<CloseReason, string>>> = {
  refused: 'connect() failed (111: Connection refused) while connecting to upstream',
  unreachable: 'connect() failed (113: Host is unreachable) while connecting to upstream',
  timeout: 'upstream timed out (110: Connection timed out) while connecting to upstream',
  closed: 'upstream prematurely closed connection while reading response header from upstream',
  reset:
    'recv() failed (104: Connection reset by peer) while reading response header from upstream',
};

function sendUpstream(
  context: NginxRequest,
  remote: Endpoint,
  request: HttpRequest,
  peers: ProxyRuntime,
  done: (response: HttpResponse | undefined, status: number) => void,
): void {
  const { process } = context;
  let isOver = false;
  const startedAt = process.site.now;
  const end = (response: HttpResponse | undefined, problem = '', status = 502) => {
    if (isOver) return;
    isOver = true;
    stop();
    if (response === undefined) logRequestError(context, problem);
    done(response, status);
  };
  const connection: Connection = process.net.connect(
    process,
    remote,
    {
      opened: (open) => open.send(request, `${request.method} ${request.path}`),
      received: (payload, open) => {
        open.close();
        if (isHttpResponse(payload)) {
          context.variables.set('upstream_status', String(payload.status));
          context.variables.set('upstream_response_length', String(byteLength(payload.body)));
          context.variables.set(
            'upstream_response_time',
            ((process.site.now - startedAt) / 1000).toFixed(3),
          );
          end(payload);
        } else
          end(
            undefined,
            'upstream sent no valid HTTP/1.0 header while reading response header from upstream',
          );
      },
      closed: (reason) => end(undefined, failures[reason], reason === 'timeout' ? 504 : 502),
    },
    { timeoutMs: milliseconds(context, 'proxy_connect_timeout') },
  );
  const stop = peers.setTimer(milliseconds(context, 'proxy_read_timeout'), () => {
    connection.close();
    end(
      undefined,
      'upstream timed out (110: Connection timed out) while reading response header from upstream',
      504,
    );
  });
}

/** Returns the upstream's response with nginx's own headers replacing the upstream's. */
function toClientResponse(context: NginxRequest, response: HttpResponse): HttpResponse {
  const own = buildResponse(
    context,
    response.status,
    response.body,
    response.headers['Content-Type'] ?? 'text/plain',
  );
  const hidden =
    /^(server|date|connection|content-length|content-type|keep-alive|transfer-encoding|x-accel-.*)$/i;
  const rest = Object.fromEntries(
    Object.entries(response.headers).filter(([name]) => !hidden.test(name)),
  );
  return {
    ...own,
    reason: response.reason,
    headers: { ...own.headers, ...rest, ...addedHeaders(context, response.status) },
  };
}
