/** The images of container.training (github.com/jpetazzo/container.training). */
import type { ImageDescription, ImageFields } from '../described/description.ts';

const color: ImageDescription = {
  image: 'jpetazzo/color',
  tags: { latest: {} },
  command: ['/webcolor'],
  defaults: { PORT: '80' },
  ports: ['${PORT}'],
  size: '7M',
  memory: '2Mi',
  sigterm: 'go',
  start: [
    { run: 'echo "${HOSTNAME%%-*}"', set: { color: '${result}', name: '${HOSTNAME}' } },
    {
      if: { NAMESPACE: '' },
      run: 'cat /var/run/secrets/kubernetes.io/serviceaccount/namespace || true',
      set: { NAMESPACE: '${result}' },
    },
    { unless: { NAMESPACE: '' }, set: { name: 'pod ${NAMESPACE}/${HOSTNAME}' } },
    { log: 'Listening for HTTP on port ${PORT}.' },
  ],
  pages: [
    {
      log: '${client} ${method} ${url} HTTP/1.1 [${header_user_agent}]',
      body:
        '<body style="background:${color}"><p style="background:white;padding:1em">\n' +
        'This is ${name} on linux/amd64, serving ${url} for ${client}.\n</p></body>\n',
    },
  ],
};

const httpenv: ImageDescription = {
  image: 'jpetazzo/httpenv',
  tags: { latest: {} },
  command: ['/httpenv'],
  ports: [8888],
  size: '6M',
  memory: '2Mi',
  sigterm: 'go',
  start: [
    {
      run: "jq -ncS 'env | del(.tag, .args, .PWD, .SHLVL, ._)'",
      set: { environment: '${result}' },
      log: 'httpenv listens on port 8888.',
    },
  ],
  pages: [{ body: '${environment}' }],
};

const coinTags = { 'v0.1': {}, 'v0.2': {} };
const accessLog = '${client} - - [${logTime}] "${method} ${url} HTTP/1.1" 200 -';
const python: ImageFields = {
  base: 'python:alpine',
  size: '35M',
  memory: '20Mi',
  startCpu: '200ms',
  sigterm: 'unhandled',
};

const byteCount = '/0*|/1*|/2*|/3*|/4*|/5*|/6*|/7*|/8*|/9*';

const rng: ImageDescription = {
  ...python,
  image: 'dockercoins/rng',
  tags: coinTags,
  command: ['python', 'rng.py'],
  ports: [80],
  requestCpu: '1ms',
  start: [{ log: ' * Running on http://0.0.0.0:80/' }],
  pages: [
    // The server has one thread, so a request waits for the open ones. This is the course's bottleneck.
    { unless: { begun: '${ended}' }, run: 'echo $(((begun - ended) * 100 + 50))', as: 'delay' },
    { path: '/', wait: '${delay:-0}ms', log: accessLog, body: 'RNG running on ${HOSTNAME}\n' },
    { path: byteCount, count: 'begun', wait: '${delay:-100}ms' },
    { path: byteCount, count: 'ended', log: accessLog, body: '${uuid}' },
  ],
};

const hasher: ImageDescription = {
  image: 'dockercoins/hasher',
  tags: coinTags,
  tools: ['curl'],
  command: ['ruby', 'hasher.rb'],
  ports: [80],
  size: '90M',
  memory: '25Mi',
  startCpu: '300ms',
  requestCpu: '1ms',
  start: [{ log: 'Listening on 0.0.0.0:80' }],
  pages: [
    { path: '/', log: accessLog },
    { path: '/', unless: { method: 'POST' }, body: 'HASHER running on ${HOSTNAME}\n' },
    // The worker's call has no body, so a random value takes the place of its hash.
    { path: '/', if: { body: '' }, wait: '100ms', body: '${uuid}' },
    {
      path: '/',
      run: 'printf %s "$body" | sha256sum | cut -c1-64',
      wait: '100ms',
      body: '${result}',
    },
  ],
};

const retry = { log: 'ERROR:__main__:${result}\nERROR:__main__:Next try in 10s.', wait: '10s' };

const worker: ImageDescription = {
  ...python,
  image: 'dockercoins/worker',
  tags: { 'v0.1': {}, 'v0.2': { defaults: { pause: '1s' } } },
  missingTags: ['v0.3'],
  command: ['python', 'worker.py'],
  defaults: { pause: '100ms', units: '0' },
  loop: [
    {
      unless: { reportedAt: '${time}' },
      run: 'redis-cli -e -h redis incrby hashes "$units"',
      log: 'INFO:__main__:${units} units of work done',
      onError: retry,
    },
    { unless: { result: '' }, set: { reportedAt: '${time}', units: '0' } },
    { if: { DEBUG: 'y*|Y*' }, log: 'DEBUG:__main__:Calling rng and hasher' },
    { cpu: '3ms', wait: '${pause}' },
    { call: 'http://rng/32', onError: retry },
    { call: 'POST http://hasher/', count: 'units', set: { hash: '${result}' }, onError: retry },
    {
      if: { hash: '0*' },
      run: 'redis-cli -e -h redis incr coins >/dev/null && echo "${hash:0:8}"',
      log: 'INFO:__main__:Coin found: ${result}...',
      onError: retry,
    },
  ],
};

const webui: ImageDescription = {
  image: 'dockercoins/webui',
  tags: coinTags,
  base: 'node:slim',
  command: ['node', 'webui.js'],
  ports: [80],
  size: '85M',
  memory: '30Mi',
  startCpu: '300ms',
  requestCpu: '1ms',
  sigterm: 'unhandled',
  start: [{ log: 'WEBUI running on port 80' }],
  loop: [
    {
      run: 'redis-cli -e -h redis get hashes',
      onError: { set: { total: '', speed: '' }, log: 'Redis error: ${result}', wait: '5s' },
    },
    {
      run: 'echo $((total > 0 && result > total ? (result - total + 2) / 5 : 0))',
      as: 'rate',
      set: { total: '${result:-0}', speed: '${rate}' },
      wait: '5s',
    },
  ],
  pages: [
    { path: '/', status: 302, headers: { Location: '/index.html' }, body: 'See /index.html\n' },
    {
      path: '/index.html',
      body:
        '<h1>DockerCoins</h1>\n<p>Speed: ${speed:-0} hashes/second</p>\n' +
        '<p>Hashes so far: ${total:-no answer from Redis}</p>\n' +
        '<p>The graph is not simulated. <a href="/index.html">Reload</a> for the last five seconds.</p>\n',
    },
    { path: '/json', run: 'redis-cli -e -h redis get coins', as: 'coins' },
    { path: '/json', run: 'redis-cli -e -h redis get hashes', as: 'hashes' },
    {
      path: '/json',
      run: 'date +%s',
      body: '{"coins":${coins:-0},"hashes":"${hashes:-0}","now":${result}}',
    },
  ],
};

export const containerTraining: readonly ImageDescription[] = [
  httpenv,
  ...[color, rng, hasher, worker, webui].flatMap((one) => [
    one,
    { ...one, image: `ghcr.io/${one.image}` },
  ]),
];
