/** Light syntax highlighting for the listings in a lesson. */
import { labelLines } from '../../../workspace/editor/label-lines.ts';

export interface Token {
  readonly text: string;
  readonly kind?: 'key' | 'comment' | 'label';
  /** For a label: its colour in the cluster view. */
  readonly hue?: number;
}

/** A `#` starts a comment at the start of a line or after a space, outside quotes. */
const COMMENT = /^((?:"[^"]*"|'[^']*'|.)*?)((?:^|\s+)#.*)?$/;
const KEY = /^(\s*(?:- )*)([\w./-]+:(?=\s|$))?(.*)$/;

/** Splits a listing into lines of tokens. Joined again, they are the listing. */
export function highlight(listing: string, language: 'yaml' | 'sh' | 'text'): Token[][] {
  const labels = language === 'yaml' ? labelLines(listing) : [];
  return listing.split('\n').map((line, index) => {
    if (language === 'text') return [{ text: line }];
    const [, code = line, comment = ''] = COMMENT.exec(line) ?? [];
    const hue = labels.find((label) => label.line === index + 1)?.hue;
    const tokens = language === 'yaml' ? yamlTokens(code, hue) : [{ text: code }];
    return [...tokens, { text: comment, kind: 'comment' as const }].filter(({ text }) => text);
  });
}

function yamlTokens(code: string, hue: number | undefined): Token[] {
  if (hue !== undefined) return [{ text: code, kind: 'label', hue }];
  const [, indent = '', key = '', value = ''] = KEY.exec(code) ?? [];
  return [{ text: indent }, { text: key, kind: 'key' }, { text: value }];
}
