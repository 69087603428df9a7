/** The errors that end npm. */
import { errnoMessage } from '../../../host/files/errno.ts';
import type { FileError } from '../../../host/index.ts';
import { formatNote, type Note } from '../../../lib/notes/format.ts';
import { StartError } from '../../entry-point.ts';

export const npmError = (lines: readonly string[], exitCode = 1): StartError =>
  new StartError(lines.map((line) => `npm error ${line}`.trimEnd()).join('\n'), exitCode);

export const usageError = (...lines: readonly string[]): StartError =>
  npmError(['code EUSAGE', '', ...lines]);

export const limitError = (...note: Note): StartError =>
  new StartError(`kubarium: ${formatNote(...note)}`);

const errnos: Readonly<Record<string, number>> = { ENOENT: 2, EACCES: 13, ENOSPC: 28, EROFS: 30 };

/** Returns the error of a system call. npm exits with the negative errno. */
export function fileError(code: FileError, call: string, path: string, prefix = ''): StartError {
  const errno = errnos[code];
  return npmError(
    [
      `code ${code}`,
      `syscall ${call}`,
      `path ${path}`,
      ...(errno === undefined ? [] : [`errno -${errno}`]),
      `${prefix}Error: ${code}: ${errnoMessage(code).toLowerCase()}, ${call} '${path}'`,
    ],
    errno === undefined ? 1 : 256 - errno,
  );
}
