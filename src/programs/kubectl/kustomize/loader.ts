/**
 * Loads the files that a kustomization may read: those in or below its directory, and URLs. Follows
 * kustomize api/internal/loader/fileloader.go and kyaml/filesys.
 */
import { type Files, normalizePath } from '../../../host/index.ts';
import type { FetchUrl } from '../context.ts';
import { cmdError } from '../errors.ts';
import { remoteKustomizationNote } from '../../../host/notes/missing-files.ts';

/** The prefix of an HTTP error. Such a path is not retried as a directory. */
export const httpError = 'HTTP Error';

export class Loader {
  readonly root: string;
  private readonly files: Files;
  private readonly fetchUrl: FetchUrl;
  /** `--load-restrictor=LoadRestrictionsNone`. */
  private readonly isFree: boolean;

  // oxlint-disable-next-line max-params -- a root, its sources and its restriction
  private constructor(root: string, files: Files, fetchUrl: FetchUrl, isFree: boolean) {
    this.root = root;
    this.files = files;
    this.fetchUrl = fetchUrl;
    this.isFree = isFree;
  }

  /** Creates a loader for a directory from the command line. */
  static at(
    typed: string,
    place: { readonly files: Files; readonly cwd: string; readonly fetchUrl: FetchUrl },
    isFree = false,
  ): Loader {
    const { files, cwd, fetchUrl } = place;
    if (isRepository(typed)) throw noGitError(files);
    return new Loader(directory(files, typed, normalizePath(typed, cwd)), files, fetchUrl, isFree);
  }

  /** Creates a loader for a directory that a kustomization references. */
  child(path: string): Loader {
    if (path === '') throw cmdError('new root cannot be empty');
    if (isRepository(path)) throw noGitError(this.files);
    if (path.startsWith('/')) throw cmdError(`new root '${path}' cannot be absolute`);
    const at = normalizePath(path, this.root);
    const root = directory(this.files, at, at);
    return new Loader(root, this.files, this.fetchUrl, this.isFree);
  }

  /** Reads a file or URL. Throws if it is missing or outside the root. */
  load(path: string): string {
    const remote = remoteResult(path, this.fetchUrl);
    if (remote !== undefined) return remote;
    if (/^https?:\/\//.test(path)) {
      const text = this.fetchUrl(path);
      if (text === undefined) throw cmdError(`${httpError}: status code 404 (Not Found)`);
      return text;
    }
    const at = normalizePath(path, this.root);
    const entry = this.files.open(at);
    if (entry === undefined) throw cmdError(missing(this.files, at, at));
    if (entry.type !== 'file') throw cmdError(`'${at}' must resolve to a file`);
    const folder = at.slice(0, at.lastIndexOf('/')) || '/';
    if (!this.isFree && !isIn(folder, this.root)) {
      throw cmdError(`security; file '${at}' is not in or below '${this.root}'`);
    }
    return entry.text;
  }

  /** Reads a file in the root. Returns undefined if there is none. */
  find(name: string): string | undefined {
    return this.files.read(`${this.root}/${name}`);
  }
}

/** Throws if a directory is, or contains, one of those that include it. The nearest is the last. */
export function checkNoCycle(root: string, includers: readonly string[]): void {
  const visited = includers.findLast((one) => isIn(one, root));
  if (visited !== undefined) {
    throw cmdError(`cycle detected: candidate root '${root}' contains visited root '${visited}'`);
  }
}

const isIn = (path: string, root: string): boolean =>
  root === '/' || path === root || path.startsWith(`${root}/`);

const isRepository = (path: string): boolean =>
  /^(?:git@|git::|ssh:|file:|(?:https?:\/\/)?github\.com[/:])|\.git(?:[/?]|$)|^https?:\/\/.*\?ref=/.test(
    path,
  );

/** Returns the result of a kustomization on GitHub. The simulated internet has a few. */
export function remoteResult(path: string, fetchUrl: FetchUrl): string | undefined {
  const [, rest] = /^(?:git::)?(?:https:\/\/)?github\.com\/(.+)/.exec(path) ?? [];
  const canonical = rest?.replace(/(\.git)?\/\/|\.git\//, '/').replace(/\/(?=\?|$)/, '');
  return canonical && fetchUrl(`git::https://github.com/${canonical}`);
}

/** Creates the error for a git URL. Only the laptop has git. */
const noGitError = (files: Files) =>
  cmdError(
    files.stat('/usr/bin/git') === undefined
      ? `no 'git' program on path: exec: "git": executable file not found in $PATH`
      : remoteKustomizationNote,
  );

function directory(files: Files, shown: string, at: string): string {
  const entry = files.stat(at);
  if (entry === undefined) {
    throw cmdError(`must build at directory: not a valid directory: ${missing(files, shown, at)}`);
  }
  if (entry.type !== 'directory') {
    throw cmdError(`must build at directory: '${shown}': file is not directory`);
  }
  return at;
}

function missing(files: Files, shown: string, at: string): string {
  const parts = at.split('/').slice(1);
  const lost = parts.findIndex(
    (_, i) => files.stat(`/${parts.slice(0, i + 1).join('/')}`) === undefined,
  );
  const first = `/${parts.slice(0, lost + 1).join('/')}`;
  return `evalsymlink failure on '${shown}' : lstat ${first}: no such file or directory`;
}
