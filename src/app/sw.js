// Caches every file on install and serves from the cache first, so that the page works offline.
const FOLDER = new URL('./', location).href;
// Copies of the site in other folders of this host use the same cache storage.
const CACHE = `kubarium-${__VERSION__} ${FOLDER}`;
const FILES = __FILES__;

/** Downloads the files that this release's cache lacks: all of them, or none if one fails. */
async function fillCache() {
  const cache = await caches.open(CACHE);
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  // File names in assets/ contain a hash, so the HTTP cache's copies are never stale.
  const cacheModeOf = (file) => (file.startsWith('assets/') ? 'default' : 'no-cache');
  const requests = FILES.map((file) => new Request(file, { cache: cacheModeOf(file) }));
  await cache.addAll(requests.filter(({ url }) => !cached.has(url)));
}

self.addEventListener('install', (event) => event.waitUntil(fillCache()));

// Some servers answer `Vary: Origin`, which would miss for crossorigin scripts.
const findIn = (cacheName, request) => caches.match(request, { cacheName, ignoreVary: true });

/** Whether a cache is from a release whose copies on one host all used the same name. */
const isShared = (name) => /^kubarium-\S+$/.test(name);
const isOwn = (name) => name.startsWith('kubarium-') && name.endsWith(` ${FOLDER}`);

/** Returns the names of the caches that may have this folder's releases, newest first. */
const releases = async () =>
  (await caches.keys()).filter((name) => isOwn(name) || isShared(name)).reverse();

/** Deletes this copy's files from a shared cache, and the cache if no other copy uses it. */
async function leaveSharedCache(name) {
  const cache = await caches.open(name);
  const all = await cache.keys();
  const own = all.filter(({ url }) =>
    [FOLDER, `${FOLDER}assets/`].includes(new URL('./', url).href),
  );
  if (own.length === all.length) await caches.delete(name);
  else await Promise.all(own.map((request) => cache.delete(request)));
}

async function dropOldCaches() {
  for (const name of await releases()) {
    // A cache without this page is still being filled, or belongs to a copy in another folder.
    if (name === CACHE || !(await findIn(name, './'))) continue;
    await (isShared(name) ? leaveSharedCache(name) : caches.delete(name));
  }
  await self.clients.claim();
}

self.addEventListener('activate', (event) => event.waitUntil(dropOldCaches()));

// The service workers of earlier releases send this on a reload, and wait until it is done.
self.addEventListener('message', ({ data }) => {
  if (data === 'take over') self.skipWaiting();
});

/**
 * A newer worker waits until all tabs are closed, but its files are here already: a reload gets them,
 * and a tab that stays open still finds the chunks of its own release.
 */
async function respond(request, isPage) {
  for (const name of await releases()) {
    const cached = await findIn(name, isPage ? './' : request);
    if (cached) return cached;
  }
  return fetch(request);
}

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(FOLDER)) return;
  const file = request.url.slice(FOLDER.length).replace(/[?#].*/, '');
  const isPage = file === '' || file === 'index.html';
  // Other files in the folder are lesson pages or a teacher's own. `assets/` may be another release's.
  if (isPage || file.startsWith('assets/') || FILES.includes(file)) {
    const response = respond(request, isPage);
    event.respondWith(response);
    // The cache may have been emptied. Without a connection, the next visit tries again.
    if (isPage) event.waitUntil(response.then(fillCache).catch(() => undefined));
  }
});
