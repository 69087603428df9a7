/** Keys of normal mode that the engine lacks, or in which it differs from vim. */
import type { ActionFn, vimActions, vimMotions } from '@replit/codemirror-vim-core';
import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import type { Typing } from './typing.ts';

const EX_KEYS = { ZZ: 'x', ZQ: 'q!', '&': 's', 'g&': '%&&', '<C-g>': 'file', '<F1>': 'help' };
const NOT_SIMULATED = [
  'U',
  'K',
  'Q',
  'ga',
  'gd',
  'gf',
  'gt',
  'g;',
  'za',
  'zc',
  'zf',
  'zo',
  '<C-w>',
];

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

export function correctActions(vim: VimContext, typing: Typing): void {
  const { engine, buffer } = vim;
  const bind = (keys: string, action: ActionFn): void => {
    engine.defineAction(keys, action);
    engine.mapCommand(keys, 'action', keys, {}, {});
  };

  for (const [keys, line] of Object.entries(EX_KEYS)) bind(keys, () => vim.runEx(line));
  for (const keys of NOT_SIMULATED) bind(keys, () => vim.fail(new NotSimulatedError(keys)));
  engine.map('<Tab>', '<C-i>', 'normal');

  const askCommand = (text: string): void =>
    vim.ask({
      label: ':',
      text,
      history: engine.getVimGlobalState_().exCommandHistoryController,
      close(line) {
        if (!line) return;
        vim.runEx(line);
        engine.getRegisterController().getRegister(':').setText(line);
      },
    });
  bind(':', (cm, { repeat }, { visualMode }) => {
    if (visualMode) engine.exitVisualMode(cm);
    askCommand(visualMode ? "'<,'>" : repeat > 1 ? `.,.+${repeat - 1}` : '');
  });
  bind('!', (_, _args, { visualMode }) =>
    visualMode ? vim.feed([':', '!'], false) : vim.fail(new NotSimulatedError('!')),
  );

  engine.defineAction(
    'newLineAndEnterInsertMode',
    function (this: vimActions, cm, { after, repeat }, state) {
      const { line } = buffer.getCursor();
      const origin = buffer.getLine(line);
      buffer.insertLines(after ? line : line - 1, ['']);
      typing.startLine(buffer.getCursor().line, origin);
      this.enterInsertMode(cm, { repeat }, state);
    },
  );

  engine.defineAction('paste', function (this: vimActions, cm, args, state) {
    const registers = engine.getRegisterController();
    const register = registers.getRegister(args.registerName);
    const { linewise, blockwise } = register;
    const { visualMode, visualLine } = state;
    const [text, replaced] = [register.toString(), buffer.getSelection()];
    if (text === '')
      return vim.fail(new VimError(`E353: Nothing in register ${args.registerName ?? '"'}`));
    if (visualMode && blockwise) return vim.fail(new NotSimulatedError('v_p'));
    const first = buffer.getCursor('start').line;
    this.continuePaste(cm, args, state, text, register);
    const { line, ch } = buffer.getCursor();
    if (visualLine) {
      registers.unnamedRegister.setText(`${replaced}\n`, true);
      buffer.setCursor(buffer.textStart(first));
    } else if (!(args.after || visualMode || linewise || text.includes('\n')))
      buffer.setCursor(line, ch - 1);
    return undefined;
  });

  engine.defineAction(
    'setRegister',
    (_, { selectedCharacter: name = '"', repeat }, { inputState }) => {
      if (repeat > 1) inputState.pushRepeatDigit(String(repeat));
      if (name === '+' || name === '*') vim.fail(new VimError(vim.texts.clipboard));
      else inputState.registerName = name;
    },
  );

  // The engine reads 08 as an octal number, and writes NaN.
  engine.defineAction('incrementNumberToken', (_, { increase, repeat }, { visualMode }) => {
    if (visualMode) return vim.fail(new NotSimulatedError('v_CTRL-A'));
    const { line, ch } = buffer.getCursor();
    const found = [...buffer.getLine(line).matchAll(/-?(0\d+)|-?\d+/g)].find(
      (each) => each.index + each[0].length > ch,
    );
    if (found === undefined) return vim.fail();
    const sum = BigInt(found[0]) + BigInt(increase ? repeat : -repeat);
    const text = String(sum).replace(/\d+/, (digits) =>
      digits.padStart(found[1]?.length ?? 0, '0'),
    );
    buffer.replaceRange(
      text,
      { line, ch: found.index },
      { line, ch: found.index + found[0].length },
    );
    return buffer.setCursor(line, found.index + text.length - 1);
  });
}
