/**
 * The operations of `fs` that read and write files.
 *
 * Simplified (Node.js): A file descriptor refers to a path, so it does not follow a file that is renamed or deleted.
 */
import { invalidType, notSimulated } from '../errors.ts';
import { fromHostText, toHostText, viewOf } from '../globals/buffer.ts';
import { writeOutput } from '../globals/console.ts';
import { takeWholeInput } from '../process/stdio.ts';
import { entryOperations, type Stats } from './entries.ts';
import {
  exists,
  parseMode,
  readHostText,
  readText,
  systemCall,
  systemError,
  toPath,
} from './system-calls.ts';

export interface FileOptions {
  readonly encoding?: BufferEncoding;
  readonly flag?: string;
  readonly mode?: number | string;
}

interface OpenFile {
  readonly path: string;
  readonly flags: string;
  position: number;
  /** The contents at the last read, so that reading in pieces converts them once. */
  cached?: Buffer | undefined;
}

type Range = [offset?: number, length?: number, position?: number | null];

const devices = ['/dev/stdin', '/dev/stdout', '/dev/stderr', '/dev/null'];
const openFiles = new Map<number, OpenFile>(
  ['r', 'a', 'a'].map((flags, fd) => [fd, { path: devices[fd] ?? '', flags, position: 0 }]),
);
let lastDescriptor = 16;

export const optionsOf = <Options extends FileOptions>(given?: Options | BufferEncoding): Options =>
  (typeof given === 'string' ? { encoding: given } : (given ?? {})) as Options;

function fileOf(fd: number, syscall: string, neededFlag = /./): OpenFile {
  const file = openFiles.get(fd);
  if (file === undefined || !neededFlag.test(file.flags)) throw systemError('EBADF', syscall);
  return file;
}

const load = (path: unknown): Buffer =>
  path === '/dev/stdin' ? takeWholeInput() : fromHostText(readHostText(path));

function store(path: string, text: string, flags: string, mode: number | string = 0o666): void {
  if (flags.includes('x') && exists(path)) throw systemError('EEXIST', 'open', [path]);
  const device = devices.indexOf(path);
  if (device < 0)
    systemCall('open', 'writeFile', [path], text, flags.includes('a'), parseMode(mode));
  else if (path !== '/dev/null') writeOutput(device, text);
}

function encode(data: unknown, encoding?: BufferEncoding): string {
  if (ArrayBuffer.isView(data)) return toHostText(viewOf(data));
  if (typeof data !== 'string')
    throw invalidType('data', 'string or an instance of Buffer, TypedArray, or DataView', data);
  return /^utf-?8$/.test(encoding ?? 'utf8')
    ? data.toWellFormed()
    : toHostText(Buffer.from(data, encoding));
}

function open(given: unknown, flags = 'r', mode?: number | string): number {
  if (!/^[rwa][xs]?\+?$/.test(flags)) throw notSimulated(`fs.open with the flags ${flags}`);
  let path = toPath(given);
  if (!devices.includes(path)) {
    if (flags.startsWith('r')) systemCall('open', 'access', [path], flags.includes('+') ? 6 : 4);
    else store(path, '', flags, mode);
    path = entryOperations.realpath(path);
  }
  openFiles.set((lastDescriptor += 1), { path, flags, position: 0 });
  return lastDescriptor;
}

function close(fd: number): void {
  if (!openFiles.delete(fd)) throw systemError('EBADF', 'close');
}

/** Returns the part of a buffer and the file position that a call names, as numbers or in an object. */
function selectRange(data: ArrayBufferView, args: unknown[]): [Buffer, number | undefined] {
  const named = typeof args[0] === 'object' && (args[0] as Record<string, number> | null);
  const [offset = 0, length, position] = (
    named ? [named['offset'], named['length'], named['position']] : args
  ) as Range;
  if (!ArrayBuffer.isView(data)) throw invalidType('buffer', 'Buffer', data);
  return [
    viewOf(data).subarray(offset, offset + (length ?? Infinity)),
    position === -1 ? undefined : (position ?? undefined),
  ];
}

function read(fd: number, buffer: ArrayBufferView, ...range: unknown[]): number {
  const file = fileOf(fd, 'read', /[r+]/);
  const [target, position] = selectRange(buffer, range);
  const start = position ?? file.position;
  if (file.cached === undefined || start === 0) file.cached = load(file.path);
  const piece = file.cached.subarray(start, start + target.length);
  target.set(piece);
  if (piece.length === 0) file.cached = undefined;
  if (position === undefined) file.position += piece.length;
  return piece.length;
}

function resized(bytes: Buffer, length: number): Buffer {
  const result = Buffer.alloc(length);
  bytes.copy(result);
  return result;
}

function write(fd: number, data: string | ArrayBufferView, ...rest: unknown[]): number {
  const file = fileOf(fd, 'write', /[wa+]/);
  const { path, flags } = file;
  const [bytes, position] =
    typeof data === 'string'
      ? [Buffer.from(data, rest[1] as BufferEncoding), (rest[0] ?? undefined) as number | undefined]
      : selectRange(data, rest);
  const start = position ?? file.position;
  if (flags.startsWith('a') || devices.includes(path) || start === entryOperations.stat(path)?.size)
    store(path, toHostText(bytes), 'a');
  else {
    const old = load(path);
    const whole = resized(old, Math.max(old.length, start + bytes.length));
    whole.set(bytes, start);
    store(path, toHostText(whole), 'w');
  }
  file.cached = undefined;
  if (position === undefined) file.position += bytes.length;
  return bytes.length;
}

function readFile(source: unknown, options?: FileOptions | BufferEncoding): string | Buffer {
  const { encoding, flag } = optionsOf(options);
  const file = typeof source === 'number' ? fileOf(source, 'read', /[r+]/) : undefined;
  if (flag && !file) close(open(source, flag));
  if (!file && source !== '/dev/stdin' && /^utf-?8$/.test(encoding ?? '')) return readText(source);
  const bytes = file ? load(file.path).subarray(file.position) : load(source);
  if (file) file.position += bytes.length;
  return encoding ? bytes.toString(encoding) : bytes;
}

function writeFile(target: unknown, data: unknown, options?: FileOptions | BufferEncoding): void {
  const { encoding, flag = 'w', mode } = optionsOf(options);
  const text = encode(data, encoding);
  if (typeof target !== 'number' && /^[wa]/.test(flag))
    return store(toPath(target), text, flag, mode);
  const fd = typeof target === 'number' ? target : open(target, flag);
  write(fd, fromHostText(text));
  if (fd !== target) close(fd);
}

const truncate = (path: unknown, length = 0): void => writeFile(path, resized(load(path), length));

export const contentOperations = {
  readFile,
  writeFile,
  truncate,
  appendFile: (target: unknown, data: unknown, options?: FileOptions | BufferEncoding): void =>
    writeFile(target, data, { flag: 'a', ...optionsOf(options) }),
  copyFile: (from: unknown, to: unknown, mode = 0): void =>
    store(toPath(to), readHostText(from), mode & 1 ? 'wx' : 'w', entryOperations.stat(from)?.mode),
};

export const descriptorOperations = {
  open,
  close,
  read,
  write,
  fstat: (fd: number): Stats | undefined => entryOperations.stat(fileOf(fd, 'fstat').path),
  fsync: (fd: number): void => void fileOf(fd, 'fsync'),
  fdatasync: (fd: number): void => void fileOf(fd, 'fdatasync'),
  ftruncate: (fd: number, length?: number): void =>
    truncate(fileOf(fd, 'ftruncate', /[wa+]/).path, length),
};
