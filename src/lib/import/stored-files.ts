/** The form in which a session stores imported files. Every save copies the session, so a large import is compressed. */
import { gzipSync } from 'fflate';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { type HomeFile, maxImportMegabytes } from '../file-import.ts';
import { base64UrlOfBytes, bytesOfBase64Url } from '../formats/base64.ts';
import { gunzipWithin } from '../formats/gunzip.ts';
import { isObject } from '../json.ts';

interface CompressedFile extends Omit<HomeFile, 'text'> {
  /** The content, in base64url. */
  readonly gzip: string;
}

export type StoredFile = HomeFile | CompressedFile;

/** A smaller import stays readable, and packs better into a link. */
const minImportLength = 256 * 1024;
const minFileLength = 1024;

/** Yields after each file, so that the page can stay responsive. */
export function* storingFiles(files: readonly HomeFile[]): Generator<StoredFile, void> {
  const isLarge = files.reduce((sum, { text }) => sum + text.length, 0) >= minImportLength;
  for (const file of files) {
    const { text, ...rest } = file;
    yield isLarge && text.length >= minFileLength
      ? { ...rest, gzip: base64UrlOfBytes(gzipSync(bytesOf(text), { level: 6, mtime: 0 })) }
      : file;
  }
}

export const storeFiles = (files: readonly HomeFile[]): StoredFile[] => [...storingFiles(files)];

/** Each replay of a session in this thread shares the texts. */
const texts = new WeakMap<CompressedFile, string | undefined>();

/** Returns undefined if the data is damaged, or larger than an import can be. */
function decompress(file: CompressedFile): string | undefined {
  if (texts.has(file)) return texts.get(file);
  const bytes = bytesOfBase64Url(file.gzip);
  let text: string | undefined;
  try {
    text = bytes && textOf(gunzipWithin(bytes, maxImportMegabytes * 2 ** 20, 'bytes in one file'));
  } catch {
    text = undefined;
  }
  texts.set(file, text);
  return text;
}

export const restoreFiles = (files: readonly StoredFile[]): HomeFile[] =>
  files.map((file) => {
    if (!('gzip' in file)) return file;
    const { gzip: _gzip, ...rest } = file;
    return { ...rest, text: decompress(file) ?? '' };
  });

/** Validates untrusted files. The compressed ones must be whole, and together fit one import. */
export function areStoredFiles(files: unknown): boolean {
  let room = maxImportMegabytes * 2 ** 20;
  const isValid = (file: unknown): boolean => {
    if (!isObject(file) || typeof file['path'] !== 'string') return false;
    if (!('gzip' in file)) return typeof file['text'] === 'string';
    if (typeof file['gzip'] !== 'string') return false;
    room -= decompress(file as unknown as CompressedFile)?.length ?? Infinity;
    return room >= 0;
  };
  return Array.isArray(files) && files.every(isValid);
}
