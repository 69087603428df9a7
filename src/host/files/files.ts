/**
 * A file system of text files, directories and symbolic links. A container's root is a writable
 * layer over the image's read-only files, with other file systems mounted into it.
 */
import { programIn } from './executable.ts';
import { FileHistory } from './file-history.ts';
import { FileLayer } from './file-layer.ts';
import { normalizePath, parentOf } from './file-paths.ts';
import { readAhead, watchText } from './file-reads.ts';
import { type MountPoint, inside } from './mount-point.ts';
import {
  executeBit,
  type Identity,
  isAllowed,
  mayChange,
  readBit,
  rootIdentity,
  writeBit,
} from '../permissions/identity.ts';
import { currentCommand } from '../processes/command-tracer.ts';
import { beforeFileWrite, type TreeUse } from './file-changes.ts';

/** Whether a write is denied. `isOwn` is false for a mounted file or a device. */
type WriteRule = (path: string, isOwn: boolean) => boolean;

export { normalizePath, parentOf };

export type FileEntry =
  | ({
      readonly type: 'file';
      readonly text: string;
      readonly mode: number;
      readonly isGenerated?: true;
    } & Ownership)
  | ({ readonly type: 'directory'; readonly mode: number } & Ownership)
  | { readonly type: 'link'; readonly target: string };

/** The owner and group of an entry. Both default to root. */
interface Ownership {
  readonly owner?: number;
  readonly group?: number;
}

export type FileError =
  | 'EACCES'
  | 'EPERM'
  | 'ENOENT'
  | 'EISDIR'
  | 'ENOTDIR'
  | 'EEXIST'
  | 'EROFS'
  | 'ENOTEMPTY'
  | 'EBUSY'
  | 'EIO'
  | 'ENOSPC'
  | 'ESTALE'
  | 'ELOOP';

/** An image's or disk's files: absolute path → text. `/srv/` is an empty directory. */
export type FileTable = Readonly<Record<string, string>>;

/** A mounted tree, and the path in it that is mounted. */
export interface MemoryMount {
  readonly files: Files;
  readonly from: string;
}

interface Mount extends MountPoint, MemoryMount {
  readonly isReadOnly: boolean;
  readonly memoryBytes: number | undefined;
}

/** Linux's limit on symbolic links in one lookup. More than this counts as a loop. */
const maxLinks = 40;
/** The result of resolving a link loop: a path that cannot exist. */
const loopPath = '/\0/\0';
/** Returns the mode of a file from an image or disk. Programs and scripts are executable. */
export const shippedMode = (text: string): number =>
  text.startsWith('#!') || programIn(text) !== undefined ? 0o755 : 0o644;
const directory: FileEntry = { type: 'directory', mode: 0o755 };
const stickyDirectory: FileEntry = { type: 'directory', mode: 0o1777 };
/** The mode that marks a file created by `provide`, which every user may write. */
const providedMode = 0o666;
const provided: FileEntry = { type: 'file', text: '', mode: providedMode };
const isProvided = (entry: FileEntry) => entry.type === 'file' && entry.mode === providedMode;
/** The setgid bit: new entries in such a directory inherit its group. */
const setGidBit = 0o2000;
const noFiles: FileTable = {};
/** The modification time of the files that come with an image or disk. */
const shippedAt = Date.UTC(2025, 4, 15, 8);

export class Files {
  /** Whether, where this tree is mounted, a user needs permission to list and enter directories. */
  readonly checksPaths: boolean = false;
  /** Called after a write or a removal in a mounted tmpfs, with its used bytes before and after. */
  onTmpfsChange: ((mount: MemoryMount, before: number, after: number) => void) | undefined;
  use: TreeUse;
  /** The user whose permissions this view checks. Undefined means root. */
  protected readonly user: Identity | undefined = undefined;
  private isFrozen = false;
  private deniesWrite: WriteRule | undefined = undefined;
  protected readonly upper = new FileLayer<FileEntry | 'removed'>();
  private readonly lower: ReadonlyMap<string, string>;
  private readonly lowerDirectories: ReadonlySet<string>;
  private readonly mounts: Mount[] = [];
  private readonly watchers = new Set<(path: string) => void>();
  private readonly times = new Map<string, number>();
  private readonly history = new FileHistory<FileEntry>();
  private readonly clock: () => number;
  /** Whether any link exists. It is an object so that all views of the tree share it. */
  private readonly has = { links: false };

