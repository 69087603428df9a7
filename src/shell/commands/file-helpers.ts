/** Helpers for file commands: iterating over operands and formatting errors. */
import type { Process } from '../../host/index.ts';
import { failWith, usageError } from '../command.ts';
import { errnoMessage } from '../streams/streams.ts';
import { gnuOrBusybox } from './gnu.ts';
import { isRestricted } from '../../host/permissions/privileges.ts';
import { isOnLaptop } from '../../host/files/laptop-files.ts';

/** Calls `visit` for each path, prints the error messages that it returns, and continues. */
export function forEachPath(
  process: Process,
  paths: readonly string[],
  visit: (path: string) => string | undefined,
): number {
  if (paths.length === 0) throw usageError(process, 'missing operand');
  let status = 0;
  for (const path of paths) {
    const problem = visit(path);
    if (problem === undefined) continue;
    status = failWith(process, problem);
  }
  return status;
}

/** Formats an error such as `cannot remove 'x': Is a directory`. */
export const cannotMessage = (process: Process, what: string, error: string): string =>
  `${gnuOrBusybox(process, 'cannot', "can't")} ${what}: ${errnoMessage(error)}`;

/**
 * Whether a walk through a tree may not list a directory. An audit counts only the starting point,
 * because `find /` is useful without sudo too.
 */
export const isWalkRefused = (process: Process, at: string, depth: number): boolean =>
  (depth === 0 || isRestricted(process)) && process.files.isRefused(at);

/** Removes another user's file before a rename replaces it. That needs only the directory's permission. */
export function clearForRename(process: Process, at: string): void {
  const { files } = process;
  if (
    (isRestricted(process) || isOnLaptop(process)) &&
    files.entry(at)?.type === 'file' &&
    !files.mayWrite(at)
  )
    files.remove(at);
}

/** Returns the last component of a path. */
export const baseName = (path: string): string =>
  path.split('/').findLast((name) => name !== '') ?? path.slice(0, 1);

/** Appends a name to a directory path without normalizing it. */
export const joinPath = (directory: string, name: string): string =>
  `${directory.replace(/\/$/, '')}/${name}`;

/** Tells the user of `-i` that the command goes on without a question. */
export const noteUnasked = (process: Process, action: string): void =>
  process.printError(`kubarium: ${process.program.name} -i does not ask here, and ${action}\n`);
