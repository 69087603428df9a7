/** Pathname expansion (globbing). Follows POSIX.1-2017, 2.13.3, with bash's glob options. */
import { StepBudget } from '../../kernel/limits.ts';
import { normalizePath, type Process } from '../../host/index.ts';
import { isPattern, patternToRegExp, unquotePattern } from './pattern.ts';

const maxPaths = 20_000;

/**
 * Returns the matching paths, sorted. With no match, returns the word, or undefined for `failglob`.
 */
export function expandPathname(
  text: string,
  { files, cwd }: Process,
  options: ReadonlySet<string>,
): string[] | undefined {
  if (!isPattern(text) || text === '[' || options.has('noglob')) return [unquotePattern(text)];
  const at = (path: string) => normalizePath(path || '/', cwd);
  const budget = new StepBudget(maxPaths, 'paths searched for one pattern');
  const below = (path: string, step: string): string[] => {
    budget.spend();
    // A trailing slash matches only directories.
    if (step === '') return files.stat(at(path))?.type === 'directory' ? [`${path}/`] : [];
    if (!isPattern(step))
      return [`${path}/${unquotePattern(step)}`].filter(
        (next) => files.stat(at(next)) !== undefined,
      );
    if (step === '**' && options.has('globstar')) {
      const inner = files.entry(at(path))?.type === 'directory' ? below(path, '*') : [];
      return [path, ...inner.flatMap((next) => below(next, step))];
    }
    const matches = patternToRegExp(step, {
      isPath: true,
      hasLists: options.has('extglob'),
      isCaseless: options.has('nocaseglob'),
    });
    const showsAll = step.startsWith('.') || options.has('dotglob');
    return (files.list(at(path)) ?? [])
      .filter((name) => (showsAll || !name.startsWith('.')) && matches.test(name))
      .map((name) => `${path}/${name}`);
  };
  // A slash separates path components even when it is quoted.
  const plain = text.replaceAll(/\\([^])/g, (all, letter) => (letter === '/' ? '/' : all));
  const isAbsolute = plain.startsWith('/');
  let found = [isAbsolute ? '' : '.'];
  for (const step of plain.split(/\/+/).slice(isAbsolute ? 1 : 0))
    found = found.flatMap((path) => below(path, step));
  if (found.length === 0 && options.has('failglob')) return undefined;
  if (found.length === 0 && !options.has('nullglob')) return [unquotePattern(text)];
  return found
    .map((path) => (isAbsolute ? path : path.slice(2)))
    .filter(Boolean)
    .sort();
}
