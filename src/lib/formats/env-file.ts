/** Reads files of `NAME=value` lines, as kubectl, kustomize and Docker do. */
import { bytesOf, isUtf8 } from '../../kernel/bytes.ts';

/** A line that is not valid UTF-8, such as the first one of a file in UTF-16. */
export interface InvalidLine {
  readonly number: number;
  readonly text: string;
  /** The bytes as Go prints them: `[255 254 65 0]`. */
  readonly bytes: string;
}

/**
 * Returns the lines that are neither empty nor comments. Drops a byte order mark at the start of
 * the file, and each line's indentation and final carriage return.
 */
export function envFileLines(file: string, toError: (line: InvalidLine) => Error): string[] {
  return file.split('\n').flatMap((raw, index) => {
    const text = raw.replace(/\r$/, '');
    if (!isUtf8(text))
      throw toError({ number: index + 1, text, bytes: `[${bytesOf(text).join(' ')}]` });
    const line = (index === 0 ? text.replace(/^\ufeff/, '') : text).replace(
      /^\p{White_Space}+/u,
      '',
    );
    return line === '' || line.startsWith('#') ? [] : [line];
  });
}
