/** Reads files for a picture, as they are and as they were. It runs in the machine's thread. */
import { type FileEntry, type Files, normalizePath, parentOf } from '../../host/files/files.ts';
import { homeOf } from '../../host/files/home.ts';
import type { Machine } from '../../host/index.ts';
import { fileSize, storedPrefix } from '../../host/files/large-files.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import type { Ms } from '../../kernel/index.ts';

export interface FileQuery {
  readonly type: 'files';
  readonly path: string;
  /** The uid under which the machine runs a Pod. Without it, the path is the machine's. */
  readonly uid?: string | undefined;
  readonly container?: string | undefined;
  /** The time of `before`. */
  readonly since: Ms;
}

export interface FileVersion {
  readonly kind: 'file' | 'folder';
  /** Empty for a folder. It may be a secret, which a form must not draw. */
  readonly text: string;
  readonly bytes: number;
  readonly mode: number;
  readonly owner: number;
}

export interface FileReading {
  /** Absolute. */
  readonly path: string;
  /** Undefined if it does not exist. Links are followed. */
  readonly now: FileVersion | undefined;
  readonly before: FileVersion | undefined;
  /** When it was last written or removed. Negative for a file that came with the disk or image. */
  readonly modifiedAt: Ms;
  /** A folder's entries, including those that were just removed. Three levels are read. */
  readonly children: readonly FileReading[];
}

export interface FileReadings {
  /** One reading; for a path with `*`, one for each match. */
  readonly files: readonly FileReading[];
  readonly home: string;
  readonly container?: string | undefined;
}

const maxLevels = 3;
const maxEntries = 200;
const maxTextLength = 100_000;
const maxLinks = 10;
/** A volume's versions, Git's folder, and the files that keep a folder from being empty. */
const bookkeeping = /^\.(\.|git$|.*keep$)/;

/** Returns undefined if the Pod has no running container. */
export function readFilesOn(machine: Machine, query: FileQuery): FileReadings | undefined {
  const epoch = machine.site.clock - Math.floor(machine.site.now);
  const read = (files: Files, home: string): FileReadings => ({
    files: new TreeReader(files, epoch, query.since).match(
      normalizePath(query.path.replace(/^~/, home), home),
    ),
    home,
  });
  if (query.uid === undefined) return read(machine.files, homeOf(machine.description.role));
  const all = [...(runtimeOf(machine)?.containers.values() ?? [])]
    .filter(
      ({ sandbox, config, process }) =>
        machine.isOn &&
        process?.isRunning === true &&
        sandbox.config.uid === query.uid &&
        (query.container ?? config.name) === config.name,
    )
    .map(({ files, config }) => ({ ...read(files, '/root'), container: config.name }));
  return all.find(({ files }) => files.some(({ now }) => now)) ?? all[0];
}

class TreeReader {
  private readonly files: Files;
  private readonly epoch: number;
  private readonly since: number;
  private entriesLeft = maxEntries;

  constructor(files: Files, epoch: number, since: Ms) {
    this.files = files;
    this.epoch = epoch;
    this.since = epoch + Math.ceil(since);
  }

  match(path: string): FileReading[] {
    if (!path.includes('*')) return [this.read(path, maxLevels)];
    const [start = '', end = ''] = path.slice(path.lastIndexOf('/') + 1).split('*');
    const isMatch = (name: string): boolean => name.startsWith(start) && name.endsWith(end);
    return this.readFolder(parentOf(path), maxLevels - 1, isMatch);
  }

  private read(path: string, levels: number): FileReading {
    const [real, entry] = this.resolve(path, (at) => this.files.entry(at));
    const [, old] = this.resolve(path, (at) => this.files.entryAt(at, this.since));
    const isFolder = (entry ?? old)?.type === 'directory';
    return {
      path,
      now: versionOf(entry),
      before: versionOf(old),
      modifiedAt: (this.files.changedAt(real) ?? this.files.writtenAt(real)) - this.epoch,
      children: isFolder && levels > 0 ? this.readFolder(path, levels - 1) : [],
    };
  }

  private readFolder(
    path: string,
    levels: number,
    isMatch = (name: string) => !bookkeeping.test(name),
  ): FileReading[] {
    const names = new Set([...(this.files.list(path) ?? []), ...this.files.changedNames(path)]);
    const kept = [...names].filter(isMatch).toSorted().slice(0, this.entriesLeft);
    this.entriesLeft -= kept.length;
    return kept
      .map((name) => this.read(normalizePath(name, path), levels))
      .filter(({ now, before }) => now ?? before);
  }

  /** Follows the links in every part of a path, since the kubelet updates a volume by replacing a link. */
  private resolve(
    path: string,
    entryOf: (path: string) => FileEntry | undefined,
    links = 0,
  ): [path: string, entry: FileEntry | undefined] {
    for (const { index } of path.matchAll(/(?<=[^/])(?=\/|$)/g)) {
      const start = path.slice(0, index);
      const entry = entryOf(start);
      if (entry?.type !== 'link' || links === maxLinks) continue;
      const next = normalizePath(entry.target + path.slice(index), parentOf(start));
      return this.resolve(next, entryOf, links + 1);
    }
    return [path, entryOf(path)];
  }
}

function versionOf(entry: FileEntry | undefined): FileVersion | undefined {
  if (entry === undefined || entry.type === 'link') return undefined;
  const text = entry.type === 'file' ? entry.text : '';
  return {
    kind: entry.type === 'file' ? 'file' : 'folder',
    // The end of a long file is kept, since it is usually a log.
    text: storedPrefix(text.slice(-maxTextLength)),
    bytes: fileSize(text),
    mode: entry.mode,
    owner: entry.owner ?? 0,
  };
}
