/**
 * Reads and writes zip files (PKWARE's APPNOTE.TXT). fflate's own reader checks no checksum, and
 * reports neither passwords nor file modes nor the encoding of names.
 */
import { gzipSync, inflateSync, type Zippable, zipSync } from 'fflate';
import { type HomeFile, type ImportBudget, ImportError } from '../../../lib/file-import.ts';
import { bytesOf, textOf } from '../../../worker/saved.ts';

const endSignature = 0x06054b50;
const entrySignature = 0x02014b50;
const [stored, deflated] = [0, 8];
const unixHost = 3;

interface ZipEntry {
  readonly path: string;
  readonly isEncrypted: boolean;
  readonly method: number;
  readonly crc: number;
  readonly packedSize: number;
  readonly size: number;
  /** The Unix file type and permissions, or 0. */
  readonly mode: number;
  readonly headerAt: number;
}

/** Returns a zip's files. Unless they are all in one folder, they go into one with the zip's name. */
export function readZip(name: string, zip: Uint8Array, budget: ImportBudget): HomeFile[] {
  let files: HomeFile[];
  try {
    const entries = entriesOf(name, zip).filter(({ path, mode }) => {
      const isLink = (mode & 0o170000) === 0o120000;
      if (isLink) budget.skipped.add(path);
      return !isLink && path !== '' && !budget.skips(path);
    });
    const parents = new Set(entries.map(({ path }) => path.replace(/[^/]+\/?$/, '')));
    const wanted = entries.filter(({ path }) => !parents.has(path));
    for (const { size } of wanted) budget.count(size);
    files = wanted.map((entry) => unpack(name, zip, entry));
  } catch (problem) {
    throw problem instanceof ImportError
      ? problem
      : new ImportError({ type: 'damaged-zip', path: name });
  }
  const tops = new Set(files.map(({ path }) => path.slice(0, path.indexOf('/') + 1)));
  if (tops.size === 1 && !tops.has('')) return files;
  const folder = name.replace(/\.zip$/i, '').replace(/^\.*$/, 'files');
  return files.map((file) => ({ ...file, path: `${folder}/${file.path}` }));
}

/** Lists a zip's files without unpacking them. Throws if the zip is damaged, as `read` does for a file. */
export const listZip = (name: string, zip: Uint8Array) =>
  entriesOf(name, zip)
    .filter(({ path }) => /[^/]$/.test(path))
    .map((entry) => ({
      path: entry.path,
      size: entry.size,
      read: (): Uint8Array => bytesOf(unpack(name, zip, entry).text),
    }));

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Reads the central directory. Throws a RangeError if an offset is outside the file. */
function entriesOf(name: string, zip: Uint8Array): ZipEntry[] {
  const view = viewOf(zip);
  const short = (at: number): number => view.getUint16(at, true);
  const long = (at: number): number => view.getUint32(at, true);
  let end = zip.length - 22;
  while (long(end) !== endSignature) end -= 1;
  const entries: ZipEntry[] = [];
  let at = long(end + 16);
  if (at === 0xffffffff) throw new ImportError({ type: 'unsupported-zip', path: name });
  while (entries.length < short(end + 10)) {
    if (long(at) !== entrySignature) throw new RangeError('no entry');
    if ([20, 24, 42].some((field) => long(at + field) === 0xffffffff))
      throw new ImportError({ type: 'unsupported-zip', path: name });
    entries.push({
      path: cleanPath(decodeName(zip.subarray(at + 46, at + 46 + short(at + 28)))),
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

/** Many programs write UTF-8 names without saying so. Windows writes its own code page: GBK in China. */
function decodeName(bytes: Uint8Array): string {
  for (const encoding of ['utf-8', 'gbk']) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // Try the next encoding.
    }
  }
  return new TextDecoder('windows-1252').decode(bytes);
}

/** Windows PowerShell 5 writes backslashes. */
function cleanPath(given: string): string {
  const parts = given.split(/[/\\]/).filter((part) => part !== '' && part !== '.');
  if (parts.includes('..')) throw new ImportError({ type: 'unsafe-path', path: given });
  return parts.join('/') + (parts.length > 0 && /[/\\]$/.test(given) ? '/' : '');
}

function unpack(name: string, zip: Uint8Array, entry: ZipEntry): HomeFile {
  const { path, method, size, packedSize, headerAt } = entry;
  if (entry.isEncrypted) throw new ImportError({ type: 'encrypted-zip', path: name });
  if (method !== stored && method !== deflated)
    throw new ImportError({ type: 'unsupported-zip', path: name });
  // Only `size` was counted against the limit. Compression never adds this much.
  if (packedSize > size * 1.1 + 100) throw new RangeError('the sizes contradict each other');
  const view = viewOf(zip);
  const start =
    headerAt + 30 + view.getUint16(headerAt + 26, true) + view.getUint16(headerAt + 28, true);
  const packed = zip.subarray(start, start + packedSize);
  const bytes =
    method === stored || size === 0
      ? packed.subarray(0, size)
      : inflateSync(packed, { out: new Uint8Array(size) });
  if (crcOf(bytes) !== entry.crc) throw new RangeError('wrong checksum');
  const text = textOf(bytes);
  const isExecutable = !path.endsWith('/') && ((entry.mode & 0o100) !== 0 || text.startsWith('#!'));
  return { path, text, ...(isExecutable && { isExecutable }) };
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
