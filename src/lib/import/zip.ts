/**
 * Reads and writes zip files (PKWARE's APPNOTE.TXT). fflate's own reader checks no checksum, and
 * reports neither passwords nor file modes nor the encoding of names.
 */
import { gzipSync, Inflate, type Zippable, zipSync } from 'fflate';
import { bytesOf, isUtf8, textOf } from '../../kernel/bytes.ts';
import {
  type HomeFile,
  ImportError,
  maxImportFiles,
  maxPathDepth,
  maxPathLength,
  maxZipGigabytes,
} from '../file-import.ts';
import { followLinks } from './links.ts';
import { type ListedFile, type ListingBudget, type Reading, topFolderOf } from './listing.ts';

const endSignature = 0x06054b50;
const entrySignature = 0x02014b50;
const [stored, deflated] = [0, 8];
const [unixHost, macHost] = [3, 19];
const utf8Flag = 0x800;
/** Info-ZIP's extra field with a name in UTF-8. */
const unicodePathField = 0x7075;
const [endBytes, localHeaderBytes, maxCommentBytes] = [22, 30, 0xffff];
const maxDirectoryBytes = 16 * 2 ** 20;
/** So many compressed bytes inflate to about 4 MB at most. */
const inflateStep = 4096;

/** Decodes a name whose encoding the zip does not declare. It gets no name that is plain ASCII. */
export type NameDecoder = (name: Uint8Array) => string;

/** A zip is never read whole: only its directory, and the files that are selected. */
interface Zip<Source> {
  readonly name: string;
  readonly size: number;
  readonly source: Source;
  readonly decodeName: NameDecoder;
}

interface ZipEntry {
  /** The name, or its bytes if the zip does not say which encoding they have. */
  readonly name: string | Uint8Array;
  readonly isEncrypted: boolean;
  readonly method: number;
  readonly crc: number;
  readonly packedSize: number;
  readonly size: number;
  /** The Unix file type and permissions, or 0. */
  readonly mode: number;
  readonly headerAt: number;
}

/** Lists a zip's files. Unless they are all in one folder, they go into one with the zip's name. */
export function* listZipAsFolder<Source>(
  zip: Zip<Source>,
  budget: ListingBudget,
): Reading<Source, ListedFile<Source>[]> {
  const files = yield* listEntries(zip, budget, safePath);
  if (topFolderOf(files) !== '') return files;
  const folder = zip.name.replace(/\.zip$/i, '').replace(/^\.*$/, 'files');
  return files.map((file) => ({ ...file, path: `${folder}/${file.path}` }));
}

/**
 * Lists a zip's files and empty folders, to read them and not to copy them. No name makes it fail or
 * hides another file: each file gets a path of its own, within the limits.
 */
export function listZip<Source>(
  zip: Zip<Source>,
  budget: ListingBudget,
): Reading<Source, ListedFile<Source>[]> {
  const counts = new Map<string, number>();
  return listEntries(zip, budget, (name) => {
    const path = shortPath(cleanPath(name.replaceAll(/(?<=^|[/\\])\.\.(?=[/\\]|$)/g, '.')));
    const count = (counts.get(path) ?? 0) + 1;
    counts.set(path, count);
    return count === 1 || /(^|\/)$/.test(path) ? path : path.replace(/(\.\w+)?$/, ` (${count})$&`);
  });
}

