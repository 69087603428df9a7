/**
 * Servers whose page shows which Pod served it. Courses use them to demonstrate Services and
 * rollouts. They show the same details and read the same variables as the originals, but the pages
 * are new.
 */
import { normalizePath, type Process, type Program } from '../host/index.ts';
import { httpResponse } from '../host/net/http.ts';
import { hasCorrection } from '../lib/corrections.ts';
import { missingPage } from './described/missing-page.ts';
import { defineImage } from './define-image.ts';
import { pathOf, serveHttp } from './http-server.ts';
import { nginxEntrypoint, nginxProgram } from './nginx/program.ts';
import { logLinks } from './nginx/log-files.ts';
import { cpuCosts } from './cpu-costs.ts';
import { helloKubernetesVariables } from './settings.ts';
import { reportEnvironment } from './environment.ts';

const MB = 1_000_000;
const html = { 'Content-Type': 'text/html; charset=utf-8' };
const hostname = (process: Process): string => process.env['HOSTNAME'] ?? 'localhost';

interface PageColors {
  readonly background: string;
  readonly ink: string;
}
type Detail = readonly [name: string, value: string];

/** Renders a centred heading with details below. It uses no quotes, so nginx.conf can embed it. */
const pageOf = (
  title: string,
  heading: string,
  details: readonly Detail[],
  colors: PageColors,
): string =>
  `<!doctype html>
<html lang=en>
<meta charset=utf-8>
<meta name=viewport content=width=device-width>
<title>${title}</title>
<style>
body { display: grid; place-content: center; min-height: 100vh; margin: 0; padding: 1em; box-sizing: border-box;
  background: ${colors.background}; color: ${colors.ink}; font: 17px/1.6 system-ui, sans-serif; text-align: center; }
h1 { margin: 0; font-size: clamp(22px, 4.5vw, 40px); line-height: 1.25; overflow-wrap: anywhere; }
dl { display: grid; grid-template-columns: auto auto; gap: 2px 18px; margin: 22px auto 0; text-align: left; }
dt { opacity: .7; text-align: right; }
dd { margin: 0; font-family: ui-monospace, monospace; overflow-wrap: anywhere; }
</style>
<h1>${heading}</h1>
${details.length === 0 ? '' : `<dl>\n${details.map(([name, value]) => `<dt>${name}<dd>${value}\n`).join('')}</dl>\n`}</html>
`;

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

const helloConfiguration = (type: string, text: string): string =>
  `server {\n    listen 80;\n    location / {\n        default_type ${type};\n        return 200 '${text}';\n    }\n}\n`;

const plainText =
  'Server address: $server_addr:$server_port\\nServer name: $hostname\\nDate: $time_local\\n' +
  'URI: $request_uri\\nRequest ID: $request_id\\n';
const nginxPage = pageOf(
  'Hello World',
  'Hello from $hostname',
  [
    ['Server name', '$hostname'],
    ['Server address', '$server_addr:$server_port'],
    ['URI', '$request_uri'],
    ['Date', '$time_local'],
    ['Client IP', '$remote_addr:$remote_port'],
    ['Request ID', '$request_id'],
  ],
  { background: '#e9f5ee', ink: '#10332a' },
);

/** An nginx that shows its address and host name, using only its configuration. */
export const nginxHello = defineImage({
  repository: 'nginxdemos/hello',
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['nginx', '-g', 'daemon off;'],
  sizeBytes: 18 * MB,
  layers: 8,
  ports: [80],
  stopSignal: 'SIGQUIT',
  userLand: 'alpine',
  startMs: 40,
  memoryBytes: 6 * MB,
  cpu: cpuCosts.webServer,
  links: logLinks,
  programs: {
    '/docker-entrypoint.sh': nginxEntrypoint('1.27.4'),
    '/usr/sbin/nginx': nginxProgram('1.27.4', true),
  },
  tags: {
    'plain-text': { files: configured('hello-plain-text', 'text/plain', plainText) },
    latest: { files: configured('hello', 'text/html', nginxPage) },
  },
});

/** The same pages from an nginx that does not run as root, on port 8080. */
export const unprivilegedNginxHello = defineImage({
  ...nginxHello,
  repository: 'nginxdemos/nginx-hello',
  user: '101',
  ports: [8080],
  owners: { '/var/cache/nginx': 101 },
  tags: {
    'plain-text': { files: unprivileged('hello-plain-text', 'text/plain', plainText) },
    latest: { files: unprivileged('hello', 'text/html', nginxPage) },
  },
});

function unprivileged(name: string, type: string, text: string): Readonly<Record<string, string>> {
  const files = Object.entries(configured(name, type, text)).map(([path, content]) => [
    path,
    content.replace('listen 80;', 'listen 8080;').replace(/^worker_/, 'pid /tmp/nginx.pid;\n$&'),
  ]);
  return { '/var/cache/nginx/': '', ...Object.fromEntries(files) };
}