  /** @param clock returns the current time in ms since 1970, for modification times. A scratch tree has none. */
  constructor(lower: FileTable = noFiles, clock?: () => number) {
    const { files, directories } = indexTable(lower);
    this.clock = clock ?? (() => shippedAt);
    this.use = clock ? 'container' : 'scratch';
    this.upper.set('/', directory);
    this.lower = files;
    this.lowerDirectories = directories;
  }

  /** Returns a view of the same tree that checks the given user's permissions. */
  as(user: Identity | undefined): Files {
    if (user === this.user || user === undefined) return this;
    return Object.create(this, { user: { value: user } }) as Files;
  }

  /** Returns a view of the same tree with its own mounts, like a new mount namespace. */
  unshare(): Files {
    return Object.create(this, { mounts: { value: [] } }) as Files;
  }

  /** Creates an empty file that every user may write, even on a read-only file system. */
  provide(path: string): void {
    this.makeDirectory(parentOf(normalizePath(path)));
    this.upper.set(normalizePath(path), provided);
  }

  /** Makes the tree read-only. Trees mounted into it are not affected. */
  freeze(): void {
    this.isFrozen = true;
  }

  /** Refuses changes to some paths, also in mounted trees. A directory's path ends with a slash. */
  confine(deniesWrite: WriteRule): void {
    this.deniesWrite = deniesWrite;
  }

  /** Whether `confine` refuses a change. A read-only file system reports its own error instead. */
  private isConfined(path: string, isDirectory?: true): boolean {
    if (this.deniesWrite === undefined) return false;
    // Unlike `resolveParents`, this also follows the links in mounted trees.
    let at = '/';
    for (const name of path.split('/')) at = normalizePath(`${this.follow(at)}/${name}`);
    if (this.mountOf(at)?.isReadOnly ?? this.isFrozen) return false;
    const entry = this.entry(at);
    const isOwn = this.mountOf(at) === undefined && !(entry && isProvided(entry));
    return this.deniesWrite((isDirectory ?? entry?.type === 'directory') ? `${at}/` : at, isOwn);
  }

  /** Whether `confine` refuses the removal of an entry, or of one below it. */
  private isKept(at: string): boolean {
    const entry = this.deniesWrite && this.entry(at);
    if (entry === undefined) return false;
    const names = entry.type === 'directory' ? (this.list(at) ?? []) : [];
    return this.isConfined(at) || names.some((name) => this.isKept(normalizePath(name, at)));
  }

  /**
   * Creates a file whose contents are computed on each read, as in /proc. An existing file keeps its
   * mode and owner.
   */
  generate(path: string, text: () => string): void {
    const at = this.resolveParents(normalizePath(path));
    const mount = this.mountOf(at);
    if (mount !== undefined) return mount.files.generate(inside(mount, at), text);
    const old = this.entry(at);
    this.upper.set(at, {
      type: 'file',
      isGenerated: true,
      ...(old?.type === 'file' ? { mode: old.mode, ...ownerOf(old) } : { mode: 0o444 }),
      get text() {
        return text();
      },
    });
  }

  /** Mounts the path `from` of `files` at `at`. `memoryBytes` is the size of a tmpfs. */
  mount(at: string, files: Files, from = '/', isReadOnly = false, memoryBytes?: number): void {
    this.makeDirectory(at);
    const point = this.follow(this.resolveParents(normalizePath(at)));
    const below = point === '/' ? '/' : `${point}/`;
    this.mounts.push({
      at: point,
      below,
      files,
      from: normalizePath(from),
      isReadOnly,
      memoryBytes,
      lastPath: '',
      lastInside: '',
    });
    this.mounts.sort((a, b) => b.at.length - a.at.length);
  }

  /** Removes the mount at a path. Whoever has mounted that tree elsewhere keeps it. */
  unmount(at: string): void {
    const index = this.mounts.findIndex((mount) => mount.at === at);
    if (index >= 0) this.mounts.splice(index, 1);
  }

  /** Returns the mounts, sorted by path. */
  mountPoints(): readonly {
    readonly at: string;
    readonly files: Files;
    readonly from: string;
    readonly isReadOnly: boolean;
    readonly memoryBytes: number | undefined;
  }[] {
    return this.mounts.toSorted((a, b) => (a.at < b.at ? -1 : 1));
  }

  /** Returns the tree that holds a path, through all mounts, and the path in it. */
  locate(path: string): { readonly files: Files; readonly path: string } {
    const at = this.resolveParents(normalizePath(this.follow(path)));
    const mount = this.mountOf(at);
    return mount ? mount.files.locate(inside(mount, at)) : { files: this, path: at };
  }

