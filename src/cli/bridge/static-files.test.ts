import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { beforeEach, expect, it, vi } from 'vitest';
import { writeCompressedCopies } from '../compression/copies.ts';
import { encodings } from '../compression/encodings.ts';
import { sendFile } from './static-files.ts';

const script = 'console.log(1);'.repeat(100);
const gzip = { 'accept-encoding': 'gzip' };
let root, server;

function write(path, text) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

beforeEach(async () => {
  root = join(mkdtempSync(join(tmpdir(), 'kubarium-static-')), 'page');
  for (const path of ['index.html', 'assets/a.js', 'assets/a.js.map']) write(path, script);
  server = createServer(({ url }, out) => void sendFile(root, url, out)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return () => {
    vi.restoreAllMocks();
    server.close().closeAllConnections();
    rmSync(dirname(root), { recursive: true });
  };
});

async function get(path, headers = {}, method = 'GET') {
  const sent = request({ host: '127.0.0.1', port: server.address().port, path, headers, method });
  const [response] = await once(sent.end(), 'response');
  const bytes = await buffer(response);
  const encoding = response.headers['content-encoding'];
  const decode = { br: brotliDecompressSync, gzip: gunzipSync }[encoding];
  const text = String(decode && bytes.length > 0 ? decode(bytes) : bytes);
  return { ...response.headers, date: '', status: response.statusCode, encoding, text };
}

it.for([
  ['gzip, deflate, br, zstd', 'br'],
  ['gzip, deflate', 'gzip'],
  ['br;q=0.5, GZIP ; Q=0.8', 'gzip'],
  ['br;q=0, *', 'gzip'],
  ['gzip;q=0.000', undefined],
  ['gzip;q=0.5, identity', undefined],
  ['gzip;q=much, not-br', undefined],
  ['', undefined],
])('answers Accept-Encoding %j with %s', async ([header, encoding]) => {
  const response = await get('/assets/a.js', { 'accept-encoding': header });
  expect(response).toMatchObject({ encoding, text: script, vary: 'Accept-Encoding' });
});

it("sends the build's copies, and compresses another file once for a whole class", async () => {
  await writeCompressedCopies(root);
  expect(readdirSync(root)).toEqual(['assets', 'index.html']);
  expect(readdirSync(join(root, 'assets'))).toEqual(['a.js', 'a.js.br', 'a.js.gz', 'a.js.map']);
  const compress = vi.spyOn(encodings[1], 'compress');
  await get('/assets/a.js', gzip);
  expect(compress).not.toHaveBeenCalled();
  await Promise.all(Array.from({ length: 30 }, () => get('/', gzip)));
  expect(compress).toHaveBeenCalledOnce();
});

it('ignores a copy that is stale or damaged', async () => {
  await writeCompressedCopies(root);
  write('assets/a.js.br', 'damaged');
  expect((await get('/assets/a.js', { 'accept-encoding': 'br' })).text).toBe(script);
  write('assets/a.js', 'edited');
  expect((await get('/assets/a.js', gzip)).text).toBe('edited');
});

it('answers HEAD without a body, and 304 until the file is edited', async () => {
  const first = await get('/', gzip);
  expect(await get('/', gzip, 'HEAD')).toEqual({ ...first, text: '' });
  const known = { 'if-none-match': `"other", W/${first.etag}` };
  expect(await get('/', { ...gzip, ...known })).toMatchObject({ status: 304, etag: first.etag });
  expect((await get('/', known)).status).toBe(200);
  write('index.html', 'edited');
  expect((await get('/', { ...gzip, ...known })).text).toBe('edited');
});

it("serves the manual's folders and pictures, and lets browsers keep only assets", async () => {
  for (const name of ['index.html', 'high-availability.html', 'a.webp'])
    write(`manual/en/${name}`, name);
  expect((await get('/manual/en?q=1')).location).toBe('./en/?q=1');
  expect((await get('/manual/en/')).text).toBe('index.html');
  expect(await get('/manual/en/a.webp', gzip)).toMatchObject({
    'content-type': 'image/webp',
    encoding: undefined,
  });
  expect((await get('/manual/en/high-availability.html'))['cache-control']).toBe('no-cache');
  expect((await get('/assets/a.js'))['cache-control']).toContain('immutable');
});

it.for(['/assets/', '/none.js', '/..%2fpage.txt', '/%', '/%00'])('has no file %s', async (path) => {
  write('../page.txt', 'outside');
  expect((await get(path)).status).toBe(404);
});
