/** Finds the common mistakes in a script that the interpreter cannot run. The real Python rejects them too. */
import { findUnpaired, isMisspelt, wordsOf } from '../../lib/language-subset.ts';

const literals = /"""[^]*?"""|'''[^]*?'''|"(?:\\[^]|[^"\\\n])*"|'(?:\\[^]|[^'\\\n])*'|#.*/g;

const keywords = wordsOf(
  'break class continue del elif else from import not print return while with yield',
);

const builtins =
  wordsOf(`abs aiter all anext any ascii bin bool breakpoint bytearray bytes callable chr classmethod
  compile complex copyright credits delattr dict dir divmod enumerate eval exec exit filter float format frozenset
  getattr globals hasattr hash help hex id input int isinstance issubclass iter len license list locals map max
  memoryview min next object oct open ord pow print property quit range repr reversed round set setattr slice sorted
  staticmethod str sum super tuple type vars zip`);

/** Returns Python's message for a syntax error, or undefined if the script may be valid. */
export function findSyntaxError(script: string): string | undefined {
  const unpaired = findUnpaired(script, literals) ?? '';
  if (/['"]/.test(unpaired)) return 'unterminated string literal';
  if (/[([{]/.test(unpaired)) return `'${unpaired}' was never closed`;
  if (unpaired !== '') return `unmatched '${unpaired}'`;
  let code = script.replaceAll(literals, (found) => (found.startsWith('#') ? '' : '""'));
  // Lines within brackets are no statements.
  for (let depth = 0; depth < 20; depth++) code = code.replaceAll(/[([{][^()[\]{}]*[)\]}]/g, '§');
  if (/[([{]/.test(code)) return undefined;
  for (const line of code.replaceAll('\\\n', ' ').split('\n')) {
    const [, first = '', rest = ''] = /^\s*(\w+)(.*)/.exec(line) ?? [];
    const isBeforeValue = /^ +(?!(and|if|in|is|not|or)\b)[\w"]/.test(rest);
    if (first === 'print' && isBeforeValue)
      return "Missing parentheses in call to 'print'. Did you mean print(...)?";
    if (/^(class|def|elif|else|for|if|try|while|with)$/.test(first) && !rest.includes(':'))
      return /[\w"§] +print/.test(rest) ? 'invalid syntax' : "expected ':'";
    if (isBeforeValue && isMisspelt(first, keywords) && !/^(case|raise|yield)$/.test(first))
      return 'invalid syntax';
  }
  return undefined;
}

/** Whether the real Python has no such function either. Classes, methods and operators may exist. */
export const isUndefinedFunction = (name: string): boolean =>
  /^[a-z]\w*$/.test(name) && !builtins.includes(name) && !keywords.includes(name);
