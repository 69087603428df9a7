/**
 * `cp`, `mv` and `ln`.
 *
 * Simplified (Other commands; note hardLink): With `-i`, `cp`, `mv` and `rm` print a note instead of asking.
 * `ln` without `-s` makes a copy, not a hard link.
 */
import { type Process, type Program, normalizePath, parentOf } from '../../host/index.ts';
import { moveFile } from '../../host/files/large-writes.ts';
import { command, usageError, type ParsedArgs } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { errnoMessage } from '../streams/streams.ts';
import {
  baseName,
  cannotMessage,
  clearForRename,
  forEachPath,
  joinPath,
  noteUnasked,
} from './file-helpers.ts';
import { gnuOrBusybox } from './gnu.ts';
import { isOnLaptop } from '../../host/files/laptop-files.ts';
import { ownershipOf } from './accounts.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

/**
 * A source and its destination: `from` and `to` as typed, `source` and `target` as absolute paths.
 */
interface CopyPaths {
  readonly from: string;
  readonly to: string;
  readonly source: string;
  readonly target: string;
}

/** Calls `visit` for each source and its destination. `visit` returns an error message, if any. */
function eachPair(
  process: Process,
  { operands, has, value }: ParsedArgs,
  visit: (pair: CopyPaths) => string | undefined,
): number {
  const { files, cwd } = process;
  const sources = [...operands];
  const last = value('t') ?? sources.pop();
  if (last === undefined) throw usageError(process, 'missing file operand');
  if (sources.length === 0)
    throw usageError(process, `missing destination file operand after '${last}'`);
  const entry = files.stat(normalizePath(last, cwd));
  const isInto = entry?.type === 'directory' && !has('T');
  if (!isInto && sources.length > 1)
    throw new UsageError(
      `target '${last}': ${errnoMessage(entry === undefined ? 'ENOENT' : 'ENOTDIR')}`,
    );
  return forEachPath(process, sources, (from) => {
    const to = isInto ? joinPath(last, baseName(from)) : last;
    return visit({ from, to, source: normalizePath(from, cwd), target: normalizePath(to, cwd) });
  });
}

/** Applies `-n`, `-u` and `-i` to an existing target. */
function mayOverwrite(process: Process, { has }: ParsedArgs, pair: CopyPaths): boolean {
  const { files } = process;
  const { source, target, to } = pair;
  if (files.stat(target)?.type !== 'file') return true;
  if (has('n') || (has('u') && files.writtenAt(source) <= files.writtenAt(target))) return false;
  if (has('i')) noteUnasked(process, `overwrites '${to}'`);
  return true;
}

interface CopyOptions {
  readonly keepsLinks: boolean;
  /** Whether to preserve the mode and, where permitted, the owner. */
  readonly preserves: boolean;
  /** Whether to ignore the modes, and to keep all recorded owners. */
  readonly isUnchecked?: boolean;
  /** Whether a file that a program has open, such as etcd's database, still gets its writes. */
  readonly keepsWriter?: boolean;
}

/** Copies a file or directory tree. Returns the first error code. */
function copyTree(
  process: Process,
  from: string,
  to: string,
  options: CopyOptions,
): string | undefined {
  const { files } = options.isUnchecked ? process.machine : process;
  const entry = options.keepsLinks ? files.entry(from) : files.stat(from);
  if (entry === undefined || files.stat(parentOf(to)) === undefined) return 'ENOENT';
  if (entry.type === 'link') return files.link(to, entry.target);
  if (process.program.name !== 'mv' && files.open(from) === undefined) return 'EACCES';
  const { mode } = entry;
  const { owner, group } = ownershipOf(process, from, entry);
  const isNew = files.stat(to) === undefined;
  let error: string | undefined =
    entry.type === 'file'
      ? files.write(to, entry.text, isNew || options.preserves ? mode : undefined)
      : files.makeDirectory(to);
  if (error !== undefined) return error;
  if (entry.type === 'file' && entry.isGenerated && options.keepsWriter)
    files.generate(to, () => entry.text);
  for (const name of files.list(from) ?? []) {
    const inner = copyTree(process, `${from}/${name}`, `${to}/${name}`, options);
    error ??= inner;
  }
  const isKeptByRoot = process.identity.uid === 0 && (owner !== 0 || entry.type === 'directory');
  if (options.isUnchecked ? entry.owner !== undefined : options.preserves && isKeptByRoot)
    files.setAttributes(to, { mode, owner, group });
  return error;
}

/** Whether a file is copied to a path with a trailing slash, which must be a directory. */
const isFileToDirectoryPath = ({ files }: Process, { to, source }: CopyPaths): boolean =>
  to.endsWith('/') && files.stat(source)?.type === 'file';

const missingSourceMessage = (process: Process, call: string, path: string): string =>
  cannotMessage(process, `${call} '${path}'`, 'ENOENT');

