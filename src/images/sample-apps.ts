/** Small servers that the documentation's examples use. */
import { executable } from '../host/files/executable.ts';
import type { ConnectionHandler, Process, Program, SigtermAction } from '../host/index.ts';
import { type HttpRequest, httpResponse } from '../host/net/http.ts';
import { errnoMessage, errnoNumber } from '../host/files/errno.ts';
import { formatMicroTime } from '../kernel/calendar.ts';
import { hasCorrection } from '../lib/corrections.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { listenOrExit, pathOf, serveHttp } from './http-server.ts';
import { readGoFlags } from './options.ts';
import { fluentdVariables, httpEchoFlags } from './settings.ts';
import { debianApacheImage, startDebianApache } from './apache/debian.ts';
import { slashTime } from './log-times.ts';
import { answerHealthCheck } from '../host/net/grpc.ts';
import { tagsMatching } from './releases.ts';
import { cpuCosts } from './cpu-costs.ts';
import { reportEnvironment } from './environment.ts';

const MB = 1_000_000;
const hostname = (process: Process): string => process.env['HOSTNAME'] ?? 'localhost';
const plain = { 'Content-Type': 'text/plain; charset=utf-8' };

const helloApp = (version: string): Program => ({
  name: 'hello-app',
  onSigterm: 'go',
  earlierOnSigterm: { exitCode: 2, signals: ['SIGTERM'] },
  start: (process) => {
    const port = Number(process.env['PORT'] ?? '8080');
    const log = (text: string) => process.printError(`${slashTime(process.site.clock)} ${text}\n`);
    log(`Server listening on port ${port}`);
    serveHttp(process, port, (request) => {
      log(`Serving request: ${pathOf(request)}`);
      const body = `Hello, world!\nVersion: ${version}\nHostname: ${hostname(process)}\n`;
      return httpResponse(200, body, plain);
    });
    return {};
  },
});

const helloTags = {
  '1.0': { programs: { '/hello-app': helloApp('1.0.0') } },
  '2.0': { programs: { '/hello-app': helloApp('2.0.0') } },
};

export const helloAppImage = defineImage({
  repository: 'gcr.io/google-samples/hello-app',
  entrypoint: ['/hello-app'],
  sizeBytes: 11.6 * MB,
  ports: [8080],
  tags: helloTags,
});

export const helloAppNew = defineImage({
  repository: 'us-docker.pkg.dev/google-samples/containers/gke/hello-app',
  entrypoint: ['/hello-app'],
  sizeBytes: 11.6 * MB,
  ports: [8080],
  tags: helloTags,
});

/** Formats the current time as JavaScript's `toISOString` does. */
const isoTime = (process: Process): string =>
  formatMicroTime(process.site.clock).replace(/\d{3}Z$/, 'Z');

/** The server of "Learn Kubernetes Basics". */
const bootcamp = (version: number): Program => ({
  name: 'node',
  onSigterm: 'default',
  start: (process) => {
    const host = hostname(process);
    const startedAt = process.site.now;
    let requests = 0;
    process.print(
      `Kubernetes Bootcamp App Started At: ${isoTime(process)} | Running On:  ${host} \n\n`,
    );
    serveHttp(process, 8080, () => {
      requests += 1;
      const uptime = Math.round(process.site.now - startedAt) / 1000;
      process.print(
        `Running On: ${host} | Total Requests: ${requests} | App Uptime: ${uptime} seconds | ` +
          `Log Time: ${isoTime(process)}\n`,
      );
      const page = `Hello Kubernetes bootcamp! | Running on: ${host} | v=${version}\n`;
      return httpResponse(200, page, { 'Content-Type': 'text/plain' });
    });
    return {};
  },
});

/** The file that the tutorial has learners print. It describes the server, but does not drive it. */
const bootcampSource = (
  version: number,
): string => `// Kubarium's version of this file. Changing it has no effect.
var http = require('http');
var host = process.env.HOSTNAME;
var startedAt = Date();
var requests = 0;

http.createServer(function (request, response) {
  requests += 1;
  response.writeHead(200, { 'Content-Type': 'text/plain' });
  response.end('Hello Kubernetes bootcamp! | Running on: ' + host + ' | v=${version}\\n');
  console.log('Running On:', host, '| Total Requests:', requests,
    '| App Uptime:', process.uptime(), 'seconds | Log Time:', Date());
}).listen(8080, function () {
  console.log('Kubernetes Bootcamp App Started At:', startedAt, '| Running On: ', host, '\\n');
});
`;

const bootcampImage = (repository: string, versions: readonly number[]) =>
  defineImage({
    repository,
    command: ['node', 'server.js'],
    sizeBytes: 83.6 * MB,
    layers: 9,
    ports: [8080],
    userLand: 'debian',
    memoryBytes: 30 * MB,
    cpu: cpuCosts.nodeJs,
    tags: Object.fromEntries(
      versions.map((version) => [
        `v${version}`,
        {
          programs: { '/usr/local/bin/node': bootcamp(version) },
          get files() {
            return { '/server.js': bootcampSource(version) };
          },
        },
      ]),
    ),
  });

