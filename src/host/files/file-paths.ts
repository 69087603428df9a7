/** Operations on the text of file paths. */

/** Returns a path's parent directory. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** A fast path: nearly every operation normalizes, and most paths need no change. */
const notNormal = /^(?!\/)|\/[/.]|.\/$/s;

/** Returns the absolute path without `.`, `..` and repeated slashes. */
export function normalizePath(path: string, cwd = '/'): string {
  if (!notNormal.test(path)) return path;
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
