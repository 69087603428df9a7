/** The commands that read the history: `log`, `show`, `diff`, `branch` and `rev-parse`. */
import { civilTime, monthNames, twoDigits, weekdayNames } from '../../kernel/calendar.ts';
import type { CommandError } from '../../lib/command-error.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { type FileChange, compareSnapshots, patchOf, statOf } from './changes.ts';
import { fatal, notSimulated } from './errors.ts';
import { type Commit, type Snapshot, shortId, snapshotOf, subjectOf } from './objects.ts';
import type { Repository } from './repository.ts';

export function formatDate(seconds: number): string {
  const { year, month, day, hour, minute, second, weekday } = civilTime(seconds * 1000);
  const time = [hour, minute, second].map(twoDigits).join(':');
  return `${weekdayNames[weekday]} ${monthNames[month - 1]?.slice(0, 3)} ${day} ${time} ${year} +0000`;
}

const unknownRevision = (argument: string): CommandError =>
  fatal(
    `ambiguous argument '${argument}': unknown revision or path not in the working tree.\n` +
      "If it is a file, put '--' before it:\n'git <command> [<revision>...] -- [<file>...]'",
  );

/** Splits operands into commits and paths. Returns the commits, and a comparison limited to the paths. */
function readOperands(repository: Repository, operands: readonly string[]) {
  const commits: Commit[] = [];
  const paths: string[] = [];
  const { process, cwd } = repository;
  const afterDashes = process.args.includes('--')
    ? process.args.slice(process.args.indexOf('--'))
    : [];
  for (const operand of operands) {
    const isPath = afterDashes.includes(operand);
    const commit = isPath ? undefined : repository.resolve(operand);
    if (commit !== undefined) commits.push(commit);
    else if (isPath || process.files.entry(repository.absolute(repository.pathOf(operand || cwd))))
      paths.push(operand);
    else throw unknownRevision(operand);
  }
  const isSelected = ({ path }: FileChange) =>
    paths.length === 0 || paths.some((one) => repository.select(one, [path]).length > 0);
  const compare = (from: Snapshot, to: Snapshot) => compareSnapshots(from, to).filter(isSelected);
  return { commits, hasPaths: paths.length > 0, compare };
}

function changesText(changes: readonly FileChange[], args: ParsedArgs): string {
  if (args.has('name-only')) return changes.map(({ path }) => `${path}\n`).join('');
  if (!args.has('stat')) return changes.map(patchOf).join('');
  const { files, totals } = statOf(changes);
  return files + totals;
}

/** Returns the branches at a commit, as in ` (HEAD -> main, origin/main)`. */
function decorationOf(repository: Repository, { id }: Commit): string {
  const names = repository
    .refs('refs/remotes')
    .toReversed()
    .filter((name) => repository.resolve(name)?.id === id);
  if (repository.head?.id === id) names.unshift(`HEAD -> ${repository.branch}`);
  return names.length === 0 ? '' : ` (${names.join(', ')})`;
}

/** Runs `git log`, or `git show`, which prints only the given commits, with their changes. */
export function log(repository: Repository, args: ParsedArgs, isShow = false): void {
  const { process, head } = repository;
  const { commits, hasPaths, compare } = readOperands(repository, args.operands);
  if (head === undefined && commits.length === 0)
    throw fatal(`your current branch '${repository.branch}' does not have any commits yet`);
  if (commits.length > 1 && !isShow) throw notSimulated('git log with several revisions');
  const limit = args.value('n');
  if (limit !== undefined && !/^\d+$/.test(limit)) throw fatal(`'${limit}': not an integer`);
  const starts = commits.length > 0 ? commits : [head as Commit];
  const changesOf = (commit: Commit) =>
    compare(snapshotOf(repository.commit(commit.parent)?.files), snapshotOf(commit.files));
  const isTerminal = process.tty && !process.stdout.isPipe && process.stdout.file === undefined;
  const showsChanges = isShow || ['p', 'stat', 'name-only'].some((name) => args.has(name));
  const entries = (isShow ? starts : repository.history(starts[0]?.id))
    .filter((commit) => !hasPaths || changesOf(commit).length > 0)
    .slice(0, Number(limit ?? Infinity))
    .map((commit) => {
      const refs = isTerminal || args.has('decorate') ? decorationOf(repository, commit) : '';
      const changes = showsChanges ? changesText(changesOf(commit), args) : '';
      if (args.has('oneline'))
        return `${shortId(commit.id)}${refs} ${subjectOf(commit)}\n${changes}`;
      return (
        `commit ${commit.id}${refs}\nAuthor: ${commit.author}\nDate:   ${formatDate(commit.time)}\n\n` +
        `${commit.message.replace(/^/gm, '    ')}\n${changes && `\n${changes}`}`
      );
    });
  process.print(entries.join(args.has('oneline') ? '' : '\n'));
}

export function show(repository: Repository, args: ParsedArgs): void {
  const [, revision, path] = /^([^:]+):(.+)$/.exec(args.operands[0] ?? '') ?? [];
  if (revision === undefined) return log(repository, args, true);
  if (args.operands.length > 1) throw notSimulated('git show with several files');
  const commit = repository.resolve(revision);
  if (commit === undefined) throw fatal(`invalid object name '${revision}'.`);
  const file = commit.files.find((one) => one.path === path);
  if (file === undefined) throw fatal(`path '${path}' does not exist in '${revision}'`);
  repository.process.print(file.text);
}

export function diff(repository: Repository, args: ParsedArgs): void {
  const { commits, compare } = readOperands(repository, args.operands);
  if (commits.length > 2) throw notSimulated('git diff with more than two revisions');
  const [from, to] = commits.map(({ files }) => snapshotOf(files));
  const changes = args.has('staged')
    ? compare(from ?? snapshotOf(repository.head?.files), repository.index)
    : compare(from ?? repository.index, to ?? repository.tracked);
  repository.process.print(changesText(changes, args));
}

export function listBranches(repository: Repository, args: ParsedArgs): void {
  const { process, branch } = repository;
  if (args.operands.length > 0) throw notSimulated('creating a branch');
  if (args.has('show-current')) return process.print(`${branch}\n`);
  if (!args.has('r') && repository.head !== undefined) process.print(`* ${branch}\n`);
  for (const name of args.has('a') || args.has('r') ? repository.refs('refs/remotes') : []) {
    const target = /^ref: refs\/remotes\/(.*)/.exec(repository.read(`refs/remotes/${name}`) ?? '');
    process.print(
      `  ${args.has('a') ? 'remotes/' : ''}${name}${target ? ` -> ${target[1]}` : ''}\n`,
    );
  }
}

export function revParse(repository: Repository, args: ParsedArgs): void {
  const { process } = repository;
  if (args.has('show-toplevel')) process.print(`${repository.root}\n`);
  for (const revision of args.operands) {
    const id = repository.resolve(revision)?.id;
    if (id === undefined) throw unknownRevision(revision);
    if (args.has('abbrev-ref'))
      process.print(`${revision === 'HEAD' ? repository.branch : revision}\n`);
    else process.print(`${args.has('short') ? shortId(id) : id}\n`);
  }
}
