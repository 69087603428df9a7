import type { CM5RangeInterface as Selection, Pos } from '@replit/codemirror-vim-core';
import { indentOf } from './indentation.ts';

export const comparePositions = (a: Pos, b: Pos): number => a.line - b.line || a.ch - b.ch;

export const ordered = ({ anchor, head }: Selection): [Pos, Pos] =>
  comparePositions(anchor, head) <= 0 ? [anchor, head] : [head, anchor];

/** A position that moves with the text. It is lost when its line is deleted. */
export interface Bookmark {
  find(): Pos | undefined;
  clear(): void;
}

interface UndoStep {
  readonly lines: string[];
  readonly cursor: Pos;
}

const UNDO_LEVELS = 1000;

/**
 * The text, selections, marks and undo history, under the names by which the engine calls them.
 * A command may make thousands of edits here, and Monaco gets them as one.
 */
export class TextBuffer {
  lines: string[];
  #selections: Selection[] = [{ anchor: { line: 0, ch: 0 }, head: { line: 0, ch: 0 } }];
  #primary = 0;
  #lastEdit: Pos = { line: 0, ch: 0 };
  #isStepOpen = false;
  readonly #marks = new Map<Bookmark, Pos>();
  readonly #done: UndoStep[] = [];
  readonly #undone: UndoStep[] = [];

  constructor(text: string) {
    this.lines = text.split('\n');
  }

