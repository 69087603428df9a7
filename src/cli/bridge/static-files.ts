/** Serves the built app. */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import path from 'node:path';

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.wasm': 'application/wasm',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
  '.map': 'application/json',
};

export const contentTypeOf = (file: string): string =>
  types[path.extname(file)] ?? 'application/octet-stream';

/** Responds with a file from a folder, or with 404. */
export async function sendFile(root: string, url: string, out: ServerResponse): Promise<void> {
  const file = fileOf(root, url);
  const found = file === undefined ? undefined : await stat(file).catch(() => undefined);
  if (file === undefined || found === undefined || !found.isFile()) {
    return plain(out, 404, 'not found');
  }
  const isHashed = /-[\w-]{8,}\.\w+$/.test(file);
  out.writeHead(200, {
    'content-type': contentTypeOf(file),
    'content-length': found.size,
    'cache-control': isHashed ? 'max-age=31536000, immutable' : 'no-cache',
  });
  if (out.req.method === 'HEAD') return void out.end();
  createReadStream(file)
    .on('error', () => out.destroy())
    .pipe(out);
}

/** Returns the file for a URL, or undefined if it is outside the root. */
function fileOf(root: string, url: string): string | undefined {
  try {
    const name = decodeURIComponent(new URL(url, 'http://localhost').pathname);
    const file = path.join(root, name.endsWith('/') ? `${name}index.html` : name);
    return file.startsWith(root + path.sep) && !file.includes('\0') ? file : undefined;
  } catch {
    return undefined;
  }
}

function plain(out: ServerResponse, status: number, text: string): void {
  out.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' });
  out.end(`${text}\n`);
}