/** The tutorial pulls v2 from a personal repository. v10 deliberately does not exist. */
export const kubernetesBootcamp = bootcampImage(
  'gcr.io/google-samples/kubernetes-bootcamp',
  [1, 2],
);
export const updatedBootcamp = bootcampImage('docker.io/jocatalin/kubernetes-bootcamp', [1, 2]);

const httpEchoProgram: Program = {
  name: 'http-echo',
  onSigterm: { exitCode: 2 },
  earlierOnSigterm: { exitCode: 0 },
  start: (process) => {
    const options = readGoFlags(process, httpEchoFlags);
    if (options === undefined) return {};
    const text = options.value('text') ?? process.env['ECHO_TEXT'];
    if (text === undefined || text === '') {
      process.printError('Missing -text option!\n');
      process.end(127);
      return {};
    }
    const address = options.value('listen') ?? ':5678';
    const status = Number(options.value('status-code') ?? 200);
    const log = (line: string) => process.printError(`${slashTime(process.site.clock)} ${line}\n`);
    log(`[INFO] server is listening on ${address}`);
    serveHttp(process, address, (request, connection) => {
      if (pathOf(request) === '/health') return httpResponse(200, '{"status":"ok"}\n', plain);
      log(
        `${request.headers['host'] ?? ''} ${connection.remote.ip}:${connection.remote.port} ` +
          `"${request.method} ${request.path} HTTP/1.1" ${status} ${text.length + 1} ` +
          `"${request.headers['user-agent'] ?? ''}" 20µs`,
      );
      return httpResponse(status, `${text}\n`, { 'X-App-Name': 'http-echo', ...plain });
    });
    return {
      signal: (signal) => {
        if (signal === 'SIGTERM' || signal === 'SIGINT')
          log('[INFO] received interrupt, shutting down...');
        return false;
      },
    };
  },
};

export const httpEcho = defineImage({
  repository: 'hashicorp/http-echo',
  entrypoint: ['/http-echo'],
  user: '65532',
  sizeBytes: 4.0 * MB,
  ports: [5678],
  programs: { '/http-echo': httpEchoProgram },
  tags: { '0.2.3': {}, '1.0': {}, '1.0.0': {}, latest: {} },
});

const nginxExit: SigtermAction = { exitCode: 0, signals: ['SIGTERM', 'SIGQUIT'] };

const echoServer: Program = {
  name: 'nginx',
  onSigterm: nginxExit,
  start: (process) => {
    process.print(
      'Generating self-signed cert\nGenerating a 2048 bit RSA private key\n' +
        "writing new private key to '/certs/privateKey.key'\n-----\nStarting nginx\n",
    );
    const folder = '/var/lib/nginx/proxy';
    const error = process.files.makeDirectory(folder);
    if (error !== undefined) {
      process.printError(
        `nginx: [emerg] mkdir() "${folder}" failed (${errnoNumber(error)}: ${errnoMessage(error)})\n`,
      );
      process.end(1);
      return {};
    }
    serveHttp(process, 8080, (request, { remote }) =>
      httpResponse(200, echoPage(process, request, remote.ip), { ...plain, Server: 'echoserver' }),
    );
    return {};
  },
};

const podVariables = {
  'node name': 'NODE_NAME',
  'pod name': 'POD_NAME',
  'pod namespace': 'POD_NAMESPACE',
  'pod IP': 'POD_IP',
};

const podInformation = ({ env }: Process): readonly string[] =>
  env['POD_NAME'] === undefined
    ? ['\t-no pod information available-']
    : Object.entries(podVariables).map(([label, name]) => `\t${label}:\t${env[name] ?? 'N/A'}`);

function echoPage(process: Process, request: HttpRequest, client: string): string {
  const [path = '/', query = ''] = request.path.split('?');
  const host = request.headers['host'] ?? '';
  const headers = Object.entries(request.headers)
    .map(([name, value]) => `\t${name}=${value}`)
    .sort();
  return [
    '',
    '',
    `Hostname: ${hostname(process)}`,
    '',
    'Pod Information:',
    ...podInformation(process),
    '',
    'Server values:',
    '\tserver_version=nginx: 1.13.3 - lua: 10008',
    '',
    'Request Information:',
    `\tclient_address=${client}`,
    `\tmethod=${request.method}`,
    `\treal path=${path}`,
    `\tquery=${query}`,
    '\trequest_version=1.1',
    '\trequest_scheme=http',
    `\trequest_uri=http://${host}:8080${request.path}`,
    '',
    'Request Headers:',
    ...headers,
    '',
    'Request Body:',
    request.body === '' ? '\t-no body in request-' : request.body,
    '',
    '',
  ].join('\n');
}

