/** Real downloads. Every request goes to a server on loopback. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { writeTar } from '../../src/lib/formats/tar-archive.ts';
import { downloadFile } from '../../src/worker/download-file.ts';
import { greeting, startDownloadServer } from '../fixtures/download-server.ts';

const server = await startDownloadServer();
const folder = mkdtempSync(path.join(tmpdir(), 'kubarium-downloads-'));
const pages = 'https://jane.github.io/charts';
const realFetch = fetch;
vi.stubGlobal('fetch', (url, options) => realFetch(server.localUrl(url), options));
beforeEach(() => void server.requests.splice(0));
afterAll(() => {
  vi.unstubAllGlobals();
  server.close();
  rmSync(folder, { recursive: true });
});

const toLoopback = `const real = fetch; globalThis.fetch = (url, options) => real(url.replace(/^https?:./, "${server.origin}"), options);`;

function kubarium(args: string[], script = '') {
  const NODE_OPTIONS = `--import data:text/javascript,${encodeURIComponent(toLoopback)}`;
  const bin = path.resolve(import.meta.dirname, '../../bin/kubarium.js');
  const options = { cwd: folder, env: { ...process.env, NODE_OPTIONS } };
  const running = promisify(execFile)(process.execPath, [bin, ...args], options);
  running.child.stdin!.end(script);
  return running;
}

test.each([
  ['greeting.yaml', greeting],
  ['none.yaml', { type: 'status', status: 404 }],
  ['moved.yaml', { type: 'redirect' }],
  ['announced.yaml', { type: 'too-large' }],
  ['packed.yaml', { type: 'too-large' }],
  ['cut.yaml', { type: 'offline' }],
  ['empty.yaml', { type: 'empty' }],
  ['page.yaml', { type: 'web-page' }],
])('one GET request for %s gives %j', async (name, result) => {
  expect(await downloadFile(`${pages}/${name}`)).toEqual(result);
  expect(server.requests.map(({ method }) => method)).toEqual(['GET']);
});

test('without --online nothing is requested, and --url gives a file for any address', async () => {
  writeFileSync(
    path.join(folder, 'own.yaml'),
    `\ufeff${greeting.replaceAll('\n', '\r\n')}`,
    'utf16le',
  );
  const url = 'https://example.org/get?file=a';
  const { stdout, stderr } = await kubarium(
    ['run', '--url', `${url}=own.yaml`],
    `node -e 'fetch("${pages}/greeting.yaml"); fetch("${server.origin}").catch(() => console.error("no", "server"))'
    kubectl apply -f ${pages}/greeting.yaml; kubectl apply -f '${url}'`,
  );
  expect(stderr).toContain('no server');
  expect(stderr).toContain('with --online');
  expect(stdout).toBe('configmap/greeting created\n');
  expect(server.requests).toEqual([]);
});

test('run --online downloads a manifest and a chart once, and its session replays without the network', async () => {
  const chart = {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'values.yaml': 'name: shop-operator\n',
    'templates/a.yaml': `apiVersion: batch/v1\nkind: Job\nmetadata: {name: shop}
spec: {template: {spec: {serviceAccountName: shop, restartPolicy: Never, containers: [{name: a, image: "quay.io/jane/{{ .Values.name }}:v1"}]}}}`,
  };
  const entries = Object.entries(chart).map(([name, text]) => ({
    name: `shop/${name}`,
    type: 'file',
    mode: 0o644,
    text,
    time: 0,
  }));
  server.files.set('shop-1.0.0.tgz', gzipSync(writeTar(entries)));
  server.files.set(
    'index.yaml',
    'apiVersion: v1\nentries: {shop: [{name: shop, version: 1.0.0, urls: [shop-1.0.0.tgz]}]}',
  );
  const { stdout, stderr } = await kubarium(
    ['run', '--online', '--save', 'saved.json'],
    `ssh worker-1 curl -s -u jane:secret https://k8s.io/examples/greeting.yaml
     kubectl apply -f https://k8s.io/examples/greeting.yaml
     helm repo add jane ${pages}; helm install shop jane/shop
     curl -s ${pages}/none.yaml ${pages}/none.yaml https://example.org/greeting.yaml`,
  );
  expect(stdout).toContain(`${greeting}configmap/greeting created`);
  expect(stderr).toContain('the real server has no such file');
  expect(stderr).toContain('Kubarium lacks quay.io/jane/shop-operator:v1, so a stand-in runs');
  const replayed = await kubarium([
    'replay',
    'saved.json',
    '--then',
    'kubectl get cm/greeting job/shop -o name; curl -s k8s.io/examples/greeting.yaml',
  ]);
  expect(replayed).toEqual({
    stdout: `configmap/greeting\njob.batch/shop\n${greeting}`,
    stderr: '',
  });
  expect(server.requests.map(({ url }) => url)).toEqual([
    '/raw.githubusercontent.com/kubernetes/website/main/content/en/examples/greeting.yaml',
    '/jane.github.io/charts/index.yaml',
    '/jane.github.io/charts/shop-1.0.0.tgz',
    '/jane.github.io/charts/none.yaml',
  ]);
  expect(server.requests[0].headers).not.toHaveProperty('authorization');
});

test('a download that stalls ends at the time limit', async () => {
  expect(await downloadFile(`${pages}/slow.yaml`, 200)).toEqual({ type: 'timeout' });
});
