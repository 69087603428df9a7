/** The operations of `fs` on directories, links and the attributes of files. */
import { type NodeError, nodeError } from '../errors.ts';
import { exists, parseMode, systemCall, toPath } from './system-calls.ts';

interface HostStats {
  readonly mode: number;
  readonly size: number;
  readonly mtimeMs: number;
}

interface EntryOptions {
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly mode?: number | string;
}

class TypedEntry {
  readonly #type: number;

  constructor(mode: number) {
    this.#type = mode >> 12;
  }

  isFIFO(): boolean {
    return this.#type === 1;
  }
  isCharacterDevice(): boolean {
    return this.#type === 2;
  }
  isDirectory(): boolean {
    return this.#type === 4;
  }
  isBlockDevice(): boolean {
    return this.#type === 6;
  }
  isFile(): boolean {
    return this.#type === 8;
  }
  isSymbolicLink(): boolean {
    return this.#type === 10;
  }
  isSocket(): boolean {
    return this.#type === 12;
  }
}

export class Stats extends TypedEntry {
  declare readonly mode: number;
  declare readonly size: number;
  declare readonly mtimeMs: number;

  constructor(stats: HostStats) {
    super(stats.mode);
    Object.assign(this, stats, {
      dev: 0,
      ino: 0,
      nlink: 1,
      blksize: 4096,
      blocks: 8 * Math.ceil(stats.size / 4096),
    });
    for (const name of ['atime', 'mtime', 'ctime', 'birthtime'])
      Object.assign(this, { [`${name}Ms`]: stats.mtimeMs, [name]: new Date(stats.mtimeMs) });
  }
}

export class Dirent extends TypedEntry {
  readonly name: string;
  readonly parentPath: string;

  constructor(parentPath: string, name: string) {
    super(systemCall<HostStats>('lstat', 'stat', [`${parentPath}/${name}`], false).mode);
    this.name = name;
    this.parentPath = parentPath;
  }
}

const statCall =
  (syscall: string) =>
  (path: unknown, options?: EntryOptions): Stats | undefined => {
    try {
      return new Stats(systemCall(syscall, 'stat', [path], syscall === 'stat'));
    } catch (error) {
      if (options?.throwIfNoEntry === false && (error as NodeError).code === 'ENOENT')
        return undefined;
      throw error;
    }
  };

const [stat, lstat] = [statCall('stat'), statCall('lstat')];
const namesIn = (path: unknown): string[] => systemCall('scandir', 'readDirectory', [path]);

function readdir(path: unknown, options?: EntryOptions): (string | Dirent)[] {
  if (!options?.recursive && !options?.withFileTypes) return namesIn(path);
  const top = toPath(path);
  const entriesIn = (at: string): Dirent[] => namesIn(at).map((name) => new Dirent(at, name));
  const pathOf = ({ parentPath, name }: Dirent): string => `${parentPath}/${name}`;
  const entries = entriesIn(top);
  for (const entry of entries)
    if (options.recursive && entry.isDirectory()) entries.push(...entriesIn(pathOf(entry)));
  return options.withFileTypes
    ? entries
    : entries.map((entry) => pathOf(entry).slice(top.length + 1));
}

/** With `recursive`, returns the first directory that it has created. */
function mkdir(given: unknown, options?: EntryOptions | number): string | undefined {
  const { recursive, mode = 0o777 } =
    typeof options === 'number' ? { recursive: false, mode: options } : { ...options };
  const path = toPath(given);
  if (recursive && exists(path) && stat(path)?.isDirectory()) return undefined;
  const parent = path.replace(/[^/]*\/*$/, '').slice(0, -1);
  const first = recursive && parent !== '' ? mkdir(parent, options) : undefined;
  systemCall('mkdir', 'makeDirectory', [path], parseMode(mode));
  return recursive ? (first ?? path) : undefined;
}

const unlink = (path: unknown): void => systemCall('unlink', 'remove', [path], false);

function rmdir(path: unknown, options?: EntryOptions): void {
  if (options?.recursive) for (const name of namesIn(path)) rm(`${toPath(path)}/${name}`, options);
  systemCall('rmdir', 'remove', [path], true);
}

function rm(path: unknown, options?: EntryOptions): void {
  const stats = lstat(path, { throwIfNoEntry: !options?.force });
  if (stats === undefined) return;
  if (!stats.isDirectory()) unlink(path);
  else if (options?.recursive) rmdir(path, options);
  else throw nodeError('ERR_FS_EISDIR', `Path is a directory: ${toPath(path)}`);
}

export const entryOperations = {
  stat,
  lstat,
  readdir,
  mkdir,
  unlink,
  rmdir,
  rm,
  access: (path: unknown, mode = 0): void => systemCall('access', 'access', [path], mode),
  chmod: (path: unknown, mode: number | string): void =>
    systemCall('chmod', 'changeMode', [path], parseMode(mode)),
  readlink: (path: unknown): string => systemCall('readlink', 'readLink', [path]),
  realpath: (path: unknown): string => systemCall('realpath', 'realPath', [path]),
  rename: (from: unknown, to: unknown): void => systemCall('rename', 'rename', [from, to]),
  symlink: (target: unknown, path: unknown): void =>
    systemCall('symlink', 'makeLink', [target, path]),
  mkdtemp(prefix: string): string {
    const path = prefix + Math.random().toString(36).slice(2, 8);
    systemCall('mkdtemp', 'makeDirectory', [path], 0o700);
    return path;
  },
};
