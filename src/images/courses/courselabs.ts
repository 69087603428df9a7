/** The images of the Kubernetes Course Labs: github.com/courselabs/kubernetes. They also use kiamol's. */
import type { ImageDescription } from '../described/description.ts';
import {
  dotnetServer,
  listeningLog,
  listenRows,
  listSettings,
  settingReader,
  settingsFile,
} from './dotnet.ts';

const errorStatuses = [400, 404, 500, 502, 503];
const settingHealth = { path: '/health', method: 'POST' };
const identity = '${nameLine}Hostname: ${HOSTNAME}\nIP: ${ip}\n';
const request =
  'RemoteAddr: ${client}\n${method} ${url} HTTP/1.1\nHost: ${header_host}\nUser-Agent: ${header_user_agent}\nAccept: ${header_accept}\n';
const forwarded = 'X-Forwarded-For: ${header_x_forwarded_for}\n';

const whoami: ImageDescription = {
  image: 'sixeyed/whoami',
  base: 'scratch',
  entrypoint: ['/app/whoami'],
  size: '4M',
  sigterm: 'go',
  flags: {
    '-port': 'address',
    '--port': 'address',
    '-name': 'WHOAMI_NAME',
    '-mode': 'WHOAMI_MODE',
  },
  defaults: { address: '80' },
  ports: ['${address}'],
  start: [
    { if: { WHOAMI_NAME: '?*' }, set: { nameLine: 'Name: ${WHOAMI_NAME}\n' } },
    { log: 'Starting up on port ${address}' },
  ],
  pages: [
    { path: '/api|/bench|/data|/echo', notSimulated: '${path}', status: 501 },
    {
      if: { ...settingHealth, body: [200, ...errorStatuses].join('|') },
      set: { health: '${body}' },
      log: 'The health status is now ${body}',
      status: 200,
    },
    {
      if: settingHealth,
      status: 501,
      body: `Kubarium simulates only the statuses 200, ${errorStatuses.join(', ')}.\n`,
    },
    ...errorStatuses.map((status) => ({ if: { health: String(status) }, status })),
    { path: '/health', status: 200 },
    { if: { query_wait: '?*' }, wait: '${query_wait}' },
    { if: { WHOAMI_MODE: 'q' }, body: identity },
    { if: { header_x_forwarded_for: '?*' }, body: identity + request + forwarded },
    { body: identity + request },
  ],
  tags: { '21.04': {}, '21.04.01': {}, '24.07': { base: 'alpine' }, latest: { base: 'alpine' } },
};

const settingFiles = 'appsettings.json config/override.json secrets/secret.json';

const configurable: ImageDescription = {
  image: 'sixeyed/configurable',
  tags: { '21.04': {} },
  ...dotnetServer('/app/configurable.web.dll'),
  files: {
    'appsettings.json': settingsFile({
      Configurable: { Release: '21.04', Environment: 'DEV' },
      Features: { Caching: false },
    }),
  },
  start: [
    settingReader(settingFiles, 'environment')('maxCalls', 'Configurable:FailAfterCallCount'),
    ...listenRows,
    listeningLog,
  ],
  pages: [
    {
      path: '/|/healthz',
      if: { maxCalls: '>0' },
      unless: { calls: '<${maxCalls}' },
      status: 500,
      body: 'Unhealthy\n',
    },
    { path: '/healthz', body: 'Healthy\n' },
    {
      path: '/',
      run: listSettings(settingFiles),
      count: 'calls',
      body: '<h1>Settings of ${HOSTNAME}</h1>\n<p>A later source overrides an earlier one.</p>\n<pre>${result}</pre>\n',
    },
  ],
};

export const courselabs: readonly ImageDescription[] = [
  whoami,
  configurable,
  { image: 'courselabs/bad-sleep', command: ['sleep', '30'] },
  { image: 'sixeyed/kubectl', tags: { '1.21.0': {} }, tools: ['kubectl'], size: '16M' },
];
