/** Traefik's whoami, which describes itself and the request that it got. */
import { canonicalHeaderName } from '../lib/go/header-name.ts';
import { type Connection, executable, type Process, type Program } from '../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { parseGoDuration } from '../lib/go/duration.ts';
import { missingPage } from './described/missing-page.ts';
import { defineImage } from './define-image.ts';
import { goHeadersOf, pathOf, queryOf, sendResponse, serveHttp } from './http-server.ts';
import { slashTime } from './log-times.ts';
import { readGoFlags } from './options.ts';
import { whoamiFlags } from './settings.ts';
import { tagsMatching } from './releases.ts';

const MB = 1_000_000;
const plain = { 'Content-Type': 'text/plain; charset=utf-8' };

const whoami: Program = {
  name: 'whoami',
  onSigterm: 'go',
  earlierOnSigterm: 'default',
  start: (process) => {
    const options = readGoFlags(process, whoamiFlags);
    if (options === undefined) return {};
    const port = options.value('port') ?? process.env['WHOAMI_PORT_NUMBER'] ?? '80';
    const name = options.value('name') ?? process.env['WHOAMI_NAME'];
    process.printError(`${slashTime(process.site.clock)} Starting up on port ${port}\n`);
    let healthStatus = 200;
    /** The responses that `?wait=` delays, with the time at which each is due. */
    let delayed: { readonly at: number; send(): void }[] = [];
    serveHttp(process, `:${port}`, (request, connection) => {
      const path = pathOf(request);
      if (path === '/bench') return httpResponse(200, '1', { 'Content-Type': 'text/plain' });
      if (path === '/api') return describeAsJson(process, name, request, connection);
      if (/^\/(data|echo)$/.test(path)) return missingPage(process, 'traefik/whoami', path, 501);
      if (path === '/health') {
        if (request.method !== 'POST') return httpResponse(healthStatus, '');
        if (!/^\s*[1-5]\d\d\s*$/.test(request.body)) return httpResponse(400, '');
        healthStatus = Number(request.body);
        return httpResponse(200, '');
      }
      const response = describe(process, name, request, connection);
      const waitMs = parseGoDuration(queryOf(request, 'wait') ?? '0s') ?? 0;
      if (waitMs <= 0) return response;
      delayed.push({
        at: process.site.now + waitMs,
        send: () => sendResponse(connection, request, response),
      });
      process.after(waitMs, {});
      return undefined;
    });
    return {
      receive: () => {
        const due = delayed.filter(({ at }) => at <= process.site.now + 1);
        delayed = delayed.filter((one) => !due.includes(one));
        for (const one of due) one.send();
      },
    };
  },
};

const wantsEnvironment = (request: HttpRequest): boolean =>
  /^(1|t|true)$/i.test(queryOf(request, 'env') ?? '');

function describeAsJson(
  { env, net }: Process,
  name: string | undefined,
  request: HttpRequest,
  { remote }: Connection,
): HttpResponse {
  const fields = {
    hostname: env['HOSTNAME'],
    ip: ['127.0.0.1', net.ip ?? []].flat(),
    headers: goHeadersOf(request),
    url: request.path,
    host: request.headers['host'],
    method: request.method,
    name,
    remoteAddr: `${remote.ip}:${remote.port}`,
    environ: wantsEnvironment(request) ? env : undefined,
  };
  return httpResponse(200, `${JSON.stringify(fields)}\n`, { 'Content-Type': 'application/json' });
}

function describe(
  process: Process,
  name: string | undefined,
  request: HttpRequest,
  { remote }: Connection,
): HttpResponse {
  const { host = '', 'user-agent': agent = '', ...headers } = request.headers;
  const lines = [
    ...(name === undefined ? [] : [`Name: ${name}`]),
    `Hostname: ${process.env['HOSTNAME'] ?? 'localhost'}`,
    'IP: 127.0.0.1',
    `IP: ${process.net.ip ?? ''}`,
    `RemoteAddr: ${remote.ip}:${remote.port}`,
    `${request.method} ${request.path} HTTP/1.1`,
    `Host: ${host}`,
    `User-Agent: ${agent}`,
    ...Object.keys(headers)
      .sort()
      .map((header) => `${canonicalHeaderName(header)}: ${headers[header]}`),
    '',
    request.body,
  ];
  const variables = wantsEnvironment(request) ? Object.entries(process.env) : [];
  const ending = variables.map((pair) => `${pair.join('=')}\n`).join('');
  return httpResponse(200, lines.join('\n') + ending, plain);
}

export const whoamiImage = defineImage({
  repository: 'traefik/whoami',
  entrypoint: ['/whoami'],
  sizeBytes: 2.9 * MB,
  ports: [80],
  files: { '/whoami': executable('whoami') },
  programs: { '/whoami': whoami },
  tags: { 'v1.10': {}, 'v1.11': {}, latest: {} },
  unlistedTag: tagsMatching(/^v1\.([6-9]|1[01])(\.[0-4])?$/),
});
