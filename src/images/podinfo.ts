/** podinfo, the sample application of many guides to Helm and Flux. */
import { type Connection, type Process, type Program, sleep } from '../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  httpResponse,
} from '../host/net/http.ts';
import { formatTime } from '../kernel/calendar.ts';
import { TaskGroup } from '../host/processes/task-group.ts';
import type { Coroutine } from '../kernel/index.ts';
import { formatNote } from '../lib/notes/format.ts';
import { sendTo } from './described/calls.ts';
import { missingPage } from './described/missing-page.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { goHeadersOf, pathOf, sendResponse, serveHttp } from './http-server.ts';
import { readGoFlags } from './options.ts';
import { releaseTags, tagged } from './releases.ts';
import { podinfoFlags, podinfoVariables } from './settings.ts';
import { reportEnvironment } from './environment.ts';
import { hasCorrection } from '../lib/corrections.ts';

const plain = { 'Content-Type': 'text/plain; charset=utf-8' };
const json = {
  'Content-Type': 'application/json; charset=utf-8',
  'X-Content-Type-Options': 'nosniff',
};

/** The time for which podinfo keeps serving after SIGTERM, while its probes fail. */
const drainMs = 3_000;

const jsonResponse = (status: number, value: unknown): HttpResponse =>
  httpResponse(status, JSON.stringify(value, undefined, 2), json);

/** The other paths of the real server. */
const documentedPaths =
  /^\/(api\/echo|cache|chunked|configs|debug|delay|echo|headers|metrics|panic|readyz|status|store|swagger|token|ws)\b/;

/** Answers the paths that echo a request or cause a fault. Returns undefined for any other. */
function* testPage(
  process: Process,
  request: HttpRequest,
  state: { isDisabled: boolean },
): Coroutine<HttpResponse | undefined> {
  const path = pathOf(request);
  const number = Number(path.split('/')[2]);
  if (path === '/headers') return jsonResponse(200, goHeadersOf(request));
  if (/^(\/api)?\/echo$/.test(path)) return httpResponse(202, request.body, plain);
  if (/^\/status\/[2-5]\d\d$/.test(path)) return jsonResponse(number, { status: number });
  if (/^\/delay\/\d{1,4}$/.test(path)) {
    yield* sleep(number * 1000);
    return jsonResponse(200, { delay: number });
  }
  if (/^\/readyz\/(en|dis)able$/.test(path)) {
    if (request.method !== 'POST') return httpResponse(405, '');
    state.isDisabled = path.endsWith('disable');
    return httpResponse(202, '');
  }
  if (path === '/panic') process.end(255);
  return undefined;
}

