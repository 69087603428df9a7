/** Builds the command line and the library in a clone. An installed package is built already. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
export const built = path.join(root, 'dist-node');
const program = path.join(built, 'kubarium.js');

/** Builds if the build is missing, or older than a file in this folder of the source. */
export function ensureBuilt(folder = 'src') {
  if (!isFresh(folder)) build();
}

function isFresh(folder) {
  if (!existsSync(program)) return false;
  // An installed package has no source: it was built before it was packed.
  if (!existsSync(path.join(root, 'src/cli/main.ts'))) return true;
  const builtAt = statSync(program).mtimeMs;
  const sources = [folder, 'build/node', 'vite.node.config.ts', 'package-lock.json'];
  // The release's name has the commit.
  if (existsSync(path.join(root, '.git/logs/HEAD'))) sources.push('.git/logs/HEAD');
  return sources.every((source) => latestModifiedTime(path.join(root, source)) < builtAt);
}

/** Returns the latest modification time of a file, or of any file in a folder. */
function latestModifiedTime(file) {
  const found = statSync(file);
  if (!found.isDirectory()) return found.mtimeMs;
  // The app and the scene are not part of the command.
  const entries = readdirSync(file).filter((name) => !/\.test\.ts$|^(app|scene)$/.test(name));
  return Math.max(0, ...entries.map((name) => latestModifiedTime(path.join(file, name))));
}

function build() {
  const vite = path.join(root, 'node_modules/vite/bin/vite.js');
  if (!existsSync(vite)) throw new Error('dependencies are not installed: run `npm ci` first');
  process.stderr.write('kubarium: building (the sources have changed)...\n');
  // Build in a temporary folder and rename it, so that concurrent builds never see partial output.
  // Not in node_modules, which may be a link to another disk.
  const out = mkdtempSync(`${built}-`);
  const words = [vite, 'build', '-c', 'vite.node.config.ts', '--logLevel', 'warn'];
  const env = { ...process.env, KUBARIUM_OUT_DIR: out };
  const { status } = spawnSync(process.execPath, words, {
    cwd: root,
    env,
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) {
    rmSync(out, { recursive: true, force: true });
    throw new Error('the build failed');
  }
  const old = `${out}-old`;
  try {
    if (existsSync(built)) renameSync(built, old);
    renameSync(out, built);
  } catch (problem) {
    // A concurrent build finished first, so use that.
    if (!existsSync(program)) throw problem;
  }
  rmSync(old, { recursive: true, force: true });
  rmSync(out, { recursive: true, force: true });
}
