/** Commands that create and remove files and directories, and basename, dirname and base64. */
import { checkLimit, checkTextLength } from '../../kernel/limits.ts';
import { type Process, type Program, normalizePath, parentOf } from '../../host/index.ts';
import { noteImageProgram } from '../../host/notes/unsimulated-files.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import { command, failWith, forEachInputPart, readOperand } from '../command.ts';
import { errnoMessage } from '../streams/streams.ts';
import { copyCommands } from './copy.ts';
import { find } from './find.ts';
import { baseName, cannotMessage, forEachPath, joinPath, noteUnasked } from './file-helpers.ts';
import { isGnu, quoteForError, gnuOrBusybox } from './gnu.ts';
import { ls } from './ls.ts';
import { applyMode, permissionCommands } from './permissions.ts';
import { dateStrings, parseDateString } from './date-string.ts';
import { gapNote } from '../../lib/language-subset.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { endlessDevice, printEndlessly } from '../streams/devices.ts';

const at = (process: Process, path: string) => normalizePath(path, process.cwd);

const dirName = (path: string): string =>
  path.replace(/\/*[^/]*\/*$/, '') || (path.startsWith('/') ? '/' : '.');

const maxLevels = 128;

const mkdir = command(
  'mkdir',
  { simulated: 'm,mode= p,parents v,verbose' },
  function* (process, { operands, has, value }) {
    const { files } = process;
    const make = (path: string, mode?: string): string | undefined => {
      const to = at(process, path);
      checkLimit(to.split('/').length - 1, maxLevels, 'levels of directories');
      const old = files.stat(to);
      if (old !== undefined) return has('p') && old.type === 'directory' ? undefined : 'EEXIST';
      const hasParent = files.stat(parentOf(to)) !== undefined;
      const error =
        (hasParent ? undefined : has('p') ? make(dirName(path)) : 'ENOENT') ??
        files.makeDirectory(to);
      const made = files.stat(to);
      if (error !== undefined || made?.type !== 'directory') return error;
      if (has('v')) process.print(`mkdir: created directory '${path}'\n`);
      const defaultMode = (made.mode | 0o777) & ~process.umask;
      return files.setAttributes(to, {
        mode: mode === undefined ? defaultMode : applyMode(process, mode, made),
      });
    };
    return forEachPath(process, operands, (path) => {
      const error = make(path, value('m'));
      return error && cannotMessage(process, `create directory '${path}'`, error);
    });
  },
);

const rm = command(
  'rm',
  {
    simulated: 'd,dir f,force i,I no-preserve-root r,R,recursive v,verbose',
    noEffect: 'preserve-root',
  },
  function* (process, { operands, has }) {
    const { files } = process;
    if (has('f') && operands.length === 0) return 0;
    return forEachPath(process, operands, (path) => {
      const from = at(process, path);
      const entry = path === '' ? undefined : files.entry(from);
      const refused = (error: string) => cannotMessage(process, `remove '${path}'`, error);
      if (has('f')) noteImageProgram(process, path);
      if (entry === undefined) return has('f') ? undefined : refused('ENOENT');
      const isDirectory = entry.type === 'directory';
      if (isDirectory && !has('r')) {
        if (!has('d')) return gnuOrBusybox(process, refused('EISDIR'), `'${path}' is a directory`);
        if (files.list(from)?.length !== 0) return refused('ENOTEMPTY');
      }
      if (/^\.\.?$/.test(baseName(path)))
        return gnuOrBusybox(
          process,
          `refusing to remove '.' or '..' directory: skipping '${path}'`,
          "can't remove '.' or '..'",
        );
      if (from === '/' && isGnu(process) && !has('no-preserve-root'))
        return "it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe";
      if (has('i') && !has('f')) noteUnasked(process, `removes '${path}'`);
      const output = has('v') ? verboseRemoveOutput(process, path) : '';
      const error = files.remove(from);
      if (error === undefined) process.print(output);
      return error && refused(error);
    });
  },
);

/** Returns the output of `rm -v` for a path. A directory comes after its contents. */
function verboseRemoveOutput(process: Process, path: string): string {
  const from = at(process, path);
  // Skip mount points: they are other file systems, and /proc is endless.
  if (process.files.isMountPoint(from)) return '';
  if (process.files.entry(from)?.type !== 'directory') return `removed '${path}'\n`;
  const inner = (process.files.list(from) ?? []).map((name) =>
    verboseRemoveOutput(process, joinPath(path, name)),
  );
  return `${inner.join('')}removed directory '${path}'\n`;
}

const unlink = command('unlink', { simulated: '' }, function* (process, { operands }) {
  return forEachPath(process, operands, (path) => {
    const from = at(process, path);
    const error =
      process.files.entry(from)?.type === 'directory' ? 'EISDIR' : process.files.remove(from);
    return error && cannotMessage(process, `unlink '${path}'`, error);
  });
});

const rmdir = command(
  'rmdir',
  { simulated: 'p,parents v,verbose' },
  function* (process, { operands, has }) {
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
        return `${gnuOrBusybox(process, 'failed to remove ', '')}'${path}': ${errnoMessage(error)}`;
      return has('p') && !/^[./]$/.test(dirName(path)) ? remove(dirName(path)) : undefined;
    };
    return forEachPath(process, operands, remove);
  },
);

