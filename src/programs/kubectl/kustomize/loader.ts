/**
 * Files as a kustomization may see them: those in or below its own directory, and addresses of
 * the web. Follows kustomize api/internal/loader/fileloader.go, kyaml/filesys.
 */
import { type Files, normalizePath } from '../../../host/index.ts';
import type { FetchUrl } from '../context.ts';
import { cmdError } from '../errors.ts';

/** An error that ends the search for other meanings of a path. */
export const httpError = 'HTTP Error';

export class Loader {
  readonly root: string;
  private readonly files: Files;
  private readonly fetchUrl: FetchUrl;
  private readonly parent: Loader | undefined;
  /** `--load-restrictor=LoadRestrictionsNone`. */
  private readonly isFree: boolean;

  // oxlint-disable-next-line max-params -- a place in a tree
  private constructor(
    root: string,
    files: Files,
    fetchUrl: FetchUrl,
    isFree: boolean,
    parent?: Loader,
  ) {
    this.root = root;
    this.files = files;
    this.fetchUrl = fetchUrl;
    this.isFree = isFree;
    this.parent = parent;
  }

  /** At a directory as typed. */
  static at(
    typed: string,
    place: { readonly files: Files; readonly cwd: string; readonly fetchUrl: FetchUrl },
    isFree = false,
  ): Loader {
    const { files, cwd, fetchUrl } = place;
    if (isRepository(typed)) throw notCloned();
    return new Loader(directory(files, typed, normalizePath(typed, cwd)), files, fetchUrl, isFree);
  }

  /** Its root, and those of the kustomizations that led here. */
  private get visited(): readonly string[] {
    return [this.root, ...(this.parent?.visited ?? [])];
  }

  /** At a directory that a kustomization names. */
  below(path: string): Loader {
    if (path === '') throw cmdError('new root cannot be empty');
    if (isRepository(path)) throw notCloned();
    if (path.startsWith('/')) throw cmdError(`new root '${path}' cannot be absolute`);
    const at = normalizePath(path, this.root);
    const root = directory(this.files, at, at);
    const visited = this.visited.find((one) => isIn(one, root));
    if (visited !== undefined) {
      throw cmdError(`cycle detected: candidate root '${root}' contains visited root '${visited}'`);
    }
    return new Loader(root, this.files, this.fetchUrl, this.isFree, this);
  }

  /** A file's text. */
  load(path: string): string {
    if (/^https?:\/\//.test(path)) {
      const text = this.fetchUrl(path);
      if (text === undefined) throw cmdError(`${httpError}: status code 404 (Not Found)`);
      return text;
    }
    const at = normalizePath(path, this.root);
    const entry = this.files.stat(at);
    if (entry === undefined) throw cmdError(missing(this.files, at, at));
    if (entry.type !== 'file') throw cmdError(`'${at}' must resolve to a file`);
    const folder = at.slice(0, at.lastIndexOf('/')) || '/';
    if (!this.isFree && !isIn(folder, this.root)) {
      throw cmdError(`security; file '${at}' is not in or below '${this.root}'`);
    }
    return entry.text;
  }

  /** Undefined when there is no such file. */
  find(name: string): string | undefined {
    return this.files.read(`${this.root}/${name}`);
  }
}

const isIn = (path: string, root: string): boolean =>
  root === '/' || path === root || path.startsWith(`${root}/`);

const isRepository = (path: string): boolean =>
  /^(?:git@|git::|ssh:|file:|(?:https?:\/\/)?github\.com[/:])|\.git(?:[/?]|$)|^https?:\/\/.*\?ref=/.test(
    path,
  );

/** There is no git here, as on most machines of a cluster. */
const notCloned = () =>
  cmdError(`no 'git' program on path: exec: "git": executable file not found in $PATH`);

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
