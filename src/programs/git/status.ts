/** `git status`. The output imitates that of git's wt-status.c. */
import { type FileChange, compareSnapshots, isRename, plural } from './changes.ts';
import { snapshotOf } from './objects.ts';
import type { Repository } from './repository.ts';

function kindOf(change: FileChange): string {
  if (isRename(change)) return 'renamed';
  if (change.before === undefined) return 'new file';
  return change.after === undefined ? 'deleted' : 'modified';
}

function collect(repository: Repository) {
  const { index } = repository;
  const paths = [...index.keys()];
  // A directory without tracked files is listed as a whole.
  const shorten = (path: string) =>
    [...path.matchAll(/\//g)]
      .map((slash) => path.slice(0, slash.index + 1))
      .find((folder) => !paths.some((one) => one.startsWith(folder))) ?? path;
  return {
    staged: compareSnapshots(snapshotOf(repository.head?.files), index),
    unstaged: compareSnapshots(index, repository.tracked),
    untracked: [...new Set(repository.untracked().map(shorten))],
  };
}

const nameOf = (repository: Repository, change: FileChange): string =>
  (isRename(change) ? `${repository.relative(change.before?.path ?? '')} -> ` : '') +
  repository.relative(change.path);

/** Compares the branch with its upstream, as it was at the last fetch or push. */
function trackingText(repository: Repository): string {
  const { upstream, head } = repository;
  const remote = upstream && repository.read(`refs/remotes/${upstream}`);
  if (!remote || head === undefined) return '';
  const ours = repository.history(head.id);
  const theirs = new Set(repository.history(remote).map(({ id }) => id));
  const ahead = ours.filter(({ id }) => !theirs.has(id)).length;
  const behind = theirs.size - (ours.length - ahead);
  if (ahead > 0 && behind > 0)
    return `Your branch and '${upstream}' have diverged,\nand have ${ahead} and ${behind} different commits each, respectively.\n  (use "git pull" to merge the remote branch into yours)\n\n`;
  if (ahead > 0)
    return `Your branch is ahead of '${upstream}' by ${plural(ahead, 'commit')}.\n  (use "git push" to publish your local commits)\n\n`;
  return behind > 0
    ? `Your branch is behind '${upstream}' by ${plural(behind, 'commit')}, and can be fast-forwarded.\n  (use "git pull" to update your local branch)\n\n`
    : `Your branch is up to date with '${upstream}'.\n\n`;
}

export function statusText(repository: Repository, firstCommit = 'No commits yet'): string {
  const { staged, unstaged, untracked } = collect(repository);
  const isNew = repository.head === undefined;
  const describe = (change: FileChange) =>
    `${kindOf(change)}:`.padEnd(12) + nameOf(repository, change);
  const section = (title: string, hints: readonly string[], lines: readonly string[]) =>
    lines.length === 0
      ? ''
      : `${title}:\n${hints.map((hint) => `  (use ${hint})\n`).join('')}${lines.map((line) => `\t${line}\n`).join('')}\n`;
  const add = unstaged.some(({ after }) => after === undefined) ? 'add/rm' : 'add';
  let last = 'nothing to commit, working tree clean\n';
  if (staged.length > 0) last = '';
  else if (unstaged.length > 0)
    last = 'no changes added to commit (use "git add" and/or "git commit -a")\n';
  else if (untracked.length > 0)
    last = 'nothing added to commit but untracked files present (use "git add" to track)\n';
  else if (isNew) last = 'nothing to commit (create/copy files and use "git add" to track)\n';
  return (
    `On branch ${repository.branch}\n${isNew ? `\n${firstCommit}\n\n` : trackingText(repository)}` +
    section(
      'Changes to be committed',
      [`"git ${isNew ? 'rm --cached' : 'restore --staged'} <file>..." to unstage`],
      staged.map(describe),
    ) +
    section(
      'Changes not staged for commit',
      [
        `"git ${add} <file>..." to update what will be committed`,
        '"git restore <file>..." to discard changes in working directory',
      ],
      unstaged.map(describe),
    ) +
    section(
      'Untracked files',
      ['"git add <file>..." to include in what will be committed'],
      untracked.map((path) => repository.relative(path)),
    ) +
    last
  );
}

/** Returns the text of `git status --short`. */
export function shortStatusText(repository: Repository): string {
  const { staged, unstaged, untracked } = collect(repository);
  const letter = (change: FileChange | undefined) =>
    change === undefined ? ' ' : kindOf(change).replace('new', 'a').charAt(0).toUpperCase();
  const paths = [...new Set([...staged, ...unstaged].map(({ path }) => path))].sort();
  const lines = paths.map((path) => {
    const [first, second] = [staged, unstaged].map((list) => list.find((one) => one.path === path));
    return `${letter(first)}${letter(second)} ${nameOf(repository, (first ?? second) as FileChange)}\n`;
  });
  return [...lines, ...untracked.map((path) => `?? ${repository.relative(path)}\n`)].join('');
}
