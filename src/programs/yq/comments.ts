/** Finds the comments between the tokens of a YAML text, and holds them until a node takes them. */
import type { Token } from '../../lib/yaml/tokens.ts';
import type { Node } from './node.ts';

interface Comment {
  /** The comment with its `#`, and a newline if a blank line follows. */
  readonly text: string;
  readonly column: number;
  readonly isAfterBlankLine: boolean;
}

const blankLineBefore = /(?<=\n[^\S\n]*\n[^\S\n]*)/y;
/** A block scalar keeps the first blank line after it, so a second is needed. */
const twoBlankLinesBefore = /(?<=(?:\n[^\S\n]*){3})/y;
const blankLineAfter = /\n[^\S\n]*\n/y;

const isQuoted = ({ kind }: Token): boolean => kind === 'single' || kind === 'double';

export class Comments {
  /** The node that gets a comment at the end of the current line. */
  lineOwner: Node | undefined;
  private readonly text: string;
  private readonly free: Comment[] = [];
  private token: Token;

  constructor(text: string, first: Token) {
    this.text = text.replaceAll('\r\n', '\n');
    // An empty token at the start, so that the text before the first one is a gap too.
    this.token = { ...first, kind: '---', start: 0, end: 0, next: first };
  }

  /** Collects the comments up to a token. */
  advanceTo({ start }: Token): void {
    for (; this.token.next && this.token.start < start; this.token = this.token.next) {
      const { kind, end, next } = this.token;
      const gap = this.text.slice(end, next.start);
      if (['-', '[', '{'].includes(kind)) this.lineOwner = undefined;
      if (!gap.includes('#')) continue;
      const mayTouch = isQuoted(this.token) || !/\S/.test(this.text.charAt(end - 1));
      for (const found of gap.matchAll(mayTouch ? /#[^\n]*/g : /(?<=\s)#[^\n]*/g))
        this.add(found[0], end + found.index);
    }
  }

  /** Returns the comment in the header of a block scalar. */
  inHeader({ start, end }: Token): string | undefined {
    return /^[-+|>\d]+[ \t]*(#.*)/.exec(this.text.slice(start, end))?.[1];
  }

  /** Removes the first free comments, by default all, and returns their text. */
  take(count = this.free.length): string | undefined {
    if (count === 0) return undefined;
    return this.free
      .splice(0, count)
      .map(({ text }) => text)
      .join('\n');
  }

  /** Takes the free comments that belong to the end of a block in the given column. */
  takeFoot(column: number): string | undefined {
    const end = this.free.findIndex((one) =>
      column === 0 ? one.isAfterBlankLine : one.column < column,
    );
    return this.take(end < 0 ? undefined : end)?.trimEnd();
  }

  private add(comment: string, start: number): void {
    const before = this.text.slice(this.text.lastIndexOf('\n', start) + 1, start);
    const followsBlockScalar =
      start === this.token.end && ['literal', 'folded'].includes(this.token.kind);
    // U+2028 can end a block scalar in the middle of a line. The rest of that line is not kept.
    if (followsBlockScalar && before.trim() !== '') return;
    const text = comment.trimEnd();
    // A comment after a lone unquoted token in column 0, such as `---`, counts as a line of its own.
    const isAlone =
      before.trim() === '' || (this.token.start === start - before.length && !isQuoted(this.token));
    if (this.lineOwner !== undefined && !isAlone) this.lineOwner.line = text;
    else
      this.free.push({
        text: this.matchesAt(blankLineAfter, start + comment.length) ? `${text}\n` : text,
        column: before.length,
        isAfterBlankLine: this.matchesAt(
          followsBlockScalar ? twoBlankLinesBefore : blankLineBefore,
          start,
        ),
      });
  }

  private matchesAt(pattern: RegExp, offset: number): boolean {
    pattern.lastIndex = offset;
    return pattern.test(this.text);
  }
}
