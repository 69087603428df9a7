/**
 * Large files, whose contents are not stored. Such a file holds a note with its size instead. The
 * note is ordinary text, so it survives copying, moving and appending.
 *
 * Simplified (Linux): A file of more than 16 MiB from `dd`, `fallocate`, `truncate` or `head` has a
 * size but no contents: a program that reads it gets one line that says so.
 */
import { byteLength } from '../../kernel/bytes.ts';

/** The size above which a generated file has no contents. */
export const maxStoredBytes = 16 * 2 ** 20;

const start = '[Kubarium does not store the contents of these ';
const notes = /\[Kubarium does not store the contents of these (\d{1,18}) (sparse )?bytes\]\n/g;

/** Returns the text that stands for `bytes` bytes. Sparse bytes take no space on the disk. */
export const largeFileText = (bytes: number, isSparse = false): string =>
  `${start}${bytes} ${isSparse ? 'sparse ' : ''}bytes]\n`;

/** Returns the contents that a file has before its first note. */
export const storedPrefix = (text: string): string => text.split(start, 1)[0] ?? '';

/** Returns how many bytes the notes in a text stand for, beyond their own length. */
function omittedBytes(text: string, countsSparse: boolean): number {
  let sum = 0;
  if (text.length > 2 ** 20 || !text.includes(start)) return sum;
  for (const [note, bytes, sparse] of text.matchAll(notes))
    sum += (sparse === undefined || countsSparse ? Number(bytes) : 0) - note.length;
  return sum;
}

/** Returns the size of a file with this text: as `ls` shows it, or without sparse bytes as `du` does. */
export const fileSize = (text: string, countsSparse = true): number =>
  byteLength(text) + omittedBytes(text, countsSparse);

/** Returns the space that a file takes. For speed, each character counts as one byte. */
export const allocatedBytes = (text: string): number => text.length + omittedBytes(text, false);
