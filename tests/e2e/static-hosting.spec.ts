import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, posix } from 'node:path';
import { expect, test } from '@playwright/test';
import { CSP } from '../../build/csp.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  openHeld,
  readyPods,
  reloadHeld,
  run,
  waitForServiceWorker,
} from './page.ts';

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.txt': 'text/plain',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};
const folder = '/class/7b/kubarium/';

/** Files of a newer release, served instead of the built ones. */
const newer = new Map<string, string>();
/** While it is set, the server drops every connection. */
let isUnreachable = false;

/** Creates a plain static file server that serves the build from a subfolder. */
const host = (): Server =>
  createServer(({ url = '/' }, out) => {
    if (isUnreachable) return void out.destroy();
    const { pathname } = new URL(url, 'http://localhost');
    const file = posix.normalize(pathname.slice(folder.length) || 'index.html');
    try {
      if (!pathname.startsWith(folder)) throw new Error('outside');
      const text = newer.get(file) ?? readFileSync(join('dist', file));
      // With `npm start`, the service worker is subject to this policy too.
      if (file === 'sw.js') out.setHeader('Content-Security-Policy', CSP);
      out.writeHead(200, { 'content-type': types[extname(file)] ?? 'application/octet-stream' });
      out.end(text);
    } catch {
      out.writeHead(404).end();
    }
  });

let server: Server;
test.beforeAll(async () => {
  // Playwright would record each of the service worker's hundreds of requests. No test reads them.
  process.env['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'] = '1';
  server = host();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
});
test.afterAll(() => {
  delete process.env['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'];
  server.close();
});

test.afterEach(() => {
  isUnreachable = false;
  newer.clear();
});

test.use({ serviceWorkers: 'allow' });

test.describe('hosted in a subfolder of a static web server', () => {
  test('the page runs a Pod without errors', async ({ browser }) => {
    const { port } = server.address() as AddressInfo;
    const context = await browser.newContext({ baseURL: `http://127.0.0.1:${port}${folder}` });
    const page = await context.newPage();
    const errors = collectErrors(page);
    await openHeld(page);
    await run(page, 'kubectl run web --image=nginx');
    await advanceUntil(page, readyPods(page, 'web'));
    expect(errors).toEqual([]);
    await context.close();
  });

  test("the page works offline, a teacher's files stay visible, and a new lesson loads the newer release", async ({
    browser,
  }) => {
    const { port } = server.address() as AddressInfo;
    const context = await browser.newContext({ baseURL: `http://127.0.0.1:${port}${folder}` });
    const page = await context.newPage();
    await openHeld(page);
    await waitForServiceWorker(page);
    expect(readFileSync('dist/sw.js', 'utf8')).not.toContain('.map"');

    await test.step('the page works offline after the first visit', async () => {
      // Only the service worker may answer, and not the HTTP cache.
      await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
      await context.setOffline(true);
      // `setOffline` does not reach a service worker whose requests are not recorded.
      isUnreachable = true;
      // Programs that were never used work, both before and after a reload.
      await run(page, `awk 'BEGIN { print 6 * 7 }'`);
      await expect.poll(() => consoleText(page)).toMatch(/\n42\s/);
      await reloadHeld(page);
      await run(page, 'ssh control-plane sudo kubeadm version');
      await expect.poll(() => consoleText(page)).toContain('kubeadm version: &version.Info');
      await page.locator('#toggle-editor').click();
      await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
      await page.evaluate(() => (location.hash = 'lesson=your-first-pod'));
      await expect(page.locator('.reader .option').first()).toBeAttached();
    });

    await test.step('the help opens the licences as UTF-8 text, also offline', async () => {
      await page.getByRole('button', { name: 'Help and shortcuts' }).click();
      const opened = context.waitForEvent('page');
      await page.getByRole('link', { name: 'Licences and credits' }).click();
      const licences = await opened;
      await licences.waitForLoadState();
      expect(await licences.evaluate(() => document.characterSet)).toBe('UTF-8');
      const text = await licences.locator('pre').textContent();
      for (const file of ['NOTICE', 'LICENSE'])
        expect(text).toContain(readFileSync(file, 'utf8').trim());
      // From the page, the simulation's worker, the editor's worker, and a style sheet.
      for (const name of ['svelte', 'xstate', 'jsonc-parser', '@fontsource-variable/inter'])
        expect(text).toContain(`=\n${name} `);
      for (const inMonaco of ['Codicons', 'DOMPurify', 'markedjs'])
        expect(text).toContain(inMonaco);
      await licences.close();
      await page.keyboard.press('Escape');
    });
    isUnreachable = false;
    await context.setOffline(false);

    newer.set('week1/notes.html', '<h1>Week 1</h1>');
    const notes = await context.newPage();
    await notes.goto('week1/notes.html');
    await expect(notes.locator('h1')).toHaveText('Week 1');
    await notes.close();

    // Another release has another script. A longer path to this one makes it look new. Its URL must
    // stay the same, or a chunk that imports it would start the app a second time.
    const index = readFileSync('dist/index.html', 'utf8');
    const changed = index.replace(/(<script type="module"[^>]* src=")/, '$1./');
    newer.set('index.html', changed.replace('<title>', '<meta name="release"><title>'));
    const worker = readFileSync('dist/sw.js', 'utf8');
    newer.set('sw.js', worker.replace(/kubarium-\$\{"\w+"\}/, 'kubarium-next'));
    const reloaded = page.waitForEvent('request', {
      predicate: (request) => request.isNavigationRequest(),
      timeout: 200_000,
    });
    await page.evaluate(() => void (location.hash = 'lesson=brand-new'));
    await reloaded;
    await expect(page.locator('meta[name="release"]')).toBeAttached();
    // The address was kept, and the newest release does not reload again.
    await expect(page.locator('.notice')).toContainText('There is no lesson “brand-new”');
    await expect(page.locator('[data-tree="machine/worker-1"]')).toBeAttached();
    await context.close();
  });
});
