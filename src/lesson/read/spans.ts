/** Parses one paragraph of a lesson's Markdown: strong and emphasized text, code, labels and links. */
import type { Span } from '../words.ts';

/** `app=web`, `kubernetes.io/hostname=worker-1`; no flag of a command. */
const label = /^[A-Za-z0-9][\w./-]*=[\w.-]*$/;
const marks = /(\*\*[^*]+\*\*|`[^`]+`|(?<!!)\[[^\]`]+\]\([^)]*\)|(?<![\w*])\*[^*\s`][^*`]*\*)/;

/** What the page does not show, with what to do instead. */
const foreign: readonly (readonly [RegExp, string])[] = [
  [/`/, 'a ` has no partner'],
  [/\*\*/, 'a ** has no partner'],
  [/!\[[^\]]*\]\([^)]*\)/, 'there are no pictures in a lesson: say it in words'],
  [/^\]\(https?:/, 'the text of a link cannot contain `code`'],
  [/<\/?[a-z][^>]*>/i, 'there is no HTML in a lesson: put what looks like it in `code`'],
];

/** @param complain is told of what the page does not show. */
export function readSpans(text: string, complain: (cause: string) => void): Span[] {
  // The pattern has one group, so every second piece is a match.
  return text.split(marks).flatMap((piece, i): Span[] => {
    if (i % 2 === 1) return [readMarked(piece, complain)];
    for (const [pattern, cause] of foreign) {
      if (pattern.test(piece)) complain(cause);
    }
    return piece === '' ? [] : [piece];
  });
}

function readMarked(piece: string, complain: (cause: string) => void): Span {
  if (piece.startsWith('**')) return strong(piece.slice(2, -2), complain);
  if (piece.startsWith('*')) return { emphasis: piece.slice(1, -1) };
  if (piece.startsWith('[')) {
    const [link = '', href = ''] = piece.slice(1, -1).split('](');
    if (/^https:\/\/[^\s/]\S*$/.test(href)) return { link, href };
    complain(`a link must start with https:// and have no spaces: "${href}"`);
    return link;
  }
  const code = piece.slice(1, -1).trim();
  return label.test(code) ? { label: code } : { code };
}

function strong(text: string, complain: (cause: string) => void): Span {
  if (text.includes('`')) complain('inside **strong** there is no `code`: take one of the two');
  return { strong: text };
}

/** Lines of a paragraph as one: between Chinese characters a line's end is no space. */
export function joinLines(lines: readonly string[]): string {
  return lines
    .map((line) => line.trim())
    .join('\n')
    .replaceAll(/(?<=[\u3000-\u9fff\uff00-\uffef])\n(?=[\u3000-\u9fff\uff00-\uffef])/g, '')
    .replaceAll('\n', ' ');
}
