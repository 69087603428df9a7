/** Compiles the regular expressions of `list --filter` and `search repo --regexp`. */
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { HelmError } from './errors.ts';

export function compilePattern(source: string): RegExp {
  try {
    return linearRegExp(source);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new HelmError(`error parsing regexp: invalid syntax: \`${source}\``);
  }
}
