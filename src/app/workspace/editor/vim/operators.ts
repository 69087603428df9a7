/** Corrects the engine's operators for whole lines: at the end of the file, and in their indentation. */
import type {
  CM5RangeInterface as Selection,
  MotionArgs,
  OperatorArgs,
  Pos,
  vimOperators,
} from '@replit/codemirror-vim-core';
import { ordered } from './buffer.ts';
import type { VimContext } from './context.ts';
import { NotSimulatedError } from './errors.ts';
import { indentOf, shiftedIndent } from './indentation.ts';
import type { Typing } from './typing.ts';

/** Lines from `first` to `last`, counted from 0. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

/** Makes an operator's motion linewise if it leads from the start of one line to the start of a later one. */
export function widenToLines({ buffer }: VimContext, from: Pos, to: Pos, args: MotionArgs): Pos {
  args.linewise = to.ch === 0 && to.line > from.line && from.ch <= buffer.textStart(from.line).ch;
  return args.linewise ? buffer.lineEnd(to.line - 1) : to;
}

/** Copies lines into a register. */
export function storeLines(
  vim: VimContext,
  operator: 'yank' | 'delete',
  { first, last }: LineRange,
  register?: string | null,
): void {
  const lines = vim.buffer.lines.slice(first, last + 1);
  vim.engine.getRegisterController().pushText(register, operator, `${lines.join('\n')}\n`, true);
  if (lines.length > 2)
    vim.say(`${lines.length} ${operator === 'yank' ? 'lines yanked' : 'fewer lines'}`);
}

/** Shifts the text from `column` on by `steps` times 'shiftwidth'. */
export function shiftLines(
  { buffer, options }: VimContext,
  { first, last }: LineRange,
  steps: number,
  column = 0,
): void {
  for (let line = first; line <= last; line++) {
    const text = buffer.getLine(line);
    if (text.length <= column) continue;
    const end = { line, ch: column + indentOf(text.slice(column)).length };
    buffer.replaceRange(
      shiftedIndent(text, column, steps, options.values),
      { line, ch: column },
      end,
    );
  }
}

export function correctOperators(vim: VimContext, typing: Typing): void {
  const { engine, buffer, cm } = vim;
  const isBlock = (): boolean => buffer.state.vim.visualBlock;
  const isLinewise = (args: OperatorArgs): boolean => args.linewise === true && !isBlock();
  const startOf = (ranges: Selection[]): Pos => buffer.clipPos(ordered(ranges[0] as Selection)[0]);
  const linesOf = (args: OperatorArgs, ranges: Selection[]): LineRange => ({
    first: startOf(ranges).line,
    last: Math.min(buffer.lastLine(), (ranges.at(-1)?.head.line ?? 0) - Number(isLinewise(args))),
  });
  const store = (operator: 'yank' | 'delete', args: OperatorArgs, ranges: Selection[]): void => {
    const text = buffer.getSelection();
    if (isLinewise(args)) storeLines(vim, operator, linesOf(args, ranges), args.registerName);
    else if (text !== '')
      engine.getRegisterController().pushText(args.registerName, operator, text, false, isBlock());
  };
  /** Includes the line break in a selection that ends on it, as after `v$`. */
  const selectLineBreak = (args: OperatorArgs, [range]: Selection[]): void => {
    if (!range || args.linewise || isBlock() || !buffer.state.vim.visualMode) return;
    const { line, ch } = range.head;
    if (ch > buffer.getLine(line).length)
      buffer.setSelection(range.anchor, { line: line + 1, ch: 0 });
  };

  /** Starts `D` and `C` at a block's left edge. The engine may start them at its right edge. */
  const selectBlockRest = (args: OperatorArgs, ranges: Selection[]): void => {
    if (!args.linewise || !isBlock()) return;
    const { anchor, head } = buffer.state.vim.sel;
    for (const range of ranges) range.anchor.ch = Math.min(anchor.ch, head.ch);
    buffer.setSelections(ranges);
  };

  engine.defineOperator('yank', (_, args, ranges, cursor) => {
    selectLineBreak(args, ranges);
    store('yank', args, ranges);
    return isLinewise(args) && !buffer.state.vim.visualMode
      ? { ...startOf(ranges), ch: cursor.ch }
      : startOf(ranges);
  });

  engine.defineOperator('delete', (_, args, ranges) => {
    const { first, last } = linesOf(args, ranges);
    selectLineBreak(args, ranges);
    selectBlockRest(args, ranges);
    store('delete', args, ranges);
    if (!isLinewise(args)) {
      buffer.replaceSelections([]);
      return startOf(ranges);
    }
    buffer.setCursor(buffer.textStart(first));
    buffer.deleteLines(first, last);
    return buffer.getCursor();
  });

  engine.defineOperator('indent', (_, args, ranges) => {
    const start = startOf(ranges);
    const steps =
      (buffer.state.vim.visualMode ? args.repeat || 1 : 1) * (args.indentRight ? 1 : -1);
    shiftLines(vim, linesOf(args, ranges), steps, isBlock() ? start.ch : 0);
    return isBlock() ? start : buffer.textStart(start.line);
  });

  engine.defineOperator('changeLines', function (this: vimOperators, _, args, ranges) {
    selectBlockRest(args, ranges);
    if (!isLinewise(args)) return this.change(cm, args, ranges);
    const { first, last } = linesOf(args, ranges);
    const origin = buffer.getLine(first);
    store('delete', args, ranges);
    buffer.replaceRange('', { line: first, ch: 0 }, buffer.lineEnd(last));
    typing.startLine(first, origin, false);
    return this.change(cm, { registerName: '_' }, buffer.listSelections());
  });
  engine.mapCommand('c', 'operator', 'changeLines', {}, {});
  engine.map('S', 'cc', 'normal');
  engine.map('s', 'c', 'visual');
  for (const key of 'CSR')
    engine.mapCommand(key, 'operator', 'changeLines', { linewise: true }, { context: 'visual' });

  for (const [name, keys] of Object.entries({
    indentAuto: '=',
    hardWrap: 'gq',
    toggleComment: 'gc',
  })) {
    engine.defineOperator(
      name,
      (_, _args, _ranges, cursor) => vim.fail(new NotSimulatedError(keys)) ?? cursor,
    );
  }
}