function configured(name: string, type: string, text: string): Readonly<Record<string, string>> {
  return {
    '/etc/nginx/nginx.conf':
      'worker_processes auto;\nevents {\n    worker_connections 1024;\n}\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n',
    [`/etc/nginx/conf.d/${name}.conf`]: helloConfiguration(type, text),
  };
}

/** The colours that the page can have. */
const colours: Readonly<Record<string, string>> = {
  red: '#e74c3c',
  green: '#16a085',
  blue: '#2980b9',
  blue2: '#30336b',
  pink: '#be2edd',
  darkblue: '#130f40',
  yellow: '#fff380',
};

/** The page whose colour comes from `--color`, APP_COLOR, or the version. */
const coloured = (defaultColor: string): Program => ({
  name: 'python',
  onSigterm: 'default',
  start: (process) => {
    const { args, env } = process;
    const given = args.indexOf('--color') < 0 ? undefined : args[args.indexOf('--color') + 1];
    const name = given ?? env['APP_COLOR'] ?? defaultColor;
    const colour = colours[name];
    if (colour === undefined) {
      const known = Object.keys(colours).join(',');
      process.print(`Color not supported. Received '${name}' expected one of ${known}\n`);
      process.end(1);
      return {};
    }
    process.print(` * Running on http://0.0.0.0:8080/ (Press CTRL+C to quit)\n`);
    const colors = { background: colour, ink: name === 'yellow' ? '#333' : '#f4f4f4' };
    const page = pageOf('Hello from Flask', `Hello from ${hostname(process)}!`, [], colors);
    serveHttp(process, 8080, (request) => {
      const path = pathOf(request);
      if (path === '/color') return httpResponse(200, name, html);
      return path !== '/' && hasCorrection(process.machine, 'missingPages')
        ? missingPage(process, 'kodekloud/webapp-color', path)
        : httpResponse(200, page, html);
    });
    return {};
  },
});

export const webappColor = defineImage({
  repository: 'kodekloud/webapp-color',
  entrypoint: ['python', 'app.py'],
  sizeBytes: 32 * MB,
  layers: 6,
  ports: [8080],
  userLand: 'alpine',
  memoryBytes: 20 * MB,
  cpu: cpuCosts.python,
  tags: Object.fromEntries(
    Object.entries({ latest: 'red', v1: 'blue', v2: 'green', v3: 'red' }).map(([tag, colour]) => [
      tag,
      { programs: { '/usr/local/bin/python': coloured(colour) } },
    ]),
  ),
});

/** Shows a message and Pod details from environment variables, some set by the downward API. */
const helloProgram = (version: string): Program => ({
  name: 'node',
  onSigterm: { exitCode: 0 },
  start: (process) => {
    const { env } = process;
    reportEnvironment(process, helloKubernetesVariables);
    const port = Number(env['PORT'] ?? '8080');
    const pod = env['KUBERNETES_POD_NAME'] ?? hostname(process);
    const message = escaped(env['MESSAGE'] ?? 'Hello world!');
    const details: readonly Detail[] = [
      ['namespace', env['KUBERNETES_NAMESPACE'] ?? '-'],
      ['pod', pod],
      ['node', `${env['KUBERNETES_NODE_NAME'] ?? '-'} (Linux 6.8.0-60-generic)`],
      ['image', env['CONTAINER_IMAGE'] ?? `paulbouwer/hello-kubernetes:${version}`],
    ];
    const colors = { background: '#326ce5', ink: '#fff' };
    const page = pageOf('Hello Kubernetes!', message, details, colors);
    process.print(`Listening on: http://${pod}:${port}\n`);
    const prefix = version.startsWith('1.10') ? (env['HANDLER_PATH_PREFIX'] ?? '') : '';
    const headers = { 'X-Powered-By': 'Express', ...html };
    serveHttp(process, port, (request) => {
      const path = pathOf(request);
      if (
        normalizePath(path) === normalizePath(`/${prefix}`) ||
        !hasCorrection(process.machine, 'missingPages')
      )
        return httpResponse(200, page, headers);
      return /\.(css|png)$/.test(path)
        ? missingPage(process, 'paulbouwer/hello-kubernetes', path)
        : httpResponse(404, `<pre>${escaped(`Cannot ${request.method} ${path}`)}</pre>\n`, headers);
    });
    return {};
  },
});

export const helloKubernetes = defineImage({
  repository: 'paulbouwer/hello-kubernetes',
  entrypoint: ['npm', 'start'],
  sizeBytes: 43 * MB,
  layers: 9,
  ports: [8080],
  userLand: 'alpine',
  memoryBytes: 30 * MB,
  cpu: cpuCosts.nodeJs,
  tags: Object.fromEntries(
    ['1.5', '1.7', '1.8', '1.9', '1.10', '1.10.1', '1', 'latest'].map((tag) => [
      tag,
      { programs: { '/usr/local/bin/npm': helloProgram(/^1\.\d/.test(tag) ? tag : '1.10.1') } },
    ]),
  ),
});
