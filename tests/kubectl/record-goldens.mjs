/**
 * Records the real kubectl's output for commands that need no server, or only discovery:
 * `node tests/kubectl/record-goldens.mjs PATH_OF_KUBECTL_1.33`. Not run by the tests.
 */
import { spawn, spawnSync } from 'node:child_process';
import { createServer } from 'node:http';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { helpFacts } from './help-facts.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
if (process.argv[2] === undefined) {
  console.error('usage: node tests/kubectl/record-goldens.mjs PATH_OF_KUBECTL_1.33');
  process.exit(2);
}
const kubectl = resolve(process.argv[2]);
const home = mkdtempSync(join(tmpdir(), 'kubectl-golden-'));
// kubectl prints its own file name in some messages, so call it through a link.
spawnSync('ln', ['-s', kubectl, join(home, 'kubectl')]);

/** The minimal discovery data that `kubectl run` needs. */
const resource = (name, kind) => ({
  resource: name,
  responseKind: { group: '', version: 'v1', kind },
  scope: 'Namespaced',
  singularResource: kind.toLowerCase(),
  verbs: ['create', 'get', 'list'],
});
const discovery = {
  '/api': [
    {
      metadata: {},
      versions: [
        { version: 'v1', resources: [resource('pods', 'Pod'), resource('services', 'Service')] },
      ],
    },
  ],
  '/apis': [],
};
const server = createServer((request, response) => {
  const items = discovery[new URL(request.url, 'http://x').pathname];
  response.writeHead(items ? 200 : 404, {
    'content-type': items
      ? 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
      : 'application/json',
  });
  response.end(
    JSON.stringify({
      kind: 'APIGroupDiscoveryList',
      apiVersion: 'apidiscovery.k8s.io/v2',
      metadata: {},
      items,
    }),
  );
});
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const withServer = join(home, 'with-server');
mkdirSync(join(withServer, '.kube'), { recursive: true });
writeFileSync(
  join(withServer, '.kube/config'),
  `apiVersion: v1
kind: Config
current-context: t
contexts: [{name: t, context: {cluster: t, user: t}}]
clusters: [{name: t, cluster: {server: "http://127.0.0.1:${server.address().port}"}}]
users: [{name: t, user: {}}]
`,
);

/**
 * Runs one line. A leading `@` means that it has a server. A line that starts with `[` is a JSON
 * list of arguments.
 */
function run(line) {
  const isServed = line.startsWith('@');
  const text = isServed ? line.slice(1) : line;
  const words = text.startsWith('[') ? JSON.parse(text) : text.split(' ');
  const child = spawn(join(home, 'kubectl'), words, {
    cwd: here('files'),
    env: { HOME: isServed ? withServer : home, TZ: 'UTC', PATH: home },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: 20_000,
  });
  let out = '';
  let err = '';
  child.stdout.on('data', (data) => (out += data));
  child.stderr.on('data', (data) => (err += data));
  const clean = (text) =>
    helpFacts(text)
      .replaceAll(withServer, '/root')
      .replaceAll(home, '/root')
      .replace(/[EW]\d{4} \d\d:\d\d:\d\d\.\d{6} +\d+ /g, 'KLOG ');
  return new Promise((resolve) =>
    child.on('close', (code) => resolve({ line, out: clean(out), err: clean(err), code })),
  );
}

const lines = readFileSync(here('client-side.txt'), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'));
const goldens = [];
for (const line of lines) goldens.push(await run(line));
writeFileSync(here('goldens/client-side.json'), `${JSON.stringify(goldens, null, 1)}\n`);
rmSync(home, { recursive: true });
server.close();
console.log(`${goldens.length} commands recorded`);