/** The later images start nginx from a shell script, which is PID 1 and passes on no signal. */
const scriptedEchoServer: TagDefinition = {
  programs: {
    '/usr/sbin/nginx': { ...echoServer, onSigterm: 'default', earlierOnSigterm: nginxExit },
  },
};

export const echoServerImage = defineImage({
  repository: 'registry.k8s.io/echoserver',
  command: ['nginx'],
  sizeBytes: 42.5 * MB,
  cpu: cpuCosts.webServer,
  layers: 9,
  ports: [8080],
  userLand: 'debian',
  programs: { '/usr/sbin/nginx': echoServer },
  tags: { '1.4': {}, '1.9': scriptedEchoServer, '1.10': scriptedEchoServer },
  unlistedTag: tagsMatching(/^1\.[0-8]$/),
});

const hpaExample: Program = {
  name: 'apache2',
  onSigterm: 'handler',
  start: (process) => {
    const html = { 'Content-Type': 'text/html' };
    return startDebianApache(process, '2.4.10 (Debian) PHP/5.6.14', (request) =>
      hasCorrection(process.machine, 'missingPages') &&
      !/^\/+($|index\.php(\/|$))/.test(pathOf(request))
        ? httpResponse(404, '404 Not Found\n', html)
        : httpResponse(200, 'OK!', html),
    );
  },
};

export const hpaExampleImage = defineImage({
  repository: 'registry.k8s.io/hpa-example',
  ...debianApacheImage(0o755),
  command: ['apache2-foreground'],
  sizeBytes: 187 * MB,
  layers: 16,
  ports: [80],
  userLand: 'debian',
  memoryBytes: 12 * MB,
  cpu: { ...cpuCosts.php, requestMs: 25 },
  programs: { '/usr/local/bin/apache2-foreground': hpaExample },
  tags: { latest: {} },
});

/** Creates a program that accepts connections and by default never responds: enough for a probe. */
const listener = (
  name: string,
  onSigterm: SigtermAction,
  addressOf: (process: Process) => number | string,
  received: ConnectionHandler['received'] = () => undefined,
): Program => ({
  name,
  onSigterm,
  earlierOnSigterm: 'default',
  start: (process) => {
    listenOrExit(process, addressOf(process), () => ({ received }));
    return {};
  },
});

export const goProxy = defineImage({
  repository: 'registry.k8s.io/goproxy',
  entrypoint: ['/goproxy'],
  sizeBytes: 1.7 * MB,
  ports: [8080],
  programs: { '/goproxy': listener('goproxy', 'go', () => 8080) },
  tags: { '0.1': {} },
});

const etcdAddress = ({ args }: Process): string =>
  /--listen-client-urls[= ]https?:\/\/([^ ,]+)/.exec(args.join(' '))?.[1] ?? 'localhost:2379';

/** The documentation's Pod for gRPC probes. The cluster's own etcd is another image. */
export const etcdExample = defineImage({
  repository: 'registry.k8s.io/etcd',
  entrypoint: ['etcd'],
  sizeBytes: 98.9 * MB,
  ports: [2379],
  memoryBytes: 20 * MB,
  programs: {
    '/usr/local/bin/etcd': listener('etcd', { exitCode: 0 }, etcdAddress, answerHealthCheck),
  },
  tags: { '3.5.1-0': {} },
});

/** A log collector for Elasticsearch. It only prints its start-up messages. */
const fluentd: Program = {
  name: 'fluentd',
  onSigterm: { exitCode: 0 },
  start: (process) => {
    const stamp = formatMicroTime(process.site.clock).slice(0, 19).replace('T', ' ');
    const note = (text: string) => process.print(`${stamp} +0000 ${text}\n`);
    note('[info]: parsing config file is succeeded path="/etc/fluent/fluent.conf"');
    note('[info]: starting fluentd-1.5.1 pid=1 ruby="2.3.3"');
    note('[info]: #0 starting fluentd worker pid=11 ppid=1 worker=0');
    note('[info]: #0 fluentd worker is now running worker=0');
    note("[info]: Kubarium's fluentd reads no configuration and collects no logs");
    reportEnvironment(process, fluentdVariables);
    return {};
  },
};

export const fluentdImage = defineImage({
  repository: 'quay.io/fluentd_elasticsearch/fluentd',
  command: ['/entrypoint.sh'],
  sizeBytes: 93 * MB,
  layers: 7,
  userLand: 'debian-slim',
  memoryBytes: 80 * MB,
  cpu: { startMs: 500 },
  files: { '/usr/local/bin/fluentd': executable('fluentd') },
  programs: { '/entrypoint.sh': fluentd },
  tags: { 'v2.5.2': {}, 'v2.6.0': {}, 'v5.0.1': {}, latest: {} },
  unlistedTag: tagsMatching(/^v[2-5]\.\d\.\d$/),
});
