/** Collects the packages that the simulated npm can install: express and its dependencies. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const offeredNames = ['express'];
const keptFile = /\.(json|[cm]?js)$|^licen[cs]e/i;
const unusedEntry =
  /^(\..*|node_modules|tests?|examples?|bench(mark)?s?|(tsconfig|eslint\.config|test-core-js|package-support)\..*)$/;
/** A copy of the package for browsers. */
const unusedFolder = /\/qs\/dist$/;

const readLock = () => JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
const childOf = (folder, name) => `${folder}${folder && '/'}node_modules/${name}`;

/** Returns the folder in which Node finds a dependency, if the tree has one. */
function findFolder(tree, from, name) {
  if (childOf(from, name) in tree) return childOf(from, name);
  if (from === '') return undefined;
  return findFolder(tree, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
}

/** Lays the packages out as npm does in an empty project. Returns our folder for each of those. */
function layOut(lock) {
  const tree = Object.fromEntries(offeredNames.map((name) => Array(2).fill(childOf('', name))));
  const queue = Object.keys(tree);
  for (const folder of queue)
    for (const name of Object.keys(lock[tree[folder]].dependencies ?? {})) {
      const source = findFolder(lock, tree[folder], name);
      const visible = findFolder(tree, folder, name);
      if (visible && lock[tree[visible]].version === lock[source].version) continue;
      const target = childOf(visible ? folder : '', name);
      tree[target] = source;
      queue.push(target);
    }
  return tree;
}

function readFiles(folder, prefix = '') {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      if (unusedEntry.test(entry.name) || unusedFolder.test(path)) return [];
      if (entry.isDirectory()) return readFiles(path, `${prefix}${entry.name}/`);
      if (!keptFile.test(entry.name)) return [];
      return [[prefix + entry.name, readFileSync(join(root, path), 'utf8')]];
    });
}

/** Returns the packages' folders, such as `node_modules/express`, relative to the repository. */
export const packageFolders = () => [...new Set(Object.values(layOut(readLock())))].toSorted();

/** Returns the JSON that src/images/node/npm/registry.ts reads. */
export function collectPackages() {
  const lock = readLock();
  const tree = layOut(lock);
  const describe = (folder) => {
    const { version, integrity, license, dependencies, engines } = lock[tree[folder]];
    const name = folder.replace(/.*node_modules\//, '');
    const resolved = `https://registry.npmjs.org/${name}/-/${name}-${version}.tgz`;
    return {
      folder,
      needs: Object.keys(dependencies ?? {}).map((one) => findFolder(tree, folder, one)),
      lock: { version, resolved, integrity, license, dependencies, engines },
      files: Object.fromEntries(readFiles(tree[folder])),
    };
  };
  return JSON.stringify(Object.keys(tree).toSorted().map(describe));
}
