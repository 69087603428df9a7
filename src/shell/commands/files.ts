/** Commands that make and remove files and directories, and those about their names. */
import { type Process, type Program, normalizePath, parentOf } from '../../host/index.ts';
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { command, failWith, readOperand } from '../command.ts';
import { errnoMessage } from '../streams.ts';
import { copying } from './copying.ts';
import { find } from './find.ts';
import { baseName, cannot, eachPath, within } from './file-words.ts';
import { isGnu, quoted, said } from './gnu.ts';
import { ls } from './ls.ts';
import { changedMode, modes } from './modes.ts';
import { timeOf } from './date.ts';

const at = (process: Process, path: string) => normalizePath(path, process.cwd);

const dirName = (path: string): string =>
  path.replace(/\/*[^/]*\/*$/, '') || (path.startsWith('/') ? '/' : '.');

const mkdir = command(
  'mkdir',
  { valued: 'm', flags: 'pvZ', long: { parents: 'p', mode: 'm', verbose: 'v' } },
  function* (process, { operands, has, value }) {
    const { files } = process;
    const make = (path: string, mode?: string): string | undefined => {
      const to = at(process, path);
      const old = files.stat(to);
      if (old !== undefined) return has('p') && old.type === 'directory' ? undefined : 'EEXIST';
      const hasParent = files.stat(parentOf(to)) !== undefined;
      const error =
        (hasParent ? undefined : has('p') ? make(dirName(path)) : 'ENOENT') ??
        files.makeDirectory(to);
      const made = files.stat(to);
      if (error !== undefined || made?.type !== 'directory') return error;
      if (has('v')) process.print(`mkdir: created directory '${path}'\n`);
      const usual = (made.mode | 0o777) & ~process.umask;
      return files.setAttributes(to, {
        mode: mode === undefined ? usual : changedMode(process, mode, made),
      });
    };
    return eachPath(process, operands, (path) => {
      const error = make(path, value('m'));
      return error && cannot(process, `create directory '${path}'`, error);
    });
  },
);

const rm = command(
  'rm',
  {
    flags: 'dfiIrRv',
    long: { dir: 'd', force: 'f', recursive: 'r', verbose: 'v', 'no-preserve-root': 'I' },
  },
  function* (process, { operands, has }) {
    const { files } = process;
    if (has('f') && operands.length === 0) return 0;
    return eachPath(process, operands, (path) => {
      const from = at(process, path);
      const entry = path === '' ? undefined : files.entry(from);
      const refused = (error: string) => cannot(process, `remove '${path}'`, error);
      if (entry === undefined) return has('f') ? undefined : refused('ENOENT');
      const isDirectory = entry.type === 'directory';
      if (isDirectory && !has('r') && !has('R')) {
        if (!has('d')) return said(process, refused('EISDIR'), `'${path}' is a directory`);
        if (files.list(from)?.length !== 0) return refused('ENOTEMPTY');
      }
      if (/^\.\.?$/.test(baseName(path)))
        return said(
          process,
          `refusing to remove '.' or '..' directory: skipping '${path}'`,
          "can't remove '.' or '..'",
        );
      if (from === '/' && isGnu(process) && !process.args.includes('--no-preserve-root'))
        return "it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe";
      const told = has('v') ? removals(process, path) : '';
      const error = files.remove(from);
      if (error === undefined) process.print(told);
      return error && refused(error);
    });
  },
);

/** What `rm -v` says of a path: of a directory last. */
function removals(process: Process, path: string): string {
  const from = at(process, path);
  // What is mounted is somebody else's, and /proc has no end.
  if (process.files.isMountPoint(from)) return '';
  if (process.files.entry(from)?.type !== 'directory') return `removed '${path}'\n`;
  const inner = (process.files.list(from) ?? []).map((name) =>
    removals(process, within(path, name)),
  );
  return `${inner.join('')}removed directory '${path}'\n`;
}

const unlink = command('unlink', { flags: '' }, function* (process, { operands }) {
  return eachPath(process, operands, (path) => {
    const from = at(process, path);
    const error =
      process.files.entry(from)?.type === 'directory' ? 'EISDIR' : process.files.remove(from);
    return error && cannot(process, `unlink '${path}'`, error);
  });
});

const rmdir = command('rmdir', { long: { parents: 'p' } }, function* (process, { operands, has }) {
  const { files } = process;
  const remove = (path: string): string | undefined => {
    const from = at(process, path);
    if (has('v')) process.print(`rmdir: removing directory, '${path}'\n`);
    const { type = 'directory' } = files.entry(from) ?? {};
    const error =
      type !== 'directory'
        ? 'ENOTDIR'
        : files.list(from)?.length
          ? 'ENOTEMPTY'
          : files.remove(from);
    if (error !== undefined)
      return `${said(process, 'failed to remove ', '')}'${path}': ${errnoMessage(error)}`;
    return has('p') && !/^[./]$/.test(dirName(path)) ? remove(dirName(path)) : undefined;
  };
  return eachPath(process, operands, remove);
});

const touch = command(
  'touch',
  { flags: 'afhm', valued: 'drt', long: { 'no-create': 'c', date: 'd' } },
  function* (process, { operands, has, value }) {
    const { files, umask, site } = process;
    const date =
      value('d') ??
      value('t')?.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\.\d\d)?$/, '$1-$2-$3 $4:$5');
    const other = value('r');
    const time =
      other === undefined ? timeOf(date ?? 'now', site.clock) : files.writtenAt(at(process, other));
    if (time === undefined)
      return failWith(process, `invalid date format ${quoted(process, date ?? '')}`);
    return eachPath(process, operands, (path) => {
      const to = at(process, path);
      const entry = files.stat(to);
      if (entry === undefined ? has('c') : entry.type !== 'file') return undefined;
      const error =
        entry === undefined ? files.write(to, '', 0o666 & ~umask) : files.append(to, '');
      if (error === undefined) files.setWrittenAt(to, time);
      return error && `${said(process, `cannot touch '${path}'`, path)}: ${errnoMessage(error)}`;
    });
  },
);

