/** A pager's text, and the part of it that is on the screen. Only visited lines are laid out. */
import {
  drawSpan,
  fitEnd,
  inverse,
  parseLine,
  type Span,
  type StyledLine,
  widthOf,
  wrap,
} from './line-layout.ts';
import type { Pattern } from './pattern.ts';

/** A row of the screen: the index of a line, and of one of the rows into which it wraps. */
interface Position {
  readonly line: number;
  readonly row: number;
}

const NUMBER_WIDTH = 8;

export class Viewport {
  /** The letters of less's options that are on. */
  readonly flags: Set<string>;
  columns = 80;
  height = 23;
  /** The number of columns that are scrolled out to the left. */
  shift = 0;
  filter: Pattern | undefined;
  /** The last line is unfinished, and does not count while it is empty. */
  readonly #lines = [''];
  #anchor: Position = { line: 0, row: 0 };
  #wrapped: { raw: string | undefined; key: string; spans: readonly Span[] } | undefined;

  constructor(flags: string) {
    this.flags = new Set(flags.replace('r', 'R'));
  }

  append(text: string): void {
    for (const line of `${this.#lines.pop() ?? ''}${text}`.split('\n')) this.#lines.push(line);
  }

  get lineCount(): number {
    return this.#lines.length - Number(this.#lines.at(-1) === '');
  }

  get #width(): number {
    return Math.max(2, this.columns - (this.flags.has('N') ? NUMBER_WIDTH : 0));
  }

  get #isChopped(): boolean {
    return this.flags.has('S') || this.shift > 0;
  }

  #line(index: number): StyledLine {
    return parseLine(this.#lines[index] ?? '', this.flags.has('R'));
  }

  #spans(index: number): readonly Span[] {
    const raw = this.#lines[index];
    const key = [this.#width, this.shift, ...this.flags].join();
    if (this.#wrapped?.key !== key || this.#wrapped.raw !== raw) {
      const { text } = this.#line(index);
      this.#wrapped = {
        raw,
        key,
        spans: this.#isChopped ? [this.#chop(text)] : wrap(text, this.#width),
      };
    }
    return this.#wrapped.spans;
  }

  /** Returns the visible part of an unwrapped line. If more follows, a column stays free for `>`. */
  #chop(text: string): Span {
    const from = fitEnd(text, 0, this.shift);
    const isCut = fitEnd(text, from, this.#width) < text.length;
    return [from, fitEnd(text, from, this.#width - Number(isCut))];
  }

  /** Returns the nearest line from `from` on that passes the filter, and that matches if there is a pattern. */
  find(from: number, direction: number, pattern?: Pattern): number | undefined {
    for (let line = from; line >= 0 && line < this.lineCount; line += direction) {
      if ([this.filter, pattern].every((each) => each?.test(this.#line(line).text) ?? true))
        return line;
    }
    return undefined;
  }

  #step(from: Position, direction: number): Position | undefined {
    const row = from.row + direction;
    if (row >= 0 && row < this.#spans(from.line).length) return { line: from.line, row };
    const line = this.find(from.line + direction, direction);
    if (line === undefined) return undefined;
    return { line, row: direction > 0 ? 0 : this.#spans(line).length - 1 };
  }

  /** Returns up to `count` rows, starting with the top one. */
  #walk(count: number, direction: number): Position[] {
    const line = this.find(this.#anchor.line, 1) ?? this.find(this.lineCount - 1, -1);
    if (line === undefined) return [];
    const rows = [{ line, row: Math.min(this.#anchor.row, this.#spans(line).length - 1) }];
    while (rows.length < count) {
      const next = this.#step(rows.at(-1) as Position, direction);
      if (next === undefined) break;
      rows.push(next);
    }
    return rows;
  }

  /** The indexes of the first and the last line on the screen. */
  get range(): readonly [first: number, last: number] {
    const rows = this.#walk(this.height, 1);
    return [rows[0]?.line ?? -1, rows.at(-1)?.line ?? -1];
  }

  get isAtEnd(): boolean {
    return this.#walk(this.height + 1, 1).length <= this.height;
  }

  /** Scrolls by rows, and stops when the first or the last row is on the screen. */
  scroll(by: number): void {
    const top =
      by < 0 ? this.#walk(1 - by, -1).at(-1) : this.#walk(by + this.height, 1).at(-this.height);
    this.#anchor = top ?? this.#anchor;
  }

  /** Puts a line at the top. If its first match would be off the screen, scrolls on to it. */
  goTo(line: number, pattern?: Pattern): void {
    if (line >= this.lineCount) return this.goToEnd();
    this.#anchor = { line, row: 0 };
    const { text } = this.#line(line);
    const [match] = pattern?.spansIn(text, 1) ?? [];
    if (match === undefined) return;
    const row = this.#spans(line).findIndex(([from, to]) => from <= match[0] && match[0] < to);
    if (row >= this.height) this.#anchor = { line, row };
    if (row < 0 && this.#isChopped)
      this.shift = Math.max(0, widthOf(text.slice(0, match[0])) - Math.floor(this.#width / 2));
  }

  goToEnd(): void {
    if (this.lineCount === 0) return;
    this.#anchor = { line: this.lineCount - 1, row: Infinity };
    this.#anchor = this.#walk(this.height, -1).at(-1) ?? { line: 0, row: 0 };
  }

  /** Returns the rows on the screen. At the end of the text there may be fewer than its height. */
  draw(highlighted: Pattern | undefined): string[] {
    let matches: readonly Span[] = [];
    return this.#walk(this.height, 1).map(({ line, row }, index) => {
      const styled = this.#line(line);
      const span = this.#spans(line)[row] as Span;
      if (row === 0 || index === 0) matches = highlighted?.spansIn(styled.text) ?? [];
      const number = this.flags.has('N') ? `${line + 1} `.padStart(NUMBER_WIDTH) : '';
      const isCut = this.#isChopped && span[1] < styled.text.length;
      return number + drawSpan(styled, span, matches) + (isCut ? inverse('>') : '');
    });
  }
}
