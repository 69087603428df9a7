/** `chmod`, `chown` and `chgrp`. */
import {
  isCapable,
  type FileEntry,
  type Process,
  type Program,
  normalizePath,
} from '../../host/index.ts';
import { command } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { errnoMessage } from '../streams.ts';
import { accountId } from './accounts.ts';
import { eachPath, within } from './file-words.ts';
import { quoted, said } from './gnu.ts';

type Owned = Exclude<FileEntry, { type: 'link' }>;

const long = { recursive: 'R' };

/** What `755` or `u+x,go-w` makes of an entry's bits. Throws a BadWord. */
export function changedMode(process: Process, text: string, { mode, type }: Owned): number {
  if (/^0?[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8);
  const sum = (letters: string, table: Readonly<Record<string, number>>) =>
    [...letters].reduce((all, letter) => all | (table[letter] ?? 0), 0);
  let bits = mode;
  for (const clause of text.split(',')) {
    const [, who = '', changes] = /^([ugoa]*)((?:[-+=][rwxXstugo]*)+)$/.exec(clause) ?? [];
    if (changes === undefined)
      throw new UsageError(`invalid mode${said(process, ': ', ' ')}${quoted(process, text)}`);
    const whose =
      sum(who, { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 }) || 0o7777 & ~process.umask;
    for (const [, sign, what = ''] of changes.matchAll(/([-+=])(\w*)/g)) {
      const like = (shift: number) => ((bits >> shift) & 7) * 0o111;
      const X = type === 'directory' || bits & 0o111 ? 0o111 : 0;
      const mask =
        whose &
        sum(what, {
          r: 0o444,
          w: 0o222,
          x: 0o111,
          X,
          s: 0o6000,
          t: 0o1000,
          u: like(6),
          g: like(3),
          o: like(0),
        });
      bits = sign === '-' ? bits & ~mask : (sign === '=' ? bits & ~whose : bits) | mask;
    }
  }
  return bits;
}

/** A path and all below it; links in it are left alone. */
function treeOf(process: Process, path: string): string[] {
  const { files, cwd } = process;
  const inner = (files.list(normalizePath(path, cwd)) ?? [])
    .map((name) => within(path, name))
    .filter((one) => files.entry(normalizePath(one, cwd))?.type !== 'link');
  return [path, ...inner.flatMap((one) => treeOf(process, one))];
}

function changeAll(
  process: Process,
  paths: readonly string[],
  what: string,
  change: (at: string, entry: Owned) => string | undefined,
): number {
  return eachPath(process, paths, (path) => {
    const at = normalizePath(path, process.cwd);
    const entry = process.files.stat(at);
    if (entry === undefined || entry.type === 'link')
      return `${said(process, `cannot access '${path}'`, path)}: ${errnoMessage('ENOENT')}`;
    const error = change(at, entry);
    return (
      error && `${said(process, `changing ${what} of '${path}'`, path)}: ${errnoMessage(error)}`
    );
  });
}

const chmod = command('chmod', { long }, function* (process, { operands, has }) {
  // `-w` looks like an option.
  const [mode = '', ...paths] = [
    ...process.args.filter((word) => /^-[rwxXst]+$/.test(word)),
    ...operands,
  ];
  const all = has('R') ? paths.flatMap((path) => treeOf(process, path)) : paths;
  return changeAll(process, all, 'permissions', (at, entry) =>
    process.files.setAttributes(at, { mode: changedMode(process, mode, entry) }),
  );
});

const owning = (name: 'chown' | 'chgrp'): Program =>
  command(name, { long }, function* (process, { operands: [whom = '', ...paths], has }) {
    const { files, identity, container } = process;
    const [user = '', group = ''] = name === 'chgrp' ? ['', whom] : whom.split(':');
    const id = (kind: string, file: string, word: string): number => {
      const found = accountId(files, file, word);
      if (found !== undefined) return found;
      throw new UsageError(
        said(process, `invalid ${kind}: ${quoted(process, whom)}`, `unknown ${kind} ${word}`),
      );
    };
    const to = {
      ...(user === '' ? {} : { owner: id('user', '/etc/passwd', user) }),
      ...(group === '' ? {} : { group: id('group', '/etc/group', group) }),
    };
    const isRefused = !isCapable(identity, 'CHOWN') && container !== undefined;
    const all = has('R') ? paths.flatMap((path) => treeOf(process, path)) : paths;
    return changeAll(process, all, name === 'chgrp' ? 'group' : 'ownership', (at) =>
      isRefused ? 'EPERM' : files.setAttributes(at, to),
    );
  });

export const modes: readonly Program[] = [chmod, owning('chown'), owning('chgrp')];
