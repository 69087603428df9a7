/** What commands over files have in common: how they go through their operands, and how they complain. */
import type { Process } from '../../host/index.ts';
import { failWith, usageError } from '../command.ts';
import { errnoMessage } from '../streams.ts';
import { said } from './gnu.ts';

/** Does something with each path, whatever went wrong with the others; `visit` gives the complaint. */
export function eachPath(
  process: Process,
  paths: readonly string[],
  visit: (path: string) => string | undefined,
): number {
  if (paths.length === 0) throw usageError(process, 'missing operand');
  let status = 0;
  for (const path of paths) {
    const problem = visit(path);
    if (problem !== undefined) status = failWith(process, problem);
  }
  return status;
}

/** `cannot remove 'x': Is a directory`. */
export const cannot = (process: Process, what: string, error: string): string =>
  `${said(process, 'cannot', "can't")} ${what}: ${errnoMessage(error)}`;

/** The last name of a path. */
export const baseName = (path: string): string =>
  path.split('/').findLast((name) => name !== '') ?? path.slice(0, 1);

/** A name in a directory, which is written as it was typed. */
export const within = (directory: string, name: string): string =>
  `${directory.replace(/\/$/, '')}/${name}`;