  /** Translates a path in `files` (this tree or one of its mounts) to a path in this tree. */
  pathOf(files: Files, path: string): string {
    const mount = this.mounts.find((one) => one.files === files);
    return normalizePath(`${mount?.at ?? ''}/${path}`);
  }

  /** Returns a file's contents, following links. */
  read(path: string): string | undefined {
    const entry = this.open(path);
    return entry?.type === 'file' ? entry.text : undefined;
  }

  /** Whether the file exists but this view's user may not read it. */
  isUnreadable(path: string): boolean {
    const entry = this.user && this.stat(path);
    return this.user !== undefined && entry !== undefined && !isAllowed(entry, this.user, readBit);
  }

  /**
   * Whether a permission bit, by default reading, is denied by strict permissions (see
   * checked-files.ts) or by a mounted tree that has `checksPaths`.
   */
  isRefused(path: string, bit = readBit): boolean {
    if (this.user === undefined) return false;
    const at = normalizePath(path);
    if (this.mountOf(at)?.files.checksPaths !== true) return false;
    const entry = this.stat(at);
    if (entry !== undefined && !isAllowed(entry, this.user, bit)) return true;
    return at !== '/' && this.isRefused(parentOf(at), executeBit);
  }

  /** Like `stat`, for a caller that goes on to read the entry. Strict permissions apply as to `read`. */
  open(path: string): FileEntry | undefined {
    return this.stat(path);
  }

  /** Returns the entry at a path, following links. */
  stat(path: string): FileEntry | undefined {
    const entry = this.entry(path);
    return entry?.type === 'link' ? this.entry(this.follow(path)) : entry;
  }

  /** Returns the path that a chain of links leads to. For a loop, the result is still a link. */
  follow(path: string): string {
    let at = path;
    for (let links = 0; links < maxLinks; links += 1) {
      const entry = this.entry(at);
      if (entry?.type !== 'link') return at;
      at = normalizePath(entry.target, parentOf(normalizePath(at)));
    }
    return at;
  }

  /** Whether the path is an executable file. Even root needs at least one execute bit. */
  mayExecute(path: string): boolean {
    const entry = this.stat(path);
    return (
      entry?.type === 'file' &&
      (entry.mode & 0o111) !== 0 &&
      isAllowed(entry, this.user ?? rootIdentity, executeBit)
    );
  }

  /** Whether the entry exists and both its mode and its file system allow writing. */
  mayWrite(path: string): boolean {
    const at = this.resolveParents(normalizePath(this.follow(path)));
    if (this.isConfined(at)) return false;
    const mount = this.mountOf(at);
    if (mount !== undefined)
      return !mount.isReadOnly && mount.files.as(this.user).mayWrite(inside(mount, at));
    const entry = this.entry(at);
    return entry !== undefined && this.writeError(entry) === undefined;
  }

  /** Returns the entry at a path without following a final link, like lstat. */
  entry(path: string): FileEntry | undefined {
    const at = normalizePath(path);
    const mount = this.mountOf(at);
    if (mount !== undefined) return mount.files.entry(inside(mount, at));
    const entry = this.upper.get(at);
    if (entry === 'removed') return undefined;
    if (entry !== undefined) return entry;
    const text = this.lower.get(at);
    if (text !== undefined) return { type: 'file', text, mode: shippedMode(text) };
    if (this.lowerDirectories.has(at)) return directory;
    const real = this.resolveParents(at);
    return real === at ? undefined : this.entry(real);
  }

  /** Resolves the links in a path's directories, but not in its last component. */
  private resolveParents(at: string, links = 0): string {
    if (!this.has.links) return at;
    // An entry is stored at its resolved path, so nothing above a stored directory is a link.
    const parent = this.upper.get(parentOf(at));
    if (typeof parent === 'object' && parent.type === 'directory') return at;
    for (let end = at.indexOf('/', 1); end > 0; end = at.indexOf('/', end + 1)) {
      const entry = this.upper.get(at.slice(0, end));
      if (entry === undefined || entry === 'removed' || entry.type !== 'link') continue;
      if (links === maxLinks) return loopPath;
      return this.resolveParents(
        normalizePath(entry.target + at.slice(end), parentOf(at.slice(0, end))),
        links + 1,
      );
    }
    return at;
  }

