import type { InsertModeChanges, Pos } from '@replit/codemirror-vim-core';
import type { VimContext } from './context.ts';
import { NotSimulatedError } from './errors.ts';
import {
  blanks,
  indentOf,
  shiftedIndent,
  shiftWidth,
  widthOf,
  yamlColumn,
  yamlListIndent,
} from './indentation.ts';
import { isCharacter } from './key-names.ts';

const EDITING_KEYS = new Set([
  '<CR>',
  '<Tab>',
  '<BS>',
  '<Del>',
  '<C-w>',
  '<C-u>',
  '<C-t>',
  '<C-d>',
]);

/** The keys of insert mode, which the engine leaves to its editor. */
export class Typing {
  readonly #vim: VimContext;
  /** The line that so far has only automatic indentation. */
  #freshLine: number | undefined;
  /** The start of the typed text, at which Ctrl+W and Ctrl+U stop once. */
  #start: Pos | undefined;
  #overwritten: string[] = [];
  #hasMoved = false;

  constructor(vim: VimContext) {
    this.#vim = vim;
  }

  press(key: string): void {
    const { engine, cm } = this.#vim;
    if (isCharacter(key)) this.type(key);
    else if (key === '<Esc>' || key === '<C-c>') this.#leave();
    else if (key === '<C-o>' || key === '<Ins>') engine.handleKey(cm, key, 'user');
    else if (EDITING_KEYS.has(key)) {
      this.#record(new engine.InsertModeKey(key, new KeyboardEvent('keydown')));
      this.edit(key);
    } else this.#move(key);
  }

  /** Inserts text, and records it for `.`. */
  type(text: string): void {
    this.#record(text);
    this.insert(text);
  }

  insert(text: string): void {
    const { buffer } = this.#vim;
    this.#start ??= buffer.getCursor();
    if (text === '-' && this.#freshLine !== undefined && this.#isYaml('indent')) {
      const indent = yamlListIndent(buffer.lines.slice(0, this.#freshLine));
      if (indent !== undefined) this.#setIndent(this.#freshLine, indent);
    }
    this.#freshLine = undefined;
    for (const { head } of buffer.listSelections().reverse()) {
      const end = buffer.state.overwrite ? { ...head, ch: head.ch + text.length } : head;
      if (buffer.state.overwrite) this.#overwritten.push(buffer.getRange(head, end));
      buffer.replaceRange(text, head, end);
    }
  }

  edit(key: string): void {
    const { buffer, options } = this.#vim;
    if (key === '<CR>') return this.#breakLine();
    this.#freshLine = undefined;
    for (const { head } of buffer.listSelections().reverse()) {
      if (key === '<Tab>') this.#moveToTabStop(head, 1);
      else if (key === '<Del>')
        buffer.replaceRange('', head, buffer.posFromIndex(buffer.indexFromPos(head) + 1));
      else if (key === '<C-t>' || key === '<C-d>') {
        const rounding = { ...options.values, shiftround: true };
        this.#setIndent(
          head.line,
          shiftedIndent(buffer.getLine(head.line), 0, key === '<C-t>' ? 1 : -1, rounding),
        );
      } else this.#erase(key, head);
    }
  }

  /** Indents a new line beside the line `origin`, or one that replaces it, and puts the cursor there. */
  startLine(line: number, origin: string, isNew = true): void {
    const {
      buffer,
      options: { values },
    } = this.#vim;
    const comment = isNew && this.#isYaml('plugin') ? /^\s*#\s*/.exec(origin)?.[0] : undefined;
    let column: number | undefined;
    if (this.#isYaml('indent') && isNew) column = yamlColumn(buffer.lines.slice(0, line), values);
    else if (values.autoindent || values.smartindent || this.#isYaml('indent'))
      column = widthOf(indentOf(origin), values);
    const start = comment ?? blanks(0, column ?? 0, values);
    if (comment !== undefined || column !== undefined) this.#setIndent(line, start);
    buffer.setCursor(line, start.length);
    this.#freshLine = comment === undefined && start !== '' ? line : undefined;
  }

  /** Ends a run of typing. Automatic indentation that nothing follows is removed. */
  finish(): void {
    const line = this.#freshLine;
    if (line !== undefined && this.#vim.buffer.getLine(line).trim() === '')
      this.#setIndent(line, '');
    this.#freshLine = this.#start = undefined;
    this.#overwritten = [];
    this.#hasMoved = false;
  }

  /** Moves the cursor. Later typing is a new insert for `u` and `.`. */
  moveTo(position: Pos): void {
    this.finish();
    this.#hasMoved = true;
    this.#vim.buffer.setCursor(position);
    this.#vim.buffer.closeUndoStep();
  }

  #move(key: string): void {
    const { buffer } = this.#vim;
    const cursor = buffer.getCursor();
    const { line, ch } = cursor;
    const target = {
      '<Left>': { line, ch: buffer.getLine(line).slice(0, ch).search(/.?$/u) },
      '<Right>': { line, ch: ch + 1 },
      '<Up>': { line: Math.max(0, line - 1), ch },
      '<Down>': { line: Math.min(buffer.lastLine(), line + 1), ch },
      '<Home>': { line, ch: 0 },
      '<End>': buffer.lineEnd(line),
      '<PageUp>': buffer.findPosV(cursor, -1, 'page'),
      '<PageDown>': buffer.findPosV(cursor, 1, 'page'),
    }[key];
    if (target === undefined) throw new NotSimulatedError(key);
    if (target.line === line) this.#freshLine = undefined;
    this.moveTo(target);
  }

  #leave(): void {
    const { engine, buffer, cm } = this.#vim;
    const { lastEditActionCommand, sel } = buffer.state.vim;
    const wasBlock = buffer.listSelections().length > 1;
    if (wasBlock) this.#repeatInBlock();
    this.finish();
    const { line, ch } = buffer.getCursor();
    engine.handleKey(cm, '<Esc>', 'user');
    // The engine steps back by one code unit, which is half of an emoji.
    if (ch > 1 && (buffer.getLine(line).codePointAt(ch - 2) ?? 0) > 0xffff)
      buffer.setCursor(line, ch - 2);
    if (wasBlock && lastEditActionCommand)
      buffer.setCursor(buffer.getCursor().line, Math.min(sel.anchor.ch, sel.head.ch));
  }

  /** Applies the count of `4I`, which the engine reads as 2 in a block. */
  #repeatInBlock(): void {
    const state = this.#vim.buffer.state.vim;
    const { changes } = this.#vim.engine.getVimGlobalState_().macroModeState.lastInsertModeChanges;
    const typed = [...changes];
    for (let count = state.insertModeRepeat ?? 1; count > 1; count--) {
      for (const change of typed) {
        if (typeof change === 'string') this.type(change);
        else if ('keyName' in change) this.press(change.keyName);
      }
    }
    state.insertModeRepeat = 1;
  }

  #record(change: InsertModeChanges['changes'][number]): void {
    const { engine, buffer } = this.#vim;
    const recorded = engine.getVimGlobalState_().macroModeState.lastInsertModeChanges;
    if (this.#hasMoved) {
      Object.assign(recorded, { changes: [], visualBlock: 0 });
      buffer.state.vim.lastEditActionCommand = {
        keys: 'i',
        type: 'action',
        action: 'enterInsertMode',
      };
    }
    this.#hasMoved = false;
    // The engine counts a block that was selected upwards as negative.
    recorded.visualBlock = Math.abs(recorded.visualBlock ?? 0);
    recorded.changes.push(change);
  }