/** Serves information about itself as JSON. */
const podinfoServer = (version: string): Program => ({
  name: 'podinfo',
  onSigterm: 'handler',
  start: (process) => {
    const { env } = process;
    const options = readGoFlags(process, podinfoFlags);
    if (options === undefined) return {};
    reportEnvironment(process, podinfoVariables);
    const port = options.value('port') ?? '9898';
    const message =
      options.value('ui-message') ??
      env['PODINFO_UI_MESSAGE'] ??
      `greetings from podinfo v${version}`;
    const about = {
      hostname: env['HOSTNAME'] ?? '',
      version,
      revision: 'unknown',
      color: options.value('ui-color') ?? env['PODINFO_UI_COLOR'] ?? '#34577c',
      logo: 'https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif',
      message,
      goos: 'linux',
      goarch: 'amd64',
      runtime: 'go1.24.3',
      num_goroutine: '8',
      num_cpu: String(process.machine.description.cpus),
    };
    const isReady = { status: 'OK' };
    const pages: Readonly<Record<string, unknown>> = {
      '/': about,
      '/api/info': about,
      '/healthz': isReady,
      '/readyz': isReady,
      '/version': { version, commit: 'unknown' },
      '/env': Object.entries(env).map(([name, value]) => `${name}=${value}`),
    };
    process.printError(
      `{"level":"info","ts":"${formatTime(process.site.clock)}","caller":"podinfo/main.go:153",` +
        `"msg":"Starting podinfo","version":"${version}","revision":"unknown","port":"${port}"}\n`,
    );
    let isStopping = false;
    const state = { isDisabled: false };
    const tasks = new TaskGroup(process);
    function* serveOther(request: HttpRequest, connection: Connection): Coroutine {
      const page = hasCorrection(process.machine, 'samplePages')
        ? yield* testPage(process, request, state)
        : undefined;
      if (process.isRunning)
        sendResponse(connection, request, page ?? missingPage(process, 'podinfo', pathOf(request)));
    }
    serveHttp(
      process,
      `${options.value('host') ?? env['PODINFO_HOST'] ?? ''}:${port}`,
      (request, connection) => {
        const path = pathOf(request);
        const page = pages[path];
        if ((isStopping && page === isReady) || (state.isDisabled && path === '/readyz'))
          return httpResponse(503, '');
        if (page !== undefined) return jsonResponse(200, page);
        if (!documentedPaths.test(path)) return httpResponse(404, '404 page not found\n', plain);
        tasks.start(serveOther(request, connection));
        return undefined;
      },
    );
    return {
      signal: (signal) => {
        if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
        isStopping = true;
        if (hasCorrection(process.machine, 'sigtermActions')) process.after(drainMs, {});
        else process.end(0);
        return true;
      },
      receive: () => process.end(0),
    };
  },
});

/** The client that the probes of podinfo's own manifests run. */
const podcli: Program = {
  name: 'podcli',
  *main(process) {
    const [, scheme, address] =
      /^check (http|tcp) (?:http:\/\/)?([^\s-]\S*)$/.exec(process.args.slice(1).join(' ')) ?? [];
    if (address === undefined || address.startsWith('https:')) {
      const what = 'podcli, except for "check http ADDRESS" and "check tcp ADDRESS",';
      process.printError(`${formatNote('notSimulated', { what })}\n`);
      return 1;
    }
    const response = yield* sendTo(process, `${scheme}://${address}`, httpRequest('GET', '/', {}));
    const isSuccess = typeof response !== 'string' && response.status < 400;
    const result =
      typeof response === 'string'
        ? { error: response }
        : scheme === 'http' && { 'status code': response.status };
    process.writeError(
      `check ${isSuccess ? 'succeed' : 'failed'}\t${JSON.stringify({ address, ...result })}\n`,
    );
    return isSuccess ? 0 : 1;
  },
};

const release = (version: string): TagDefinition => ({
  programs: { '/home/app/podinfo': podinfoServer(version), '/usr/local/bin/podcli': podcli },
});

const lastPatches = {
  '6.0': 4,
  '6.1': 8,
  '6.2': 3,
  '6.3': 6,
  '6.4': 1,
  '6.5': 4,
  '6.6': 3,
  '6.7': 1,
  '6.8': 0,
  '6.9': 4,
  '6.10': 2,
  '6.11': 2,
  '6.12': 0,
  '6.13': 0,
  '6.14': 1,
};

const laterTags = () => ({ ...releaseTags(lastPatches, release), latest: release('6.14.1') });

const podinfo = defineImage({
  repository: 'stefanprodan/podinfo',
  command: ['./podinfo'],
  workingDir: '/home/app',
  sizeBytes: 24_000_000,
  layers: 8,
  ports: [9898],
  userLand: 'alpine-curl',
  memoryBytes: 16_000_000,
  ...release('6.9.0'),
  tags: tagged('latest 6.9.0 6.8.0 6.7.1 6.7.0 6.6.0 6.5.0 6.4.0 6.3.0 6.0.0 5.0.0'),
  laterTags,
});

export const podinfoImages = [
  podinfo,
  { ...podinfo, repository: 'ghcr.io/stefanprodan/podinfo', tags: {} },
];
