/** Calls `images/node/calls/files.ts`, and gives its errors Node's form. */
import { fileURLToPath } from '../builtins/file-url.ts';
import { callHost } from '../engine.ts';
import { invalidType, type NodeError } from '../errors.ts';
import { fromHostText } from '../globals/buffer.ts';

const errors: Readonly<Record<string, readonly [number, string]>> = {
  EPERM: [1, 'operation not permitted'],
  ENOENT: [2, 'no such file or directory'],
  EBADF: [9, 'bad file descriptor'],
  EACCES: [13, 'permission denied'],
  EBUSY: [16, 'resource busy or locked'],
  EEXIST: [17, 'file already exists'],
  EXDEV: [18, 'cross-device link not permitted'],
  ENOTDIR: [20, 'not a directory'],
  EISDIR: [21, 'illegal operation on a directory'],
  EINVAL: [22, 'invalid argument'],
  ENOSPC: [28, 'no space left on device'],
  EROFS: [30, 'read-only file system'],
  ENAMETOOLONG: [36, 'name too long'],
  ENOTEMPTY: [39, 'directory not empty'],
  ELOOP: [40, 'too many symbolic links encountered'],
};

export function systemError(
  code: string,
  syscall: string,
  paths: string[] = [],
  detail?: string,
): Error {
  const [errno, text] = errors[code] ?? [0, code];
  const [path, dest] = paths;
  const message = `${code}: ${detail ?? text}, ${syscall}${paths.map((one) => ` '${one}'`).join(' ->')}`;
  return Object.assign(
    new Error(message),
    { errno: -errno, code, syscall },
    path && { path },
    dest && { dest },
  );
}

export function toPath(value: unknown): string {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return value.toString();
  if (value instanceof URL) return fileURLToPath(value);
  throw invalidType('path', 'string or an instance of Buffer or URL', value);
}

export const parseMode = (mode: number | string): number =>
  typeof mode === 'string' ? parseInt(mode, 8) : mode;

/** @param syscall the name in an error's message. */
export function systemCall<Result = void>(
  syscall: string,
  hostCall: string,
  given: unknown[],
  ...args: unknown[]
): Result {
  const paths = given.map(toPath);
  try {
    return callHost<Result>(hostCall, ...paths, ...args);
  } catch (error) {
    const { code, message } = error as NodeError;
    if (!(code in errors)) throw error;
    if (code === 'EISDIR' && hostCall === 'readFile') throw systemError(code, 'read');
    if (code === 'ENOSPC')
      throw systemError(code, 'write', [], message === code ? undefined : message);
    throw systemError(code, syscall, paths);
  }
}

export const readHostText = (path: unknown): string =>
  path === '/dev/null' ? '' : systemCall('open', 'readFile', [path]);

/** Reads a file as UTF-8. */
export function readText(path: unknown): string {
  const text = readHostText(path);
  return text.isWellFormed() ? text : fromHostText(text).toString();
}

export function exists(path: unknown): boolean {
  try {
    return callHost<string | undefined>('fileType', toPath(path)) !== undefined;
  } catch {
    return false;
  }
}
