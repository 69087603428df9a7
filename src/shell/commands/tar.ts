/**
 * tar: create, extract and list. The messages are GNU's on Debian and Ubuntu, otherwise BusyBox's.
 */
import { workCosts } from '../../host/cpu/work-budget.ts';
import { gunzipSync, gzipSync } from 'fflate';
import { packEntry, unpackEntry } from '../../host/files/file-tree.ts';
import { type Process, normalizePath } from '../../host/index.ts';
import { ByteDecoder, bytesOf } from '../../kernel/bytes.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { failWith, readInput, command, notSimulatedError } from '../command.ts';
import { isGnu } from './gnu.ts';
import { patternToRegExp } from '../expansion/pattern.ts';
import { errnoMessage } from '../streams/streams.ts';
import { readTar, type TarEntry, writeTar } from '../../lib/formats/tar-archive.ts';

interface TarArgs {
  readonly letters: ReadonlySet<string>;
  readonly archive: string;
  readonly directory: string | undefined;
  readonly operands: readonly string[];

  /** `--strip-components`: the number of leading path components to remove. */
  readonly stripped: number;
  readonly excluded: readonly RegExp[];
}

const options = {
  simulated: `c,create C,directory= exclude= f,file= h,dereference O,to-stdout P,absolute-names
    strip-components= t,list v,verbose wildcards x,extract,get z,gzip,gunzip,ungzip`,
  noEffect:
    'm,touch no-same-permissions o,no-same-owner overwrite p,preserve-permissions,same-permissions',
  noted: 'checkpoint=? no-overwrite-dir numeric-owner same-owner totals=? warning=',
  normalize: expandOldStyle,
};

/** Rewrites the old style, `tar cf - x`, as `tar -c -f - x`. */
function expandOldStyle(args: readonly string[]): readonly string[] {
  const [first = '-', ...rest] = args;
  if (first.startsWith('-')) return args;
  const given = [...first].flatMap((letter) => [
    `-${letter}`,
    ...rest.splice(0, Number('fC'.includes(letter))),
  ]);
  return [...given, ...rest];
}

export const tar = command('tar', options, function* (process, { given, operands, value, values }) {
  const words: TarArgs = {
    letters: new Set(given),
    archive: value('f') ?? '-',
    directory: value('C'),
    operands,
    stripped: Number(value('strip-components') ?? 0),
    excluded: values('exclude').map((pattern) => patternToRegExp(pattern)),
  };
  const messages = isGnu(process) ? gnu : busybox;
  const { letters, directory = '.' } = words;
  if (!['c', 'x', 't'].some((letter) => letters.has(letter))) {
    return failWith(process, messages.nothing, messages.fatal);
  }
  if (values('C').length > 1) throw notSimulatedError('more than one -C', messages.fatal);
  if (letters.has('c') && operands.length === 0)
    return failWith(process, messages.empty, messages.fatal);
  const base = normalizePath(directory, process.cwd);
  const found = process.files.stat(base);
  if (found?.type !== 'directory') {
    const problem = errnoMessage(found === undefined ? 'ENOENT' : 'ENOTDIR');
    return failWith(process, messages.noDirectory(directory, problem), messages.fatal);
  }
  return letters.has('c')
    ? create(process, words, base, messages)
    : yield* unpack(process, words, base, messages);
});

interface Messages {
  readonly fatal: number;
  readonly nothing: string;
  readonly empty: string;
  readonly noMember: string;

  noDirectory(path: string, problem: string): string;
  noFile(path: string, problem: string): string;
  noArchive(path: string, problem: string): string;
  noWrite(path: string, problem: string): string;
  readonly leading: string;
  readonly corrupt: string;
  readonly delayed: string;
}

const gnu: Messages = {
  fatal: 2,
  empty:
    "Cowardly refusing to create an empty archive\nTry 'tar --help' or 'tar --usage' for more information.",
  noMember: 'Not found in archive',
  nothing:
    "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options\n" +
    "Try 'tar --help' or 'tar --usage' for more information.",
  noDirectory: (path, problem) =>
    `${path}: Cannot open: ${problem}\ntar: Error is not recoverable: exiting now`,
  noFile: (path, problem) => `${path}: Cannot stat: ${problem}`,
  noArchive: (path, problem) =>
    `${path}: Cannot open: ${problem}\ntar: Error is not recoverable: exiting now`,
  noWrite: (path, problem) => `${path}: Cannot open: ${problem}`,
  leading: "Removing leading `/' from member names",
  corrupt:
    'This does not look like a tar archive\ntar: Exiting with failure status due to previous errors',
  delayed: 'Exiting with failure status due to previous errors',
};

