/** Sends hey's requests: resolves names, reuses connections and follows redirects. */
import { Inbox, type Process, select, take } from '../../host/index.ts';
import { goRequestError } from '../../host/net/go-errors.ts';
import type { HttpResponse } from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import {
  openVisitorStream,
  VisitorClient,
  type VisitorResult,
} from '../../host/net/visitor-client.ts';
import type { Endpoint } from '../../host/net/socket.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { maxVisitorRate } from '../../lib/traffic/visitors.ts';
import { hintFor } from '../../shell/commands/net/connection-pool.ts';
import {
  type ClientRequest,
  isPlainResponseToTls,
  requestTo,
  responseOf,
} from '../../shell/commands/net/http-messages.ts';
import { formatUrl, redirectTarget, type WebAddress } from '../../lib/web/url.ts';
import type { HeyOptions } from './options.ts';
import type { Sample } from './report.ts';

interface Answer extends Pick<Sample, 'dnsMs' | 'dialMs'> {
  readonly response: HttpResponse;
}

interface Server {
  readonly connections: VisitorClient;
  /** Its address, which is resolved again after a failure. */
  ip: string | undefined;
}

const maxRedirects = 10;
/** After this long without a connection, a note may say why. */
const hintAfterMs = 900;

export class HeyClient {
  private readonly process: Process;
  private readonly options: HeyOptions;
  private readonly stream: string;
  private readonly servers = new Map<string, Server>();
  private count = 0;
  private hasHinted = false;

  constructor(process: Process, options: HeyOptions) {
    this.process = process;
    this.options = options;
    const rate = options.workers * options.ratePerWorker || maxVisitorRate;
    process.machine.commands.reportChange(process.command, 'workspace');
    this.stream = openVisitorStream(process, options.url, rate);
  }

  /** Requests the URL once. Returns the error if there is no response. */
  *fetch(): Coroutine<Sample | string> {
    const { site, startedAt } = this.process;
    const sentAt = site.now;
    let { address, request, url } = this.options;
    const verb = request.method.charAt(0) + request.method.slice(1).toLowerCase();
    for (let redirects = 0; redirects < maxRedirects; redirects++) {
      const answer: Answer | string = yield* this.send(address, request);
      if (typeof answer === 'string') return `${verb} "${url}": ${answer}`;
      const { response, ...times } = answer;
      const { status, headers } = response;
      const location = /^30[12378]$/.test(String(status)) ? headers['Location'] : undefined;
      const next = location && redirectTarget(address, location);
      if (!next || !this.options.followsRedirects) {
        const bytes = Number(headers['Content-Length'] ?? 0);
        return {
          ...times,
          status,
          bytes,
          offsetMs: sentAt - startedAt,
          totalMs: site.now - sentAt,
        };
      }
      request = redirected(request, status, next.authority === address.authority);
      address = next;
      url = formatUrl(next);
    }
    return `${verb} "${url}": stopped after ${maxRedirects} redirects`;
  }

  private *send(address: WebAddress, request: ClientRequest): Coroutine<Answer | string> {
    const { process, stream } = this;
    const { timeoutMs, keepsAlive } = this.options;
    const { scheme, authority, host, port, path } = address;
    const url = `${scheme}://${authority}`;
    const server = this.servers.get(url) ?? {
      connections: new VisitorClient(process, keepsAlive),
      ip: undefined,
    };
    this.servers.set(url, server);
    const results = new Inbox<VisitorResult>();
    const start = { stream, number: (this.count += 1), path, url };
    const pending = server.connections.begin(start, { host, port }, timeoutMs, (result) =>
      results.push(result),
    );
    const ip =
      server.ip ?? (yield* resolve(process, host, pending.sentAt + (timeoutMs || Infinity)));
    const dnsMs = process.site.now - pending.sentAt;
    if (ip === undefined) {
      server.connections.fail(pending, 'unresolved');
      if (process.machine.description.role === 'workstation' || process.container === undefined)
        this.hint(
          `kubarium: ${host} is not known here. Only Pods resolve a Service's name, and hey does not reach the internet. Use a NodePort, or: kubectl run hey --rm -it --restart=Never --image=williamyeh/hey -- URL\n`,
        );
      return `dial tcp: lookup ${host}: ${dnsMs < 1_000 ? 'no such host' : 'i/o timeout'}`;
    }
    server.connections.send(pending, { ip, port }, requestTo(address, request));
    const early = yield* select([results], hintAfterMs);
    if (early === undefined && pending.connectMs === undefined)
      this.hint(hintFor(process, { ip, port })?.text);
    const result = (early?.value ?? (yield* take(results))) as VisitorResult;
    server.ip = result.problem === undefined ? ip : undefined;
    if (isPlainResponseToTls(address, result.payload))
      return 'http: server gave HTTP response to HTTPS client';
    const response = result.problem === undefined ? responseOf(result.payload) : undefined;
    if (response === undefined) return errorOf(result, { ip, port });
    return { response, dnsMs, dialMs: result.connectMs ?? 0 };
  }

  private hint(text: string | undefined): void {
    if (text === undefined || this.hasHinted) return;
    this.hasHinted = true;
    this.process.printError(text);
  }
}

/** Returns the request that follows a redirect. Only 307 and 308 keep the method and the body. */
function redirected(request: ClientRequest, status: number, isSameServer: boolean): ClientRequest {
  const keepsBody = status >= 307 || request.method === 'HEAD';
  const dropped = [
    ...(isSameServer ? [] : ['host', 'authorization']),
    ...(keepsBody ? [] : ['content-length']),
  ];
  const headers = Object.fromEntries(
    Object.entries(request.headers).filter(([name]) => !dropped.includes(name)),
  );
  return keepsBody ? { ...request, headers } : { method: 'GET', headers };
}

function errorOf({ problem }: VisitorResult, remote: Endpoint): string {
  if (problem === 'refused' || problem === 'unreachable' || problem === 'reset')
    return goRequestError(remote, { phase: 'connect', reason: problem });
  if (problem === 'timeout' || problem === 'unresolved')
    return goRequestError(remote, { phase: 'answer', reason: 'late' });
  return 'net/http: HTTP/1.x transport connection broken: malformed HTTP response';
}
