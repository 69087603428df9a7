/** A static web server whose release and answers a test can change, and helpers for its service worker. */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type OutgoingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { test as base, type Page } from '@playwright/test';
import { CSP } from '../../build/csp.ts';
import { contentTypeOf } from '../../src/cli/bridge/static-files.ts';

export interface Answer {
  readonly status?: number;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string | Buffer;
}

const path = '/class/7b/kubarium/';

export class StaticHost {
  url = '';
  /** The folder that is served. */
  folder = 'dist';
  /** Answers by file name, which are sent instead of the folder's files. */
  readonly answers = new Map<string, Answer>();
  /** While it is set, the server drops every connection. */
  isUnreachable = false;

  respond(url: string, out: ServerResponse): void {
    if (this.isUnreachable) return void out.destroy();
    const { pathname } = new URL(url, this.url);
    if (!pathname.startsWith(path)) return void out.writeHead(404).end();
    const file = pathname.replace(/\/$/, '/index.html').slice(path.length);
    const { status = 200, headers, body } = this.answers.get(file) ?? fileIn(this.folder, file);
    // With `npm start`, the service worker is subject to this policy too.
    if (file === 'sw.js') out.setHeader('Content-Security-Policy', CSP);
    out.writeHead(status, { 'content-type': contentTypeOf(file).split(';')[0], ...headers });
    out.end(body);
  }
}

export const fileIn = (folder: string, file: string): Answer =>
  existsSync(join(folder, file)) ? { body: readFileSync(join(folder, file)) } : { status: 404 };

/** Returns the path of a build's first script. */
export const scriptIn = (folder: string): string =>
  /assets\/[^"]+\.js/.exec(readFileSync(join(folder, 'index.html'), 'utf8'))![0];

/** A test with a host of its own, which serves a subfolder at `baseURL`. */
export const test = base.extend<{ host: StaticHost }>({
  serviceWorkers: 'allow',
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the dependencies from this pattern.
  host: async ({}, use) => {
    const host = new StaticHost();
    const server = createServer(({ url = '/' }, out) => host.respond(url, out));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    host.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
    // Playwright would record each of the service worker's hundreds of requests. No test reads them.
    process.env['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'] = '1';
    await use(host);
    delete process.env['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'];
    server.close().closeAllConnections();
  },
  baseURL: ({ host }, use) => use(host.url),
});

/**
 * Installs the host's service worker now, as the browser does some time after a visit. Returns false
 * if the install fails.
 */
export const installWorker = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.register('sw.js');
    if (registration.active) await registration.update();
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    while (worker && worker.state !== 'activated' && worker.state !== 'redundant')
      await new Promise((resolve) => worker.addEventListener('statechange', resolve));
    return worker?.state === 'activated';
  });

export const cacheNames = (page: Page): Promise<string[]> => page.evaluate(() => caches.keys());
