/**
 * The service worker: keeps one release in a cache, so that the page works offline. Any server or cache
 * may have a wrong file, so every file is verified before it is stored, and again before it is served.
 */

/**
 * Written by build/offline.ts. `hashes` has the start of each file's SHA-256, except the page's.
 * For a page of the manual it has the id that the page contains.
 * @type {{ id: string, hashes: Record<string, string> }}
 */
const BUILD = __BUILD__;
const PAGE = './';
/** The page works without these files, so a host that lacks or changes them must not stop a release. */
const MANUAL = Object.keys(BUILD.hashes).filter((file) => file.startsWith('manual/'));
const EXTRAS = Object.keys(BUILD.hashes).filter((file) =>
  /^(manifest\.json|favicon\.svg|licences\.txt|assets\/.*\.(woff2?|ttf))$/.test(file),
);
const OPTIONAL = [...MANUAL, ...EXTRAS];
const FILES = [...Object.keys(BUILD.hashes).filter((file) => !OPTIONAL.includes(file)), PAGE];
const FOLDER = new URL(PAGE, location).href;
// Copies of the site in other folders of this host use the same cache storage.
const CACHE = `kubarium-${BUILD.id} ${FOLDER}`;
/** An empty cache entry, which exists while no file is known to be missing. */
const COMPLETE = 'sw.js?complete';
const PARALLEL_DOWNLOADS = 16;
const PARALLEL_MANUAL_DOWNLOADS = 6;

/** @type {(file: string) => boolean} */
const isAsset = (file) => file.startsWith('assets/');
/** @type {(file: string) => boolean} */
const isHtml = (file) => file === PAGE || file.endsWith('.html');

/**
 * Returns whether a browser accepts the response's content type for this file.
 * @type {(file: string, response: Response) => boolean}
 */
function hasUsableType(file, { headers }) {
  const wanted = isHtml(file) ? 'html' : { js: 'script', css: 'css' }[file.split('.').at(-1)];
  return new RegExp(wanted ?? '', 'i').test(headers.get('content-type') ?? '');
}

/**
 * Returns whether a response is this release's file. A site may add tags to a page, so a page only
 * needs its id, which is in its last element.
 * @type {(file: string, response: Response) => Promise<boolean>}
 */
async function verify(file, response) {
  if (response.status !== 200 || !hasUsableType(file, response)) return false;
  if (isHtml(file)) return (await response.clone().text()).includes(BUILD.hashes[file] ?? BUILD.id);
  const digest = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
  return btoa(String.fromCharCode(...new Uint8Array(digest))).startsWith(BUILD.hashes[file]);
}

/**
 * Reads a file from one cache, or from any. Some servers answer `Vary: Origin`, which would miss.
 * @type {(file: string, cacheName?: string) => Promise<Response | undefined>}
 */
const readCache = (file, cacheName) => caches.match(file, { cacheName, ignoreVary: true });

/**
 * Waits for a response. Returns undefined if it fails or is not this release's file.
 * @type {(file: string, pending: Promise<Response | undefined>) => Promise<Response | undefined>}
 */
