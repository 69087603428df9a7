/** The calls for files. Each takes a path, and fails with the code of Linux's system call. */
import { listTree, writeTree } from '../../../host/files/file-tree.ts';
import { type FileEntry, normalizePath, parentOf } from '../../../host/files/files.ts';
import { executeBit, isAllowed, readBit, writeBit } from '../../../host/permissions/identity.ts';
import { isOnLaptop, withLaptopOwner } from '../../../host/files/laptop-files.ts';
import { fileSize } from '../../../host/files/large-files.ts';
import { reserveSpace } from './file-quota.ts';
import {
  HostCallError,
  type HostCalls,
  type NodeHost,
  numberArgument,
  stringArgument,
} from './host.ts';

const maxPathLength = 1024;
const maxLinks = 40;
const stepsPerEntry = 300;
const typeBits = { file: 0o100000, directory: 0o40000, link: 0o120777 } as const;

function fail(code: string): never {
  throw new HostCallError(code);
}

function check(code: string | undefined): void {
  if (code !== undefined) fail(code);
}

function pathArgument(value: unknown): string {
  const path = stringArgument(value);
  if (path.length > maxPathLength) fail('ENAMETOOLONG');
  return path === '' || path.includes('\0') ? fail('ENOENT') : path;
}

/** Returns the absolute path without links. Only its last name may be missing. */
function resolve(host: NodeHost, path: unknown, followsLast = true): string {
  const { files, cwd } = host.process;
  const names = normalizePath(pathArgument(path), cwd).split('/');
  let [at, links] = ['/', 0];
  for (let name = names.shift(); name !== undefined; name = names.shift()) {
    host.spend(stepsPerEntry + 4 * at.length);
    const next = pathArgument(normalizePath(name, at));
    const entry = files.entry(next);
    if (entry?.type === 'link' && (followsLast || names.length > 0)) {
      if ((links += 1) > maxLinks) fail('ELOOP');
      names.unshift(...pathArgument(entry.target).split('/'));
      if (entry.target.startsWith('/')) at = '/';
      continue;
    }
    if (names.length > 0 && entry?.type !== 'directory') fail(entry ? 'ENOTDIR' : 'ENOENT');
    at = next;
  }
  return files.isRefused(parentOf(at), executeBit) ? fail('EACCES') : at;
}

const entryAt = ({ process }: NodeHost, at: string): FileEntry =>
  process.files.entry(at) ?? fail('ENOENT');

function listDirectory(host: NodeHost, at: string): readonly string[] {
  if (entryAt(host, at).type !== 'directory') fail('ENOTDIR');
  const names = host.process.files.list(at) ?? [];
  host.spend(stepsPerEntry * (50 + names.length));
  return names;
}

function readingCalls(host: NodeHost): HostCalls {
  const { process } = host;
  const readable = (path: unknown): string => {
    const at = resolve(host, path);
    return process.files.isUnreadable(at) ? fail('EACCES') : at;
  };
  return {
    /** Returns nothing for a missing file, which is the usual case in the search for a module. */
    fileType: (path) => process.files.stat(normalizePath(pathArgument(path), process.cwd))?.type,
    stat(path, follows) {
      const at = resolve(host, path, follows === true);
      const entry = entryAt(host, at);
      const common = { mode: typeBits[entry.type], mtimeMs: process.files.writtenAt(at) };
      if (entry.type === 'link') return { ...common, uid: 0, gid: 0, size: entry.target.length };
      const size = entry.type === 'file' ? fileSize(entry.text) : 4096;
      if (entry.type === 'file') host.spend(entry.text.length >> 2);
      const {
        mode,
        owner: uid = 0,
        group: gid = 0,
      } = (isOnLaptop(process) ? withLaptopOwner(at, entry) : entry) as typeof entry;
      return { ...common, mode: common.mode | mode, uid, gid, size };
    },
    readFile(path) {
      const at = readable(path);
      const entry = entryAt(host, at);
      const text = entry.type === 'file' ? entry.text : fail('EISDIR');
      host.spend(text.length);
      host.exceptions.noteRead(at, text);
      return text;
    },
    readDirectory: (path) => listDirectory(host, readable(path)),
    readLink(path) {
      const entry = entryAt(host, resolve(host, path, false));
      return entry.type === 'link' ? entry.target : fail('EINVAL');
    },
    realPath(path) {
      const at = resolve(host, path);
      entryAt(host, at);
      return at;
    },
    access(path, mode) {
      const { files, identity } = process;
      const bits = numberArgument(mode);
      const at = bits & readBit ? readable(path) : resolve(host, path);
      const entry = entryAt(host, at);
      if (bits & writeBit && !files.mayWrite(at))
        fail(isAllowed(entry, identity, writeBit) ? 'EROFS' : 'EACCES');
      if (bits & executeBit && entry.type === 'file' && !files.mayExecute(at)) fail('EACCES');
    },
    changeDirectory(path) {
      const at = resolve(host, path);
      return entryAt(host, at).type === 'directory' ? (process.cwd = at) : fail('ENOTDIR');
    },
  };
}

