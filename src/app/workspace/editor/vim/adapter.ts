/** The parts of CodeMirror 5's interface that the engine needs beside the text. */
import {
  type CM5RangeInterface as Selection,
  type CodeMirrorConstructor,
  initVim,
  type Pos,
  type Vim,
  type vimState,
} from '@replit/codemirror-vim-core';
import { TextBuffer } from './buffer.ts';
import type { OptionValues } from './options.ts';
import { StringStream } from './string-stream.ts';

/** The window onto the text, in pixels. Lines count from 0. */
export interface Viewport {
  measure(): { readonly top: number; readonly clientHeight: number; readonly lineHeight: number };
  topOf(line: number): number;
  scrollTo(top: number): void;
}

/** The engine's requests that go beyond the text. */
export interface AdapterHooks {
  readonly options: OptionValues;
  readonly viewport: Viewport;
  /** Handles a key of insert mode, or inserts a text, when the engine repeats it. */
  repeatKey(key: string): void;
  repeatText(text: string): void;
  notify(message: string): void;
  /** Asks for a search pattern. `jump` completes the pending command. */
  askPattern(jump: () => void): void;
}

interface SearchCursor {
  find(isBackward?: boolean): RegExpExecArray | undefined;
  findNext(): RegExpExecArray | undefined;
  findPrevious(): RegExpExecArray | undefined;
  from(): Pos | undefined;
  to(): Pos | undefined;
}

const ignore = (): void => {};

export class Adapter extends TextBuffer {
  readonly state = {} as { vim: vimState; overwrite?: boolean };
  readonly curOp = {};
  readonly hooks: AdapterHooks;

  constructor(text: string, hooks: AdapterHooks) {
    super(text);
    this.hooks = hooks;
  }

  // The view draws the state after each key, and typing.ts records inserts, so these have no work.
  readonly on = ignore;
  readonly off = ignore;
  readonly setOption = ignore;
  readonly getInputField = ignore;

  readonly operation = <Result>(run: () => Result): Result => run();

  readonly toggleOverwrite = (isOn: boolean): void => void (this.state.overwrite = isOn);
  readonly replaceSelection = (text: string): void => this.hooks.repeatText(text);
  readonly openDialog = (_template: Node, close: (text: string) => void): void =>
    this.hooks.askPattern(() => close(''));
  readonly openNotification = (template: Node): void =>
    this.hooks.notify(template.firstChild?.textContent ?? '');

  /** Returns `string` between two quotes, so that the engine can tell an opening from a closing one. */
  getTokenTypeAt({ line, ch }: Pos): string {
    const strings = [...this.getLine(line).matchAll(/"(\\.|[^"\\])*"|'[^']*'/g)];
    return strings.some(({ index, 0: text }) => index < ch && ch < index + text.length)
      ? 'string'
      : '';
  }

  getOption(name: string): number | boolean | undefined {
    const { tabstop, expandtab } = this.hooks.options;
    return { firstLineNumber: 1, tabSize: tabstop, indentWithTabs: !expandtab }[name];
  }

  /** Sets the selections. For an insert in a block, `A` pads short lines, and `I` skips them. */
  override setSelections(selections: readonly Selection[], primary = 0): void {
    const { insertMode, lastEditActionCommand: action } = this.state.vim;
    if (!insertMode || selections.length === 1) return super.setSelections(selections, primary);
    const isAppending = action ? action.actionArgs?.insertAt === 'endOfSelectedArea' : false;
    const kept = selections.filter(({ head: { line, ch } }, index) => {
      const missing = ch - this.getLine(line).length;
      if (isAppending && missing > 0 && ch < Infinity)
        this.replaceRange(' '.repeat(missing), this.lineEnd(line));
      return index === 0 || (line <= this.lastLine() && (isAppending || missing <= 0));
    });
    return super.setSelections(kept);
  }

  /** Moves the cursor for `g0` and `g$`. */
  execCommand(name: 'goLineLeft' | 'goLineRight'): void {
    this.setCursor(this.getCursor().line, name === 'goLineLeft' ? 0 : Infinity);
  }