const busybox: Messages = {
  fatal: 1,
  empty: 'empty archive',
  noMember: 'not found in archive',
  nothing: "must specify one of '-c', '-x', or '-t'",
  noDirectory: (path, problem) => `can't change directory to '${path}': ${problem}`,
  noFile: (path, problem) => `${path}: ${problem}`,
  noArchive: (path, problem) => `can't open '${path}': ${problem}`,
  noWrite: (path, problem) => `can't open '${path}': ${problem}`,
  leading: "removing leading '/' from member names",
  corrupt: 'invalid tar magic',
  delayed: 'error exit delayed from previous errors',
};

// oxlint-disable-next-line max-params -- process, arguments, directory and messages
function create(process: Process, words: TarArgs, base: string, messages: Messages): number {
  const found: TarEntry[] = [];
  let status = 0;
  let hasWarned = false;
  for (const operand of words.operands) {
    if (process.files.entry(normalizePath(operand, base)) === undefined) {
      status = failWith(process, messages.noFile(operand, errnoMessage('ENOENT')), messages.fatal);
      continue;
    }
    const name = operand.replace(/\/+$/, '') || '/';
    const isAbsolute = name.startsWith('/') && !words.letters.has('P');
    if (isAbsolute && !hasWarned) failWith(process, messages.leading);
    hasWarned ||= isAbsolute;
    collectEntries(
      process,
      { base, followsLinks: words.letters.has('h'), parents: [] },
      name,
      found,
    );
  }
  const entries = found.filter(({ name }) => !isExcluded(name, words));
  if (words.letters.has('v')) {
    const text = entries.map(({ name }) => `${name}\n`).join('');
    if (words.archive === '-') process.printError(text);
    else process.print(text);
  }
  const bytes = writeTar(entries.map((entry) => relative(entry, words.letters)));
  const error = writeArchive(
    process,
    words,
    words.letters.has('z') ? gzipSync(bytes, { mtime: 0 }) : bytes,
  );
  if (error !== undefined)
    return failWith(
      process,
      messages.noArchive(words.archive, errnoMessage(error)),
      messages.fatal,
    );
  return status === 0 ? 0 : failWith(process, messages.delayed, messages.fatal);
}

const relative = (entry: TarEntry, letters: ReadonlySet<string>): TarEntry =>
  letters.has('P') ? entry : { ...entry, name: entry.name.replace(/^\/+/, '') || './' };

interface Walk {
  readonly base: string;
  readonly followsLinks: boolean;
  /** The real paths of the directories above. A link to one of them is a loop, and is not followed. */
  readonly parents: readonly string[];
}

/** Adds an entry and everything under it. */
// oxlint-disable-next-line max-params -- process, directory, path and the result list
function collectEntries(process: Process, walk: Walk, name: string, entries: TarEntry[]): void {
  const path = normalizePath(name, walk.base);
  const real = process.files.follow(path);
  const isFollowed = walk.followsLinks && !walk.parents.includes(real);
  const entry = isFollowed ? process.files.stat(path) : process.files.entry(path);
  if (entry === undefined || (entry.type !== 'link' && !process.files.open(path))) return;
  const packed = packEntry(name.replace(/\/$/, ''), entry, process.files.writtenAt(path));
  entries.push(packed);
  // Each entry has a header block of its own.
  const size = 512 + (entry.type === 'file' ? entry.text.length : 0);
  process.charge(workCosts.file + size * workCosts.byte);
  if (entry.type !== 'directory') return;
  const below = { ...walk, parents: [...walk.parents, real] };
  for (const child of process.files.list(path) ?? [])
    collectEntries(process, below, `${packed.name}${child}`, entries);
}

/** The record size of GNU and BusyBox tar. */
const recordBytes = 20 * 512;

