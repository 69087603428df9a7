/** A repository on disk: its working tree, and the index, commits and refs under `.git`. */
import { type Process, normalizePath, parentOf } from '../../host/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import { matchesWildcard } from '../../lib/wildcard.ts';
import { globalConfigPath, readConfig, writeConfig } from './config.ts';
import { fatal, notSimulated, writeFile } from './errors.ts';
import {
  type Commit,
  type Snapshot,
  type TrackedFile,
  ancestry,
  filesOf,
  isBranchName,
  isCommit,
  isFileList,
  isSameFile,
  parseJson,
  snapshotOf,
} from './objects.ts';

export class Repository {
  readonly process: Process;
  readonly root: string;
  /** The directory that paths in arguments and in messages start from. */
  readonly cwd: string;

  constructor(process: Process, root: string, cwd = root) {
    this.process = process;
    this.root = root;
    this.cwd = cwd;
  }

  /** Returns the repository that contains a directory. */
  static find(process: Process, cwd: string): Repository | undefined {
    for (let at = cwd; ; at = parentOf(at)) {
      const repository = new Repository(process, at, cwd);
      if (repository.read('HEAD') !== undefined) return repository;
      if (at === '/') return undefined;
    }
  }

  /** Returns the absolute path of a file of the working tree. */
  absolute(path: string): string {
    return normalizePath(`./${path}`, this.root);
  }

  /** Reads a file under `.git`. */
  read(name: string): string | undefined {
    return this.process.files.read(this.absolute(`.git/${name}`))?.trim();
  }

  write(name: string, text: string): void {
    writeFile(this.process, this.absolute(`.git/${name}`), `${text}\n`);
  }

  setting(key: string): string | undefined {
    const { process } = this;
    return (
      readConfig(process, this.absolute('.git/config')).get(key) ??
      readConfig(process, globalConfigPath(process)).get(key)
    );
  }

  configure(key: string, value: string | undefined): void {
    writeConfig(this.process, this.absolute('.git/config'), key, value);
  }

  get branch(): string {
    return (this.read('HEAD') ?? '').replace('ref: refs/heads/', '');
  }

  /** The remote branch that the current branch follows, such as `origin/main`. */
  get upstream(): string | undefined {
    const merge = this.setting(`branch.${this.branch}.merge`);
    return merge?.replace('refs/heads/', 'origin/');
  }

  get head(): Commit | undefined {
    return this.commit(this.read(`refs/heads/${this.branch}`) ?? '');
  }

  moveHead(commit: Commit): void {
    this.write(`refs/heads/${this.branch}`, commit.id);
  }

  /** Returns the names of the refs under a prefix, such as `refs/heads`, without it. */
  refs(prefix: string): readonly string[] {
    const names = this.process.files.list(this.absolute(`.git/${prefix}`)) ?? [];
    return names.flatMap((name) =>
      this.read(`${prefix}/${name}`) === undefined
        ? this.refs(`${prefix}/${name}`).map((inner) => `${name}/${inner}`)
        : [name],
    );
  }

  /** Returns a commit, or undefined for the empty id. Throws if it is missing or damaged. */
  commit(id: string): Commit | undefined {
    if (id === '') return undefined;
    const commit = parseJson(this.read(`objects/${id.slice(0, 2)}/${id.slice(2)}`) ?? '');
    if (!isCommit(commit)) throw fatal(`bad object ${id}`);
    return commit;
  }

  store(commit: Commit): void {
    this.write(`objects/${commit.id.slice(0, 2)}/${commit.id.slice(2)}`, JSON.stringify(commit));
  }

  history(id = ''): Commit[] {
    return ancestry(id, (one) => this.commit(one));
  }