/** Only the targets' names of symbolic links are unpacked. */
function* listEntries<Source>(
  zip: Zip<Source>,
  budget: ListingBudget,
  pathOf: (name: string) => string,
): Reading<Source, ListedFile<Source>[]> {
  const all = (yield* withZipErrors(zip, readDirectory(zip))).map((entry) => ({
    ...entry,
    path: pathOf(nameOf(entry, zip.decodeName)),
  }));
  const entries = all.filter(({ path }) => path !== '' && budget.admit(path));
  const parents = new Set(
    entries.map(({ path }) => path.slice(0, path.lastIndexOf('/', path.length - 2) + 1)),
  );
  const files: ListedFile<Source>[] = [];
  const links = new Map<string, string>();
  let linkCount = 0;
  for (const entry of entries.filter(({ path }) => !parents.has(path))) {
    const { path, size, mode, method } = entry;
    if (entry.isEncrypted) throw new ImportError({ type: 'encrypted-zip', path: zip.name });
    if (method !== stored && method !== deflated)
      throw new ImportError({ type: 'unsupported-zip', path: zip.name });
    const read = (): Reading<Source, Uint8Array> => withZipErrors(zip, unpack(zip, entry));
    const isExecutable = !path.endsWith('/') && (mode & 0o100) !== 0;
    if ((mode & 0o170000) !== 0o120000) files.push({ path, size, isExecutable, read });
    else if (size > maxPathLength || ++linkCount > maxImportFiles) budget.skippedLinks++;
    else links.set(path, textOf(yield* read()));
  }
  return followLinks(files, links, budget);
}

/** In the wrong encoding, half of a Chinese character can be a backslash, which would hide `.json`. */
const nameOf = ({ name }: ZipEntry, decodeName: NameDecoder): string =>
  typeof name === 'string' ? name : decodeName(name).replaceAll(/(?<=[^ -~])\\(?=\.|$)/g, '_');

function* withZipErrors<Source, Result>(
  { name }: Zip<Source>,
  reading: Reading<Source, Result>,
): Reading<Source, Result> {
  try {
    return yield* reading;
  } catch (problem) {
    throw problem instanceof ImportError
      ? problem
      : new ImportError({ type: 'damaged-zip', path: name });
  }
}

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Reads the central directory. Throws a RangeError if an offset is outside the file. */
function* readDirectory<Source>({ name, size, source }: Zip<Source>): Reading<Source, ZipEntry[]> {
  if (size > maxZipGigabytes * 2 ** 30) throw new ImportError({ type: 'large-zip', path: name });
  const tailBytes = Math.min(size, endBytes + maxCommentBytes);
  const tail = viewOf(yield { source, start: size - tailBytes, length: tailBytes });
  let end = tailBytes - endBytes;
  while (tail.getUint32(end, true) !== endSignature) end -= 1;
  const count = tail.getUint16(end + 10, true);
  const length = tail.getUint32(end + 12, true);
  const start = tail.getUint32(end + 16, true);
  if (start === 0xffffffff) throw new ImportError({ type: 'unsupported-zip', path: name });
  if (count === 0xffff) throw new ImportError({ type: 'too-many-entries' });
  if (start + length > size) throw new RangeError('no directory');
  if (length > maxDirectoryBytes) throw new ImportError({ type: 'large-zip', path: name });
  return parseDirectory(name, yield { source, start, length }, count);
}

function parseDirectory(name: string, directory: Uint8Array, count: number): ZipEntry[] {
  const view = viewOf(directory);
  const short = (at: number): number => view.getUint16(at, true);
  const long = (at: number): number => view.getUint32(at, true);
  const entries: ZipEntry[] = [];
  let at = 0;
  while (entries.length < count) {
    if (long(at) !== entrySignature) throw new RangeError('no entry');
    if ([20, 24, 42].some((field) => long(at + field) === 0xffffffff))
      throw new ImportError({ type: 'unsupported-zip', path: name });
    const extraAt = at + 46 + short(at + 28);
    const bytes = directory.subarray(at + 46, extraAt);
    const extra = directory.subarray(extraAt, extraAt + short(at + 30));
    entries.push({
      name: declaredName(bytes, short(at + 8), view.getUint8(at + 5), extra) ?? bytes,
      isEncrypted: (short(at + 8) & 1) !== 0,
      method: short(at + 10),
      crc: long(at + 16),
      packedSize: long(at + 20),
      size: long(at + 24),
      mode: view.getUint8(at + 5) === unixHost ? short(at + 40) : 0,
      headerAt: long(at + 42),
    });
    at += 46 + short(at + 28) + short(at + 30) + short(at + 32);
  }
  return entries;
}