/** What is written is on the disk at once. */
const sync = command('sync', {}, function* () {
  return 0;
});

const base64Options = { flags: 'dDi', valued: 'w', counts: 'w', long: { decode: 'd', wrap: 'w' } };

const base64 = command('base64', base64Options, function* (process, { operands, has, value }) {
  const text = yield* readOperand(process, operands[0] ?? '-');
  if (text === undefined) return 1;
  if (!has('d') && !has('D')) {
    const width = Number(value('w') ?? 76);
    const encoded = encodeBase64(text);
    process.print(width === 0 ? encoded : wrapped(encoded, width));
    return 0;
  }
  const decoded = decodeBase64(text.replaceAll(/\s/g, ''));
  if (decoded === undefined) return failWith(process, 'invalid input');
  process.print(decoded);
  return 0;
});

/** Lines of that many letters. */
function wrapped(text: string, width: number): string {
  let lines = '';
  for (let i = 0; i < text.length; i += width) lines += `${text.slice(i, i + width)}\n`;
  return lines;
}

const basename = command(
  'basename',
  { flags: 'a', unsupported: 'z', valued: 's' },
  function* (process, { operands, has, value }) {
    const isMany = has('a') || has('s');
    const suffix = (isMany ? value('s') : operands[1]) ?? '';
    return eachPath(process, isMany ? operands : operands.slice(0, 1), (path) => {
      const name = baseName(path);
      const cut = name !== suffix && name.endsWith(suffix) ? suffix.length : 0;
      return void process.print(`${name.slice(0, name.length - cut)}\n`);
    });
  },
);

const dirname = command(
  'dirname',
  { flags: '', unsupported: 'z' },
  function* (process, { operands }) {
    return eachPath(process, operands, (path) => void process.print(`${dirName(path)}\n`));
  },
);

export const files: readonly Program[] = [
  ls,
  mkdir,
  rm,
  unlink,
  rmdir,
  touch,
  sync,
  ...copying,
  ...modes,
  find,
  base64,
  basename,
  dirname,
];
