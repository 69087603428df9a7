import { expect, test } from 'vitest';
import type { TraceEntry } from '../../kernel/index.ts';
import { Player } from '../../session/player.ts';
import { resolveUrl } from '../../lib/web/resolve-url.ts';
import { findSubresources } from './page-load.ts';
import { visitOf, type VisitRecord } from './record.ts';

function laptop() {
  const records: VisitRecord[] = [];
  const sink = (entry: TraceEntry): void => void records.push(...[visitOf(entry) ?? []].flat());
  const player = new Player({ world: 'three-nodes', seed: 1, epoch: Date.UTC(2026, 0, 1), sink });
  const open = (url: string, isTrusted = false): VisitRecord | undefined => {
    const input = { type: 'visit', url, ...(isTrusted ? { isTrusted } : {}) } as const;
    player.world.enter({ at: player.world.now, input });
    player.advance(130_000);
    return records.at(-1);
  };
  return { open, type: (line: string) => player.command('console', line) };
}

test("loads a page over the network, and reports failures with Chromium's error codes", () => {
  const { open, type } = laptop();
  type('kubectl create deployment web --image=nginx --replicas=2');
  type('kubectl create service nodeport web --tcp=80 --node-port=30080');
  type('kubectl rollout status deployment web');
  expect(open('192.168.56.11:30080')).toMatchObject({
    state: 'loaded',
    status: 200,
    page: { headers: { 'content-type': 'text/html' } },
  });
  expect(open('192.168.56.11:30081')).toMatchObject({ problem: 'ERR_CONNECTION_REFUSED' });
  expect(open('nowhere.example')).toMatchObject({ problem: 'ERR_NAME_NOT_RESOLVED' });
  const ip = type(`kubectl get service web -o jsonpath='{.spec.clusterIP}'`).trim();
  expect(open(ip)).toMatchObject({ problem: 'ERR_CONNECTION_TIMED_OUT' });
  type('kubectl port-forward deployment/web 8080:80 > /dev/null &');
  type('sleep 2');
  expect(open('localhost:8080')).toMatchObject({ state: 'loaded', status: 200 });
  type('docker run -d -p 8081:80 docker/getting-started; sleep 1');
  expect(open('localhost:8081')).toMatchObject({ state: 'loaded', status: 200 });
});

test('resolves relative URLs as browsers do', () => {
  const base = 'http://shop.example:8080/a/b/page?x=1';
  const resolved = (reference: string): string => resolveUrl(reference, base);
  expect(resolved('next')).toBe('http://shop.example:8080/a/b/next');
  expect(resolved('../style.css?v=2')).toBe('http://shop.example:8080/a/style.css?v=2');
  expect(resolved('./..')).toBe('http://shop.example:8080/a/');
  expect(resolved('/logo.png#top')).toBe('http://shop.example:8080/logo.png');
  expect(resolved('?y=2')).toBe('http://shop.example:8080/a/b/page?y=2');
  expect(resolved('//cdn.example/x')).toBe('http://cdn.example/x');
  expect(resolved('https://nginx.org/')).toBe('https://nginx.org/');
  expect(resolveUrl('about', '192.168.56.11:30080')).toBe('http://192.168.56.11:30080/about');
});

test("finds the stylesheets and images that a page's tags refer to", () => {
  const page = `<!doctype html><link rel="stylesheet" href="a.css"><link rel=icon href=i.ico>
    <!-- <img src="old.png"> --><script>document.write('<img src="made.png">')</script>
    <img alt="a > b" src='logo.png?x=1&amp;y=2'><IMG SRC=logo2.png><img src="data:image/gif;base64,R0">`;
  expect(findSubresources(page)).toEqual([
    { kind: 'style', reference: 'a.css' },
    { kind: 'image', reference: 'logo.png?x=1&y=2' },
    { kind: 'image', reference: 'logo2.png' },
  ]);
  // Malformed HTML must not take long to scan.
  expect(findSubresources(`<img ${'a="'.repeat(20_000)}`)).toEqual([]);
});

test('opens a server with an untrusted certificate only after the user accepts it', () => {
  const { open } = laptop();
  const api = 'https://192.168.56.10:6443/version';
  expect(open(api)).toMatchObject({ problem: 'ERR_CERT_AUTHORITY_INVALID' });
  expect(open(api, true)).toMatchObject({ state: 'loaded', status: 200 });
  expect(open('https://192.168.56.10:6443/')).toMatchObject({ state: 'loaded', status: 403 });
});
