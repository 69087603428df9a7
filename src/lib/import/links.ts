/**
 * Replaces symbolic links by copies. A target is looked up only among the listed files, so no link can
 * bring a file from outside into a session that is then shared.
 */
import { foldersOf, maxPathDepth } from '../file-import.ts';
import { groupFiles, type ListedFile, type ListingBudget } from './listing.ts';

/** The targets of symbolic links, by the links' paths. */
type Links = ReadonlyMap<string, string>;

const maxLinksInPath = 8;

/** Returns a path without links, or undefined for a loop or a path that leaves the listing. */
function resolvePath(path: string, links: Links): string | undefined {
  const pending = path.split('/').reverse();
  const resolved: string[] = [];
  let followed = 0;
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (resolved.length + pending.length > 2 * maxPathDepth) return undefined;
    if (name === '..' && resolved.pop() === undefined) return undefined;
    if (/^\.{0,2}$/.test(name)) continue;
    const next = resolved.length === 0 ? name : `${resolved.at(-1)}/${name}`;
    const target = links.get(next);
    if (target === undefined) resolved.push(next);
    else if (target.startsWith('/') || ++followed > maxLinksInPath) return undefined;
    else pending.push(...target.split(/[/\\]/).reverse());
  }
  return resolved.at(-1);
}

/** Returns the files and the copies. The copy of a folder lacks that folder's own links to folders. */
export function followLinks<Source>(
  files: readonly ListedFile<Source>[],
  links: Links,
  budget: ListingBudget,
): ListedFile<Source>[] {
  const all = [...files];
  const byPath = new Map(files.map((file) => [file.path, file]));
  const others = new Map<string, string>();
  for (const path of links.keys()) {
    const target = resolvePath(path, links) ?? '';
    const file = byPath.get(target);
    if (file === undefined) others.set(path, target);
    else all.push({ ...file, path, isLinked: true });
  }
  if (others.size === 0) return all;
  const targets = new Set(others.values());
  const folders = groupFiles(all, ({ path }) => foldersOf(path).filter((one) => targets.has(one)));
  for (const [path, target] of others) {
    const inside = path.startsWith(`${target}/`) ? undefined : folders.get(target);
    if (inside === undefined || !budget.reserve(inside.length)) {
      budget.skippedLinks++;
      continue;
    }
    for (const file of inside)
      all.push({ ...file, path: path + file.path.slice(target.length), isLinked: true });
  }
  return all;
}
