/**
 * The tar format (POSIX ustar, with GNU and pax long names), used by `tar` and `kubectl cp`.
 * Entries carry the time at which they were written.
 */
import { bytesOf, concatBytes, textOf } from '../../kernel/bytes.ts';

export interface TarEntry {
  readonly name: string;
  readonly type: 'file' | 'directory' | 'link';
  readonly mode: number;
  /** A file's contents, or a link's target. */
  readonly text: string;
  /** Seconds since 1970. */
  readonly time: number;
  /** The ids of the owner and the group. Both default to root. */
  readonly owner?: number;
  readonly group?: number;
}

const block = 512;

/** Returns an archive of the entries, terminated by two empty blocks. */
export function writeTar(entries: readonly TarEntry[]): Uint8Array {
  const pieces = entries.flatMap(encodeEntry);
  return concatBytes([...pieces, new Uint8Array(2 * block)]);
}

function encodeEntry(entry: TarEntry): Uint8Array[] {
  const name = bytesOf(entry.name);
  const content = bytesOf(entry.type === 'file' ? entry.text : '');
  const own = [encodeHeader(entry, name.subarray(0, 100), content.length), ...padded(content)];
  if (name.length <= 100) return own;
  const long = concatBytes([name, new Uint8Array(1)]);
  const link = { ...entry, name: '././@LongLink', type: 'file', mode: 0 } as const;
  return [encodeHeader(link, bytesOf(link.name), long.length, 'L'), ...padded(long), ...own];
}

const padded = (bytes: Uint8Array): Uint8Array[] =>
  bytes.length === 0 ? [] : [bytes, new Uint8Array((block - (bytes.length % block)) % block)];

const flags = { file: '0', link: '2', directory: '5' } as const;

// oxlint-disable-next-line max-params -- an entry and its header fields
function encodeHeader(entry: TarEntry, name: Uint8Array, size: number, flag?: string): Uint8Array {
  const header = new Uint8Array(block);
  const put = (at: number, text: string) => header.set(bytesOf(text), at);
  const octal = (at: number, width: number, value: number) =>
    put(at, value.toString(8).padStart(width, '0'));
  header.set(name, 0);
  octal(100, 7, entry.mode);
  octal(108, 7, entry.owner ?? 0);
  octal(116, 7, entry.group ?? 0);
  octal(124, 11, size);
  octal(136, 11, entry.time);
  put(148, '        ');
  put(156, flag ?? flags[entry.type]);
  if (entry.type === 'link') header.set(bytesOf(entry.text).subarray(0, 100), 157);
  put(257, `ustar\u000000${entry.owner ? '' : 'root'}`);
  put(297, entry.group ? '' : 'root');
  octal(
    148,
    6,
    header.reduce((sum, byte) => sum + byte, 0),
  );
  put(154, '\u0000 ');
  return header;
}

/** Parses an archive. Returns undefined if it is invalid. */
export function readTar(bytes: Uint8Array): readonly TarEntry[] | undefined {
  const entries: TarEntry[] = [];
  let longName: string | undefined;
  let at = 0;
  while (at + block <= bytes.length) {
    const header = bytes.subarray(at, at + block);
    if (header.every((byte) => byte === 0)) return entries;
    if (!isHeader(header)) return undefined;
    const size = octalAt(header, 124, 12);
    const content = bytes.subarray(at + block, at + block + size);
    if (content.length < size) return undefined;
    at += block + Math.ceil(size / block) * block;
    const flag = String.fromCharCode(header[156] ?? 0);
    if (flag === 'L') longName = textAt(content, 0, size);
    else if (flag === 'x') longName = paxPath(textOf(content)) ?? longName;
    else if (flag !== 'g') {
      entries.push(decodeEntry(header, flag, content, longName));
      longName = undefined;
    }
  }
  // An archive that is truncated at the end of an entry is invalid too.
  return undefined;
}

// oxlint-disable-next-line max-params -- a header, its content and a preceding long name
function decodeEntry(
  header: Uint8Array,
  flag: string,
  content: Uint8Array,
  longName: string | undefined,
): TarEntry {
  const prefix = textAt(header, 257, 6) === 'ustar' ? textAt(header, 345, 155) : '';
  const short = textAt(header, 0, 100);
  const name = longName ?? (prefix === '' ? short : `${prefix}/${short}`);
  const type = flag === '5' ? 'directory' : flag === '2' ? 'link' : 'file';
  const text = type === 'link' ? textAt(header, 157, 100) : textOf(content);
  const [mode, time] = [octalAt(header, 100, 8), octalAt(header, 136, 12)];
  const [owner, group] = [octalAt(header, 108, 8), octalAt(header, 116, 8)];
  return { name, type, mode, text, time, ...((owner > 0 || group > 0) && { owner, group }) };
}

/** Extracts the path from a pax header line such as `27 path=a/long/name`. */
const paxPath = (text: string): string | undefined => /(?:^|\n)\d+ path=([^\n]*)\n/.exec(text)?.[1];

function isHeader(header: Uint8Array): boolean {
  let sum = 0;
  header.forEach((byte, i) => (sum += i >= 148 && i < 156 ? 32 : byte));
  return sum === octalAt(header, 148, 8);
}

function textAt(bytes: Uint8Array, from: number, maxLength: number): string {
  const field = bytes.subarray(from, from + maxLength);
  const end = field.indexOf(0);
  return textOf(end < 0 ? field : field.subarray(0, end));
}

const octalAt = (bytes: Uint8Array, from: number, width: number): number =>
  parseInt(textAt(bytes, from, width).trim() || '0', 8);
