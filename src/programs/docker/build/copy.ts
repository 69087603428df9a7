/** Writes the files of `COPY`, `ADD` and `WORKDIR` into an image's file system. */
import { type FileEntry, type Files, normalizePath, parentOf } from '../../../host/files/files.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import { readTar } from '../../../lib/formats/tar-archive.ts';
import { accountId } from '../../../shell/commands/accounts.ts';
import { decompress } from '../../../shell/commands/gzip.ts';
import { BuildError } from './build-error.ts';
import type { CopySource } from './file-source.ts';

export interface Ownership {
  readonly owner: number;
  readonly group: number;
}

export interface CopyOptions {
  /** An absolute path. A trailing slash makes it a directory. */
  readonly destination: string;
  /** The owner of the copies. Without it, they keep theirs. */
  readonly ownership: Ownership | undefined;
  readonly modeOf: (entry: Exclude<FileEntry, { type: 'link' }>) => number;
}

/** Looks up `USER[:GROUP]` in an image. Without a group, the group has the user's id. */
export function parseOwnership(files: Files, text: string): Ownership {
  const [user = '', groupName] = text.split(':');
  const owner = accountId(files, '/etc/passwd', user);
  const group = groupName === undefined ? owner : accountId(files, '/etc/group', groupName);
  if (owner === undefined)
    throw new BuildError(`unable to find user ${user}: no matching entries in passwd file`);
  if (group === undefined)
    throw new BuildError(`unable to find group ${groupName}: no matching entries in group file`);
  return { owner, group };
}

/** Creates a directory and its missing parents, all with one owner. */
export function makeDirectories(files: Files, path: string, ownership?: Ownership): void {
  const entry = files.stat(path);
  if (entry?.type === 'directory') return;
  if (entry !== undefined) throw new BuildError(`mkdir ${path}: not a directory`);
  makeDirectories(files, parentOf(path), ownership);
  files.makeDirectory(path);
  if (ownership !== undefined) files.setAttributes(path, ownership);
}

/** Returns the contents of a tar archive, which `ADD` unpacks. Any other source stays as it is. */
export function unpacked(source: CopySource): CopySource {
  const [, entry] = source.entries[0] ?? [];
  if (entry?.type !== 'file') return source;
  const archive = readTar(bytesOf(decompress(entry.text) ?? entry.text)) ?? [];
  if (archive.length === 0) return source;
  const entries = archive
    .filter(({ name }) => normalizePath(name) !== '/')
    .map(({ name, type, mode, text }): [string, FileEntry] => [
      normalizePath(name),
      type === 'link'
        ? { type, target: text }
        : type === 'file'
          ? { type, mode, text }
          : { type, mode },
    ]);
  return { path: source.path, entries: [['', { type: 'directory', mode: 0o755 }], ...entries] };
}

/** Copies a file, or the contents of a directory. */
export function copyInto(files: Files, source: CopySource, options: CopyOptions): void {
  const { entries } = source;
  const name = source.path.slice(source.path.lastIndexOf('/') + 1);
  const { destination, ownership, modeOf } = options;
  const isFile = entries[0]?.[1].type !== 'directory';
  const isInto = destination.endsWith('/') || files.stat(destination)?.type === 'directory';
  const top = normalizePath(isFile && isInto ? `${destination}/${name}` : destination);
  for (const [below, entry] of entries) {
    const path = normalizePath(top + below);
    const old = files.stat(path);
    if (entry.type === 'directory' && old !== undefined && old.type !== 'directory')
      throw new BuildError(`cannot copy to non-directory: ${path}`);
    if (entry.type !== 'directory' && files.entry(path)?.type === 'directory')
      throw new BuildError(`cannot replace to directory ${path} with file`);
    makeDirectories(files, entry.type === 'directory' ? path : parentOf(path), ownership);
    if (entry.type === 'link') {
      files.link(path, entry.target);
      continue;
    }
    // The directory that receives the files keeps its own mode and owner.
    if (entry.type === 'directory' && below === '' && old !== undefined) continue;
    if (entry.type === 'file' && files.entry(path)?.type === 'link') files.remove(path);
    if (entry.type === 'file') files.write(path, entry.text);
    const { owner = 0, group = 0 } = ownership ?? entry;
    files.setAttributes(path, { owner, group, mode: modeOf(entry) });
  }
}
