/**
 * Finds a folder's frozen files on disk. An entry has the folder's own, or else the bundled ones if it
 * is a built-in entry or an exact copy of one. It never has both, since their editions would clash.
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  type EntryName,
  formatIndex,
  frozenFolder,
  frozenPath,
  indexFile,
  type IndexLine,
  readIndex,
  restoreAdvice,
  sourcePath,
} from '../../lesson/frozen/frozen-index.ts';
import { type Problem, Problems } from '../../lesson/read/problems.ts';
import type { ReadFile } from '../../lesson/read/text.ts';
import { pathsIn, readIfPresent } from './disk.ts';

const readerAt =
  (root: string): ReadFile =>
  (path) =>
    readIfPresent(join(root, path));

export class FrozenFiles {
  private readonly root: string;
  private readonly bundledRoot: string;
  private readonly isBundled: (path: string) => boolean;
  private inheritedLines: readonly IndexLine[] | undefined;

  /** @param isBundled whether the folder reads the same text at a path as the bundled lessons do. */
  constructor(root: string, bundledRoot: string, isBundled: (path: string) => boolean) {
    this.root = root;
    this.bundledRoot = bundledRoot;
    this.isBundled = isBundled;
  }

  ownIndex(problems: Problems = new Problems()): IndexLine[] {
    return readIndex(readerAt(this.root), problems);
  }

  /** Returns the index for the parser: the folder's own lines, and then the inherited ones. */
  readIndex(): Uint8Array | undefined {
    const own = readIfPresent(join(this.root, indexFile));
    if (this.inherited.length === 0) return own;
    return Buffer.concat([own ?? Buffer.of(), Buffer.from(`\n${formatIndex(this.inherited)}`)]);
  }

  isInherited(entry: EntryName): boolean {
    return this.inherited.some((line) => line.entry === entry);
  }

  locate(path: string): string {
    const isInherited = this.inherited.some((line) => frozenPath(line) === path);
    return join(isInherited ? this.bundledRoot : this.root, path);
  }

  /** Returns a problem for each release that has a file which the index does not list. */
  unlisted(): Problem[] {
    const listed = new Set(this.ownIndex().map((line) => join(this.root, frozenPath(line))));
    const state = existsSync(join(this.root, indexFile)) ? 'lacks files of' : 'is missing for';
    return pathsIn(join(this.root, frozenFolder))
      .filter((release) =>
        ['lessons', 'challenges', 'tasks', 'drills']
          .flatMap((kind) => pathsIn(join(release, kind)))
          .some((file) => file.endsWith('.yaml') && !listed.has(file)),
      )
      .map((release) => ({
        file: indexFile,
        line: 1,
        cause: `the index ${state} the release ${basename(release)}: ${restoreAdvice}`,
      }));
  }

  private get inherited(): readonly IndexLine[] {
    if (this.inheritedLines === undefined) {
      const own = new Set(this.ownIndex().map(({ entry }) => entry));
      this.inheritedLines = readIndex(readerAt(this.bundledRoot), new Problems()).filter(
        ({ entry }) => !own.has(entry) && this.isBundled(sourcePath(entry)),
      );
    }
    return this.inheritedLines;
  }
}