  #breakLine(): void {
    const { buffer } = this.#vim;
    const cursor = buffer.getCursor();
    const origin = buffer.getLine(cursor.line).slice(0, cursor.ch);
    buffer.replaceRange('\n', cursor);
    this.finish();
    this.startLine(cursor.line + 1, origin);
  }

  #erase(key: string, head: Pos): void {
    const { buffer } = this.#vim;
    const { line, ch } = head;
    const before = buffer.getLine(line).slice(0, ch);
    if (ch === 0) return buffer.replaceRange('', buffer.lineEnd(line - 1), head);
    if (key !== '<BS>') {
      const reach = Math.max(0, before.search(key === '<C-u>' ? /\S/ : /(\w+|[^\w\s]*)\s*$/));
      const stop = this.#start?.line === line && this.#start.ch < ch ? this.#start.ch : 0;
      return buffer.replaceRange('', { line, ch: Math.max(reach, stop) }, head);
    }
    const previous = { line, ch: before.search(/.$/su) };
    if (buffer.state.overwrite) {
      buffer.replaceRange(this.#overwritten.pop() ?? before.slice(previous.ch), previous, head);
      return buffer.setCursor(previous);
    }
    const followsTypedSpace =
      this.#start !== undefined && before.endsWith(' ') && this.#isAfterSpace();
    if (/[ \t]$/.test(before) && this.#softTab(before) > 0 && !followsTypedSpace)
      return this.#moveToTabStop(head, -1);
    return buffer.replaceRange('', previous, head);
  }

  /** Returns whether the key before this one was Space, which Backspace deletes alone. */
  #isAfterSpace(): boolean {
    return (
      this.#vim.engine.getVimGlobalState_().macroModeState.lastInsertModeChanges.changes.at(-2) ===
      ' '
    );
  }

  /** Returns the columns that Tab and Backspace cover after this text, or 0 for plain tabs. */
  #softTab(before: string): number {
    const { values } = this.#vim.options;
    return values.softtabstop < 0 || (values.smarttab && before.trim() === '')
      ? shiftWidth(values)
      : values.softtabstop;
  }

  #moveToTabStop(head: Pos, step: 1 | -1): void {
    const {
      buffer,
      options: { values },
    } = this.#vim;
    const before = buffer.getLine(head.line).slice(0, head.ch);
    const softTab = this.#softTab(before);
    const unit = softTab || values.tabstop;
    const stop =
      ((step > 0 ? Math.floor : Math.ceil)(widthOf(before, values) / unit) + step) * unit;
    const kept = softTab > 0 ? before.trimEnd() : before;
    buffer.replaceRange(
      blanks(widthOf(kept, values), stop, values),
      { ...head, ch: kept.length },
      head,
    );
  }

  #setIndent(line: number, indent: string): void {
    const { buffer } = this.#vim;
    buffer.replaceRange(indent, { line, ch: 0 }, buffer.textStart(line));
  }

  #isYaml(feature: 'indent' | 'plugin'): boolean {
    const { features, options } = this.#vim;
    return features[feature] && options.values.filetype === 'yaml' && !options.values.paste;
  }
}
