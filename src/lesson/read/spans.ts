/** Parses one paragraph of a lesson's Markdown: strong and emphasized text, code, labels and links. */
import type { Span } from '../words.ts';

/** Matches a label (`app=web`), but not a flag, a variable (`DEBUG=true`) or a key alone (`ttl=`). */
const label = /^(?![A-Z\d_]+=)[A-Za-z0-9][\w./-]*=[\w.-]+$/;
const marks = /(\*\*[^*]+\*\*|`[^`]+`|(?<!!)\[[^\]`]+\]\([^)]*\)|(?<![\w*])\*[^*\s`][^*`]*\*)/;

/** Unsupported Markdown, with the error message for each. */
const unsupported: readonly (readonly [RegExp, string])[] = [
  [/`/, 'unmatched `'],
  [/\*\*/, 'unmatched **'],
  [/!\[[^\]]*\]\([^)]*\)/, 'images are not supported in lessons'],
  [/^\]\(https?:/, 'the text of a link cannot contain `code`'],
  [/<\/?[a-z][^>]*>/i, 'HTML is not supported in lessons: put text with angle brackets in `code`'],
];

/** Replaces references such as `&#60;` by their ASCII characters, which then have no meaning. */
export const decodeReferences = (text: string): string =>
  text.replaceAll(/&#(3[3-9]|[4-9]\d|1[01]\d|12[0-6]);/g, (_, code: string) =>
    String.fromCharCode(Number(code)),
  );

/** @param report receives an error message for unsupported Markdown. */
export function readSpans(text: string, report: (cause: string) => void): Span[] {
  // The pattern has one group, so every second piece is a match.
  return text.split(marks).flatMap((piece, i): Span[] => {
    if (i % 2 === 1) return [readMarked(piece, report)];
    for (const [pattern, cause] of unsupported) {
      if (pattern.test(piece)) report(cause);
    }
    return piece === '' ? [] : [decodeReferences(piece)];
  });
}

function readMarked(piece: string, report: (cause: string) => void): Span {
  if (piece.startsWith('**')) return strong(piece.slice(2, -2), report);
  if (piece.startsWith('*')) return { emphasis: decodeReferences(piece.slice(1, -1)) };
  if (piece.startsWith('[')) {
    const [link = '', href = ''] = piece.slice(1, -1).split('](');
    if (/^https:\/\/[^\s/]\S*$/.test(href)) return { link, href };
    report(`a link must start with https:// and have no spaces: "${href}"`);
    return link;
  }
  const code = decodeReferences(piece.slice(1, -1).trim());
  return label.test(code) ? { label: code } : { code };
}

function strong(text: string, report: (cause: string) => void): Span {
  if (text.includes('`')) report('**bold** text cannot contain `code`: use one or the other');
  return { strong: decodeReferences(text) };
}

/** Joins the lines of a paragraph. No space is inserted between Chinese characters. */
export function joinLines(lines: readonly string[]): string {
  return lines
    .map((line) => line.trim())
    .join('\n')
    .replaceAll(/(?<=[\u3000-\u9fff\uff00-\uffef])\n(?=[\u3000-\u9fff\uff00-\uffef])/g, '')
    .replaceAll('\n', ' ');
}
