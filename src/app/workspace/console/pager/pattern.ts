/** The pager's search patterns: extended regular expressions, which a leading `!` inverts. */
import { LimitError } from '../../../../kernel/limits.ts';
import { linearRegExp } from '../../../../kernel/regexp/linear.ts';
import { posixToRegExpSource } from '../../../../lib/posix-regexp.ts';
import type { Span } from './line-layout.ts';

export class Pattern {
  readonly source: string;
  readonly #regExp: RegExp;

  /** Throws if the pattern is invalid. With the flag `i`, only a pattern in lower case ignores case. */
  constructor(source: string, flags: ReadonlySet<string>) {
    const ignoresCase = flags.has('I') || (flags.has('i') && source === source.toLowerCase());
    this.source = source;
    this.#regExp = linearRegExp(
      posixToRegExpSource(source.replace(/^!/, ''), true),
      ignoresCase ? 'gi' : 'g',
    );
  }

  test(text: string): boolean {
    return this.spansIn(text, 1).length > 0 !== this.source.startsWith('!');
  }

  /** Returns the matches that are found within the engine's step limit. */
  spansIn(text: string, most = 5000): Span[] {
    const spans: Span[] = [];
    try {
      for (let from = 0; spans.length < most && from <= text.length;) {
        this.#regExp.lastIndex = from;
        const found = this.#regExp.exec(text);
        if (found === null) break;
        spans.push([found.index, found.index + found[0].length]);
        from = found.index + (found[0].length || 1);
      }
    } catch (problem) {
      if (!(problem instanceof LimitError)) throw problem;
    }
    return spans;
  }
}
