/** Motions that the engine lacks, or in which it differs from vim. */
import type { vimMotions } from '@replit/codemirror-vim-core';
import type { VimContext } from './context.ts';
import { indentOf } from './indentation.ts';
import { widenToLines } from './operators.ts';

export function correctMotions(vim: VimContext): void {
  const { engine, buffer } = vim;

  // A motion that cannot move must fail: it then cancels its operator, and ends a macro.
  engine.defineMotion('moveByLines', function (this: vimMotions, _, head, args, state) {
    const keepsColumn = ['moveByLines', 'moveToEol', 'moveToColumn'].some(
      (name) => this[name] === state.lastMotion,
    );
    if (!keepsColumn) state.lastHPos = head.ch;
    const distance = (args.repeat + (args.repeatOffset ?? 0)) * (args.forward ? 1 : -1);
    const target = buffer.textStart(head.line + distance);
    if (distance !== 0 && target.line === head.line) return vim.fail();
    if (args.toFirstChar) state.lastHPos = target.ch;
    args.linewise = true;
    return { line: target.line, ch: state.lastHPos };
  });
  engine.mapCommand('<CR>', 'motion', 'moveByLines', { forward: true, toFirstChar: true }, {});

  engine.defineMotion('findCharacter', function (this: vimMotions, cm, head, args) {
    const target = this.moveToCharacter(cm, head, args);
    return target === head ? vim.fail() : target;
  });
  engine.mapCommand(
    'f<character>',
    'motion',
    'findCharacter',
    { forward: true, inclusive: true },
    {},
  );

  engine.defineMotion(
    'moveToLineOrEdgeOfDocument',
    (_, _head, { repeatIsExplicit, repeat, forward }) =>
      buffer.textStart(repeatIsExplicit ? repeat - 1 : forward ? Infinity : 0),
  );

  engine.defineMotion('nextParagraph', function (this: vimMotions, cm, head, args, _, input) {
    const target = this.moveByParagraph(cm, head, args);
    return input.operator ? widenToLines(vim, head, target, args) : buffer.clipPos(target);
  });
  engine.mapCommand('}', 'motion', 'nextParagraph', { forward: true, toJumplist: true }, {});

  // `a"` includes the blanks after the string, or else those before it.
  engine.defineMotion('textObject', function (this: vimMotions, cm, head, args, state) {
    const range = this.textObjectManipulation(cm, head, args, state);
    if (!Array.isArray(range) || state.visualMode || !/["'`]/.test(args.selectedCharacter ?? ''))
      return range;
    const [from, to] = range;
    if (from === to) return vim.fail();
    if (args.textObjectInner) return range;
    const text = buffer.getLine(from.line);
    const after = indentOf(text.slice(to.ch)).length;
    if (after > 0) to.ch += after;
    else from.ch = text.slice(0, from.ch).trimEnd().length;
    return range;
  });
  engine.mapCommand('a<register>', 'motion', 'textObject', {}, {});
  engine.mapCommand('i<register>', 'motion', 'textObject', { textObjectInner: true }, {});

  engine.defineMotion('g_', (_, { line }) => ({
    line,
    ch: buffer.getLine(line).trimEnd().length - 1,
  }));
  engine.mapCommand('g_', 'motion', 'g_', { inclusive: true }, {});

  engine.defineMotion('%', function (this: vimMotions, cm, head, { repeat }) {
    return repeat > 1
      ? buffer.textStart(Math.ceil((repeat * buffer.lineCount()) / 100) - 1)
      : this.moveToMatchedSymbol(cm, head);
  });
  engine.mapCommand('%', 'motion', '%', { inclusive: true, toJumplist: true }, {});

  engine.defineMotion('moveAcrossLines', (_, { line, ch }, { forward, repeat }) => {
    if (!forward) return ch === 0 ? buffer.lineEnd(line - 1) : { line, ch: ch - repeat };
    const wraps = ch + 1 >= buffer.getLine(line).length && line < buffer.lastLine();
    return wraps ? { line: line + 1, ch: 0 } : { line, ch: ch + repeat };
  });
  engine.mapCommand(
    '<Space>',
    'motion',
    'moveAcrossLines',
    { forward: true },
    { context: 'normal' },
  );
  engine.mapCommand('<BS>', 'motion', 'moveAcrossLines', {}, { context: 'normal' });
}
