/** Walks, copies, packs and unpacks trees of files, for `tar`, `kubectl cp` and Docker. */
import type { TarEntry } from '../../lib/formats/tar-archive.ts';
import { type FileEntry, type FileError, type Files, normalizePath, parentOf } from './files.ts';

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

/** Converts a file, link or directory to an archive's entry that root owns. */
export function packEntry(name: string, entry: FileEntry, timeMs: number): TarEntry {
  const time = Math.floor(timeMs / 1000);
  const { type } = entry;
  if (type === 'link') return { name, type, mode: 0o777, text: entry.target, time };
  if (type === 'file') return { name, type, mode: entry.mode, text: entry.text, time };
  return { name: `${name}/`, type, mode: entry.mode, text: '', time };
}

/** Writes an archive's entry at a path, with its directories. Returns the call that failed. */
export function unpackEntry(
  files: Files,
  path: string,
  { type, text, mode }: TarEntry,
  keepsMode: boolean,
): { readonly call: 'mkdir' | 'open'; readonly error: FileError } | undefined {
  let error = files.makeDirectory(type === 'directory' ? path : parentOf(path));
  if (error !== undefined) return { call: 'mkdir', error };
  if (type === 'link') error = files.link(path, text);
  if (type === 'file') error = keepsMode ? files.write(path, text, mode) : files.write(path, text);
  return error && { call: 'open', error };
}
