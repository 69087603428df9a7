/** The names and sizes of the files in a folder or a zip, which are listed before any is read. */
import { textOf } from '../../kernel/bytes.ts';
import {
  type HomeFile,
  ImportError,
  maxListedEntries,
  maxPathDepth,
  maxPathLength,
} from '../file-import.ts';

/** Yields the ranges of bytes that it needs, so that the page and Node can each read in their own way. */
export type Reading<Source, Result> = Generator<
  { readonly source: Source; readonly start: number; readonly length: number },
  Result,
  Uint8Array
>;

export interface SizedFile {
  /** An empty folder's path ends in `/`. */
  readonly path: string;
  readonly size: number;
  /** Whether this is the copy of another file, in place of a symbolic link. */
  readonly isLinked?: true;
}

export interface ListedFile<Source> extends SizedFile {
  readonly isExecutable?: boolean;
  readonly read: () => Reading<Source, Uint8Array>;
}

/** Folders and files that tools create. They are large, and nothing here can use them. */
const skippedNames = /^(\.git|node_modules|__MACOSX|__pycache__|\.DS_Store|Thumbs\.db|\._.*)$/i;

export const isToolsFile = (name: string): boolean => skippedNames.test(name);

/** Counts entries while they are listed, so that a huge folder is refused quickly. */
export class ListingBudget {
  /** The names of tools' files, and of those that cannot be read. */
  readonly skipped = new Set<string>();
  /** The number of symbolic links that were not followed. */
  skippedLinks = 0;
  private entries = 0;

  /** Counts an entry, or returns false if it is left out. Throws an `ImportError` past a limit. */
  admit(path: string): boolean {
    const names = path.replace(/\/$/, '').split('/');
    const skipped = names.find(isToolsFile);
    if (skipped !== undefined) this.skipped.add(skipped.replace(/^\._.*/, '._*'));
    else if (names.length > maxPathDepth || path.length > maxPathLength)
      throw new ImportError({ type: 'long-path', path: `${path.slice(0, 40)}…` });
    else if (!this.reserve(1)) throw new ImportError({ type: 'too-many-entries' });
    return skipped === undefined;
  }

  /** Counts entries if there is room for all of them. */
  reserve(count: number): boolean {
    const hasRoom = this.entries + count <= maxListedEntries;
    if (hasRoom) this.entries += count;
    return hasRoom;
  }
}

/** Lists a file that is not in a zip, or an empty folder. */
export const plainFile = <Source>(
  path: string,
  size: number,
  source: Source,
): ListedFile<Source> => ({
  path,
  size,
  *read() {
    return size === 0 ? new Uint8Array() : yield { source, start: 0, length: size };
  },
});

export function* readHomeFile<Source>(file: ListedFile<Source>): Reading<Source, HomeFile> {
  const text = textOf(yield* file.read());
  // Windows and browsers do not tell a file's mode.
  const isExecutable = file.isExecutable === true || text.startsWith('#!');
  return { path: file.path, text, ...(isExecutable && { isExecutable }) };
}

/** Returns the folder that contains all files, with its slash, or ''. */
export function topFolderOf(files: readonly { readonly path: string }[]): string {
  const top = /^[^/]*\//.exec(files[0]?.path ?? '')?.[0] ?? '';
  return files.every(({ path }) => path.startsWith(top)) ? top : '';
}

/** Groups files by key. A file may have any number of keys. */
export function groupFiles<File, Key>(
  files: readonly File[],
  keysOf: (file: File) => readonly Key[],
): Map<Key, File[]> {
  const groups = new Map<Key, File[]>();
  for (const file of files) {
    for (const key of keysOf(file)) {
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key)?.push(file);
    }
  }
  return groups;
}
