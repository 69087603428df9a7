/** Turns a regular expression into a text that it would match, with `…` for the parts that may vary. */

const TOKEN = /(\(\?[a-z]+\))|(\((?:\?(?:[:=!]|<[=!]))?)|(\[(?:\\.|[^\]\\])*\]|\\.|[^])/gsy;
const QUANTIFIER = /(?:[*+?]|\{(\d+),?\d*\})\??/y;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', s: ' ', t: ' ', b: '', B: '' };
const ANY = '…';

export function exampleOf(pattern: string): string {
  let at = 0;
  const next = (regexp: RegExp): RegExpExecArray | null => {
    regexp.lastIndex = at;
    const found = regexp.exec(pattern);
    at += found?.[0].length ?? 0;
    return found;
  };
  /** Reads up to the end of a group. Of several alternatives, it returns the first. */
  const readGroup = (): string => {
    const alternatives = [''];
    for (let token = next(TOKEN); token !== null && token[0] !== ')'; token = next(TOKEN)) {
      const [text, flags, opening] = token;
      if (text === '|') alternatives.push('');
      if (text === '|' || flags !== undefined) continue;
      const inner = opening === undefined ? exampleOfAtom(text) : readGroup();
      const quantifier = next(QUANTIFIER);
      // A single dot is nearly always meant as a dot.
      const atom = opening?.endsWith('!') ? '' : text === '.' && quantifier ? ANY : inner;
      alternatives.push(`${alternatives.pop()}${repeated(atom, quantifier)}`);
    }
    return alternatives[0] ?? '';
  };
  return readGroup()
    .replaceAll(/…( *…)+/g, ANY)
    .replaceAll(/ +/g, ' ')
    .trim();
}

function exampleOfAtom(atom: string): string {
  if (atom === '^' || atom === '$') return '';
  // A class of a few literal characters stands for its first.
  if (atom.startsWith('[')) return /^\[([^^\\])[^\\-]*\]$/.exec(atom)?.[1] ?? ANY;
  if (!atom.startsWith('\\')) return atom;
  const sign = atom.slice(1);
  return ESCAPES[sign] ?? (/\w/.test(sign) ? ANY : sign);
}

function repeated(text: string, quantifier: RegExpExecArray | null): string {
  if (quantifier?.[1] !== undefined) return text.repeat(Math.min(10, Number(quantifier[1])));
  const isOptional = quantifier?.[0].startsWith('?') === true;
  return isOptional && text.trim() !== '' ? '' : text;
}
