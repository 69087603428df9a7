/** The patterns of `COPY` and `.dockerignore`. Follows Go's filepath.Match and moby/patternmatcher. */
import { normalizePath } from '../../../host/files/file-paths.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { BuildError } from './build-error.ts';

export const hasWildcard = (pattern: string): boolean => /[*?[]/.test(pattern);

function sourceOf(pattern: string): string {
  return pattern.replaceAll(/\\.|\*\*\/?|\[[^\]]+\]|[^\w/]/g, (token) => {
    if (token.startsWith('**')) return token === '**' ? '.*' : '(?:.*/)?';
    if (token === '*') return '[^/]*';
    if (token === '?') return '[^/]';
    if (token === '[') throw new BuildError('syntax error in pattern');
    if (token.startsWith('[')) return token;
    return token.slice(-1).replace(/[.*+?^${}()|[\]\\]/, '\\$&');
  });
}

/** Compiles a pattern that must match a whole path. */
export function compilePattern(pattern: string, suffix = ''): RegExp {
  try {
    return linearRegExp(`^${sourceOf(pattern)}${suffix}$`);
  } catch (problem) {
    throw problem instanceof SyntaxError ? new BuildError('syntax error in pattern') : problem;
  }
}

export interface IgnoreRules {
  /** Whether a path such as `/src/app.js` is left out of the context. */
  excludes(path: string): boolean;
  /** Whether a line with `!` may include something inside an excluded directory. */
  readonly hasExceptions: boolean;
}

/** Parses a `.dockerignore`. The last line that matches a path, or a directory above it, decides. */
export function parseIgnoreFile(text: string): IgnoreRules {
  const rules = text
    .split('\n')
    .filter((line) => !line.startsWith('#') && line.trim() !== '')
    .map((line) => {
      const isException = line.trim().startsWith('!');
      const pattern = line.trim().slice(Number(isException)).trim();
      if (pattern === '') throw new BuildError('illegal exclusion pattern: "!"');
      return { isException, matcher: compilePattern(normalizePath(pattern), '(?:/.*)?') };
    });
  return {
    excludes: (path) => rules.findLast(({ matcher }) => matcher.test(path))?.isException === false,
    hasExceptions: rules.some(({ isException }) => isException),
  };
}
