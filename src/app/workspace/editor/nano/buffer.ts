/** nano's movements and edits. All positions are offsets in the text. */
import type { NanoSettings } from './settings.ts';

/** The text area that shows the file. */
export interface TextArea {
  readonly text: string;
  readonly cursor: number;
  /** The other end of the selection. */
  readonly anchor: number;
  readonly rows: number;
  select(anchor: number, cursor: number): void;
  replace(from: number, to: number, text: string): void;
  /** Ends the group of edits that one undo reverts. */
  endUndoGroup(): void;
  undo(): void;
  redo(): void;
}

export class NanoBuffer {
  /** Whether movements extend the selection: after M-A, or with Shift. */
  isMarked = false;
  isShifted = false;
  cutText = '';
  /** Where the last cut or copy of a line ended. Another one from there adds to it. */
  cutAt: number | undefined;
  readonly area: TextArea;
  readonly #settings: NanoSettings;
  /** The column that vertical movements return to, while the cursor is where they left it. */
  #goal = { at: -1, column: 1 };

  constructor(area: TextArea, settings: NanoSettings) {
    this.area = area;
    this.#settings = settings;
  }

  lineStart(at = this.area.cursor): number {
    return this.area.text.slice(0, at).lastIndexOf('\n') + 1;
  }

  lineEnd(at = this.area.cursor): number {
    return `${this.area.text}\n`.indexOf('\n', at);
  }

  /** The cursor's line and column, counted from 1. */
  get position(): { readonly line: number; readonly column: number } {
    const { text, cursor } = this.area;
    return {
      line: text.slice(0, cursor).split('\n').length,
      column: cursor - this.lineStart() + 1,
    };
  }

  get region(): readonly [number, number] | undefined {
    const { anchor, cursor } = this.area;
    return anchor === cursor ? undefined : [Math.min(anchor, cursor), Math.max(anchor, cursor)];
  }

  /** Returns the position one character before or after the cursor. */
  beside(direction: 1 | -1): number {
    const { text, cursor } = this.area;
    const isPair = (text.codePointAt(direction > 0 ? cursor : cursor - 2) ?? 0) > 0xffff;
    return Math.max(0, Math.min(text.length, cursor + direction * (isPair ? 2 : 1)));
  }

  moveTo(at: number): void {
    this.area.select(this.isMarked || this.isShifted ? this.area.anchor : at, at);
  }

  /** Moves to a line and column. A negative line counts from the end. */
  goTo(line: number, column = 1): void {
    const lines = this.area.text.split('\n');
    const index = Math.max(
      0,
      Math.min(lines.length - 1, line < 0 ? lines.length + line : line - 1),
    );
    const start = lines.slice(0, index).reduce((sum, each) => sum + each.length + 1, 0);
    this.moveTo(Math.min(start + Math.max(0, column - 1), this.lineEnd(start)));
  }

  moveLines(count: number): void {
    const { column } = this.#goal.at === this.area.cursor ? this.#goal : this.position;
    this.goTo(Math.max(1, this.position.line + count), column);
    this.#goal = { at: this.area.cursor, column };
  }

  /** Returns the start of the next or the previous word. */
  wordStart(direction: 1 | -1): number {
    const { text, cursor } = this.area;
    const starts = [...text.matchAll(/[\p{L}\p{N}]+/gu)].map(({ index }) => index);
    return direction > 0
      ? (starts.find((at) => at > cursor) ?? text.length)
      : (starts.findLast((at) => at < cursor) ?? 0);
  }

  /** Replaces a range and moves behind it. As in nano, an empty line always follows the text. */
  replace(from: number, to: number, text: string): void {
    const { area } = this;
    const isLast =
      to === area.text.length && /[^\n]/.test(text.at(-1) ?? area.text[from - 1] ?? '');
    area.replace(from, to, isLast ? `${text}\n` : text);
    this.isMarked = false;
    area.select(from + text.length, from + text.length);
  }

  insert(text: string): void {
    this.replace(this.area.cursor, this.area.cursor, text);
  }

  deleteTo(at: number): void {
    this.replace(Math.min(at, this.area.cursor), Math.max(at, this.area.cursor), '');
  }

  breakLine(): void {
    const { text, cursor } = this.area;
    const before = text.slice(this.lineStart(), cursor);
    const indent = this.#settings.autoindent ? before.replace(/\S.*/, '') : '';
    this.replace(indent === before ? this.lineStart() : cursor, cursor, `\n${indent}`);
  }

  tab(): void {
    const { tabsize, tabstospaces } = this.#settings;
    if (this.region) this.indent();
    else
      this.insert(
        tabstospaces ? ' '.repeat(tabsize - ((this.position.column - 1) % tabsize)) : '\t',
      );
  }

  /** Cuts or copies the marked text, or else the cursor's line. */
  cut(isCopy: boolean): void {
    const { region, area } = this;
    const [from, to] = region ?? [this.lineStart(), Math.min(area.text.length, this.lineEnd() + 1)];
    if (from === to) return;
    this.cutText =
      (!region && this.cutAt === area.cursor ? this.cutText : '') + area.text.slice(from, to);
    this.isMarked = false;
    if (isCopy) this.moveTo(region ? area.cursor : to);
    else this.replace(from, to, '');
    this.cutAt = region ? undefined : area.cursor;
  }

  indent(): void {
    const { tabsize, tabstospaces } = this.#settings;
    this.#changeLines((line) => line && (tabstospaces ? ' '.repeat(tabsize) : '\t') + line);
  }

  unindent(): void {
    const { tabsize } = this.#settings;
    const step = new RegExp(`^( {0,${tabsize - 1}}\t| {1,${tabsize}})`);
    this.#changeLines((line) => line.replace(step, ''));
  }

  toggleComment(): void {
    this.#changeLines((line, all) =>
      all.every((each) => /^(#|$)/.test(each)) ? line.slice(1) : `#${line}`,
    );
  }

  /** Changes the start of each marked line, or of the cursor's, and keeps the mark. */
  #changeLines(change: (line: string, all: readonly string[]) => string): void {
    const { text, anchor, cursor } = this.area;
    const [first, last] = this.region ?? [cursor, cursor + 1];
    const [from, to] = [this.lineStart(first), this.lineEnd(last - 1)];
    const lines = text.slice(from, to).split('\n');
    const changed = lines.map((line) => change(line, lines));
    const moved = (at: number): number => {
      let [start, shift] = [from, 0];
      for (const [index, line] of lines.entries()) {
        if (at > start) shift += Math.max(start - at, (changed[index] ?? '').length - line.length);
        start += line.length + 1;
      }
      return at + shift;
    };
    this.area.replace(from, to, changed.join('\n'));
    this.area.select(moved(anchor), moved(cursor));
  }
}