  /** Returns an entry's modification time, in ms since 1970. */
  writtenAt(path: string): number {
    const at = this.resolveParents(normalizePath(path));
    const mount = this.mountOf(at);
    if (mount !== undefined) return mount.files.writtenAt(inside(mount, at));
    return this.times.get(at) ?? shippedAt;
  }

  /** Returns the entry that a path had at a time, as far as the history has it. Links are not followed. */
  entryAt(path: string, time: number): FileEntry | undefined {
    const mount = this.mountOf(path);
    if (mount !== undefined) return mount.files.entryAt(inside(mount, path), time);
    const version = this.history.at(path, time);
    return version ? version.entry : this.entry(path);
  }

  /** Returns when a path was last written or removed, as far as the history has it. */
  changedAt(path: string): number | undefined {
    const mount = this.mountOf(path);
    return mount ? mount.files.changedAt(inside(mount, path)) : this.history.changedAt(path);
  }

  /** Returns the names in a directory that the history has, including removed ones. */
  changedNames(path: string): readonly string[] {
    const mount = this.mountOf(path);
    return mount ? mount.files.changedNames(inside(mount, path)) : this.history.namesIn(path);
  }

  /** Sets an entry's modification time. */
  setWrittenAt(path: string, time: number): void {
    const at = this.resolveParents(normalizePath(path));
    const mount = this.mountOf(at);
    if (mount === undefined) this.times.set(at, time);
    else mount.files.setWrittenAt(inside(mount, at), time);
  }

  /**
   * Writes a whole file. Does not create parent directories.
   * @param appended the end of `text`, if the caller only appends that. A remote tree sends only this.
   */
  write(path: string, text: string, mode?: number, appended?: string): FileError | undefined {
    const at = this.resolveParents(normalizePath(path));
    if (this.deniesWrite && this.isConfined(this.follow(at))) return 'EACCES';
    const mount = this.mountOf(at);
    if (mount !== undefined)
      return this.changeMount(mount, (files) =>
        files.write(inside(mount, at), text, mode, appended),
      );
    const old = this.entry(at);
    if (old?.type === 'directory') return 'EISDIR';
    if (old?.type === 'link')
      return this.stat(at)?.type === 'link'
        ? 'ELOOP'
        : this.write(this.follow(at), text, mode, appended);
    const parent = this.stat(parentOf(at));
    if (parent?.type !== 'directory') return 'ENOENT';
    const error = this.writeError(old ?? parent);
    if (error !== undefined) return error;
    const made = { type: 'file', text, mode: mode ?? (old?.mode || 0o644) } as const;
    this.beforeWrite(at);
    this.upper.set(at, { ...made, ...(old === undefined ? this.ownership(parent) : ownerOf(old)) });
    this.changed(at);
    return undefined;
  }

  private changeMount(
    mount: Mount,
    change: (files: Files) => FileError | undefined,
  ): FileError | undefined {
    const { files, from, isReadOnly, memoryBytes } = mount;
    if (isReadOnly) return 'EROFS';
    if (memoryBytes === undefined) return change(files.as(this.user));
    const before = files.writtenBytes(from);
    const error = change(files.as(this.user));
    this.onTmpfsChange?.(mount, before, files.writtenBytes(from));
    return error;
  }

  /** Returns an error if the entry's mode or a read-only file system forbids writing. */
  writeError(entry: FileEntry): FileError | undefined {
    if (this.isFrozen && !isProvided(entry)) return 'EROFS';
    const isDenied = this.user !== undefined && !isAllowed(entry, this.user, writeBit);
    return isDenied ? 'EACCES' : undefined;
  }

  /** Returns the owner and group for a new entry in a directory. */
  private ownership(parent: FileEntry): Ownership {
    const { user } = this;
    const isGroups = parent.type === 'directory' && (parent.mode & setGidBit) !== 0;
    if (user === undefined && !isGroups) return noOwner;
    const group = isGroups ? ownerOf(parent).group : user?.gid;
    return { owner: user?.uid ?? 0, group: group ?? 0 };
  }

  /** Changes an entry's owner, group or mode, like chown and chmod. */
  setAttributes(
    path: string,
    to: Partial<Ownership> & { readonly mode?: number },
  ): FileError | undefined {
    const at = this.resolveParents(normalizePath(path));
    if (this.deniesWrite && this.isConfined(this.follow(at))) return 'EACCES';
    const mount = this.mountOf(at);
    if (mount !== undefined) {
      return mount.isReadOnly
        ? 'EROFS'
        : mount.files.as(this.user).setAttributes(inside(mount, at), to);
    }
    const entry = this.entry(at);
    if (entry === undefined) return 'ENOENT';
    if (entry.type === 'link')
      return this.stat(at)?.type === 'link' ? 'ELOOP' : this.setAttributes(this.follow(at), to);
    if (!mayChange(this.user ?? rootIdentity, entry.owner ?? 0, 'mode' in to)) return 'EPERM';
    if (this.isFrozen) return 'EROFS';
    this.beforeWrite(at);
    this.upper.set(at, { ...entry, ...to });
    this.changed(at);
    return undefined;
  }