const touch = command(
  'touch',
  { simulated: 'c,no-create d,date= r,reference= t=', noEffect: 'a f m' },
  function* (process, { operands, has, value }) {
    const { files, umask, site } = process;
    const date =
      value('d') ??
      value('t')?.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\.\d\d)?$/, '$1-$2-$3 $4:$5');
    const other = value('r');
    const time =
      other === undefined
        ? parseDateString(date ?? 'now', site.clock)
        : files.writtenAt(at(process, other));
    if (time === undefined)
      return failWith(
        process,
        `invalid date format ${quoteForError(process, date ?? '')}${gapNote(dateStrings, date ?? '')}`,
      );
    return forEachPath(process, operands, (path) => {
      const to = at(process, path);
      const entry = files.stat(to);
      if (entry === undefined ? has('c') : entry.type !== 'file') return undefined;
      const error =
        entry === undefined ? files.write(to, '', 0o666 & ~umask) : files.append(to, '');
      if (error === undefined) files.setWrittenAt(to, time);
      return (
        error && `${gnuOrBusybox(process, `cannot touch '${path}'`, path)}: ${errnoMessage(error)}`
      );
    });
  },
);

/** Does nothing: writes reach the disk immediately. */
const sync = command('sync', { simulated: '', noEffect: 'd,data f,file-system' }, function* () {
  return 0;
});

const base64Options = { simulated: 'd,D,decode i,ignore-garbage w,wrap=', counts: 'w' };

const base64 = command('base64', base64Options, function* (process, { operands, has, value }) {
  const [path = '-'] = operands;
  if (!has('d')) return yield* printBase64(process, path, Number(value('w') ?? 76));
  const text = yield* readOperand(process, path);
  if (text === undefined) return 1;
  checkTextLength(text.length);
  const decoded = decodeBase64(text.replaceAll(has('i') ? /[^A-Za-z0-9+/=]/g : /\s/g, ''));
  if (decoded === undefined) return failWith(process, 'invalid input');
  process.print(decoded);
  return 0;
});

/** The bytes that `base64` collects before it prints, so that `head` can end an endless pipeline. */
const base64BlockBytes = 65_536;

function* printBase64(process: Process, path: string, width: number): Coroutine<number> {
  const encode = (text: string): string =>
    width === 0 ? encodeBase64(text) : wrapped(encodeBase64(text), width);
  /** Rounds a number of bytes down to whole lines without padding. */
  const wholeLines = (bytes: number): number => bytes - (bytes % (3 * (width || 1)));
  const device = endlessDevice(process, path);
  if (device !== undefined)
    return yield* printEndlessly(process, encode(device(wholeLines(base64BlockBytes))), 10);
  const file = path === '-' ? '' : yield* readOperand(process, path);
  if (file === undefined) return 1;
  let rest = file;
  if (path === '-')
    yield* forEachInputPart(process, (part) => {
      rest += part;
      if (rest.length < base64BlockBytes / 4) return;
      const bytes = bytesOf(rest);
      const end = wholeLines(checkTextLength(bytes.length));
      process.print(encode(textOf(bytes.subarray(0, end))));
      rest = textOf(bytes.subarray(end));
    });
  checkTextLength(rest.length);
  process.print(encode(rest));
  return 0;
}

/** Wraps a text into lines of `width` characters. */
function wrapped(text: string, width: number): string {
  let lines = '';
  for (let i = 0; i < text.length; i += width) lines += `${text.slice(i, i + width)}\n`;
  return lines;
}

const basename = command(
  'basename',
  { simulated: 'a,multiple s,suffix=' },
  function* (process, { operands, has, value }) {
    const isMany = has('a') || has('s');
    const suffix = (isMany ? value('s') : operands[1]) ?? '';
    return forEachPath(process, isMany ? operands : operands.slice(0, 1), (path) => {
      const name = baseName(path);
      const cut = name !== suffix && name.endsWith(suffix) ? suffix.length : 0;
      return void process.print(`${name.slice(0, name.length - cut)}\n`);
    });
  },
);

const dirname = command('dirname', { simulated: '' }, function* (process, { operands }) {
  return forEachPath(process, operands, (path) => void process.print(`${dirName(path)}\n`));
});

export const fileCommands: readonly Program[] = [
  ls,
  mkdir,
  rm,
  unlink,
  rmdir,
  touch,
  sync,
  ...copyCommands,
  ...permissionCommands,
  find,
  base64,
  basename,
  dirname,
];
