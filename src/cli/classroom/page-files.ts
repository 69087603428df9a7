/** Serves the built page and the lesson packs from memory, compressed: a class shares one network. */
import { readdirSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { unregisteringWorker } from '../bridge/page-guards.ts';
import { contentTypeOf, sendFile } from '../bridge/static-files.ts';

const compress = promisify(gzip);

export class PageFiles {
  /** The files with a hash in their name, smallest first. A learner's page downloads them ahead. */
  readonly assets: readonly string[];
  private readonly root: string;
  private readonly generated: ReadonlyMap<string, string>;
  private readonly compressed = new Map<string, Promise<Buffer>>();

  /** @param packs texts by file name. */
  constructor(root: string, packs: ReadonlyMap<string, string>) {
    this.root = root;
    this.assets = readdirSync(join(root, 'assets'))
      // Only a debugger asks for a source map.
      .filter((name) => !name.endsWith('.map'))
      .map((name) => ({ name: `assets/${name}`, size: statSync(join(root, 'assets', name)).size }))
      .toSorted((a, b) => a.size - b.size)
      .map(({ name }) => name);
    const names = [...packs.keys()].map(encodeURIComponent);
    this.generated = new Map([
      ...[...packs].map(([name, text]) => [encodeURIComponent(name), text] as const),
      ['packs.json', JSON.stringify(names)],
      // Only localhost would get the real service worker, which hides the redirect to the class.
      ['sw.js', unregisteringWorker],
    ]);
  }

  async send(url: URL, { headers }: IncomingMessage, out: ServerResponse): Promise<void> {
    const name = url.pathname.slice(1);
    const text = this.generated.get(name);
    if (text !== undefined) {
      out.writeHead(200, { 'content-type': contentTypeOf(name), 'cache-control': 'no-cache' });
      return void out.end(text);
    }
    const acceptsGzip = /\bgzip\b/.test(headers['accept-encoding'] ?? '');
    if (!acceptsGzip || !this.assets.includes(name)) return sendFile(this.root, url.pathname, out);
    const pending =
      this.compressed.get(name) ?? readFile(join(this.root, name)).then((data) => compress(data));
    this.compressed.set(name, pending);
    const bytes = await pending.catch(() => void this.compressed.delete(name));
    if (bytes === undefined) return sendFile(this.root, url.pathname, out);
    out.writeHead(200, {
      'content-type': contentTypeOf(name),
      'content-encoding': 'gzip',
      'content-length': bytes.length,
      'cache-control': 'max-age=31536000, immutable',
      vary: 'accept-encoding',
    });
    out.end(bytes);
  }
}