async function keepVerified(file, pending) {
  try {
    const response = await pending;
    return response && (await verify(file, response)) ? response : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Gets a file from an earlier release's cache, the HTTP cache or the server. Throws if none has it.
 * @type {(file: string) => Promise<Response>}
 */
async function download(file) {
  const response =
    (await keepVerified(file, readCache(file))) ??
    (await keepVerified(file, fetch(file))) ??
    (await keepVerified(file, fetch(file, { cache: 'reload' })));
  if (!response) throw new Error(`${new URL(file, FOLDER)} is missing, changed or out of date`);
  // Browsers refuse a redirected response for a navigation.
  return response.redirected ? new Response(response.body, response) : response;
}

/** Adds the files that the cache lacks. After a failure, the next call continues. */
async function fillCache() {
  const cache = await caches.open(CACHE);
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  const missing = FILES.filter((file) => !cached.has(new URL(file, FOLDER).href));
  if (missing.length > 0) await cache.delete(COMPLETE);
  // All releases use these names, so these files are the likeliest to be stale: get them first. Store
  // them last, because the worker of 1.0.0 serves whatever the newest cache has.
  const unhashed = missing.filter((file) => !isAsset(file));
  const responses = await Promise.all(unhashed.map(download));
  const assets = missing.filter(isAsset).values();
  const storeAssets = async () => {
    for (const file of assets) await cache.put(file, await download(file));
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, storeAssets));
  for (const [index, file] of unhashed.entries()) await cache.put(file, responses[index]);
  await cache.put(COMPLETE, new Response());
  const isLacking = (file) => !cached.has(FOLDER + file);
  await Promise.allSettled(
    EXTRAS.filter(isLacking).map(async (file) => cache.put(file, await download(file))),
  );
  await storeManual(cache, MANUAL.filter(isLacking));
}

/**
 * Adds files of the manual. Each failure ends one of the parallel downloads, so a host without a manual
 * gets few requests. Pictures come last, because some hosts change all of them.
 * @type {(cache: Cache, files: string[]) => Promise<void>}
 */
async function storeManual(cache, files) {
  const pictures = files.filter((file) => /\.(webp|png|gif)$/.test(file));
  const queue = [...files.filter((file) => !pictures.includes(file)), ...pictures].values();
  const store = async () => {
    for (const file of queue) await cache.put(file, await download(file));
  };
  await Promise.allSettled(Array.from({ length: PARALLEL_MANUAL_DOWNLOADS }, store));
}

/**
 * Deletes this copy's files from a cache that all copies on the host shared, as early releases did.
 * @type {(name: string) => Promise<void>}
 */
async function leaveSharedCache(name) {
  const cache = await caches.open(name);
  const all = await cache.keys();
  const own = all.filter(({ url }) =>
    [FOLDER, `${FOLDER}assets/`].includes(new URL('./', url).href),
  );
  if (own.length === all.length) await caches.delete(name);
  else await Promise.all(own.map((request) => cache.delete(request)));
}

/**
 * Deletes the caches of earlier releases, unless a tab other than the opening one may need them.
 * @type {(openingId: string) => Promise<void>}
 */
async function dropOldCaches(openingId) {
  // This waits until the opening page has replaced the previous one in its tab.
  await self.clients.get(openingId);
  const tabs = await self.clients.matchAll();
  if (tabs.some(({ id }) => id !== openingId) || self.registration.installing) return;
  for (const name of await caches.keys()) {
    // The names are in the order of creation, so the rest are unfinished downloads of later releases.
    if (name === CACHE) return;
    if (/^kubarium-\S+$/.test(name)) await leaveSharedCache(name);
    else if (name.startsWith('kubarium-') && name.endsWith(` ${FOLDER}`)) await caches.delete(name);
  }
}

/**
 * Returns one of this release's files, and replaces a cached copy that is missing or damaged.
 * @type {(file: string) => Promise<Response>}
 */
async function serveFile(file) {
  const cached = await keepVerified(file, readCache(file, CACHE));
  if (cached) return cached;
  const cache = await caches.open(CACHE);
  try {
    const response = await download(file);
    await cache.put(file, response.clone());
    return response;
  } catch (error) {
    await Promise.all([cache.delete(file), cache.delete(COMPLETE)]);
    throw error;
  }
}

/**
 * Returns the page or a file beside it. While files are missing it prefers the server's, which may
 * have a later release.
 * @type {(file: string, request: Request) => Promise<Response>}
 */
async function serveUnhashed(file, request) {
  if (await readCache(COMPLETE, CACHE)) return serveFile(file);
  const response = await fetch(request).catch(() => undefined);
  return response && response.status < 400 ? response : serveFile(file);
}

/** @type {(file: string, request: Request) => Promise<Response>} */
async function serve(file, request) {
  if (!isAsset(file)) return serveUnhashed(file, request);
  if (FILES.includes(file)) return serveFile(file);
  // A tab that stayed open during an update needs the assets of its own release.
  const cached = await readCache(file);
  if (cached && hasUsableType(file, cached)) return cached;
  throw new Error(`${file} is not cached`);
}

/**
 * Returns an optional file, also for a folder's address, and for one from which a host removed `.html`.
 * @type {(path: string, request: Request) => Promise<Response> | undefined}
 */
function serveOptional(path, request) {
  if (MANUAL.includes(`${path}/index.html`))
    return fetch(request).catch(() => Response.redirect(`${FOLDER}${path}/`));
  const file = [path, `${path}.html`, `${path}index.html`].find((each) => OPTIONAL.includes(each));
  if (file === undefined) return undefined;
  return keepVerified(file, readCache(file, CACHE)).then((cached) => cached ?? fetch(request));
}

// If the install fails, the previous worker stays, and the browser tries again on the next visit.
self.addEventListener('install', (event) =>
  event.waitUntil(fillCache().then(() => void self.skipWaiting())),
);

self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

self.addEventListener('fetch', (event) => {
  const { request, resultingClientId } = event;
  if (request.method !== 'GET' || !request.url.startsWith(FOLDER)) return;
  const path = request.url.slice(FOLDER.length).replace(/[?#].*/, '');
  const optional = serveOptional(path, request);
  if (optional) return event.respondWith(optional);
  const file = path === '' || path === 'index.html' ? PAGE : path;
  // Other files in the folder are lesson pages or a teacher's own.
  if (!isAsset(file) && !FILES.includes(file)) return;
  // The last resort is what a page without a worker would get. It is never stored.
  const response = serve(file, request).catch(() => fetch(request));
  event.respondWith(response);
  if (file !== PAGE || request.mode !== 'navigate') return;
  const upkeep = response.then(fillCache).then(() => dropOldCaches(resultingClientId));
  // Without a connection, the next visit tries again.
  event.waitUntil(upkeep.catch(() => undefined));
});