const cp = command(
  'cp',
  {
    simulated: `a,archive d H i,interactive L,dereference n,no-clobber P,no-dereference p preserve=?
    r,R,recursive u,update t,target-directory= T,no-target-directory v,verbose`,
    noEffect: 'f,force x,one-file-system',
  },
  function* (process, words) {
    const { files } = process;
    const { has } = words;
    const isDeep = has('r') || has('a');
    const keepsLinks = (isDeep || has('P') || has('d')) && !has('L') && !has('H');
    return eachPair(process, words, (pair) => {
      const { from, to, source, target } = pair;
      if (from === '/dev/null') {
        const error = files.write(target, '');
        return error && cannotMessage(process, `create '${to}'`, error);
      }
      const entry = files.stat(source);
      if (entry === undefined) return missingSourceMessage(process, 'stat', from);
      if (entry.type === 'directory' && !isDeep)
        return `${gnuOrBusybox(process, '-r not specified; ', '')}omitting directory '${from}'`;
      if (files.follow(source) === files.follow(target))
        return `'${from}' and '${to}' are the same file`;
      if (target.startsWith(joinPath(source, '')))
        return `cannot copy a directory, '${from}', into itself, '${to}'`;
      if (files.isUnreadable(source))
        return cannotMessage(
          process,
          `open '${from}'${gnuOrBusybox(process, ' for reading', '')}`,
          'EACCES',
        );
      if (!mayOverwrite(process, words, pair)) return undefined;
      const start = /\/\.?$/.test(from) ? files.follow(source) : source;
      const error = isFileToDirectoryPath(process, pair)
        ? 'ENOTDIR'
        : copyTree(process, start, target, {
            keepsLinks,
            preserves: has('p') || has('preserve') || has('a'),
          });
      if (error === undefined && has('v')) process.print(`'${from}' -> '${to}'\n`);
      const what =
        entry.type === 'directory' ? 'directory ' : gnuOrBusybox(process, 'regular file ', '');
      return error && cannotMessage(process, `create ${what}'${to}'`, error);
    });
  },
);

/** Like rename(2): if the source cannot be removed, nothing is created. */
function rename(process: Process, { source, target }: CopyPaths): string | undefined {
  const { files } = process;
  if (files.isMountPoint(source) || files.isMountPoint(target)) return 'EBUSY';
  if (files.list(target)?.length) return 'ENOTEMPTY';
  // The learner may rename a folder in which a container has left root's files.
  const isUnchecked = isOnLaptop(process);
  const error =
    files.removalError(source) ?? (isUnchecked ? files.removalError(target) : undefined);
  if (error !== undefined) return error;
  if (files.entry(target)?.type === 'link') files.remove(target);
  clearForRename(process, target);
  const move = (): string | undefined =>
    copyTree(process, source, target, {
      keepsLinks: true,
      preserves: true,
      isUnchecked,
      keepsWriter: true,
    }) ?? (isUnchecked ? process.machine.files : files).remove(source);
  return moveFile(process, source, target, () =>
    process.cgroup === undefined ? move() : process.cgroup.memory.atOnce(move),
  );
}

const mv = command(
  'mv',
  {
    simulated: `i,interactive n,no-clobber u,update t,target-directory= T,no-target-directory
    v,verbose`,
    noEffect: 'f,force',
  },
  function* (process, words) {
    const { files } = process;
    return eachPair(process, words, (pair) => {
      const { from, to, source, target } = pair;
      if (files.entry(source) === undefined)
        return missingSourceMessage(process, gnuOrBusybox(process, 'stat', 'rename'), from);
      if (source === target) return `'${from}' and '${to}' are the same file`;
      if (target.startsWith(joinPath(source, '')))
        return `cannot move '${from}' to a subdirectory of itself, '${to}'`;
      if (!mayOverwrite(process, words, pair)) return undefined;
      const error = isFileToDirectoryPath(process, pair) ? 'ENOTDIR' : rename(process, pair);
      if (error === undefined && words.has('v')) process.print(`renamed '${from}' -> '${to}'\n`);
      return (
        error &&
        cannotMessage(
          process,
          gnuOrBusybox(process, `move '${from}' to '${to}'`, `rename '${from}'`),
          error,
        )
      );
    });
  },
);

/** Returns the path from a directory to a file. Both are absolute. */
function relativePath(directory: string, file: string): string {
  const [from = [], to = []] = [directory, file].map((path) => path.split('/').filter(Boolean));
  while (from.length > 0 && from[0] === to[0]) [from, to].forEach((names) => names.shift());
  return [...from.map(() => '..'), ...to].join('/') || '.';
}

const ln = command(
  'ln',
  {
    simulated: `f,force n,no-dereference r,relative s,symbolic t,target-directory= T,no-target-directory
    v,verbose`,
  },
  function* (process, words) {
    const { files, cwd } = process;
    const operands =
      words.operands.length === 1 && !words.has('t') ? [...words.operands, '.'] : words.operands;
    // With -n, a link to a directory is replaced, not followed.
    const isReplaced =
      words.has('n') && files.entry(normalizePath(operands.at(-1) ?? '', cwd))?.type === 'link';
    const has = (option: string) => words.has(option) || (option === 'T' && isReplaced);
    const link = ({ from, source, target }: CopyPaths): string | undefined => {
      const old = files.entry(target);
      if (old !== undefined && (!has('f') || old.type === 'directory')) return 'EEXIST';
      if (files.stat(parentOf(target)) === undefined) return 'ENOENT';
      if (has('s'))
        return files.link(target, has('r') ? relativePath(parentOf(target), source) : from);
      if (files.stat(source)?.type === 'directory') return 'EPERM';
      return copyTree(process, source, target, { keepsLinks: true, preserves: true });
    };
    return eachPair(process, { ...words, operands, has }, (pair) => {
      const { from, to, source } = pair;
      if (!has('s') && files.entry(source) === undefined)
        return `${gnuOrBusybox(process, `failed to access '${from}'`, from)}: ${errnoMessage('ENOENT')}`;
      const error = link(pair);
      if (error === undefined && !has('s')) showNote(process, 'hardLink');
      if (error === undefined && has('v')) process.print(`'${to}' -> '${from}'\n`);
      const what = `failed to create ${has('s') ? 'symbolic' : 'hard'} link '${to}'`;
      return error && `${gnuOrBusybox(process, what, to)}: ${errnoMessage(error)}`;
    });
  },
);

export const copyCommands: readonly Program[] = [cp, mv, ln];
