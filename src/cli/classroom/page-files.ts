/** Serves the built page, with the class's lesson packs and its address for bug reports. */
import { readdirSync, statSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { bugAddressFile, formatBugAddressFile } from '../../lib/bug-address.ts';
import { unregisteringWorker } from '../bridge/page-guards.ts';
import { sendFile, sendText } from '../bridge/static-files.ts';
import { isCompressedCopy } from '../compression/copies.ts';

export class PageFiles {
  /** The files with a hash in their name, smallest first. A learner's page downloads them ahead. */
  readonly assets: readonly string[];
  private readonly root: string;
  private readonly generated: ReadonlyMap<string, string>;

  /** @param packs texts by file name. */
  constructor(root: string, packs: ReadonlyMap<string, string>, bugAddress?: string) {
    this.root = root;
    this.assets = readdirSync(join(root, 'assets'))
      // Only a debugger asks for a source map.
      .filter((name) => !name.endsWith('.map') && !isCompressedCopy(name))
      .map((name) => ({ name: `assets/${name}`, size: statSync(join(root, 'assets', name)).size }))
      .toSorted((a, b) => a.size - b.size)
      .map(({ name }) => name);
    const names = [...packs.keys()].map(encodeURIComponent);
    this.generated = new Map([
      ...[...packs].map(([name, text]) => [encodeURIComponent(name), text] as const),
      ['packs.json', JSON.stringify(names)],
      [bugAddressFile, formatBugAddressFile(bugAddress)],
      // Only localhost would get the real service worker, which hides the redirect to the class.
      ['sw.js', unregisteringWorker],
    ]);
  }

  send(url: URL, out: ServerResponse): Promise<void> {
    const name = url.pathname.slice(1);
    const text = this.generated.get(name);
    return text === undefined ? sendFile(this.root, url.href, out) : sendText(name, text, out);
  }
}
