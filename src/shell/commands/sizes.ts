/** fallocate, truncate, split and stat. */
import { type FileEntry, type Process, type Program, normalizePath } from '../../host/index.ts';
import {
  fileSize,
  largeFileText,
  maxStoredBytes,
  storedPrefix,
} from '../../host/files/large-files.ts';
import { mountsOf, runtimeOf } from '../../host/runtime/index.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { command, failWith, splitLines, readOperand, notSimulatedError } from '../command.ts';
import { freeBytesAt } from '../../host/files/large-writes.ts';
import { parseCount } from '../numbers.ts';
import { errnoMessage } from '../streams/streams.ts';
import { accountName, ownershipOf } from './accounts.ts';
import { isGnu, quoteForError, gnuOrBusybox } from './gnu.ts';
import { formatMode } from './ls.ts';
import { expandEscapes } from '../builtins/printf.ts';

/** The largest file on ext4. */
const maxBytes = 2 ** 44;

const fallocate = command('fallocate', { simulated: 'l,length=' }, function* (process, words) {
  const [path] = words.operands;
  const length = words.value('l');
  if (length === undefined) return failWith(process, 'no length argument specified');
  if (path === undefined) return failWith(process, 'no filename specified');
  const size = parseCount(process, length, 'invalid length value specified', { least: 1 });
  const at = normalizePath(path, process.cwd);
  const allocated = fileSize(process.files.read(at) ?? '', false);
  if (size - allocated > freeBytesAt(process, at))
    return failWith(process, 'fallocate failed: No space left on device');
  return resize(process, path, (old) => Math.max(old, size), false);
});

const truncate = command(
  'truncate',
  { simulated: 'c,no-create s,size=' },
  function* (process, words) {
    const given = words.value('s');
    if (given === undefined)
      return failWith(process, 'you must specify either ‘--size’ or ‘--reference’');
    const [, sign = '', digits = ''] = /^([-+<>]?)(.*)$/s.exec(given) ?? [];
    const size = parseCount(process, digits, 'Invalid number');
    if (words.operands.length === 0) return failWith(process, 'missing file operand');
    let status = 0;
    for (const path of words.operands) {
      if (words.has('c') && !process.files.stat(normalizePath(path, process.cwd))) continue;
      const sizeFor = (old: number) =>
        ({
          '+': old + size,
          '-': Math.max(0, old - size),
          '<': Math.min(old, size),
          '>': Math.max(old, size),
        })[sign] ?? size;
      if (sizeFor(0) > maxBytes)
        return failWith(
          process,
          `failed to truncate ${quoteForError(process, path)} at ${size} bytes: File too large`,
        );
      status ||= resize(process, path, sizeFor, true);
    }
    return status;
  },
);