  append(path: string, text: string): FileError | undefined {
    return this.write(path, (this.read(path) ?? '') + text, undefined, text);
  }

  /** Creates a symbolic link, replacing any existing entry. */
  link(path: string, target: string): FileError | undefined {
    const at = this.resolveParents(normalizePath(path));
    if (this.isConfined(at)) return 'EACCES';
    const mount = this.mountOf(at);
    if (mount !== undefined)
      return mount.isReadOnly ? 'EROFS' : mount.files.as(this.user).link(inside(mount, at), target);
    const refused = this.writeError(this.stat(parentOf(at)) ?? directory);
    if (refused !== undefined) return refused;
    this.beforeWrite(at);
    this.has.links = true;
    this.upper.set(at, { type: 'link', target });
    this.changed(at);
    return undefined;
  }

  /** Creates a directory and its parents. */
  makeDirectory(path: string): FileError | undefined {
    const at = this.resolveParents(normalizePath(path));
    if (this.isConfined(at, true) && this.entry(at) === undefined) return 'EACCES';
    const mount = this.mountOf(at);
    if (mount !== undefined) {
      const isThere = mount.files.stat(inside(mount, at))?.type === 'directory';
      if (mount.isReadOnly && !isThere) return 'EROFS';
      return mount.files.as(this.user).makeDirectory(inside(mount, at));
    }
    const entry = this.stat(at);
    if (entry?.type === 'directory') return undefined;
    if (entry !== undefined) return 'ENOTDIR';
    const error = this.makeDirectory(parentOf(at));
    if (error !== undefined) return error;
    const parent = this.stat(parentOf(at)) ?? directory;
    const refused = this.writeError(parent);
    if (refused !== undefined) return refused;
    const owned = this.ownership(parent);
    const sticks = parent.type === 'directory' ? parent.mode & setGidBit : 0;
    const made = { type: 'directory', mode: 0o755 | sticks, ...owned } as const;
    this.beforeWrite(at);
    this.upper.set(at, owned !== noOwner ? made : at === '/tmp' ? stickyDirectory : directory);
    this.changed(at);
    return undefined;
  }

  /** Returns the names in a directory in code-unit order, or undefined if it is not a directory. */
  list(path: string): readonly string[] | undefined {
    // The trailing slash resolves a final link too.
    const at = normalizePath(this.resolveParents(`${normalizePath(path)}/`));
    const mount = this.mountOf(at);
    if (mount !== undefined) return mount.files.list(inside(mount, at));
    if (this.stat(at)?.type !== 'directory') return undefined;
    const names = new Set<string>();
    const add = (other: string) => {
      if (other.length > at.length && other.startsWith(at) && parentOf(other) === at)
        names.add(other.slice(other.lastIndexOf('/') + 1));
    };
    for (const other of this.lower.keys()) add(other);
    this.lowerDirectories.forEach(add);
    for (const other of this.upper.pathsIn(at)) {
      if (this.upper.get(other) === 'removed') names.delete(nameOf(other));
      else names.add(nameOf(other));
    }
    for (const { at: other } of this.mounts) add(other);
    return [...names].sort();
  }

  /** Whether the path is a mount point, which can be neither removed nor replaced. */
  isMountPoint(path: string): boolean {
    const at = this.resolveParents(normalizePath(path));
    return this.mountOf(at)?.at === at;
  }

  /** Returns the error for removing or replacing a directory entry, if that is not allowed. */
  removalError(path: string): FileError | undefined {
    const at = this.resolveParents(normalizePath(path));
    if (this.isConfined(at)) return 'EACCES';
    const mount = this.mountOf(at);
    if (mount === undefined || mount.at === at)
      return this.writeError(this.stat(parentOf(at)) ?? directory);
    return mount.isReadOnly ? 'EROFS' : mount.files.as(this.user).removalError(inside(mount, at));
  }

