/** File name patterns, for .helmignore and `.Files.Glob`. */
import { linearRegExp } from '../../../kernel/regexp/linear.ts';

const escapeChar = (char: string): string => char.replace(/[$()*+.?[\\\]^{|}/]/, '\\$&');

/**
 * Compiles a pattern of Go's filepath.Match. Returns undefined if it is invalid.
 * @param isExtended whether `**`, `{a,b}` and `[!a]` work too, as in gobwas/glob.
 */
export function compileGlob(pattern: string, isExtended = false): RegExp | undefined {
  let open = 0;
  let isValid = true;
  const source = pattern.replace(/\*\*|\\.|\[(?:\\.|[^\]\\])+\]|[^]/g, (token) => {
    if (token === '**' && isExtended) return '.*';
    if (token.startsWith('*')) return '[^/]*';
    if (token === '?') return '[^/]';
    if (token === '[' || token === '\\') isValid = false;
    if (token.startsWith('[')) return isExtended ? token.replace(/^\[!/, '[^') : token;
    if (isExtended && token === '{') return ((open += 1), '(?:');
    if (open > 0 && token === '}') return ((open -= 1), ')');
    return open > 0 && token === ',' ? '|' : escapeChar(token.at(-1) ?? '');
  });
  try {
    return isValid ? linearRegExp(`^(?:${source})$`) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