function checkRemovable(host: NodeHost, at: string, isDirectory: boolean): void {
  const { files } = host.process;
  if (!isDirectory && entryAt(host, at).type === 'directory') fail('EISDIR');
  if (isDirectory && listDirectory(host, at).length > 0) fail('ENOTEMPTY');
  check(files.isMountPoint(at) ? 'EBUSY' : files.removalError(at));
}

function rename(host: NodeHost, from: string, to: string): void {
  const { files } = host.process;
  const isDirectory = entryAt(host, from).type === 'directory';
  if (from === to) return;
  const mounts = files.mountPoints().map(({ at }) => `${at}/`);
  if (from === '/' || mounts.some((at) => at.startsWith(`${from}/`))) fail('EBUSY');
  if (mounts.some((at) => from.startsWith(at) !== to.startsWith(at))) fail('EXDEV');
  if (to.startsWith(`${from}/`)) fail('EINVAL');
  check(files.removalError(from) ?? files.removalError(to));
  if (files.entry(to) !== undefined) checkRemovable(host, to, isDirectory);
  const tree = listTree(files, from);
  host.spend(10 * stepsPerEntry * tree.length);
  for (const [path, entry] of tree)
    reserveSpace(host, pathArgument(to + path), entry.type === 'file' ? entry.text.length : 0);
  files.remove(to);
  check(writeTree(files, to, tree, false)?.[1] ?? files.remove(from));
  for (const [path, entry] of tree)
    if (entry.type !== 'link') files.setAttributes(to + path, entry);
}

function writingCalls(host: NodeHost): HostCalls {
  const { process } = host;
  const newMode = (mode: unknown): number => numberArgument(mode) & 0o7777 & ~process.umask;
  const newPath = (path: unknown): string => {
    const at = resolve(host, path, false);
    if (process.files.entry(at) !== undefined) fail('EEXIST');
    reserveSpace(host, at, 0);
    return at;
  };
  return {
    writeFile(path, data, appends, mode) {
      const { files } = process;
      const at = resolve(host, path);
      const old = files.entry(at);
      const text =
        (appends === true && old?.type === 'file' ? old.text : '') + stringArgument(data);
      host.spend(Math.min(text.length, 2 ** 20) >> 5);
      if (files.mayWrite(old ? at : parentOf(at))) reserveSpace(host, at, text.length);
      const appended = appends === true ? stringArgument(data) : undefined;
      check(files.write(at, text, old ? undefined : newMode(mode), appended));
    },
    makeDirectory(path, given) {
      const [at, mode] = [newPath(path), newMode(given)];
      check(process.files.makeDirectory(at));
      if (mode !== 0o755) process.files.setAttributes(at, { mode });
    },
    makeLink: (target, path) => check(process.files.link(newPath(path), pathArgument(target))),
    remove(path, isDirectory) {
      const at = resolve(host, path, false);
      checkRemovable(host, at, isDirectory === true);
      check(process.files.remove(at));
    },
    rename: (from, to) => rename(host, resolve(host, from, false), resolve(host, to, false)),
    changeMode: (path, mode) =>
      check(
        process.files.setAttributes(resolve(host, path), { mode: numberArgument(mode) & 0o7777 }),
      ),
    umask(mask) {
      const old = process.umask;
      if (mask !== null) process.umask = numberArgument(mask) & 0o777;
      return old;
    },
  };
}

export const fileCalls = (host: NodeHost): HostCalls => ({
  ...readingCalls(host),
  ...writingCalls(host),
});
