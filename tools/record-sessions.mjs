/**
 * Records sessions for `tests/sessions`, so that later releases can test that they open. Plays
 * the scenarios (`tools/sessions/scenarios/`), and saves their sessions, their outcomes, links
 * and a browser's store.
 *
 *     node tools/record-sessions.mjs tests/sessions/COMMIT [NAME...] [--checkout DIR]
 *
 * Existing files are kept. To record an older release, pass a checkout of it with its
 * packages and its page built.
 */
import { existsSync } from 'node:fs';
import { join, resolve, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { createServer } from 'vite';
import { descriptions } from '../build/descriptions.mjs';
import { fail, root } from './set-up.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { checkout: { type: 'string', default: root } },
});
const checkout = resolve(values.checkout);
const [folder, ...names] = positionals;
if (folder === undefined)
  fail('usage: node tools/record-sessions.mjs FOLDER [NAME...] [--checkout DIR]');

/** A Vite plugin that loads each module from the older checkout, if it exists there. */
const ofCheckout = {
  name: 'of-checkout',
  enforce: 'pre',
  async resolveId(id, importer, options) {
    const found = await this.resolve(id, importer, { ...options, skipSelf: true });
    const path = found && relative(join(root, 'src'), found.id);
    if (!path || path.startsWith('..')) return found;
    const older = join(checkout, 'src', path);
    return existsSync(older) ? older : found;
  },
};

// The server runs until the end, because the program loads modules on demand.
const server = await createServer({
  root,
  configFile: false,
  plugins: [ofCheckout, descriptions()],
  appType: 'custom',
  server: { middlewareMode: true, ws: false, watch: null },
  optimizeDeps: { noDiscovery: true },
});
try {
  const { record } = await server.ssrLoadModule(join(root, 'tools/sessions/record.ts'));
  const scenarios = join(root, 'tools/sessions/scenarios');
  await record({ checkout, scenarios, folder, names });
} finally {
  await server.close();
}
