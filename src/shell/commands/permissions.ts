/** `chmod`, `chown` and `chgrp`. */
import {
  isCapable,
  type FileEntry,
  type Files,
  type Process,
  type Program,
  normalizePath,
  parentOf,
} from '../../host/index.ts';
import { command } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { errnoMessage } from '../streams/streams.ts';
import { accountId } from './accounts.ts';
import { forEachPath, joinPath } from './file-helpers.ts';
import { quoteForError, gnuOrBusybox } from './gnu.ts';

type FileOrDirectory = Exclude<FileEntry, { type: 'link' }>;

/** Applies a mode such as `755` or `u+x,go-w` to an entry's bits. Throws a UsageError. */
export function applyMode(process: Process, text: string, { mode, type }: FileOrDirectory): number {
  if (/^0?[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8);
  const sum = (letters: string, table: Readonly<Record<string, number>>) =>
    [...letters].reduce((all, letter) => all | (table[letter] ?? 0), 0);
  let bits = mode;
  for (const clause of text.split(',')) {
    const [, who = '', changes] = /^([ugoa]*)((?:[-+=][rwxXstugo]*)+)$/.exec(clause) ?? [];
    if (changes === undefined)
      throw new UsageError(
        `invalid mode${gnuOrBusybox(process, ': ', ' ')}${quoteForError(process, text)}`,
      );
    const scope =
      sum(who, { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 }) || 0o7777 & ~process.umask;
    for (const [, sign, what = ''] of changes.matchAll(/([-+=])(\w*)/g)) {
      const like = (shift: number) => ((bits >> shift) & 7) * 0o111;
      const X = type === 'directory' || bits & 0o111 ? 0o111 : 0;
      const mask =
        scope &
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
      bits = sign === '-' ? bits & ~mask : (sign === '=' ? bits & ~scope : bits) | mask;
    }
  }
  return bits;
}

/** Lists a path and everything under it, skipping symbolic links. */
function treeOf(process: Process, path: string): string[] {
  const { files, cwd } = process;
  const inner = (files.list(normalizePath(path, cwd)) ?? [])
    .map((name) => joinPath(path, name))
    .filter((one) => files.entry(normalizePath(one, cwd))?.type !== 'link');
  return [path, ...inner.flatMap((one) => treeOf(process, one))];
}

/** Runs a change of attributes, and keeps the modification times of the entry and its directory. */
function keepingTimes<Result>(files: Files, path: string, change: () => Result): Result {
  const at = files.follow(path);
  const times = [at, parentOf(at)].map((one) => [one, files.writtenAt(one)] as const);
  const result = change();
  for (const [one, time] of times) files.setWrittenAt(one, time);
  return result;
}

function changeAll(
  process: Process,
  paths: readonly string[],
  what: string,
  change: (at: string, entry: FileOrDirectory) => string | undefined,
): number {
  return forEachPath(process, paths, (path) => {
    const at = normalizePath(path, process.cwd);
    const entry = process.files.stat(at);
    if (entry === undefined || entry.type === 'link')
      return `${gnuOrBusybox(process, `cannot access '${path}'`, path)}: ${errnoMessage('ENOENT')}`;
    const error = keepingTimes(process.files, at, () => change(at, entry));
    return (
      error &&
      `${gnuOrBusybox(process, `changing ${what} of '${path}'`, path)}: ${errnoMessage(error)}`
    );
  });
}

const reportOptions = 'c,changes f,silent,quiet v,verbose';

const chmod = command(
  'chmod',
  { simulated: 'R,recursive', noted: reportOptions, operand: /^-[rwxXst]+$/ },
  function* (process, { operands, has }) {
    const [mode = '', ...paths] = operands;
    const all = has('R') ? paths.flatMap((path) => treeOf(process, path)) : paths;
    return changeAll(process, all, 'permissions', (at, entry) =>
      process.files.setAttributes(at, { mode: applyMode(process, mode, entry) }),
    );
  },
);

const ownerCommand = (name: 'chown' | 'chgrp'): Program =>
  command(
    name,
    { simulated: 'h,no-dereference R,recursive', noted: reportOptions },
    function* (process, { operands: [ownerSpec = '', ...paths], has }) {
      const { files, identity, container } = process;
      const [user = '', group = ''] = name === 'chgrp' ? ['', ownerSpec] : ownerSpec.split(':');
      const id = (kind: string, file: string, word: string): number => {
        const found = accountId(files, file, word);
        if (found !== undefined) return found;
        throw new UsageError(
          gnuOrBusybox(
            process,
            `invalid ${kind}: ${quoteForError(process, ownerSpec)}`,
            `unknown ${kind} ${word}`,
          ),
        );
      };
      const to = {
        ...(user === '' ? {} : { owner: id('user', '/etc/passwd', user) }),
        ...(group === '' ? {} : { group: id('group', '/etc/group', group) }),
      };
      const isRefused = !isCapable(identity, 'CHOWN') && container !== undefined;
      // A symbolic link has no owner of its own here, so `-h` leaves it out.
      const named = paths.filter(
        (path) => !has('h') || files.entry(normalizePath(path, process.cwd))?.type !== 'link',
      );
      const all = has('R') ? named.flatMap((path) => treeOf(process, path)) : named;
      return changeAll(process, all, name === 'chgrp' ? 'group' : 'ownership', (at) =>
        isRefused ? 'EPERM' : files.setAttributes(at, to),
      );
    },
  );

export const permissionCommands: readonly Program[] = [
  chmod,
  ownerCommand('chown'),
  ownerCommand('chgrp'),
];
