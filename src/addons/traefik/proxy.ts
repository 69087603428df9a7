/** Traefik's entry points: they end TLS, choose a router, and forward to its servers in turn. */
import type { Connection, Process } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpResponse,
  isHttpRequest,
  isHttpResponse,
} from '../../host/net/http.ts';
import { listenOrExit, pathOf } from '../../images/http-server.ts';
import { matchesHost } from '../../images/nginx/server.ts';
import { fromTlsRequest, toTlsResponse } from '../../k8s/client/tls-port.ts';
import { presentCertificate } from '../../host/net/server-certificate.ts';
import type { Certificate } from '../../lib/x509/certificate.ts';
import { handshakeProblem } from '../../lib/x509/verify.ts';
import { type Router, matches } from './routers.ts';

type Reply = (response: HttpResponse) => void;

const plain = { 'Content-Type': 'text/plain; charset=utf-8' };

/** The self-signed certificate for a host that no Secret covers. */
const defaultCertificate: Certificate = {
  commonName: 'TRAEFIK DEFAULT CERT',
  organizations: [],
  issuer: 'TRAEFIK DEFAULT CERT',
  names: ['traefik.default'],
};

export class TraefikProxy {
  /** The highest priority first. */
  routers: readonly Router[] = [];
  certificates: readonly Certificate[] = [];
  private readonly process: Process;
  private readonly isStrict: boolean;
  private readonly turns = new WeakMap<Router, number>();

  constructor(process: Process, isStrict: boolean) {
    this.process = process;
    this.isStrict = isStrict;
  }

  listen(entryPoint: string, address: string): void {
    listenOrExit(this.process, address, () => ({
      received: (payload, from) => this.receive(entryPoint, payload, from),
    }));
  }

  private receive(entryPoint: string, payload: unknown, from: Connection): void {
    const tls = fromTlsRequest(payload);
    const request = tls?.request ?? payload;
    const reply: Reply = (response) => {
      if (from.isOpen)
        from.send(
          tls ? toTlsResponse(tls.id, response) : response,
          `${response.status} ${response.reason}`,
        );
    };
    if (!isHttpRequest(request)) return reply(httpResponse(400, '400 Bad Request', plain));
    const certificate = tls && this.certificateFor(tls.hello?.serverName ?? tls.trust?.host ?? '');
    if (tls && presentCertificate(from, tls, certificate)) return;
    const problem =
      certificate && tls.trust && handshakeProblem(certificate, tls.trust, this.process.site);
    if (problem) return reply(httpResponse(0, problem));
    const [path, host = ''] = [pathOf(request), request.headers['host']];
    if (entryPoint === 'traefik' && path === '/ping') return reply(httpResponse(200, 'OK', plain));
    const name = host.toLowerCase().replace(/:\d+$/, '');
    const router = this.routers.find(
      (one) =>
        (one.entryPoints?.includes(entryPoint) ?? entryPoint !== 'traefik') &&
        (one.isTls || entryPoint === 'websecure') === (tls !== undefined) &&
        matches(one, name, path, this.isStrict),
    );
    if (router === undefined) return reply(httpResponse(404, '404 page not found\n', plain));
    const headers = {
      ...request.headers,
      'x-forwarded-for': from.remote.ip,
      'x-forwarded-host': host,
      'x-forwarded-proto': tls ? 'https' : 'http',
      'x-real-ip': from.remote.ip,
    };
    this.forward(router, { ...request, headers, acceptsStream: false }, reply);
  }

  private certificateFor(host: string): Certificate {
    const found = this.certificates.find(({ names, commonName }) =>
      (names ?? [commonName]).some((name) => matchesHost(name, host)),
    );
    return found ?? defaultCertificate;
  }

  private forward(router: Router, request: HttpRequest, reply: Reply): void {
    const turn = this.turns.get(router) ?? 0;
    this.turns.set(router, turn + 1);
    const server = router.servers[turn % router.servers.length];
    const { service } = router;
    if (server === undefined) {
      const { calls } = this.process.machine;
      calls.fail(calls.current, { host: service.name, service }, 'no-address');
      return reply(httpResponse(503, 'no available server\n', plain));
    }
    let isAnswered = false;
    this.process.net.connect(
      this.process,
      server,
      {
        opened: (open) => open.send(request, `${request.method} ${request.path}`),
        received: (payload, open) => {
          isAnswered = true;
          open.close();
          reply(isHttpResponse(payload) ? payload : httpResponse(500, 'Internal Server Error'));
        },
        closed: (reason) => {
          if (isAnswered) return;
          reply(
            reason === 'timeout'
              ? httpResponse(504, 'Gateway Timeout')
              : httpResponse(502, 'Bad Gateway'),
          );
        },
      },
      { timeoutMs: 30_000, target: { host: server.ip, port: server.port, service } },
    );
  }
}
