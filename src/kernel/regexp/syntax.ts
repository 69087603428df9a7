/**
 * Parses the structure of a regular expression. Single characters and assertions are left to the
 * native engine, which is safe for those.
 */
import { Nesting } from '../limits.ts';

export type RegExpNode =
  | { readonly type: 'atom'; readonly source: string }
  | { readonly type: 'sequence' | 'choice'; readonly parts: readonly RegExpNode[] }
  | { readonly type: 'group'; readonly group: number; readonly of: RegExpNode }
  /** `kind` is `=`, `!`, `<=` or `<!`. */
  | { readonly type: 'look'; readonly kind: string; readonly of: RegExpNode }
  /** A backreference, by the number or the name of its group. */
  | { readonly type: 'reference'; readonly to: string }
  | {
      readonly type: 'repeat';
      readonly least: number;
      readonly most: number;
      readonly isLazy: boolean;
      readonly of: RegExpNode;
    };

export interface RegExpTree {
  readonly root: RegExpNode;
  /** The name of each capture group, from group 1. Undefined for unnamed groups. */
  readonly names: readonly (string | undefined)[];
}

const escape = String.raw`\\(?:[pPu]\{[^}]*\}|u[\da-fA-F]{4}|x[\da-fA-F]{2}|c[A-Za-z]|k<\w+>|[^])`;
const set = String.raw`\[(?:\\[^]|[^\\\]])*\]`;
const quantifier = String.raw`(?:[*+?]|\{\d+(?:,\d*)?\})\??`;
const opening = String.raw`\((?:\?(?::|<?[=!]|<[^>]+>))?`;
const token = new RegExp(`${escape}|${set}|${quantifier}|${opening}|[^]`, 'g');
const wholeQuantifier = new RegExp(`^${quantifier}$`);

/** Parses a pattern without checking its syntax. Throws a LimitError if it is nested too deeply. */
export function parseRegExp(source: string, isUnicode: boolean): RegExpTree {
  const parser = new RegExpParser(source.match(token) ?? [], isUnicode);
  return { root: parser.alternatives(), names: parser.names };
}

class RegExpParser {
  readonly names: (string | undefined)[] = [];
  private readonly nesting = new Nesting();
  private readonly tokens: readonly string[];
  private readonly isUnicode: boolean;
  private at = 0;

  constructor(tokens: readonly string[], isUnicode: boolean) {
    this.tokens = tokens;
    this.isUnicode = isUnicode;
  }

  /** Parses alternatives up to the closing parenthesis or the end. */
  alternatives(): RegExpNode {
    const parts = [this.sequence()];
    while (this.tokens[this.at] === '|') {
      this.at += 1;
      parts.push(this.sequence());
    }
    return parts.length === 1 ? (parts[0] as RegExpNode) : { type: 'choice', parts };
  }

  private sequence(): RegExpNode {
    const parts: RegExpNode[] = [];
    while (!/^[|)]$/.test(this.tokens[this.at] ?? ')')) parts.push(this.repeated(this.term()));
    return { type: 'sequence', parts };
  }

  private term(): RegExpNode {
    const first = this.tokens[this.at++] as string;
    if (!first.startsWith('(')) return this.atom(first);
    const kind = /^\(\?(<?[=!])$/.exec(first)?.[1];
    const isCapture = kind === undefined && first !== '(?:';
    const group = isCapture ? this.names.push(/<(.+)>/.exec(first)?.[1]) : 0;
    const of = this.nesting.within(() => this.alternatives());
    this.at += 1;
    if (kind !== undefined) return { type: 'look', kind, of };
    return isCapture ? { type: 'group', group, of } : of;
  }

  private atom(first: string): RegExpNode {
    const [, number, to = number] = /^\\(?:([1-9])|k<(\w+)>)$/.exec(first) ?? [];
    if (to !== undefined) return { type: 'reference', to };
    // With the `u` flag, a surrogate pair is one character.
    const isPair = this.isUnicode && /^[\ud800-\udbff]$/.test(first);
    return { type: 'atom', source: isPair ? first + (this.tokens[this.at++] ?? '') : first };
  }

  private repeated(of: RegExpNode): RegExpNode {
    const text = this.tokens[this.at] ?? '';
    if (!wholeQuantifier.test(text)) return of;
    this.at += 1;
    const [least, most] = boundsOf(text);
    return { type: 'repeat', least, most, isLazy: text.length > 1 && text.endsWith('?'), of };
  }
}

function boundsOf(text: string): readonly [least: number, most: number] {
  if (text.startsWith('*')) return [0, Infinity];
  if (text.startsWith('+')) return [1, Infinity];
  if (text.startsWith('?')) return [0, 1];
  const [least = '', most = least] = text.replace(/[{}?]/g, '').split(',');
  return [Number(least), most === '' ? Infinity : Number(most)];
}