  getSearchCursor(query: RegExp, start: Pos): SearchCursor {
    const matches = [...this.getValue().matchAll(query.global ? query : new RegExp(query, 'gm'))];
    const offset = this.indexFromPos(start);
    let match: RegExpExecArray | undefined;
    const find = (isBackward = false): RegExpExecArray | undefined =>
      (match = isBackward
        ? matches.findLast(({ index }) => index < (match?.index ?? offset))
        : matches.find(({ index }) => index > (match?.index ?? offset - 1)));
    return {
      find,
      findNext: () => find(),
      findPrevious: () => find(true),
      from: () => match && this.posFromIndex(match.index),
      to: () => match && this.posFromIndex(match.index + match[0].length),
    };
  }

  /** Finds the nearest bracket that has no partner between it and `start`. */
  scanForBracket(
    start: Pos,
    step: number,
    _style: unknown,
    { bracketRegex }: { bracketRegex: RegExp },
  ): { pos: Pos } | undefined {
    const text = this.getValue();
    let depth = 0;
    for (
      let at = this.indexFromPos(start) + Math.min(step, 0);
      at >= 0 && at < text.length;
      at += step
    ) {
      if (!bracketRegex.test(text.charAt(at))) continue;
      depth += '([{<'.includes(text.charAt(at)) ? step : -step;
      if (depth < 0) return { pos: this.posFromIndex(at) };
    }
    return undefined;
  }

  findMatchingBracket(
    { line, ch }: Pos,
    config: { bracketRegex: RegExp },
  ): { to: Pos | undefined } {
    const opens = '([{'.includes(this.getLine(line).charAt(ch));
    return {
      to: this.scanForBracket({ line, ch: opens ? ch + 1 : ch }, opens ? 1 : -1, undefined, config)
        ?.pos,
    };
  }

  readonly getScrollInfo = (): ReturnType<Viewport['measure']> => this.hooks.viewport.measure();
  readonly defaultTextHeight = (): number => this.getScrollInfo().lineHeight;
  readonly scrollTo = (_left: unknown, top: number): void => this.hooks.viewport.scrollTo(top);

  charCoords({ line, ch }: Pos): { left: number; top: number; bottom: number } {
    const top = this.hooks.viewport.topOf(line);
    return { left: ch, top, bottom: top + this.defaultTextHeight() };
  }

  coordsChar({ top }: { top: number }): Pos {
    return this.textStart(
      this.lines.findLastIndex((_, line) => this.hooks.viewport.topOf(line) <= top),
    );
  }

  findPosV({ line, ch }: Pos, amount: number, unit: 'line' | 'page'): Pos & { hitSide: boolean } {
    const { clientHeight, lineHeight } = this.getScrollInfo();
    const target =
      line +
      amount * (unit === 'page' ? Math.max(1, Math.floor(clientHeight / lineHeight) - 2) : 1);
    return { line: target, ch, hitSide: target < 0 || target > this.lastLine() };
  }
}

class Position {
  line: number;
  ch: number;

  constructor(line: number, ch: number) {
    this.line = line;
    this.ch = ch;
  }
}

/** Creates an engine with registers and histories of its own. */
export function createEngine(adapter: Adapter): Vim {
  const { hooks } = adapter;
  const events = new EventTarget();
  return initVim({
    Pos: Position,
    StringStream,
    isWordChar: (character: string) => /[\p{L}\d_]/u.test(character),
    on: (_: unknown, type: string, listener: () => void) => events.addEventListener(type, listener),
    off: (_: unknown, type: string, listener: () => void) =>
      events.removeEventListener(type, listener),
    signal: (_: unknown, type: string) => events.dispatchEvent(new Event(type)),
    lookupKey: (key: string) => hooks.repeatKey(key),
    commands: {
      undo: () => adapter.undo() || hooks.notify('Already at oldest change'),
      redo: () => adapter.redo() || hooks.notify('Already at newest change'),
      newlineAndIndent: () => hooks.repeatKey('<CR>'),
    },
  } as unknown as CodeMirrorConstructor);
}
