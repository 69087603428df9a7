import { linearRegExp } from '../kernel/regexp/linear.ts';

/** Whether a text matches a pattern with `*` and `?`. */
export function matchesWildcard(text: string, pattern: string): boolean {
  const source = pattern.replace(/[.+^${}()|[\]\\]/g, '\\$&').replaceAll('?', '.');
  return linearRegExp(`^${source.replace(/\*+/g, '.*')}$`).test(text);
}