  readonly firstLine = (): number => 0;
  readonly lastLine = (): number => this.lines.length - 1;
  readonly lineCount = (): number => this.lines.length;
  readonly getLine = (line: number): string => this.lines[line] ?? '';
  readonly getValue = (): string => this.lines.join('\n');
  readonly getLastEditEnd = (): Pos => this.clipPos(this.#lastEdit);
  readonly lineEnd = (line: number): Pos => ({ line, ch: this.getLine(line).length });

  /** Returns the first position after a line's indentation. */
  textStart(wanted: number): Pos {
    const { line } = this.clipPos({ line: wanted, ch: 0 });
    return { line, ch: indentOf(this.getLine(line)).length };
  }

  clipPos({ line, ch }: Pos): Pos {
    if (line < 0) return { line: 0, ch: 0 };
    if (line > this.lastLine()) return this.lineEnd(this.lastLine());
    const text = this.getLine(line);
    const column = Math.max(0, Math.min(ch ?? Infinity, text.length));
    return { line, ch: /[\udc00-\udfff]/.test(text.charAt(column)) ? column + 1 : column };
  }

  indexFromPos(position: Pos): number {
    const { line, ch } = this.clipPos(position);
    return this.lines.slice(0, line).reduce((sum, text) => sum + text.length + 1, ch);
  }

  /** Returns the position that is `index` characters after `origin`. */
  posFromIndex(index: number, origin: Pos = { line: 0, ch: 0 }): Pos {
    let [line, ch] = [origin.line, origin.ch + index];
    while (line < this.lastLine() && ch > this.getLine(line).length)
      ch -= this.getLine(line++).length + 1;
    return this.clipPos({ line, ch });
  }

  getRange(anchor: Pos, head: Pos): string {
    const [from, to] = ordered(this.#clip({ anchor, head }));
    return [...this.lines.slice(from.line, to.line), this.getLine(to.line).slice(0, to.ch)]
      .join('\n')
      .slice(from.ch);
  }

  replaceRange(text: string, anchor: Pos, head: Pos = anchor): void {
    const [from, to] = ordered(this.#clip({ anchor, head }));
    if (text === '' && comparePositions(from, to) === 0) return;
    this.#openUndoStep();
    const tail = this.getLine(to.line).slice(to.ch);
    const added = (this.getLine(from.line).slice(0, from.ch) + text + tail).split('\n');
    if (added.length === 1) this.lines.splice(from.line, to.line - from.line + 1, ...added);
    else this.lines = this.lines.slice(0, from.line).concat(added, this.lines.slice(to.line + 1));
    const end = this.lineEnd(from.line + added.length - 1);
    end.ch -= tail.length;
    const move = (at: Pos): Pos => {
      if (comparePositions(at, from) < 0) return at;
      if (comparePositions(at, to) <= 0) return end;
      return {
        line: at.line + end.line - to.line,
        ch: at.line === to.line ? at.ch + end.ch - to.ch : at.ch,
      };
    };
    const reach = end.line === to.line ? to.line : Infinity;
    for (const each of this.#selections) {
      if (each.anchor.line >= from.line && each.anchor.line <= reach)
        each.anchor = move(each.anchor);
      if (each.head.line >= from.line && each.head.line <= reach) each.head = move(each.head);
    }
    this.#lastEdit = end;
    // As in vim, a mark keeps its column, and stays on a line to which others are appended.
    if (end.line === to.line) return;
    for (const at of this.#marks.values()) {
      if (at.line > from.line || (at.line === from.line && from.ch === 0 && tail !== ''))
        at.line = end.line + Math.max(0, at.line - to.line);
    }
  }

  deleteLines(first: number, last: number): void {
    this.#marks.forEach(({ line }, mark) => line >= first && line <= last && mark.clear());
    const from = last >= this.lastLine() ? this.lineEnd(first - 1) : { line: first, ch: 0 };
    this.replaceRange('', from, { line: last + 1, ch: 0 });
    this.setCursor(this.textStart(first));
  }

  /** Inserts lines below a line, or at the top for -1, and moves to the last of them. */
  insertLines(below: number, lines: readonly string[]): void {
    const text = lines.join('\n');
    this.replaceRange(below < 0 ? `${text}\n` : `\n${text}`, this.lineEnd(below));
    this.setCursor(this.textStart(below + lines.length));
  }

  readonly listSelections = (): Selection[] => this.#selections.map((each) => this.#clip(each));
  readonly getSelections = (): string[] =>
    this.#selections.map(({ anchor, head }) => this.getRange(anchor, head));
  readonly getSelection = (): string => this.getSelections().join('\n');
  readonly setSelection = (anchor: Pos, head: Pos): void => this.setSelections([{ anchor, head }]);

  setSelections(selections: readonly Selection[], primary = 0): void {
    this.#selections = selections.map((each) => this.#clip(each));
    this.#primary = primary;
  }

  replaceSelections(texts: readonly string[]): void {
    for (const [index, { anchor, head }] of [...this.#selections.entries()].reverse())
      this.replaceRange(texts[index] ?? '', anchor, head);
  }

  getCursor(side: 'head' | 'anchor' | 'start' | 'end' = 'head'): Pos {
    const selection = this.#clip(this.#selections[this.#primary] as Selection);
    const [start, end] = ordered(selection);
    return { ...selection, start, end }[side];
  }

  setCursor(line: Pos | number, ch = 0): void {
    const position = typeof line === 'number' ? { line, ch } : line;
    this.setSelection(position, position);
  }

  setBookmark(position: Pos): Bookmark {
    const mark: Bookmark = {
      find: () => {
        const at = this.#marks.get(mark);
        return at && this.clipPos(at);
      },
      clear: () => void this.#marks.delete(mark),
    };
    this.#marks.set(mark, { ...position });
    return mark;
  }

  /** Makes the next edit start a new step for `u`. */
  closeUndoStep(): void {
    this.#isStepOpen = false;
  }

  readonly undo = (): boolean => this.#restore(this.#done, this.#undone);
  readonly redo = (): boolean => this.#restore(this.#undone, this.#done);

  #restore(from: UndoStep[], to: UndoStep[]): boolean {
    const step = from.pop();
    if (step === undefined) return false;
    to.push({ lines: this.lines, cursor: step.cursor });
    const growth = step.lines.length - this.lines.length;
    for (const at of this.#marks.values()) {
      if (at.line > step.cursor.line) at.line = Math.max(step.cursor.line, at.line + growth);
    }
    this.lines = step.lines;
    this.setCursor(step.cursor);
    this.closeUndoStep();
    return true;
  }

  #openUndoStep(): void {
    if (this.#isStepOpen) return;
    this.#isStepOpen = true;
    this.#undone.length = 0;
    this.#done.push({
      lines: [...this.lines],
      cursor: ordered(this.#selections[0] as Selection)[0],
    });
    if (this.#done.length > UNDO_LEVELS) this.#done.shift();
  }

  #clip({ anchor, head }: Selection): Selection {
    return { anchor: this.clipPos(anchor), head: this.clipPos(head) };
  }
}
