/** Decides in which folder of node_modules each package goes. */
import { needsOf, type Package } from './registry.ts';

/** The packages by folder, such as `node_modules/express`. */
export type PackageTree = ReadonlyMap<string, Package>;

const folderIn = (parent: string, name: string): string =>
  `${parent}${parent && '/'}node_modules/${name}`;

/** Returns the folder in which Node finds a dependency, if the tree has one. */
function findFolder(tree: PackageTree, from: string, name: string): string | undefined {
  if (tree.has(folderIn(from, name))) return folderIn(from, name);
  if (from === '') return undefined;
  return findFolder(tree, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
}

/** Puts each dependency at the top, or inside the package that needs it if another version is in the way. */
export function layOut(direct: readonly Package[]): PackageTree {
  const sorted = direct.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const tree = new Map(sorted.map((one) => [folderIn('', one.name), one]));
  for (const [folder, parent] of tree)
    for (const one of needsOf(parent)) {
      const visible = findFolder(tree, folder, one.name);
      if (visible === undefined) tree.set(folderIn('', one.name), one);
      else if (tree.get(visible) !== one) tree.set(folderIn(folder, one.name), one);
    }
  return new Map([...tree].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns the folders of some direct dependencies, and of all that they need. */
export function foldersNeededBy(tree: PackageTree, names: readonly string[]): ReadonlySet<string> {
  const found = new Set(names.flatMap((name) => findFolder(tree, '', name) ?? []));
  for (const folder of found)
    for (const { name } of needsOf(tree.get(folder) as Package))
      found.add(findFolder(tree, folder, name) as string);
  return found;
}