/** Truncates a file, or pads it with zeros. Sparse padding takes no space on the disk. */
// oxlint-disable-next-line max-params -- a file, its size and its kind
function resize(
  process: Process,
  path: string,
  sizeFor: (old: number) => number,
  isSparse: boolean,
): number {
  const at = normalizePath(path, process.cwd);
  const before = process.files.read(at) ?? '';
  const size = sizeFor(fileSize(before));
  const allocated = isSparse ? Math.min(size, fileSize(before, false)) : size;
  const kept = bytesOf(storedPrefix(before)).subarray(0, size);
  let text = textOf(kept);
  if (size <= maxStoredBytes) text += '\0'.repeat(size - kept.length);
  else {
    if (allocated > kept.length) text += largeFileText(allocated - kept.length);
    if (size > allocated) text += largeFileText(size - allocated, true);
  }
  const error = process.files.write(at, text);
  if (error === undefined) return 0;
  return failWith(
    process,
    `cannot open ${quoteForError(process, path)} for writing: ${errnoMessage(error)}`,
  );
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz';
/** The number of two-letter suffixes. */
const maxParts = 676;

const split = command(
  'split',
  { simulated: 'b,bytes= d,numeric-suffixes l,lines= n,number=', number: 'l' },
  function* (process, words) {
    const [path = '-', prefix = 'x'] = words.operands;
    const text = yield* readOperand(process, path);
    if (text === undefined) return 1;
    const bytes = words.value('b');
    const chunks = words.value('n');
    const pieces: string[] = [];
    if (bytes !== undefined || chunks !== undefined) {
      const all = bytesOf(text);
      const size =
        bytes === undefined
          ? Math.ceil(
              all.length /
                parseCount(process, chunks ?? '', 'invalid number of chunks', { least: 1 }),
            ) || 1
          : parseCount(process, bytes, 'invalid number of bytes', { least: 1 });
      if (all.length / size > maxParts) return failWith(process, 'output file suffixes exhausted');
      for (let from = 0; from < all.length; from += size)
        pieces.push(textOf(all.subarray(from, from + size)));
    } else {
      const size = parseCount(process, words.value('l') ?? '1000', 'invalid number of lines', {
        least: 1,
      });
      const lines = splitLines(text);
      if (lines.length / size > maxParts)
        return failWith(process, 'output file suffixes exhausted');
      for (let from = 0; from < lines.length; from += size)
        pieces.push(
          lines
            .slice(from, from + size)
            .map((line) => `${line}\n`)
            .join(''),
        );
    }
    for (const [at, piece] of pieces.entries()) {
      const suffix = words.has('d')
        ? String(at).padStart(2, '0')
        : `${alphabet[Math.floor(at / 26)]}${alphabet[at % 26]}`;
      const error = process.files.write(normalizePath(prefix + suffix, process.cwd), piece);
      if (error !== undefined)
        return failWith(process, `${prefix}${suffix}: ${errnoMessage(error)}`);
    }
    return 0;
  },
);

const kinds = { file: 'regular file', directory: 'directory', link: 'symbolic link' };

/** `2026-01-05 08:00:00.000000000 +0000` */
const timeOf = (ms: number): string => {
  const time = formatTime(ms);
  return `${time.slice(0, 10)} ${time.slice(11, 19)}.${String(ms % 1000).padStart(3, '0')}000000 +0000`;
};

/** Returns the values of the `-c` format sequences, by letter. */
function statFields(
  process: Process,
  path: string,
  entry: FileEntry,
): Readonly<Record<string, string>> {
  const { files } = process;
  const at = normalizePath(path, process.cwd);
  const { owner, group } = ownershipOf(process, at, entry);
  const size =
    entry.type === 'file'
      ? fileSize(entry.text)
      : entry.type === 'link'
        ? entry.target.length
        : 4096;
  const mode = entry.type === 'link' ? 0o777 : entry.mode;
  const written = files.writtenAt(at);
  const type = entry.type === 'file' && size === 0 ? 'regular empty file' : kinds[entry.type];
  // The inode number only needs to be stable for a path.
  let inode = 7;
  for (const letter of at) inode = (inode * 31 + letter.charCodeAt(0)) % 999_983;
  return {
    n: path,
    N: entry.type === 'link' ? `${path} -> ${entry.target}` : isGnu(process) ? path : `'${path}'`,
    s: String(size),
    b: String(Math.ceil((entry.type === 'file' ? fileSize(entry.text, false) : size) / 4096) * 8),
    B: '512',
    o: '4096',
    a: (mode & 0o7777).toString(8),
    A: formatMode(entry),
    f: ({ file: 0o100000, directory: 0o040000, link: 0o120000 }[entry.type] | mode).toString(16),
    F: type,
    u: String(owner),
    g: String(group),
    U: accountName(files, '/etc/passwd', owner) ?? 'UNKNOWN',
    G: accountName(files, '/etc/group', group) ?? 'UNKNOWN',
    h: entry.type === 'directory' ? '2' : '1',
    i: String(100_000 + inode),
    d: '2049',
    D: '801',
    X: String(Math.floor(written / 1000)),
    Y: String(Math.floor(written / 1000)),
    Z: String(Math.floor(written / 1000)),
    x: timeOf(written),
    y: timeOf(written),
    z: timeOf(written),
  };
}

const formatStat = (process: Process, fact: Readonly<Record<string, string>>): string => {
  const { n = '', N = n, s = '', b = '', o = '', F = '', i = '', h = '', a = '', A = '' } = fact;
  const shown = (id = '', name = '') => `(${id.padStart(5)}/${name.padStart(8)})`;
  const isLink = F === 'symbolic link';
  return (
    `  File: ${isLink ? N : n}\n` +
    `  Size: ${s.padEnd(10)}\tBlocks: ${b.padEnd(10)} IO Block: ${o.padEnd(6)} ${F}\n` +
    (isGnu(process)
      ? `Device: 8,1\tInode: ${i.padEnd(11)} Links: ${h}\n`
      : `Device: 801h/2049d\tInode: ${i.padEnd(10)}  Links: ${h}\n`) +
    `Access: (${a.padStart(4, '0')}/${A})  Uid: ${shown(fact['u'], fact['U'])}   Gid: ${shown(fact['g'], fact['G'])}\n` +
    `Access: ${fact['x']}\nModify: ${fact['y']}\nChange: ${fact['z']}\n` +
    (isGnu(process) ? ' Birth: -\n' : '')
  );
};

const stat = command(
  'stat',
  { simulated: 'c,format= f,file-system L,dereference printf=' },
  function* (process, { operands, has, value }) {
    if (operands.length === 0) return failWith(process, 'missing operand');
    if (has('f') && value('c') !== '%T') throw notSimulatedError('-f without -c %T');
    const format = has('printf') ? expandEscapes(value('printf') ?? '') : value('c')?.concat('\n');
    const [missing] =
      /%([CHLmrRtTwW]|[-#.\d]+[A-Za-z])/.exec(
        has('f') ? '' : (format ?? '').replaceAll('%%', ''),
      ) ?? [];
    if (missing !== undefined) throw notSimulatedError(`the format ${missing}`);
    let status = 0;
    for (const path of operands) {
      const at = normalizePath(path, process.cwd);
      const entry = has('L') ? process.files.stat(at) : process.files.entry(at);
      if (entry === undefined) {
        status = failWith(
          process,
          `${gnuOrBusybox(process, 'cannot statx', "can't stat")} '${path}': ${errnoMessage('ENOENT')}`,
        );
        continue;
      }
      if (has('f')) {
        const { type = '' } =
          mountsOf(process, runtimeOf(process.machine))
            .toSorted((a, b) => b.at.length - a.at.length)
            .find((one) => `${at}/`.startsWith(one.at.replace(/\/?$/, '/'))) ?? {};
        process.print(
          `${type.replace(/^(cgroup2|overlay)$/, '$1fs').replace('ext4', 'ext2/ext3')}\n`,
        );
        continue;
      }
      const fields = statFields(process, path, entry);
      process.print(
        format === undefined
          ? formatStat(process, fields)
          : format.replaceAll(
              /%([%a-zA-Z])/g,
              (_, letter: string) => fields[letter] ?? (letter === '%' ? '%' : '?'),
            ),
      );
    }
    return status;
  },
);

export const sizeCommands: readonly Program[] = [fallocate, truncate, split, stat];
