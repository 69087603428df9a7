/** The shop's requests to the services that it depends on. */
import type { Process } from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { goRequestError } from '../../host/net/go-errors.ts';
import { type HttpRequest, httpRequest, isHttpResponse } from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ShopSettings, Upstream } from './settings.ts';

export interface PageFailure {
  readonly status: number;
  readonly message: string;
}

/** How long a resolved name is kept. */
const addressTtlMs = 5_000;
/** The most services in one chain of requests. It ends a cycle. */
const maxForwards = 5;

export class UpstreamClient {
  private readonly process: Process;
  private readonly settings: ShopSettings;
  private readonly addresses = new Map<string, { readonly ip: string; readonly until: number }>();

  constructor(process: Process, settings: ShopSettings) {
    this.process = process;
    this.settings = settings;
  }

  /** Calls the upstreams in turn on behalf of a request, and returns each one's first line, or the first failure. */
  *callAll(upstreams: readonly Upstream[], cause: HttpRequest): Coroutine<PageFailure | string[]> {
    const lines: string[] = [];
    for (const upstream of upstreams) {
      const result = yield* this.call(upstream, cause);
      if (typeof result !== 'string')
        return { ...result, message: `Get "${upstream.url}": ${result.message}` };
      lines.push(result.split('\n', 1).join(''));
    }
    return lines;
  }

  private *call(upstream: Upstream, cause: HttpRequest): Coroutine<PageFailure | string> {
    const { process, settings } = this;
    const { host, port, path } = upstream;
    const forwards = Math.min(maxForwards, Number(cause.headers['max-forwards'] ?? maxForwards));
    if (!(forwards > 0)) return { status: 502, message: 'the upstreams form a loop' };
    const deadline = process.site.now + settings.UPSTREAM_TIMEOUT_MS;
    const ip = yield* this.addressOf(host, deadline);
    const timeoutMs = deadline - process.site.now;
    const target = { host, port };
    const parentCall = process.machine.calls.current;
    if (ip === undefined) {
      process.machine.calls.fail(parentCall, target, 'unresolved');
      const reason = timeoutMs < 1 ? 'i/o timeout' : 'no such host';
      return { status: 502, message: `dial tcp: lookup ${host}: ${reason}` };
    }
    const request = httpRequest('GET', path, {
      host,
      'user-agent': settings.NAME,
      'max-forwards': String(forwards - 1),
      ...(settings.UPSTREAM_TOKEN !== '' && { authorization: `Bearer ${settings.UPSTREAM_TOKEN}` }),
    });
    const options = {
      note: `GET ${path}`,
      timeoutMs,
      detail: 'brief',
      parentCall,
      target,
    } as const;
    const result = yield* exchange(process, { ip, port }, request, options);
    if (result.type === 'failure') {
      const status = result.reason === 'late' ? 504 : 502;
      return { status, message: goRequestError({ ip, port }, result) };
    }
    if (!isHttpResponse(result.payload)) return { status: 502, message: 'malformed HTTP response' };
    const { status, reason, body } = result.payload;
    return status < 400 ? body : { status: 502, message: `${status} ${reason}` };
  }

  private *addressOf(host: string, deadline: number): Coroutine<string | undefined> {
    const { site } = this.process;
    const known = this.addresses.get(host);
    if (known !== undefined && known.until > site.now) return known.ip;
    const ip = yield* resolve(this.process, host, deadline);
    if (ip !== undefined) this.addresses.set(host, { ip, until: site.now + addressTtlMs });
    return ip;
  }
}