function writeArchive(
  process: Process,
  { archive }: TarArgs,
  bytes: Uint8Array,
): string | undefined {
  const decoder = new ByteDecoder();
  let text = '';
  for (let at = 0; at < bytes.length; at += recordBytes) {
    const isLast = at + recordBytes >= bytes.length;
    const piece = decoder.write(bytes.subarray(at, at + recordBytes), isLast);
    if (archive === '-') process.print(piece);
    else text += piece;
  }
  return archive === '-'
    ? undefined
    : process.files.write(normalizePath(archive, process.cwd), text);
}

// oxlint-disable-next-line max-params -- process, arguments, directory and messages
function* unpack(
  process: Process,
  words: TarArgs,
  base: string,
  messages: Messages,
): Coroutine<number> {
  const { archive, letters } = words;
  const text =
    archive === '-'
      ? yield* readInput(process)
      : process.files.read(normalizePath(archive, process.cwd));
  if (text === undefined) {
    return failWith(process, messages.noArchive(archive, errnoMessage('ENOENT')), messages.fatal);
  }
  const entries = readTar(unzipped(bytesOf(text)));
  if (entries === undefined) return failWith(process, messages.corrupt, messages.fatal);
  let status = 0;
  for (const entry of entries) {
    if (!isWanted(entry.name, words) || isExcluded(entry.name, words)) continue;
    if (letters.has('t')) list(process, entry, letters.has('v'));
    else if (letters.has('O')) process.print(entry.type === 'file' ? entry.text : '');
    else {
      if (letters.has('v')) process.print(`${entry.name}\n`);
      const name = entry.name.split('/').slice(words.stripped).join('/');
      const problem = name === '' ? undefined : extract(process, base, { ...entry, name });
      if (problem === undefined) continue;
      status = failWith(
        process,
        messages.noWrite(entry.name, errnoMessage(problem)),
        messages.fatal,
      );
    }
  }
  for (const wanted of words.operands) {
    if (!entries.some(({ name }) => isWanted(name, { ...words, operands: [wanted] })))
      status = failWith(process, `${wanted}: ${messages.noMember}`, messages.fatal);
  }
  return status === 0 ? 0 : failWith(process, messages.delayed, messages.fatal);
}

/** Decompresses gzip data, which is detected by its magic bytes with or without -z. */
function unzipped(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  try {
    return gunzipSync(bytes);
  } catch {
    return bytes;
  }
}

/** Whether a pattern matches a component of the path, or a leading part of it. */
const isExcluded = (path: string, { excluded }: TarArgs): boolean =>
  path
    .split('/')
    .some((name, at, names) =>
      excluded.some((one) => one.test(name) || one.test(names.slice(0, at + 1).join('/'))),
    );

const isWanted = (name: string, { operands, letters }: TarArgs): boolean =>
  operands.length === 0 ||
  operands.some((wanted) => {
    const path = wanted.replace(/\/+$/, '');
    if (letters.has('wildcards') && patternToRegExp(path).test(name)) return true;
    return name.replace(/\/+$/, '') === path || name.startsWith(`${path}/`);
  });

function extract(process: Process, base: string, entry: TarEntry): string | undefined {
  // Never write outside the extraction directory.
  const path = normalizePath(`${base}/${normalizePath(entry.name)}`);
  return unpackEntry(process.files, path, entry, true)?.error;
}

function list(process: Process, entry: TarEntry, isLong: boolean): void {
  if (!isLong) return process.print(`${entry.name}\n`);
  const kind = entry.type === 'directory' ? 'd' : entry.type === 'link' ? 'l' : '-';
  const bits = [6, 3, 0].map((shift) => {
    const three = entry.mode >> shift;
    return `${three & 4 ? 'r' : '-'}${three & 2 ? 'w' : '-'}${three & 1 ? 'x' : '-'}`;
  });
  const stamp = formatTime(entry.time * 1000);
  const size = entry.type === 'file' ? bytesOf(entry.text).length : 0;
  const isGnuTar = isGnu(process);
  const time = `${stamp.slice(0, 10)} ${stamp.slice(11, isGnuTar ? 16 : 19)}`;
  const target = entry.type === 'link' ? ` -> ${entry.text}` : '';
  process.print(
    `${kind}${bits.join('')} root/root ${String(size).padStart(9)} ${time} ${entry.name}${target}\n`,
  );
}