/** Returns an entry's name if it is ASCII, or if the zip declares it as UTF-8 and it is valid. */
function declaredName(
  name: Uint8Array,
  flags: number,
  host: number,
  extra: Uint8Array,
): string | undefined {
  const text = textOf(name);
  if ((flags & utf8Flag) !== 0 && isUtf8(text)) return text;
  const view = viewOf(extra);
  for (let at = 0; at + 9 <= extra.length; at += 4 + view.getUint16(at + 2, true)) {
    // The checksum differs if a program that does not know the field has renamed the file.
    if (
      view.getUint16(at, true) === unicodePathField &&
      view.getUint32(at + 5, true) === crcOf(name)
    )
      return textOf(extra.subarray(at + 9, at + 4 + view.getUint16(at + 2, true))) || text;
  }
  // Unix and macOS have no code page, and their programs often leave out the flag.
  const isKnown = [unixHost, macHost].includes(host) || name.every((byte) => byte < 0x80);
  return isKnown && isUtf8(text) ? text : undefined;
}

/** Windows PowerShell 5 writes backslashes. */
function cleanPath(given: string): string {
  const parts = given.split(/[/\\]/).filter((part) => part !== '' && part !== '.');
  return parts.join('/') + (parts.length > 0 && /[/\\]$/.test(given) ? '/' : '');
}

function safePath(given: string): string {
  const path = cleanPath(given);
  if (path.split('/').includes('..'))
    throw new ImportError({ type: 'unsafe-path', path: given.slice(0, 200) });
  return path;
}

/** Keeps the start of a path that is too long, which may name a learner, and its extension. */
function shortPath(path: string): string {
  const [names, half] = [path.split('/'), maxPathLength / 2 - 10];
  const kept =
    names.length > maxPathDepth
      ? names.toSpliced(maxPathDepth - 2, names.length - maxPathDepth + 1, '…')
      : names;
  const joined = kept.join('/');
  return joined.length > 2 * half ? `${joined.slice(0, half)}…${joined.slice(-half)}` : joined;
}

function* unpack<Source>({ source }: Zip<Source>, entry: ZipEntry): Reading<Source, Uint8Array> {
  const { method, size, packedSize, headerAt } = entry;
  // Only `size` was counted against the limit. Compression never adds this much.
  if (packedSize > size * 1.1 + 100) throw new RangeError('the sizes contradict each other');
  const header = viewOf(yield { source, start: headerAt, length: localHeaderBytes });
  const start =
    headerAt + localHeaderBytes + header.getUint16(26, true) + header.getUint16(28, true);
  const packed = yield { source, start, length: packedSize };
  const bytes =
    method === stored || size === 0 ? packed.subarray(0, size) : inflateWithin(packed, size);
  if (crcOf(bytes) !== entry.crc) throw new RangeError('wrong checksum');
  return bytes;
}

/** Inflates in small steps, and throws a RangeError as soon as there are more than `size` bytes. */
function inflateWithin(packed: Uint8Array, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  let end = 0;
  const stream = new Inflate((piece) => {
    bytes.set(piece, end);
    end += piece.length;
  });
  for (let at = 0; at < packed.length; at += inflateStep)
    stream.push(packed.subarray(at, at + inflateStep), at + inflateStep >= packed.length);
  return bytes.subarray(0, end);
}

/** A gzip stream ends with the same CRC-32 and the length. */
function crcOf(bytes: Uint8Array): number {
  const stream = gzipSync(bytes, { level: 0 });
  return viewOf(stream).getUint32(stream.length - 8, true);
}

/** Returns a zip with these files in one folder. */
export function writeZip(folder: string, files: readonly HomeFile[]): Uint8Array<ArrayBuffer> {
  const entries: Zippable = {};
  for (const { path, text, isExecutable } of files) {
    const mode = path.endsWith('/') ? 0o040755 : isExecutable === true ? 0o100755 : 0o100644;
    entries[`${folder}/${path}`] = [bytesOf(text), { os: unixHost, attrs: mode * 0x10000 }];
  }
  return zipSync(entries);
}
