/**
 * Converts the POSIX regular expressions of grep, sed and awk to JavaScript syntax. Supports GNU's
 * extensions (`\+ \? \| \< \> \w \s`).
 */

const classes: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  print: ' -~',
  graph: '!-~',
  cntrl: '\\x00-\\x1f\\x7f',
  xdigit: '0-9A-Fa-f',
};

/** Converts a bracket expression, in which a backslash is an ordinary character. */
function bracket(text: string, from: number): { readonly source: string; readonly end: number } {
  let at = from + 1;
  let source = '[';
  if (text[at] === '^') {
    source += '^';
    at += 1;
  }
  for (const first = at; at < text.length && (text[at] !== ']' || at === first); at++) {
    const name = /^\[:(\w+):\]/.exec(text.slice(at))?.[1];
    const letter = /^\[([=.])(\w)\1\]/.exec(text.slice(at, at + 5))?.[2];
    if (letter !== undefined) {
      source += letter;
      at += 4;
    } else if (name !== undefined) {
      source += classes[name] ?? '';
      at += name.length + 3;
    } else if (text[at] === '\\' && /[nt\]\\]/.test(text[at + 1] ?? '')) {
      source += `\\${text[(at += 1)]}`;
    } else source += /[\\[\]]/.test(text[at] ?? '') ? `\\${text[at]}` : text[at];
  }
  if (at >= text.length) throw new SyntaxError('Unmatched [, [^, [:, [., or [=');
  return { source: `${source}]`, end: at };
}

const special = new Set('(){}|+?');

/**
 * Returns the source for `new RegExp`, or throws a SyntaxError. In a basic expression, `( ) { } | +
 * ?` are special only after a backslash.
 */
export function posixToRegExpSource(text: string, isExtended: boolean): string {
  let source = '';
  for (let at = 0; at < text.length; at++) {
    const c = text[at] as string;
    if (c === '[') {
      const { source: set, end } = bracket(text, at);
      source += set;
      at = end;
    } else if (c === '\\') {
      const next = text[(at += 1)] ?? '\\';
      if (next === '<' || next === '>') source += '\\b';
      else if (!isExtended && special.has(next)) source += next;
      else source += /[\w.*^$/[\]\\(){}|+?]/.test(next) ? `\\${next}` : escaped(next);
    } else if (!isExtended && special.has(c)) source += `\\${c}`;
    else if (
      c === ',' &&
      /^,\d+\\?\}/.test(text.slice(at, at + 9)) &&
      /(^|[^\\])\{$/.test(source.slice(-2))
    )
      source += '0,';
    else if (c === '*' && /[^\\]\*$/.test(source.slice(-2))) continue;
    else if (c === '*' && /^$|[(|^]$/.test(source)) source += '\\*';
    else if (!isExtended && c === '$' && !/^($|\\[)|])/.test(text.slice(at + 1))) source += '\\$';
    else if (!isExtended && c === '^' && !/^$|[(|]$/.test(source)) source += '\\^';
    else source += c;
  }
  return source;
}

const escaped = (c: string): string => c.replace(/[.*+?^${}()|[\]\\]/, '\\$&');
