/**
 * Reads the sources of `COPY` and `ADD` from the build context, a stage or an image.
 *
 * Simplified (Docker): One `COPY` reads at most 5,000 files and 16 MiB. `.dockerignore` can leave
 * out the rest.
 */
import { type FileEntry, type Files, normalizePath, parentOf } from '../../../host/files/files.ts';
import { maxStoredBytes } from '../../../host/files/large-files.ts';
import { BuildError } from './build-error.ts';
import { compilePattern, hasWildcard, type IgnoreRules } from './patterns.ts';

const maxCopiedFiles = 5_000;

/** A file or directory to copy. */
export interface CopySource {
  /** Its path in the source, such as `/site`. */
  readonly path: string;
  /** Its own entry under '', and everything below it under paths such as `/css/site.css`. */
  readonly entries: readonly (readonly [string, FileEntry])[];
}

/** A directory that paths cannot leave, not even through `..` or a symbolic link. */
export class FileSource {
  private readonly files: Files;
  readonly root: string;
  /** Whether it is a stage or an image that lacks files of the real one. */
  isIncomplete = false;
  /** The limits of Kubarium that its stage has met. */
  limits: ReadonlySet<string> = new Set();
  private readonly rules: IgnoreRules | undefined;

  constructor(files: Files, root = '/', rules?: IgnoreRules) {
    this.files = files;
    this.root = root;
    this.rules = rules;
  }

  entry(path: string): FileEntry | undefined {
    return this.files.entry(normalizePath(this.root + path));
  }

  list(path: string): readonly string[] | undefined {
    return this.files.list(normalizePath(this.root + path));
  }

  /** Follows the links in a path. Returns undefined for a loop. */
  private resolve(path: string, links = 0): string | undefined {
    const parts = path.split('/').slice(1);
    let at = '';
    for (const [i, part] of parts.entries()) {
      const entry = this.entry((at += `/${part}`));
      if (entry?.type !== 'link') continue;
      const next = [normalizePath(entry.target, parentOf(at)), ...parts.slice(i + 1)].join('/');
      return links < 40 ? this.resolve(normalizePath(next), links + 1) : undefined;
    }
    return at;
  }

  /** Returns the paths that match a pattern with wildcards. */
  private match(pattern: string): string[] {
    let paths = [''];
    for (const part of pattern.split('/').slice(1)) {
      const matcher = compilePattern(part);
      paths = paths.flatMap((path) =>
        (this.list(this.resolve(path || '/') ?? path) ?? [])
          .filter((name) => matcher.test(name))
          .map((name) => `${path}/${name}`),
      );
    }
    return paths;
  }

  /** Returns what the sources of one instruction name. A wildcard may match nothing. */
  read(written: readonly string[]): CopySource[] {
    const total = { files: 0, length: 0 };
    return written.flatMap((each) => {
      const pattern = normalizePath(each);
      const isWild = hasWildcard(pattern);
      const folder = isWild ? parentOf(pattern.split(/[*?[]/, 1)[0] ?? '') : '/';
      if (this.entry(this.resolve(folder) ?? folder) === undefined)
        throw this.missing(`lstat ${folder}: no such file or directory`, pattern);
      return (isWild ? this.match(pattern) : [pattern]).flatMap((path) => {
        const real = this.resolve(path);
        const entries = real === undefined ? [] : this.walk(real, '', total);
        if (entries.length > 0) return { path, entries };
        if (isWild) return [];
        throw this.missing(`"${path}": not found`, path, each);
      });
    });
  }

  private missing(message: string, path: string, written = ''): BuildError {
    const podman = `checking on sources under "${this.root}": copier: stat: "${path}": no such file or directory`;
    if (this.rules === undefined)
      return new BuildError(message, undefined, { podman, isMissingSource: true });
    const note =
      this.entry(path) !== undefined && this.rules.excludes(path)
        ? `${path.slice(1)} exists, but .dockerignore leaves it out of the build context.`
        : /^(\.\.|~|\/home)\//.test(written)
          ? `Sources must be inside the build context, which is ${this.root}.`
          : undefined;
    return new BuildError(message, undefined, {
      podman,
      isMissingSource: true,
      ...(note && { note }),
    });
  }

  private walk(
    top: string,
    below: string,
    total: { files: number; length: number },
  ): (readonly [string, FileEntry])[] {
    const path = normalizePath(top + below);
    const entry = this.entry(path);
    const isExcluded = path !== '/' && this.rules?.excludes(path) === true;
    const isSearched = entry?.type === 'directory' && this.rules?.hasExceptions === true;
    if (entry === undefined || (isExcluded && !isSearched)) return [];
    total.files += 1;
    total.length += entry.type === 'file' ? entry.text.length : 0;
    if (total.files > maxCopiedFiles || total.length > maxStoredBytes) {
      throw new BuildError(
        "the sources exceed Kubarium's limit of 5,000 files and 16 MiB",
        undefined,
        {
          note: 'Copy fewer files, or list the others in .dockerignore.',
        },
      );
    }
    const inside = (entry.type === 'directory' ? (this.list(path) ?? []) : []).flatMap((name) =>
      this.walk(top, `${below}/${name}`, total),
    );
    return isExcluded && inside.length === 0 ? [] : [[below, { ...entry }], ...inside];
  }
}