  /** Removes a file, a link, or a whole directory. */
  remove(path: string): FileError | undefined {
    const at = this.resolveParents(normalizePath(path));
    if (this.isKept(at)) return 'EACCES';
    const mount = this.mountOf(at);
    if (mount !== undefined && mount.at !== at) {
      return this.changeMount(mount, (files) => files.remove(inside(mount, at)));
    }
    const entry = this.entry(at);
    if (entry === undefined) return 'ENOENT';
    let refused = this.removalError(at);
    if (refused !== undefined) return refused;
    if (entry.type === 'directory')
      for (const name of this.list(at) ?? []) refused = this.remove(`${at}/${name}`) ?? refused;
    if (refused !== undefined) return refused;
    if (mount !== undefined) return 'EBUSY';
    this.beforeWrite(at);
    if (this.lower.has(at) || this.lowerDirectories.has(at)) this.upper.set(at, 'removed');
    else this.upper.delete(at);
    this.changed(at);
    return undefined;
  }

  /** Returns the space that the files written below a path take, without mounted trees. */
  writtenBytes(path = '/'): number {
    const prefix = path === '/' ? '/' : `${normalizePath(path)}/`;
    return readAhead(() => this.upper.bytesBelow(prefix)).value;
  }

  /** Calls back on every change, except in mounted trees. Returns an unsubscribe function. */
  watch(changed: (path: string) => void): () => void {
    this.watchers.add(changed);
    return () => this.watchers.delete(changed);
  }

  /** Like `watch`, but also in the writable mounts. Gives the path here, and the tree and path that changed. */
  watchWithMounts(changed: (seenAs: string, tree: Files, path: string) => void): () => void {
    const stops = this.mounts
      .filter(({ isReadOnly }) => !isReadOnly)
      .map(({ files, from, at }) => {
        const root = from === '/' ? '' : from;
        return files.watch((path) => {
          if (`${path}/`.startsWith(`${root}/`)) changed(at + path.slice(root.length), files, path);
        });
      });
    stops.push(this.watch((path) => changed(path, this, path)));
    return () => stops.forEach((stop) => stop());
  }

  /** Calls back whenever a written file's text is read, until the file changes. */
  watchReads(path: string, onRead: () => void): void {
    const entry = this.upper.get(normalizePath(path));
    if (typeof entry === 'object' && entry.type === 'file') watchText(entry, onRead);
  }

  /** Sets or removes one entry of a tree without a lower layer, and checks nothing. */
  protected place(path: string, entry: FileEntry | undefined): void {
    this.beforeWrite(path);
    if (entry?.type === 'link') this.has.links = true;
    if (entry === undefined) this.upper.delete(path);
    else this.upper.set(path, entry);
    this.changed(path);
  }

  private beforeWrite(path: string): void {
    // A view's own `entry` may check permissions.
    const read = () => Files.prototype.entry.call(this, path);
    if (this.use !== 'scratch') this.history.add(path, this.clock(), read);
    if (currentCommand() !== 0) beforeFileWrite(this.upper, this.use, path, read);
  }

  protected changed(path: string): void {
    const now = this.clock();
    // Adding or removing an entry updates its directory's modification time.
    if (!this.times.has(path) || !this.upper.has(path)) this.times.set(parentOf(path), now);
    if (this.upper.has(path)) this.times.set(path, now);
    else this.times.delete(path);
    for (const watcher of this.watchers) watcher(path);
  }

  private mountOf(path: string): Mount | undefined {
    for (const mount of this.mounts) {
      if (path === mount.at || path.startsWith(mount.below)) return mount;
    }
    return undefined;
  }
}

interface Table {
  readonly files: ReadonlyMap<string, string>;
  readonly directories: ReadonlySet<string>;
}

/** Caches the index of each file table, which all containers of an image share. */
const tables = new WeakMap<FileTable, Table>();

function indexTable(table: FileTable): Table {
  const known = tables.get(table);
  if (known !== undefined) return known;
  // A path that ends with a slash is an empty directory.
  const files = new Map(Object.entries(table).filter(([path]) => !path.endsWith('/')));
  const directories = new Set<string>();
  for (const path in table) {
    for (let at = parentOf(path); at !== '/'; at = parentOf(at)) directories.add(at);
  }
  const found = { files, directories };
  tables.set(table, found);
  return found;
}

const noOwner: Ownership = {};

const ownerOf = (entry: FileEntry): Ownership => {
  if (entry.type === 'link' || entry.owner === undefined) return noOwner;
  return { owner: entry.owner, ...(entry.group === undefined ? {} : { group: entry.group }) };
};

const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);