  /** Resolves `HEAD`, a branch or the start of an id, with any `~N` and `^` after it. */
  resolve(revision: string): Commit | undefined {
    if (/@\{|\.\.\w|\w\.\./.test(revision)) throw notSimulated(`the revision ${revision}`);
    const [, name = '', steps = ''] = /^([^~^]*)([~^][~^\d]*)?$/.exec(revision) ?? [];
    const back = [...steps.matchAll(/([~^])(\d*)/g)].map(([, sign, count]) =>
      sign === '^' && Number(count) > 1 ? Infinity : Number(count || 1),
    );
    const distance = back.reduce((sum, count) => sum + count, 0);
    const id = this.idOf(name);
    return distance === 0 ? this.commit(id ?? '') : this.history(id)[distance];
  }

  private idOf(name: string): string | undefined {
    if (name === 'HEAD' || name === '@') return this.head?.id;
    if (!isBranchName(name)) return undefined;
    const ref = this.read(`refs/heads/${name}`) ?? this.read(`refs/remotes/${name}`);
    if (ref !== undefined) return ref.startsWith('ref: ') ? this.read(ref.slice(5)) : ref;
    if (!/^[\da-f]{4,40}$/.test(name)) return undefined;
    const ids = this.refs(`objects/${name.slice(0, 2)}`).map((rest) => name.slice(0, 2) + rest);
    const matching = ids.filter((id) => id.startsWith(name));
    return matching.length === 1 ? matching[0] : undefined;
  }

  /** The files that the next commit will have. */
  get index(): Map<string, TrackedFile> {
    const files = parseJson(this.read('index') ?? '[]');
    if (!isFileList(files)) throw fatal('index file corrupt');
    return snapshotOf(files);
  }

  saveIndex(index: Snapshot): void {
    this.write('index', JSON.stringify(filesOf(index)));
  }

  /** Reads a file of the working tree. */
  file(path: string): TrackedFile | undefined {
    const entry = this.process.files.entry(this.absolute(path));
    if (entry?.type === 'link') return { path, mode: '120000', text: entry.target };
    if (entry?.type !== 'file') return undefined;
    const text = this.process.files.read(this.absolute(path));
    if (text === undefined) throw fatal(`open("${path}"): Permission denied`);
    return { path, mode: entry.mode & 0o100 ? '100755' : '100644', text };
  }

  /** The working tree's versions of the files in the index. */
  get tracked(): Map<string, TrackedFile> {
    return snapshotOf([...this.index.keys()].flatMap((path) => this.file(path) ?? []));
  }

  /** Returns the paths that are neither in the index nor ignored. Skips other repositories. */
  untracked(): string[] {
    const { index } = this;
    const { files } = this.process;
    const walk = (prefix: string, inherited: readonly IgnoreRule[]): string[] => {
      const own = files.read(this.absolute(`${prefix}.gitignore`)) ?? '';
      const rules = [...inherited, ...own.split('\n').map((line) => ({ prefix, line }))];
      return (files.list(this.absolute(prefix)) ?? []).flatMap((name) => {
        const path = prefix + name;
        const isDirectory = files.entry(this.absolute(path))?.type === 'directory';
        if (name === '.git' || index.has(path) || isIgnored(rules, path, isDirectory)) return [];
        if (!isDirectory) return [path];
        return files.entry(this.absolute(`${path}/.git`)) ? [] : walk(`${path}/`, rules);
      });
    };
    return walk('', []).sort();
  }

  /** Writes a file of the working tree, or removes it and its empty directories. */
  checkOut(path: string, file: TrackedFile | undefined): void {
    const { files } = this.process;
    const at = this.absolute(path);
    if (files.entry(at)?.type !== 'directory') files.remove(at);
    if (file === undefined) {
      for (
        let up = parentOf(at);
        up !== this.cwd && files.list(up)?.length === 0;
        up = parentOf(up)
      )
        files.remove(up);
      return;
    }
    writeFile(this.process, at, file.text, file.mode === '100755' ? 0o755 : undefined);
    if (file.mode === '120000') files.link(at, file.text);
  }

  /** Takes the index and the working tree from HEAD to `target`. Throws if that would lose a change. */
  switchTo(target: Snapshot): void {
    const { index } = this;
    const current = snapshotOf(this.head?.files);
    const paths = [...new Set([...current.keys(), ...target.keys()])].filter(
      (path) => !isSameFile(current.get(path), target.get(path)),
    );
    const isKept = (path: string, file: TrackedFile | undefined) =>
      isSameFile(file, current.get(path));
    const changed = paths.filter(
      (path) => !isKept(path, index.get(path)) || !isKept(path, this.file(path) ?? index.get(path)),
    );
    if (changed.length > 0) {
      const list = changed.map((path) => `\t${path}\n`).join('');
      throw new CommandError(
        changed.some((path) => index.has(path) || current.has(path))
          ? `error: Your local changes to the following files would be overwritten by merge:\n${list}Commit or discard these changes first.\nAborting`
          : `error: The following untracked working tree files would be overwritten by merge:\n${list}Rename or delete these files first.\nAborting`,
      );
    }
    for (const path of paths) {
      this.checkOut(path, target.get(path));
      setFile(index, path, target.get(path));
    }
    this.saveIndex(index);
  }

  /** Converts an argument to a path from the root, which is '' itself. */
  pathOf(argument: string): string {
    const at = `${normalizePath(argument, this.cwd)}/`;
    const root = this.root.replace(/\/?$/, '/');
    if (!at.startsWith(root))
      throw fatal(`${argument}: '${argument}' is outside repository at '${this.root}'`);
    return at.slice(root.length).replace(/\/$/, '');
  }

  /** Returns the paths that an argument names: a file, a directory or a pattern. */
  select(argument: string, paths: Iterable<string>): string[] {
    const wanted = this.pathOf(argument);
    return [...new Set(paths)].filter(
      (path) =>
        wanted === '' || `${path}/`.startsWith(`${wanted}/`) || matchesWildcard(path, wanted),
    );
  }

  /** Returns a path as seen from the current directory. */
  relative(path: string): string {
    const from = this.pathOf('.').split('/').filter(Boolean);
    const to = path.split('/');
    while (from.length > 0 && from[0] === to[0]) [from, to].forEach((parts) => parts.shift());
    return '../'.repeat(from.length) + to.join('/') || './';
  }
}

export function setFile(
  snapshot: Map<string, TrackedFile>,
  path: string,
  file: TrackedFile | undefined,
): void {
  if (file === undefined) snapshot.delete(path);
  else snapshot.set(path, file);
}

/** A line of the `.gitignore` in the directory `prefix`. */
interface IgnoreRule {
  readonly prefix: string;
  readonly line: string;
}

/** Simplified (Git and Flux): In `.gitignore`, `*` also matches a slash, and `[a-z]` is plain text. */
function isIgnored(rules: readonly IgnoreRule[], path: string, isDirectory: boolean): boolean {
  const rule = rules.findLast(({ prefix, line }) => {
    const pattern = line.trim().replace(/^!?(\*\*\/)?|\/$/g, '');
    if (pattern === '' || line.startsWith('#')) return false;
    if (line.trim().endsWith('/') && !isDirectory) return false;
    return pattern.includes('/')
      ? matchesWildcard(path.slice(prefix.length), pattern.replace(/^\//, ''))
      : matchesWildcard(path.slice(path.lastIndexOf('/') + 1), pattern);
  });
  return rule !== undefined && !rule.line.startsWith('!');
}
