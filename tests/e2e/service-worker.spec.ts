/** The service worker's installs and repairs, with releases of a small site. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { addServiceWorker } from '../../build/offline.ts';
import {
  type Answer,
  cacheNames,
  fileIn,
  installWorker,
  type StaticHost,
  test,
} from './static-host.ts';

const extras = ['manifest.json', 'favicon.svg', 'licences.txt', 'assets/font.woff2'];

/** Builds a release whose page, unhashed script and hashed script each show its name. */
function build(name: string, folder = test.info().outputPath(name)): string {
  const script = `document.body.append(' ${name}');`;
  const files = {
    'index.html': `<body>${name}<script src="public.js"></script><script src="assets/${name}.js"></script></body>`,
    'public.js': script,
    [`assets/${name}.js`]: script,
    [`assets/lazy-${name}.js`]: name,
    'assets/shared.js': 'shared',
    ...Object.fromEntries(extras.map((file) => [file, name])),
    'manual/index.html': `<body>home ${name}</body>`,
    'manual/using.html': `<body>using ${name}</body>`,
  };
  for (const each of ['assets', 'manual']) mkdirSync(join(folder, each), { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  addServiceWorker(folder, 'src/app/sw.js');
  return folder;
}

const fetchText = (page: Page, file: string): Promise<string> =>
  page.evaluate(async (url) => (await fetch(url)).text(), file);

const isCached = (page: Page, file: string): Promise<boolean> =>
  page.evaluate(async (url) => (await caches.match(url)) !== undefined, file);

async function expectOffline(page: Page, host: StaticHost, name: string): Promise<void> {
  host.isUnreachable = true;
  await page.reload();
  await expect(page.locator('body')).toHaveText(`${name} ${name} ${name}`);
  expect(await fetchText(page, `assets/lazy-${name}.js`)).toBe(name);
  host.isUnreachable = false;
}

/** Retries, because the browser's own attempt may have started before the host was repaired. */
const expectInstall = (page: Page): Promise<void> =>
  expect.poll(() => installWorker(page)).toBe(true);

/** Overwrites a file in every cache, or deletes it if there is no text. */
const damage = (page: Page, file: string, text?: string): Promise<void> =>
  page.evaluate(
    async ({ file, text }) => {
      for (const name of await caches.keys()) {
        const cache = await caches.open(name);
        if (text === undefined) await cache.delete(file);
        else await cache.put(file, new Response(text, await cache.match(file)));
      }
    },
    { file, text },
  );

test.beforeEach(async ({ page, host }) => {
  host.folder = build('one');
  await page.goto('./');
  await expectInstall(page);
});

const html = { 'content-type': 'text/html' };
const forever = { 'cache-control': 'max-age=31536000, immutable' };
const faults: Record<string, (one: string, two: string) => [string, Answer]> = {
  'a stale page': (one) => ['index.html', fileIn(one, 'index.html')],
  'a truncated page': (_, two) => [
    'index.html',
    { body: String(fileIn(two, 'index.html').body).slice(0, 82) },
  ],
  'a stale public file': (one) => ['public.js', fileIn(one, 'public.js')],
  'a missing asset': () => ['assets/lazy-two.js', { status: 404 }],
  'HTML in place of an asset': () => ['assets/two.js', { headers: html, body: '<h1>Home</h1>' }],
  'a truncated asset that stays in the HTTP cache': () => [
    'assets/two.js',
    { headers: forever, body: 'document' },
  ],
  'a wrong content type': (_, two) => [
    'assets/two.js',
    { ...fileIn(two, 'assets/two.js'), headers: html },
  ],
  'a redirect to a login page': () => [
    'index.html',
    { status: 302, headers: { location: 'login.html' } },
  ],
};

for (const [name, fault] of Object.entries(faults)) {
  test(`an update with ${name} is installed only after the host is repaired`, async ({
    page,
    host,
  }) => {
    const two = build('two');
    host.answers.set('login.html', { body: 'Log in' }).set(...fault(host.folder, two));
    host.folder = two;
    expect(await installWorker(page)).toBe(false);
    // The worker of 1.0.0 would serve these from the unfinished cache.
    const unhashed = await page.evaluate(async () => {
      const requests = await (await caches.open((await caches.keys())[1]!)).keys();
      return requests.map(({ url }) => url).filter((url) => !url.includes('/assets/'));
    });
    expect(unhashed).toEqual([]);
    await expectOffline(page, host, 'one');
    host.answers.clear();
    await expectInstall(page);
    await expectOffline(page, host, 'two');
  });
}

test('a page with added tags is installed, also behind a redirect', async ({ page, host }) => {
  host.folder = build('two');
  const body = `<title>Class 7b</title>${String(fileIn(host.folder, 'index.html').body)}`;
  host.answers.set('home.html', { body });
  host.answers.set('index.html', { status: 302, headers: { location: 'home.html' } });
  await expectInstall(page);
  await expectOffline(page, host, 'two');
  await expect(page).toHaveTitle('Class 7b');
});

test("the manual allows added tags and redirects, and a teacher's page in it stops no update", async ({
  page,
  host,
}) => {
  host.folder = build('two');
  const body = `<title>Class 7b</title>${String(fileIn(host.folder, 'manual/using.html').body)}`;
  host.answers.set('manual/using', { headers: html, body });
  host.answers.set('manual/using.html', { status: 308, headers: { location: 'using' } });
  host.answers.set('manual/index.html', { body: 'mine' });
  await expectInstall(page);
  expect(await fetchText(page, 'manual/')).toBe('mine');
  await expectOffline(page, host, 'two');
  host.isUnreachable = true;
  for (const address of ['manual/using.html', 'manual/using']) {
    await page.goto(address);
    await expect(page.locator('body')).toHaveText('using two');
  }
});

test('files that the page does not need stop no update, and are stored once the host has them', async ({
  page,
  host,
}) => {
  host.folder = build('two');
  for (const file of extras) host.answers.set(file, { status: 404 });
  await expectInstall(page);
  await expectOffline(page, host, 'two');
  host.answers.clear();
  await expect(async () => {
    host.isUnreachable = false;
    await page.reload();
    await page.waitForTimeout(500);
    host.isUnreachable = true;
    for (const file of extras) expect(await fetchText(page, file)).toBe('two');
  }).toPass({ timeout: 60_000 });
});

test('an update reuses unchanged files, and can be rolled back', async ({ page, host }) => {
  const one = host.folder;
  host.folder = build('two');
  host.answers.set('assets/shared.js', { status: 500 });
  await expectInstall(page);
  host.folder = one;
  await expectInstall(page);
  await expectOffline(page, host, 'one');
});

test('an update does not copy a damaged file from an earlier cache', async ({ page, host }) => {
  await damage(page, 'assets/shared.js', 'damaged');
  host.folder = build('two');
  await expectInstall(page);
  host.isUnreachable = true;
  expect(await fetchText(page, 'assets/shared.js')).toBe('shared');
});

test('damaged, evicted and deleted caches are repaired', async ({ page, host }) => {
  await damage(page, './', 'another page');
  await damage(page, 'assets/one.js', '');
  await damage(page, 'assets/lazy-one.js');
  await page.reload();
  await expect(page.locator('body')).toHaveText('one one one');
  await expect.poll(() => isCached(page, 'assets/lazy-one.js')).toBe(true);
  await expectOffline(page, host, 'one');

  await page.evaluate(async () => caches.delete((await caches.keys())[0]!));
  await page.reload();
  await expect.poll(() => isCached(page, './')).toBe(true);
  await expectOffline(page, host, 'one');
});

test("a stale worker keeps its release, and shows the host's once that cannot be repaired", async ({
  page,
  host,
}) => {
  host.answers.set('sw.js', fileIn(host.folder, 'sw.js'));
  host.folder = build('two');
  await page.reload();
  await expect(page.locator('body')).toHaveText('one one one');
  await damage(page, 'assets/one.js');
  await expect(async () => {
    await page.reload();
    expect(await page.locator('body').innerText()).toBe('two two two');
  }).toPass({ timeout: 60_000 });
});

test('an open tab keeps the assets of its release until it is closed', async ({ page, host }) => {
  host.folder = build('two');
  await expectInstall(page);
  const other = await page.context().newPage();
  await other.goto('./');
  await expectOffline(other, host, 'two');
  expect(await fetchText(page, 'assets/lazy-one.js')).toBe('one');
  await page.close();
  await expect(async () => {
    await other.reload();
    expect(await cacheNames(other)).toHaveLength(1);
  }).toPass({ timeout: 60_000 });
});

test('an update leaves other copies of the site cached', async ({ page, host }) => {
  build('copy', join(host.folder, 'copy'));
  await page.goto('copy/');
  await expectInstall(page);
  await page.goto('./');
  // Copies of early releases shared one cache.
  await page.evaluate(async () => {
    const shared = await caches.open('kubarium-old');
    for (const url of ['assets/old.js', 'early/']) await shared.put(url, new Response());
  });
  host.folder = build('two');
  await expectInstall(page);
  await expectOffline(page, host, 'two');
  await expect.poll(() => isCached(page, 'assets/old.js')).toBe(false);
  expect(await isCached(page, 'early/')).toBe(true);
  await page.goto('copy/');
  await expectOffline(page, host, 'copy');
});
