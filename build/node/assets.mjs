/** `#node-assets` for code that runs from its sources. Each file is made when it is first needed. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const cache = join(root, 'node_modules/.kubarium/node');

/** The sources of each asset, besides the pinned packages. */
const sources = {
  engine: ['build/node/instrument-engine.mjs', 'build/node/wasm-format.mjs'],
  api: ['build/node/bundle-api.mjs', 'src/node-api', 'src/kernel/bytes.ts'],
  packages: ['build/node/collect-packages.mjs'],
};

const filesAt = (path) =>
  statSync(path).isFile() ? [path] : readdirSync(path).flatMap((name) => filesAt(join(path, name)));

export function readNodeAsset(name) {
  const hash = createHash('sha1');
  for (const source of ['package-lock.json', ...sources[name]])
    for (const file of filesAt(join(root, source))) hash.update(readFileSync(file));
  const file = join(cache, `${name}-${hash.digest('hex')}`);
  if (!existsSync(file)) {
    mkdirSync(cache, { recursive: true });
    execFileSync(process.execPath, [join(root, 'build/node/make-asset.mjs'), name, file]);
  }
  return readFileSync(file);
}
