/** Operations on the text of file paths. */

/** Returns a path's parent directory. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** A fast path: nearly every operation normalizes, and most paths need no change. */
const isNormal = (path: string): boolean =>
  path.startsWith('/') &&
  !path.includes('//') &&
  !path.includes('/.') &&
  (path.length === 1 || !path.endsWith('/'));

/** Returns the absolute path without `.`, `..` and repeated slashes. */
export function normalizePath(path: string, cwd = '/'): string {
  if (isNormal(path)) return path;
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
