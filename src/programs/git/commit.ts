/**
 * `git commit` and `git revert`.
 *
 * Simplified (Git and Flux): git opens no editor: `commit` needs `-m`, and `revert` keeps its default
 * message. A revert that conflicts is refused, and changes nothing.
 */
import { CommandError } from '../../lib/command-error.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { compareSnapshots, mergeTexts, statOf, summaryOf } from './changes.ts';
import { fatal, notSimulated } from './errors.ts';
import { formatDate } from './history.ts';
import {
  type Commit,
  type Snapshot,
  createCommit,
  filesOf,
  isSameFile,
  shortId,
  snapshotOf,
  subjectOf,
} from './objects.ts';
import { type Repository, setFile } from './repository.ts';
import { statusText } from './status.ts';

function authorOf(repository: Repository): string {
  const { user, machine } = repository.process;
  const [name, email] = [repository.setting('user.name'), repository.setting('user.email')];
  if (email !== undefined) return `${name || user} <${email}>`;
  throw new CommandError(
    `Author identity unknown

*** Please tell me who you are.

Each commit names its author. Set your address and name:

  git config --global user.email "you@example.com"
  git config --global user.name "Your Name"

With --global, they apply to all your repositories.
Without it, they apply to this one.

fatal: unable to auto-detect email address (got '${user}@${machine.name}.(none)')`,
    128,
  );
}

/** Adds a commit to the branch. Returns its first line and its statistics, for printing. */
function record(repository: Repository, snapshot: Snapshot, message: string): [string, string] {
  const { head, branch, process } = repository;
  const created = createCommit({
    parent: head?.id ?? '',
    author: authorOf(repository),
    time: Math.floor(process.site.clock / 1000),
    message,
    files: filesOf(snapshot),
  });
  repository.store(created);
  repository.moveHead(created);
  const changes = compareSnapshots(snapshotOf(head?.files), snapshot);
  return [
    `[${branch} ${head ? '' : '(root-commit) '}${shortId(created.id)}] ${subjectOf(created)}\n`,
    statOf(changes).totals + summaryOf(changes),
  ];
}

const differsFromHead = (repository: Repository, snapshot: Snapshot): boolean =>
  compareSnapshots(snapshotOf(repository.head?.files), snapshot).length > 0;

const nothingToCommit = (repository: Repository): CommandError =>
  new CommandError('', 1, statusText(repository, 'Initial commit'));

export function commit(repository: Repository, args: ParsedArgs): void {
  const { index } = repository;
  const { operands } = args;
  if (args.has('a') && operands.length > 0)
    throw fatal(`paths '${operands[0]} ...' with -a does not make sense`);
  authorOf(repository);
  // With paths, the commit has only their changes, whatever else is staged.
  const snapshot = operands.length > 0 ? snapshotOf(repository.head?.files) : index;
  const paths = operands.flatMap((argument) => {
    const found = repository.select(argument, [...index.keys(), ...snapshot.keys()]);
    if (found.length > 0) return found;
    throw new CommandError(`error: pathspec '${argument}' did not match any file(s) known to git`);
  });
  for (const path of args.has('a') ? [...index.keys()] : paths)
    for (const target of [index, snapshot]) setFile(target, path, repository.file(path));
  if (!args.has('allow-empty') && !differsFromHead(repository, snapshot))
    throw nothingToCommit(repository);
  if (!args.has('m'))
    throw notSimulated('the editor for a commit message', 'Use git commit -m "MESSAGE"');
  const message = args.values('m').join('\n\n').trim();
  if (message === '') throw new CommandError('Aborting commit due to empty commit message.');
  repository.saveIndex(index);
  const lines = record(repository, snapshot, message);
  if (!args.has('q')) repository.process.print(lines.join(''));
}

/** Returns HEAD's files without the changes of a commit, and the paths that needed a merge. */
function withoutChanges(repository: Repository, reverted: Commit): [Snapshot, string[]] {
  const result = snapshotOf(repository.head?.files);
  const base = snapshotOf(reverted.files);
  const earlier = snapshotOf(repository.commit(reverted.parent)?.files);
  const merged: string[] = [];
  for (const path of new Set([...base.keys(), ...earlier.keys()])) {
    const [from, to, ours] = [base.get(path), earlier.get(path), result.get(path)];
    if (isSameFile(from, to) || isSameFile(ours, to)) continue;
    if (isSameFile(ours, from)) {
      setFile(result, path, to);
      continue;
    }
    const text = from && to && ours && mergeTexts(from.text, ours.text, to.text);
    if (text === undefined || ours === undefined) {
      const { message } = notSimulated(
        'resolving a conflict',
        'Nothing was changed. Revert the later commits first, or edit the file and commit it',
      );
      throw new CommandError(
        `CONFLICT (${from && to && ours ? 'content' : 'modify/delete'}): Merge conflict in ${path}\n` +
          `error: could not revert ${shortId(reverted.id)}... ${subjectOf(reverted)}\n${message}`,
      );
    }
    result.set(path, { ...ours, text });
    merged.push(path);
  }
  return [result, merged];
}

export function revert(repository: Repository, { operands }: ParsedArgs): void {
  const { process } = repository;
  if (operands.length === 0)
    throw new CommandError('usage: git revert [--no-edit] <commit>...', 129);
  const commits = operands.map((revision) => {
    const found = repository.resolve(revision);
    if (found === undefined) throw fatal(`bad revision '${revision}'`);
    return found;
  });
  const failed = (message: string) => new CommandError(`${message}\nfatal: revert failed`, 128);
  if (differsFromHead(repository, repository.index))
    throw failed(
      'error: your local changes would be overwritten by revert.\nhint: commit your changes or stash them to proceed.',
    );
  authorOf(repository);
  for (const reverted of commits) {
    const [snapshot, merged] = withoutChanges(repository, reverted);
    if (!differsFromHead(repository, snapshot)) throw nothingToCommit(repository);
    try {
      repository.switchTo(snapshot);
    } catch (error) {
      throw error instanceof CommandError ? failed(error.message) : error;
    }
    const message = `Revert "${subjectOf(reverted)}"\n\nThis reverts commit ${reverted.id}.`;
    const [title, stat] = record(repository, snapshot, message);
    const date = formatDate(repository.head?.time ?? 0);
    process.print(
      `${merged.map((path) => `Auto-merging ${path}\n`).join('')}${title} Date: ${date}\n${stat}`,
    );
  }
}
