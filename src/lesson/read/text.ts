/** Reads and decodes the text files of lessons. */
import { cleanPastedText } from '../../api/pasted-text.ts';
import { notUnicodeMessage, decodeTextFile } from '../../api/text-file.ts';
import type { SourceLocation, Problems } from './problems.ts';

/** Control characters, which are removed. */
const controls = /[\0-\u0008\u000b-\u001f\u007f]/g;

/** The start of the message for a missing file. Its path follows. */
export const notFound = 'file not found: ';

/**
 * Returns a file's bytes, or undefined if it does not exist. A path has the id, wherever the file
 * is stored: `ID/lesson.yaml`, `challenges/ID.yaml`, `courses/ID.yaml`.
 */
export type ReadFile = (path: string) => Uint8Array | undefined;

/** Reads a file beside `lesson.yaml`. Reports a missing one at `from`, and returns an empty text. */
export type ReadBeside = (path: string, from: SourceLocation) => string;

/** Returns a file's text. A missing file is reported at `from`, the location that refers to it. */
export function openText(
  read: ReadFile,
  path: string,
  problems: Problems,
  from: SourceLocation = { file: path, line: 1 },
): string | undefined {
  const bytes = read(path);
  if (bytes === undefined) {
    problems.add(from, notFound + path);
    return undefined;
  }
  const text = decodeTextFile(bytes);
  if (typeof text === 'string') return cleanPastedText(text).replaceAll(controls, '');
  problems.add({ file: path, line: text.line }, notUnicodeMessage);
  return undefined;
}
