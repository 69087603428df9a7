/** Walks and copies trees of files, for volumes, `cp` and `export`. */
import { type FileEntry, type FileError, type Files, normalizePath } from '../../../host/index.ts';

/** An entry with its path below the top of a tree. The top itself has the empty path. */
export type TreeEntry = readonly [path: string, entry: FileEntry];

/** Lists a file, or a directory with everything below it, parents first. */
export function listTree(files: Files, top: string): TreeEntry[] {
  const found: TreeEntry[] = [];
  const visit = (path: string): void => {
    const at = normalizePath(`${top}/${path}`);
    const entry = files.entry(at);
    if (entry === undefined) return;
    found.push([path, entry]);
    if (entry.type === 'directory')
      for (const name of files.list(at) ?? []) visit(`${path}/${name}`);
  };
  visit('');
  return found;
}

/** Writes a tree at a path. Returns the first error and where it happened. */
export function writeTree(
  files: Files,
  top: string,
  tree: readonly TreeEntry[],
  keepsOwners: boolean,
): readonly [path: string, error: FileError] | undefined {
  for (const [path, entry] of tree) {
    const at = normalizePath(`${top}/${path}`);
    const error =
      entry.type === 'link'
        ? files.link(at, entry.target)
        : entry.type === 'file'
          ? files.write(at, entry.text, entry.mode)
          : files.makeDirectory(at);
    if (error !== undefined) return [at, error];
    if (entry.type === 'link' || !keepsOwners) continue;
    files.setAttributes(at, { mode: entry.mode, owner: entry.owner ?? 0, group: entry.group ?? 0 });
  }
  return undefined;
}
