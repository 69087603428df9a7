/**
 * `npm run release-files` builds the files of a release: a zip of the site, the npm package, and their
 * checksums. It publishes nothing.
 */
import { createHash } from 'node:crypto';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { fail, installPackages, root, run, tool } from './set-up.mjs';

const usage = 'usage: npm run release-files -- [--out release] [--tag vVERSION] [--no-build]';

function readArguments() {
  const options = {
    out: { type: 'string', default: join(root, 'release') },
    tag: { type: 'string' },
    'no-build': { type: 'boolean', default: false },
  };
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return fail(`${error.message}\n${usage}`);
  }
}

/** Returns a zip with the site in the folder `kubarium`. The source maps are only in the npm package. */
async function zipSite() {
  const { zipSync } = await import('fflate');
  const site = mkdtempSync(join(tmpdir(), 'kubarium-site-'));
  process.once('exit', () => rmSync(site, { recursive: true, force: true }));
  run(process.execPath, ['bin/kubarium.js', 'site', site], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const entries = readdirSync(site, { recursive: true })
    .filter((name) => statSync(join(site, name)).isFile() && !name.endsWith('.map'))
    .map((name) => [`kubarium/${name.replaceAll('\\', '/')}`, readFileSync(join(site, name))])
    .sort(([a], [b]) => (a < b ? -1 : 1));
  // A Unix mode lets the server's user read the files, whoever unpacks them.
  return zipSync(Object.fromEntries(entries), { os: 3, attrs: 0o100644 * 2 ** 16 });
}

/** Packs the existing build into a folder. */
function pack(folder) {
  // Through the environment, a path needs no quotes for the shell on Windows.
  const env = { ...process.env, npm_config_pack_destination: folder };
  run('npm', ['pack', '--ignore-scripts', '--loglevel=error'], {
    env,
    shell: process.platform === 'win32',
    stdio: ['ignore', 'ignore', 'inherit'],
  });
}

const { out, tag, 'no-build': isBuilt } = readArguments();
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
if (tag !== undefined && tag !== `v${version}`)
  fail(`The tag is ${tag}, but package.json has the version ${version}.`);

if (!isBuilt) {
  installPackages();
  console.log('Building…');
  tool('vite/bin/vite.js', ['build', '--logLevel', 'warn']);
  tool('vite/bin/vite.js', ['build', '-c', 'vite.node.config.ts', '--logLevel', 'warn']);
}

const folder = resolve(out);
const names = [`kubarium-${version}-site.zip`, `kubarium-${version}.tgz`];
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, names[0]), await zipSite());
pack(folder);
const sha256 = (name) =>
  createHash('sha256')
    .update(readFileSync(join(folder, name)))
    .digest('hex');
writeFileSync(
  join(folder, 'SHA256SUMS'),
  names.map((name) => `${sha256(name)}  ${name}\n`).join(''),
);
for (const name of [...names, 'SHA256SUMS']) console.log(join(folder, name));
